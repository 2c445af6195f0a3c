"""Findings, "Best", the PACELC plot and the HTML report, worked out again from the table or the operations.

Each function yields triples: a name, what the program shows, and what follows."""

import html
import math
import re
from statistics import median_high

from stored import shows

KINDS = {"read": [True], "load": [True], "write": [False], "post": [False], "request": [True, False]}
DOWN = {"region-down": [True, False], "reads-down": [True], "writes-down": [False]}
COUNTED = r"([\d,]+) (\w+?)s? (?:fails?(?: or waits?)?|waits?)(?: in (.+),)? (?:at|from) ([\d.]+ s)(?: to ([\d.]+ s))?"


def agree(shown, value):
    if not isinstance(value, float):
        return shown == value
    return shows(shown, value) if isinstance(shown, str) else abs(shown - value) <= 1e-6 * max(1, value)


def is_served(request):
    return (request.ok or request.is_open) and not request.has_waited


def of_rows(findings, rows, places):
    """`rows` are the requests of the only fault."""
    for finding in (it for it in findings if it["period"] == 1):
        if finding["name"] == "requests-fail":
            count, noun, where, first, last = re.fullmatch(COUNTED, finding["text"]).groups()
            starts = [it.start for it in rows if not is_served(it) and it.is_read in KINDS[noun] and (not where or places[it.region] in where)]
            yield "the number of failures", int(count.replace(",", "")), len(starts)
            yield "the first failure", first, f"{round(min(starts), 1):g} s"
            yield "the last failure", last or first, f"{round(max(starts), 1):g} s"
        elif finding["name"] in DOWN:
            own = [it for it in rows if it.is_read in DOWN[finding["name"]] and (places[it.region] in finding["subject"] or "regions" in finding["subject"])]
            yield finding["text"], re.search(r"\((\S+) of their", finding["text"])[1], 1 - sum(map(is_served, own)) / len(own)


def of_cells(findings, periods, places):
    for it in findings:
        period, noun = periods[it["period"]], it["subject"].partition(" ")[0].removesuffix("s")
        if it["name"] in ("outage", "pause"):
            prefix = "" if noun == "request" else "read_" if KINDS[noun][0] else "write_"
            yield it["text"], re.search(r"[\d.]+ m?s", it["text"])[0], float(period[prefix + "outage_s"])
            yield "a stop that is as long as the outage", period["stop_s"] >= it["most"], True
        elif it["name"] == "stale-reads":
            yield it["text"], it["text"].split()[0], float(period["stale_after" if "recovery" in it["when"] else "stale"])
        elif it["name"] == "slow":
            kind = "reads" if KINDS[noun][0] else "writes"
            named = [at for at, place in enumerate(places) if place in it["subject"]] or range(len(places))
            yield it["text"], it["most"], max(period[kind][at]["median_s"] / periods[0][kind][at]["median_s"] for at in named)


def is_sound(row):
    return not any(it["level"] == "failure" or (it["level"] != "note" and it["name"] in (
        "writes-lost", "copies-destroyed", "fails-without-fault", "backlog-grows") and (it["name"] != "fails-without-fault" or it["most"] > 0.05))
                   for it in row["findings"])


def of_comparison(choice, seeds, plot):
    """`seeds` has the periods that `run` gives for each seed of the first design."""
    row = choice["rows"][0]
    for at, period in enumerate(row["periods"]):
        stops = [float(it[at]["stop_s"]) for it in seeds if at > 0 and it[at]["happened"]]
        if stops:
            yield "the stop", period["stop_s"], median_high(stops)
            yield "the worst stop", period["worst_stop_s"], max(stops)
        shares = [[it["failed"] for it in pair if it["failed"] is not None] for pair in zip(period["reads"], period["writes"])]
        serves = all(it and max(it) <= 0.05 for it in shares) and (period["stop_s"] or 0) < 3
        if not choice["periods"][at]["phase"]:
            serves &= all(now["failed"] is not None or usual["failed"] is None
                          for kind in ("reads", "writes") for now, usual in zip(period[kind], row["periods"][0][kind]))
        is_late = choice["periods"][at]["late_s"] > 0 and period["touched"]
        yield f"serves every region in period {at}", 1 in choice["best"]["serves_every_region"][at], serves and is_sound(row) and not is_late
    for share in re.findall(r"serves (\S+) overall", plot) if len(row["periods"]) == 2 else ():
        yield "the share that the plot says is served", share, 1.0 - row["periods"][1]["failed"]


def of_best(choice):
    """For one seed. Only half the figure is beyond chance, and no time is if an election chooses the leader's place."""
    def least(scores, lucky=()):
        sure = [it for number, it in scores.items() if number not in lucky]
        beaten = [it for it in sure if any(2 * other < it for other in sure)]
        return [number for number, it in scores.items() if it < min(beaten, default=math.inf)]

    sound = {number: it for number, it in enumerate(choice["rows"], 1) if is_sound(it)}
    for at, words in enumerate(choice["periods"]):
        is_late = words["late_s"] > 0 and any(it["periods"][at]["touched"] for it in choice["rows"])
        rows = {number: it for number, it in sound.items() if it["periods"][at]["happened"] and not is_late}
        for kind in ("reads", "writes"):
            asked = {number: [it for it in row["periods"][at][kind] if it["failed"] is not None] for number, row in rows.items()}
            times = {number: max(it["median_s"] for it in cells) for number, cells in asked.items() if cells and all(it["failed"] < 0.5 for it in cells)}
            lucky = [number for number, row in rows.items() if row["periods"][at][f"{kind[:-1]}_leeways"][0]["up_s"] == "never"]
            yield f"fastest {kind} in period {at}", choice["best"][f"fastest_{kind}"][at], least(times, lucky)
        fresh = [number for number, row in rows.items() if row["never_stale"] and not any(it["stale"] or it["stale_after"] for it in row["periods"])]
        yield f"never stale in period {at}", choice["best"]["never_stale"][at], fresh
    feeds = {number: it["fan_out"] for number, it in sound.items() if it.get("fan_out") and not it["fan_out"]["delivery_open"]}
    has_costs = all(it["fan_out"]["processor_per_request_s"] for it in choice["rows"] if it.get("fan_out", {}).get("work_per_request") is not None)
    work = "processor_per_request_s" if has_costs else "work_per_request"
    for name, key in (("least_work", work), ("fastest_delivery", "delivery_max_s")) if "least_work" in choice["best"] else ():
        yield name, choice["best"][name][0], least({number: it[key] for number, it in feeds.items() if it[key] is not None})


def of_page(page, terminal, findings):
    table = re.search(r'id="service".*?<tbody>(.*?)</tbody>', page, re.S)[1]
    shown = [[html.unescape(it) for it in re.findall(r"<td[^>]*>(.*?)</td>", line)[1:] if it] for line in table.split("<tr>")[1:]]
    lines = re.findall(r"  ((?:read|write|load|post)  .*)", terminal.partition("median/p99")[2].partition("\n\n")[0])
    yield "the table of the page", shown, [re.split("  +", it) for it in lines]
    words = html.unescape(page)
    yield from ((f"how often the page has {it['text']!r}", words.count(it["text"]), 1) for it in findings if it["period"] > 0)

"""Each claim of a headline, against the operations. A number that no rule below covers is a problem."""

import json
import re
import tempfile
from pathlib import Path

from support import program
from ordinary import REGIONS, typed_names
from stored import COUNT, SHARE, TIME, Run, quantile, ratio, shown_range, shows, stale

NODE = r"[\w-]+(?:/\d)?"
FAULT = rf"((?:the leader |the region )?{NODE}(?: and {NODE})?|\d nodes(?: of kv)?) (is cut off|are cut off|crashes|is down)"
NOTES_OF_SERVICE = ("pause", "slow", "stale-reads", "stays-degraded")
RULES = []


def rule(pattern):
    def add(check):
        RULES.append((re.compile(pattern, re.I), check))
    return add


def nodes_named(run, who):
    if who.startswith("the region ") or any(who in it.get("placement", ()) for it in run.scenario["systems"].values()):
        return [f"{name}/{i + 1}" for name, it in run.scenario["systems"].items() if "placement" in it for i in range(it.get("nodes", 1))
                if it["placement"][i % len(it["placement"])] == who.removeprefix("the region ")]
    return [name if "/" in name else f"{name}/1" for name in who.removeprefix("the leader ").split(" and ")]


def period_of(run, who, what):
    """Of the fault that these words name, or of the whole run. A fault that did not happen has an empty period."""
    if who is None:
        return run.whole
    names = nodes_named(run, who.lower())
    for fault in run.faults:
        nodes = [node for node in fault.nodes if node.split("/")[0] in run.scenario["systems"]]
        if (fault.kind == "partition") == ("cut" in what) and (int(who[0]) == len(nodes) if who[0].isdigit() else names == nodes):
            return fault.start, fault.end
    return 0, 0


def run_without(run, period):
    """Runs the scenario without the fault of that period."""
    others = [given for given, it in zip(run.scenario["faults"], run.faults) if (it.start, it.end) != period]
    with tempfile.TemporaryDirectory() as name:
        scenario, folder = run.scenario | {"faults": others}, Path(name)
        (folder / "scenario.json").write_text(json.dumps(scenario))
        program.run("run", folder / "scenario.json", "--out", folder)
        return Run(scenario, folder)


@rule(rf"at {TIME}, {FAULT}, so {COUNT} requests wait")
def open_requests(run, time, who, what, count):
    """The window reads its counters some times a second, and rounds the time down."""
    at = sum(shown_range(time)) / 2 - 0.05  # "14 s" stands for 14.0 s
    counts = [sum(it.start <= at + step / 100 < it.end for it in run.operations) for step in range(-20, 30)]
    return period_of(run, who, what) != (0, 0) and shows(count, *counts)


@rule(rf"at {TIME}, {FAULT}, so (?:all|{SHARE} of the|{COUNT}) calls from kv to [\w-]+ (?:now fail|fail|wait)")
def inner_calls(run, time, who, what, share, count):
    """Calls between systems are not among the operations, so only the moment and the failures as such can be checked."""
    period = period_of(run, who, what)
    return shows(time, *period) and run.failed(period) > 0


@rule(rf"at {TIME}, {NODE} (?:(?:keeps|replays) {COUNT} hints?|recovers {COUNT} commands?)")
def inner_work(run, time, hints, commands):
    """Nor is a model's own work. It needs a fault, and at most one piece for each attempt and other replica."""
    attempts = sum(1 + len(it.attempts) for it in run.operations)
    return shown_range(time)[1] >= run.faults[0].start and shown_range(hints or commands)[0] <= 2 * attempts


@rule(rf"at {TIME}, {NODE} tells (\d) learners? to drop the end")
def truncation(run, time, learners):
    return shown_range(time)[1] >= run.faults[0].start and int(learners) < run.scenario["systems"]["kv"]["nodes"]


@rule(rf"(clients spend )?{SHARE} of (?:their time on requests that|the requests) fail")
def few_failures(run, by_time, share):
    """Requests that begin before the first election are left out. The table gives a closed loop its mean time to think."""
    shares = [run.failed((start, run.end)) for start in (run.warmup, max([run.warmup, *(it[1] for it in run.leaders[:1])]))]
    slack = 0.1 * run.is_closed
    return bool(by_time) == run.is_closed and shows(share.lower(), (1 - slack) * min(shares), (1 + slack) * max(shares))


@rule(rf"{COUNT} requests? waits? until a partition heals")
def held(run, count):
    return shown_range(count)[0] <= sum(it.ok and it.start < run.cut.end <= it.end for it in run.operations)


@rule(rf"{COUNT} requests? waits? during a fault")
def short_waits(run, count):
    """They succeed, but are slower than every request before the first fault."""
    usual = max(it.end - it.start for it in run.operations if run.warmup <= it.start and it.end < run.faults[0].start)
    slow = [it for it in run.operations if it.ok and it.end - it.start > usual and it.end > run.faults[0].start]
    return shows(count, sum(it.end - it.start > usual + 1 for it in slow), len(slow))


@rule(r"once it has started, every request succeeds")
def success_after_start(run):
    return all(it.ok or it.start < run.leaders[0][1] for it in run.within(run.whole))


@rule(r"every request succeeds")
def success(run):
    return all(it.ok for it in run.within(run.whole))


@rule(rf"the first leader is elected, after {TIME}")
def first_leader(run, time):
    return shows(time, run.leaders[0][1])


@rule(rf"99% (?:of them )?take at most {TIME}")
def speed(run, time):
    return shows(time, quantile(run.within(run.whole), 99))


@rule(rf"at {COUNT} requests a second")
def rate(run, count):
    began = [it.start for it in run.within(run.whole)]
    if run.is_feed:  # the final audit follows the longest pause
        began = began[:max(range(1, len(began)), key=lambda i: began[i] - began[i - 1])]
    return abs(ratio(len(began), began[-1] - began[0]) / shown_range(count)[0] - 1) < 0.16


@rule(rf"({NODE}) takes over after {TIME}")
def takeover(run, node, time):
    return any(name == node and shows(time, start - fault.start) and (end - start >= 1 or end >= min(it.end for it in run.faults if it.end > fault.start)
                                                                      or any(start < it.start <= end for it in run.faults))
               for name, start, end in run.leaders for fault in run.faults)


@rule(r"no leader lasts")
def no_leader(run):
    return any(all(min(end, fault.end) - start < 1 for _, start, end in run.leaders if start > fault.start) for fault in run.faults)


@rule(rf"it is worst around {TIME}")
def worst_moment(run, time):
    at = shown_range(time)[0]
    return any(not it.ok or it.end - it.start >= 0.1 for it in run.operations if at - 0.1 <= it.start <= at + 0.3)


@rule(r"even with (\d) faults")
def fault_count(run, count):
    return int(count) == len(run.faults)


@rule(rf"(?:when|while|after) {FAULT}")
def occasion(run, who, what):
    return period_of(run, who, what) != (0, 0)


def is_to_blame(run, fault, period):
    """An overloaded system fails as much without the fault. Then a headline should name the load, and not the fault."""
    return run.failed(period) - run_without(run, (fault.start, fault.end)).failed(period) > 0.1


def first_finding(run):
    """The figures of findings are those of the table, which has its own audit."""
    told = [it for it in run.summary["findings"] if it["level"] != "note" or it["name"] in NOTES_OF_SERVICE]
    return next((it["text"] for it in told if it["name"] not in ("violated", "inconclusive")), "")


def check_omissions(run, text, is_green):
    if first_finding(run).lower() not in text.lower():
        yield f"it is not about the first finding, {first_finding(run)}"
    if is_green and stale(run.within(run.whole)) > 0:
        yield "it is green in spite of stale reads"
    for fault, told in zip(run.faults, run.summary["faults"]):
        period = (fault.start, fault.end)
        is_alone = all(other is fault or other.end <= fault.start or other.start >= fault.end for other in run.faults)
        fails = run.failed(period) > 0.1 and any(not it.ok for it in run.within(period))
        is_named = re.search("cut off" if fault.kind == "partition" else "crashes|is down", text) or f'the fault "{told["name"]}"' in text
        if fails and is_alone and not is_named and is_to_blame(run, fault, period):
            yield f"it hides the failures of the {fault.kind}"
        if is_green and run.failed(period) + run.waiting(period) > 0.1:
            yield f"it is green in spite of the {fault.kind}"
    ended = run.within(run.whole)
    last = [it for it in ended if it.start > run.end - 3]
    is_told = re.search("does not recover|no recovery|it has not ended", text, re.I)
    if len(run.faults) == 1 and last and not any(it.ok for it in last) and any(it.ok for it in ended) and not is_told:
        if is_to_blame(run, run.faults[0], (run.end - 3, run.end)):
            yield "it hides that the system does not recover"


def with_typed_names(run, text):
    """The name of a region is that of a node only in some places of a sentence."""
    for name, typed in typed_names(run.scenario).items():
        pattern = rf"\b{name}\b"
        if name in REGIONS:
            pattern = rf"the node in {name}\b|(?<=the leader ){name}\b|\b{name}(?= takes over)"
        text = re.sub(pattern, typed, text, flags=re.I)
    return text


def check_headline(run, text, is_green):
    rest = with_typed_names(run, re.sub(re.escape(first_finding(run)), "", text, count=1, flags=re.I))
    for pattern, check in RULES:
        for found in pattern.finditer(rest):
            if not check(run, *found.groups()):
                yield f'"{found[0]}" is wrong in: {text}'
        rest = pattern.sub("", rest)
    if re.search(r"\d", re.sub(r"\w+/\d", "", rest)):
        yield f'a number in "{rest}" cannot be checked: {text}'
    yield from (f"{problem}: {text}" for problem in check_omissions(run, text, is_green))

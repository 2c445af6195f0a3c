"""The label, the verbose report and the charts, against the theory and the operations. Each function yields problems."""

import re

from ordinary import REGIONS, typed_names
from stored import COUNT, SHARE, TIME, quantile, ratio, regions_of_clients, shows, stale

PLACED = rf"(?:kv in )?(?:{'|'.join(REGIONS)})(?: \d)?"
SIDE = rf"(kv/\d(?:, \d)*|{PLACED}(?:, {PLACED})*)"


def nodes_of(run, side):
    names = typed_names(run.scenario)
    if names:
        return {names[it] for it in side.split(", ")}
    return {f"kv/{number}" for number in re.findall(r"\d", side)}


def sides_of(run):
    nodes = {f"kv/{number + 1}" for number in range(run.scenario["systems"]["kv"]["nodes"])}
    return [side for side in (nodes & set(run.cut.nodes), nodes - set(run.cut.nodes)) if side]


def confined_clients(run, side):
    """Clients go with the side that has all nodes of their region. Nodes take the three regions in turn."""
    system, clients = run.scenario["systems"]["kv"], run.scenario["workload"]["clients"]
    nodes = system["nodes"]
    if clients == 6:
        if "placement" not in system or nodes == 1:
            return set()
        clients = dict.fromkeys(REGIONS[:nodes], 6 // min(nodes, len(REGIONS)))
    return {client for client, region in enumerate(regions_of_clients(clients))
            if all(f"kv/{node + 1}" in side for node in range(REGIONS.index(region), nodes, len(REGIONS)))}


def is_served(run, side, it):
    return it.ok and it.node in side and it.end <= run.cut.end


def requests_of(run, side):
    clients = confined_clients(run, side)
    for it in run.operations:
        states = {state for node, state, _ in it.attempts if node in side}
        has_passed = it.ok and len(it.attempts) == 1 and it.end <= run.cut.end  # as in a chain, whose tail replies
        if it.start < run.cut.end and it.end > run.cut.start and not (it.start < run.cut.start and (has_passed or is_served(run, side, it))):
            if it.client in clients and (states != {"down"} or is_served(run, side, it)) or not clients and "reachable" in states:
                yield it


def served_shares(run, side, kinds=(True, False)):
    """The least and the greatest share, whichever requests of the cut's second half began too late to tell."""
    cut, requests = run.cut, [it for it in requests_of(run, side) if it.is_read in kinds]
    late = [it.start for it in requests_of(run, side) if it.end > cut.end and it.start > (cut.start + cut.end) / 2]
    early = [it for it in requests if it.start < min(late, default=cut.end)]
    return [run.share(chosen, (cut.start, cut.end), lambda it: is_served(run, side, it))
            for chosen in (early, [it for it in early if it.end <= cut.end], requests) if chosen]


def check_partition_letter(run, letter, allowed):
    has_crash = len(run.faults) > 1
    if letter not in allowed + ("-" if has_crash and allowed != "C" else ""):
        yield f"P{letter}, but the theory allows only {allowed}"
    shares = [served_shares(run, side, [is_read]) for side in sides_of(run) for is_read in (True, False)]
    if letter == "A" and not all(it and max(it) >= 0.99 for it in shares):
        yield f"PA, but the sides serve {shares}"
    if letter != "A" and all(it and min(it) >= 0.99 for it in shares):
        yield f"P{letter}, but every side serves"
    written = [{it.key for it in requests_of(run, side) if not it.is_read and is_served(run, side, it)} for side in sides_of(run)]
    if letter == "C" and set.intersection(*written):
        yield "PC, but a key takes writes on both sides"


def unasked_side(run):
    return next((side for side in sides_of(run) if not served_shares(run, side)), None)


def chances(run):
    """Reads that began within two of the longest round trips after a write of their key was acknowledged."""
    trips = run.scenario["network"].get("regions", {"round_trip": [["1ms"]]})["round_trip"]
    close = 2 * 1.05 * max(float(trip.removesuffix("ms")) for row in trips for trip in row) / 1000  # with the jitter
    return sum(any(0 <= read.start - write.end <= close for write in run.writes[read.key])
               for read in run.within(*run.periods("normal")) if read.is_judged)


def is_stale_by_design(run):
    system = run.scenario["systems"]["kv"]
    model, params = system.get("model"), system.get("params", {})
    if model == "quorum":
        return params["r"] + params["w"] <= 3
    return model in ("multileader", "gossip") or params.get("reads") in ("any", "local")


def check_label(run, label, allowed):
    normal = run.periods("normal")
    if any(start < fault.end and fault.start < end for start, end in normal for fault in run.faults):
        yield "normal operation overlaps with a fault"
    if normal[0] != [run.warmup, min((fault.start for fault in run.faults), default=run.end)]:
        yield "the time before the first fault is not normal operation"
    has_missed = any(it.missed_at is not None and it.missed_at >= period[0] for period in normal for it in run.within(period))
    if (label[4] == "L") != (has_missed or is_stale_by_design(run)):
        yield f"{label}, but {'a' if has_missed else 'no'} read misses a write in normal operation, or may by design"
    # A feed is not stale if each post reaches all timelines before a later page can.
    if label[4] not in allowed[1] + "?" and not (label[4] == "C" and chances(run) >= 300):
        yield f"{label}, but the theory allows only E{allowed[1]}"
    if label[1] != "?":
        yield from check_partition_letter(run, label[1], allowed[0])
    if label == "PC/EC" and stale(run.within((run.cut.start, run.cut.end))):
        yield "PC/EC, but reads are stale during the cut"


def in_words(label):
    """Only JSON has the halves without a letter."""
    return "/".join(half for half in label.split("/") if half[1] not in "?-")


def check_terminal(run, label, text):
    cell = rf"(?:{TIME}|-|\S+% fail|at least [\d.]+ [mu]?s|[\d.]+ [mu]?s to [\d.]+ [mu]?s)"
    slowest = re.findall(rf"^  (read|write|load|post) +{cell} +{cell}$", text.partition("in the whole run")[2], re.M)
    if not slowest:
        yield "terminal: the slowest requests are missing"
    for kind, _, longest in slowest:
        if longest and not shows(longest, quantile([it for it in run.within(run.whole) if it.is_read == (kind in ("read", "load"))], 100)):
            yield f"terminal: the slowest {kind} takes {longest}"
    if run.cut and f"PACELC of kv: {in_words(label) or 'no label'}\n" not in text:
        yield "terminal: the label is missing"


def check_charts(run, label, shown):
    ended = run.within(run.whole)
    note = " ".join(shown["availability"])
    share, count = re.search(rf"{SHARE} of {COUNT} requests", note).groups()
    waited = re.search(r"([\d,]+) more had to wait", note)
    late = int(waited[1].replace(",", "")) if waited else 0
    if not shows(share, ratio(sum(it.ok for it in ended) - late, len(ended))) or not shows(count, len(ended)):
        yield f"the chart of availability has {share} of {count}"
    said = re.search(rf"{SHARE} of the (?:reads|pages)", " ".join(shown["staleness"]))
    if not shows(said[1] if said else "none", stale(ended)):
        yield f"the chart of staleness has {shown['staleness'][:2]}"
    if not run.cut:
        return
    text = " ".join(shown["pacelc"])
    if in_words(label) not in text or ("served? Yes" in text) != (label[1] == "A"):
        yield f"the chart of PACELC disagrees with {label}: {text}"
    for side, share in re.findall(rf"The side of {SIDE} serves (?:its \S+ requests )?{SHARE}", text):
        if not shows(share, *served_shares(run, nodes_of(run, side))):
            yield f"the chart of PACELC: {side} serves {share}"
    windows = {"During the partition": "partition", "In normal operation": "normal", "While it heals": "healing"}
    for when, share, count in re.findall(rf"({'|'.join(windows)}), {SHARE} of {COUNT} reads", text):
        reads = [it for it in run.within(*run.periods(windows[when])) if it.is_judged]
        if not shows(share, stale(reads)) or not shows(count, len(reads)):
            yield f"the chart of PACELC: {when}, {share} of {count}"

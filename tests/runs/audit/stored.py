"""A run as its stored operations show it. Of the summary, only the times and targets of faults and healing are used."""

import bisect
import csv
import json
import math
import re
from collections import defaultdict
from dataclasses import dataclass, field

SHARE = r"(all|none|[\d.]+%)"
COUNT = r"([\d,.]+(?: k)?)"
TIME = r"([\d.]+ [mu]?s)"


def regions_of_clients(clients):
    """The region of each client, by its number: the region with the most clients comes first, and names break a tie."""
    return [name for name in sorted(clients, key=lambda it: (-clients[it], it)) for _ in range(clients[name])]


def shown_range(text):
    """The values that round to a figure as it is shown: "47%", "1.2 s", "1,480". Zeros at the end may have been dropped."""
    if text in ("all", "none", "0%", "100%"):
        return (1, 1) if text in ("all", "100%") else (0, 0)
    digits, unit = re.fullmatch(r"([\d.]+) ?(.*)", text.replace(",", "")).groups()
    decimals = len(digits.partition(".")[2]) or int(len(digits) == 1 and unit != "")
    scale = {"": 1, "s": 1, "k": 1e3, "%": 1e-2, "ms": 1e-3, "us": 1e-6}[unit]
    half = 0.5001 * 10 ** -decimals
    return (float(digits) - half) * scale, (float(digits) + half) * scale


def shows(text, *values):
    """Whether the figure lies between the least and the greatest of the values."""
    low, high = shown_range(text)
    return bool(values) and low - 1e-9 <= max(values) and min(values) <= high + 1e-9


def ratio(part, whole):
    return part / whole if whole else 0


@dataclass
class Operation:
    client: int
    is_read: bool
    key: int
    value: int  # written, or read
    start: float
    end: float  # infinite if it still ran at the end
    ok: bool
    node: str
    counts_at: float = 0
    next_start: float = 0  # of its client
    is_judged: bool = False  # a read whose staleness is known
    missed_at: float | None = None  # the first acknowledgement of a write that it missed
    attempts: list = field(default_factory=list)


@dataclass
class Fault:
    kind: str
    start: float
    end: float
    nodes: list


def rows_of(path):
    with path.open() as file:
        return list(csv.DictReader(file))


class Run:
    def __init__(self, scenario, folder):
        self.scenario = scenario
        self.summary = json.loads((folder / "summary.json").read_text())
        self.warmup, self.end = float(scenario["warmup"][:-1]), float(scenario["duration"][:-1])
        self.is_closed = "closed" in scenario["workload"]["arrivals"]
        self.is_feed = scenario["workload"]["kind"] == "feed"
        self.faults = [Fault(it["kind"], it["at_s"], it["until_s"] or self.end, it["targets"]) for it in self.summary["faults"]]
        self.cut = next((it for it in self.faults if it.kind == "partition"), None)
        self.healed_cuts = [(it.start, it.end) for it in self.faults if it.kind == "partition" and it.end < self.end]
        self.whole = (self.warmup, self.end)
        self.operations = [
            Operation(int(row["process"]), row["kind"] in ("read", "load"), int(row["key"]), int(row["result" if row["kind"] == "read" else "value"]),
                      int(row["invoked_ns"]) / 1e9, float(row["completed_ns"] or "inf") / 1e9, row["outcome"] == "ok", row["served_by"])
            for row in rows_of(folder / "ops.csv")]
        for row in rows_of(folder / "attempts.csv"):
            self.operations[int(row["operation"])].attempts.append((row["node"], row["node_state"], int(row["sent_ns"]) / 1e9))
        self.place_in_time()
        self.writes = defaultdict(list)  # acknowledged ones, by key
        for it in self.operations:
            if it.ok and not it.is_read:
                self.writes[it.key].append(it)
        if self.is_feed:
            self.take_pages(folder)
        else:
            self.judge_reads()

    def place_in_time(self):
        following = {}
        for it in reversed(self.operations):
            it.next_start, following[it.client] = following.get(it.client, it.end), it.start
            caught = [fault.start for fault in self.faults if self.warmup <= it.start < fault.start < it.end
                      and not (it.ok and it.end - fault.start <= fault.start - it.start + 1e-10)
                      and not any(it.start < other.end <= fault.start for other in self.faults)]
            it.counts_at = min(caught, default=it.start)

    def judge_reads(self):
        writer = {it.value: it for it in self.operations if not it.is_read}
        for read in self.operations:
            source = writer.get(read.value)
            read.is_judged = read.is_read and read.ok
            if read.is_judged and (source is None or source.ok):  # a write without a reply may take effect at any time
                writes = self.writes[read.key]
                first, last = (bisect.bisect_left(writes, at, key=lambda it: it.start) for at in (source.end if source else 0, read.start))
                read.missed_at = min((it.end for it in writes[first:last] if it.end <= read.start), default=None)

    def take_pages(self, folder):
        """Pages have a second judge in the tests of feeds."""
        for row in rows_of(folder / "pages.csv"):
            load = self.operations[int(row["index"])]
            load.is_judged = True
            load.missed_at = load.start - int(row["staleness_ns"]) / 1e9 if int(row["missing"]) else None

    def within(self, *periods):
        return [it for it in self.operations if it.end < math.inf and any(start <= it.counts_at < end for start, end in periods)]

    def weight(self, it, period):
        if self.is_closed:
            return max(0, min(it.next_start, period[1]) - max(it.start, period[0]))
        return period[0] <= it.counts_at < period[1]

    def share(self, operations, period, counts):
        weights = [(self.weight(it, period), counts(it)) for it in operations]
        return ratio(sum(weight for weight, is_in in weights if is_in), sum(weight for weight, _ in weights))

    def failed(self, period):
        return self.share([it for it in self.operations if it.end < math.inf], period, lambda it: not it.ok)

    def waiting(self, period):
        known = [it for it in self.operations if it.end < math.inf or self.end - it.start > 1]
        return self.share(known, period, lambda it: it.end == math.inf or (it.ok and it.end - it.start > 1))

    def periods(self, window):
        return self.summary["pacelc"][window]["periods"]


def stale(operations):
    return ratio(sum(it.missed_at is not None for it in operations), sum(it.is_judged for it in operations))


def quantile(operations, percent):
    times = sorted(it.end - it.start for it in operations if it.ok)
    return times[-(-len(times) * percent // 100) - 1]

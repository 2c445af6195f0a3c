"""Stops, worked out from the operations that `run --out` stores for a run and for its twin.

A request has `start`, `end`, `ok`, `is_open`, `is_read` and `region`. This follows the manual, and shares no method with
the program: it cuts each overdue request into the gaps between successes."""

import bisect
import math
from collections import defaultdict
from dataclasses import dataclass, field
from itertools import takewhile
from statistics import median_low

OUTAGE = 3


@dataclass
class Stop:
    before: float  # the successes around it
    after: float
    requests: list = field(default_factory=list)
    left_out: set = field(default_factory=set)

    @property
    def start(self):
        return max(self.before, min(it.overdue for it in self.requests))

    @property
    def end(self):
        return min(self.after, max(it.end for it in self.requests))

    @property
    def failures(self):
        return [it.end for it in self.requests if not it.ok and not it.is_open and it.end < self.after]

    def in_flight(self, requests):
        start, end = self.start, self.end
        return [it for it in requests if (it.end > start and it.start < end if it.ok or it.is_open else it.end >= start and it.start <= end)]

    def length(self, since=0):
        start, last = max(self.start, since), max(self.failures, default=math.inf)
        again = min((it.overdue for it in self.requests if it.end > last), default=0)
        return self.end - start - max(0, again - max(last, start))


def is_overdue(request):
    return request.due < math.inf and (request.end > request.due or not (request.ok or request.is_open))


def stops_of(requests, counts=lambda it: True):
    ends = [0, *sorted(it.end for it in requests if it.ok), math.inf]
    stops = {}
    for it in filter(counts, filter(is_overdue, requests)):
        last = bisect.bisect_left(ends, it.end) if it.ok or it.is_open else bisect.bisect_right(ends, it.end)
        for gap in range(bisect.bisect_right(ends, it.overdue), last + 1):
            stops.setdefault(gap, Stop(ends[gap - 1], ends[gap])).requests.append(it)
    return list(stops.values())


def by_cell(requests):
    cells = defaultdict(list)
    for it in requests:
        cells[it.region, it.is_read].append(it)
    return cells


def find_dues(requests, twin):
    pairs, usual = defaultdict(list), {}
    for cell, own in by_cell(twin).items():
        times = sorted(it.end - it.start for it in own if it.ok)
        usual[cell] = times[-(-len(times) * 99 // 100) - 1] if times else math.inf
        for it in own:
            pairs[cell, it.start].append(it)
    for it in requests:
        cell = it.region, it.is_read
        pair = pairs[cell, it.start].pop(0) if pairs[cell, it.start] else None
        if pair is None:
            it.due, it.is_like_twin = it.start + usual.get(cell, 0), False
        elif pair.ok:
            it.due, it.is_like_twin = pair.end, (it.ok or it.is_open) and it.end <= pair.end
        else:
            it.due, it.is_like_twin = math.inf, not pair.is_open or it.ok or it.is_open
        it.overdue, it.has_waited, it.is_held, it.left_out = min(it.due, it.end), False, False, set()


def lasting_of(stops, start, end):
    half = (end - start) / 2
    return {cell: it for cell, own in stops.items() for it in own if it.before <= start + half and it.after >= end and it.start < end
            and it.end >= start and (it.failures or it.length() >= OUTAGE or it.end - it.start >= half)}


def leave_out_unserved(cells, stops, start, end, following):
    lasting = lasting_of(stops, start, end)
    served = [cell for cell, own in cells.items() if cell not in lasting and any(it.ok and it.start >= start and it.end < end for it in own)]
    for (region, is_read), stop in lasting.items():
        others = {(it, is_read) for it, _ in served} & cells.keys()
        is_alone = others & set(served) or (others and not others & lasting.keys())
        stop.left_out |= ({None} if served else set()) | ({is_read} if is_alone else set())
        own, ended = cells[region, is_read], stop.end
        recovering = takewhile(lambda it: is_overdue(it) and it.end <= following, (it for it in own if it.start >= ended))
        for it in (*stop.in_flight(own), *recovering):
            it.left_out |= stop.left_out


def hold(cells, stops, start, end, timeout, is_closed):
    """Marks the requests that wait for this partition to heal."""
    lasting = lasting_of(stops, start, end)
    for cell, own in cells.items():
        usual = (max if is_closed else median_low)([it.end - it.start for it in own if it.ok and it.start >= (start + end) / 2 and it.end < end] or [0])
        for it in own:
            if it.start < end <= it.end and (it.ok or it.is_open) and not it.has_waited:
                it.has_waited = it.is_held = cell in lasting or (is_overdue(it) and it.end - it.start > max(timeout, 1.2 * usual))


def mark(requests, twin, faults, cuts, timeout, is_closed):
    """Sets `is_like_twin`, `has_waited` and `is_held`. Returns the stops of all regions, by `is_read`; None has both kinds.
    Those of a cell are there by (region, is_read)."""
    find_dues(requests, twin)
    cells = by_cell(requests)
    stops = {cell: stops_of(own) for cell, own in cells.items()}
    for (start, end), (following, _) in zip(faults, [*faults[1:], (math.inf, 0)]):
        leave_out_unserved(cells, stops, start, end, following)
    outages = {kind: stops_of([it for it in requests if kind in (None, it.is_read)], lambda it, kind=kind: kind not in it.left_out)
               for kind in (True, False, None)}
    groups = [(cells[cell], own) for cell, own in stops.items()]
    groups += [([it for it in requests if kind in (None, it.is_read)], own) for kind, own in outages.items()]
    for members, own in groups:
        for it in (it for stop in own if stop.length() >= OUTAGE for it in stop.in_flight(members)):
            it.has_waited = it.is_open or (it.ok and any(it.start < end and it.end > start for start, end in faults))
    for start, end in cuts:
        hold(cells, stops, start, end, timeout, is_closed)
    return outages | stops


def longest(stops, start, end, run_end):
    return max((min(it.length(start), run_end - max(it.start, start)) for it in stops if it.start < end and it.end >= start), default=0)

"""Decides in which cells the runs of a model agree with one run of the real server."""

from collections import Counter
from dataclasses import dataclass
from statistics import mean, median
from typing import Iterator, List

from drawing import Json

GROUPS = ["normal cells", "cells in faults", "who is served", "whether a leader is elected"]
SHORT_STOP = 500  # ms


@dataclass
class Verdict:
    group: str
    is_close: bool  # by the ratio; of an outcome: it is the model's usual one
    is_in_range: bool
    details: str
    flatters: bool = False  # the model's figure is the better one

    @property
    def agrees(self) -> bool:
        return self.is_close or self.is_in_range


def judge_cells(real: Json, models: List[Json]) -> Iterator[Verdict]:
    for name, value in real["cells"].items():
        period, measure = name.split()[:2]
        values = [run["cells"][name] for run in models if name in run["cells"]]
        if len(values) < len(models) / 4:
            continue  # most requests fail in the model, which the cell of failures shows
        usual = mean(values) if measure == "failed" else median(values)
        if (measure == "failed" and value == usual == 0) or (measure == "stop" and max(value, usual) < SHORT_STOP):
            continue  # trivial agreement does not count
        yield Verdict(GROUPS[period != "0"], 0.8 * value <= usual <= 1.25 * value, min(values) <= value <= max(values),
                      f"{name}: real {value:g}, model {usual:.4g} ({min(values):g} to {max(values):g})", usual < value)


def unserved(run: Json) -> str:
    places = {name.split(maxsplit=2)[2] for name, value in run["cells"].items() if " failed " in name and value >= 50}
    return "all but " + ", ".join(sorted(places)) if places else "all"


def election(run: Json) -> str:
    return "yes" if run["elected"] else "no"


def judge(real: Json, models: List[Json]) -> List[Verdict]:
    verdicts = list(judge_cells(real, models))
    for group, outcome in zip(GROUPS[2:], (unserved, election)):
        seen = Counter(map(outcome, models))
        usual, own = seen.most_common(1)[0][0], outcome(real)
        verdicts.append(Verdict(group, own == usual, own in seen, f"{group}: real {own}; model usually {usual}"))
    return verdicts


def table(product: str, verdicts: List[Verdict]) -> List[str]:
    lines = [f"| {product} | compared | agree | by the ratio alone | misses in which the model looks better |", "|---|--:|--:|--:|--:|"]
    for group in GROUPS:
        own = [it for it in verdicts if it.group == group]
        agreeing, close = sum(it.agrees for it in own), sum(it.is_close for it in own)
        if group in GROUPS[:2]:
            lines.append(f"| {group} | {len(own)} | {agreeing} ({agreeing / len(own):.1%}) | {close} ({close / len(own):.1%}) | "
                         f"{sum(it.flatters and not it.agrees for it in own)} |")
        else:
            lines.append(f"| {group} | {len(own)} | {agreeing} | {close} | |")
    return lines

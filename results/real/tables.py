"""Stores the figures of each seed, decides which rows agree, and writes the tables of README.md."""

import statistics
from typing import List, Tuple

import quantities
from cases import HERE, PRODUCTS, Case, Figures, Json, read_cases

README = HERE / "README.md"
USUAL_RUNS = 3
UNSTORED_MISSES = 1  # the first prediction of etcd's stale reads, which only the README's method has
MARK = "<!-- The rest of this page is written by `measure`. -->\n"


def load(side: str) -> Figures:
    lines = [line.split("\t") for line in (HERE / f"{side}.tsv").read_text().splitlines()[1:]]
    return {(name, title): [float(word) for word in values.split()] for name, title, values in lines}


def store(side: str, figures: Figures) -> None:
    """Replaces the figures of these rows, and drops those of rows that no longer exist."""
    known = {**load(side), **figures}
    keys = [(case.name, row["title"]) for case in read_cases() for row in case.rows]
    lines = ["\t".join([*key, " ".join(f"{value:g}" for value in known[key])]) for key in keys if key in known]
    (HERE / f"{side}.tsv").write_text("\n".join(["scenario\trow\tvalue of each run", *lines, ""]))


def differences(side: str, figures: Figures) -> List[str]:
    stored = load(side)
    return [f"{key[0]}: {key[1]}: found {values}; {side}.tsv has {stored.get(key, [])[:len(values)]}"
            for key, values in figures.items() if values != stored.get(key, [])[:len(values)]]


def agrees(row: Json, model: List[float], real: List[float]) -> bool:
    predicted, measured = statistics.mean(model), statistics.mean(real)
    return (0.8 * measured <= predicted <= 1.25 * measured or min(real) <= predicted <= max(real)
            or (row["is"] in ("outage", "redelivery") and abs(predicted - measured) <= 0.1))


def number(value: float) -> str:
    return f"{value:,.0f}" if value >= 100 else f"{value:.3g}"


def spread(values: List[float], unit: str) -> str:
    mean = number(statistics.mean(values)) + (unit if unit in ("", "%", "/s") else " " + unit)
    least, most = number(min(values)), number(max(values))
    return mean if least == most else f"{mean} ({least} to {most})"


def compared(side: str) -> List[Tuple[Case, Json, List[float], List[float]]]:
    """The rows that have figures of this side and of the real server."""
    model, real = load(side), load("real")
    return [(case, row, model[key], real[key]) for case in read_cases() for row in case.rows
            for key in [(case.name, row["title"])] if key in model and key in real]


def score(side: str, further_misses: int = 0) -> str:
    verdicts = [agrees(row, model, real) for _, row, model, real in compared(side)]
    return f"{sum(verdicts)} of {len(verdicts) + further_misses}"


def table(product: str) -> List[str]:
    lines = ["| scenario | quantity | model | real | agrees |", "|---|---|---|---|---|"]
    for case, row, model, real in compared("model"):
        if case.name.startswith(product):
            unit = quantities.unit(row)
            runs = "" if len(real) == USUAL_RUNS else f", {len(real)} run{'s' * (len(real) > 1)}"
            lines.append(f"| [{case.name.removeprefix(product)}]({case.name}.json) | {row['title']} | {spread(model, unit)} | "
                         f"{spread(real, unit)}{runs} | "
                         f"{'yes' if agrees(row, model, real) else '**no**'} |")
    return lines


def section(product: str) -> List[str]:
    own = read_cases(f"^{product}/")
    notes = [f"- **{case.name.split('/')[1]}, {row['title']}.** {row['cause']}"
             for case in own for row in case.rows if "cause" in row]
    return ["", f"## {own[0].server}", "", *table(product + "/"),
            *([""] if notes else []), *notes]


def page() -> str:
    lines = ["", "## The score", "", f"{score('model')} rows agree. Of the predictions that were recorded before their "
             f"measurement, {score('predicted', UNSTORED_MISSES)} agreed: see [predicted.tsv](predicted.tsv)."]
    for product in PRODUCTS:
        lines += section(product)
    return README.read_text().split(MARK)[0] + MARK + "\n".join(lines) + "\n"

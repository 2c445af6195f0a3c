"""Stores atlases as tables with a row for each shape, and writes the tables of README.md."""

import csv
import lzma
from collections import Counter
from pathlib import Path
from typing import Any, Dict, List, Set

HERE = Path(__file__).resolve().parent
README = HERE / "README.md"
MARK = "<!-- The rest of this page is written by `measure`. -->\n"
COLUMNS = ["cut", "connected_quorum", "outcome", "runs", "runs_behind"]
OUTCOMES = ["serves", "slower", "flaps", "sometimes-stops", "stops", "no-quorum", "unsafe"]

# Omni-Paxos, table 1: is there stable progress after quorum loss, in a constrained election, and in a chain?
PAPER = {"Plain Raft": "no no no", "Raft": "yes no yes", "Paxos": "no yes no", "VR": "no no no", "Zab": "no no no"}
SCENARIOS = [("two-way.tsv", "A-B A-C A-D B-C B-D C-D", "runs"), ("two-way.tsv", "A-B A-C A-D A-E B-C B-D C-D", "runs_behind"),
             ("three.tsv", "A-B", "runs")]

Json = Dict[str, Any]
Row = Dict[str, str]


def cell(value: Any) -> str:
    return " ".join(f"{name}:{count}" for name, count in value.items()) or "-" if isinstance(value, dict) else str(value)


def rows_of(atlases: List[Json]) -> str:
    rows = [[atlas["name"], *(cell(shape[name]) for name in COLUMNS)] for atlas in atlases for shape in atlas["shapes"]]
    return "".join("\t".join(row) + "\n" for row in [["design", *COLUMNS], *rows])


def store(name: str, text: str) -> None:
    (HERE / name).write_bytes(lzma.compress(text.encode()) if name.endswith(".xz") else text.encode())


def load(name: str) -> List[Row]:
    if not (HERE / name).exists():
        return []
    data = (HERE / name).read_bytes()
    return list(csv.DictReader((lzma.decompress(data) if name.endswith(".xz") else data).decode().splitlines(), delimiter="\t"))


def outcomes(runs: str) -> Set[str]:
    return {word.split(":")[0] for word in runs.split()}


def table(heading: str, names: List[str], rows: List[List[str]]) -> List[str]:
    return ["", f"## {heading}", "", *("|" + "|".join(row) + "|" for row in [names, ["---"] * len(names), *rows])]


def counts(name: str, suffix: str) -> List[List[str]]:
    found: Dict[str, "Counter[str]"] = {}
    for row in load(name):
        own = found.setdefault(row["design"], Counter())
        own[row["outcome"]] += 1
        own["fails"] += row["outcome"].endswith("stops") and row["connected_quorum"] == "True"
    return [[design + suffix, *(f"{own[outcome]:,}" for outcome in [*OUTCOMES, "fails"])] for design, own in found.items()]


def score(product: str) -> str:
    """A shape agrees if every outcome of the real servers also occurs among the model's runs with no node behind."""
    model = {row["cut"]: outcomes(row["runs"]) for row in load(f"{product}-model.tsv")}
    real = [row for row in load(f"{product}-real.tsv") if row["outcome"] != "no-quorum"]
    return f"{sum(outcomes(row['runs']) <= model.get(row['cut'], set()) for row in real)} of {len(real)}"


def beside_paper(design: str) -> List[str]:
    cells = []
    for theirs, (name, cut, column) in zip(PAPER[design].split(), SCENARIOS):
        runs = [row[column] for row in load(name) if row["design"] == design and row["cut"] == cut]
        ours = "yes" if runs and outcomes(runs[0]) <= {"serves", "slower"} else "no"
        cells.append(f"{theirs}/{ours}" if ours == theirs else f"{theirs}/**{ours}**")
    return [design, *cells]


def page() -> str:
    lines = table("Shapes by outcome", ["", *OUTCOMES, "a connected quorum stops"], counts("two-way.tsv", "") + counts("one-way.tsv.xz", ", one-way"))
    lines += table("Shapes that agree with real servers", ["", "shapes"], [[name, score(name)] for name in ("etcd", "zookeeper")])
    lines += table("Stable progress: Omni-Paxos/ours", ["", "quorum loss", "constrained election", "chained"], list(map(beside_paper, PAPER)))
    return README.read_text().split(MARK)[0] + MARK + "\n".join(lines) + "\n"

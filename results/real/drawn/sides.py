"""Runs a scenario with the real server and with the model, and reads the cells of their tables."""

import json
import shutil
import subprocess
from pathlib import Path
from typing import Any, Dict, List

from drawing import Json

STORE = Path(__file__).resolve().with_name("real.jsonl")
MOST_SEEDS = 1000


class Failure(Exception):
    """A run did not take place as its scenario says."""


def call(*words: Any) -> str:
    done = subprocess.run(list(map(str, words)), capture_output=True, text=True, check=False)
    if done.returncode not in (0, 1, 3):
        raise Failure(done.stdout + done.stderr)
    return done.stdout


def read(path: Path) -> Json:
    value: Json = json.loads(path.read_text())
    return value


def read_stored(path: Path) -> Dict[str, Json]:
    lines = path.read_text().splitlines() if path.exists() else []
    return {run["name"]: run for run in map(json.loads, lines)}


def read_cells(service: Json) -> Dict[str, float]:
    """By period, measure and place. Period 0 is normal service. Times are in ms, and shares in percent."""
    cells = {}
    for number, period in enumerate(service["periods"]):
        for kind in "reads", "writes":
            for region, cell in zip(service["regions"], period[kind]):
                if not cell or cell.get("failed") is None:
                    continue
                cells[f"{number} failed {kind} {region['name']}"] = 100 * cell["failed"]
                for measure in "median", "p99":
                    if cell["failed"] < 0.5 and cell[measure + "_s"]:
                        cells[f"{number} {measure} {kind} {region['name']}"] = 1000 * cell[measure + "_s"]
        if number > 0:
            cells[f"{number} stop"] = 1000 * (period["stop_s"] or 0)
    return {name: float(f"{value:.4g}") for name, value in cells.items()}


def read_run(out: Path, scenario: Json) -> Json:
    start = float(scenario["warmup"].removesuffix("s"))
    leaders = read(out / "timeline.json")["leaders"]
    return {"leader": [None, *(it["node"] for it in leaders if it["at_s"] < start)][-1],
            "elected": [it["node"] for it in leaders if it["at_s"] >= start],
            "cells": read_cells(read(out / "summary.json")["service"])}


def write_pair(spacelike: Path, given: Json, folder: Path) -> None:
    """Lets `new program` write the folder. The faults then name nodes, so that they hit the same ones with each seed."""
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    (folder / "given.json").write_text(json.dumps(given))
    call(spacelike, "new", "program", folder / "given.json", "--out", folder)
    scenario = read(folder / "scenario.json")
    leader = read(folder / "programs.json")["db"]["env"]["FIRST_LEADER"].replace("-", "/")
    followers = [f"db/{n + 1}" for n in range(given["systems"]["db"]["nodes"]) if f"db/{n + 1}" != leader]
    faults = json.dumps(scenario["faults"])
    for role, nodes in ("leader", leader), ("follower", followers[0]), ("followers", followers):
        faults = faults.replace(f'"{role}"', json.dumps(nodes))
    (folder / "scenario.json").write_text(json.dumps({**scenario, "faults": json.loads(faults)}))


def run_real(spacelike: Path, given: Json, folder: Path) -> Json:
    """The result includes the scenario, because `new program` fills in defaults that may change."""
    write_pair(spacelike, given, folder)
    scenario, out = read(folder / "scenario.json"), folder / "real"
    call(spacelike, "run", folder / "scenario.json", "--design", "real", "--program", folder / "programs.json", "--out", out)
    shutil.rmtree(out / "nodes")
    for check in read(out / "summary.json")["checks"]:
        if check["name"] == "no-exits" and check["verdict"] == "violated":
            raise Failure(check["detail"])
    if "bulk" in given["workloads"] and "database snapshot" not in (out / "programs.log").read_text():
        raise Failure("the follower needed no snapshot")
    return {"scenario": scenario, **read_run(out, scenario)}


def find_leader(spacelike: Path, file: Path, seed: int, at: str) -> str:
    nodes = json.loads(call(spacelike, "run", file, "--seed", seed, "--at", at, "--json"))["nodes"]
    return next((it["name"] for it in nodes if "leader" == it["facts"].get("role") or "leading" == it["facts"].get("state")), "")


def run_models(spacelike: Path, real: Json, count: int, folder: Path) -> List[Json]:
    """Takes seeds with the real run's first leader. That run has no twin, so normal service ends at the fault here too."""
    scenario: Json = real["scenario"]
    whole, calm = folder / "model.json", folder / "calm.json"
    folder.mkdir(parents=True, exist_ok=True)
    whole.write_text(json.dumps(scenario))
    calm.write_text(json.dumps({**scenario, "duration": scenario["faults"][0]["at"], "faults": [],
                                "workloads": {"users": scenario["workloads"]["users"]}}))
    runs = []
    for seed in range(scenario["seed"], scenario["seed"] + MOST_SEEDS):
        if find_leader(spacelike, calm, seed, scenario["warmup"]) != real["leader"]:
            continue
        shutil.rmtree(folder / "model", ignore_errors=True)
        call(spacelike, "run", whole, "--seed", seed, "--out", folder / "model")
        run = read_run(folder / "model", scenario)
        normal = read_cells(json.loads(call(spacelike, "run", calm, "--seed", seed, "--json"))["service"])
        run["cells"] = normal | {name: value for name, value in run["cells"].items() if not name.startswith("0 ")}
        runs.append(run)
        if len(runs) == count:
            return runs
    raise Failure(f"only {len(runs)} of {MOST_SEEDS} seeds have the first leader {real['leader']}")

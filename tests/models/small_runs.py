"""Small runs whose results can be worked out by hand: every message takes 1 ms and every sync 0.1 ms, nothing is lost,
and one client starts ten operations on five keys, one every 100 ms from 1 s on. The run ends at 3 s.

The system is called "it", and has the dependencies of its design in parameter_designs.py. A test that imports this
module gets the program as its first argument."""

import csv
import json
import subprocess
import sys
import tempfile
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parent.parent))
from support import tap  # noqa: E402
from parameter_designs import both, scenario_of  # noqa: E402

SPACELIKE = Path(sys.argv[1]).resolve()
HOP, SYNC, OPERATIONS, KEYS = 1e-3, 1e-4, 10, 5


class Refused(Exception):
    """A scenario is invalid, or its run has crashed."""


def spacelike(*arguments):
    return subprocess.run([SPACELIKE, *arguments], capture_output=True, text=True, check=False)


def small(model, *needs):
    """`needs` are as in parameter_designs.py."""
    has_keys = scenario_of(model, both(*needs), {}).get("workload", {}).get("kind") == "kv"
    calm = both({"faults": [], "system": {"disk": {"sync": "100us", "throughput": "1000GB/s"}},
                 "scenario": {"duration": "3s", "network": {"latency": "1ms"}},
                 "workload": {"clients": 1, "arrivals": {"uniform": "10/s"}, "from": "1s", "until": "2s", "retries": None,
                              "time_to_crash": None, "downtime": None}},
                {"workload": {"keys": {"sequential": {"count": KEYS}}, "mix": {"write": 1}, "value_size": None}} if has_keys else {}, *needs)
    return scenario_of(model, calm, {})


def run(scenario, *options):
    """What `run --json` prints."""
    with tempfile.NamedTemporaryFile("w", suffix=".json") as file:
        json.dump(scenario, file)
        file.flush()
        done = spacelike("run", file.name, "--json", *options)
    if done.returncode not in (0, 1, 3):
        raise Refused(f"status {done.returncode}: {done.stderr}")
    return json.loads(done.stdout)


def metrics(scenario, *names):
    """The metrics over the whole run. `names` are those that a run only counts on request."""
    summary = run(scenario, *(word for name in names for word in ("--metric", name)))
    return {name: windows["all"] for name, windows in summary["metrics"].items()}


def facts(scenario, at):
    """What each node of "it" shows at this time."""
    state = run(scenario, "--at", at)
    return [node.get("facts", {}) for node in state["nodes"] if node["name"].startswith("it/")]


def operations(scenario):
    """The rows of ops.csv, each with the seconds that it took."""
    with tempfile.TemporaryDirectory() as folder:
        run(scenario, "--out", folder)
        with Path(folder, "ops.csv").open(encoding="utf-8") as file:
            return [row | {"took": (int(row["completed_ns"] or 0) - int(row["invoked_ns"])) / 1e9} for row in csv.DictReader(file)]


def nodes(count):
    return {"system": {"nodes": count}}


def lasting(seconds, **keys):
    return {"scenario": {"duration": f"{seconds}s", **keys}}


def near(name, found, expected, within=1e-9):
    return [] if found is not None and abs(found - expected) <= within else [f"{name} is {found}, expected {expected}"]


def case(title, problems, *models):
    """`problems` is a function. It is only called if the build has the models."""
    if not tap.has_models(title, *models):
        return
    try:
        tap.case(title, problems())
    except Refused as refusal:
        tap.case(title, str(refusal).splitlines())

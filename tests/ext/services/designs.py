"""Runs small designs for the tests of the model service. The first argument of a test is the program."""

import json
import subprocess
import sys
import tempfile
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parent.parent.parent))
from support import tap  # noqa: E402

PROGRAM = Path(sys.argv[1]).resolve()
STORES = {"db": {"model": "leader"}, "other": {"model": "leader"}, "cache": {"model": "memory"}, "jobs": {"model": "queue"},
          "kafka": {"model": "log", "nodes": 3}, "bus": {"model": "pubsub"}, "bank": {"model": "provider"},
          "slow": {"model": "station", "params": {"waits": "100ms"}}, "broken": {"model": "station", "params": {"fails": 1}}}


def service(endpoints=None, **more):
    """A service; a list of steps stands for its only endpoint, "go"."""
    endpoints = {"go": endpoints} if isinstance(endpoints, list) else endpoints
    return {"model": "service", **({"endpoints": endpoints} if endpoints else {}), **more}


def design(api, systems=None, workload=None, **more):
    """Twenty requests, one every 100 ms from 1 s on, for the keys 0 to 3 in turn. A message takes 1 ms. The systems in
    STORES exist if the design names them."""
    systems = {"api": service(api) if isinstance(api, list) else api, **(systems or {})}
    named = json.dumps(systems)
    systems = {**{name: it for name, it in STORES.items() if f'"{name}.' in named or f': "{name}"' in named}, **systems}
    load = {"kind": "api", "target": "api", "arrivals": {"trace": [f"{1000 + 100 * i}ms" for i in range(20)]},
            "keys": {"sequential": {"count": 4}}, **(workload or {})}
    return {"title": "test", "defaults": "textbook", "duration": "5s", "network": {"latency": "1ms"}, "systems": systems,
            "workload": {key: value for key, value in load.items() if value is not None}, **more}


def spacelike(command, scenario, *options):
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "design.json").write_text(json.dumps(scenario, indent=1))
        return subprocess.run([PROGRAM, command, "design.json", *options], cwd=folder, capture_output=True, text=True)


def expect(name, scenario, metrics=None, checks=()):
    """`metrics` has a value or (low, high) for each name. `checks` has (expectation, verdict, part of its detail)."""
    done = spacelike("run", {**scenario, "expect": [check[0] for check in checks]}, "--json")
    if not done.stdout.startswith("{"):
        tap.case(name, [f"status {done.returncode}: {done.stderr}"])
        return
    result, problems = json.loads(done.stdout), []
    for metric, wanted in (metrics or {}).items():
        low, high = wanted if isinstance(wanted, tuple) else (wanted - 1e-6, wanted + 1e-6)
        value = result["metrics"].get(metric, {}).get("all")
        if value is None or not low <= value <= high:
            problems.append(f"{metric} is {value}; expected {wanted}")
    judged = [check for check in result["checks"] if check["name"] in [asked[0]["check"] for asked in checks]]
    judged = [check for check in judged if check["name"] != "no-exits" or check["verdict"] != "holds"]  # it has one for each system
    for (asked, verdict, *detail), found in zip(checks, judged):
        if found["verdict"] != verdict or not all(part in found["detail"] for part in detail):
            problems.append(f"{asked}: {found['verdict']} ({found['detail']}); expected {verdict} {detail}")
    if len(judged) != len(checks):
        problems.append(f"judged {len(judged)} checks; expected {len(checks)}")
    tap.case(name, problems)


def once(check, table, endpoint="go"):
    return {"check": f"{check}-once", "of": endpoint, "in": table}


def block(*steps, **more):
    return {"transaction": "db", "do": list(steps), **more}


def sql(api, db=None, starts=(1000, 1010), **more):
    """Requests for one key start at these milliseconds."""
    load = {"arrivals": {"trace": [f"{ms}ms" for ms in starts]}, "keys": {"uniform": {"count": 1}}, "deadline": "3s"}
    return design(api, {"db": db or {"like": "postgres"}, **more.pop("systems", {})}, {**load, **more.pop("workload", {})}, **more)


def about(ms):
    return (ms / 1000, (ms + 1) / 1000)


def refuses(name, scenario, words):
    done = spacelike("run", scenario)
    tap.case(f"refused: {name}", [] if done.returncode == 2 and words in done.stderr else [done.stderr or "it ran"])


def each_once(endpoints, db=None, gap=10, uses=None, **more):
    """One request for each endpoint, all for the same key, `gap` milliseconds apart."""
    scenario = sql(service(endpoints, **({"uses": uses} if uses else {})), db, **more)
    load = scenario.pop("workload")
    return {**scenario, "workloads": {name: {**load, "mix": {name: 1}, "arrivals": {"trace": [f"{1000 + gap * i}ms"]}}
                                      for i, name in enumerate(endpoints)}}


def tells(name, scenario, *parts, command=("run",)):
    report = " ".join(spacelike(command[0], scenario, *command[1:]).stdout.split())
    tap.case(name, [f"no '{part}' in: {report}" for part in parts if part not in report])

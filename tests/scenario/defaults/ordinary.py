"""Generates ordinary scenarios with designs, and compares the tables of two of them."""

import copy
import functools
import json
import math
import random
import tempfile
from pathlib import Path

from support import program

CITIES = {"us-east-1": "Virginia", "us-west-2": "Oregon", "eu-west-1": "Ireland", "eu-central-1": "Frankfurt",
          "ap-northeast-1": "Tokyo", "ap-southeast-1": "Singapore", "us-east-2": "Ohio"}
STORES = {
    "raft": {"model": "raft"},
    "raft-lease": {"model": "raft", "params": {"reads": "lease"}},
    "raft-follower": {"model": "raft", "params": {"follower_reads": True}},
    "paxos": {"model": "paxos"},
    "paxos-lease": {"model": "paxos", "params": {"reads": "lease"}},
    "quorum": {"model": "quorum"},
    "quorum-1-1": {"model": "quorum", "params": {"r": 1, "w": 1}},
    "quorum-1-2": {"model": "quorum", "params": {"r": 1, "w": 2}},
    "quorum-2-2": {"model": "quorum", "params": {"r": 2, "w": 2}},
    "quorum-local": {"model": "quorum", "params": {"read_level": "local_quorum", "write_level": "quorum"}},
    "leader": {"model": "leader"},
    "leader-async": {"model": "leader", "params": {"replication": "async", "reads": "any"}},
    "etcd": {"like": "etcd"}, "cassandra": {"like": "cassandra"}, "zookeeper": {"like": "zookeeper"}, "postgres": {"like": "postgres"}}
FEEDS = {fanout: {"model": "feed", "params": {"fanout": fanout}} for fanout in ("push", "pull")}

# A figure differs if it passes this ratio, this difference and three spreads with 3 seeds, and again with 9 others.
# The second pair is for faults. Changing only the seeds does that in less than 1 of 150 comparisons.
LIMITS = {"median_s": ((1.2, 0.002), (1.5, 0.010)), "p99_s": ((1.4, 0.010), (2, 0.200)), "failed": ((1, 0.02), (1.3, 0.10)),
          "stale": ((2, 0.05), (2, 0.10)), "stop_s": ((1, math.inf), (1.5, 0.3))}
ROUNDS = ("1-3", "11-19", "101-160")  # a difference must show in each; a median between two peaks needs the last
WORK = tempfile.TemporaryDirectory()


def homes(scenario):
    clients = scenario["workload"]["clients"]
    return list(clients) if isinstance(clients, dict) else []


def changed(scenario, **keys):
    """None removes a key."""
    return {key: value for key, value in {**copy.deepcopy(scenario), **keys}.items() if value is not None}


def with_load(scenario, **keys):
    return changed(scenario, workload=changed(scenario["workload"], **keys))


def design_of(scenario):
    return scenario["designs"]["it"]


def with_design(scenario, **keys):
    return changed(scenario, designs={"it": changed(design_of(scenario), **keys)})


def with_params(scenario, **params):
    return with_design(scenario, params=design_of(scenario).get("params", {}) | params)


def draw_clients(draw):
    count = draw.choice([0, 1, -3, -3, 2, 2, 3, 3, 3, 4, 5])
    if count == 0:
        return 10
    places = ["us-east-1" + zone for zone in "abc"] if count < 0 else draw.sample(sorted(CITIES), count)
    shares = {1: [10], 2: [6, 4], 3: [5, 3, 2], 4: [4, 3, 2, 1], 5: [3, 2, 2, 2, 1]}[len(places)]
    return dict(zip(places, shares if draw.random() < 0.6 else [10 // len(places)] * len(places)))


def draw_store(draw, places):
    design, chance = copy.deepcopy(STORES[draw.choice(sorted(STORES))]), draw.random()
    if chance < 0.2:
        design["nodes"] = draw.choice([3, 5])
    elif chance < 0.4 and places and places[0] in CITIES:
        others = [it for it in sorted(CITIES) if it not in places]
        design["placement"] = draw.choice([[places[0] + zone for zone in "abc"], (places + draw.sample(others, 2))[:3]])
    return design


def draw_fault(draw, design, places):
    kinds = [{"crash": "leader"}, {"crash": "leader"}, {"pause": "leader"}, {"stop-process": "leader"}, {"degrade": {"loss": 0.05}}]
    if design.get("model") != "quorum" and design.get("like") != "cassandra":
        kinds.append({"crash": "follower"})
    if len(places) > 1:
        kinds += [{"partition": {"isolate": draw.choice(places)}}] * 4
    return draw.choice(kinds)


def generate(seed):
    """A scenario with one design, named "it"."""
    draw = random.Random(seed)
    scenario = {"duration": "22s", "workload": {"kind": "kv", "clients": draw_clients(draw)}}
    if draw.random() < 0.1:
        scenario["inputs"] = {"graph": {"users": 300, "followers": {"power": {"least": 3, "most": 30}}}}
        scenario["workload"] |= {"kind": "feed", "arrivals": {"poisson": "40/s"}, "mix": {"load": 0.8, "post": 0.2}}
        design = copy.deepcopy(FEEDS[draw.choice(sorted(FEEDS))])
    else:
        scenario["workload"] |= {"arrivals": {"poisson": draw.choice(["60/s", "100/s"])}, "mix": draw.choice([None, {"read": 0.8, "write": 0.2}])}
        design = draw_store(draw, homes(scenario))
    times = draw.choice([[], [(5, 6)], [(5, 6)], [(5, 6)], [(4, 4), (13, 4)], [(5, 6), (8, 6)]])
    faults = [{"name": name, "at": f"{at}s", "for": f"{length}s", **draw_fault(draw, design, homes(scenario))}
              for name, (at, length) in zip(("first", "second"), times)]
    return with_load(changed(scenario, designs={"it": design}, faults=faults or None))


@functools.lru_cache(maxsize=32)
def call(text, command, *options):
    Path(WORK.name, "s.json").write_text(text)
    return program.result(command, "s.json", *options, cwd=WORK.name)


def run(scenario, *options):
    return call(json.dumps(scenario), "run", *options)


def table(scenario, seeds=ROUNDS[0]):
    return call(json.dumps(scenario), "compare", "--jobs", "1", "--seeds", seeds)["choice"]


def figures(choice):
    """{(period, place, access, figure): (value, spread)} of the first row."""
    found = {}
    for number, period in enumerate(choice["rows"][0]["periods"]):
        found[number, "", "", "stale"] = period["stale"], 0
        found[number, "", "", "stop_s"] = period["stop_s"], period.get("stop_spread_s")
        for access in ("reads", "writes"):
            for region, cell in zip(choice["regions"], period[access]):
                for figure, spread in (("median_s", "median_spread_s"), ("p99_s", "p99_spread_s"), ("failed", "failed_spread")):
                    if cell and (figure == "failed" or (cell["failed"] or 0) < 0.5):
                        found[number, region["place"], access, figure] = cell[figure], cell[spread]
    return {key: (value, spread or 0) for key, (value, spread) in found.items() if value is not None}


def differences_in(one, other):
    found = {}
    for key in one.keys() & other.keys():
        (a, a_spread), (b, b_spread) = one[key], other[key]
        ratio, least = LIMITS[key[3]][key[0] > 0]
        if max(a, b) > ratio * min(a, b) and abs(a - b) > max(least, 3 * math.hypot(a_spread, b_spread)):
            found[key + (a < b,)] = a, b
    return found


def differences(a, b, counts=lambda period: True):
    """The figures of two scenarios that differ by more than chance, in the periods that count."""
    suspects = None
    for seeds in ROUNDS:
        found = differences_in(figures(table(a, seeds)), figures(table(b, seeds)))
        suspects = {key: it for key, it in found.items() if counts(key[0]) and (suspects is None or key in suspects)}
        if not suspects:
            break
    return [f"period {key[0]}, {' '.join(key[1:4])}: {one:.4g} becomes {other:.4g}" for key, (one, other) in sorted(suspects.items())]

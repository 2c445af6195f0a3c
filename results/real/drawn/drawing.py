"""Draws scenarios for a product from a seed. The kinds of fault take turns."""

import random
from typing import Any, Dict, List

Json = Dict[str, Any]

REGIONS = ["us-east-1", "us-east-2", "us-west-2", "eu-west-1", "eu-central-1", "ap-northeast-1", "sa-east-1"]
ZONES = ["us-east-1a", "us-east-1b", "us-east-1c"]
COMMON_KINDS = ["crash", "loss", "cut-link", "slow-disk", "one-way", "isolate-leader", "pause", "rolling", "delay",
                "bandwidth", "isolate-follower", "large", "absence"]
KINDS = {"etcd": [*COMMON_KINDS, "snapshot"], "zookeeper": COMMON_KINDS}
COUNTS = {"etcd": 40, "zookeeper": 20}
SEED = 337323  # of the stored scenarios
FAULT_AT, RECOVERY = 13, 4  # seconds; five members of etcd take 8 s to start


def draw_fault(draw: random.Random, kind: str) -> Json:
    victim = draw.choice(["leader", "leader", "follower"])
    one_way = draw.sample(["leader", draw.choice(["follower", "followers"])], 2)
    absences: List[Json] = [{"crash": "follower"}, {"partition": {"isolate": "follower"}}]
    faults: Dict[str, Json] = {
        "crash": {"crash": victim},
        "pause": {"pause": victim},
        "isolate-leader": {"partition": {"isolate": "leader"}},
        "isolate-follower": {"partition": {"isolate": "follower"}},
        "cut-link": {"partition": {"links": [["leader", "follower"]]}},
        "one-way": {"partition": {"links": [dict(zip(["from", "to"], one_way))]}},
        "loss": {"degrade": {"loss": draw.choice([0.01, 0.02, 0.05, 0.1, 0.2])}},
        "delay": {"degrade": {"from": victim, "delay": f"{draw.choice([20, 50, 100, 200])}ms"}},
        "slow-disk": {"slow-disk": {"of": draw.choice([victim, "db"]), "times": draw.choice([10, 30, 100])}},
        "absence": draw.choice(absences),
    }
    return faults.get(kind, {"kill-process": "follower"})  # it then has to catch up


def draw_scenario(draw: random.Random, product: str, kind: str) -> Json:
    nodes = draw.choice([3, 3, 5])
    places = ZONES if draw.random() < 0.4 else draw.sample(REGIONS, 3)
    reads = draw.choice([0.3, 0.5, 0.7])
    system: Json = {"like": product, "nodes": nodes, "placement": places}
    load: Json = {"kind": "kv", "clients": dict.fromkeys(places, 3), "arrivals": {"poisson": f"{draw.choice([20, 30, 40])}/s"},
                  "mix": {"read": reads, "write": round(1 - reads, 1)}, "keys": {"uniform": {"count": 20}}}
    if draw.random() < 0.3:  # as the products' drivers, which do not repeat a request
        load.update(deadline="2s", retries={"attempts": 1})
    workloads = {"users": load}
    length = {"absence": 20, "rolling": 3 * nodes - 2, "snapshot": 8}.get(kind, 6)
    faults = [{"at": f"{FAULT_AT}s", "for": f"{length}s", **draw_fault(draw, kind)}]
    if kind == "rolling":
        faults = [{"at": f"{FAULT_AT + 3 * n}s", "for": "1s", "stop-process": f"db/{n + 1}"} for n in range(nodes)]
    elif kind == "bandwidth":
        system["bandwidth"], load["value_size"] = f"{draw.choice([1, 2]) * nodes}Mbit/s", "4KiB"
    elif kind == "large":
        load["value_size"] = f"{draw.choice([64, 128, 256])}KiB"
    elif kind == "snapshot":  # etcd keeps 5,000 entries before its last snapshot
        system.update(nodes=3, params={"snapshot_every": 200})
        workloads["bulk"] = {**load, "arrivals": {"uniform": "800/s"}, "mix": {"write": 1}, "keys": {"uniform": {"count": 5000}},
                             "from": f"{FAULT_AT}s", "until": f"{FAULT_AT + 7}s"}
    return {"machine": "ideal", "seed": draw.randrange(1, 1000), "duration": f"{FAULT_AT + length + RECOVERY}s",
            "systems": {"db": system}, "workloads": workloads, "faults": faults}


def draw_scenarios(product: str, seed: int, count: int) -> Dict[str, Json]:
    """By name, such as etcd/03-cut-link."""
    kinds = [KINDS[product][number % len(KINDS[product])] for number in range(count)]
    return {f"{product}/{number + 1:02}-{kind}": draw_scenario(random.Random(f"{product}/{seed}/{number}"), product, kind)
            for number, kind in enumerate(kinds)}

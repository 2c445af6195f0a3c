"""Small random scenarios for the laws: the four models and `leader`, 1 to 5 regions, 1 to 500 requests a second."""

import random

REGIONS = ["us-east-1", "us-west-2", "eu-west-1", "eu-central-1", "ap-northeast-1"]
EMPTY_REGION = "sa-east-1"  # it has neither nodes nor clients
WARMUP = 3
DENIED = ["pause", "outage", "region-down", "reads-down", "writes-down", "requests-fail", "slow", "stale-reads", "writes-at-risk"]


def draw_system(chance, regions, models=("raft", "paxos", "quorum", "leader", "feed")):
    model = chance.choice(models)
    params = {
        "raft": [{}, {"reads": "lease"}, {"election_timeout": ["2s", "2500ms"]}, {"election_timeout": ["3500ms", "4s"]}],
        "paxos": [{}, {"reads": "log"}],
        "quorum": [{}, {"r": 1, "w": 1}, {"r": 1, "w": 2}, {"r": 2, "w": 1}],
        "leader": [{}, {"replication": "async"}, {"replication": "async", "reads": "any"}],
        "feed": [{"fanout": "push"}, {"fanout": "pull"}],
    }[model]
    nodes = chance.choice([3, 3, 5])
    return {"model": model, "nodes": nodes, "placement": regions[:nodes], "params": chance.choice(params), "cores": 1,
            "service": {"request": chance.choice(["2ms", "2ms", "8ms"])}}


def draw_fault(chance, regions, system, number):
    node = f"store/{chance.randint(1, system['nodes'])}"
    target = chance.choice([node, "majority", "all"] + ["leader"] * 2 * (system["model"] in ("raft", "paxos", "leader")))
    kind = chance.choice([
        {"crash": target}, {"crash": target}, {"pause": target},
        {"partition": {"isolate": chance.choice(regions) if len(regions) > 1 else node}},
        {"partition": {"isolate": chance.choice(regions) if len(regions) > 1 else node}},
        {"degrade": {"loss": chance.choice([0.02, 0.3])}}, {"degrade": {"delay": chance.choice(["50ms", "700ms"])}},
        {"slow-disk": {"of": node, "times": chance.choice([2, 300])}}])
    length = chance.choice(["100ms", "1s", "2s", "4s", "5s", None])
    return {"name": f"f{number}", "at": f"{chance.randint(4, 7) + 3 * number}s"} | ({"for": length} if length else {}) | kind


def draw_rival(scenario):
    """The same scenario with other parameters, and its nodes in the opposite order."""
    own = scenario["systems"]["store"]
    other = draw_system(random.Random(scenario["seed"] + 1), own["placement"][::-1], [own["model"]])
    return scenario | {"systems": {"store": other | {"nodes": own["nodes"]}}}


def draw(seed):
    chance = random.Random(seed)
    regions = chance.sample(REGIONS, chance.randint(1, 5))
    system = draw_system(chance, regions)
    load = {"kind": "kv", "target": "store", "clients": dict.fromkeys(regions, 2), "arrivals": {"poisson": f"{round(500 ** chance.random())}/s"},
            "deadline": chance.choice(["800ms", "2s", "5s"])}
    scenario = {"defaults": chance.choice(["textbook", "usual", "usual"]), "seed": seed, "duration": "16s", "warmup": f"{WARMUP}s",
                "network": {"regions": [*regions, EMPTY_REGION]}, "systems": {"store": system}, "workload": load,
                "faults": [draw_fault(chance, regions, system, it) for it in range(chance.choice([0, 1, 1, 1, 1, 2]))]}
    if system["model"] == "feed":
        load |= {"kind": "feed", "mix": {"load": 0.8, "post": 0.2}}
        scenario["inputs"] = {"graph": {"users": 60}}
        scenario["duration"] = "32s"  # its audit takes the second half; an earlier end of the load would lengthen only runs with faults
    else:
        load |= {"mix": {"read": 0.6, "write": 0.4}, "keys": {"uniform": {"count": chance.choice([5, 1000])}}}
    if chance.random() < 0.1:
        load["ramp"] = [["0s", 1], ["8s", 1], ["12s", 3]]
    if chance.random() < 0.4:
        scenario["deny"] = [chance.choice(DENIED)]
    return scenario

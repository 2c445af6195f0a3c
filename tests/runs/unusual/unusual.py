"""Scenarios with what the examples avoid: one, two, four and seven nodes, overload, idleness, big values, faults that
overlap, and faults that never heal. Some have a bug or an unsafe design, so that all verdicts occur."""

import random

REGIONS = ["north", "east", "west"]
ROUND_TRIPS = {("north", "east"): "20ms", ("north", "west"): "70ms", ("east", "west"): "80ms"}
LOAD_ENDS, QUIET_END = 12, 4  # seconds


def network(names):
    def round_trip(a, b):
        return "1ms" if a == b else ROUND_TRIPS.get((a, b)) or ROUND_TRIPS[b, a]
    return {"regions": {"names": names, "round_trip": [[round_trip(a, b) for b in names] for a in names]}}


def system(pick, nodes):
    replicas = min(nodes, 3)
    return pick([
        {"model": "raft"},
        {"model": "raft", "params": {"bug": "R12", "check_quorum": False}},
        {"model": "paxos"},
        {"model": "quorum", "params": {"n": replicas, "r": replicas // 2 + 1, "w": replicas // 2 + 1}},
        {"model": "quorum", "params": {"n": replicas, "r": 1, "w": 1}},
        {"model": "leader", "params": {"replication": "async", "reads": "any"}},
    ]) | {"nodes": nodes, "disk": {"sync": "1ms"}}


def faults(pick, nodes):
    def node():
        return f"db/{pick(range(nodes)) + 1}"
    kinds = [{"crash": node()}, {"crash": "all"}, {"pause": node()}, {"stall-disk": node()},
             {"clock-jump": {"of": node(), "by": "1ms"}}]
    kinds += [{"partition": {"isolate": node()}}] * 3 if nodes > 1 else []
    found = []
    for number in range(pick([0, 1, 1, 2, 2, 3])):
        kind = pick(kinds)
        length = {} if "clock-jump" in kind else pick([{"for": "1s"}, {"for": "4s"}, {"for": "4s"}, {}])
        found.append({"name": f"trouble-{number + 1}", "at": pick(["2s", "3s", "5s"])} | length | kind)
    return found


def scenario(seed):
    pick = random.Random(seed).choice
    nodes = pick([1, 2, 4, 7])
    store = system(pick, nodes)
    load = {"kind": "kv", "clients": 6, "arrivals": {"poisson": "40/s"}, "keys": {"uniform": {"count": 5}},
            "route": pick(["leader", "random"]) if store["model"] != "quorum" else "random", "until": f"{LOAD_ENDS}s"}
    links = {"latency": "1ms"}
    if pick([True, False]):
        links = network(REGIONS)
        store["placement"], load["clients"] = REGIONS[:nodes], dict.fromkeys(REGIONS, 2)
    strain = pick(["none", "none", "overload", "idleness", "big values"])
    if strain == "overload":
        store |= {"cores": 1, "service": {"request": "60ms"}}
    elif strain == "idleness":
        load["arrivals"] = {"uniform": "0.3/s"}
    elif strain == "big values":
        load["value_size"], links["bandwidth"] = "1MB", "1Gbit/s"
    expect = pick([[], [{"check": "linearizable"}], [{"check": "no-lost-writes"}],
                   [{"metric": "write.availability", "at_least": 0.9}]])
    return {"seed": 1, "defaults": "textbook", "duration": f"{LOAD_ENDS + QUIET_END}s", "network": links, "systems": {"db": store}, "workload": load,
            "faults": faults(pick, nodes), "expect": expect}

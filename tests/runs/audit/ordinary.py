"""Ordinary scenarios of all stores and of feeds, each with the letters that the theory allows for its design."""

import random

REGIONS = ["us", "eu", "ap"]
LINEARIZABLE = ("C", "C")


def consensus(model, *settings):
    def design(pick, nodes):
        return {"model": model, "params": pick([{}, *settings])}, LINEARIZABLE
    return design


def quorum(pick, nodes):
    """Three replicas. Of five nodes, a side may lack all replicas of a key, and each side may have a majority of some."""
    r, w = pick([(1, 1), (1, 1), (2, 2), (2, 2), (1, 2), (2, 1), (1, 3), (3, 1)])
    if w == 1:
        during = "-" if r > 1 else "A" if nodes == 3 else "A-"
    else:
        during = "C" if r + w > 3 else "C-"
    return {"model": "quorum", "params": {"r": r, "w": w}}, (during, "C" if r + w > 3 else "L")


def leader(pick, nodes):
    params, letters = pick([
        ({"replication": "semi_sync", "failover": "quorum", "fencing": True, "reads": "leader"}, LINEARIZABLE),
        ({"replication": "async", "failover": "never", "reads": "any"}, ("C", "L")),
        ({"replication": "async", "failover": "quorum", "fencing": False, "reads": "leader"}, ("AC-", "C"))])
    return {"model": "leader", "params": params}, letters


def merging(model):
    return lambda pick, nodes: ({"model": model}, ("A", "L"))


def zab(pick, nodes):
    """Each server answers reads from its own copy."""
    return {"model": "zab", "params": pick([{"reads": "local"}])}, ("C", "L")


def redis(pick, nodes):
    return {"like": "redis-sentinel"}, ("AC-", "C")


STORES = [consensus("raft"), quorum, consensus("paxos"), quorum, leader, merging("multileader"), consensus("raft", {"reads": "lease"}),
          quorum, consensus("vr"), consensus("epaxos"), consensus("chain"), merging("gossip"), zab, leader, consensus("paxos"),
          quorum, consensus("libraft"), redis, None, None]
LEADERLESS = ("quorum", "multileader", "gossip", "epaxos", "chain")


def regions(pick):
    a, b, c = pick([("20ms", "60ms", "80ms"), ("70ms", "100ms", "140ms"), ("80ms", "140ms", "200ms")])
    return {"regions": {"names": REGIONS, "round_trip": [["1ms", a, b], [a, "1ms", c], [b, c, "1ms"]],
                        "jitter": {"exponential": {"mean": "0.3ms"}}}}


def feed(pick):
    """Timelines are filled in the background, so pages are stale even on a linearizable store."""
    is_local = pick([True, False])
    queues = {f"queue-{region}": {"model": "queue", "placement": [region]} for region in (REGIONS if is_local else ["us"])}
    store = {"model": "multileader", "nodes": 3, "placement": REGIONS} if is_local else {"model": "leader", "nodes": 1, "placement": ["us"]}
    uses = {"timelines": "db", "posts": "db", "follows": "db", "queue": list(queues)}
    return {"inputs": {"graph": {"users": 60, "followers": {"power": {"least": 4}}, "posts": 2}}, "network": regions(pick),
            "systems": {"kv": {"model": "feed", "nodes": 3, "placement": REGIONS, "params": {"fanout": "push"}, "uses": uses}, "db": store, **queues},
            "workload": {"kind": "feed", "target": "kv", "clients": dict.fromkeys(REGIONS, 2), "arrivals": {"poisson": "60/s"}, "page": 8,
                         "mix": {"load": 0.8, "post": 0.2}},
            "faults": [{"name": "cut", "at": "5s", "for": "4s", "partition": {"isolate": pick(REGIONS)}}]}, ("A" if is_local else "C", "L")


def store(pick, design):
    nodes = pick([3, 3, 5])
    system, letters = design(pick, nodes)
    system |= {"nodes": nodes, "disk": {"sync": "1ms"}}
    first = "kv/1" if system.get("model") in LEADERLESS else "leader"
    load = {"kind": "kv", "clients": 6, "keys": {"uniform": {"count": pick([5, 50, 1000])}},
            "arrivals": pick([{"poisson": "100/s"}, {"poisson": "200/s"}, {"closed": {"think": "10ms"}}])}
    load |= pick([{}, {}, {}, {"retries": {"attempts": 3, "timeout": "300ms"}},
                  {"deadline": "5s", "retries": {"attempts": 20, "timeout": "500ms", "multiplier": 1}}])
    if system.get("params", {}).get("reads") == "any":
        load["route"] = "nearest"  # otherwise clients read at the leader all the same
    network = {"latency": {"lognormal": {"median": "0.5ms", "sigma": 0.3}}}
    cuts = [{"isolate": first}, {"isolate": "kv/3"}, "halves"]
    if pick([True, True, False]):
        network = regions(pick)
        system["placement"], load["clients"] = REGIONS, pick([dict.fromkeys(REGIONS, 2)] * 3 + [6])
        cuts = [{"isolate": region} for region in REGIONS] * 2 + cuts[:1]
    cut = {"name": "cut", "at": "5s", "for": "4s", "partition": pick(cuts)}
    crash = {"name": "down", "crash": pick([first, "kv/3"])} | pick([{"for": "2s"}, {"for": "2s"}, {}])
    faults = pick([[], [crash | {"at": "5s"}], [cut], [cut], [cut], [cut, crash | {"at": pick(["7s", "11s"])}]])
    return {"network": network, "systems": {"kv": system}, "workload": load, "faults": faults}, letters


def scenario(seed):
    """The scenario, and the letters that are allowed under a partition and otherwise."""
    pick = random.Random(seed).choice
    design = STORES[seed % len(STORES)]
    parts, letters = store(pick, design) if design else feed(pick)
    return {"title": "Audit", "defaults": "textbook", "seed": seed, "duration": "15s", "warmup": pick(["0s", "2s", "2s"]), **parts}, letters


def typed_names(scenario):
    """From the names that readers see for nodes with a region, such as "us 2", to those that people type."""
    placed = {name: it for name, it in scenario["systems"].items() if "placement" in it}
    names = {}
    for name, it in placed.items():
        places = [it["placement"][i % len(it["placement"])] for i in range(it.get("nodes", 1))]
        for i, place in enumerate(places):
            own = f"{place} {places[:i + 1].count(place)}" if places.count(place) > 1 else place
            names[f"{name} in {own}" if len(placed) > 1 else own] = f"{name}/{i + 1}"
    return names

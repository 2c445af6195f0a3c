"""Generated files with "designs": one to eight regions, keys with homes, overload, loss, closed loads, and all faults of models."""

import math
import random

DURATION = 24
SLOW_SYNC = "150ms"
MODELS = [{"model": "raft"}, {"model": "raft", "params": {"reads": "lease"}}, {"model": "paxos"}, {"model": "paxos", "params": {"reads": "lease"}},
          {"model": "quorum"}, {"model": "quorum", "params": {"r": 1, "w": 1}}, {"model": "quorum", "params": {"r": 1, "w": 3}},
          {"model": "leader"}, {"model": "leader", "params": {"replication": "async"}},
          {"model": "leader", "params": {"replication": "async", "reads": "any"}}, {"model": "leader", "params": {"replication": "sync"}},
          {"model": "multileader"}, {"model": "chain"}, {"model": "vr"}, {"model": "zab"}, {"model": "epaxos"}]
LIKES = [{"like": it} for it in ("etcd", "consul", "zookeeper", "spanner", "dynamo", "dynamodb", "cassandra", "riak", "mongodb", "postgres", "mysql",
                                 "redis", "redis-sentinel", "redis-cluster")] + [{"like": "patroni", "uses": {"lease": "keeper"}}]
DUTIES = [{"read_leases": "all"}, {"stale_reads": "bounded"}, {"stale_reads": "any"}, {"witnesses": 3, "reads": "lease"}]
INSTANT = ("restart", "clock-jump", "corrupt-disk", "fire-timer")


def faults_of(region, target):
    return [{"partition": {"isolate": region}}, {"partition": {"isolate": target}}, {"partition": "halves"}, {"crash": region}, {"crash": target},
            {"partition": {"one-way": {"from": "store/1", "to": "store"}}}, {"pause": target}, {"lose-disk": target}, {"torn-write": target},
            {"corrupt-disk": target}, {"slow-disk": {"of": target, "times": 300}}, {"stall-disk": target}, {"lying-sync": target},
            {"full-disk": target}, {"clock-jump": {"of": target, "by": "2s"}}, {"clock-drift": {"of": target, "ppm": -900000 if target == region else 100000}},
            {"slow-node": {"of": target, "times": 50}}, {"degrade": {"loss": 0.3, "delay": "50ms"}}, {"drop-messages": {"probability": 0.5}},
            {"kill-process": target}, {"stop-process": target}, {"refuse": target}, {"fire-timer": {"of": target}}, {"restart": target},
            {"transfer-leader": "store/2"}, {"member-remove": "store/3"}, {"member-add": "store/3"}, {"learner-add": "store/3"}, {"replace": "store/3"}]


def draw_faults(chance, names):
    """Each has a place of its own in time, unless it is meant to overlap the first."""
    faults = []
    for number, at in enumerate(chance.choice([[], [7], [7], [7], [5, 14], [5, 6], [7, 10], [5, 11, 17], [4, 8, 13, 18]])):
        kinds = faults_of(chance.choice(names), chance.choice(["leader", "store/1", chance.choice(names)]))
        kind = chance.choice(kinds[:5] if chance.random() < 0.4 else kinds)
        length = {} if next(iter(kind)) in INSTANT else {"for": f"{chance.choice([2, 3] if at != 7 else [3, 8, 30])}s"}
        faults.append({"name": f"f{number}", "at": f"{at}s", **length, **kind})
    return faults


def draw_disaster(chance, names):
    """Overlapping faults that last to the end, the loss of all disks, a fault shorter than a failover, or a very slow disk."""
    first, second = chance.choice(names), chance.choice(names)
    return chance.choice([[{"name": "f0", "at": "7s", "for": "30s", "crash": first}, {"name": "f1", "at": "14s", "for": "30s", "crash": second}],
                          [{"name": "f0", "at": "7s", "for": "30s", "crash": "store/1"}, {"name": "f1", "at": "14s", "for": "30s", "crash": "store/2"}],
                          [{"name": "f0", "at": "7s", "for": "1s", "lose-disk": "all"}],
                          [{"name": "f0", "at": "7s", "for": "1s", "crash": chance.choice(["all", "leader"])}],
                          [{"name": "f0", "at": "7s", "for": "8s", "slow-disk": {"of": first, "times": 1000}}]])


def add_blind_spot(chance, scenario, turn):
    """Writes that stop while reads go on, a fault just before the end, a loss that later writes cover, or reads that are fast at the price of writes."""
    designs = scenario["designs"]
    if turn == 0:
        scenario["faults"] = [{"name": "f0", "at": "7s", "for": chance.choice(["6s", "30s"]), "stall-disk": "all"}]
    elif turn == 1:
        scenario["faults"] = [it for it in scenario["faults"] if it["at"] == "5s"] + [{"name": "late", "at": "22.5s", "for": "30s", "crash": "store/1"}]
    elif turn == 2:
        scenario["faults"] = [{"name": "f0", "at": "7s", "for": "1s", "crash": "all"}]
        scenario["workload"]["keys"] = {"uniform": {"count": 5}}
        designs.pop("fifth", None)
        designs["second"] = {"model": "quorum", "disk": {"when": "never"}}
    else:
        scenario["faults"] = []
        designs["second"] = {"model": "raft", "params": {"reads": "lease"}, "disk": {"sync": SLOW_SYNC}}
    if turn % 3 == 0:
        scenario["workload"]["mix"] = {"read": 0.1, "write": 0.9}


def draw(seed, attempt):
    """The scenario, its round trips in seconds, and whether it is idle: without queues or loss."""
    chance = random.Random(f"{seed} {attempt}")
    count = 1 + seed % 8
    names = [f"r{it}" for it in range(count + chance.choice([0, 0, 1, 2]))]
    points = {it: (chance.uniform(0, 180), chance.uniform(0, 90)) for it in names}
    trips = {(a, b): (1 if a == b else 5 + round(math.dist(points[a], points[b]))) / 1e3 for a in names for b in names}
    load = chance.choice(["idle", "idle", "idle", "closed", "loss", "overload"])
    network = {"regions": {"names": names, "round_trip": [[f"{round(1e3 * trips[a, b])}ms" for b in names] for a in names]}}
    workload = {"kind": "kv", "target": "store", "clients": {it: chance.randint(1, 4) for it in chance.sample(names, count)},
                "arrivals": {"closed": {"think": "200ms"}} if load == "closed" else {"poisson": "60/s"},
                "mix": chance.choice([{"read": 0.8, "write": 0.2}, {"read": 0.5, "write": 0.5}]), "keys": {"uniform": {"count": chance.choice([20, 100])}}}
    designs = {"first": (MODELS + LIKES)[seed % len(MODELS + LIKES)], "second": chance.choice(MODELS), "third": chance.choice(MODELS + LIKES)}
    scenario = {"defaults": "textbook", "duration": f"{DURATION}s", "warmup": "3s", "network": network, "workload": workload, "faults": draw_faults(chance, names), "designs": designs}
    if load == "loss":
        network["loss"] = chance.choice([0.01, 0.05])
    if load == "overload":
        designs["second"] = designs["second"] | {"service": {"request": "40ms"}, "queue": {"limit": 5, "when_full": "reject"}}
    if any("uses" in it for it in designs.values()):
        scenario["systems"] = {"store": {"model": "raft"}, "keeper": {"model": "raft", "nodes": 1, "placement": names[0]}}
    if chance.random() < 0.2:
        scenario["expect"] = [{"check": "linearizable"}]
    designs["fourth"] = {"model": chance.choice(["raft", "paxos"]), "params": DUTIES[seed % len(DUTIES)]}
    if count in (2, 3, 4) and chance.random() < 0.6:
        workload["keys"] = {"homes": {"count": 20, "foreign": chance.choice([0, 0.3, 0.3])}}
        designs["fifth"] = {"model": chance.choice(["raft", "paxos"]), "homes": {"survive": chance.choice(["zone", "region"])}}
    if seed % 3 == 0:
        scenario["faults"] = draw_disaster(chance, list(workload["clients"]))
    elif seed % 3 == 1:
        add_blind_spot(chance, scenario, seed // 3 % 4)
    return scenario, trips, load == "idle"

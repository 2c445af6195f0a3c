"""Short scenarios for the test `parameters`. The system whose parameters change is called "it".

A design, and what a parameter needs besides, can have these keys:

    params, system, workload   keys for the parameters, for the system and for the workload
    others                     the other systems
    faults                     replaces the usual faults
    scenario                   other keys of the scenario
    changed                    replaces keys in the run with the changed parameter
    to                         the value to try, if the usual ones change nothing
"""


def fault(at, length, kind, argument):
    return {"at": f"{at}s", "for": f"{length}s", kind: argument}


def scenario_of(model, needs, params):
    def merged(key, start):
        return {k: v for k, v in (start | DESIGNS[model].get(key, {}) | needs.get(key, {})).items() if v is not None}

    usual_faults = [fault(1, 0.8, "crash", "it/1"), fault(2.5, 0.8, "partition", {"isolate": "it/2"})]
    return merged("scenario", {
        "title": model,
        "defaults": "textbook", "duration": "4s",
        "network": {"latency": {"lognormal": {"median": "2ms", "sigma": 0.5}}, "loss": 0.01},
        "systems": {"it": merged("system", {"model": model, "nodes": 3}) | {"params": merged("params", {}) | params}} | merged("others", {}),
        "workload": merged("workload", {"kind": "kv", "target": "it", "clients": 4, "arrivals": {"poisson": "60/s"}, "deadline": "1s",
                                        "retries": {"attempts": 3, "timeout": "200ms", "backoff": "10ms"}}),
        "faults": needs.get("faults", DESIGNS[model].get("faults", usual_faults)),
    })


def keys(count):
    return {"keys": {"uniform": {"count": count}}}


def rate(per_second):
    return {"arrivals": {"poisson": f"{per_second}/s"}}


RAFT, MEMORY, QUEUE = {"model": "raft"}, {"model": "memory"}, {"model": "queue"}
SERVERS = {"model": "station", "nodes": 4, "service": {"request": {"exponential": {"mean": "20ms"}}}}
GRAPH = {"inputs": {"graph": {"users": 50, "followers": {"power": {"least": 3}}}}}
FEW_KEYS = {"workload": keys(5)}
LEADER_FAULTS = [fault(1, 0.8, "crash", "leader"), fault(2.5, 0.8, "partition", {"isolate": "leader"})]
REPLICATED = FEW_KEYS | {"faults": LEADER_FAULTS}
ORDERS = {"kind": "payments"}
MESSAGES = {"kind": "queue", "consumers": 3, "work": "20ms", "batch": 4, "time_to_crash": "1s", "downtime": "500ms"}
ALONE = {"system": {"nodes": 1}, "faults": [fault(2, 0.3, "crash", "it/1")]}

DESIGNS = {
    "application": {"system": {"uses": {"database": "db"}}, "others": {"db": {"model": "storage", "params": {"data": "relational"}}},
                    "workload": {"kind": "questions"} | rate(10), "scenario": GRAPH},
    "balancer": {"system": {"nodes": 1, "uses": {"servers": "servers"}}, "others": {"servers": SERVERS}, "workload": keys(20),
                 "faults": [fault(1, 1.5, "crash", ["servers/1", "servers/2"])]},
    "cache": {"system": {"uses": {"store": "db"}}, "others": {"db": RAFT}, "params": {"ttl": "300ms"},
              "workload": keys(5) | rate(150) | {"mix": {"read": 0.8, "write": 0.2}}},
    "chain": FEW_KEYS | {"system": {"nodes": 4}, "faults": [fault(1, 0.8, "crash", "it/2")]},
    "crdt": {"workload": {"kind": "set"}},
    "epaxos": FEW_KEYS,
    "feed": {"system": {"uses": {"timelines": "db", "posts": "db", "follows": "db", "queue": "queue"}},
             "others": {"db": MEMORY, "queue": QUEUE}, "params": {"threshold": 20}, "scenario": GRAPH,
             "workload": {"kind": "feed", "mix": {"load": 0.4, "post": 0.5, "follow": 0.1}}},
    "gossip": FEW_KEYS | {"system": {"nodes": 5}},
    "ids": {"workload": {"kind": "ids"}},
    "leader": REPLICATED,
    "libraft": REPLICATED,
    "lock": {"system": {"uses": {"resource": "files", "locks": "db"}}, "others": {"files": MEMORY, "db": RAFT},
             "workload": {"kind": "lock"} | keys(1) | rate(20)},
    "log": {"system": {"nodes": 5}, "params": {"partitions": 2}, "workload": MESSAGES | {"kind": "log", "retries": None} | keys(5)},
    "maelstrom": FEW_KEYS,
    "memory": FEW_KEYS,
    "multileader": FEW_KEYS,
    "outbox": {"system": {"uses": {"orders": "db", "events": "queue", "shipments": "warehouse"}},
               "others": {"db": RAFT, "queue": QUEUE, "warehouse": RAFT}, "workload": ORDERS},
    "paxos": REPLICATED,
    "payments": {"system": {"uses": {"store": "db", "provider": "bank"}}, "workload": ORDERS,
                 "others": {"db": RAFT, "bank": {"model": "provider", "params": {"loses": 0.1}}}},
    "plans": {"system": {"uses": {"store": "db"}}, "others": {"db": RAFT}, "params": {"every": "300ms"}, "workload": {"kind": "requests"}},
    "provider": ALONE | {"workload": ORDERS},
    "pubsub": {"workload": MESSAGES | {"groups": 3}, "faults": LEADER_FAULTS},
    "queue": {"workload": MESSAGES, "faults": LEADER_FAULTS},
    "quorum": FEW_KEYS | {"system": {"nodes": 5}},
    "raft": REPLICATED,
    "ratelimit": {"workload": {"kind": "requests"} | keys(1)},
    "rpc": {"system": {"nodes": 4, "uses": {"store": "db"}}, "others": {"db": RAFT}, "workload": keys(5) | {"route": "sticky", "clients": 3}},
    "saga": {"system": {"uses": {"stock": "stock", "payment": "bank"}}, "others": {"stock": RAFT, "bank": RAFT}, "workload": ORDERS},
    "shards": {"system": {"uses": {"a": "a", "b": "b", "c": "c"}}, "others": {"a": RAFT, "b": RAFT, "c": RAFT},
               "params": {"slots": 12}, "workload": keys(20)},
    "service": {"system": {"endpoints": {"go": [{"publish": "kafka.jobs"}]}, "consumes": {"kafka.jobs": [{"compute": "30ms"}]}},
                "others": {"kafka": {"model": "log", "nodes": 3}}, "workload": {"kind": "api"}, "faults": []},
    "station": {"system": {"uses": {"a": {"system": "a", "share": 0.5}, "b": {"system": "b", "share": 0.5}}},
                "others": {"a": SERVERS, "b": SERVERS}, "workload": {"kind": "requests"}},
    "storage": ALONE | {"system": {"nodes": 1, "disk": {"read": "50us", "throughput": "100MB/s"}}, "params": {"buffer_pages": 4, "cache_pages": 8},
                        "workload": keys(500) | rate(200) | {"value_size": "1KB"}},
    "swim": {"system": {"nodes": 6}, "params": {"period": "100ms", "timeout": "30ms"}, "scenario": {"workload": None},
             "faults": [fault(0.5, 2, "partition", {"isolate": ["it/1", "it/2"]})]},
    "transactions": ALONE | {"workload": {"kind": "rows"} | keys(3) | rate(200)},
    "vr": REPLICATED,
    "zab": REPLICATED,
}

EXEMPT = {"program": "it needs a program; the tests of sim/ext/programs/process cover its parameters"}

# Choices that are rightly the same as the default, and changes that are tested elsewhere.
SAME = {
    "application.data=none": "it is refused",
    "rpc.format=json": "it is the usual format of the default style",
    "vr.crash_vectors": "it needs a vote that outlives its sender; scenarios/vr/late-vote.json has one",
    "maelstrom.kind=lin-tso": "it takes another workload; test_maelstrom covers it",
}


def having(**params):
    return {"params": params}


def both(*parts):
    """Merges needs; later ones win."""
    merged = {}
    for part in parts:
        for key, value in part.items():
            merged[key] = merged.get(key, {}) | value if isinstance(value, dict) else value
    return merged


def calling(uses, **others):
    return {"system": {"uses": uses}, "others": others}


def work(*parts, **workload):
    return {"workload": both(*parts, workload)}


def faults(*faults_):
    return {"faults": list(faults_)}


def to(value):
    return {"to": value}


def each(model, names, *needs):
    return {f"{model}.{name}": both(*needs) for name in names.split()}


DRIFT = to(100000)
CUT_LEADER = both(faults(fault(1, 1, "partition", {"isolate": "leader"})), work(rate(300), clients=20, mix={"read": 1}))
JUMP_BACK = faults({"at": "1s", "clock-jump": {"of": "it", "by": "-500ms"}})
JOINING = both(having(voters=2), faults(fault(2, 1.5, "member-add", "it/3")), work(rate(300)))
REGIONS = {"system": {"nodes": 6, "placement": ["a", "a", "b"]}, "params": {"n": 6, "r": 5, "w": 5},
           "scenario": {"network": {"regions": {"names": ["a", "b"], "round_trip": [["1ms", "20ms"], ["20ms", "1ms"]]}}}}
CHECKED = having(check_every="100ms")
UPGRADE = both(calling({"servers": "servers", "next": "next"}, next=SERVERS | {"params": {"fails": 0.1}}), faults(),
               having(upgrade_at="500ms", warm_up="100ms", drain="100ms", upgrade_watch="1s", upgrade_look="300ms", canary=0.5))
SCALING = both(having(least=1, load=0.2, scale_every="300ms", warm_up="100ms", drain="100ms"), faults())
CONSUMERS = having(least=1, load=2, scale_every="300ms", warm_up="100ms")
SMALL_CACHE = both(having(capacity="2KB", ttl="10s"), work(keys(50), value_size="200B"))
FULL = having(length=2)
LATE = both(having(visibility="30ms"), work(rate(10), work="50ms", consumers=9))
IDS_STORE = calling({"store": "db"}, db=RAFT)
COUNTED = both(calling({"store": "db"}, db=MEMORY), faults(fault(1, 1, "pause", "db")))
PAGES = both(calling({"database": "db"}, db={"model": "storage", "params": {"data": "relational", "purchases": True}}),
             work(rate(5), kind="questions", mix={"home": 1}, keys=None), {"scenario": GRAPH})
SHOP = both(having(data="relational"), {"scenario": GRAPH}, {"system": {"disk": {"read": "50us", "throughput": "100MB/s"}}},
            {"others": {"app": {"model": "application", "uses": {"database": "it"}}}}, work(rate(20), kind="questions", target="app", keys=None, value_size=None))
MAPPED = calling({"map": "map", "a": "a", "b": "b", "c": "c"}, map=RAFT)
MOVING = both(MAPPED, having(joins=1, reshard_at="300ms", slots=60))
SKEWED = both(MAPPED, having(balance_every="300ms"), work(keys={"zipf": {"count": 20, "exponent": 1.2}}))
TRANSACTIONS = work(keys(8), kind="rows")
VERSIONED = {"others": {"old": {"model": "station", "uses": {"it": "it"}, "params": {"speaks": 2}}}, "workload": {"target": "old"}}

# What a parameter needs besides the condition in its description. With "values", the results or the metrics must
# differ instead of the trace, which does not include values.
NEEDS = {
    **{f"application.data={data}": {"changed": {"others": {"db": {"model": "storage", "params": {"data": data}}}}}
       for data in ("key-value", "document", "wide-column", "graph")},
    **each("balancer", "weighted", having(weight=3)),
    **each("balancer", "check", calling({"servers": "app"}, app={"model": "station", "uses": {"next": "servers"}})),
    **each("balancer", "check_rise check_fall panic", CHECKED, faults(fault(1, 1.5, "crash", ["servers/1", "servers/2", "servers/3"]))),
    **each("balancer", "check_timeout slow_start check_waits", CHECKED),
    **each("balancer", "next_server reconnects", faults(fault(1, 1, "kill-process", "servers/1"))),
    **each("balancer", "eject_trial", having(eject_after=1, eject_for="200ms"), faults(fault(1, 2, "refuse", "servers/1"))),
    **each("balancer", "eject_errors eject_one", having(eject_after=1), faults(fault(1, 2, "refuse", "servers/1"))),
    **each("leader", "fence_after", CUT_LEADER, to("100ms")),
    **each("leader", "statement_time", having(level="read_committed"), work(keys(3), rate(200), kind="append")),
    **each("leader", "level", work(keys(3), rate(200), kind="append")),
    **each("leader", "deadlock_timeout", having(level="read_committed"), work(keys(3), rate(200), kind="append"), to("100ms")),
    **each("leader", "connections", having(level="read_committed"), work(keys(3), rate(200), kind="append"), to(1)),
    "leader.failover=lease": {"changed": {"system": {"uses": {"lease": "db"}}, "others": {"db": RAFT}}},
    **each("leader", "renew_every", having(failover="lease"), calling({"lease": "db"}, db=RAFT), to("50ms")),
    **each("raft", "fast_forward", faults(fault(1, 0.5, "crash", "it"))),
    **each("raft", "prompt_reads", having(follower_reads=True), work(rate(2000), route="random")),
    **each("balancer", "high_keys", calling({"servers": "servers", "high_keys": "high"}, high=SERVERS)),
    **each("transactions", "deadlock_timeout", to("100ms")),
    **each("balancer", "eject_most", having(eject_after=1), faults(fault(1, 2, "refuse", ["servers/1", "servers/2"]))),
    **each("balancer", "eject_after eject_for", faults(fault(1, 2, "refuse", "servers/1"))),
    **each("balancer", "late_ttl", having(layer="dns", late=1), faults()),
    **each("balancer", "liveness_every", having(liveness_timeout="50ms")),
    **each("balancer", "liveness_timeout liveness_fall liveness_start_up", having(liveness_every="100ms", liveness_timeout="50ms"),
           faults(fault(1, 1, "pause", "servers/1"))),
    **each("balancer", "load scale_every warm_up scale_down_after", SCALING),
    **each("balancer", "cpu", SCALING, having(load=0)),
    **each("service", "scale_every warm_up", having(least=1, load=2, scale_every="300ms", warm_up="100ms")),
    **each("service", "load", having(least=1, scale_every="300ms", warm_up="100ms")),
    **each("service", "cpu", having(least=1, scale_every="300ms", warm_up="100ms")),
    **each("service", "scale_down_after", having(cpu=0.9, scale_every="300ms", warm_up="100ms"), work(until="1s"), to("100ms")),
    **each("balancer", "drain upgrade upgrade_at upgrade_watch upgrade_look upgrade_failures", UPGRADE, having(upgrade="canary")),
    **each("balancer", "upgrade canary", UPGRADE),
    **each("cache", "capacity eviction counters", SMALL_CACHE),
    **each("cache", "stampede=revalidate", having(stale_for="100ms")),
    **each("cache", "stale_for", having(stampede="lease")),
    **each("cache", "negative_ttl", work(keys(20), existing_keys=0, mix={"read": 1})),
    **each("chain", "max_clock_drift_ppm", DRIFT),
    **each("feed", "cap", to(64), work(rate(300), page=64, mix={"load": 0.4, "post": 0.5, "retract": 0.1}),
           {"scenario": {"inputs": {"graph": {"users": 5, "followers": {"power": {"least": 3}}}}}}),
    **each("feed", "window", having(batch=1)),
    **each("feed", "backfill", to(0)),
    **each("feed", "follow_limit", to(1)),
    **each("feed", "fresh", calling(DESIGNS["feed"]["system"]["uses"] | {"cache": "pages"}, pages=MEMORY)),
    **each("ids", "scheme=tickets worker=leased counter lease", IDS_STORE),
    **each("ids", "worker=random worker_bits sequence_bits", {"values": True}),
    **each("ids", "epoch", {"values": True}, having(tick="1s", worker_bits=20, sequence_bits=20), to("8388606s")),
    **each("ids", "clock_back", JUMP_BACK),
    **each("leader", "planned_switch", faults(fault(2, 1, "transfer-leader", "followers")), work(rate(500))),
    **each("leader", "max_clock_drift_ppm", DRIFT, CUT_LEADER),
    **each("leader", "failover_repair", having(failover_failure=1)),
    **each("libraft", "snapshot_timeout", having(snapshot_every=5, snapshot_trailing=2),
           faults(fault(1, 0.5, "crash", "followers"), fault(0.5, 1, "partition", {"isolate": "it/3"}), fault(1, 3, "drop-messages", {"type": "libraft.install"}))),
    **each("libraft", "catch_up_round catch_up_rounds", JOINING, faults(fault(2, 2, "member-add", "it/3"), fault(1, 3, "degrade", {"from": "it/3", "to": "it", "delay": "200ms"}))),
    **each("libraft", "learners", having(voters=2), to(1)),
    **each("lock", "lock=sequential herd", {"others": {"db": {"model": "zab"}}}),
    **each("lock", "lock=redlock", having(fencing="none"), {"others": {"db": MEMORY | {"nodes": 3}}}),
    **each("lock", "gives_up", having(ttl="20ms")),
    **each("log", "brokers", to(4)),
    **each("log", "fetch_size replica_fetch_size", to("1B")),
    **each("log", "controlled_shutdown", faults(fault(1, 1, "stop-process", "it/1"))),
    **each("log", "min_insync", to(3)),
    **each("log", "unclean_election eligible_replicas", having(brokers=5, replication=2, partitions=5), {"system": {"nodes": 7}},
           faults(fault(0.7, 1.5, "crash", "it/1"), fault(2, 2, "crash", "it/2"))),
    **each("log", "rebalance", having(partitions=6, session_timeout="200ms")),
    **each("log", "retention compaction", having(clean_every="200ms")),
    **each("log", "transaction_timeout", work(parts=3)),
    **each("memory", "wait failover_after", having(copies=1, failover_after="200ms")),
    **each("memory", "full_coverage", having(copies=1, failover_after="200ms"), {"system": {"nodes": 6}}, work(keys(100), rate(200)),
           faults(fault(0.5, 3, "crash", "it/1"))),
    **each("memory", "backlog", to(64), work(rate(600)), faults(fault(1, 0.8, "partition", {"isolate": "it/2"}))),
    **each("memory", "remember", {"values": True}, work(rate(200), mix={"increment": 1})),
    **each("memory", "evict", having(most_keys=1)),
    **each("memory", "clock", JUMP_BACK, work(lifetime="100ms")),
    **each("memory", "max_clock_drift_ppm", DRIFT, work(lifetime="100ms")),
    **each("multileader", "conflicts=register", JUMP_BACK, {"values": True}),
    **each("outbox", "batches_per_poll", having(batch=1)),
    **each("paxos", "lease", having(first_leader=1), faults(fault(1, 2, "degrade", {"from": "it/1", "to": "it/3", "loss": 1}))),
    **each("paxos", "backoff", having(decrees="single"), work(keys(100), rate(500), route="random")),
    **each("paxos", "max_clock_drift_ppm", DRIFT, CUT_LEADER, having(reads="lease")),
    **each("pubsub", "ordered", work(keys(1))),
    **each("pubsub", "retained", to(0), work(rate(1000), until="1s"), faults(), {"system": {"nodes": 1}, "scenario": {"network": {"latency": {"exponential": {"mean": "50ms"}}}}}),
    **each("quorum", "read_level write_level", REGIONS),
    **each("quorum", "scope placement forwarding", REGIONS, having(n=4, r=2, w=2)),
    **each("leader", "arbiters", to(1)),
    **each("leader", "steps_down", having(fencing=False)),
    **each("leader", "standby", having(failover="lease"), calling({"lease": "db"}, db=RAFT)),
    **each("leader", "standbys", having(failover="lease", standby="named"), calling({"lease": "db"}, db=RAFT), to([2])),
    **each("leader", "replay", having(reads="any"), work(rate(300), route="random"), {"system": {"disk": {"sync": "2ms"}}}),
    **each("quorum", "members", to(4)),
    **each("quorum", "down_after", to("1s")),
    **each("quorum", "hint_throttle", work(keys(50)), to("100B")),
    **each("quorum", "stream_throttle", having(members=4), faults(fault(1, 2, "member-add", "it/5")), work(value_size="10KB"), to("10KB")),
    **each("leader", "shutdown_timeout", faults(fault(1, 1, "stop-process", "leader")), to("1s")),
    **each("quorum", "hint_window", having(down_after="1s"), faults(fault(0.2, 3.5, "crash", "it/1"))),
    **each("paxos", "read_leases stale_reads staleness_bound", having(reads="lease"), work(route="random")),
    **each("raft", "read_leases stale_reads staleness_bound", having(reads="lease"), work(route="random")),
    **each("raft", "strict_reconfig", faults(fault(0, 4, "crash", "it/3"), fault(2, 1, "member-remove", "it/2"))),
    **each("raft", "heartbeats_wait", {"system": {"disk": {"sync": "20ms"}}}),
    **each("raft", "forwards", work(route="random")),
    **each("raft", "oldest_succeeds", {"faults": [fault(1, 0.2, "stop-process", "leader"), fault(2, 0.2, "stop-process", "leader"), fault(3, 0.2, "stop-process", "leader")]}),
    **each("raft", "stops_at_once", {"faults": [{"at": "1s", "stop-process": "leader"}]}),
    **each("raft", "trims_in_transfer", having(snapshot_every=5, snapshot_trailing=1, snapshot_chunk="1KiB"), work(keys(50), value_size="2KB")),
    **each("raft", "snapshot_chunk", having(snapshot_every=5, snapshot_trailing=1), work(value_size="2KB")),
    **each("raft", "membership joining", JOINING),
    **each("raft", "learners", having(voters=2), to(1)),
    **each("raft", "max_clock_drift_ppm", DRIFT, CUT_LEADER, having(reads="lease")),
    **each("ratelimit", "where when_away patience sync_every", COUNTED, having(patience="50ms")),
    **each("rpc", "style format compression greedy", PAGES),
    **each("rpc", "resolvers", PAGES, having(style="graphql")),
    **each("rpc", "validates", PAGES, work(rate(30)), {"scenario": {"inputs": {"graph": {"users": 3, "followers": {"power": {"least": 1}}}}}}),
    **each("rpc", "most_cost", PAGES, to(10)),
    **each("rpc", "rows", work(keys(1), mix={"read": 0.5, "append": 0.5})),
    **each("saga", "protocol=choreographed", calling({"stock": "stock", "payment": "bank", "events": "queue"}, queue=QUEUE)),
    **each("service", "batch", {"others": {"jobs": {"model": "log", "nodes": 3}}}),
    **each("service", "scale_every warm_up", CONSUMERS),
    **each("service", "scale_down_after", CONSUMERS, work(until="1s")),
    **each("service", "load cpu", CONSUMERS, having(load=0)),
    **each("shards", "bound", having(points=1), to(1)),
    **each("shards", "balance balance_every", SKEWED, having(scheme="range", keys=20)),
    **each("shards", "joins leaves", MAPPED, having(reshard_at="300ms")),
    **each("shards", "moving moves reshard_at", MOVING),
    **each("shards", "commit locks_reads retry patience", TRANSACTIONS),
    **each("shards", "salts", work(keys(1), mix={"read": 0.5, "increment": 0.5})),
    **each("station", "drops_late", {"system": {"service": {"request": "100ms"}}}),
    **each("station", "speaks", {"others": {"a": SERVERS | {"params": {"understands": 1}}}}),
    **each("station", "since", VERSIONED, to(3)),
    **each("station", "understands", VERSIONED, to(1)),
    **each("station", "affected_for", having(affected=0.5, fails=1)),
    **each("storage", "data", {"scenario": GRAPH}, work(keys(5))),
    **each("storage", "purchases new_field_at", SHOP),
    **each("storage", "new_field", SHOP, having(new_field_at="500ms")),
    **each("storage", "row_size", having(rows=500)),
    **each("storage", "merge_rate", having(engine="lsm")),
    **each("transactions", "level=repeatable_read", work(mix={"read": 0.3, "write": 0.4, "lower": 0.3})),
    **each("vr", "batch", having(pipeline=1), work(rate(300))),
    **each("vr", "checkpoint_trailing", having(checkpoint_every=10)),
    **each("vr", "max_clock_drift_ppm", DRIFT, CUT_LEADER, having(reads="lease")),
    **each("zab", "leader_snapshots", work(keys(1000), existing_keys=1000, value_size="100kB")),
    **each("raft", "leader_lease", having(heartbeat="10ms")),
    **each("quorum", "digests", work(value_size="10KB"), {"system": {"bandwidth": "10Mbit/s"}}),
    **each("quorum", "least_w", to(3)),
    **each("zab", "init_limit", faults(fault(0, 3, "drop-messages", {"type": "zab.newleader"}))),
    **each("zab", "max_clock_drift_ppm", DRIFT, work(keys(100), rate(3), lifetime="300ms"), faults()),
    **each("zab", "snapshot_trailing", having(snapshot_every=10)),
}
for name in ("queue", "pubsub"):
    NEEDS |= each(name, "late_ack max_deliveries", LATE) | each(name, "dead_letters", LATE, having(max_deliveries=1)) | each(name, "full", FULL)

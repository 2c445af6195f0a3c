"""Draws small valid scenarios that cover the whole language.

A scenario begins as a bare system under a light load. It then gets places, traffic, faults and expectations, and at last
keys from the schema for each object that it has. An edit stays if `spacelike validate` accepts it.

Each key draws from a stream of its own. So a new key joins some scenarios, and leaves the others as they were."""

import copy
import hashlib
import itertools
import json
from pathlib import Path
from random import Random

from generator.language import A, B, C, Language
from support import program, tap

PLUG_INS = {"small-raft": "small-raft.c", "gateway": "gateway.c", "caspaxos": "model/register.c"}
# How often a system comes in one round of all systems, if more than once.
WEIGHTS = {"raft": 6, "paxos": 5, "quorum": 6, "leader": 5, "feed": 5, "service": 6}
KINDS = {"application": ["questions"], "balancer": ["requests"], "crdt": ["counter", "set"], "feed": ["feed"], "ids": ["ids"], "lock": ["lock"],
         "log": ["log"], "outbox": ["payments"], "payments": ["payments"], "plans": ["requests"], "pubsub": ["queue"], "queue": ["queue"],
         "ratelimit": ["requests"], "rpc": ["questions"], "saga": ["payments"], "service": ["api"], "station": ["requests"],
         "swim": ["requests"], "transactions": ["append", "rows", "kv"]}
RAFT, MEMORY, QUEUE = {"model": "raft"}, {"model": "memory"}, {"model": "queue"}
USES = {"application": {"database": {"model": "storage"}},
        "balancer": {"servers": {"model": "station", "nodes": 3}}, "cache": {"store": RAFT},
        "gateway": {"store": RAFT}, "lock": {"locks": RAFT, "resource": MEMORY}, "outbox": {"orders": RAFT, "events": QUEUE, "shipments": RAFT},
        "payments": {"store": RAFT, "provider": {"model": "provider"}}, "plans": {"store": RAFT}, "rpc": {"database": {"model": "storage", "params": {"data": "relational", "purchases": True}}},
        "saga": {"stock": MEMORY, "payment": MEMORY}, "shards": {"a": RAFT, "b": RAFT, "map": RAFT}, "ratelimit": {"store": MEMORY}}
NODES = {"caspaxos": 3, "gateway": 2, "libraft": 4, "log": 3, "rpc": 4, "service": 2, "small-raft": 3, "swim": 5}  # where the default is one node
NOT_ALONE = {"program", "provider"}  # one needs a process, and only `payments` calls the other
MIXES = {"kv": [{"read": 1}, {"write": 1}, {"read": 0.99, "write": 0.01}, {"read": 0.5, "increment": 0.5}, {"read": 0.5, "append": 0.5}],
         "feed": [{"load": 1}, {"post": 1}, {"load": 0.6, "post": 0.1, "follow": 0.1, "unfollow": 0.1, "retract": 0.1}],
         "counter": [{"add": 0.8, "sum": 0.2}], "set": [{"put": 0.8, "elements": 0.2}], "rows": [{"read": 0.4, "write": 0.4, "lower": 0.2}],
         "questions": [{"page": 0.4, "timeline": 0.3, "friends": 0.3}, {"home": 1}]}
LAYOUTS = [(None, None), (None, None), (5, None), ({A: 4}, [A + "a", A + "b", A + "c"]), ({A: 2, B: 2, C: 2}, None), ({A: 3, C: 2}, None),
           ({A: 4}, [A, B, C]), ({C: 3}, [A, A, B]), ({A: 2, C: 2}, {A: 3, C: 2})]
BLOCK = [{"read": "db.items"}, {"write": "db.items"}]
# What an action needs beside it. The schema's other keys of a step are tried on each step.
STEPS = {**dict.fromkeys(["compute", "wait", "read", "write", "append", "delete", "insert", "increment", "publish", "call", "parallel",
                          "background", "return"], {}),
         **dict.fromkeys(["take", "repeat", "chance", "hold"], {"do": BLOCK}),
         "transaction": {"do": [*BLOCK, {"transaction": "db", "connection": "own", "do": [{"write": "db.others"}]}]},
         "lease": {"ttl": "2s"}, "batch": {"within": "20ms", "do": BLOCK}}

# The frame of a scenario. It is drawn by the functions below, not key by key.
FRAME = {"scenario.duration", "scenario.systems", "scenario.designs", "scenario.workload", "scenario.workloads", "scenario.faults",
         "scenario.expect", "scenario.phases", "scenario.tables", "scenario.pods", "scenario.let", "scenario.challenge", "scenario.steps",
         "system.model", "system.like", "system.uses", "system.endpoints", "system.consumes", "system.placement", "system.nodes",
         "system.homes", "workload.target", "workload.clients", "workload.mix"}
# These break a system on purpose, or change what counts as a failure. Only wild scenarios have them.
WILD = ("bug", "scenario.allow", "scenario.deny", "workload.time_to_crash", "workload.acknowledge")
TAME = ("fault.for", "fault.every", "fault.on")  # all other keys of faults and expectations are wild
# Trouble at one node leaves its data as it is.
DESTRUCTIVE = {"lose-disk", "corrupt-disk", "lying-sync", "drop-messages"}
# An object gets each of its keys once in so many scenarios. Few objects accept the keys with a short period.
PERIODS = {"params": 3, "step": 2, "expectation": 3, "fault": 5, "trigger": 2, "graph": 5, "use": 8, "use.pool": 2, "params-libraft.voters": 1, "table": 2, "pods": 2, "link": 3,
           "message-path": 3, "breaker": 2, "limit": 2, "objective": 2, "keys": 2, "random-faults": 2, "workload.negative": 1,
           "workload.after": 1, "workload.least_parts": 2, "workload.distinct_keys": 2, "workload.lasting_keys": 2, "workload.writes_per_key": 2,
           "system.every": 3, "system.named_keys": 3, "fault.after": 2, "workload.posters": 4, "workload.page": 4, "workload.audited": 4}
USUAL_PERIOD = 24


def with_edit(place, path, value):
    if not path:
        return value
    key, *rest = path
    if key == "+":
        return [*(place or []), value]
    place = copy.copy(place) if isinstance(place, (dict, list)) else {}
    if value is None and not rest:
        del place[key]
    else:
        place[key] = with_edit(place[key] if isinstance(place, list) else place.get(key), rest, value)
    return place


def edited(scenario, *edits):
    """A changed copy. An edit is a path and a value. A path that ends in "+" appends, and None deletes."""
    for path, value in edits:
        scenario = with_edit(scenario, path, value)
    return scenario


def with_valid(scenario, changes):
    """A change is a list of edits. It stays if it is valid alone, and after the earlier ones.
    This is a coroutine: it yields scenarios, and gets whether each is valid."""
    valid = yield [edited(scenario, *it) for it in changes]
    left = list(itertools.compress(changes, valid))
    while left:
        grown = list(itertools.accumulate(left, lambda before, change: edited(before, *change), initial=scenario))
        count = len(left) if (yield grown[-1:])[0] else (yield grown[1:]).index(False)
        scenario, left = grown[count], left[count + 1:]
    return scenario


def is_due(name, turn, period):
    """True for one turn of each period."""
    return int.from_bytes(hashlib.sha256(f"{name} {turn // period}".encode()).digest()[:4], "big") % period == turn % period


class Generator:
    """It keeps its files in the working directory."""

    def __init__(self):
        self.options = []
        for name, source in PLUG_INS.items():
            program.compile_plugin(program.ROOT / "models/templates" / source, f"{name}.so")
            self.options += ["--plugin", f"./{name}.so"]
        self.language = Language(*self.options)
        self.model_of = {it: str(node).rpartition("params-")[2].split("'")[0] for it, node in self.language.parameters.items()}
        alone = [it for it in sorted(self.model_of) if self.model_of[it] not in NOT_ALONE]
        self.systems = [(it, repeat) for it in alone for repeat in range(WEIGHTS.get(it[1], 1) if it[0] == "model" else 1)]
        self.systems.sort(key=lambda it: Random(str(it)).random())
        self.fault = self.language.keys_of(self.language.form_of("fault"))
        self.fault_kinds = [kind for rule in self.language.form_of("fault")["oneOf"] for kind in rule["required"]]

    def validity(self, scenarios):
        """Whether each is valid. One process reads them all."""
        for number, scenario in enumerate(scenarios):
            Path(f"try-{number}.json").write_text(json.dumps(scenario))
        files = [f"try-{number}.json" for number in range(len(scenarios))]
        return [it["valid"] for it in program.result("validate", *files, *self.options)["scenarios"]] if files else []

    def can_have(self, seed, keys):
        """False if all these keys are parameters of models that this seed's scenario lacks."""
        model = self.model_of[self.systems[(seed - 1) % len(self.systems)][0]]
        models = {model, *(it["model"] for it in USES.get(model, {}).values())}
        return any(not key.startswith("params-") or key.split(".")[0].removeprefix("params-") in models for key in keys)

    def draw(self, purposes, wanted=frozenset()):
        """A scenario for each seed, or None if this build lacks its model. `purposes` has a purpose for each seed: "trouble" for
        trouble at one node, "survive" for that requirement, or "wild" for anything. The `wanted` keys are tried wherever
        they fit. All scenarios grow together, which saves processes."""
        growing = {seed: Draft(self, seed, purpose, wanted).grow() for seed, purpose in purposes.items()}
        asked, drawn = {seed: next(it) for seed, it in growing.items()}, {}
        while asked:
            valid = iter(self.validity([it for scenarios in asked.values() for it in scenarios]))
            for seed, scenarios in list(asked.items()):
                try:
                    asked[seed] = growing[seed].send(list(itertools.islice(valid, len(scenarios))))
                except StopIteration as end:
                    drawn[seed] = end.value
                    del asked[seed]
        return dict(sorted(drawn.items()))


class Draft:
    """The stages of one scenario. Each gives changes."""

    def __init__(self, generator, seed, purpose, wanted):
        self.generator, self.language, self.seed, self.purpose, self.wanted = generator, generator.language, seed, purpose, wanted
        rounds, place = divmod(seed - 1, len(generator.systems))
        self.system, repeat = generator.systems[place]
        self.model = generator.model_of[self.system]
        self.turn = rounds * WEIGHTS.get(self.system[1], 1) + repeat  # counts the scenarios of this system
        self.kinds = KINDS.get(self.model, ["kv"])
        self.kind = self.kinds[self.turn % len(self.kinds)]
        self.targets = ["main/1", "main/2", "leader", "follower", "minority", "majority", "all", A, {"random": 1, "of": "main"},
                        {"clients": "main/1"}]
        self.wanted_parts = {key.rpartition(".")[0] for key in wanted}
        self.filled = set()  # the objects that have got their keys

    def grow(self):
        scenario = self.bare()
        is_valid, = yield [scenario]
        if self.model == "libraft" and tap.lacks_libraft(program.PATH):
            return None
        assert is_valid, f"{json.dumps(scenario)} is not valid; give its model a row in KINDS, USES or NODES"
        faults = {"wild": 3, "trouble": 1, "survive": self.stream("has a fault").random() < 0.2}[self.purpose]
        # The second pass of settings is for the objects that the first has added.
        for stage in (self.places, self.traffic, *[self.fault] * faults, self.expectations, self.settings, self.settings, self.rivals):
            scenario = yield from with_valid(scenario, list(stage(scenario)))
        return scenario

    def stream(self, topic):
        return Random(f"{self.purpose} {self.seed} {topic}")

    def value(self, name, node, topic=""):
        return self.language.value(self.stream(f"{topic} {name}"), name, node, self.targets)

    def bare(self):
        used = USES.get(self.model, {})
        systems = {"main": dict([self.system]) | ({"uses": {role: {"system": f"its-{role}"} for role in used}} if used else {})}
        systems |= {f"its-{role}": it for role, it in used.items()}
        scenario = {"duration": "24s", "systems": systems, "workload": {"kind": self.kind, "target": "main", "arrivals": {"poisson": "20/s"}}}
        if self.kind in ("feed", "questions"):
            scenario["inputs"] = {"graph": {"users": 50}}
        if self.model == "rpc":
            scenario["workload"]["mix"] = {"home": 1}
        if self.model == "application":
            data = {"params": {"data": self.stream("data").choice(["relational", "document", "graph"])}}
            systems |= {name: it | data for name, it in systems.items()}
        if self.model == "service":
            systems["main"] |= {"uses": {"db": {"system": "db"}},
                                "endpoints": {"get": [{"read": "db.items"}], "put": [{"write": "db.items"}, {"publish": "jobs.todo"}]}}
            systems["helper"] = {"model": "service", "nodes": 2, "endpoints": {"work": [{"compute": "1ms"}]}, "consumes": {"jobs.todo": [{"append": "db.lists"}]}}
            systems |= {"db": self.stream("database").choice([{"like": "postgres"}, {"like": "mysql"}, RAFT]), "jobs": QUEUE | {"nodes": 3}}
            scenario["workload"]["mix"] = {"get": 0.5, "put": 0.5}
        if self.system[0] == "model" and self.model in NODES:
            systems["main"]["nodes"] = NODES[self.model]
        return scenario

    def places(self, scenario):
        draw = self.stream("places")
        clients, placement = draw.choice(LAYOUTS)
        if self.model in ("raft", "paxos") and (is_due("homes", self.turn, 6) or "system.homes" in self.wanted_parts):
            homes = draw.choice([{"survive": "zone"}, {"survive": "region"}, {"survive": "region", "placement": {A: [A, B, C]}}])
            yield [(("systems", "main", "homes"), homes), (("workload", "keys"), {"homes": {"count": 50, "foreign": 0.1}}),
                   (("workload", "clients"), {A: 2, B: 1, C: 1})]
            return
        nodes = None if placement else draw.choice([None] * 4 + [1, 2, 3, 4, 5])
        for path, value in (("workload", "clients"), clients), (("systems", "main", "placement"), placement), (("systems", "main", "nodes"), nodes):
            yield from [[(path, value)]] * (value is not None)
        if self.model == "feed" and draw.random() < 0.5:
            store = draw.choice([RAFT, {"model": "quorum"}, {"like": "cassandra"}, {"like": "postgres"}, MEMORY])
            yield [(("systems", "db"), store), (("systems", "jobs"), QUEUE),
                   (("systems", "main", "uses"), dict.fromkeys(["timelines", "posts", "follows"], "db") | {"queue": "jobs"})]

    def traffic(self, scenario):
        draw = self.stream("traffic")
        if self.kind == "kv" and draw.random() < 0.2:
            yield [(("workload", "kind"), draw.choice(["register", "staleness", "staleness", "append", "rows", "set", "counter", "echo"]))]
        elif self.kind in MIXES and (draw.random() < 0.3 or "mix" in self.wanted_parts and self.kind != "kv"):
            yield from ([(("workload", "mix"), it)] for it in draw.sample(MIXES[self.kind], 2 if self.kind == "questions" else 1))
        elif self.kind != "api" and (draw.random() < 0.6 or "mix" in self.wanted_parts):
            operations = sorted(self.language.keys_of(self.language.form_of("mix")))
            for operation in draw.sample(operations, 9) + [it for it in operations if f"mix.{it}" in self.wanted]:  # the last that is valid stays
                yield [(("workload", "mix"), {"read": 0.4, "write": 0.3} | {operation: 0.3} if self.kind == "kv" else {operation: 1})]
        if draw.random() < 0.4:
            arrivals = [{"poisson": "2/s"}, {"uniform": "10/s"}, {"poisson": "60/s"}, {"closed": {"think": "200ms"}}, {"closed": {"think": "2s"}},
                        {"trace": ["2s", "2s", "9s", "15s"]}]
            yield [(("workload", "arrivals"), draw.choice(arrivals))]
        if draw.random() < 0.2:
            yield [(("phases", "+"), {"name": "peak", "at": draw.choice(["0s", "9s"]), "for": "5s", "rate": draw.choice([0, 1, 3])})]
        if self.model == "service":
            keys = self.language.keys_of(self.language.form_of("step"))
            for action in (it for it in sorted(keys) if is_due(it, self.turn, 4) or f"step.{it}" in self.wanted):
                step = {action: self.value(f"step.{action}", keys[action])} | STEPS.get(action, {})
                yield [(("systems", "main", "endpoints", draw.choice(["get", "put"]), "+"), step)]
            yield [(("tables", "db.items"), {})]
        if draw.random() < 0.1:
            yield [(("pods", "main"), {})]

    def fault(self, scenario):
        """One more fault: the last of some tries that is valid."""
        earlier = scenario.get("faults", [])
        draw, kinds = self.stream(f"fault {len(earlier)}"), self.generator.fault_kinds
        if self.purpose != "wild":
            kinds = [it for it in kinds if it not in DESTRUCTIVE] + ["pause", "crash", "partition"] * 2
            self.targets = [draw.choice(["main/2", "main/3", "follower", "follower", "leader"])]
        for kind in draw.sample(kinds, 6) + [it for it in kinds if it in self.wanted_parts or f"fault.{it}" in self.wanted_parts][len(earlier)::3]:
            value, node = self.value(f"fault.{kind}", self.generator.fault[kind], len(earlier)), self.targets[0]
            if self.purpose != "wild" and kind == "partition":
                value = draw.choice([{"isolate": node}, {"one-way": {"from": node, "to": "main"}}, {"links": [["main/1", "main/2"]]}])
            elif self.purpose != "wild" and kind == "degrade":
                value = draw.choice([{"from": node, "loss": 0.05}, {"to": node, "delay": "100ms"}])
            yield [(("faults",), [*earlier, {"name": f"fault{len(earlier)}", "at": draw.choice(["10s"] * 4 + ["0s", "21s"]), kind: value}])]

    def expectations(self, scenario):
        draw = self.stream("expectations")
        operation = {"kv": "write", "feed": "load", "api": "put", "requests": "request"}.get(self.kind, "send")
        bound = {"metric": f"{operation}.latency.{draw.choice(['p50', 'p99'])}", "at_most": "5s"}
        budget = [(("prices", "node_hour"), 1), (("expect", "+"), {"metric": "cost.per_month", "at_most": 9000})]
        more = [[(("expect", "+"), bound), (("expect", "+"), {"load": draw.choice(["2x", "60/s"])})], budget, [(("expect", "+"), {"stay_in": [A, B, C]})]]
        needed = {"survive": draw.choice(["node", "node", "zone", "region"])} | draw.choice([{}, {}, {"rpo": "any"}])
        if self.purpose == "survive":
            yield [(("expect",), [{"survive": "node", "rpo": "any"}])]
            yield [(("expect",), [needed])]  # in its place, if this one is valid
            yield from (it for it in more if draw.random() < 0.25)
        elif self.purpose == "wild":
            checks = [form["const"] for _, form in self.language.forms(self.language.parts["check"], "check") if "const" in form]
            others = [{"metric": f"{operation}.availability", "at_least": 0.5}, bound, {"fault": "fault0", "touched": self.value("bounds", self.language.parts["bounds"])},
                      {"pacelc": "PC/EC"}, {"sometimes": "two-leaders"}, {"metric": "network.messages", "equals": 1},
                      {"check": "at-least-once", "of": "put", "in": "db.items"}]
            yield from ([(("expect", "+"), it)] for it in [{"check": it} for it in draw.sample(checks, 4)] + draw.sample(others, 3))
            yield from (it for it in [[(("expect", "+"), needed)], *more] if draw.random() < 0.1)

    def absent_keys(self, path, present, name, form):
        """The keys that an object lacks, and those of the objects that it may hold without anything in them."""
        for key, node in self.language.keys_of(form).items():
            if f"{name}.{key}" in FRAME or key in present or name == "fault" and key in self.generator.fault_kinds:
                continue
            inner = [it for it in self.language.forms(node, f"{name}.{key}") if it[0] in ("network", "disk", "clock", "queue", "retries", "machine", "prices") and "properties" in it[1]]
            if inner:
                yield from self.absent_keys((*path, key), {}, *inner[0])
            if not inner or key == "machine":
                yield (*path, key), f"{name}.{key}", node

    def settings(self, scenario):
        wanted, due = [], []
        for system in scenario["systems"]:
            scenario = edited(scenario, (("systems", system, "params"), scenario["systems"][system].get("params", {})))
        for path, present, name, form in self.language.objects(scenario):
            is_new = (path, name) not in self.filled
            self.filled.add((path, name))
            for place, key, node in self.absent_keys(path, present, name, form) if is_new or self.wanted else ():
                is_wanted = self.is_wanted(key, node)
                if self.is_allowed(key) and (is_wanted or is_new and self.is_due(place, key)):
                    (wanted if is_wanted else due).append([(place, self.value(key, node, (place, is_new)))])
        return wanted + due  # of two keys that exclude each other, the first stays

    def is_allowed(self, key):
        is_tame = key in TAME if key.startswith(("expectation.", "fault.")) else not key.endswith(WILD)
        return is_tame or self.purpose == "wild"

    def is_wanted(self, key, node):
        """Also if the key's own object may have a wanted key."""
        return key in self.wanted or any(name in self.wanted_parts for name, _ in self.language.forms(node, key))

    def is_due(self, path, key):
        part = key.split(".")[0]
        if self.wanted and part not in self.wanted_parts:  # a wanted key may need its neighbours, but no other keys
            return False
        if key == "fault.for":
            return not is_due(str(path), self.seed, 3)
        period = PERIODS.get(key, PERIODS.get("params" if part.startswith("params-") else part, USUAL_PERIOD))
        is_own = path[:2] == ("systems", "main") and self.system[0] == "model"
        if part.startswith("params-") and is_own:
            return is_due(key, self.turn, period)
        is_aside = path[0] == "systems" and (path[1] != "main" or part.startswith("params-"))
        return is_due(f"{path} {key}", self.seed, period * (4 if is_aside else 1))

    def rivals(self, scenario):
        """A second workload, other designs, and a named value."""
        draw = self.stream("rivals")
        if draw.random() < 0.15:
            yield [(("designs",), {"as it is": {}, "larger": {"systems": {"main": {"nodes": 5}}}})]
        elif draw.random() < 0.1 and len(scenario["systems"]) == 1:
            yield [(("designs",), {"as it is": {}, "rival": draw.choice([RAFT, {"model": "quorum"}, {"like": "postgres"}])})]
        if draw.random() < 0.1:
            yield [(("let",), {"length": scenario["duration"]}), (("duration",), "$length")]
        if draw.random() < 0.25:
            second = {key: scenario["workload"][key] for key in ("kind", "target", "mix") if key in scenario["workload"]} | {"arrivals": {"poisson": "5/s"}}
            yield [(("workloads",), {"first": scenario["workload"], "second": second}), (("workload",), None)]

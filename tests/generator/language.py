"""The scenario language, as `spacelike schema` describes it: its keys, and a plausible value for each.

A key is named by its definition in the schema and its path there, such as "workload.deadline" or "keys.zipf.exponent"."""

import json
import re

from support import program

DATA = program.ROOT / "tests/data/generator"
A, B, C = "us-east-1", "us-east-2", "eu-west-1"

# The schema's bounds are far too wide, so a value lies near the default. Without a default, it is one of these.
USUAL = {
    "duration": ["20ms", "200ms", "2s", "5s"], "signed-duration": ["-50ms", "2s"], "duration-range": [["1ms", "3ms"]],
    "bytes": ["100B", "10KiB", "1MiB"], "bandwidth": ["100Mbit/s", "1Gbit/s"], "rate": ["5/s", "20/s"], "share": [0.01, 0.1, 0.5],
    "count": [1, 2, 3], "ramp": [[["0s", 0.2], ["10s", 2]], [["0s", 2], ["20s", 0]], [["0s", 0], ["15s", 1]]]}
LAGOS = {"name": "Lagos", "latitude": 6.5, "longitude": 3.4}
SHORT = ["200us", "1ms", "3ms"]
# Values for keys whose text the schema does not explain, or that the usual values would turn into an overload.
# A row is for the key of that name, or for all keys that end like it.
VALUES = {
    **dict.fromkeys(["leaders", "witnesses", "read_leases", "standbys"], [["main/2"], ["main/3", "main/1"], [B], "all"]),
    **dict.fromkeys(["machine.read", "machine.write", "machine.message", "machine.entry", "machine.kilobyte"], ["10us", "200us"]),
    **dict.fromkeys(["distribution.constant", "normal.mean", "normal.stddev", "lognormal.median", "exponential.mean", "pareto.scale",
                     "weibull.scale", "gamma.mean", "shifted.by"], SHORT),
    **dict.fromkeys(["distribution.empirical", "measured.values"], [SHORT]),
    **dict.fromkeys(["step.read", "step.write", "step.delete", "step.insert", "step.increment", "step.lease"],
                    ["db.items", "db.others"]),
    **dict.fromkeys(["scenario.allow", "scenario.deny"], [["region-down"], ["writes-lost", "pause"]]),
    **dict.fromkeys(["expectation.at_least", "expectation.at_most", "expectation.equals"], [1, "1s"]),
    **dict.fromkeys(["bounds.at_least", "bounds.at_most", "bounds.equals"], [0, 1]),
    **dict.fromkeys(["network.loss", "link.loss", "message-path.loss", "degrade.loss"], [0.001, 0.01]),
    "snapshot_every": [20, 500], "voters": [3], "learners": [1], "duplicate": [0.001, 0.01], "sigma": [0.3, 0.7], "shape": [2, 3], "mixture": [[[0.99, "1ms"], [0.01, "50ms"]]],
    "measured.file": [str(DATA / "latencies.csv")], "measured.column": ["latency"],
    "scenario.reseed": [{"from": "5s", "seed": 2}], "graph.followers": [{"lognormal": {"median": 3, "sigma": 0.5}}, {"power": {"exponent": 2.5, "least": 2, "most": 15}}],
    "scenario.extends": [str(DATA / "base.json")], "scenario.warmup": ["0s", "1s", "8s"], "scenario.available_at": [0.9, 0.999],
    "scenario.vary": [{"systems.main.cores": [2, 4]}], "scenario.guesses": [[{"setting": "duration", "range": ["10s", "40s"], "why": "Unmeasured"}]],
    "link.from": ["main/1", "clients"], "link.to": ["main/2", "main"],
    "network.regions": ["aws", [A, B, C, LAGOS], {"cloud": "aws", "names": [A, B, C, LAGOS]}, {"preset": "ec2-five"},
                        {"zones": [A + "a"], "jitter": "1ms"}, {"round_trip": [[A, C, 90]], "unit": "ms"}],
    "system.service": [{"request": "2ms"}, {"default": "200us"}], "system.every": [{"5s": "put"}],
    "system.named_keys": [{"to": {"uniform": {"count": 10}}, "host": {"of": "request", "count": 3}}],
    "queue.limit": [100, 20000], "queue.value_limit": ["1MiB"], "prices.node_hour": [1],
    "use.pool": [3, 20], "workload.judged": [0.5, 0.1], "workload.value_size": ["1B", "100B", "4KiB"], "workload.from": ["ready", "0s", "6s"],
    "workload.until": ["17s"], "workload.after": [["0ms", "5ms"]], "workload.time_to_crash": ["8s"], "workload.ycsb": ["A", "B", "D", "F"],
    "workload.extra_operations": [["7s", "7s"], [{"at": "7s", "operation": "write", "key": 3, "through": "main/1"}],
                                  [{"at": "7s", "operation": "read", "key": 3, "from": A}]],
    "deadline": ["2s", "10s"], "retries.timeout": ["600ms", "2s"], "objective.share": ["99%"], "arrivals.trace": [["2s", "2s", "9s", "15s"]],
    "closed.think": ["200ms", "2s"], "graph.users": [20, 200], "graph.celebrities": [[15]], "graph.edges": [[[1, 2], [2, 1], [3, 1]]],
    "graph.heavy_readers": [[15], [{"users": 3, "follow": 10}]],
    "fault.for": ["300ms", "4s", "14s"], "fault.every": ["8s"], "fault.jitter": ["1s"], "fault.after": ["write db.items"],
    "fault.on": [{"message": "request"}], "random-faults.mean_gap": ["8s"], "random-faults.mean_length": ["1s"],
    "drop-messages.type": ["request", "reply"], "fire-timer.timer": ["election"], "times": [10, 20], "ppm": [200], "clock-jump.by": ["-2s", "2s"],
    "step.append": ["db.lists"], "step.publish": ["jobs.todo"], "step.call": ["helper.work"], "step.hold": ["db"], "step.transaction": ["db"], "step.repeat": [2, [1, 3]],
    "step.key": ["id", "request", {"uniform": {"count": 10}}], "step.need": [1], "step.least": [-5], "step.by": [-1, 2], "step.most": [5], "step.take": ["db.lists"],
    "expectation.clients": [A, "each"], "expectation.keys": ["home", A], "expectation.seeds": ["1-2"], "expectation.of": ["put"],
    "expectation.in": ["db.items"], "expectation.window": ["all", "normal", "partition", "after-loss", {"from": "5s", "to": "15s"}],
    **dict.fromkeys(["workload.reconnect", "expectation.reconnect"], ["3s", "usual", "never"]), "system.servers": ["main", "db"],
    "pods.balancer": ["main"]}


def read_schema(*options):
    schema = json.loads(program.run("schema", *options, check=True).stdout)
    return schema["$defs"] | {"scenario": schema}


class Language:
    def __init__(self, *options):
        """`options` load plug-ins, whose parameters the schema then has."""
        self.parts = read_schema(*options)
        self.known_forms = {}
        self.parameters = {}  # the definition of the parameters, by ("model", "raft") or ("like", "etcd")
        for rule in self.parts["system"]["anyOf"][0]["allOf"]:
            for key in rule.get("if", {}).get("required", []):
                self.parameters[key, rule["if"]["properties"][key]["const"]] = rule["then"]["properties"]["params"]

    def forms(self, node, name):
        """The alternatives of a node, each with the name of its definition or key. Values from "let" and null are left out."""
        if (id(node), name) not in self.known_forms:
            self.known_forms[id(node), name] = self.find_forms(node, name)
        return self.known_forms[id(node), name]

    def find_forms(self, node, name):
        if "$ref" in node:
            name = node["$ref"].split("/")[-1]
            return [] if name == "let" else [(name, {})] if name in USUAL else self.forms(self.parts[name], name)
        if "anyOf" in node and "type" not in node:
            return [it for part in node["anyOf"] for it in self.forms(part, name)]
        return [] if node.get("type") == "null" else [(name, node)]

    @staticmethod
    def keys_of(form):
        return {key: it for key, it in form.get("properties", {}).items() if not it.get("deprecated")}

    def form_of(self, part):
        """The definition of an object."""
        return next(form for _, form in self.forms(self.parts[part], part) if "properties" in form)

    def all_keys(self):
        def inner(node, name):
            for part in node.get("anyOf", []) if "type" not in node else []:
                yield from inner(part, name)
            for part in (node.get("items"), node.get("additionalProperties")):
                yield from inner(part, name) if isinstance(part, dict) else ()
            for key, it in self.keys_of(node).items():
                yield f"{name}.{key}"
                yield from inner(it, f"{name}.{key}")

        return {key for name, node in self.parts.items() for key in inner(node, name)}

    def objects(self, value, node=None, name="scenario", path=()):
        """Each object in a scenario that has a definition: its path, the object, its definition's name, and that definition."""
        for name, form in self.forms(node or self.parts["scenario"], name) if isinstance(value, (dict, list)) else ():
            if isinstance(value, dict) and "properties" in form:
                yield path, value, name, form
            for key, it in value.items() if isinstance(value, dict) else enumerate(value):
                inner = form.get("items") if isinstance(value, list) else form.get("properties", {}).get(key, form.get("additionalProperties"))
                if name == "system" and key == "params":
                    inner = self.parameters.get(("model", value.get("model")), self.parameters.get(("like", value.get("like"))))
                elif name == "scenario.designs" and ("model" in it or "like" in it):
                    inner = self.parts["scenario"]["properties"]["systems"]["anyOf"][0]["additionalProperties"]
                if isinstance(inner, dict):
                    yield from self.objects(it, inner, f"{name}.{key}" if "properties" in form else name, (*path, key))

    def keys_in(self, scenario):
        return {f"{name}.{key}" for _, it, name, form in self.objects(scenario) for key in it.keys() & self.keys_of(form).keys()}

    def value(self, draw, name, node, targets):
        """A value for the key `name`. `targets` are those that a fault may name."""
        words = name.split(".")
        for ending in (".".join(words[start:]) for start in range(len(words))):
            if ending in VALUES:
                return draw.choice(VALUES[ending])
        default, forms = node.get("default"), self.forms(node, name)
        if any(it in ("target", "targets") for it, _ in forms) and (len(forms) <= 3 or draw.random() < 0.3):
            return draw.choice(targets)
        name, form = draw.choice([it for it in forms if it[1].get("const", ...) != default and it[0] not in ("target", "targets")] or forms)
        if name in ("duration", "duration-range", "bytes", "distribution") and re.search("[1-9]", str(default)) and (not form or draw.random() < 0.7):
            factor = draw.choice([0.5, 2, 5])
            return json.loads(re.sub(r"[\d.]+", lambda it: f"{float(it[0]) * factor:.10g}", json.dumps(default)))
        if not form:
            return draw.choice(SHORT if any(it == "distribution" for it, _ in forms) else USUAL[name])
        if "properties" in form:
            return self.object(draw, name, form, targets)
        if form.get("type") == "array" and isinstance(form.get("items"), dict):
            return [self.value(draw, name, form["items"], targets) for _ in range(form.get("minItems", 1))]
        if isinstance(form.get("additionalProperties"), dict):
            return {"request": self.value(draw, name, form["additionalProperties"], targets)}
        return simple_value(draw, form, default, is_share=[it.get("type") for _, it in forms] == ["number", "string"])

    def object(self, draw, name, form, targets):
        """With the keys that it needs, or else with one."""
        if name == "step":
            return draw.choice([{"compute": "1ms"}, {"read": "db.items"}, {"write": "db.others"}])
        keys = self.keys_of(form)
        chosen = [*form.get("required", []), *draw.choice(form.get("oneOf", [{}])).get("required", [])] or [draw.choice(sorted(keys))]
        if name.startswith("distribution."):
            chosen = list(keys)
        return {key: self.value(draw, f"{name}.{key}", keys[key], targets) for key in chosen}


def simple_value(draw, form, default, is_share):
    if "const" in form:
        return form["const"]
    if "enum" in form:
        return draw.choice([it for it in form["enum"] if it != default] or form["enum"])
    if form.get("type") == "boolean":
        return draw.choice([True, False]) if default is None else not default
    if is_share:
        return draw.choice(USUAL["share"])
    if form.get("type") in ("integer", "number"):
        number = draw.choice([1, default / 2, 2 * default, 4 * default] if default else [1, 2, 3, 20])
        return (int if form["type"] == "integer" else float)(min(max(number, form.get("minimum", 0)), form.get("maximum", 1e9)))
    return "text"

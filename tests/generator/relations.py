"""Relations between runs, which judge a scenario without any expected value.

A relation yields alarms: a short code that stays the same while the scenario shrinks, and the details. It checks its own
preconditions, because shrinking removes keys."""

import json
import re
import resource
from collections import Counter
from pathlib import Path

from generator.scenarios import DESTRUCTIVE, WILD, edited
from support import program

CPU_SECONDS = 60  # a drawn scenario needs a fraction of a second, so this is a hang
MESSAGES = ("queue", "log")
STARVED = ("violated majority-serves", "violated progress")  # by a defect of that library: models/ext/libraft/README.md
HARM = ("writes-lost", "work-lost", "violated")


class Crash(Exception):
    """A command did not end with a verdict."""


def limit_cpu():
    resource.setrlimit(resource.RLIMIT_CPU, (CPU_SECONDS, CPU_SECONDS + 1))


def failures(result):
    return [(f"{it['name']} {it.get('about', '')}".strip(), it["text"]) for it in result["findings"] if it["level"] == "failure"]


def requirement_of(scenario):
    return next((it["survive"] for it in scenario.get("expect", [])[:1] if "survive" in it), None)


def without(scenario, *keys):
    return {key: it for key, it in scenario.items() if key not in keys}


def workloads_of(scenario):
    """By their paths."""
    return {("workloads", name): it for name, it in scenario.get("workloads", {}).items()} or {("workload",): scenario["workload"]}


def with_room(scenario):
    """Its queues and stores cannot fill up."""
    return json.loads(re.sub(r'"(most_keys|length)": \d+', r'"\1": 1000000', json.dumps(scenario)))


def with_rare_messages(scenario):
    slowed = (path for path, it in workloads_of(scenario).items() if it["kind"] in MESSAGES)
    return edited(scenario, *(((*path, "arrivals"), {"poisson": "2/s"}) for path in slowed))


def with_applications(scenario, saved):
    """Without a node of their own, the consumers of a log stop with their broker's machine."""
    edits = []
    for name, system in saved["systems"].items():
        nodes = system.get("nodes", 3)
        if system.get("model") == "log" and nodes == system.get("params", {}).get("brokers", 3):
            edits.append((("systems", name, "nodes"), nodes + 1))
            edits += [(("systems", name, "placement", "+"), it) for it in system.get("placement", [])[:1]]
    return edited(saved, *edits, (("faults",), scenario["faults"]))


class Judge:
    def __init__(self, generator):
        self.generator, self.outputs = generator, {}
        self.applied = Counter()  # how often the preconditions of each relation were met

    def call(self, command, scenario, *options):
        """What the command prints. The same call is made only once."""
        text = json.dumps(scenario)
        if (text, command, options) not in self.outputs:
            Path("s.json").write_text(text)
            self.outputs[text, command, options] = program.run(command, "s.json", *options, *self.generator.options, preexec_fn=limit_cpu)
        done = self.outputs[text, command, options]
        if done.returncode not in (0, 1, 3):
            said = re.sub(r".*: warning: .*\n", "", done.stderr) or done.stdout[-600:]
            source = re.search(r"(?:sim|models|viz)/[\w/]+\.c", said)
            raise Crash(f"{command} status {done.returncode} {source[0] if source else ''}".strip(), said[:600])
        return done.stdout

    def is_valid(self, scenario):
        return self.generator.validity([scenario])[0]

    def run(self, scenario):
        """Its summary, and the scenario that it has saved."""
        text = json.dumps(scenario)
        if text not in self.outputs:
            summary = json.loads(self.call("run", scenario, "--json", "--out", "saved", "--replace"))
            self.outputs[text] = summary | {"saved": json.loads(Path("saved/run.scenario").read_text())}
        return self.outputs[text]

    def cells(self, scenario):
        """The cells of the first requirement, by design and part."""
        table = json.loads(self.call("compare", scenario, "--seeds", "1-2", "--jobs", "1", "--json"))
        designs = [it["name"] for it in table["designs"]]
        return {(designs.index(it["design"]), it["part"]): it for it in table["cells"] if it["expect"] == 0}

    def calm(self, scenario):
        """The run without faults and expectations, unless the scenario is broken on purpose."""
        scenario = without(scenario, "faults", "expect")
        is_wild = any(key.endswith(WILD) for key in self.generator.language.keys_in(scenario))
        return None if is_wild or not self.is_valid(scenario) else self.run(scenario)

    def unexplained(self, found, names, cured):
        """The failures, without those of these names that the cured scenario does not have."""
        if not any(it[0].startswith(names) for it in found) or not self.is_valid(cured):
            return found
        left = {it[0] for it in failures(self.run(cured))}
        return [it for it in found if not it[0].startswith(names) or it[0] in left]

    def alarms(self, relation, scenario):
        try:
            return [(f"{relation}: {code}", details) for code, details in getattr(self, relation)(scenario)]
        except Crash as crash:
            return [(f"ends: {crash.args[0]}", crash.args[1])]

    def ends(self, scenario):
        """What `validate` accepts never ends with status 2 or 4, a signal or a hang. All calls check that; these reach the
        report, each design and each case."""
        self.applied["ends"] += 1
        self.call("run", scenario, "--verbose")
        expect = scenario.get("expect", [])
        if any(it.keys() & {"seeds", "sometimes"} for it in expect):  # `compare` leaves these to `test`
            self.call("test", scenario, "--seeds", "1-2", "--jobs", "1")
        elif "designs" in scenario or any(it.keys() & {"survive", "load", "stay_in"} or it.get("metric") == "cost.per_month" for it in expect):
            self.call("compare", scenario, "--seeds", "1-2", "--jobs", "1", "--json")
        return ()

    def saved(self, scenario):
        """A saved scenario gives the same run."""
        self.applied["saved"] += 1
        first = self.run(scenario)
        again = self.run(first["saved"])
        for key in [it for it in ("simulated_s", "trace_hash", "verdict", "metrics") if first[it] != again[it]][:1]:
            yield key, f"{str(first[key])[:200]} became {str(again[key])[:200]}"

    def healthy(self, scenario):
        """Without a fault, a correct system breaks no guarantee, and loses nothing."""
        if calm := self.calm(scenario):
            self.applied["healthy"] += 1
            text = json.dumps(scenario)
            allowed = STARVED * ('"libraft"' in text) + ("work-lost",) * ('"at_most_once"' in text and '"loss"' in text)
            harm = [it for it in failures(calm) if it[0].startswith(HARM) and not it[0].startswith(allowed)]
            if not re.search(r'"full": "(refuse|wait)"', json.dumps(calm["saved"])):
                harm = self.unexplained(harm, "work-lost", with_room(without(scenario, "faults", "expect")))
            yield from harm

    def tolerates(self, scenario):
        """Trouble at one node that the design survives fails no run that passes without it. If the design can lose writes, the
        node must be a follower."""
        faults = scenario.get("faults", [])
        if len(faults) != 1 or faults[0].keys() & DESTRUCTIVE or "expect" in scenario or not (calm := self.calm(scenario)):
            return
        survives = calm.get("survives") or {}
        if calm["verdict"] != "holds" or not all((survives.get(it) or {}).get("nodes") for it in ("reads", "writes")):
            return
        if not survives["can_lose_writes"] or "follower" in str(faults):
            self.applied["tolerates"] += 1
            # A consumer works on one batch at a time. So if a farther replica has to answer, the load is no longer light for it.
            harm = self.unexplained(failures(self.run(scenario)), "backlog-grows", with_rare_messages(scenario))
            yield from self.unexplained(harm, ("backlog-grows", "work-lost"), with_applications(scenario, calm["saved"]))

    def cells_with_room(self, scenario):
        """A small pool can be the bottleneck at which an outage's backlog never ends. A lower rate cures that."""
        cells = self.cells(scenario)
        pools = [((*path, "pool"), 1000) for path, it in workloads_of(scenario).items() if "pool" in it]
        return self.cells(edited(scenario, *pools)) if pools and cells.get((0, "rto"), {}).get("shown") == "never" else cells

    def survival(self, scenario):
        """`survive` agrees with the calculated survival, which ignores time."""
        unit = requirement_of(scenario)
        calm = self.calm(scenario) if unit else None
        if not calm or calm["verdict"] != "holds" or not (survives := calm.get("survives")):
            return
        limits = [(survives.get(it) or {}) for it in ("reads", "writes")]
        counts = [it[unit + "s"] for it in limits if it.get(unit + "s") is not None]
        is_one_sided = any(len(it.get("mix", {})) == 1 for it in workloads_of(scenario).values())  # only reads, or only writes
        if not counts or any(it.get("tight_deadline") for it in limits) or is_one_sided and min(counts) == 0 < max(counts):
            return
        self.applied["survival"] += 1
        cells = self.cells_with_room(scenario)
        rto, rpo = cells[0, "rto"], cells.get((0, "rpo"), {})
        if min(counts) == 0 and rto["verdict"] == "holds":
            yield f"passes the loss of a {unit}", f"{rto}, but it survives: {survives['words']}"
        if min(counts) > 0 and len(counts) == 2 and rto["value"] is None and rto["verdict"] == "violated":
            yield f"never recovers from the loss of a {unit}", f"{rto}, but it survives: {survives['words']}"
        elif min(counts) > 0 and len(counts) == 2 and rpo.get("verdict") == "violated" and not survives["can_lose_writes"]:
            yield f"loses writes with a {unit}", f"{rpo}, but it survives: {survives['words']}"

    def steady(self, scenario, change):
        """The verdict of `survive` does not depend on this change. An RTO may grow to three times the other, plus 2 s."""
        changed = change(scenario)
        if not requirement_of(scenario) or not self.is_valid(changed):
            return
        if not all(calm and calm["verdict"] == "holds" for calm in map(self.calm, (scenario, changed))):
            return
        self.applied["steady"] += 1
        before, after = self.cells_with_room(scenario), self.cells_with_room(changed)
        for key in sorted(before.keys() & after.keys()):
            verdicts = {before[key]["verdict"], after[key]["verdict"]}
            low, high = sorted(float("inf") if it[key]["value"] is None else it[key]["value"] for it in (before, after))
            if "inconclusive" not in verdicts and (high > 3 * low + 2 if key[1] == "rto" else len(verdicts) == 2):
                yield key[1], f"{before[key]} became {after[key]}"

    def shorter(self, scenario):
        return self.steady(scenario, lambda it: it | {"duration": "12s"})

    def longer(self, scenario):
        return self.steady(scenario, lambda it: it | {"duration": "70s"})

    def warmer(self, scenario):
        return self.steady(scenario, lambda it: it | {"warmup": "5s"})

    def rarer(self, scenario):
        return self.steady(scenario, lambda it: edited(it, *(((*path, "arrivals"), {"poisson": "2/s"}) for path in workloads_of(it))))

    def renamed(self, scenario):
        return self.steady(scenario, lambda it: json.loads(re.sub(r"\bmain\b", "a-store", json.dumps(it))) | {"title": "Another name"})

    def shifted(self, scenario):
        """The loss comes a fixed time after the warm-up, so this shifts it, like a fault that the scenario states."""
        def shift(it):
            faults = [(("faults", 0, "at"), it["faults"][0]["at"] + "137ms")] if "at" in (it.get("faults") or [{}])[0] else []
            return edited(it, (("warmup",), it.get("warmup", "3s") + "137ms"), *faults)

        return self.steady(scenario, shift)

"""Judges drawn scenarios with relations, and shrinks each failure to a small file."""

import json
import os
import re
import sys
import tempfile
from pathlib import Path

from generator.language import DATA
from generator.relations import Judge
from generator.scenarios import Generator, edited
from support import tap

TOGETHER = 100  # scenarios that are drawn at once
# Without these, the scenario would still be valid, but its load would no longer be light.
KEPT = re.compile(r"workloads?$|workloads?(\.\w+)?\.arrivals(\.(poisson|uniform|closed|trace).*)?$|inputs(\.graph(\.users)?)?$")


def paths_in(value, path=()):
    """Outer ones first, so that a large part can go at once."""
    items = list(value.items() if isinstance(value, dict) else enumerate(value) if isinstance(value, list) else ())
    yield from ((*path, key) for key, _ in reversed(items))
    for key, it in items:
        yield from paths_in(it, (*path, key))


class Trial:
    """Works in a folder of its own. Files that the command line names are judged in place of drawn scenarios."""

    def __init__(self):
        self.files = [Path(it).resolve() for it in sys.argv[2:] if it.endswith(".json")]
        self.seeds = range(0) if self.files else tap.seeds_named(sys.argv[2])
        self.failures = Path("generated-failures").resolve()
        self.folder = tempfile.TemporaryDirectory()
        os.chdir(self.folder.name)
        self.generator = Generator()
        self.judge = Judge(self.generator)

    def draw(self, seeds, purpose_of, wanted=frozenset()):
        for start in range(0, len(seeds), TOGETHER):
            for seed, scenario in self.generator.draw({it: purpose_of(it) for it in seeds[start:start + TOGETHER]}, wanted).items():
                yield from [(seed, scenario)] * (scenario is not None)

    def shrink(self, scenario, relation, code):
        tried = set()
        while paths := [it for it in paths_in(scenario) if it not in tried and not KEPT.match(".".join(map(str, it)))]:
            smaller = [edited(scenario, (it, None)) for it in paths]
            for path, it, is_valid in zip(paths, smaller, self.generator.validity(smaller)):
                if is_valid and code in dict(self.judge.alarms(relation, it)):
                    scenario = it
                    tried = {other for other in tried if not isinstance(path[-1], int) or other[:len(path) - 1] != path[:-1]}
                    break
                tried.add(path)
        return scenario

    def case(self, name, scenario, relations):
        self.judge.outputs.clear()
        problems = []
        for relation in relations:
            for code, details in self.judge.alarms(relation, scenario):
                if not problems:
                    small = scenario if self.files or "status -" in code else self.shrink(scenario, relation, code)  # a hang is too dear
                    self.failures.mkdir(exist_ok=True)
                    file = self.failures / (re.sub(r"\W+", "-", name) + ".json")
                    file.write_text(json.dumps(small) + "\n")
                    problems = [code, dict(self.judge.alarms(relation, small)).get(code, details), json.dumps(small), f"saved as {file}"]
        tap.case(name, problems)

    def check_files(self, relations):
        for file in self.files:
            self.case(file.stem, json.loads(file.read_text()), relations)

    def check_former_faults(self, folder, relations):
        for file in sorted((DATA / folder).glob("*.json")) if self.seeds[:1] == range(1, 2) else ():
            self.case(f"the former fault {file.stem}", json.loads(file.read_text()), relations)

    def check_applied(self, least_shares):
        """A relation whose preconditions are seldom met would pass for nothing."""
        for relation, share in least_shares.items() if len(self.seeds) >= 50 else ():
            count = self.judge.applied[relation]
            tap.case(f"the relation {relation} judged {count} of {len(self.seeds)} scenarios", [] if count >= share * len(self.seeds) else [f"expected {share:.0%}"])

"""Finds out which mistakes the tests notice. Each finding is appended to a file, so that an interrupted run can resume."""

from __future__ import annotations

import json
import os
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from scratch import CORES
from suite import Test, end_session, run, running

# A test counts as hanging after this many times its usual duration, plus these seconds.
TIMEOUT_FACTOR, TIMEOUT_EXTRA = 5, 20


def say(text: str) -> None:
    print(text, file=sys.stderr, flush=True)


class Findings:
    """Mistakes are identified by their numbers, tests by their names."""

    def __init__(self, path: Path, count: int) -> None:
        self.count, self.lock = count, threading.Lock()
        self.noticed: dict[int, str] = {}  # the test that noticed a mistake
        self.unnoticed: dict[str, set[int]] = {}  # by test: the mistakes with which it ran and passed
        self.plain: dict[str, dict[str, Any]] = {}  # the outcome of a test without mistakes
        if path.exists():
            for line in path.read_text(encoding="utf-8").splitlines():
                if line.endswith("}"):  # an interruption can truncate the last line
                    self.learn(json.loads(line))
        self.log = path.open("a", encoding="utf-8")
        self.log.write("\n")

    def learn(self, fact: dict[str, Any]) -> None:
        if "noticed" in fact:
            self.noticed.setdefault(fact["noticed"], fact["test"])
        elif "unnoticed" in fact:
            self.unnoticed.setdefault(fact["test"], set()).update(fact["unnoticed"])
        else:
            self.plain[fact["test"]] = fact

    def add(self, **fact: object) -> None:
        with self.lock:
            self.learn(fact)
            self.log.write(json.dumps(fact) + "\n")
            self.log.flush()

    def left(self) -> set[int]:
        return set(range(self.count)) - set(self.noticed)

    def tests_with(self, number: int, what: str) -> list[str]:
        """`what`: executed or differing."""
        return sorted(name for name, fact in self.plain.items() if number in fact[what])


def judge_test(test: Test, findings: Findings) -> None:
    """Runs a test with all mistakes that no test has noticed yet. If it fails, runs it with each half of them, and so on."""
    if not findings.left():
        return
    if test.name not in findings.plain:
        outcome = run(test, [], findings.count, test.timeout)
        findings.add(test=test.name, **vars(outcome))
        if outcome.failures and outcome.executed:
            say(f"{test.name} fails without any mistake, which is ignored: {'; '.join(outcome.failures)}")
    plain = findings.plain[test.name]
    known = set(plain["failures"])
    groups = [sorted(set(plain["differing"]) - findings.unnoticed.get(test.name, set()))]
    while groups:
        group = [number for number in groups.pop() if number not in findings.noticed]
        if not group:
            continue
        outcome = run(test, group, findings.count, plain["seconds"] * TIMEOUT_FACTOR + TIMEOUT_EXTRA, known)
        if known.issuperset(outcome.failures):
            # One mistake can prevent the code of another from running. The other one is then tried again.
            seen = [number for number in group if number in outcome.differing] or group
            findings.add(test=test.name, unnoticed=seen)
            groups.append([number for number in group if number not in seen])
        elif len(group) == 1:
            findings.add(test=test.name, noticed=group[0])
        else:
            groups += [group[::2], group[1::2]]  # separates neighbours, which are likely to interfere


def judge(tests: list[Test], findings: Findings) -> None:
    done = 0

    def one(test: Test) -> None:
        nonlocal done
        judge_test(test, findings)
        done += 1
        if done % 10 == 0 or done == len(tests):
            say(f"{done} of {len(tests)} tests: {len(findings.noticed)} of {findings.count} mistakes noticed so far")

    with ThreadPoolExecutor(CORES) as pool:
        try:
            list(pool.map(one, tests))
        except KeyboardInterrupt:
            findings.lock.acquire()  # tests that fail because they are killed must not count as findings
            for session in list(running):
                end_session(session)
            say("stopped; run the same command to continue")
            os._exit(130)

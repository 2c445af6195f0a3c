"""Runs tests of the quick suite with some mistakes switched on, and records which of the mistakes they execute.

The tests run as `tests/run --rewrite` runs them. So a case that only compares with a stored hash or output passes."""

from __future__ import annotations

import json
import os
import re
import signal
import subprocess
import sys
import tempfile
import threading
from collections.abc import Iterable
from dataclasses import dataclass, replace
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parent.parent))
from runner import count  # noqa: E402  (the reader of TAP that tests/run uses)

running: set[int] = set()  # process sessions of the tests that run now

# The tests that are tried on mistakes in models, each with the folder for which it is worth its time. Those that notice
# the most for their cost come first. The other tests use a model only as an example, if at all.
MODEL_TESTS = [
    ("ext-models-rpc-", "models/ext/rpc/"),
    ("ext-services-|fuzz-service$", "models/ext/service/"),
    ("ext-programs-(program|server)_", "models/ext/program/"),
    ("ext-models-libraft_", "models/ext/libraft/"),
    ("command-base-plugin$", "models/templates/"),
    ("models-transcripts$", "models/"),
    ("(ext-)?models-(.*-)?test_(?!inputs)|load-test_ycsb$", "models/"),
    ("models-(at_rest|costs|counters|facts|recoveries)$", "models/"),
    ("scenarios$", "models/"),
    ("search-hunt-(test_claims|found_bugs)$", "models/"),
    ("(ext-)?models-|runs-stored_runs$|ext-explore-(explore_counts|test_explore)$|ext-exports-operators$", "models/"),
    ("search-hunt-broken_rules$", "models/"),
]
# This test rewrites figures that another test reads, so it runs after all others.
LAST = "ext-programs-real"


@dataclass
class Test:
    name: str
    command: list[str]
    environment: dict[str, str]
    folder: str
    timeout: float  # seconds
    targets: list[str]  # build files that the test needs

    def rank(self) -> int:
        """Its row in MODEL_TESTS, or one more than the last."""
        name = self.name.partition(":")[0]
        return next((row for row, (pattern, _) in enumerate(MODEL_TESTS) if re.match(pattern, name)), len(MODEL_TESTS))

    def is_for(self, file: str) -> bool:
        if not file.startswith("models/") or self.name == LAST:
            return True
        return self.rank() < len(MODEL_TESTS) and file.startswith(MODEL_TESTS[self.rank()][1])


@dataclass
class Outcome:
    failures: list[str]  # names of failed cases, and what else went wrong
    seconds: float  # of a processor
    executed: list[int]  # mistakes whose code ran
    differing: list[int]  # mistakes that changed a value, or would have if switched on


def tests_of(build: Path, known_seconds: dict[str, float]) -> list[Test]:
    """The quick tests that run something from the build, cheapest first."""
    listed = subprocess.run(["meson", "introspect", "--tests", "--targets", str(build)], capture_output=True, text=True, check=True)
    project, found = json.loads(listed.stdout), []
    files = {target["id"]: [os.path.relpath(name, build) for name in target["filename"]] for target in project["targets"]}
    for test in project["tests"]:
        is_quick = any(suite.split(":")[-1] in ("first", "quick", "slow") for suite in test["suite"])
        targets = [name for target in test["depends"] for name in files[target]]
        if is_quick and (targets or str(build) in test["cmd"]):
            found.append(Test(test["name"], test["cmd"], test["env"], test["workdir"] or str(build), test["timeout"] * 5, targets))
    # If the durations are unknown: unit tests first, then scripts, which run the whole product.
    programs = str(build / "tests")
    return sorted(found, key=lambda test: known_seconds.get(test.name, 1 if test.command[0].startswith(programs) else 10))


def parts_of(test: Test, copy: Path, program: Path) -> list[Test]:
    """Splits a long test by scenario, by script or by model, so that only the part that fails has to run again."""
    def printed(*arguments: str) -> str:
        return subprocess.run([program, *arguments], cwd=copy, capture_output=True, text=True, check=True).stdout

    def models() -> list[str]:
        return [model["name"] for model in json.loads(printed("models", "--json")) if model["name"] != "program"]

    if test.name == "scenarios":
        paths = sorted(printed("test", "scenarios", "--list").splitlines(), key=lambda path: "/practice/" in path)
        return [replace(test, name=f"{test.name}:{path}", command=[str(program), "test", path, "--jobs", "1"], folder=str(copy))
                for path in dict.fromkeys(line.split()[0] for line in paths)]
    if test.name == "models-transcripts":  # the whole test also runs the scripts with their bugs
        scripts = sorted(path.relative_to(copy) for path in copy.glob("tests/models/transcripts/*/*.steps"))
        return [*(replace(test, name=f"{test.name}:{path.parent.name}/{path.stem}", folder=str(copy),
                          command=[str(program), "test", str(path), "--jobs", "1"]) for path in scripts), test]
    if test.name == "search-hunt-test_claims":
        return [replace(test, name=f"{test.name}:{model}", environment={**test.environment, "CLAIMS_MODEL": model}) for model in models()]
    if test.name in ("models-parameters", "models-at_rest"):
        return [replace(test, name=f"{test.name}:{model}", command=[*test.command, model]) for model in models()]
    return [test]


def earlier_seconds(root: Path) -> dict[str, float]:
    """The duration of each test when `tests/run` last ran."""
    log = root / "build" / "meson-logs" / "spacelike.json"
    if not log.exists():
        return {}
    rows = [json.loads(line) for line in log.read_text(encoding="utf-8").splitlines()]
    return {row["name"].split(" / ")[-1]: row["duration"] for row in rows}


def end_session(session: int) -> None:
    """Kills all processes of a test. Check puts each case into its own process group, but they share a session."""
    for folder in Path("/proc").glob("[0-9]*"):
        try:
            if int((folder / "stat").read_text(encoding="utf-8", errors="replace").rpartition(")")[2].split()[3]) == session:
                os.kill(int(folder.name), signal.SIGKILL)
        except (OSError, IndexError):
            pass


def run(test: Test, on: Iterable[int], mistakes: int, limit: float, known: set[str] | None = None) -> Outcome:
    """Runs a test. Each of its processes may use `limit` seconds of a processor, however busy the machine is. If `known`
    failures are given, any other failure also ends it."""
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:  # killed tests leave files behind
        os.chmod(folder, 0o755)  # some tests read their files as another user
        marks = Path(folder, "marks")
        marks.write_bytes(bytes(mistakes * 2))
        environment = {**os.environ, "CK_DEFAULT_TIMEOUT": "300", **test.environment, "TMPDIR": folder, "SPACELIKE_REWRITE": "1",
                       "MUTANT_ON": ",".join(map(str, on)), "MUTANT_MARKS": str(marks)}
        # Only the soft limit: hunts take the SIGKILL of the hard one for a lack of memory, and go on.
        limited = ["sh", "-c", f'ulimit -c 0; ulimit -S -t {round(limit)}; exec "$@"', "sh", *test.command]
        process = subprocess.Popen(limited, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL,
                                   text=True, errors="replace", env=environment, cwd=test.folder, start_new_session=True)
        running.add(process.pid)
        try:  # if a mistake uses up all memory, the kernel kills this test and nothing else
            Path(f"/proc/{process.pid}/oom_score_adj").write_text("1000", encoding="utf-8")
        except OSError:
            pass
        timer = threading.Timer(test.timeout, end_session, [process.pid])
        timer.start()
        lines = []
        assert process.stdout is not None
        for line in process.stdout:
            lines.append(line)
            if known is not None and line.startswith("not ok") and set(count.judge_tap(line, count.Counts())[0]) - known:
                break
        else:
            os.waitid(os.P_PID, process.pid, os.WEXITED | os.WNOWAIT)
        timer.cancel()
        end_session(process.pid)
        running.discard(process.pid)
        _, ending, usage = os.wait4(process.pid, 0)
        status = process.returncode = os.waitstatus_to_exitcode(ending)
        process.stdout.close()
        bad, wrong = count.judge_tap("".join(lines), count.Counts())
        seen = marks.read_bytes()
        executed, differing = ([number for number in range(mistakes) if seen[number * 2 + which]] for which in (0, 1))
        failures = bad + ([wrong] if wrong else []) + ([f"status {status}"] if status else [])
        return Outcome(failures, usage.ru_utime + usage.ru_stime, executed, differing)

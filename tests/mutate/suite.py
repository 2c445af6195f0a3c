"""Runs tests of the quick suite with some mistakes switched on, and records which of the mistakes they execute."""

from __future__ import annotations

import json
import os
import signal
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parent.parent))
import count  # noqa: E402  (the reader of TAP that tests/run uses)

running: set[int] = set()  # process sessions of the tests that run now


@dataclass
class Test:
    name: str
    command: list[str]
    environment: dict[str, str]
    folder: str
    timeout: float  # seconds
    targets: list[str]  # build files that the test needs


@dataclass
class Outcome:
    failures: list[str]  # names of failed cases, and what else went wrong
    seconds: float
    executed: list[int]  # mistakes whose code ran
    differing: list[int]  # mistakes that changed a value, or would have if switched on


def tests_of(build: Path, known_seconds: dict[str, float]) -> list[Test]:
    """The quick tests that run something from the build, cheapest first."""
    listed = subprocess.run(["meson", "introspect", "--tests", "--targets", str(build)], capture_output=True, text=True, check=True)
    project, found = json.loads(listed.stdout), []
    files = {target["id"]: [os.path.relpath(name, build) for name in target["filename"]] for target in project["targets"]}
    for test in project["tests"]:
        is_quick = any(suite.split(":")[-1] == "quick" for suite in test["suite"])
        targets = [name for target in test["depends"] for name in files[target]]
        if is_quick and (targets or str(build) in test["cmd"]):
            found.append(Test(test["name"], test["cmd"], test["env"], test["workdir"] or str(build), test["timeout"] * 5, targets))
    # If the durations are unknown: unit tests first, then scripts, which run the whole product.
    programs = str(build / "tests")
    return sorted(found, key=lambda test: known_seconds.get(test.name, 1 if test.command[0].startswith(programs) else 10))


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
    """Runs a test until it ends or `limit` seconds have passed. If `known` failures are given, any other failure also
    ends it."""
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:  # killed tests leave files behind
        os.chmod(folder, 0o755)  # some tests read their files as another user
        marks = Path(folder, "marks")
        marks.write_bytes(bytes(mistakes * 2))
        environment = {**os.environ, "CK_DEFAULT_TIMEOUT": "60", **test.environment, "TMPDIR": folder,
                       "MUTANT_ON": ",".join(map(str, on)), "MUTANT_MARKS": str(marks)}
        environment.pop("SPACELIKE_REWRITE", None)
        began = time.monotonic()
        process = subprocess.Popen(test.command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL,
                                   text=True, errors="replace", env=environment, cwd=test.folder, start_new_session=True)
        running.add(process.pid)
        try:  # if a mistake uses up all memory, the kernel kills this test and nothing else
            Path(f"/proc/{process.pid}/oom_score_adj").write_text("1000", encoding="utf-8")
        except OSError:
            pass
        timer = threading.Timer(limit, end_session, [process.pid])
        timer.start()
        lines = []
        assert process.stdout is not None
        for line in process.stdout:
            lines.append(line)
            if known is not None and line.startswith("not ok") and set(count.judge_tap(line, count.Counts())[0]) - known:
                break
        else:
            process.wait()
        timer.cancel()
        end_session(process.pid)
        running.discard(process.pid)
        status = process.wait()
        process.stdout.close()
        bad, wrong = count.judge_tap("".join(lines), count.Counts())
        seen = marks.read_bytes()
        executed, differing = ([number for number in range(mistakes) if seen[number * 2 + which]] for which in (0, 1))
        failures = bad + ([wrong] if wrong else []) + ([f"status {status}"] if status else [])
        return Outcome(failures, time.monotonic() - began, executed, differing)

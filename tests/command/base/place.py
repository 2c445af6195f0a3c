"""A new folder with small scenarios, in which tests run the program that their first argument names."""

import atexit
import json
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parent.parent.parent))
from support import tap  # noqa: E402

PROGRAM = str(Path(sys.argv[1]).resolve())
ROOT = Path(__file__).resolve().parents[3]
WORK = Path(tempfile.mkdtemp(prefix="spacelike-"))
atexit.register(shutil.rmtree, WORK)
ENVIRONMENT = {name: value for name, value in os.environ.items() if not name.startswith("GITHUB_")}

DESK = {"title": "Desk", "defaults": "textbook", "duration": "2s", "systems": {"desk": {"model": "station", "nodes": 2, "service": {"request": "2ms"}}},
        "workload": {"kind": "requests", "target": "desk", "clients": 5, "arrivals": {"poisson": "50/s"}}}
if tap.IS_CORE:  # any system that serves requests will do
    DESK["systems"] = {"desk": {"model": "raft", "nodes": 2}}
FAILING = {**DESK, "workload": {**DESK["workload"], "clients": 50, "deadline": "100ms"},
           "faults": [{"name": f"down-{node}", "at": "500ms", "for": "1s", "crash": f"desk/{node}"} for node in (1, 2)],
           "expect": [{"metric": "request.availability", "at_least": 0.9}]}
CHALLENGE = {**DESK, "question": "How many?", "expect": [{"metric": "request.latency.p99", "at_most": "50ms"}], "challenge": {
    "seeds": "1-2", "hint": "Capacity.", "solutions": [{"choose": {"Desks": "2"}, "why": "Enough."}],
    "choices": [{"name": "Desks", "options": [{"name": "1", "set": {"systems.desk.nodes": 1}}, {"name": "2"}]}]}}
IMPOSSIBLE = ("--expect", "request.latency.p99 at most 1ms")  # a hunt finds that DESK misses it


def write(name, content):
    (WORK / name).write_text(content if isinstance(content, str) else json.dumps(content))
    return name


def read(name):
    return (WORK / name).read_text(errors="replace")


def run(*arguments, **more):
    return subprocess.run([PROGRAM, *map(str, arguments)], **{
        "capture_output": True, "text": True, "errors": "replace", "timeout": 120, "cwd": WORK, "stdin": subprocess.DEVNULL,
        "env": ENVIRONMENT, **more}, check=False)


def start(*arguments):
    return subprocess.Popen([PROGRAM, *map(str, arguments)], cwd=WORK, text=True, stdout=subprocess.PIPE, stderr=subprocess.PIPE)


def check(name, done, status, *conditions):
    """Passes if the command had this exit status, and all conditions are true."""
    problems = [f"condition {number} is false" for number, is_true in enumerate(conditions, 1) if not is_true]
    problems += [] if done.returncode == status else [f"exit status {done.returncode}, expected {status}"]
    tap.case(name, problems and problems + [repr(done.stdout)[:1500], repr(done.stderr)[:1500]])

"""Runs the program under test, whose path is a test script's first argument."""

import json
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PATH = Path(sys.argv[1]).resolve()


def run(*arguments, **options):
    """The finished process, with its output as text. `options` are those of subprocess.run. tests/run limits the time."""
    usual = {"capture_output": True, "text": True, "errors": "replace", "check": False}
    if "input" not in options:
        usual["stdin"] = subprocess.DEVNULL
    return subprocess.run([PATH, *map(str, arguments)], **{**usual, **options})


def result(*arguments, **options):
    """What a command prints with --json, whatever its verdict is."""
    done = run(*arguments, "--json", **options)
    assert done.stdout, f"{arguments} ended with status {done.returncode}: {done.stderr}"
    return json.loads(done.stdout)


def compile_plugin(source, library):
    subprocess.run(["cc", "-shared", "-fPIC", "-I", ROOT / "sim", source, "-o", library], check=True)

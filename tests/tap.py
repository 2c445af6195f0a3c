"""Prints TAP for tests written in Python: case() for each case, then finish()."""

import difflib
import json
import os
import subprocess
import sys
from pathlib import Path

TURN = int(os.environ.get("SPACELIKE_TURN", 0))
_count = 0


def case(name, problems):
    """Reports one case. It passes if the list of problems is empty; otherwise the problems are printed."""
    global _count
    _count += 1
    print(f"{'not ok' if problems else 'ok'} {_count} - {name}")
    for problem in problems[:50]:
        print(f"# {problem}")
    if len(problems) > 50:
        print(f"# and {len(problems) - 50} more")
    sys.stdout.flush()


def equal(name, found, expected):
    case(name, [] if found == expected else [f"found {found}; expected {expected}"])


def skip(name, reason):
    global _count
    _count += 1
    print(f"ok {_count} - {name} # SKIP {reason}")


def finish():
    print(f"1..{_count}")


def differences(path, texts):
    """The lines in which texts differ from those stored at path, which are rewritten if SPACELIKE_REWRITE is set."""
    found = "\n".join(texts)
    if "SPACELIKE_REWRITE" in os.environ:
        path.write_text(found)
    return list(difflib.unified_diff(path.read_text().splitlines(), found.splitlines(), "expected", "found", n=1, lineterm=""))


def seeds_in_turn(count):
    """This commit's tenth of the seeds from 1 to count. tests/run chooses it."""
    assert count % 10 == 0
    size = count // 10
    return range(TURN * size + 1, (TURN + 1) * size + 1)


def seeds_named(text):
    """The seeds of an argument: "1-20" is a range, and "turn-500" is this commit's tenth of 500."""
    first, last = text.split("-")
    if first == "turn":
        return seeds_in_turn(int(last))
    return range(int(first), int(last) + 1)


def rounds_and_seed(usual):
    """For a script with the arguments SPACELIKE [ROUNDS [SEED]]. Under tests/run, each commit takes its own tenth of ROUNDS."""
    if len(sys.argv) == 2:
        return usual, ""
    if len(sys.argv) == 3 and "SPACELIKE_TURN" in os.environ:
        return int(sys.argv[2]) // 10, f" in turn {TURN}"
    return int(sys.argv[2]), "".join(sys.argv[3:])


def lacks_libraft(program):
    """Whether the program was built without the optional library libraft."""
    scenario = Path(__file__).resolve().parent / "data/libraft/late-answer.json"
    return "lacks the library" in subprocess.run([program, "validate", scenario], capture_output=True, text=True, check=False).stderr


def lacks_window(program):
    """Whether the program was built without the optional library SDL2."""
    return "without SDL2" in subprocess.run([program, "view", "no such file.json"], capture_output=True, text=True, check=False).stderr


def is_sanitized(program):
    """Whether the build of a program has sanitizers: they report crashes in their own way."""
    options = json.loads((Path(program).resolve().parents[2] / "meson-info" / "intro-buildoptions.json").read_text())
    return any(option["name"] == "b_sanitize" and option["value"] != "none" for option in options)

"""Prints TAP for tests written in Python: case() for each case, then finish()."""

import contextlib
import difflib
import json
import os
import subprocess
import sys
from pathlib import Path


def is_of_core(program):
    """Whether a program belongs to a build without extensions."""
    for folder in Path(program).resolve().parents:
        options = folder / "meson-info/intro-buildoptions.json"
        if options.exists():
            return any(option["name"] == "extensions" and not option["value"] for option in json.loads(options.read_text()))
    return False


IS_CORE = len(sys.argv) > 1 and is_of_core(sys.argv[1])
TURN = int(os.environ.get("SPACELIKE_TURN", 0))
_count = 0


def case(name, problems):
    """Reports one case. It passes if the list of problems is empty; otherwise the problems are printed. In a build of the
    core, it is skipped if a problem quotes the error that the core lacks something."""
    global _count
    if problems and is_refused(problems):
        skip(name, "it needs an extension")
        return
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


def is_refused(said):
    """Whether the program is the core, and said that it lacks an extension."""
    return IS_CORE and "the core has no " in str(said)


def has_extensions(name):
    """A condition for cases that need an extension. In a build of the core, it reports them as one skipped case."""
    if IS_CORE:
        skip(name, "it needs an extension")
    return not IS_CORE


@contextlib.contextmanager
def unless_refused(name):
    """Skips the rest of a block if an assertion, such as that of program.result, quotes a refusal of the core."""
    try:
        yield
    except AssertionError as error:
        if not is_refused(error):
            raise
        skip(name, "it needs an extension")


def end_in_core(name):
    """For a script whose remaining cases all need an extension."""
    if not has_extensions(name):
        finish()
        sys.exit()


def case_of_all_sources(name, problems):
    """A case about the repository that cannot hold if the folders named ext have been deleted."""
    if problems and not (Path(__file__).resolve().parents[2] / "sim/ext").exists():
        skip(name, "the folders named ext are missing")
    else:
        case(name, problems)


def finish():
    print(f"1..{_count}")


def differences(path, texts):
    """The lines in which texts differ from those stored at path, which are rewritten if SPACELIKE_REWRITE is set."""
    found = "\n".join(texts)
    if "SPACELIKE_REWRITE" in os.environ:
        path.write_text(found)
    return list(difflib.unified_diff(path.read_text().splitlines(), found.splitlines(), "expected", "found", n=1, lineterm=""))


def differences_of_runs(path, texts):
    """The same with a text for each run. The core makes only some of the runs, and judges and measures less.
    So there, only the first two lines of each text are compared: the name of the run, and its trace."""
    if not IS_CORE:
        return differences(path, texts)
    assert texts
    stored = path.read_text()
    beginnings = ["\n".join(text.splitlines()[:2]) for text in texts]
    return [f"not in {path.name}: {text}" for text in beginnings if text not in stored]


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
    scenario = Path(__file__).resolve().parents[1] / "data/libraft/late-answer.json"
    return "lacks the library" in subprocess.run([program, "validate", scenario], capture_output=True, text=True, check=False).stderr


def lacks_window(program):
    """Whether the program was built without the optional library SDL2."""
    return "without SDL2" in subprocess.run([program, "view", "no such file.json"], capture_output=True, text=True, check=False).stderr


def is_sanitized(program):
    """Whether the build of a program has sanitizers: they report crashes in their own way."""
    options = json.loads((Path(program).resolve().parents[2] / "meson-info" / "intro-buildoptions.json").read_text())
    return any(option["name"] == "b_sanitize" and option["value"] != "none" for option in options)

"""Runs the tests of one build folder for tests/run, and writes their results to BUILD/meson-logs/spacelike.json.

Exit status: 0 if results were written, whatever they are; 3 if no test matches."""

import argparse
import json
import os
import re
import subprocess
import sys
from pathlib import Path

NO_MATCH = 3
SLOW = Path(__file__).parents[1] / "data" / "slow-with-sanitizers.txt"
FIRST = SLOW.with_name("first-tests.txt")
OPTIONAL = re.compile(r"libraft|libarchive|SDL2|lacks_window|lacks the library")


def read_json(build, name):
    return json.loads((build / "meson-info" / f"intro-{name}.json").read_text())


def names_optional_library(test, sources):
    """Whether the test's own source does. `sources` has the source files of each program that is built."""
    program = test["cmd"][0]
    return any(OPTIONAL.search(Path(name).read_text(errors="replace")) for name in sources.get(program, [program]))


def listed_in(path, tests):
    """The names that its patterns match. One that matches none is an error: a renamed test would silently change its size."""
    names = set()
    for pattern in (line for line in path.read_text().splitlines() if not line.startswith("#")):
        found = {test["name"] for test in tests if re.fullmatch(pattern, test["name"])}
        if not found:
            sys.exit(f"{path}: found {pattern}; expected the name of a test")
        names |= found
    return names


def chosen_tests(options):
    tests = read_json(options.build, "tests")
    slow = listed_in(SLOW, tests) if options.units else set()
    kept = listed_in(FIRST, tests) if options.first else set()
    sources = {target["filename"][0]: [name for part in target["target_sources"] for name in part.get("sources", ())]
               for target in read_json(options.build, "targets")}

    def is_chosen(test):
        if options.first and test["name"] not in kept:
            return False
        if options.built and not test["depends"]:
            return False
        if options.optional and not names_optional_library(test, sources):
            return False
        is_unit = Path(test["cmd"][0]).is_relative_to(options.build) and test["name"] not in slow
        return (any(suite.split(":")[-1] in options.suites for suite in test["suite"]) and re.search(options.only, test["name"])
                and test["name"] not in options.without and (is_unit or not options.units))

    return [test for test in tests if is_chosen(test)]


def targets(build, tests):
    files = {target["id"]: target["filename"] for target in read_json(build, "targets")}
    return sorted({os.path.relpath(name, build) for test in tests for target in test["depends"] for name in files.get(target, ())})


def results_in(log):
    """The results of a log by the name of their test. After a kill, the last line may be incomplete."""
    lines = log.read_text(errors="replace").split("\n")[:-1] if log.exists() else []
    return {re.split(r"[ :]", result["name"])[-1]: result for result in map(json.loads, lines)}


def write_results(log, results):
    draft = log.with_suffix(".new")
    draft.write_text("".join(json.dumps(result) + "\n" for result in results))
    draft.rename(log)


def run_meson(options, names, log):
    """Prints a line for each test that ends. Neither a test nor the whole stage can outlast its limit."""
    command = ["timeout", "--foreground", "--kill-after=30", str(options.stage_seconds),
               "meson", "test", "-C", options.build, "--no-rebuild", "--logbase", log.stem.removesuffix("-timeout"), "--timeout-multiplier", "0",
               "--wrapper", f"timeout --kill-after=10 {options.test_seconds}", *names]
    with subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                          errors="replace") as meson:
        for line in meson.stdout:
            if re.match(r" *\d+/\d+ |ERROR|Traceback", line):
                print(line, end="", flush=True)


def run(options, names):
    logs = options.build / "meson-logs"
    # Meson adds the name of the wrapper to the name of its log.
    attempt = logs / f"attempt-{options.resume}-timeout.json"
    passed_log = logs / f"passed-{options.resume}.json"
    results = {}
    if options.resume:
        earlier = {**results_in(passed_log), **results_in(attempt)}
        results = {name: result for name, result in earlier.items() if result["result"] == "OK"}
        write_results(passed_log, results.values())
    attempt.unlink(missing_ok=True)
    left = [name for name in names if name not in results]
    if len(left) < len(names):
        print(f"spacelike: {len(names) - len(left)} test programs passed before, on the same commit", file=sys.stderr)
    if left:
        run_meson(options, left, attempt)
    results.update(results_in(attempt))
    for result in results.values():
        if result["returncode"] == 124:
            result["stdout"] = f"{result.get('stdout', '')}\nBail out! it was stopped after {options.test_seconds} s\n"
    rows = [results[name] for name in names if name in results]
    if missing := [name for name in names if name not in results]:
        rows.append({"name": "the stage", "result": "INTERRUPT",
                     "duration": 0, "stdout": f"Bail out! it ended before {len(missing)} test programs had run, such as {missing[0]}"})
    write_results(logs / "spacelike.json", rows)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=lambda name: Path(name).resolve())
    parser.add_argument("suites", type=lambda names: names.split(","))
    parser.add_argument("--only", default="", help="a pattern for the names of tests")
    parser.add_argument("--without", action="append", default=[], help="the name of a test to leave out")
    parser.add_argument("--units", action="store_true", help=f"only tests written in C, except those in {SLOW.name}")
    parser.add_argument("--first", action="store_true", help=f"only the tests in {FIRST.name}")
    parser.add_argument("--built", action="store_true", help="only tests of something built; the others are the same in every build")
    parser.add_argument("--optional", action="store_true", help="only tests that name an optional library")
    parser.add_argument("--resume", default="", metavar="COMMIT", help="leaves out the tests that have passed on this commit")
    parser.add_argument("--test-seconds", type=int, default=600)
    parser.add_argument("--stage-seconds", type=int, default=1800)
    parser.add_argument("--targets", action="store_true", help="only prints what has to be built")
    parser.add_argument("--names", action="store_true", help="only prints the names of the tests")
    options = parser.parse_args()
    tests = chosen_tests(options)
    names = [test["name"] for test in tests]
    if not tests:
        return NO_MATCH
    if options.targets:
        print(*targets(options.build, tests), sep="\n")
    elif options.names:
        print(*names, sep="\n")
    else:
        run(options, names)
    return 0


if __name__ == "__main__":
    try:
        sys.exit(main())
    except KeyboardInterrupt:
        sys.exit(130)
    except re.error as error:
        sys.exit(f"--only {error.pattern}: {error}; expected a regular expression")

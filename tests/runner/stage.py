"""Runs the tests of one build folder for tests/run, and writes their results to BUILD/meson-logs/spacelike.json.

Meson chooses the tests: it gets the options that this script does not know, such as --setup strict.
Exit status: 0 if results were written, whatever they are; 3 if no test matches."""

import argparse
import json
import os
import re
import subprocess
import sys
from pathlib import Path

NO_MATCH = 3


def meson_test(options, *arguments):
    return ["meson", "test", "-C", options.build, "--no-rebuild", *options.choice, *arguments]


def bare(name):
    """Meson puts a test's suites before its name."""
    return re.split(r"[ :]", name)[-1]


def chosen_names(options):
    listed = subprocess.run(meson_test(options, "--list"), stdout=subprocess.PIPE, text=True, check=False)
    if listed.returncode != 0 and not listed.stdout.startswith("No suitable tests"):
        sys.exit(listed.stdout or listed.returncode)
    return [name for name in (bare(line) for line in listed.stdout.splitlines() if " / " in line) if re.search(options.only, name)]


def targets(build, names):
    def read(part):
        return json.loads((build / "meson-info" / f"intro-{part}.json").read_text())

    files = {target["id"]: target["filename"] for target in read("targets")}
    needed = (target for test in read("tests") if test["name"] in names for target in test["depends"])
    return sorted({os.path.relpath(name, build) for target in needed for name in files.get(target, ())})


def results_in(log):
    """The results of a log by the name of their test. After a kill, the last line may be incomplete."""
    lines = log.read_text(errors="replace").split("\n")[:-1] if log.exists() else []
    return {bare(result["name"]): result for result in map(json.loads, lines)}


def write_results(log, results):
    draft = log.with_suffix(".new")
    draft.write_text("".join(json.dumps(result) + "\n" for result in results))
    draft.rename(log)


def run_meson(options, names, log):
    """Prints a line for each test that ends. Meson's own time limit would lose the output of a test that hangs."""
    command = ["timeout", "--foreground", "--kill-after=30", str(options.stage_seconds),
               *meson_test(options, "--logbase", log.stem.removesuffix("-timeout"), "--wrapper", f"timeout --kill-after=10 {options.test_seconds}", *names)]
    with subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                          errors="replace") as meson:
        for line in meson.stdout:
            if re.match(r" *\d+/\d+ |ERROR|Traceback", line):
                print(line, end="", flush=True)


def run(options, names):
    logs = options.build / "meson-logs"
    attempt = logs / f"attempt-{options.resume}-timeout.json"  # Meson adds the name of the wrapper
    passed = logs / f"passed-{options.resume}.json"
    results = {}
    if options.resume:
        results = {name: result for name, result in (results_in(passed) | results_in(attempt)).items() if result["result"] == "OK"}
        write_results(passed, results.values())
    attempt.unlink(missing_ok=True)
    left = [name for name in names if name not in results]
    if len(left) < len(names):
        print(f"spacelike: {len(names) - len(left)} test programs passed before, on the same commit", file=sys.stderr)
    if left:
        run_meson(options, left, attempt)
    results |= results_in(attempt)
    for result in results.values():
        if result["returncode"] == 124:
            result["stdout"] = f"{result.get('stdout', '')}\nBail out! it was stopped after {options.test_seconds} s\n"
    rows = [results[name] for name in names if name in results]
    if missing := [name for name in names if name not in results]:
        rows.append({"name": "the stage", "result": "INTERRUPT",
                     "duration": 0, "stdout": f"Bail out! it ended before {len(missing)} test programs had run, such as {missing[0]}"})
    write_results(logs / "spacelike.json", rows)


def main():
    parser = argparse.ArgumentParser(description=__doc__, allow_abbrev=False)
    parser.add_argument("build", type=lambda name: Path(name).resolve())
    parser.add_argument("--only", default="", help="a pattern for the names of tests")
    parser.add_argument("--resume", default="", metavar="COMMIT", help="leaves out the tests that have passed on this commit")
    parser.add_argument("--test-seconds", type=int, default=600)
    parser.add_argument("--stage-seconds", type=int, default=1800)
    parser.add_argument("--targets", action="store_true", help="only prints what has to be built")
    parser.add_argument("--names", action="store_true", help="only prints the names of the tests")
    options, choice = parser.parse_known_args()
    options.choice = choice
    names = chosen_names(options)
    if not names:
        return NO_MATCH
    if options.targets:
        print(*targets(options.build, names), sep="\n")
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

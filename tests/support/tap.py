"""Prints TAP for tests written in Python: case() for each case, then finish()."""

import difflib
import functools
import json
import os
import sys
from pathlib import Path


# The models that a build of the core has, and the products whose default model is none of them.
CORE_MODELS = {"feed", "leader", "log", "memory", "paxos", "pubsub", "queue", "quorum", "raft"}
EXTENSION_PRODUCTS = {"couchdb", "debezium", "elb", "envoy", "haproxy", "innodb", "leveldb", "memcached", "neo4j", "nginx", "redlock",
                      "rocksdb", "serf", "snowflake", "stripe", "varnish", "vitess", "zookeeper"}


@functools.cache
def build_info(program, part):
    """A part of what Meson says about the build of a program, such as "targets". None if the program is in no build folder."""
    for folder in Path(program).resolve().parents:
        path = folder / f"meson-info/intro-{part}.json"
        if path.exists():
            return json.loads(path.read_text())
    return None


def is_of_core(program):
    """Whether a program belongs to a build without extensions."""
    return any(option["name"] == "extensions" and not option["value"] for option in build_info(program, "buildoptions") or ())


IS_CORE = len(sys.argv) > 1 and is_of_core(sys.argv[1])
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


def has_extensions(name):
    """A condition for cases that need an extension. In a build of the core, it reports them as one skipped case."""
    if IS_CORE:
        skip(name, "it needs an extension")
    return not IS_CORE


def has_models(name, *models):
    """A condition for cases that run these models. If the build lacks one, it reports them as one skipped case."""
    if not CORE_MODELS.issuperset(models) and not has_extensions(name):
        return False
    if "libraft" in models and lacks_libraft(sys.argv[1]):
        skip(name, "it needs the library libraft")
        return False
    return True


def has_product(name, product):
    """The same for cases that run a product with its default model."""
    return product not in EXTENSION_PRODUCTS or has_extensions(name)


def end_in_core(name):
    """For a script whose remaining cases all need an extension."""
    if not has_extensions(name):
        finish()
        sys.exit()


def has_all_sources(name):
    """A condition for a case that reads the folders named ext. If they have been deleted, it reports the case as skipped."""
    is_whole = (Path(__file__).resolve().parents[2] / "sim/ext").exists()
    if not is_whole:
        skip(name, "the folders named ext are missing")
    return is_whole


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
    """Whether the program was built without the optional library libraft. Meson does not list it among the dependencies."""
    targets = build_info(program, "targets")
    return targets is not None and not any(source.endswith("models/ext/libraft/library.c") for target in targets
                                           for part in target["target_sources"] for source in part.get("sources", ()))


def lacks_dependency(program, *names):
    """Whether the build of the program did not find, or did not look for, one of these libraries."""
    found = build_info(program, "dependencies")
    return found is not None and not {it["name"] for it in found}.issuperset(names)


def lacks_window(program):
    """Whether the program was built without the optional library SDL2."""
    return lacks_dependency(program, "sdl2")


def lacks_images(program):
    """Whether the program was built without libarchive or Nettle, which container images need."""
    return lacks_dependency(program, "libarchive", "nettle")


def is_sanitized(program):
    """Whether the build of a program has sanitizers: they report crashes in their own way."""
    options = json.loads((Path(program).resolve().parents[2] / "meson-info" / "intro-buildoptions.json").read_text())
    return any(option["name"] == "b_sanitize" and option["value"] != "none" for option in options)

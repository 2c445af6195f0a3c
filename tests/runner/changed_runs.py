"""Says for `tests/run --rewrite` how many stored runs have changed, and in which models.

usage: changed_runs.py FILE            notes the stored runs in FILE, before the tests
       changed_runs.py FILE SPACELIKE  compares the stored runs with those in FILE"""

import json
import re
import subprocess
import sys
from collections import Counter
from pathlib import Path

# Files with a block "==== NAME" for each run, and the folder of its scenario.
BLOCKS = {"summaries.txt": "tests/data/runs", "futures.txt": "tests/data/runs", "bugs.txt": "results/bugs"}
DRAWN = "hunt "  # starts the name of a run that a hunt has drawn; the model follows


def text_of(path):
    return Path(path).read_text(encoding="utf-8") if Path(path).exists() else ""


def stored_runs():
    """What is stored of each run, by its name. The name starts with the path of its scenario, or with DRAWN."""
    runs = dict(line.rsplit(maxsplit=1) for line in text_of("tests/data/runs/hashes.txt").splitlines())
    for file, folder in BLOCKS.items():
        for block in re.split(r"^==== ", text_of(f"tests/data/runs/{file}"), flags=re.M)[1:]:
            title, _, text = block.partition("\n")
            runs[f"{folder}/{title}"] = runs.get(f"{folder}/{title}", "") + text.strip()
    for line in text_of("tests/data/drawn/results.txt").splitlines():
        for seed, result in re.findall(r"run (\d+): ([^,]*)", line):
            runs[f"{DRAWN}{line.partition(':')[0]} {seed}"] = result
    return runs


def systems_of(path):
    """The model or product of each system in a scenario, and in those that it extends."""
    text = text_of(path) or "{}"
    for not_json in (r"//[^\n]*|/\*.*?\*/", r",(?=\s*[]}])"):  # comments, and commas before a closing bracket
        text = re.sub(rf'("(?:\\.|[^"\\])*")|{not_json}', lambda match: match[1] or "", text, flags=re.S)
    scenario = json.loads(text)
    systems = systems_of(path.parent / scenario["extends"]) if "extends" in scenario else {}
    for name, system in scenario.get("systems", {}).items():
        systems[name] = system and (system.get("model") or system.get("like") or systems.get(name))
    return systems


def summary(before, after, program):
    changed = [name for name in after if before.get(name, after[name]) != after[name]]
    others = [f"{len(names)} {word}" for names, word in ((after.keys() - before.keys(), "new"), (before.keys() - after.keys(), "removed")) if names]
    head = f"{len(changed)} of {len(before)} stored runs changed" + (f" ({', '.join(others)})" if others else "")
    if not changed:
        return head
    products = ""
    if Path(program).exists():  # with --only, it need not have been built
        products = subprocess.run([program, "explain", "products"], capture_output=True, text=True, check=False).stdout
    model_of = dict(re.findall(r"^  (\S+) +(\w+);", products, re.M))
    counts = Counter()
    for name in changed:
        used = [name.split()[1]] if name.startswith(DRAWN) else systems_of(Path(name.split()[0])).values()
        counts.update({model_of.get(model, model) for model in used if model})
    by_model = ", ".join(f"{model} {count}" for model, count in sorted(counts.items(), key=lambda one: (-one[1], one[0])))
    return f"{head}; by the models that they use: {by_model}"


if __name__ == "__main__":
    if len(sys.argv) == 2:
        Path(sys.argv[1]).write_text(json.dumps(stored_runs()), encoding="utf-8")
    else:
        print(summary(json.loads(text_of(sys.argv[1])), stored_runs(), sys.argv[2]))

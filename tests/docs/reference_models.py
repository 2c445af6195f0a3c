"""The generated sections of the models' pages. What all models have in common stands once, in models/README.md."""

import json
import re
from functools import cache

from explained import escaped, listed, model_and_key, paragraphs, printed, rows_of, sentence, series, table

GROUPS = {"a main model": "The main models", "another protocol": "Other protocols",
          "a part of a design": "Parts of a design", "a pattern": "Patterns of applications"}
# The page of a variant lists only how it differs from this model.
VARIANTS = {"pubsub": "queue"}
USUAL_FAULTS = ("partition crash restart pause kill-process stop-process refuse slow-node torn-write slow-disk stall-disk full-disk "
                "clock-jump clock-drift degrade drop-messages").split()
# The section "Common names of parameters" says this for all models.
COMMON_RULES = re.compile("(?:^|: )(?:one duration means from that to twice as long|of two durations, the shorter counts"
                          "|one more, because it counts the first node too)$")
LEAST_SHARED_WORDS = 16  # shorter texts are repeated, because that is easier to read than a reference
# Types that a parameter's range, choices or default already show, and the usual ranges, which models/README.md gives.
EVIDENT_TYPES = re.compile("^(?:whole number: |duration: |size: |choice; |true or false; )(?:1us to 3600s; )?|(?<=^share): 0 to 1(?=;)")
# The paragraphs of `explain` that these sections cover. Any other one is printed as it is.
COVERED = ("Parameters", "Other parameters", "Messages", "Timers", "Records on disk", "Metrics", "Claims", "What breaks the guarantees", "Operations",
           "Other systems that it calls", "This model has a leader", "This model has no leader", "It guarantees nothing")


@cache
def facts(name):
    return json.loads(printed("explain", name, "--json"))


def rows(name, title):
    lines = next((lines for words, lines in paragraphs(model_and_key(name)[0]) if words.startswith(title)), [])
    return {term: [escaped(line) for line in lines] for term, lines in rows_of(lines).items()}


def own_table(name, title, found):
    """The rows as a table; for a variant, only those that differ. `found` gives a model's rows."""
    if name not in VARIANTS:
        return [table(found(name))]
    base = VARIANTS[name]
    theirs = {term.replace(f"{base}.", f"{name}."): lines for term, lines in found(base).items()}
    own = {term: lines for term, lines in found(name).items() if theirs.get(term) != lines}
    lacking = [term for term in theirs if term not in found(name)]
    words = f"It has [the {title} of `{base}`]({base}.md#{title})"
    words += f", with the prefix `{name}.`" if any(term.startswith(f"{name}.") for term in theirs) else ""
    words += f", except {series(lacking)}." if lacking else "."
    return [words + (" These are new or differ:" if own else ""), table(own)]


def parameter_rows(name):
    return rows(name, "Parameters") | rows(name, "Other parameters")


def choices_in(lines):
    return tuple(line for line in lines if line.startswith("- "))


@cache
def first_with_choices():
    """For each list of choices, the first model and parameter that has it."""
    found = {}
    for name in sorted(name for kind in GROUPS for name in listed(kind) if name not in VARIANTS):
        for term, lines in parameter_rows(name).items():
            found.setdefault(choices_in(lines), (name, term))
    return found


def parameters(name):
    found = {}
    for term, lines in parameter_rows(name).items():
        choices = choices_in(lines)
        model, first = first_with_choices().get(choices, (name, term))
        if choices and (model, first) not in ((name, term), (VARIANTS.get(name), term)):
            where = "" if model == name else f" in [`{model}`]({model}.md#parameters)"
            lines = [line for line in lines if line not in choices] + [f"The choices are those of `{first}`{where}."]
        lines = [re.sub(r"^also (\w+)$", r"also [\1](README.md#common-names-of-parameters)", COMMON_RULES.sub("", line)) for line in lines]
        lines = [EVIDENT_TYPES.sub("", line) for line in lines]
        found[term] = [line.replace("distribution (spacelike explain distribution)", "[distribution](../keys.md#distribution)")
                       for line in lines if line]
    assert set(found) == {it["name"] for it in facts(name)["parameters"]}, name
    found.pop("bug", None)
    return found


def bugs(name):
    for bug in (parameter for parameter in facts(name)["parameters"] if parameter["name"] == "bug"):
        assert bug["default"] == "none", name
        yield "## Values of `bug`"
        yield "\n".join(f"- `{choice['name']}`: {escaped(choice['meaning'])}" for choice in bug["choices"] if choice["name"] != "none")


def faults_in_words(faults):
    if faults == ["*"]:
        return "all faults"
    lacking = [fault for fault in USUAL_FAULTS if fault not in faults]
    further = [fault for fault in faults if fault not in USUAL_FAULTS]
    if len(lacking) + len(further) >= len(faults):
        return series(faults)
    words = "[the usual faults](README.md#the-usual-faults)" + (f" except {series(lacking)}" if lacking else "")
    return words + (f", and under {series(further)}" if further else "")


def conditions(claim):
    """What voids the claim, apart from a deliberate bug, which voids all claims."""
    clauses = [clause.removeprefix("or ") for clause in (claim["unless"] or "").split("; ")]
    return tuple(clause for clause in clauses if clause not in ("", "bug is not none"))


def with_code(name, clause):
    """Marks parameters and their values as code, because many of them are also ordinary words."""
    family = next((pair for pair in VARIANTS.items() if name in pair), [name])  # they share their claims
    choices = {one["name"]: [choice["name"] for choice in one.get("choices") or []] for model in family for one in facts(model)["parameters"]}
    pieces, values = re.split(r"([\w-]+)", escaped(clause)), []
    for i in range(1, len(pieces), 2):
        word, before, after = pieces[i], "".join(pieces[:i]), "".join(pieces[i + 1:])
        is_set = re.match(r"(?:,? (?:or )?\w+){0,2}? (?:is|not|above|below|off)\b", after) and not re.search(r"\b(?:a|the|is) $", before)
        if word in values and re.search(r"(?:\b(?:is|not|or|nor|neither|of|below)|`,|` and) $", before) and not after.startswith((" of ", " is ")):
            pieces[i] = f"`{word}`"
        elif word in choices and ("_" in word or is_set):
            pieces[i], values = f"`{word}`", choices[word]
    return "".join(pieces)


def cases(name, clauses):
    """The end of a sentence, after "if"."""
    marked = [with_code(name, clause) for clause in clauses]
    if len(marked) <= 2:
        return f" {', or if '.join(marked)}."
    return ":" + ";".join(f"\n  - {clause}" for clause in marked[:-1]) + f"; or\n  - {marked[-1]}."


def guarantees(name, checks_by_conditions):
    """A sentence for each group of checks. Where its conditions include all those of an earlier check, it names that check."""
    for clauses, checks in sorted(checks_by_conditions.items(), key=lambda item: len(item[0])):
        included = max((other for other in checks_by_conditions if set(other) < set(clauses)), key=len, default=())
        if not clauses:
            yield f"- {series(checks)} always hold{'s' if len(checks) == 1 else ''}."
        elif len(" ".join(included).split()) < LEAST_SHARED_WORDS:
            yield f"- {series(checks)} can fail only if{cases(name, clauses)}"
        else:
            further = cases(name, [one for one in clauses if one not in included])
            yield f"- {series(checks)} can fail for the same reasons as `{checks_by_conditions[included][0]}`, and also if{further}"


def changed(name, settings):
    """The settings that differ from the model's defaults."""
    defaults = {f"{one['name']}={one['default']}" for one in facts(name)["parameters"]}
    return [setting for setting in settings or [] if setting.replace('"', "") not in defaults]


def claims(name):
    groups = {}
    for claim in facts(name)["claims"]:
        groups.setdefault(faults_in_words(claim["faults"]), {}).setdefault(conditions(claim), []).append(claim["check"])
    yield "## Claims"
    if not groups:
        yield "The model guarantees nothing."
    for faults, checks in groups.items():
        if name == "program":
            yield (f"The model guarantees nothing about your program. If you set `survives` to `partitions`, hunts use only {faults}. "
                   f"They then demand those of these checks that fit the workload: {series(sum(checks.values(), []))}.")
        else:
            yield from [f"Under {faults}:", "\n".join(guarantees(name, checks))]
    lines = []
    for boundary in facts(name)["boundaries"]:
        causes = [f"`{' '.join(words)}`" for words in (boundary["faults"], changed(name, boundary["params"])) if words]
        lines.append(f"- `{boundary['check']}` breaks with {' and '.join(causes) or 'the defaults'}. {escaped(boundary['why'])}")
    if lines:
        yield from ["## What breaks the guarantees", "\n".join(lines)]


def calls(name):
    model = facts(name)
    yield "## Operations"
    yield f"The model serves {series(model['operations'])}. It has {'a' if model['has_leader'] else 'no'} leader."
    if model["uses"]:
        yield "It calls these systems, which [`uses`](../calls.md) names:"
        yield "\n".join(f"- {'any name' if use['name'] == '*' else series([use['name']])}{' (optional)' * use['is_optional']}: "
                        + escaped(use["meaning"]) for use in model["uses"])


def insides(name):
    if facts(name)["messages"]:
        yield "## Messages"
        if name in listed("a main model") + listed("another protocol"):
            yield table(rows(name, "Messages"))
        else:
            yield f"`spacelike explain {name}` describes {series(rows(name, 'Messages'))}."
    named = [f"{what}: {', '.join(f'`{one}`' for one in facts(name)[key])}."
             for key, what in (("timers", "Timers"), ("records", "Records on disk")) if facts(name)[key]]
    yield " ".join(named)


def page(name):
    lines = model_and_key(name)[0]
    for words, below in paragraphs(lines[lines.index(""):]):
        assert words.startswith(COVERED) or not below, f"{name}: the manual has no section for {words}"
        yield "" if words.startswith(COVERED) else escaped(sentence(words))
    yield "## Parameters"
    yield from own_table(name, "parameters", parameters)
    base = VARIANTS.get(name)
    if base and [*bugs(name), *claims(name)] == [*bugs(base), *claims(base)]:
        yield f"Its values of `bug`, its claims and what breaks them are [those of `{base}`]({base}.md#values-of-bug)."
    else:
        yield from [*bugs(name), *claims(name)]
    if rows(name, "Metrics"):
        yield "## Metrics"
        yield from own_table(name, "metrics", lambda model: rows(model, "Metrics"))
    yield from [*calls(name), *insides(name)]


def pattern_page(name):
    names = series([one["name"] for one in facts(name)["parameters"] if one["name"] != "bug"])
    yield "## Parameters"
    yield f"`spacelike explain {name}` describes {names}. It also lists the model's claims, bugs, metrics and messages."


def sections():
    """The blocks of each page."""
    pages = {"models/README.md": []}
    for kind, heading in GROUPS.items():
        names = sorted(listed(kind))
        lines = [f"| [{name}]({name}.md) | {escaped(facts(name)['summary'])} |" for name in names]
        pages["models/README.md"] += [f"## {heading}", "\n".join(["| model | what it is |", "|---|---|", *lines])]
        pages |= {f"models/{name}.md": list(pattern_page(name) if kind == "a pattern" else page(name)) for name in names}
    pages["models/README.md"] += ["## The usual faults", f"Most claims cover these [faults](../faults.md): {series(USUAL_FAULTS)}.",
                                  "A full disk may halt a node until it is restarted. Claims about progress do not cover halted nodes."]
    return pages

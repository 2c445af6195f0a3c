"""The generated sections of products.md: a list of all products, and the defaults of those that have some."""

import re

from explained import escaped, explained, listed, paragraphs, printed

# The paragraphs of `explain` that the top of the page replaces for all products.
GENERAL = ("These parameters stay off", "These parameters have no effect", "Measured: this entry has not been compared", "Regions: ")
OPERATIONS = ("Graceful stop", "Crash and restart", "Lost disk", "Join", "Stalled disk", "Long absence", "Clients")
# How the page words the other lists of parameters.
LISTS = {"These parameters depend on your setup": "You choose",
         "These parameters match no setting of the product": "The product has no setting for",
         "These parameters keep the model's defaults, because no source gives the product's values": "No source gives the product's"}


def products():
    """The names of each product. Those with the same description count as one."""
    names, any_name = {}, rf"\b({'|'.join(listed('a product'))})\b"
    for name in listed("a product"):
        names.setdefault(" ".join(re.sub(any_name, "", printed("explain", name)).split()), []).append(name)
    return sorted(names.values())


def closest(name):
    """The product's models, each with a link to its page and to an example."""
    words, commands = paragraphs(explained(name))[0]
    scenarios = re.findall(r"spacelike run (\S+)", "\n".join(commands))
    models = words.partition(": the closest model is ")[2].removesuffix(".").split("; or ")
    return "; or ".join(re.sub(r"^\w+", r"[`\g<0>`](models/\g<0>.md)", escaped(model)) + f" ([example](../../{scenario}))"
                        for model, scenario in zip(models, scenarios, strict=True))


def system(lines):
    """What `like` stands for, apart from the parameters."""
    model, keys = re.match(r'  "[\w-]+": \{"model": "(\w+)", (.*?), "params": \{', " ".join(lines).replace(",    ", ", ")).groups()
    return f"`like` gives the model `{model}`, `{keys}`, and these parameters:"


def defaults(name):
    settings = iter(re.findall(r"^Defaults of .*?:\n\n(.*?)\n\n", printed("explain", name), re.MULTILINE | re.DOTALL))
    others = iter(re.findall(r"^Other settings:\n\n(.*?)\n\n", printed("explain", name), re.MULTILINE | re.DOTALL))
    formulas = iter(re.findall(r"^Any other value x:\n\n(.*?)\n\n", printed("explain", name), re.MULTILINE | re.DOTALL))
    for words, lines in paragraphs(explained(name))[1:]:
        label, _, rest = words.partition(": ")
        if words.endswith(" stands for:"):
            yield from [system(lines), "```text\n" + re.sub(r"(?m)^  ", "", next(settings)) + "\n```"]
        elif words == "Other settings:":
            yield from [words, "```text\n" + re.sub(r"(?m)^  ", "", next(others)) + "\n```"]
        elif words == "Any other value x:":
            yield from [words, "```text\n" + re.sub(r"(?m)^  ", "", next(formulas)) + "\n```"]
        elif label in LISTS:
            yield f"- {LISTS[label]} " + re.sub(r"\w+", r"`\g<0>`", rest)
        elif not words.startswith(("Defaults of ", "A database behind a cache", *GENERAL)):
            assert label in ("Nodes", "Driver", "Filled in", "Other names", "Not modelled", "Measured", "Source", *OPERATIONS), words
            yield f"- {escaped(words)}"


def sections():
    """The blocks of the page."""
    alike, blocks = {}, []
    for names in products():
        title, section = ", ".join(names), "\n\n".join(defaults(names[0]))
        alike.setdefault(closest(names[0]), []).append(f"[{title}](#{'-'.join(names)})" if section else title)
        blocks += [f"## {title}", re.sub(r"(?m)^(- .*)\n(?=\n- )", r"\1", section)] if section else []
    rows = ["| product | closest model |", "|---|---|", *(f"| {', '.join(titles)} | {models} |" for models, titles in alike.items())]
    return {"products.md": ["## All products", "\n".join(rows), *blocks]}

"""Reads what `spacelike explain` prints, and has the pieces of Markdown that all generated pages use.
The program is the first argument of the script."""

import contextlib
import os
import pty
import re
import subprocess
import sys
import termios
import tty
from functools import cache
from pathlib import Path

PROGRAM = Path(sys.argv[1]).resolve()
COLUMN = 24  # where `explain` begins the description of a term


def printed(*arguments):
    return subprocess.run([PROGRAM, *arguments], capture_output=True, text=True, check=True).stdout


@cache
def explained(*topic):
    """The lines of `explain` on a terminal so wide that no line is wrapped."""
    ours, theirs = pty.openpty()
    tty.setraw(theirs)
    termios.tcsetwinsize(theirs, (24, 30000))
    with subprocess.Popen([PROGRAM, "explain", *topic], stdout=theirs, env={**os.environ, "TERM": "xterm", "NO_COLOR": "1"}) as process:
        os.close(theirs)
        output = b""
        with contextlib.suppress(OSError):  # Linux reports the end as an error
            while more := os.read(ours, 65536):
                output += more
    os.close(ours)
    assert process.returncode == 0, topic
    return output.decode().splitlines()


def listed(kind):
    """The names that `explain` lists for a kind, such as "a product"."""
    return next(line[COLUMN:].split(", ") for line in explained() if line.startswith(f"  {kind}  "))


def model_and_key(name):
    """What `explain` says about the model, and about the part of a scenario. Some names, such as "queue", are both."""
    lines = explained(name)
    end = next((at + 1 for at, line in enumerate(lines) if re.match("This model has (a|no) leader", line)), 0)
    return lines[:end], lines[end + 1:] if end else lines


def paragraphs(lines):
    """Each line without an indent, with the indented lines that follow it."""
    found = []
    for line in filter(None, lines):
        if line.startswith(" "):
            found[-1][1].append(line)
        else:
            found.append((line, []))
    return found


def rows_of(lines):
    """The lines that describe each term."""
    rows = {}
    for line in lines:
        if re.match(r"  \S", line):
            term, _, line = line.strip().partition("  ")
            rows[term] = []
        if line:
            rows[term].append(line.strip())
    return rows


def escaped(words):
    """Markdown that shows the words as they are."""
    return re.sub(r"[\\|*<]|\](?=\()", r"\\\g<0>", words)


def sentence(words):
    return words[0].upper() + words[1:] + ("" if words.endswith((".", ":")) else ".")


def series(names):
    """`a`, `b` and `c`"""
    *most, last = (f"`{name}`" for name in names)
    return f"{', '.join(most)} and {last}" if most else last


def table(rows, heading="name | meaning"):
    """The lines of `rows` are Markdown. Terms with the same description share a row."""
    terms = {}
    for term, lines in rows.items():
        terms.setdefault("<br>".join(lines), []).append(f"`{term}`")
    lines = [f"| {', '.join(same)} | {meaning} |" for meaning, same in terms.items()]
    return "\n".join([f"| {heading} |", "|---|---|", *lines]) if rows else ""

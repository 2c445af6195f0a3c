"""Inserts a switch for each mistake into the sources. Line numbers stay as they were."""

from __future__ import annotations

from collections.abc import Iterable
from pathlib import Path

from mistakes import Mistake
from syntax import functions_of

HEADER = r"""/* MUTANT_ON lists the mistakes that are switched on. MUTANT_MARKS names a file that gets two bytes a mistake:
 * whether its code ran, and whether the mistake changes a value there. */
#ifndef MUTANT_H
#define MUTANT_H
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

enum { MUTANT_COUNT = @COUNT@ };
/* Weak: a program has one copy, whichever of its sources have switches. */
__attribute__((weak)) unsigned char mutant_on[MUTANT_COUNT];
__attribute__((weak)) unsigned char mutant_no_file[MUTANT_COUNT * 2];
__attribute__((weak)) unsigned char *mutant_marks;

static __attribute__((constructor, unused)) void mutant_begin(void) {
    if (mutant_marks != NULL) {
        return;
    }
    mutant_marks = mutant_no_file;
    const char *list = getenv("MUTANT_ON"), *name = getenv("MUTANT_MARKS");
    while (list != NULL && *list != '\0') {
        char *end;
        unsigned long number = strtoul(list, &end, 10);
        if (number < MUTANT_COUNT) {
            mutant_on[number] = 1;
        }
        list = *end == ',' ? end + 1 : "";
    }
    int file = name != NULL ? open(name, O_RDWR | O_CLOEXEC) : -1;
    if (file >= 0) {
        void *map = mmap(NULL, sizeof mutant_no_file, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
        mutant_marks = map != MAP_FAILED ? (unsigned char *)map : mutant_no_file;
        close(file);
    }
}

/* Whether a mistake is switched on. */
static inline _Bool mutant(int number, _Bool differs) {
    if (!mutant_marks[number * 2]) {
        mutant_marks[number * 2] = 1;
    }
    if (differs && !mutant_marks[number * 2 + 1]) {
        mutant_marks[number * 2 + 1] = 1;
    }
    return mutant_on[number];
}

static inline _Bool mutant_forced(int number, _Bool value, _Bool forced) {
    return mutant(number, value != forced) ? forced : value;
}

static inline _Bool mutant_undoes(int number, const void *old, const void *new_value, size_t size) {
    return mutant(number, memcmp(old, new_value, size) != 0);
}
#endif
"""


def write_header(path: Path, count: int) -> None:
    path.write_text(HEADER.replace("@COUNT@", str(max(count, 1))), encoding="utf-8")


def plant(text: str, mistakes: Iterable[tuple[int, Mistake]]) -> str:
    """The source with a switch for each of its numbered mistakes. It includes mutant.h without a path, so that ccache
    recognises it in another copy."""
    numbered = sorted(mistakes, key=lambda one: (one[1].start, -one[1].end, one[1].opening[0] != "{", one[0]))
    if not numbered:
        return text
    pieces = []
    for rank, (number, mistake) in enumerate(numbered):  # from the outermost to the innermost
        pieces.append((mistake.start, 1, rank, mistake.opening.replace("@", str(number))))
        pieces.append((mistake.end, 0, -rank, mistake.closing.replace("@", str(number))))
    # The header goes before the first function with a switch, after the macros that configure the source's own
    # includes.
    first = max(function.start for function in functions_of(text) if function.start <= numbered[0][1].start)
    line_start = text.rfind("\n", 0, first) + 1
    line = text.count("\n", 0, line_start) + 1
    pieces.append((line_start, 0, 0, f'#include "mutant.h"\n#line {line}\n'))
    done, at = [], 0
    for offset, _, _, piece in sorted(pieces):
        done += [text[at:offset], piece]
        at = offset
    return "".join([*done, text[at:]])

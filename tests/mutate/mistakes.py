"""Finds the places in a C source where people make small mistakes.

A mistake is text around a piece of the source, so one build can hold all of them: `a < b` becomes
`(mutant(17, (a) == (b)) ? (a <= b) : (a < b))`. The second argument says whether the mistake makes a difference here and now.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass

from syntax import TOKEN, Expression, Function, Span, functions_of

NEIGHBOURS = {"<": "<=", "<=": "<", ">": ">=", ">=": ">"}
OPPOSITES = {"==": "!=", "!=": "=="}
SUMS = {"+": "-", "-": "+", "+=": "-=", "-=": "+="}
LARGEST_WRONG = 16  # people rarely get a larger constant wrong by one
# Matches the text before the divisor of a midpoint. A binary search finds the same result if it divides by 3.
MIDDLE = re.compile(r"= (\w+) \+ \(\w+ - \1\) / $")
EXTREME = re.compile(r"(^|_|\bf)(min|max)(?=_|$)")
# If a call to one of these functions is omitted, only a sanitizer notices.
ENDINGS = re.compile(r"(^|_)(free|close|destroy|finalize)$")
# Calls whose arguments stay as they are: assertions, and allocations, where only a sanitizer notices a wrong size.
LEFT_ALONE = re.compile("assert|alloc|^memory_")


@dataclass(frozen=True)
class Mistake:
    file: str
    function: str
    line: int
    kind: str
    before: str  # the source lines without and with the mistake
    after: str
    # The text between these offsets is wrapped in `opening` and `closing`, in which `@` stands for the mistake's
    # number.
    start: int
    end: int
    opening: str
    closing: str

    def key(self) -> tuple[str, str, str, str]:
        """Identifies the mistake even if its line number changes."""
        return self.file, self.function, self.before, self.after


def flat(text: str) -> str:
    """On one line, without comments."""
    return re.sub(r"\s+", " ", TOKEN.sub(lambda match: " " if match.lastgroup == "skip" else match.group(), text)).strip()


def mistakes_of(file: str, text: str) -> Iterator[tuple[Function, list[Mistake]]]:
    for function in functions_of(text):
        yield function, Finder(file, text, function).find()


class Finder:
    def __init__(self, file: str, text: str, function: Function) -> None:
        self.file, self.text, self.function = file, text, function
        self.types = {name: kind for kind, name, _ in function.variables}
        self.found: list[Mistake] = []

    def find(self) -> list[Mistake]:
        for role, root in self.function.roots:
            if role == "condition":
                self.judge_condition(root)
            if role == "statement":
                self.forget(root)
            self.visit(root)
        return self.found

    def code(self, node: Expression) -> str:
        return flat(self.text[node.start:node.end])

    # The forms of switches

    def add(self, kind: str, node: Expression, opening: str, closing: str, new: str, cut: Span | None = None) -> None:
        """Adds a mistake. In the text shown to the user, `new` replaces the node, or the span `cut` if given."""
        start, end = cut or (node.start, node.end)
        first = self.text.rfind("\n", 0, start) + 1
        last = self.text.find("\n", end)
        before, after = flat(self.text[first:last]), flat(self.text[first:start] + new + self.text[end:last])
        line = self.text.count("\n", 0, start) + 1
        self.found.append(Mistake(self.file, self.function.name, line, kind, before, after,
                                  node.start, node.end, opening, closing))

    def replace(self, kind: str, node: Expression, new: str, differs: str = "1", *compared: Expression) -> None:
        """`differs` evaluates the expressions `compared` once more, so it is left out if that would change anything."""
        if any(one.has_effects() for one in compared):
            differs = "1"
        self.add(kind, node, f"(mutant(@, {differs}) ? ({new}) : (", "))", new)

    def force(self, kind: str, node: Expression, value: bool, new: str, cut: Span | None = None) -> None:
        self.add(kind, node, "mutant_forced(@, (", f"), {int(value)})", new, cut)

    # Mistakes of statements and conditions

    def forget(self, node: Expression) -> None:
        cut = (node.start, self.text.index(";", node.end) + 1)
        if node.kind == "assign" and not any(part.has_effects() for part in node.parts):
            place = self.code(node.parts[0])
            self.add("forgotten assignment", node, f"{{ __typeof__({place}) mutant_old = ({place}); ",
                     f"; if (mutant_undoes(@, &mutant_old, &({place}), sizeof mutant_old)) {{ {place} = mutant_old; }} }}", "", cut)
        elif node.kind in ("assign", "postfix") or node.sign in ("++", "--"):
            self.add("forgotten assignment", node, "{ if (!mutant(@, 1)) { ", "; } }", "", cut)
        elif node.kind == "call" and not ENDINGS.search(self.code(node.parts[0])) and not self.is_left_alone(node):
            self.add("forgotten call", node, "{ if (!mutant(@, 1)) { ", "; } }", "", cut)

    def judge_condition(self, node: Expression) -> None:
        self.force("condition never true", node, False, "false")
        self.force("condition always true", node, True, "true")
        if node.kind in ("name", "call", "member", "index"):
            self.replace("condition negated", node, "!" + self.code(node))

    # Mistakes of expressions

    def visit(self, node: Expression, is_value: bool = True) -> None:
        """An expression that is assigned to, or whose address is taken, does not count as a value."""
        if self.is_left_alone(node) or (node.kind == "list" and self.code(node) == "{0}"):
            return
        rule = getattr(self, "judge_" + node.kind, None)
        if rule and (is_value or node.kind != "name"):
            rule(node)
        for place, part in enumerate(node.parts):
            if node.kind == "call" and place == 0:
                continue
            is_place = (node.kind in ("assign", "postfix") and place == 0) or node.sign in ("&", "++", "--") and node.kind == "unary"
            passes_on = node.kind == "group" or node.sign == "."
            self.visit(part, is_value if passes_on else not is_place)

    def is_left_alone(self, node: Expression) -> bool:
        return node.kind == "call" and LEFT_ALONE.search(self.code(node.parts[0])) is not None

    def judge_binary(self, node: Expression) -> None:
        left, right = node.parts
        one, other = self.code(left), self.code(right)
        if node.sign in ("&&", "||"):
            is_and = node.sign == "&&"
            self.force("forgotten condition", right, is_and, "", (left.end, right.end))
            if left.sign != node.sign:  # otherwise its operands are judged separately
                self.force("forgotten condition", left, is_and, "", (left.start, right.start))
        elif node.sign in NEIGHBOURS and not self.are_known_to_differ(one, other, node):
            self.replace("wrong boundary", node, f"{one} {NEIGHBOURS[node.sign]} {other}", f"({one}) == ({other})", left, right)
        elif node.sign in OPPOSITES:
            self.replace("condition negated", node, f"{one} {OPPOSITES[node.sign]} {other}")
        elif node.sign in SUMS:
            self.replace("wrong sign", node, f"{one} {SUMS[node.sign]} {other}", f"({other}) != 0", right)

    def judge_assign(self, node: Expression) -> None:
        if node.sign in SUMS:
            left, right = node.parts
            other = self.code(right)
            self.replace("wrong sign", node, f"{self.code(left)} {SUMS[node.sign]} {other}", f"({other}) != 0", right)

    def judge_unary(self, node: Expression) -> None:
        if node.sign == "!":
            self.replace("condition negated", node, self.code(node.parts[0]))

    def judge_ternary(self, node: Expression) -> None:
        test, yes, no = node.parts
        if test.sign in NEIGHBOURS and {self.code(part) for part in test.parts} == {self.code(yes), self.code(no)}:
            self.replace("minimum for maximum", node, f"{self.code(test)} ? {self.code(no)} : {self.code(yes)}",
                         f"({self.code(yes)}) != ({self.code(no)})", yes, no)
            test.kind = "comparison"  # the boundary does not matter, because either of two equal values is right
        else:
            self.judge_condition(test)

    def judge_number(self, node: Expression) -> None:
        number, suffix = re.fullmatch(r"(\d*)(.*)", node.sign).groups()
        if number and suffix.strip("uUlL") == "" and int(number) <= LARGEST_WRONG and str(int(number)) == number:
            wrong_ones = {int(number) + 1, abs(int(number) - 1)}
            if self.is_order(node):
                wrong_ones.discard(2)
            if MIDDLE.search(self.text[:node.start]):
                wrong_ones.discard(3)
            for wrong in sorted(wrong_ones):
                self.replace("wrong constant", node, f"{wrong}{suffix}")

    def are_known_to_differ(self, one: str, other: str, node: Expression) -> bool:
        before = flat(self.text[self.function.start:node.start])
        return before.endswith((f"if ({one} != {other}) {{ return", f"if ({one} != {other}) {{ return ("))

    def is_order(self, node: Expression) -> bool:
        """Whether this is the result of a comparison for qsort or bsearch, of which only the sign counts."""
        is_comparison = [kind for kind, _, _ in self.function.variables[:2]] == ["const void *"] * 2
        return is_comparison and node.sign == "1" and re.search(r"(return|[?:])\s*-?$", self.text[:node.start]) is not None

    def judge_name(self, node: Expression) -> None:
        if node.sign in ("true", "false"):
            self.replace("wrong constant", node, "false" if node.sign == "true" else "true")
            return
        kind = self.types.get(node.sign)
        if kind is None or ("struct" in kind and "*" not in kind):
            return
        before = [name for its, name, at in self.function.variables if its == kind and at < node.start and name != node.sign]
        earlier = [(name, at) for _, name, at in self.function.variables if at < node.start]
        if earlier and re.fullmatch(r"\w+ = [^;]*", self.text[earlier[-1][1]:node.start]):
            before = [name for name in before if name != earlier[-1][0]]  # compilers warn of a variable in its own initializer
        for other in dict.fromkeys(before):
            self.replace("wrong variable", node, other, f"({node.sign}) != ({other})")

    def judge_index(self, node: Expression) -> None:
        index = node.parts[1]
        if index.kind != "number":
            self.replace("first element for another", index, "0", f"({self.code(index)}) != 0", index)

    def judge_call(self, node: Expression) -> None:
        name = self.code(node.parts[0])
        if EXTREME.search(name):
            other = EXTREME.sub(lambda match: match[1] + ("max" if match[2] == "min" else "min"), name)
            self.replace("minimum for maximum", node, other + self.text[node.parts[0].end:node.end])
        for place in range(1, len(node.parts) - 1):
            one, other = node.parts[place], node.parts[place + 1]
            if self.are_alike(one, other):
                words = [self.code(part) for part in node.parts[1:]]
                words[place - 1], words[place] = words[place], words[place - 1]
                self.replace("swapped arguments", node, f"{name}({', '.join(words)})",
                             f"({words[place]}) != ({words[place - 1]})", one, other)

    def are_alike(self, one: Expression, other: Expression) -> bool:
        """Whether two arguments are likely to have the same type."""
        if self.code(one) == self.code(other) or one.kind != other.kind:
            return False
        return one.kind == "member" or (one.kind == "name" and self.types.get(one.sign, "") == self.types.get(other.sign))

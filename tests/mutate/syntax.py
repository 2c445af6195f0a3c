"""A small parser of C: functions, their statements and expressions.

It knows no types and no preprocessor. A statement that it cannot read, such as a call of an unusual macro, is left out.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass, field

TOKEN = re.compile(
    r"""(?P<skip>\s+|//[^\n]*|/\*.*?\*/|^[ \t]*\#(?:\\\n|[^\n])*)
      |(?P<name>[A-Za-z_]\w*)
      |(?P<number>\.?\d(?:[eEpP][+-]|[\w.])*)
      |(?P<string>"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*')
      |(?P<sign><<=|>>=|\.\.\.|->|\+\+|--|&&|\|\||<<|>>|[-+*/%&|^=!<>]=|.)""",
    re.VERBOSE | re.DOTALL | re.MULTILINE)
BINARY = {sign: level for level, signs in enumerate(
    ["||", "&&", "|", "^", "&", "== !=", "< > <= >=", "<< >>", "+ -", "* / %"]) for sign in signs.split()}
ASSIGNMENTS = {"=", "+=", "-=", "*=", "/=", "%=", "&=", "|=", "^=", "<<=", ">>="}
TYPE_WORDS = {"const", "static", "struct", "union", "enum", "unsigned", "signed", "int", "char", "long", "short", "float",
              "double", "bool", "void", "volatile", "extern", "register"}
KEYWORDS = {"return", "else", "case", "goto", "sizeof", "if", "for", "while", "do", "switch", "default", "break", "continue",
            "typedef", "inline"} | TYPE_WORDS
Span = tuple[int, int]  # offsets of its start and end


@dataclass(frozen=True)
class Token:
    kind: str
    text: str
    start: int
    end: int


@dataclass
class Expression:
    """`kind` is name, number, constant, unary, postfix, binary, assign, ternary, call, index, member, cast, group or list."""

    kind: str
    start: int
    end: int
    sign: str = ""
    parts: list[Expression] = field(default_factory=list)

    def walk(self) -> Iterator[Expression]:
        yield self
        for part in self.parts:
            yield from part.walk()

    def has_effects(self) -> bool:
        """Whether evaluating it twice may differ from evaluating it once."""
        return any(part.kind in ("call", "assign", "postfix") or part.sign in ("++", "--") for part in self.walk())


@dataclass
class Function:
    name: str
    start: int  # offset of its name; all offsets count characters from the start of the file
    end: int
    roots: list[tuple[str, Expression]] = field(default_factory=list)  # role: condition, statement or value
    variables: list[tuple[str, str, int]] = field(default_factory=list)  # type, name, and offset of the declaration


class Unreadable(Exception):
    """The parser does not understand this statement."""


def tokens_of(text: str) -> list[Token]:
    return [Token(match.lastgroup or "", match.group(), match.start(), match.end())
            for match in TOKEN.finditer(text) if match.lastgroup != "skip"]


def functions_of(text: str) -> list[Function]:
    tokens = tokens_of(text)
    types = {one.text for one, next_one in zip(tokens, tokens[1:])
             if one.kind == next_one.kind == "name" and one.text not in KEYWORDS and next_one.text not in KEYWORDS}
    found, depth, opening = [], 0, 0
    for place, token in enumerate(tokens):
        if token.text == "{":
            if depth == 0:
                opening = place
            depth += 1
        elif token.text == "}":
            depth -= 1
            if depth == 0 and tokens[opening - 1].text == ")":
                found.append(Reader(tokens, types).read_function(opening, place))
    return found


class Reader:
    """Reads one function; `at` is the index of the next token."""

    def __init__(self, tokens: list[Token], types: set[str]) -> None:
        self.tokens, self.types, self.at = tokens, types, 0

    def peek(self, ahead: int = 0) -> str:
        return self.tokens[self.at + ahead].text if self.at + ahead < len(self.tokens) else ""

    def expect(self, text: str) -> None:
        if self.peek() != text:
            raise Unreadable(text)
        self.at += 1

    def skip_past(self, *ends: str) -> None:
        """Skips past the next of these tokens that is outside any brackets."""
        depth = 0
        while self.at < len(self.tokens):
            text = self.peek()
            self.at += 1
            if depth == 0 and text in ends:
                return
            depth += (text in "([{") - (text in ")]}")

    # Statements

    def read_function(self, opening: int, closing: int) -> Function:
        head = opening - 1
        depth = 1
        while depth > 0:
            head -= 1
            depth += (self.tokens[head].text == ")") - (self.tokens[head].text == "(")
        name = self.tokens[head - 1]
        self.function = Function(name.text, name.start, self.tokens[closing].end)
        self.read_parameters(head + 1, opening - 1)
        self.at = opening + 1
        while self.at < closing:
            began, known = self.at, len(self.function.roots)
            try:
                self.read_statement()
            except Unreadable:
                del self.function.roots[known:]
                self.at = began
                if self.peek() in TYPE_WORDS:
                    self.skip_past(";")
                else:  # the macro may start a loop, whose body is readable
                    while self.peek() not in (";", "{", "}"):
                        self.at += 1
        return self.function

    def read_parameters(self, first: int, end: int) -> None:
        words: list[Token] = []
        for token in [*self.tokens[first:end], Token("sign", ",", 0, 0)]:
            if token.text != ",":
                words.append(token)
                continue
            if len(words) > 1 and words[-1].kind == "name":
                self.declare(words[:-1], words[-1])
            words = []

    def declare(self, words: list[Token], name: Token) -> None:
        is_pointer = any(word.text == "*" for word in words)
        kind = " ".join(word.text for word in words if is_pointer or word.text != "const")
        self.function.variables.append((kind, name.text, name.start))

    def root(self, role: str) -> None:
        self.function.roots.append((role, self.read_expression()))

    def read_statement(self) -> None:
        word = self.peek()
        if word in ("{", "}", ";", "else", "do"):
            self.at += 1
        elif word in ("if", "while", "switch"):
            self.at += 1
            self.expect("(")
            self.root("condition" if word == "if" else "value")
            self.expect(")")
        elif word == "for":
            self.read_for()
        elif word in ("case", "default") or (self.tokens[self.at].kind == "name" and self.peek(1) == ":"):
            self.skip_past(":")
        elif word in ("goto", "break", "continue", "static", "typedef", "extern"):
            self.skip_past(";")
        elif word == "return":
            self.at += 1
            if self.peek() != ";":
                self.root("value")
            self.expect(";")
        elif self.is_declaration():
            self.read_declaration()
        else:
            self.root("statement")
            self.expect(";")

    def read_for(self) -> None:
        self.at += 1
        self.expect("(")
        if self.is_declaration():
            self.read_declaration()
        else:
            if self.peek() != ";":
                self.root("value")
            self.expect(";")
        if self.peek() != ";":
            self.root("value")
        self.expect(";")
        if self.peek() != ")":
            self.root("value")
        self.expect(")")

    def is_declaration(self) -> bool:
        if self.peek() in TYPE_WORDS:
            return True
        if self.tokens[self.at].kind != "name":
            return False
        ahead = 1
        while self.peek(ahead) in ("*", "const"):
            ahead += 1
        return self.at + ahead < len(self.tokens) and self.tokens[self.at + ahead].kind == "name"

    def read_declaration(self) -> None:
        words = []
        while self.tokens[self.at].kind == "name" and self.tokens[self.at + 1].text not in ("=", ";", ",", "["):
            words.append(self.tokens[self.at])
            self.at += 1
        while True:
            stars = []
            while self.peek() in ("*", "const"):
                stars.append(self.tokens[self.at])
                self.at += 1
            name = self.tokens[self.at]
            if name.kind != "name":
                raise Unreadable("a name")
            self.at += 1
            if self.peek() != "[":
                self.declare(words + stars, name)
            while self.peek() == "[":
                self.at += 1
                self.skip_past("]")
            if self.peek() == "=":
                self.at += 1
                self.function.roots.append(("value", self.read_initializer()))
            if self.peek() != ",":
                break
            self.at += 1
        self.expect(";")

    # Expressions

    def made(self, kind: str, first: int, sign: str = "", *parts: Expression) -> Expression:
        return Expression(kind, self.tokens[first].start, self.tokens[self.at - 1].end, sign, list(parts))

    def read_initializer(self) -> Expression:
        if self.peek() != "{":
            return self.read_assignment()
        first, parts = self.at, []
        self.at += 1
        while self.peek() != "}":
            while self.peek() in (".", "["):  # a designator
                self.skip_past("=")
            parts.append(self.read_initializer())
            if self.peek() != "}":
                self.expect(",")
        self.at += 1
        return self.made("list", first, "", *parts)

    def read_expression(self) -> Expression:
        first = self.at
        parts = [self.read_assignment()]
        while self.peek() == ",":
            self.at += 1
            parts.append(self.read_assignment())
        return parts[0] if len(parts) == 1 else self.made("group", first, ",", *parts)

    def read_assignment(self) -> Expression:
        first = self.at
        left = self.read_binary(0)
        if self.peek() == "?":
            self.at += 1
            yes = self.read_expression()
            self.expect(":")
            no = self.read_assignment()
            return self.made("ternary", first, "?", left, yes, no)
        if self.peek() in ASSIGNMENTS:
            sign = self.peek()
            self.at += 1
            right = self.read_assignment()
            return self.made("assign", first, sign, left, right)
        return left

    def read_binary(self, level: int) -> Expression:
        first = self.at
        left = self.read_unary()
        while BINARY.get(self.peek(), -1) >= level:
            sign = self.peek()
            self.at += 1
            right = self.read_binary(BINARY[sign] + 1)
            left = self.made("binary", first, sign, left, right)
        return left

    def is_type_in_brackets(self) -> bool:
        """Whether a cast begins here: `(uint32_t)x`, `(struct point){1, 2}`."""
        if self.peek() != "(" or self.tokens[self.at + 1].kind != "name":
            return False
        word = self.peek(1)
        if word in TYPE_WORDS or word.endswith("_t") or (word in self.types and self.peek(2) in (")", "*")):
            return True
        return self.peek(2) == ")" and self.tokens[self.at + 3].kind in ("name", "number")

    def read_unary(self) -> Expression:
        first, sign = self.at, self.peek()
        if sign in ("!", "-", "+", "~", "*", "&", "++", "--"):
            self.at += 1
            return self.made("unary", first, sign, self.read_unary())
        if sign in ("sizeof", "__typeof__", "offsetof"):
            self.at += 1
            if self.peek() == "(":
                self.at += 1
                self.skip_past(")")
            else:
                self.read_unary()
            return self.made("constant", first)
        if self.is_type_in_brackets():
            self.at += 1
            self.skip_past(")")
            inner = self.read_initializer() if self.peek() == "{" else self.read_unary()
            return self.read_postfix(first, self.made("cast", first, "", inner))
        return self.read_postfix(first, self.read_primary())

    def read_primary(self) -> Expression:
        first, token = self.at, self.tokens[self.at]
        self.at += 1
        if token.text == "(":
            inner = self.read_expression()
            self.expect(")")
            return self.made("group", first, "(", inner)
        if token.kind == "string" or (token.kind == "name" and self.tokens[self.at].kind == "string"):
            while self.tokens[self.at].kind in ("string", "name"):  # "%" PRIu64 " nodes"
                self.at += 1
            return self.made("constant", first)
        if token.kind not in ("name", "number") or token.text in KEYWORDS:
            raise Unreadable(token.text)
        return self.made(token.kind, first, token.text)

    def read_postfix(self, first: int, left: Expression) -> Expression:
        while self.peek() in ("(", "[", ".", "->", "++", "--"):
            sign = self.peek()
            self.at += 1
            if sign == "(":
                parts = []
                while self.peek() != ")":
                    parts.append(self.read_assignment())
                    if self.peek() != ")":
                        self.expect(",")
                self.at += 1
                left = self.made("call", first, "(", left, *parts)
            elif sign == "[":
                index = self.read_expression()
                self.expect("]")
                left = self.made("index", first, "[", left, index)
            elif sign in ("++", "--"):
                left = self.made("postfix", first, sign, left)
            else:
                self.at += 1
                left = self.made("member", first, sign, left)
        return left

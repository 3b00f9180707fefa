"""Finds the English messages in C++ text that have no Chinese twin beside them. check_messages.py uses it.

A message is an expression with prose in its string literals. Its values become {}, whether `+`, `append` or a format
string puts them in: `"cannot open " + name` gives "cannot open {}". A choice between literals gives one message each.
"""

from __future__ import annotations

import itertools
import re
from collections.abc import Iterator
from dataclasses import dataclass, field

CHINESE = re.compile("[\u3000-\u9fff\uff00-\uffef]")
TOKEN = re.compile(
    r"(?P<skip>//[^\n]*|/\*.*?\*/|^#[^\n]*)"
    r'|R"(?P<tag>[^ ()\\\t\n]*)\((?P<raw>.*?)\)(?P=tag)"|"(?P<text>(?:\\.|[^"\\\n])*)"'
    r"|'(?P<character>(?:\\.|[^'\\\n])+)'|\d[\w']*|\w+(?:::\w+)*|::|<<|[+=!]=|&&|\|\||\S",
    re.DOTALL | re.MULTILINE)
VALUE = re.compile(r"\{\d*(?::[^{}]*)?\}")
PROSE = re.compile(r"(?:^|[ (])(?:[A-Za-z][a-z]+[,:]? [-'\"`(\[]*[A-Za-z0-9{]|(?<=\S )[a-z]{2,}(?:$|[ ,.;:)]))")
# Command lines, JSON, SQL, markup, HTTP and the text of generated files are the same in every language.
NOT_PROSE = re.compile(r"^(?:\{\}|\\n| )*(?:sanquan(?:-node)?|sudo|export|SELECT|INSERT|UPDATE|DELETE|CREATE|COPY|SET) "
                       r'|^[<#]|^\{(?:\\n| )*"|\\r|\\n(?:#|data| +local )|charset=|-src |^--as [a-z-]+(?: --|$)|^record show '
                       r"|^(?:\{\}| )*(?:--[a-z-]+(?: \{\}| (?!requires)[a-z]+)?(?: +|$))+$")
# What these calls are given is compared, or is for programmers.
SILENT_CALLS = {"SANQUAN_ASSERT", "static_assert", "find", "rfind", "starts_with", "ends_with", "contains", "Pattern"}
BETWEEN_EXPRESSIONS = {"?", ":", "=", "+=", "==", "!=", "&&", "||", "return", "co_return", "<<"}


@dataclass
class Node:
    """A token, a run of string literals (kind `"`), or a pair of brackets with what they hold."""

    kind: str
    offset: int
    text: str = ""
    inside: list[Node] = field(default_factory=list)


def parse(source: str) -> list[Node]:
    """The tokens of a file, nested by their brackets."""
    stack: list[list[Node]] = [[]]
    for token in TOKEN.finditer(source):
        word, level = token[0], stack[-1]
        if token.lastgroup == "skip":
            continue
        if token.lastgroup:
            if not level or level[-1].kind != '"':
                level.append(Node('"', token.start()))
            level[-1].text += re.sub(r"\\(['\"\\])", r"\1", token[token.lastgroup]).replace("\n", "\\n")
        elif word in {")", "]", "}"} and len(stack) > 1:
            stack.pop()
            opening = stack[-1][-1]
            if len(level) > 1 and source.find('"', opening.offset, token.start()) < 0:
                opening.inside = [Node("value", opening.offset)]  # most code has no text, so this saves time
        else:
            level.append(Node(word, token.start()))
            if word in {"(", "[", "{"}:
                stack.append(level[-1].inside)
    return stack[0]


def split(nodes: list[Node], marks: set[str]) -> list[list[Node]]:
    """The runs of nodes between the marks."""
    return [list(run) for is_mark, run in itertools.groupby(nodes, lambda node: node.kind in marks) if not is_mark]


def has_chinese(nodes: list[Node]) -> bool:
    """Whether the expression itself is Chinese. A call with two languages inside it does not count."""
    return any(CHINESE.search(node.text) or (node.kind == "(" and any(map(has_chinese, split(node.inside, {","})[:1])))
               for node in nodes)


def wordings(nodes: list[Node], nested: list[list[Node]]) -> list[str]:
    """The texts that an expression can give. Its operands that are values are added to `nested`."""
    kinds = [node.kind for node in nodes]
    if "?" in kinds:
        branches = [branch for branch in split(nodes, {":"}) for branch in split(branch, {"?"})[-1:]]
        return [text for branch in branches for text in wordings(branch, nested)]
    if "+" in kinds:
        operands = split(nodes, {"+"})
    elif kinds[-3:] == [".", "append", "("]:
        operands = [nodes[:-3], nodes[-1].inside]
    elif kinds in (["("], ["std::string", "("]):
        operands = [nodes[-1].inside]
    elif kinds in ([], ['"']):
        return ["".join(node.text for node in nodes)]
    else:
        nested.append(nodes)
        return ["{}"]
    return ["".join(parts) for parts in itertools.product(*(wordings(operand, nested) for operand in operands))]


def normal(text: str) -> str:
    """A text as the catalogue has it: without the punctuation and the values that join it to other messages."""
    text = re.sub(r"(\{\})+", "{}", VALUE.sub("{}", text))
    text = re.sub(r"^(?:(?:\{\}:)*(?:\{\})?(?:[:;,.] |\\n)| )+", "", text)
    return re.sub(r"(?:(?:[:;] |\\n *)\{\}|[:;, ]|\\n)+$", "", text)


def in_expression(nodes: list[Node], *, has_twin: bool) -> Iterator[tuple[int, str]]:
    """The messages of one expression, and of the calls and blocks inside it."""
    nested: list[list[Node]] = []
    for text in wordings(nodes, nested):
        if " " in text and not has_twin and not CHINESE.search(text):
            message = normal(text)
            if PROSE.search(message) and not NOT_PROSE.search(message):
                yield nodes[0].offset, message
    for operand in nested:
        for before, node in zip([Node("", 0), *operand], operand, strict=False):
            if node.inside and before.kind not in SILENT_CALLS and not (has_twin and before.kind == "fmt::format"):
                yield from in_brackets(node.inside)


def in_brackets(nodes: list[Node]) -> Iterator[tuple[int, str]]:
    """The messages among statements or arguments. A twin is the next argument, or another branch of a choice."""
    for statement in split(nodes, {";"}):
        arguments = split(statement, {","})
        for argument, following in zip(arguments, [*arguments[1:], []], strict=False):
            has_twin = has_chinese(argument) or has_chinese(following)
            for expression in split(argument, BETWEEN_EXPRESSIONS):
                yield from in_expression(expression, has_twin=has_twin)


def english_messages(source: str) -> Iterator[tuple[int, str]]:
    """Each message that lacks a twin, after its offset in the source."""
    return in_brackets(parse(source))

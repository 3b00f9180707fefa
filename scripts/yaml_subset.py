"""Reads the part of YAML that the API documents are written in, so that the build needs no package. Anything else is an error."""

import json
import re
from collections.abc import Callable, Iterator
from typing import Any

_KEY = re.compile(r'("(?:[^"\\]|\\.)*"|[^\s"{\[][^"]*?):(?: (.*))?$')
_NUMBER = re.compile(r"-?(0|[1-9][0-9]*)$")


def _scalar(text: str) -> Any:
    text = text.strip()
    if text.startswith('"'):
        return json.loads(text)
    if re.search(r": | #|^[`@%&*!>'?,-]", text):
        raise ValueError(f"YAML needs quotation marks around: {text}")
    words = {"true": True, "false": False, "null": None, "": None}
    return words[text] if text in words else int(text) if _NUMBER.match(text) else text


class _Flow:
    """{...} and [...] in one line."""

    def __init__(self, text: str) -> None:
        self.text, self.at = text, 0

    def value(self) -> Any:
        self._blanks()
        if self.text[self.at] == "{":
            return dict(self._items("}", self._pair))
        if self.text[self.at] == "[":
            return list(self._items("]", self.value))
        return _scalar(self._word(",}]"))

    def _pair(self) -> tuple[Any, Any]:
        key = _scalar(self._word(":"))
        self.at += 1
        return key, self.value()

    def _items(self, end: str, item: Callable[[], Any]) -> Iterator[Any]:
        self.at += 1
        self._blanks()
        while self.text[self.at] != end:
            yield item()
            self._blanks()
            if self.text[self.at] == ",":
                self.at += 1
                self._blanks()
        self.at += 1

    def _word(self, ends: str) -> str:
        self._blanks()
        begin = self.at
        if self.text[begin] == '"':
            _, self.at = json.JSONDecoder().raw_decode(self.text, begin)
        else:
            while self.text[self.at] not in ends:
                self.at += 1
        return self.text[begin:self.at]

    def _blanks(self) -> None:
        while self.text[self.at] == " ":
            self.at += 1


class _Block:
    """Mappings, sequences and literal texts by their indentation."""

    def __init__(self, text: str) -> None:
        self.lines = text.split("\n")
        self.at = 0

    def _peek(self) -> tuple[int, str] | None:
        """(indentation, text) of the next line that says something, or None."""
        while self.at < len(self.lines) and (not self.lines[self.at].strip() or self.lines[self.at].lstrip().startswith("#")):
            self.at += 1
        if self.at == len(self.lines):
            return None
        line = self.lines[self.at]
        return len(line) - len(line.lstrip()), line.strip()

    def value(self, indent: int) -> Any:
        found = self._peek()
        return self._sequence(indent) if found and found[1].startswith("- ") else self._mapping(indent)

    def _sequence(self, indent: int) -> list[Any]:
        items = []
        while (found := self._peek()) and found[0] == indent and found[1].startswith("- "):
            rest = found[1][2:]
            if rest[0] in "{[":
                self.at += 1
                items.append(_Flow(rest).value())
            else:
                self.lines[self.at] = " " * (indent + 2) + rest
                items.append(self._mapping(indent + 2))
        return items

    def _mapping(self, indent: int) -> dict[str, Any]:
        found, mapping = self._peek(), {}
        while found and found[0] == indent:
            match = _KEY.match(found[1])
            if not match:
                raise ValueError(f"line {self.at + 1}: {found[1]}")
            self.at += 1
            mapping[str(_scalar(match.group(1)))] = self._member(indent, (match.group(2) or "").strip())
            found = self._peek()
        if found and found[0] > indent:
            raise ValueError(f"line {self.at + 1}: unexpected indentation")
        return mapping

    def _member(self, indent: int, rest: str) -> Any:
        if rest == "|":
            text = []
            while self.at < len(self.lines) and (not self.lines[self.at].strip() or
                                                 self.lines[self.at].startswith(" " * (indent + 1))):
                text.append(self.lines[self.at].strip())
                self.at += 1
            return "\n".join(text)
        if rest:
            return _Flow(rest).value() if rest[0] in "{[" else _scalar(rest)
        found = self._peek()
        return self.value(found[0]) if found and found[0] > indent else None


def read_yaml(text: str) -> Any:
    return _Block(text).value(0)

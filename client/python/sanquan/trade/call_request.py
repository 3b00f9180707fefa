"""Turns a route, its path values and the caller's headers into what a paid call sends (docs/reference/call-protocol.md)."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Self
from urllib.parse import quote, unquote, unquote_plus

from ..errors import require
from ..transport import target_of

PROTOCOL_HEADER = "X-Sanquan-Protocol"

_PASSED_HEADERS = ("Accept", "Accept-Encoding", "If-Match", "If-Modified-Since", "If-None-Match", "If-Range", "If-Unmodified-Since",
                   "Prefer", "Range", "Range-Unit")
_NOT_A_VALUE = re.compile(r"^\.*$|^ | $|[/\\;?#\x00-\x1f\x7f\ud800-\udfff]|%[0-9A-Za-z]")


@dataclass(frozen=True)
class CallLink:
    """/ROUTE/VALUE?QUERY. The values are plain text, while the query stays encoded as the service wrote it."""

    route: str
    values: tuple[str, ...]
    query: str

    @classmethod
    def parse(cls, text: str) -> Self:
        path, _, query = text.partition("?")
        route, *values = (unquote(part, errors="surrogateescape") for part in path.removeprefix("/").split("/"))
        return cls(route, tuple(values), quote(query, safe="!$%&'()*+,/:;=?@[]", errors="replace"))

    def with_values(self, values: Sequence[object]) -> Self:
        """Raises BAD_REQUEST for a value that could lead to another path."""
        texts = (*self.values, *("" if value is None else str(value) for value in values))
        for text in texts:
            require(not _NOT_A_VALUE.search(text), "BAD_REQUEST", f"{text!r:.200} cannot stand in a path: a value is not empty or "
                    "only dots, has no blank at an end, and holds no / \\ ; ? #, control character or percent escape")
        return replace(self, values=texts)

    def with_query(self, query: Mapping[str, object]) -> Self:
        """Parameters of the same name are replaced. They keep their names, also those that end in an underscore."""
        kept = [pair for pair in self.query.split("&") if unquote_plus(pair.partition("=")[0]) not in query]
        return replace(self, query="&".join(filter(None, [*kept, target_of("/", query, exact=True)[2:]])))

    def __str__(self) -> str:
        path = "".join(f"/{quote(part, safe='', errors='replace')}" for part in (self.route, *self.values))
        return path + (self.query and f"?{self.query}")


def call_headers(accept: str, given: Mapping[str, str]) -> dict[str, str]:
    """Refuses a header that `serve` would drop, because the caller would pay for an answer that ignores it."""
    headers = {"Accept": accept} | {name.title(): value for name, value in given.items()}
    for name, value in headers.items():
        require(name in _PASSED_HEADERS, "BAD_REQUEST", f"{name!r} does not reach the seller's service; {', '.join(_PASSED_HEADERS)} do")
        require(isinstance(value, str) and re.fullmatch("[\t -~]*", value), "BAD_REQUEST", f"{name} must be one line of ASCII text")
    if "Range" not in headers:  # a part of a compressed answer cannot be unpacked
        headers.setdefault("Accept-Encoding", "gzip")
    return headers | {PROTOCOL_HEADER: "2"}

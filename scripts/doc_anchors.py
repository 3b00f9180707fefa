"""Finds links to a heading that does not exist. check_docs.py calls this, and itself reports links to missing files."""

import collections
import functools
import pathlib
import posixpath
import re
from collections.abc import Iterable, Iterator

from gate_lib import line_of, read

_FENCE = re.compile(r"^ *```[^\n]*\n.*?^ *```[ \t]*$", re.MULTILINE | re.DOTALL)
_HEADING = re.compile(r"^#{1,6} +(.+?) *$", re.MULTILINE)
_LINK_WITH_ANCHOR = re.compile(r"\]\(([^)\s#]*)#([^)\s]*)\)")


@functools.cache
def read_prose(root: pathlib.Path, name: str) -> str:
    """Blanks the fenced blocks, where a shell comment looks like a heading. Line numbers stay."""
    return _FENCE.sub(lambda block: "\n" * block[0].count("\n"), read(root, name))


@functools.cache
def anchors_of(prose: str) -> set[str]:
    """Follows GitHub: lower case, no punctuation, a hyphen for each blank, and a number after a repeated heading."""
    seen: collections.Counter[str] = collections.Counter()
    anchors = set()
    for heading in _HEADING.findall(prose):
        words = re.sub(r"\]\([^)]*\)", "", heading).lower()
        anchor = re.sub(r"[^\w -]", "", words).replace(" ", "-")
        anchors.add(f"{anchor}-{seen[anchor]}" if seen[anchor] else anchor)
        seen[anchor] += 1
    return anchors


def check_anchors(root: pathlib.Path, documents: Iterable[str]) -> Iterator[str]:
    for name in documents:
        prose = read_prose(root, name)
        for link in _LINK_WITH_ANCHOR.finditer(prose):
            path, anchor = link.groups()
            page = posixpath.normpath(posixpath.join(posixpath.dirname(name), path)) if path else name
            if page.endswith(".md") and (root / page).is_file() and anchor not in anchors_of(read_prose(root, page)):
                yield f"{name}:{line_of(prose, link.start())}: {page} has no heading #{anchor}"

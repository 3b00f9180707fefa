#!/usr/bin/env python3
"""Check: the manual stays short, every page is in its table of contents, and the Chinese pages keep step with the English ones.

A Chinese page has the same headings, by level, and the same commands under each. So playing the English page tests both.
Words are counted as `wc -w` counts them, commands included.
"""

import pathlib
import posixpath
import re
from collections.abc import Iterator
from typing import NamedTuple

from gate_lib import finish, line_of, parse_root, read, tree_files

README_WORDS = 1_000
GUIDE_WORDS = 1_200
MANUAL_WORDS = 55_000
WORDS_BEFORE_COMMANDS = 120
TRANSLATED = ("docs/start/", "docs/trade/", "docs/supervise/")
GUIDES = (*TRANSLATED, "docs/operate/", "docs/integrate/")
UNLIMITED = ("docs/reference/", "docs/zh/")
_BLOCK_OR_HEADING = re.compile(r"^ *```(?P<language>\w*)\n(?P<code>(?s:.*?))^ *```$|^(?P<level>#+) .*$", re.MULTILINE)
_COMMENT = re.compile(r"(?:^|\s)# .*")
_LINK = re.compile(r"\]\(([^)#\s]+)")


class Part(NamedTuple):
    line: int
    content: str


def make_outline(text: str) -> Iterator[Part]:
    """Headings and commands. Comments may be translated, and so may blocks of output, which are marked `text`."""
    for match in _BLOCK_OR_HEADING.finditer(text):
        start = line_of(text, match.start())
        if match["level"]:
            yield Part(start, f"a heading of level {len(match['level'])}")
        elif match["language"] not in ("text", ""):
            commands = (_COMMENT.sub("", line).strip() for line in match["code"].splitlines())
            yield from (Part(line, f"`{command}`") for line, command in enumerate(commands, start + 1) if command)
    yield Part(text.count("\n"), "the end of the page")


def check_step(root: pathlib.Path, english: str, chinese: str) -> Iterator[str]:
    for page, other in ((english, chinese), (chinese, english)):
        if not (root / other).is_file():
            yield f"{page}:1: {other} is missing"
            return
    for wanted, found in zip(make_outline(read(root, english)), make_outline(read(root, chinese)), strict=False):
        if wanted.content != found.content:
            yield f"{chinese}:{found.line}: has {found.content}, but {english}:{wanted.line} has {wanted.content}"
            return


def check_length(place: str, text: str, limit: int) -> Iterator[str]:
    if (words := len(text.split())) > limit:
        yield f"{place} has {words:,} words, and may have {limit:,}"


def check_guide(page: str, text: str) -> Iterator[str]:
    yield from check_length(f"{page}:1: the guide", text, GUIDE_WORDS)
    if "```sh" in text:
        yield from check_length(f"{page}:1: the text before the first commands", text.partition("```")[0], WORDS_BEFORE_COMMANDS)


def check_places(root: pathlib.Path, pages: list[str]) -> Iterator[str]:
    contents = [page for page in pages if page.endswith("/README.md")]
    listed = {posixpath.normpath(posixpath.join(posixpath.dirname(page), target))
              for page in contents for target in _LINK.findall(read(root, page))}
    for page in set(pages) - set(contents):
        if page != page.lower() or not page.startswith((*GUIDES, *UNLIMITED, "docs/internals/")):
            yield f"{page}:1: a page needs a lower-case name, in one of the manual's folders"
        if page not in listed:
            yield f"{page}:1: no table of contents links to this page"


def main() -> None:
    root = parse_root(__doc__).root
    pages = {name: read(root, name) for name in tree_files(root, (".md",)) if name.startswith("docs/")}
    limited = "\n".join(text for page, text in pages.items() if not page.startswith(UNLIMITED))
    problems = [*check_length("README.md:1: the page", read(root, "README.md"), README_WORDS),
                *check_length("docs/README.md:1: the manual outside the reference", limited, MANUAL_WORDS),
                *check_places(root, list(pages)), *check_step(root, "README.md", "README.zh.md")]
    for page, text in pages.items():
        if page.startswith(GUIDES):
            problems += check_guide(page, text)
        if page.startswith((*TRANSLATED, "docs/zh/")) and page != "docs/zh/README.md":
            name = page.removeprefix("docs/").removeprefix("zh/")
            problems += check_step(root, f"docs/{name}", f"docs/zh/{name}")
    finish("manual", problems, f"{len(pages)} pages, with {len(limited.split()):,} words outside the reference")


if __name__ == "__main__":
    main()

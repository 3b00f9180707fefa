#!/usr/bin/env python3
"""Check: the English and the Chinese guarantees stay in step, and every promise ends with names that can be run.

No program can compare meanings. This one compares what a forgotten translation changes: the number of paragraphs and
limits, the figures and the links. A limit is an item of a list, or a sentence of a paragraph that begins with "Limits".
"""

import pathlib
import posixpath
import re
from collections.abc import Iterator
from typing import NamedTuple

from gate_lib import finish, line_of, parse_root, read

PAGES = ("reference/guarantees.md", "reference/safeguards.md")
PLAYS = "tests/e2e/guarantees"
NO_PROMISES = ("Guarantees", "Safeguards")
LIMITS = ("*Limits:*", "*局限：*")
_SECTION = re.compile(r"^#+ (?P<title>[^\n]*)\n(?P<text>.*?)(?=^#|\Z)", re.MULTILINE | re.DOTALL)
_LINK = re.compile(r"\]\(([^)]+)\)")


class Section(NamedTuple):
    place: str
    title: str
    paragraphs: list[str]
    names: list[str]


def load_sections(root: pathlib.Path, page: str) -> Iterator[Section]:
    text = read(root, page)
    for match in _SECTION.finditer(text):
        paragraphs = match["text"].strip().split("\n\n")
        names = re.findall(r"`(\w+)`", paragraphs.pop()) if re.match(r"`\w+`", paragraphs[-1]) else []
        yield Section(f"{page}:{line_of(text, match.start())}", match["title"], paragraphs, names)


def load_plays(root: pathlib.Path) -> set[str]:
    sources = "".join(file.read_text(encoding="utf-8") for file in root.glob(f"{PLAYS}/*.py"))
    return set(re.findall(r"\w+", " ".join(re.findall(r"^GUARANTEES = \[([^\]]*)\]", sources, re.MULTILINE))))


def count_limits(paragraph: str) -> int:
    mark = r"\.(?:\s|$)|。" if paragraph.startswith(LIMITS) else r"^- "
    return len(re.findall(mark, paragraph, re.MULTILINE))


def make_outline(section: Section) -> dict[str, object]:
    """What must be equal in both languages."""
    text = "\n".join(section.paragraphs)
    return {
        "paragraphs": len(section.paragraphs),
        "limits": sum(map(count_limits, section.paragraphs)),
        "figures": sorted(set(re.findall(r"\d+(?:[.,]\d+)*", _LINK.sub("", text)))),
        "links": sorted({posixpath.basename(target.partition("#")[0]) for target in _LINK.findall(text)}),
        "names": section.names,
    }


def check_step(english: list[Section], chinese: list[Section]) -> Iterator[str]:
    if len(english) != len(chinese):
        yield f"{chinese[0].place}: has {len(chinese)} sections, but {english[0].place} has {len(english)}"
        return
    for original, translation in zip(english, chinese, strict=True):
        wanted = make_outline(original)
        for part, found in make_outline(translation).items():
            if found != wanted[part]:
                yield f"{translation.place}: the {part} differ: {found} here, and {wanted[part]} at {original.place}"


def check_names(sections: list[Section], plays: set[str]) -> Iterator[str]:
    for section in sections:
        if not section.names and section.title not in NO_PROMISES:
            yield f"{section.place}: the promise does not end with a name from {PLAYS}"
        yield from (f"{section.place}: {PLAYS} does not play {name}" for name in section.names if name not in plays)


def main() -> None:
    root = parse_root(__doc__).root
    problems: list[str] = []
    for page in PAGES:
        english, chinese = (list(load_sections(root, folder + page)) for folder in ("docs/", "docs/zh/"))
        problems += [*check_step(english, chinese), *check_names(english, load_plays(root))]
    finish("guarantees", problems, f"{len(PAGES)} pages")


if __name__ == "__main__":
    main()

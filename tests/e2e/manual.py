"""Reads the code blocks of the manual, so that a test runs what a reader would type.

A test names the page and the heading, and a missing heading or block fails it. In the guides, blocks marked `sh` run as they
stand, and blocks marked `text` are examples with placeholders.
"""

import pathlib
import re
import textwrap

DOCS = pathlib.Path(__file__).resolve().parents[2] / "docs"
# One pattern for both, so that a comment inside a block is never taken for a heading.
_BLOCK_OR_HEADING = re.compile(r"^ *```(?P<language>\w*)\n(?P<code>(?s:.*?))^ *```$|^(?P<level>#+) (?P<title>.*)$", re.MULTILINE)
# A reader agrees to the match of a title at a terminal, which a script lacks.
_BUY_BY_TITLE = re.compile(r"^[ \t]*sanquan buy(?= ['\u4e00-\u9fff])", re.MULTILINE)


def section(page, heading):
    """The text under a heading, with its subsections."""
    text = (DOCS / page).read_text(encoding="utf-8")
    headings = [match for match in _BLOCK_OR_HEADING.finditer(text) if match["level"]]
    named = [match for match in headings if match["title"] == heading]
    assert len(named) == 1, f"{page} has {len(named)} headings {heading!r}"
    [start] = named
    ends = [match.start() for match in headings if match.start() > start.start() and len(match["level"]) <= len(start["level"])]
    return text[start.end():min(ends, default=len(text))]


def blocks(page, heading=None, language="sh"):
    """The code blocks under a heading, or on the whole page, in their order."""
    text = section(page, heading) if heading else (DOCS / page).read_text(encoding="utf-8")
    found = [textwrap.dedent(match["code"]) for match in _BLOCK_OR_HEADING.finditer(text) if match["language"] == language]
    assert found, f"{page} has no {language} block under {heading!r}"
    return found


def block(page, heading, language="sh"):
    """The only code block under a heading."""
    found = blocks(page, heading, language)
    assert len(found) == 1, f"{page} has {len(found)} {language} blocks under {heading!r}"
    return found[0]


def as_reader(script):
    """A bash script for a reader who answers every question with yes, and whose background jobs end with the shell."""
    script = _BUY_BY_TITLE.sub(r"\g<0> --yes", script)
    return f"exec < <(yes 2> /dev/null)\ntrap 'kill $(jobs -p) 2> /dev/null || true' EXIT\n{script}"

#!/usr/bin/env python3
"""Makes the links of the installed manual work without the source tree.

A linked page is installed too. A link to any other file that is not installed becomes plain text, with the file's path in the source.

Usage: mend_links.py SOURCE_TREE INSTALLED_FOLDER
"""

import os
import re
import sys
from pathlib import Path

# Code comes first in the pattern, so that brackets inside it are not taken for a link.
CODE_OR_LINK = re.compile(r"^ *```.*?^ *```$|`[^`\n]*`|!?\[(?P<label>[^\[\]]*)\]\((?![a-z]+:)(?P<path>[^)\s#]+)[^)\s]*\)",
                          re.MULTILINE | re.DOTALL)


def target_of(page: Path, link: re.Match[str]) -> Path:
    return Path(os.path.normpath(page.parent / link["path"]))


def reachable_pages(source: Path, installed: Path) -> set[Path]:
    """The installed pages and all that their links lead to, relative to either folder."""
    pages: set[Path] = set()
    waiting = [page.relative_to(installed) for page in installed.rglob("*.md")]
    while waiting:
        page = waiting.pop()
        if page not in pages and page.suffix == ".md" and ".." not in page.parts and (source / page).is_file():
            pages.add(page)
            links = CODE_OR_LINK.finditer((source / page).read_text(encoding="utf-8"))
            waiting += [target_of(page, link) for link in links if link["path"]]
    return pages


def is_installed(target: Path, source: Path, installed: Path) -> bool:
    """A folder counts only if it is complete, because a source folder may be there for its README alone."""
    if (source / target).is_dir():
        return all((installed / target / entry.name).exists() for entry in (source / target).iterdir())
    return (installed / target).exists()


def mended(page: Path, source: Path, installed: Path) -> str:
    def replacement(link: re.Match[str]) -> str:
        if not link["path"]:
            return link[0]
        target = target_of(page, link)
        # A link that is broken in the source stays, so that the test of the packages reports it.
        if is_installed(target, source, installed) or not (source / target).exists():
            return link[0]
        return f"`{target}`" if str(target).endswith(link["label"].strip("`/")) else f"{link['label']} (`{target}`)"

    return CODE_OR_LINK.sub(replacement, (source / page).read_text(encoding="utf-8"))


def main() -> None:
    source, installed = map(Path, sys.argv[1:])
    os.umask(0o022)
    pages = sorted(reachable_pages(source, installed))
    for page in pages:  # all must exist before any link is judged
        (installed / page).parent.mkdir(parents=True, exist_ok=True)
        (installed / page).touch()
    for page in pages:
        (installed / page).write_text(mended(page, source, installed), encoding="utf-8")


if __name__ == "__main__":
    main()

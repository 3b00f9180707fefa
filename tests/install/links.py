"""Follows the links and anchors of a folder of Markdown pages, as a reader without the source tree would."""

import re

_BLOCK = re.compile(r"^ *```.*?^ *```$", re.MULTILINE | re.DOTALL)


def prose(page):
    return _BLOCK.sub("", page.read_text(encoding="utf-8"))


def anchors(page):
    """The anchors that GitHub gives a page's headings. A repeated one gets -1, -2 and so on."""
    found = set()
    for title in re.findall(r"^#+ (.*)$", prose(page), re.MULTILINE):
        anchor = re.sub(r"[^\w\- ]", "", re.sub(r"\]\([^)]*\)", "", title).strip().lower()).replace(" ", "-")
        found.add(next(name for name in (anchor, *(f"{anchor}-{n}" for n in range(1, 1000))) if name not in found))
    return found


def local_links(folder):
    """(page, target) of every link and picture that names no other host."""
    return [(page, target) for page in sorted(folder.rglob("*.md"))
            for target in re.findall(r"\]\(([^)\s]+)\)", re.sub(r"`[^`\n]*`", "", prose(page)))
            if not re.match(r"[a-z]+:", target)]


def broken_links(folder):
    """One line for each link that leaves the folder, or names a missing file or heading."""
    broken = []
    for page, target in local_links(folder):
        path, _, anchor = target.partition("#")
        file = (page.parent / path if path else page).resolve()
        arrives = file.is_relative_to(folder.resolve()) and file.exists()
        if not arrives or (anchor and not (file.suffix == ".md" and anchor in anchors(file))):
            broken.append(f"{page.relative_to(folder)}: {target}")
    return broken

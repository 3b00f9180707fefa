#!/usr/bin/env python3
"""Check: every default form has a reader, and every default requirement is seen to accept and to refuse.

A form counts as read when a requirement names it, another form answers or cites it, it closes a question, or a rule
or report names it. A test line ends with `= CODE for REQUIREMENT`, and the test checks that a refusal names that row.
The rows of later rules versions count too, and their lines may stand in any table.
"""

import pathlib
import re
from collections.abc import Iterator

from gate_lib import CPP, finish, line_of, parse_root, read, tree_files

ROWS = ("contracts/forms.def", "contracts/requirements.def", "contracts/rows/*.def")
TABLES = "tests/unit/contracts"

_FORM = re.compile(r'^SANQUAN_FORM\("(?P<name>[^"]+)".*?R"\((?P<body>.*?)\)"\)', re.MULTILINE | re.DOTALL)
_REQUIREMENT = re.compile(
    r'^SANQUAN_REQUIREMENT\("(?P<name>[^"]+)",\s*\d+,\s*"[^"]*",\s*"(?P<when>[^"]*)",\s*"(?P<needs>[^"]*)"', re.MULTILINE)
_NAME = re.compile(r"[a-z][a-z0-9_-]*")


def rows_like(root: pathlib.Path, pattern: re.Pattern[str]) -> list[tuple[str, re.Match[str]]]:
    """Each match with its place, oldest rules version first."""
    names = [file.relative_to(root).as_posix() for files in ROWS for file in sorted(root.glob(files))]
    return [(f"{name}:{line_of(row.string, row.start())}", row) for name in names for row in pattern.finditer(read(root, name))]


def without_comments(root: pathlib.Path, name: str) -> str:
    return re.sub(r"//.*", "", read(root, name))


def answered_by(body: str) -> set[str]:
    found = re.search(r'\banswers: (\[[^]]*]|"[^"]*")', body)
    return set(_NAME.findall(found[1])) if found else set()


def named_in_rules(root: pathlib.Path) -> set[str]:
    names: set[str] = set()
    for _, row in rows_like(root, _REQUIREMENT):
        names.update(_NAME.findall(f"{row['when']} {row['needs']}"))
    for name in tree_files(root, CPP):
        if name.startswith(("contracts/", "node/reports/")):
            names.update(re.findall(r'(?<!fact\()"([a-z-]+)"', without_comments(root, name)))
    return names


def form_problems(root: pathlib.Path) -> Iterator[str]:
    forms = rows_like(root, _FORM)
    used = named_in_rules(root)
    closed: set[str] = set()
    for _, form in forms:
        body = form["body"]
        cited = set(re.findall(r'\b(?:form: "|holder:|named:)([a-z0-9-]+)', body))
        used |= (answered_by(body) | cited) - {form["name"]}
        if "ANSWER_CLOSES" in body:
            closed |= answered_by(body)
            used.add(form["name"])
    for place, form in forms:
        if form["name"] not in used:
            yield f"{place}: nothing reads the form {form['name']}; add a requirement, an answer or a report, or delete it"
        if "answer {" in form["body"] and form["name"] not in closed:
            yield f"{place}: no form closes the question {form['name']}; add one with ANSWER_CLOSES"


def requirement_problems(root: pathlib.Path) -> Iterator[str]:
    tables = "".join(without_comments(root, file.relative_to(root).as_posix()) for file in (root / TABLES).rglob("*.table"))
    lines = re.findall(r" = ([A-Z_]+)(?: as \w+)? for ([a-z0-9-]+)", tables)
    tested = {(name, "accepted" if code == "OK" else "refused") for code, name in lines}
    for place, row in rows_like(root, re.compile(r'^SANQUAN_REQUIREMENT\(\s*"([^"]+)"', re.MULTILINE)):
        for outcome in ("accepted", "refused"):
            if (row[1], outcome) not in tested:
                yield f"{place}: {row[1]} has no {outcome} line in a table of {TABLES}"


def repeated_rows(root: pathlib.Path) -> Iterator[str]:
    """A rules version that gave one key twice would stop every node."""
    seen: dict[tuple[str, ...], str] = {}
    keyed = re.compile(r'^SANQUAN_(?:(FORM|REQUIREMENT)\(|(?:ENTRY|RETIRED)\("([^"]+)",)\s*"([^"]+)"', re.MULTILINE)
    for place, row in rows_like(root, keyed):
        key = ("".join(re.findall(r"_(\d+)\.def", place)), (row[1] or row[2]).lower(), row[3])
        if seen.setdefault(key, place) != place:
            yield f"{place}: the row {row[3]} already stands at {seen[key]}"


def main() -> None:
    root = parse_root(__doc__).root
    forms, requirements = (len({row["name"] for _, row in rows_like(root, kind)}) for kind in (_FORM, _REQUIREMENT))
    problems = [*form_problems(root), *requirement_problems(root), *repeated_rows(root)]
    finish("policy rules", problems, f"{forms} forms and {requirements} requirements")


if __name__ == "__main__":
    main()

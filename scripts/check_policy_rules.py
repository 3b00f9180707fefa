#!/usr/bin/env python3
"""Gate: every default form has a reader, and every default requirement is seen to accept and to refuse.

A form counts as read when a requirement names it, another form answers or cites it, it closes a question, or a rule
or report names it. A test line ends with `= CODE for REQUIREMENT`, and the test checks that a refusal names that row.
"""

import pathlib
import re
from collections.abc import Iterator

from gate_lib import CPP, finish, line_of, parse_root, read, tree_files

FORMS = "contracts/forms.def"
REQUIREMENTS = "contracts/requirements.def"
TABLE = "tests/unit/contracts/requirements.table"

_FORM = re.compile(r'^SANQUAN_FORM\("(?P<name>[^"]+)".*?R"\((?P<body>.*?)\)"\)', re.MULTILINE | re.DOTALL)
_REQUIREMENT = re.compile(
    r'^SANQUAN_REQUIREMENT\("(?P<name>[^"]+)",\s*\d+,\s*"[^"]*",\s*"(?P<when>[^"]*)",\s*"(?P<needs>[^"]*)"', re.MULTILINE)
_NAME = re.compile(r"[a-z][a-z0-9_-]*")


def without_comments(root: pathlib.Path, name: str) -> str:
    return re.sub(r"//.*", "", read(root, name))


def answered_by(body: str) -> set[str]:
    found = re.search(r'\banswers: (\[[^]]*]|"[^"]*")', body)
    return set(_NAME.findall(found[1])) if found else set()


def named_in_rules(root: pathlib.Path) -> set[str]:
    names: set[str] = set()
    for row in _REQUIREMENT.finditer(read(root, REQUIREMENTS)):
        names.update(_NAME.findall(f"{row['when']} {row['needs']}"))
    for name in tree_files(root, CPP):
        if name.startswith(("contracts/", "node/reports/")):
            names.update(re.findall(r'(?<!fact\()"([a-z-]+)"', without_comments(root, name)))
    return names


def form_problems(root: pathlib.Path) -> Iterator[str]:
    text = read(root, FORMS)
    forms = list(_FORM.finditer(text))
    used = named_in_rules(root)
    closed: set[str] = set()
    for form in forms:
        body = form["body"]
        cited = set(re.findall(r'\b(?:form: "|holder:|named:)([a-z0-9-]+)', body))
        used |= (answered_by(body) | cited) - {form["name"]}
        if "ANSWER_CLOSES" in body:
            closed |= answered_by(body)
            used.add(form["name"])
    for form in forms:
        place = f"{FORMS}:{line_of(text, form.start())}"
        if form["name"] not in used:
            yield f"{place}: nothing reads the form {form['name']}; add a requirement, an answer or a report, or delete it"
        if "answer {" in form["body"] and form["name"] not in closed:
            yield f"{place}: no form closes the question {form['name']}; add one with ANSWER_CLOSES"


def requirement_problems(root: pathlib.Path) -> Iterator[str]:
    lines = re.findall(r" = ([A-Z_]+)(?: as \w+)? for ([a-z0-9-]+)", without_comments(root, TABLE))
    tested = {(name, "accepted" if code == "OK" else "refused") for code, name in lines}
    text = read(root, REQUIREMENTS)
    for row in re.finditer(r'^SANQUAN_REQUIREMENT\(\s*"([^"]+)"', text, re.MULTILINE):
        for outcome in ("accepted", "refused"):
            if (row[1], outcome) not in tested:
                yield f"{REQUIREMENTS}:{line_of(text, row.start())}: {row[1]} has no {outcome} line in {TABLE}"


def main() -> None:
    root = parse_root(__doc__).root
    forms = len(_FORM.findall(read(root, FORMS)))
    requirements = len(_REQUIREMENT.findall(read(root, REQUIREMENTS)))
    finish("policy rules", [*form_problems(root), *requirement_problems(root)], f"{forms} forms and {requirements} requirements")


if __name__ == "__main__":
    main()

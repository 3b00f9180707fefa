#!/usr/bin/env python3
"""Writes docs/reference/policy.md from the stories of tests/e2e/policy, so that it lists only what a test does.

Usage: scripts/make_policy_doc.py [--root DIR] [--check]   (--check: compare only)
It fails when a row is missing, shows nothing, or names an operation, form, requirement or code that does not exist.
check_commands.py checks the commands in the result.
"""

import ast
import collections
import dataclasses
import pathlib
import re
from collections.abc import Iterable, Iterator

from gate_lib import finish, parse_root

ROWS = range(1, 78)
TARGET = "docs/reference/policy.md"
SECTIONS = {"1": "一", "2": "二", "4": "四"} | {
    f"{chapter}.{part}": f"{name}（{numeral}）"
    for chapter, name, parts in ((3, "三", 4), (5, "五", 8), (6, "六", 3))
    for part, numeral in enumerate("一二三四五六七八"[:parts], 1)}
# What the leading arguments of a Walk method name.
ARGUMENTS = {
    "do": ("", "operation"),
    "refused": ("code", "", "operation"),
    "when_due": ("", "", "operation"),
    "stopped": ("requirement", "code", "", "operation"),
    "attest": ("", "form"),
    "decree": ("command",),
    "hidden": ("code",),
    "sees": ("view",),
    "reads": ("view",),
    "counts": ("view",),
}
DEFINITIONS = {
    "operation": ("ledger/model/operations.def", r"^SANQUAN_OPERATION\(\w+,\s*(\w+)"),
    "form": ("contracts/**/*.def", r'^SANQUAN_FORM\("([\w-]+)"'),
    "requirement": ("contracts/**/*.def", r'^SANQUAN_REQUIREMENT\("([\w-]+)"'),
    "code": ("ledger/base/codes/*.def", r'^SANQUAN_CODE\(\w+,\s*\d+,\s*"(\w+)"'),
}
STATUSES = {
    "ENFORCED": "The ledger decides the rule from its own records.",
    "ON TRUST": "The ledger enforces who signs, when, and what it can compare. "
                "The aim also rests on somebody's word or judgement, which the row names.",
    "PARTIAL": "A part of the rule is missing, and the row says which.",
}
INTRODUCTION = """\
# The policy, row by row

Sanquan implements Yunnan's 2017 guidance on opening and developing big data (关于重点行业和领域大数据开放开发工作的指导意见).
We read it as {rows} rows. The guidance states aims, so the mechanisms, periods and price
thresholds are this project's choices. For example, row 1 keeps each authority to its own sector, so the ledger refuses
a certificate from another sector's authority with `NOT_ASSET_AUTHORITY`.

| status | rows | meaning |
|---|---|---|
{statuses}
Each row links to a test that plays it through the command line on a running network with the newest rules. This test, which is
part of `./check --all`, performs the operations, provokes the refusals and reads the views that the row lists.
To watch one row, or to create a network with the same rules:

```sh
tests/e2e/policy_walk.py build/ci/bin 66
sanquan network create --dir net --kind demo --policy yunnan --strict
```

Three parameters add duties that older programs do not meet, so those flags leave them off: `policy.evidence` (rows 17 and 22),
`combination.review_required` (row 76) and `pilot.plan_required` (row 77). A vote switches each on.
[Forms and requirements](forms.md) explains the rules that a vote can change, and [Codes](codes.md) explains the refusals.
`scripts/make_policy_doc.py` generates this page from the tests.

| row | section | rule | who | operations, forms and requirements | refusals | where you see it | test |
|---|---|---|---|---|---|---|---|
"""


@dataclasses.dataclass
class Row:
    """The fields from `number` on are the arguments of the story's decorator."""

    file: str
    story: ast.FunctionDef
    number: int
    section: str
    who: str
    alone: bool = False
    gap: str = ""
    word: str = ""

    @property
    def status(self) -> str:
        return "PARTIAL" if self.gap else "ON TRUST" if self.word else "ENFORCED"

    def named(self, kind: str) -> list[str]:
        calls = sorted((node for node in ast.walk(self.story) if isinstance(node, ast.Call)), key=lambda call: call.lineno)
        return list(dict.fromkeys(name for call in calls for one, name in names_in(call) if one == kind and name not in ("", "OK")))


def literal(node: ast.expr) -> str:
    """A string up to its first computed part."""
    first = node.values[0] if isinstance(node, ast.JoinedStr) else node
    return str(first.value) if isinstance(first, ast.Constant) else ""


def command(text: str) -> str:
    """A command line without its options and ids."""
    words = re.match(r"[a-z][a-z-]*(?: [a-z][a-z-]*){0,2}/?", text)
    return f"sanquan {words[0]}" + "…" * words[0].endswith("/") if words else ""


def names_in(call: ast.Call) -> Iterator[tuple[str, str]]:
    method = call.func.attr if isinstance(call.func, ast.Attribute) else ""
    for kind, argument in zip(ARGUMENTS.get(method, ()), call.args, strict=False):
        yield kind, command(literal(argument)) if kind in ("view", "command") else literal(argument)
    if method == "command":
        yield "command", command(" ".join(map(literal, call.args[:2])))
    if method not in ("do", "refused", "stopped"):  # Their keywords are the fields of an operation.
        yield from (("code", literal(keyword.value)) for keyword in call.keywords if keyword.arg == "code")


def load_rows(root: pathlib.Path) -> Iterator[Row]:
    for file in sorted(root.glob("tests/e2e/policy/*.py")):
        for story in ast.parse(file.read_text(encoding="utf-8")).body:
            match story:
                case ast.FunctionDef(decorator_list=[ast.Call(func=ast.Name(id="row")) as mark]):
                    yield Row(file.relative_to(root).as_posix(), story, *map(ast.literal_eval, mark.args),
                              **{str(keyword.arg): ast.literal_eval(keyword.value) for keyword in mark.keywords})


def check(root: pathlib.Path, rows: list[Row]) -> Iterator[str]:
    known = {kind: {name for file in root.glob(files) for name in re.findall(entry, file.read_text(encoding="utf-8"), re.M)}
             for kind, (files, entry) in DEFINITIONS.items()}
    numbers = [row.number for row in rows]
    yield from (f"{TARGET}:1: row {number} has no story in tests/e2e/policy" for number in ROWS if number not in numbers)
    for row in rows:
        place = f"{row.file}:{row.story.lineno}: row {row.number}"
        if row.number not in ROWS or numbers.count(row.number) > 1:
            yield f"{place} needs a number of its own, from 1 to {len(ROWS)}"
        if row.section not in SECTIONS:
            yield f"{place} names the unknown section {row.section}"
        if not ast.get_docstring(row.story) or not row.named("view"):
            yield f"{place} needs a docstring and a view, such as walk.sees(…)"
        for kind, names in known.items():
            yield from (f"{place} names the unknown {kind} {name}" for name in row.named(kind) if name not in names)


def listed(names: Iterable[str], label: str = "") -> str:
    text = ", ".join(f"`{name}`" for name in names)
    return text and label + text


def render(row: Row) -> str:
    rule = " ".join((ast.get_docstring(row.story) or "").split())
    rule += (row.word and f" **On trust:** {row.word}") + (row.gap and f" **Missing:** {row.gap}")
    means = (listed(row.named("operation") + row.named("command")), listed(row.named("form"), "forms: "),
             listed(row.named("requirement"), "requirements: "))
    cells = (str(row.number), SECTIONS.get(row.section), rule, row.who, "; ".join(filter(None, means)),
             listed(row.named("code")), listed(row.named("view")), f"[{row.status}](../../{row.file})")
    return "| " + " | ".join(cell or "–" for cell in cells) + " |\n"


def main() -> None:
    options = parse_root(__doc__, lambda parser: parser.add_argument("--check", action="store_true"))
    rows = sorted(load_rows(options.root), key=lambda row: row.number)
    problems = list(check(options.root, rows))
    counts = collections.Counter(row.status for row in rows)
    statuses = "".join(f"| {status} | {counts[status]} | {meaning} |\n" for status, meaning in STATUSES.items() if counts[status])
    wanted = INTRODUCTION.format(rows=len(ROWS), statuses=statuses) + "".join(map(render, rows))
    target = options.root / TARGET
    if not options.check:
        target.write_text(wanted, encoding="utf-8")
    elif not target.exists() or target.read_text(encoding="utf-8") != wanted:
        problems.append(f"{TARGET}:1: differs from tests/e2e/policy; run ./check --fix")
    finish("policy", problems, f"{len(rows)} rows")


if __name__ == "__main__":
    main()

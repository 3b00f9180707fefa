#!/usr/bin/env python3
"""Writes the table of hooks in docs/reference/forms.md from the hooks' operands and from the rows of the operations that meet them.

Usage: scripts/make_forms_doc.py [--root DIR] [--check]   (--check: compare only)
"""

import pathlib
import re

from gate_lib import finish, parse_root, read

TARGET = "docs/reference/forms.md"
HOOKS = "contracts/policy/vocabulary.cc"
OPERATIONS = "ledger/model/operations.def"
HEAD = "| hook | operations | operands |\n|---|---|---|\n"
_TABLE = re.compile(re.escape(HEAD) + r"(?:\|.*\n)*")


def load_hooks(root: pathlib.Path) -> dict[str, list[str]]:
    """The operands of each hook. The source gives them as a literal, or as a constant that several hooks share.

    A second literal holds the operands that rules version 3 adds.
    """
    text = read(root, HOOKS)
    constants = dict(re.findall(r'std::string_view (k\w+) =\s*"([^"]*)"', text))
    rows = text.partition("std::to_array<HookInfo>")[2].partition("});")[0]
    row = r'\{"([\w-]+)",\s*(?:"([^"]*)"|(k\w+))(?:,\s*"([^"]*)")?(?:,\s*\d+)?\}'
    return {hook: (literal or constants.get(constant, "")).split() + [f"{name}³" for name in later.split()]
            for hook, literal, constant, later in re.findall(row, rows)}


def load_hook_columns(root: pathlib.Path) -> dict[str, str]:
    """The last column of each operation's row, such as `kGrant | sometimes(kGrantUsage)`."""
    rows = re.findall(r"^SANQUAN_OPERATION\(\w+,\s*(\w+),(.*(?:\n .*)*)", read(root, OPERATIONS), re.MULTILINE)
    return {operation: columns.rpartition(",")[2] for operation, columns in rows}


def operations_at(hook: str, columns: dict[str, str]) -> list[str]:
    constant = rf"\bk{hook.title().replace('-', '')}\b"
    return [f"`{operation}`" + ("†" if re.search(rf"sometimes\([^)]*{constant}", column) else "")
            for operation, column in columns.items() if re.search(constant, column)]


def main() -> None:
    options = parse_root(__doc__, lambda parser: parser.add_argument("--check", action="store_true"))
    hooks, columns = load_hooks(options.root), load_hook_columns(options.root)
    problems = [f"{HOOKS}:1: no operation meets the hook {hook}" for hook in hooks if not operations_at(hook, columns)]
    table = HEAD + "".join(f"| `{hook}` | {', '.join(operations_at(hook, columns))} | {', '.join(operands)} |\n"
                           for hook, operands in hooks.items())
    page = read(options.root, TARGET)
    wanted, tables = _TABLE.subn(lambda _: table, page)
    if tables != 1:
        problems.append(f"{TARGET}:1: needs exactly one table that begins with {HEAD.splitlines()[0]}")
    if options.check and wanted != page:
        problems.append(f"{TARGET}:1: the table of hooks differs from its sources; run ./check --fix")
    if not problems and not options.check:
        (options.root / TARGET).write_text(wanted, encoding="utf-8")
    finish("forms", problems, f"{len(hooks)} hooks")


if __name__ == "__main__":
    main()

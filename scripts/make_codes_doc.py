#!/usr/bin/env python3
"""Writes docs/reference/codes.md from ledger/base/codes/*.def, the one source of every stable code.

Usage: scripts/make_codes_doc.py [--root DIR] [--check]   (--check: compare only, red when they differ)
"""

import re

from gate_lib import finish, parse_root, read, tree_files

_CODE = re.compile(
    r'SANQUAN_CODE\(\s*(\w+)\s*,\s*(\d+)\s*,\s*"([A-Z0-9_]+)"\s*,\s*(\w+)\s*,\s*((?:"(?:\\.|[^"\\])*"\s*)+),'
    r'\s*((?:"(?:\\.|[^"\\])*"\s*)+)\)')
GROUPS = {
    "kOk": ("ok", "nothing is wrong", "正常"),
    "kMalformed": ("malformed", "the bytes themselves are wrong; sending them again cannot help", "字节本身有误，重发无用"),
    "kUnauthorised": ("unauthorised", "the sender may not do this", "发送者无权"),
    "kConflict": ("conflict", "the ledger's state does not allow it now", "账本当前状态不允许"),
    "kExpired": ("expired", "too late or too early", "过期或未到时间"),
    "kLimit": ("limit", "a bound or quota was reached", "达到限额"),
    "kOperating": ("operating", "this node or machine failed; another node may succeed", "本节点或本机故障，可换节点再试"),
}


def literal(text):
    pieces = re.findall(r'"((?:\\.|[^"\\])*)"', text)
    return "".join(pieces).replace('\\"', '"').replace("\\\\", "\\").replace("|", "\\|")


def collect(root, problems):
    codes = []
    for name in tree_files(root, (".def",)):
        if not name.startswith("ledger/base/codes/"):
            continue
        text = "\n".join(line for line in read(root, name).split("\n") if not line.lstrip().startswith("//"))
        entries = list(_CODE.finditer(text))
        if len(entries) != text.count("SANQUAN_CODE("):
            problems.append(f"{name}:1: a SANQUAN_CODE entry does not have the expected shape")
        for entry in entries:
            enumerator, number, label, group, english, chinese = entry.groups()
            codes.append((int(number), label, enumerator, group, literal(english), literal(chinese), name))
            if group not in GROUPS:
                problems.append(f"{name}:1: {label} has the unknown group {group}")
    codes.sort()
    for column, what in ((0, "number"), (1, "name"), (2, "enumerator")):
        values = [code[column] for code in codes]
        for value in sorted({value for value in values if values.count(value) > 1}):
            problems.append(f"ledger/base/codes/all.def:1: {what} {value} is used twice")
    return codes


def render(codes):
    lines = [
        "# Codes · 代码表", "",
        "Every refusal and error has a code, which a command such as `sanquan explain KEY_REVOKED` explains.",
        "A code's number and name never change once released, because receipts are hashed",
        "with them. `scripts/make_codes_doc.py` generates this page from `ledger/base/codes/`. Each heading is a `group`.",
    ]
    for group, (name, meaning, meaning_zh) in GROUPS.items():
        lines += ["", f"## {name}", "", f"{meaning.capitalize()}. {meaning_zh}。", "",
                  "| number | code | English | 中文 |", "|---|---|---|---|"]
        lines += [f"| {number} | `{label}` | {english} | {chinese} |"
                  for number, label, _, its_group, english, chinese, _ in codes if its_group == group]
    return "\n".join(lines) + "\n"


def main():
    options = parse_root(__doc__, lambda parser: parser.add_argument("--check", action="store_true"))
    problems = []
    codes = collect(options.root, problems)
    wanted = render(codes)
    target = options.root / "docs/reference/codes.md"
    if options.check:
        if not target.exists() or target.read_text(encoding="utf-8") != wanted:
            problems.append("docs/reference/codes.md:1: differs from ledger/base/codes; run ./check --fix")
    elif not problems:
        target.parent.mkdir(exist_ok=True)
        target.write_text(wanted, encoding="utf-8")
    finish("codes", problems, f"{len(codes)} codes")


if __name__ == "__main__":
    main()

#!/usr/bin/env python3
"""Writes the table of weights in docs/reference/api.md from the rows of ledger/model/operations.def.

Usage: scripts/make_weights_doc.py [--root DIR] [--check]   (--check: compare only, red when they differ)
"""

import pathlib
import re

from gate_lib import finish, parse_root, read

ROWS = "ledger/model/operations.def"
COUNTERS = "ledger/model/weight.cc"
TARGET = "docs/reference/api.md"
BEGIN, END = "<!-- weights -->\n", "<!-- /weights -->"
ROW = re.compile(r'^SANQUAN_OPERATION\(\w+,\s*(\w+),\s*"[^"]+",\s*\d+,\s*\w+,\s*(\d+),'
                 r"\s*(kNoSurcharge|plus\(\d+, \w+\)(?:\s*\+\s*plus\(\d+, \w+\))*),", re.MULTILINE)
COUNTER = re.compile(r"^// ((?:for|if) .+)\n(?:int|bool) (\w+)\(", re.MULTILINE)


def collect(root: pathlib.Path, problems: list[str]) -> dict[tuple[int, str], list[str]]:
    """The operations that share a weight and the words for its surcharge."""
    text = read(root, ROWS)
    rows = ROW.findall(text)
    if len(rows) != text.count("\nSANQUAN_OPERATION("):
        problems.append(f"{ROWS}:1: a row does not have the expected shape")
    phrases = {name: phrase for phrase, name in COUNTER.findall(read(root, COUNTERS))}
    groups: dict[tuple[int, str], list[str]] = {}
    for field, weight, surcharge in rows:
        terms = re.findall(r"plus\((\d+), (\w+)\)", surcharge)
        problems += [f'{COUNTERS}:1: the counter {name} needs a comment that begins with "for" or "if"'
                     for _, name in terms if name not in phrases]
        words = ", and ".join(f"{each} {phrases.get(name)}" for each, name in terms)
        groups.setdefault((int(weight), words), []).append(field)
    return groups


def render(groups: dict[tuple[int, str], list[str]]) -> str:
    lines = ["| operation | weight | added to that |", "|---|---|---|"]
    for (weight, words), fields in sorted(groups.items(), key=lambda group: (-group[0][0], group[0][1] == "")):
        names = "any other" if (weight, words) == (1, "") else ", ".join(f"`{field}`" for field in sorted(fields))
        lines.append(f"| {names} | {weight} | {words} |")
    return "\n".join(lines) + "\n"


def main() -> None:
    options = parse_root(__doc__, lambda parser: parser.add_argument("--check", action="store_true"))
    problems: list[str] = []
    groups = collect(options.root, problems)
    wanted = render(groups)
    before, _, rest = read(options.root, TARGET).partition(BEGIN)
    table, end, after = rest.partition(END)
    if not end:
        problems.append(f"{TARGET}:1: the markers {BEGIN.strip()} and {END} are missing")
    elif options.check and table != wanted:
        problems.append(f"{TARGET}:1: the weights differ from {ROWS}; run ./check --fix")
    elif table != wanted and not problems:
        (options.root / TARGET).write_text(before + BEGIN + wanted + END + after, encoding="utf-8")
    finish("weights", problems, f"{sum(map(len, groups.values()))} operations")


if __name__ == "__main__":
    main()

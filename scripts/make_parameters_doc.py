#!/usr/bin/env python3
"""Writes docs/reference/parameters.md from ledger/model/parameters.def, the one source of every rule parameter.

Usage: scripts/make_parameters_doc.py [--root DIR] [--check]   (--check: compare only, red when they differ)
"""

import re

from gate_lib import finish, parse_root, read

SOURCE = "ledger/model/parameters.def"
_ENTRY = re.compile(
    r'SANQUAN_PARAMETER\(\s*(\w+)\s*,\s*"([a-z0-9_.]+)"\s*,\s*(\d+)\s*,'
    r'\s*([\d\']+)\s*,\s*([\d\']+)\s*,\s*([\d\']+)\s*,\s*([\d\']+)\s*,'
    r'\s*"((?:\\.|[^"\\])*)"\s*\)')


def collect(root, problems):
    """(name, first rules version, demo, production, minimum, maximum, sentence) of every parameter, in the source's order."""
    text = "\n".join(line for line in read(root, SOURCE).split("\n") if not line.lstrip().startswith("//"))
    entries = list(_ENTRY.finditer(text))
    if len(entries) != text.count("SANQUAN_PARAMETER("):
        problems.append(f"{SOURCE}:1: a SANQUAN_PARAMETER entry does not have the expected shape")
    parameters = []
    for entry in entries:
        numbers = [int(number.replace("'", "")) for number in entry.groups()[2:7]]
        parameters.append((entry.group(2), *numbers, entry.group(8).replace('\\"', '"').replace("|", "\\|")))
    names = [parameter[0] for parameter in parameters]
    for name in sorted({name for name in names if names.count(name) > 1}):
        problems.append(f"{SOURCE}:1: the name {name} is used twice")
    return parameters


def render(parameters):
    lines = [
        "# Rule parameters", "",
        "Parameters are the figures in the ledger's rules. For example, `asset.notice_periods` is 10, so others have ten working days",
        "to object to a registration. A network starts with the defaults, unless its genesis gives other values.",
        "The leading group can change a parameter within its bounds, with `sanquan govern propose --parameter`.", "",
        "Names end in their unit. A day has 86,400,000 ms, and 100 basis points are 1 %. A period is a",
        "[working day](forms.md#public-holidays) on a production network, and a second on a demo network.", "",
        f"`scripts/make_parameters_doc.py` generates this page from `{SOURCE}`.",
    ]
    for version in sorted({parameter[1] for parameter in parameters}):
        lines += ["", f"## From rules version {version}", "", "| name | default | bounds | meaning |", "|---|---|---|---|"]
        for name, since, demo, production, minimum, maximum, sentence in parameters:
            if since == version:
                default = f"{production:,}" + ("" if demo == production else f" (demo: {demo:,})")
                lines.append(f"| `{name}` | {default} | {minimum:,} to {maximum:,} | {sentence} |")
    return "\n".join(lines) + "\n"


def main():
    options = parse_root(__doc__, lambda parser: parser.add_argument("--check", action="store_true"))
    problems = []
    parameters = collect(options.root, problems)
    wanted = render(parameters)
    target = options.root / "docs/reference/parameters.md"
    if options.check:
        if not target.exists() or target.read_text(encoding="utf-8") != wanted:
            problems.append(f"docs/reference/parameters.md:1: differs from {SOURCE}; run ./check --fix")
    elif not problems:
        target.write_text(wanted, encoding="utf-8")
    finish("parameters", problems, f"{len(parameters)} parameters")


if __name__ == "__main__":
    main()

#!/usr/bin/env python3
"""Writes the functions that spell the references of ledger/model/references.toml, in C++, Python and TypeScript.

Usage: scripts/make_references.py [--root DIR] [--check]   (--check: compare only, red when they differ)
"""

import re
import tomllib
from dataclasses import dataclass

from gate_lib import finish, parse_root, read

TABLE = "ledger/model/references.toml"
ORIGIN = f"The references of payments. `./check --fix` writes this file from {TABLE}."
PART = re.compile(r"\{(\w+)\}")
ATTEMPT = "attempt"


@dataclass(frozen=True)
class Function:
    """With several spellings, it returns a list that begins with today's."""

    name: str
    about: str
    spellings: list[str]

    def parameters(self, text: str, number: str) -> str:
        names = dict.fromkeys(PART.findall("".join(self.spellings)))
        return ", ".join((number if name == ATTEMPT else text).format(name) for name in names)


def in_cpp(function: Function) -> str:
    def spell(spelling: str) -> str:
        text = spelling.replace("{attempt}", '" + (attempt > 1 ? "-" + std::to_string(attempt) : "") + "')
        return PART.sub(r'" + \1 + "', f'"{text}"').replace(' + ""', "")

    value = ", ".join(map(spell, function.spellings))
    kind, value = ("std::vector<std::string>", f"{{{value}}}") if function.spellings[1:] else ("std::string", value)
    parameters = function.parameters("const std::string& {}", "std::size_t {}")
    return f"// {function.about}\ninline {kind} {function.name}({parameters}) {{\n    return {value};\n}}\n"


def in_python(function: Function) -> str:
    value = ", ".join(f'f"{one}"'.replace("{attempt}", "{f'-{attempt}' if attempt > 1 else ''}") for one in function.spellings)
    kind, value = ("list[str]", f"[{value}]") if function.spellings[1:] else ("str", value)
    parameters = function.parameters("{}: str", "{}: int")
    return f'\ndef {function.name}({parameters}) -> {kind}:\n    """{function.about}"""\n    return {value}\n'


def in_typescript(function: Function) -> str:
    value = ", ".join(f"`{one}`".replace("{", "${").replace("{attempt}", '{attempt > 1 ? `-${attempt}` : ""}')
                      for one in function.spellings)
    kind, value = ("string[]", f"[{value}]") if function.spellings[1:] else ("string", value)
    name = re.sub(r"_(\w)", lambda found: found[1].upper(), function.name)
    parameters = function.parameters("{}: string", "{} = 1")
    return f"/** {function.about} */\nexport function {name}({parameters}): {kind} {{\n  return {value};\n}}\n"


def render(functions: list[Function]) -> dict[str, list[str]]:
    return {
        "ledger/model/references.h": [
            f"// {ORIGIN}\n#pragma once\n\n#include <cstddef>\n#include <string>\n#include <vector>\n",
            "// clang-format off\nnamespace sanquan::references {\n", *map(in_cpp, functions), "}  // namespace sanquan::references\n"],
        "client/python/sanquan/payment_references.py": [f'"""{ORIGIN}"""\n', *map(in_python, functions)],
        "client/typescript/src/payment_references.ts": [f"// {ORIGIN}\n", *map(in_typescript, functions)],
    }


def main() -> None:
    options = parse_root(__doc__, lambda parser: parser.add_argument("--check", action="store_true"))
    functions = [Function(name, entry["about"], [entry["spelling"], *entry.get("earlier", [])])
                 for name, entry in tomllib.loads(read(options.root, TABLE)).items()]
    problems = []
    for name, parts in render(functions).items():
        path, wanted = options.root / name, "\n".join(parts)
        if path.is_file() and read(options.root, name) == wanted:
            continue
        if options.check:
            problems.append(f"{name}:1: it differs from {TABLE}; run ./check --fix")
        else:
            path.write_text(wanted, encoding="utf-8")
    finish("references", problems, f"{len(functions)} references")


if __name__ == "__main__":
    main()

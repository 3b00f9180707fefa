#!/usr/bin/env python3
"""Writes man pages from a program's full help: one for the program, and one for each command with its subcommands.

Usage: make_manuals.py PROGRAM FOLDER
"""

import gzip
import re
import subprocess
import sys
from pathlib import Path


def help_of(program: Path, words: list[str]) -> str:
    flag = "--help-all" if program.name == "sanquan" else "--help"
    # The bare name and a fixed environment keep the builder's paths and language out of the page.
    return subprocess.check_output([program.name, *words, flag], executable=program, env={}, encoding="utf-8")


def subcommands(text: str) -> list[str]:
    listing = text.partition("\nSubcommands:\n")[2].partition("\n\n")[0]
    return re.findall(r"^  ([a-z][\w-]*)", listing, re.MULTILINE)


def escaped(text: str) -> str:
    return "\\&" + text.replace("\\", "\\e").replace("-", "\\-").replace("'", "\\(aq").replace("`", "\\(ga")


def section(title: str, text: str) -> list[str]:
    return [f'.SH "{title}"', ".nf", *map(escaped, text.strip().splitlines()), ".fi"]


def nested_sections(program: Path, words: list[str], text: str) -> list[str]:
    lines = []
    for name in subcommands(text):
        inner = help_of(program, [*words, name])
        lines += section(" ".join([*words, name]).upper(), inner) + nested_sections(program, [*words, name], inner)
    return lines


def write_page(folder: Path, name: str, text: str, rest: list[str]) -> None:
    summary, _, body = text.partition("\n")
    lines = ['.\\" -*- coding: UTF-8 -*-', f'.TH {name.upper()} 1 "" Sanquan', ".SH NAME", f"{name} \\- {escaped(summary)}",
             *section("DESCRIPTION", body), *rest, ""]
    page = folder / f"{name}.1.gz"
    page.write_bytes(gzip.compress("\n".join(lines).encode(), mtime=0))
    page.chmod(0o644)


def main() -> None:
    program, folder = map(Path, sys.argv[1:])
    overview = help_of(program, [])
    # sanquan-node(1) is the server's page, so `sanquan node` needs another name.
    pages = {word: f"{program.name}-{'node-commands' if word == 'node' else word}" for word in subcommands(overview)}
    write_page(folder, program.name, overview, ['.SH "SEE ALSO"', ", ".join(f"{name}(1)" for name in pages.values())])
    for word, name in pages.items():
        text = help_of(program, [word])
        write_page(folder, name, text, nested_sections(program, [word], text))


if __name__ == "__main__":
    main()

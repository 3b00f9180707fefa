#!/usr/bin/env python3
"""Gate: every command line of `sanquan` and `sanquan-node` that a document shows is one that the built programs know: each
subcommand, and each option where it stands. Their own help is asked. Usage: scripts/check_commands.py BIN_DIR
"""

import os
import pathlib
import re
import subprocess

from gate_lib import finish, line_of, parse_root, read, tree_files

PROGRAMS = ("sanquan", "sanquan-node")
# A command line in text: up to a comment, a pipe, the end of a list's entry, or another command. A backslash goes on below.
_COMMAND = re.compile(r"(?<![\w./-])(sanquan(?:-node)?) (?=[a-z-])((?:\\\n|[^\n`#|&;()<>])+)")
_SUBCOMMAND = re.compile(r"^  ([a-z][a-z-]*)(?: |$)", re.MULTILINE)
_OPTION = re.compile(r"^  ((?:-\w,)?--[\w-]+(?:,--[\w-]+)*)( [A-Z]+\b)?", re.MULTILINE)


class Page:
    """What the help of one command says."""

    def __init__(self, program, path):
        flag = "--help-all" if pathlib.Path(program).name == "sanquan" else "--help"
        done = subprocess.run([program, *path, flag], check=True, capture_output=True, text=True,
                              env={**os.environ, "LC_ALL": "C"})
        options, _, commands = re.split(r"^Examples?:", done.stdout, flags=re.MULTILINE)[0].partition("Subcommands:")
        self.commands = set(_SUBCOMMAND.findall(commands))
        self.takes_value = {name: bool(value) for names, value in _OPTION.findall(options) for name in names.split(",")}


class Program:
    def __init__(self, bin_dir, name):
        self.program, self.pages = str(bin_dir / name), {}

    def page(self, path):
        if path not in self.pages:
            self.pages[path] = Page(self.program, path)
        return self.pages[path]

    def unknown(self, name, words):
        """What is wrong with a command line, or None. An option of `sanquan` counts below it, too."""
        path, is_value = (), False
        for word in words:
            if is_value:
                is_value = False
            elif word.startswith("-") and word != "-":  # a lone dash names the standard input
                option, _, value = word.partition("=")
                found = [page.takes_value[option] for page in (self.page(path), self.page(())) if option in page.takes_value]
                if not found:
                    return f"{' '.join((name, *path))} has no option {option}"
                is_value = found[0] and not value
            elif self.page(path).commands:
                if word not in self.page(path).commands:
                    return f"{' '.join((name, *path))} has no command {word}"
                path += (word,)
        return None


def main():
    options = parse_root(__doc__, lambda parser: parser.add_argument("bin_dir", type=pathlib.Path))
    programs = {name: Program(options.bin_dir.resolve(), name) for name in PROGRAMS}
    problems, shown = [], 0
    for name in tree_files(options.root, (".md",)):
        text = read(options.root, name)
        for match in _COMMAND.finditer(text):
            shown += 1
            words = match.group(2).replace("\\\n", " ").replace("…", " ").split()
            wrong = programs[match.group(1)].unknown(match.group(1), words)
            if wrong:
                problems.append(f"{name}:{line_of(text, match.start())}: {wrong}")
    finish("commands", problems, f"{shown} command lines")


if __name__ == "__main__":
    main()

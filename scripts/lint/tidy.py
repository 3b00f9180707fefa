"""Runs clang-tidy on C++ files, many at a time (units.py), and remembers which were clean."""

import fcntl
import hashlib
import os
import re
import shutil
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from lint.sources import Sources
from lint.tools import CACHE, complaints
from lint.units import Group, make_groups, make_units

# Earlier versions also search the libraries' headers, which takes more than twice as long.
PROGRAM = "clang-tidy-22"
# Files that are compiled separately may define the same name, such as main().
CLASH = re.compile(r"error: .*(redefinition|ambiguous|overloaded|conflicting types)")
NOT_COMPILED = "[clang-diagnostic-error]"
# The static analyser follows included source files only if the main file has this name.
UNIT = "UnifiedSource.cc"
# The compiler's own warning finds reserved identifiers much faster than the check does.
# The check for unused using-declarations is slow too, and it cannot see into included files.
CHECKS = "-bugprone-suspicious-include,-misc-unused-using-decls,-bugprone-reserved-identifier,clang-diagnostic-reserved-*identifier"
FLAGS = ["-std=c++20", "-Wreserved-identifier", "-Xclang", "-analyzer-config", "-Xclang", "mode=shallow,max-nodes=10000"]


class Tidy:
    """Lints some files of one tree with the flags of one build."""

    def __init__(self, root: Path, build: Path, names: list[str]) -> None:
        self.root = root
        self.build = build
        self.names = names
        self.sources = Sources(root, build)

    def check(self) -> list[str]:
        with (self.build / "tidy.lock").open("w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)  # a second run waits for the results of the first
            due = [group for group in make_groups(self.sources, self.names) if not self.clean_mark(group).exists()]
            with ThreadPoolExecutor(int(os.environ.get("SANQUAN_JOBS") or os.cpu_count() or 1)) as pool:
                return [finding for findings in pool.map(self.check_unit, make_units(due)) for finding in findings]

    def check_unit(self, unit: list[Group]) -> list[str]:
        names = [name for group in unit for name in group.files]
        findings = self.run(names)
        if len(unit) > 1 and any(NOT_COMPILED in text for text in findings):
            return self.check_unit(unit[::2]) + self.check_unit(unit[1::2])
        if len(names) > 1 and any(CLASH.search(text) for text in findings):
            findings = [text for half in (names[::2], names[1::2]) for text in self.check_unit([Group(self.sources, half)])]
        if not findings:
            for mark in map(self.clean_mark, unit):
                mark.parent.mkdir(parents=True, exist_ok=True)
                mark.touch()
        return findings

    def run(self, names: list[str]) -> list[str]:
        folders = sorted({os.path.dirname(name) for name in names})
        print(f"clang-tidy: reading {len(names)} file(s) of {', '.join(folders)}\n", end="", flush=True)
        # A fault in a template shows only where it is used, so the neighbouring headers are judged here too.
        judged = "|".join(re.escape(name) for name in self.names if os.path.dirname(name) in folders)
        # Catch2 expands every CHECK(a == b) into a chained comparison.
        checks = CHECKS + (",-bugprone-chained-comparison" if names[0].startswith("tests/") else "")
        with tempfile.TemporaryDirectory() as scratch:
            unit = Path(scratch) / UNIT
            unit.write_text("".join(f'#include "{name}"\n' for name in names), encoding="utf-8")
            return complaints(["nice", "-n", "19", PROGRAM, "--quiet", "--config-file=.clang-tidy", f"--checks={checks}",
                               f"--header-filter=/({judged})$", str(unit), "--", *FLAGS, *self.sources.flags(names)], self.root)

    def clean_mark(self, group: Group) -> Path:
        """Its name is a digest of the files, the project's headers that they reach, and the settings. Checkouts share it."""
        texts = [(name, self.sources[name].digest) for name in (".clang-tidy", *sorted(group.reached))]
        program = shutil.which(PROGRAM)
        flags = [flag.replace(str(self.build), "BUILD").replace(str(self.root), "ROOT") for flag in self.sources.flags(group.files)]
        inputs = (group.files, texts, flags, program and os.path.getmtime(program), Path(__file__).read_bytes())
        return CACHE / "tidy" / hashlib.sha256(repr(inputs).encode()).hexdigest()

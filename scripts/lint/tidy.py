"""Runs clang-tidy on C++ files. Library headers take most of its time, so the files of a folder form one unit."""

import hashlib
import json
import os
import re
import shlex
import shutil
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from lint.tools import CACHE, complaints

# Earlier versions also search the libraries' headers, which takes more than twice as long.
PROGRAM = "clang-tidy-22"
INCLUDE = re.compile(r'^\s*#\s*include "([^"]+)"', re.MULTILINE)
# Files that are compiled separately may define the same name, such as main().
CLASH = re.compile(r"error: .*(redefinition|ambiguous|overloaded|conflicting types)")
# The static analyser follows included source files only if the main file has this name.
UNIT = "UnifiedSource.cc"
# The compiler's own warning finds reserved identifiers much faster than the check does.
# The check for unused using-declarations is slow too, and it cannot see into included files.
CHECKS = "-bugprone-suspicious-include,-misc-unused-using-decls,-bugprone-reserved-identifier,clang-diagnostic-reserved-*identifier"
FLAGS = ["-std=c++20", "-Wreserved-identifier", "-Xclang", "-analyzer-config", "-Xclang", "mode=shallow,max-nodes=10000"]


def load_flags(build: Path) -> dict[Path, set[str]]:
    """The macros and include paths of each source folder. They mean the same to gcc and clang; other flags may not."""
    database = build / "compile_commands.json"
    if not database.exists():
        sys.exit(f"{database} is missing; run ./check --quick, or name another build with --build")
    flags: dict[Path, set[str]] = {}
    for entry in json.loads(database.read_text(encoding="utf-8")):
        words = shlex.split(entry["command"].replace(" -isystem ", " -isystem"))
        source = Path(entry["file"])
        for name in INCLUDE.findall(source.read_text(encoding="utf-8")) if source.parent.name == "Unity" else [source]:
            flags.setdefault(Path(name).resolve().parent, set()).update(
                word for word in words if word.startswith(("-D", "-I", "-isystem")))
    return flags


class Tidy:
    """Lints the files of one tree with the flags of one build, and remembers which units were clean."""

    def __init__(self, root: Path, build: Path) -> None:
        self.root = root
        self.build = build
        self.generated = build / "generated"
        self.flags = load_flags(build)

    def check(self, units: list[list[str]]) -> list[str]:
        """The findings in all `units`, each a list of files of one folder."""
        with ThreadPoolExecutor(int(os.environ.get("SANQUAN_JOBS") or os.cpu_count() or 1)) as pool:
            return [finding for findings in pool.map(self.check_unit, units) for finding in findings]

    def check_unit(self, names: list[str]) -> list[str]:
        folder = Path(names[0]).parent
        flags = sorted(self.flags.get(self.root / folder, set()) | {f"-I{self.root}", f"-isystem{self.generated}"})
        clean = CACHE / "tidy" / self.fingerprint(names, flags)
        if clean.exists():
            return []
        print(f"clang-tidy: reading {len(names)} file(s) of {folder}\n", end="", flush=True)
        findings = self.run(names, flags)
        if len(names) > 1 and any(CLASH.search(text) for text in findings):
            half = len(names) // 2
            findings = self.check_unit(names[:half]) + self.check_unit(names[half:])
        if not findings:
            clean.parent.mkdir(parents=True, exist_ok=True)
            clean.touch()
        return findings

    def run(self, names: list[str], flags: list[str]) -> list[str]:
        # Catch2 expands every CHECK(a == b) into a chained comparison.
        checks = CHECKS + (",-bugprone-chained-comparison" if names[0].startswith("tests/") else "")
        with tempfile.TemporaryDirectory() as scratch:
            unit = Path(scratch) / UNIT
            unit.write_text("".join(f'#include "{name}"\n' for name in names), encoding="utf-8")
            return complaints(["nice", "-n", "19", PROGRAM, "--quiet", "--config-file=.clang-tidy", f"--checks={checks}",
                               f"--header-filter=/({'|'.join(map(re.escape, names))})$", str(unit), "--", *FLAGS, *flags],
                              self.root)

    def fingerprint(self, names: list[str], flags: list[str]) -> str:
        """A digest of the files, the project's headers that they reach, and the settings. Checkouts share it."""
        texts: dict[str, str] = {}
        pending = [".clang-tidy", *names]
        while pending:
            name = pending.pop()
            for path in (self.root / name, self.generated / name):
                if name not in texts and path.is_file():
                    texts[name] = path.read_text(encoding="utf-8", errors="replace")
                    pending += INCLUDE.findall(texts[name])
        program = shutil.which(PROGRAM)
        settings = [flag.replace(str(self.build), "BUILD").replace(str(self.root), "ROOT") for flag in flags]
        inputs = (names, texts, settings, program and os.path.getmtime(program), Path(__file__).read_bytes())
        return hashlib.sha256(repr(inputs).encode()).hexdigest()

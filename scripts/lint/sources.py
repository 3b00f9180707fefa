"""What clang-tidy's driver knows about C++ files without compiling them: their flags, their headers and their names."""

import hashlib
import json
import re
import shlex
import sys
from dataclasses import dataclass
from pathlib import Path

INCLUDE = re.compile(r'^\s*#\s*include "([^"]+)"', re.MULTILINE)
# clang-format begins each declaration of a namespace in the first column.
DECLARATION = re.compile(r"^(?!namespace [\w:]* ?\{|template|static_assert)(?=[\w\[])[^=({;\n]*?[ *&](\w+)(?: final)?(?:[(\[{;]| [={:])",
                         re.MULTILINE)
ANONYMOUS = re.compile(r"^namespace \{$.*?^\} +// namespace$|^(?:static|using|constexpr|const|int main)\b[^\n]*", re.MULTILINE | re.DOTALL)


@dataclass(frozen=True)
class Source:
    """The private names are those that a file compiled separately may use for something else."""

    digest: str
    lines: int
    includes: list[str]
    names: set[str]
    private_names: set[str]


class Sources:
    """The files of one tree, as one build compiles them."""

    def __init__(self, root: Path, build: Path) -> None:
        self.root = root
        self.generated = build / "generated"
        self.build_unit: dict[Path, Path] = {}
        self._flags: dict[Path, set[str]] = {}
        self._known: dict[str, Source] = {}
        database = build / "compile_commands.json"
        if not database.exists():
            sys.exit(f"{database} is missing; run ./check --quick, or name another build with --build")
        for entry in json.loads(database.read_text(encoding="utf-8")):
            words = shlex.split(entry["command"].replace(" -isystem ", " -isystem"))
            unit = Path(entry["file"])
            for name in INCLUDE.findall(unit.read_text(encoding="utf-8")) if unit.parent.name == "Unity" else [unit]:
                path = Path(name).resolve()
                self.build_unit.setdefault(path, unit)
                self._flags.setdefault(path.parent, set()).update(word for word in words if word.startswith(("-D", "-I", "-isystem")))

    def __getitem__(self, name: str) -> Source:
        if name not in self._known:
            paths = [path for path in (self.root / name, self.generated / name) if path.is_file()]
            text = paths[0].read_text(encoding="utf-8", errors="replace") if paths else ""
            own = text if self.root / name in paths else ""  # generated messages have a namespace to themselves
            private = "\n".join(ANONYMOUS.findall(own)) if name.endswith(".cc") else ""
            self._known[name] = Source(hashlib.sha256(text.encode()).hexdigest(), text.count("\n"), INCLUDE.findall(text),
                                       set(DECLARATION.findall(own)), set(DECLARATION.findall(private)))
        return self._known[name]

    def flags(self, names: list[str]) -> list[str]:
        """The macros and include paths of the files' folders. They mean the same to gcc and clang; other flags may not."""
        found = {flag for name in names for flag in self._flags.get((self.root / name).parent, ())}
        return sorted(found | {f"-I{self.root}", f"-isystem{self.generated}"})

    def reached(self, names: list[str]) -> set[str]:
        """The files, and the project's headers that they include, however indirectly."""
        found, pending = set(), list(names)
        while pending:
            if (name := pending.pop()) not in found:
                found.add(name)
                pending += self[name].includes
        return found

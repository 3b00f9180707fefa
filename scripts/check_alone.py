#!/usr/bin/env python3
"""Check (part of ./check --sanitize): every C++ file compiles alone. A unity build lets a file lean on its neighbour's includes.

Library headers take most of the time. Files start from a precompiled header, but it holds only headers that each of them
reaches by its own includes, so it hides nothing.
"""

import argparse
import functools
import hashlib
import json
import os
import re
import shlex
import subprocess
import tempfile
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

from gate_lib import finish, parse_root

INCLUDE = re.compile(r'^#include [<"]([^">]+)', re.MULTILINE)
# Roughly how long a header takes to read, in tenths of a second, by the end of its name.
COSTS = {".pb.h": 1, "string": 3, "chrono": 2, "filesystem": 3, "json/object.hpp": 9, "catch.hpp": 9, "CLI.hpp": 20, "io_context.hpp": 15}
PRECOMPILING_COST = 60
# These concern only the code that is made, but a precompiled header would have to match them.
CODE_FLAGS = ("-O", "-g", "-fPI")


@dataclass(frozen=True)
class Source:
    path: Path
    command: tuple[str, ...]
    libraries: frozenset[str]  # the headers of libraries and generated code that it reaches
    stamp: Path  # exists once this very text has compiled


@dataclass(frozen=True)
class Text:
    digest: str
    includes: list[str]
    is_ours: bool


class Sources:
    """The files of one build that is no unity build."""

    def __init__(self, root: Path, build: Path) -> None:
        self.root = root
        self.build = build
        self.text = functools.cache(self.read)

    def read(self, name: str) -> Text:
        paths = [path for path in (self.root / name, self.build / "generated" / name) if path.is_file()]
        text = paths[0].read_text(encoding="utf-8") if paths else ""
        return Text(hashlib.sha256(text.encode()).hexdigest(), INCLUDE.findall(text), self.root / name in paths)

    def reached(self, path: Path) -> list[str]:
        found, pending = set(), [str(path)]
        while pending:
            if (name := pending.pop()) not in found:
                found.add(name)
                pending += self.text(name).includes
        return sorted(found)

    def describe(self, path: Path, command: str) -> Source:
        words = shlex.split(command.partition(" -o ")[0].replace(" -isystem ", " -isystem"))
        kept = tuple(word for word in words if not word.startswith(CODE_FLAGS))
        names = self.reached(path)
        digest = hashlib.sha256("\0".join([*kept, *names, *(self.text(name).digest for name in names)]).encode()).hexdigest()
        libraries = frozenset(name for name in names if not self.text(name).is_ours)
        return Source(path, kept, libraries, self.build / "alone" / digest)

    def all(self) -> list[Source]:
        entries = json.loads((self.build / "compile_commands.json").read_text(encoding="utf-8"))
        return [self.describe(Path(entry["file"]), entry["command"])
                for entry in entries if not Path(entry["file"]).is_relative_to(self.build)]


def errors_of(*command: str) -> str:
    done = subprocess.run(command, capture_output=True, text=True, check=False,
                          env={**os.environ, "GLIBC_TUNABLES": "glibc.malloc.hugetlb=1"})  # as in build.sh
    return "" if done.returncode == 0 else done.stderr or f"{command[-1]}: the compiler ended with {done.returncode}"


def common_headers(group: list[Source]) -> frozenset[str]:
    return frozenset.intersection(*(source.libraries for source in group))


def divide(group: list[Source]) -> list[list[Source]]:
    """Divides the files for as long as a part has enough further headers in common."""
    if not group:
        return []
    further = {name for source in group for name in source.libraries} - common_headers(group)
    costly = {name: cost for name in further for ending, cost in COSTS.items() if name.endswith(ending)}

    def saving(part: list[Source]) -> int:
        return (len(part) - 3) * sum(costly.get(name, 0) for name in common_headers(part))

    best = max(([source for source in group if name in source.libraries] for name in sorted(costly)), key=saving, default=[])
    if not best or saving(best) < PRECOMPILING_COST:
        return [group]
    taken = set(best)
    return divide(best) + divide([source for source in group if source not in taken])


def precompile(group: list[Source], folder: Path) -> list[str]:
    """The flags with which the group starts from its common headers, or none where that does not pay."""
    least_files = 4
    if len(group) < least_files:
        return []
    common = common_headers(group)
    (folder / "common.h").write_text("".join(f"#include <{name}>\n" for name in sorted(common)), encoding="utf-8")
    command = [word for word in group[0].command if all(word in source.command for source in group)]
    made = str(folder / "common.pch")
    failed = errors_of(*command, "-fpch-instantiate-templates", "-o", made, "-xc++-header", str(folder / "common.h"))
    return [] if failed else ["-include-pch", made]


def compile_alone(source: Source, flags: list[str]) -> str:
    errors = errors_of(*source.command, *flags, "-fsyntax-only", str(source.path))
    if not errors:
        source.stamp.parent.mkdir(exist_ok=True)
        source.stamp.touch()
    return errors


def add_options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--build", default="build/clang", help="a clang build with its generated headers (default: %(default)s)")


def main() -> None:
    options = parse_root(__doc__, add_options)
    sources = Sources(options.root, (options.root / options.build).resolve()).all()
    due = [source for source in sources if not source.stamp.exists()]
    kinds = [[source for source in due if ("-fno-exceptions" in source.command) == is_pure] for is_pure in (True, False)]
    groups = [group for kind in kinds for group in divide(kind)]
    left = len(due)
    problems = [] if sources else [f"{options.build} names no source file"]
    with ThreadPoolExecutor(int(os.environ.get("SANQUAN_JOBS") or os.cpu_count() or 1)) as pool:
        for group in groups:
            print(f"alone: {left} files to go", flush=True)
            with tempfile.TemporaryDirectory() as folder:
                flags = precompile(group, Path(folder))
                problems += filter(None, pool.map(functools.partial(compile_alone, flags=flags), group))
            left -= len(group)
    finish("alone", problems, f"{len(sources)} files")


if __name__ == "__main__":
    main()

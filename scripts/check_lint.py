#!/usr/bin/env python3
"""Check: new files pass clang-tidy, ruff and ESLint. New files other than tests also pass mypy and tsc.
The Python client passes mypy for Windows and macOS too. Prettier decides the layout of the console and the TypeScript client.

A file is new unless scripts/lint/exempt.txt lists it.
"""

import argparse
import json
import os
import re
import sys
import tempfile
from collections.abc import Callable
from pathlib import Path

from gate_lib import CPP, finish, parse_root, read, tree_files
from lint.tidy import Tidy
from lint.tools import HERE, complaints, node_modules, python_programs, workspace_modules

EXEMPT = "scripts/lint/exempt.txt"
PYTHON = (".py", ".pyi")
JAVASCRIPT = (".js", ".mjs", ".cjs", ".ts", ".mts", ".cts", ".vue")
UNTYPED = re.compile(r"(^|/)tests/|eslint\.config\.cjs$")
FORMATTED = ("client/console/", "client/typescript/")
PORTABLE = "client/python/sanquan/"
ANSWER_TYPES = "client/python/make_answer_types.py"

Tool = Callable[[argparse.Namespace, list[str]], list[str]]


def by_import_root(root: Path, names: list[str]) -> list[list[str]]:
    """Groups Python files by the nearest folder that is not a package."""
    folders: dict[Path, list[str]] = {}
    for name in names:
        folder = next(folder for folder in (root / name).parents if not (folder / "__init__.py").exists())
        folders.setdefault(folder, []).append(name)
    return list(folders.values())


def clang_tidy(options: argparse.Namespace, names: list[str]) -> list[str]:
    return Tidy(options.root, (options.root / options.build).resolve(), names).check()


def ruff(options: argparse.Namespace, names: list[str]) -> list[str]:
    return complaints([f"{python_programs()}/ruff", "check", "--no-cache", "--output-format=concise", *names], options.root)


def mypy(options: argparse.Namespace, names: list[str]) -> list[str]:
    """Checks one folder and its packages at a time, because scripts in different folders may share a module name."""
    if (options.root / ANSWER_TYPES).exists() and (failure := complaints([sys.executable, "-B", ANSWER_TYPES], options.root)):
        return failure
    command = [f"{python_programs()}/mypy", "--cache-dir=build/mypy"]
    findings = [finding for folder in by_import_root(options.root, names) for finding in complaints(command + folder, options.root)]
    portable = [name for name in names if name.startswith(PORTABLE)]
    return findings + (other_platforms(options, portable) if portable else [])


def other_platforms(options: argparse.Namespace, names: list[str]) -> list[str]:
    """Only the standard library differs between platforms, so these runs save the time of reading other packages."""
    command = [f"{python_programs()}/mypy", "--no-site-packages", "--ignore-missing-imports", "--disable-error-code=import-untyped",
               "--no-warn-return-any", "--no-warn-unused-ignores", "--allow-subclassing-any", *names]
    return [f"On {platform}:\n{finding}" for platform in ("win32", "darwin")
            for finding in complaints([*command, f"--platform={platform}", f"--cache-dir=build/mypy/{platform}"], options.root)]


def eslint(options: argparse.Namespace, names: list[str]) -> list[str]:
    modules = node_modules()
    return complaints([f"{modules}/.bin/eslint", "--config", f"{HERE}/eslint.config.cjs", "--max-warnings=0", *names],
                      options.root, NODE_PATH=str(modules))


def prettier(options: argparse.Namespace, names: list[str]) -> list[str]:
    findings = complaints([f"{node_modules()}/.bin/prettier", "--config", f"{HERE}/prettier.json", "--no-editorconfig",
                           "--log-level=warn", "--write" if options.fix else "--check", *names], options.root)
    return [f"{finding}\nRun scripts/check_lint.py --only prettier --fix" for finding in findings]


def package_types(package: Path, files: list[Path]) -> list[str]:
    """Checks files of the npm workspace with their package's settings, even those that its tsconfig.json leaves out."""
    modules = workspace_modules()
    strict = dict.fromkeys(("noEmit", "strict", "allowJs", "checkJs"), True)
    with tempfile.NamedTemporaryFile("w", suffix=".json", dir=modules) as project:
        json.dump({"extends": f"{package}/tsconfig.json", "files": [str(file) for file in files],
                   "compilerOptions": {**strict, "rootDir": str(package.parent)}}, project)
        project.flush()
        return complaints([f"{modules}/.bin/vue-tsc", "--project", project.name], package.parents[1])


def tsc(options: argparse.Namespace, names: list[str]) -> list[str]:
    findings = []
    for settings in sorted(options.root.glob("client/*/tsconfig.json")):
        if files := [options.root / name for name in names if (options.root / name).is_relative_to(settings.parent)]:
            findings += package_types(settings.parent, files)
            names = [name for name in names if options.root / name not in files]
    return findings + (loose_types(options, names) if names else [])


def loose_types(options: argparse.Namespace, names: list[str]) -> list[str]:
    modules = node_modules()
    return complaints([f"{modules}/.bin/tsc", "--noEmit", "--strict", "--allowJs", "--checkJs", "--skipLibCheck",
                       "--target", "es2022", "--module", "preserve", "--typeRoots", f"{modules}/@types", "--types", "node",
                       *names], options.root)


TOOLS: dict[str, tuple[Tool, tuple[str, ...]]] = {
    "ruff": (ruff, PYTHON),
    "mypy": (mypy, PYTHON),
    "eslint": (eslint, JAVASCRIPT),
    "prettier": (prettier, JAVASCRIPT),
    "tsc": (tsc, JAVASCRIPT),
    "clang-tidy": (clang_tidy, CPP),
}


def applies(tool: Tool, name: str) -> bool:
    if tool is prettier:
        return name.startswith(FORMATTED)
    return not (tool in (mypy, tsc) and UNTYPED.search(name))


def add_options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("paths", nargs="*", type=Path, help="files or folders (default: the whole tree)")
    parser.add_argument("--only", choices=[*TOOLS, "exempt"], help="run one tool, or only check the list of exempt files")
    parser.add_argument("--fix", action="store_true", help="let Prettier rewrite the files that it would refuse")
    parser.add_argument("--build", default=os.environ.get("SANQUAN_BUILD_DIR", "build/ci"),
                        help="a gcc or clang build, for its flags and generated headers (default: %(default)s)")


def select(root: Path, names: list[str], path: Path) -> list[str]:
    """The files at or below `path`. A mistyped path must not pass as clean."""
    path = path.resolve()
    found = [name for name in names if f"{root}/{name}/".startswith(f"{path}/")]
    if not found:
        sys.exit(f"{path} is not a file or folder of the project")
    return found


def main() -> None:
    options = parse_root(__doc__, add_options)
    tree = tree_files(options.root)
    exempt = {name: line for line, name in enumerate(read(options.root, EXEMPT).splitlines(), 1) if not name.startswith("#")}
    new = {name for path in options.paths or [options.root] for name in select(options.root, tree, path)} - exempt.keys()
    problems, counts = [], []
    if options.only in (None, "exempt") and not options.paths:
        problems += [f"{EXEMPT}:{exempt[name]}: {name} is gone; write its new path or remove the line"
                     for name in exempt.keys() - tree]
        counts.append(f"{len(exempt)} exempt files")
    for label, (tool, suffixes) in TOOLS.items():
        if options.only in (None, label):
            names = sorted(name for name in new if name.endswith(suffixes) and applies(tool, name))
            problems += tool(options, names) if names else []
            counts.append(f"{len(names)} files for {label}")
    finish("lint", problems, ", ".join(counts))


if __name__ == "__main__":
    main()

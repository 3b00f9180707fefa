#!/usr/bin/env python3
"""Check: the console and the Python and TypeScript packages follow "imports" in scripts/include_policy.json.

Red when: modules import each other, however indirectly; a page imports another page; an import runs against a
folder order; a relative import names no file of its package. Imports of types and imports inside functions count too.
"""

import ast
import json
import posixpath
import re
from collections.abc import Iterator

from check_includes import check_folder_order, find_cycle
from gate_lib import finish, line_of, parse_root, read, tree_files

_WEB_IMPORT = re.compile(r"""(?:\bfrom\s+|\bimport\s*\(?\s*|\bsrc=)["']((?:\.|/src/)[^"'\n]*)["']""")

# The line of an import, and the files that it may mean. The first one that exists is meant.
Import = tuple[int, list[str]]
# For each module, the modules that it imports, each with its line.
Graph = dict[str, dict[str, int]]


def web_imports(path: str, text: str) -> Iterator[Import]:
    for match in _WEB_IMPORT.finditer(text):
        stem = posixpath.normpath(posixpath.join(posixpath.dirname(path), match[1])).removesuffix(".js")
        yield line_of(text, match.start()), [stem, f"{stem}.ts", f"{stem}/index.ts"]


def python_imports(path: str, text: str, package: str) -> Iterator[Import]:
    top = posixpath.dirname(package)
    for node in ast.walk(ast.parse(text, path)):
        if not isinstance(node, ast.Import | ast.ImportFrom):
            continue
        base = top
        if isinstance(node, ast.ImportFrom):
            start = path.rsplit("/", node.level)[0] if node.level else top
            base = posixpath.normpath(posixpath.join(start, *(node.module or "").split(".")))
        for alias in node.names:
            named = posixpath.join(base, *alias.name.split("."))
            if f"{named}/".startswith(package + "/"):
                # `from a import b` names either the module b or something in a.
                yield node.lineno, [stem + ending for stem in (named, base) for ending in (".py", "/__init__.py")]


def resolve(package: str, sources: dict[str, str], generated: list[str], problems: list[str]) -> Graph:
    graph: Graph = {path: {} for path in sources}
    for path, text in sources.items():
        for line, meanings in python_imports(path, text, package) if path.endswith(".py") else web_imports(path, text):
            target = next((meaning for meaning in meanings if meaning in sources), None)
            if target:
                graph[path].setdefault(target, line)
            elif posixpath.dirname(meanings[0]) not in generated:
                problems.append(f'{path}:{line}: "{meanings[0]}" is not a file of {package}')
    return graph


def check_apart(top: str, graph: Graph, problems: list[str]) -> None:
    folders = {path: path.removeprefix(top + "/").partition("/")[0] for path in graph if path.startswith(top + "/")}
    for path, own in folders.items():
        problems.extend(f'{path}:{line}: {own} may not import {folders[target]}; move "{target}" to a shared folder'
                        for target, line in graph[path].items() if folders.get(target, own) != own)


def check_circles(graph: Graph, recursive: list[str], problems: list[str]) -> None:
    """The recursive components count as one module, so a circle that leads out of them and back is still found."""
    joined = {path: recursive[0] if path in recursive else path for path in graph}
    edges: dict[str, set[str]] = {module: set() for module in joined.values()}
    for path, targets in graph.items():
        edges[joined[path]] |= {joined[target] for target in targets} - {joined[path]}
    if cycle := find_cycle(edges):
        problems.append(f"{cycle[0]}:1: modules import each other: " + " -> ".join(cycle))


def main() -> None:
    root = parse_root(__doc__).root
    policy = json.loads(read(root, "scripts/include_policy.json"))["imports"]
    names = tree_files(root, (".py", ".ts", ".vue", ".css"))
    problems: list[str] = []
    graph: Graph = {}
    for package in policy["packages"]:
        sources = {name: read(root, name) for name in names if name.startswith(package + "/")}
        if not sources:
            problems.append(f"scripts/include_policy.json:1: the package {package} has no modules")
        modules = resolve(package, sources, policy["generated"], problems)
        check_circles(modules, policy["recursive"], problems)
        graph |= modules
    for top in policy["apart"]:
        check_apart(top, graph, problems)
    for top, order in policy["folder_order"].items():
        check_folder_order(top, order, {path: list(targets) for path, targets in graph.items()}, problems)
    finish("imports", problems, f"{len(graph)} modules")


if __name__ == "__main__":
    main()

"""Decides which C++ files clang-tidy reads together. Every unit pays for the libraries' headers, so there should be few."""

from pathlib import Path

from lint.sources import Sources

# Larger units save little more, and need too much memory beside the tests.
UNIT_LINES_MAX = 12_000


class Group:
    """Files that the build compiles together, with the headers beside them."""

    def __init__(self, sources: Sources, files: list[str]) -> None:
        self._sources = sources
        self.files = files
        # Tests open whole namespaces, so nobody can tell which of their names would meet.
        self.layer = str(Path(files[0]).parent) if files[0].startswith("tests/") else Path(files[0]).parts[0]
        self.lines = sum(sources[file].lines for file in files)
        self.reached = sources.reached(files)
        self._private_names = {name for file in files for name in sources[file].private_names}

    def tolerates(self, other: "Group") -> bool:
        """Whether the other's files seem to leave our private names alone. A wrong guess only costs time."""
        return self.layer == other.layer and all(
            self._private_names.isdisjoint(self._sources[file].names) for file in other.reached - self.reached)


def make_groups(sources: Sources, files: list[str]) -> list[Group]:
    groups: dict[tuple[str, Path], list[str]] = {}
    of_folder: dict[Path, Path] = {}
    for file in sorted(files, key=lambda file: (file.endswith(".h"), file)):
        path = sources.root / file
        unit = sources.build_unit.get(path.with_suffix(".cc")) or of_folder.get(path.parent, path.parent)
        of_folder.setdefault(path.parent, unit)
        groups.setdefault((Path(file).parts[0], unit), []).append(file)
    return [Group(sources, group) for group in groups.values()]


def make_units(groups: list[Group]) -> list[list[Group]]:
    """The largest come first, so that no core works alone at the end."""
    units: list[list[Group]] = []
    for group in sorted(groups, key=lambda group: -group.lines):
        for unit in units:
            if lines_of([*unit, group]) <= UNIT_LINES_MAX and all(group.tolerates(one) and one.tolerates(group) for one in unit):
                unit.append(group)
                break
        else:
            units.append([group])
    return sorted(units, key=lines_of, reverse=True)


def lines_of(unit: list[Group]) -> int:
    return sum(group.lines for group in unit)

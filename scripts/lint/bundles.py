"""Packs folders into bundles that clang-tidy can read as one unit, so that it reads the libraries' headers less often."""

import re
from dataclasses import dataclass, field
from pathlib import Path

LINES_MAX = 8000  # larger bundles would leave a core idle at the end
# What a source file defines at the left margin. Two folders that share such a name might not compile together.
DEFINED = re.compile(r"^(?!using namespace|namespace|template|#|//)(?:(?:struct|class|enum class|enum|using) (\w+)"
                     r"|[\w\[][^(={;\n]*?(?<![:\w])(\w+)(?:\[\w*\])? ?[(={])", re.MULTILINE)


@dataclass
class Bundle:
    top: str
    lines: int = 0
    defined: set[str] = field(default_factory=set)
    folders: list[list[str]] = field(default_factory=list)


def pack(root: Path, folders: list[list[str]]) -> list[list[list[str]]]:
    """A bundle stays below one top folder, whose files read much the same headers. The largest bundle comes first."""
    bundles: list[Bundle] = []
    for names in folders:
        top = Path(names[0]).parts[0]
        texts = {name: (root / name).read_text(encoding="utf-8", errors="replace") for name in names}
        lines = sum(text.count("\n") for text in texts.values())
        defined = {one or other for name, text in texts.items() if name.endswith(".cc") for one, other in DEFINED.findall(text)}
        if "main" in defined:  # its programs clash with one another, and would spoil a bundle
            lines = LINES_MAX
        fitting = (bundle for bundle in bundles
                   if bundle.top == top and bundle.lines + lines <= LINES_MAX and not bundle.defined & defined)
        bundle = next(fitting, None)
        if bundle is None:
            bundles.append(bundle := Bundle(top))
        bundle.lines += lines
        bundle.defined |= defined
        bundle.folders.append(names)
    return [bundle.folders for bundle in sorted(bundles, key=lambda bundle: -bundle.lines)]

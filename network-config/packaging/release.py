"""What every step of packing shares: the facts of one release, and the way to run a tool."""

import os
import re
import subprocess
import sys
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path

HERE = Path(__file__).resolve().parent
SOURCE = HERE.parents[1]


@dataclass(frozen=True)
class Release:
    version: str
    date: datetime
    maintainer: str
    is_quick: bool


def run(*command: str | Path) -> str:
    """The tool's output. The builder's language and libraries must not reach the release."""
    environment = {name: value for name, value in os.environ.items() if not name.startswith("LD_")} | {"LC_ALL": "C.UTF-8"}
    return subprocess.check_output(command, encoding="utf-8", env=environment)


def build_settings(build: Path) -> dict[str, str]:
    return dict(re.findall(r"^(\w+):\w+=(.*)$", (build / "CMakeCache.txt").read_text(encoding="utf-8"), re.MULTILINE))


def stamp(version: str) -> tuple[str, datetime]:
    """The commit gives the release its full version and all its dates, so later commits sort higher."""
    if (SOURCE / ".git").exists():
        seconds, commit = run("git", "-C", SOURCE, "log", "-1", "--abbrev=12", "--format=%ct %h").split()
        date = datetime.fromtimestamp(int(seconds), UTC)
        return f"{version}+{date:%Y%m%d%H%M%S}.{commit}", date
    if "SOURCE_DATE_EPOCH" not in os.environ:
        sys.exit("This is not a git checkout. Set SOURCE_DATE_EPOCH to the time of the release and try again.")
    return version, datetime.fromtimestamp(int(os.environ["SOURCE_DATE_EPOCH"]), UTC)


def normalise(tree: Path, release: Release) -> None:
    """Removes the builder's times and permissions from a tree."""
    for path in [tree, *tree.rglob("*")]:
        if not path.is_symlink():
            path.chmod(0o755 if path.stat().st_mode & 0o100 else 0o644)
        os.utime(path, (release.date.timestamp(),) * 2, follow_symlinks=False)

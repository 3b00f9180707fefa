"""Installs the pinned linters on first use, into a cache that all checkouts of a user share, and runs programs."""

import fcntl
import functools
import hashlib
import os
import shutil
import subprocess
import sys
from pathlib import Path

HERE = Path(__file__).resolve().parent
CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "sanquan"
# Linters walk large trees of small objects, and huge pages make that faster.
HUGE_PAGES = {"GLIBC_TUNABLES": "glibc.malloc.hugetlb=1"}


def complaints(command: list[str], folder: Path, **environment: str) -> list[str]:
    """Runs `command` in `folder`. Returns nothing if it succeeds, otherwise its output as one item."""
    try:
        done = subprocess.run(command, cwd=folder, env=os.environ | HUGE_PAGES | environment, text=True, errors="replace",
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
    except FileNotFoundError:
        sys.exit(f"{command[0]} is missing; run scripts/install_deps.sh --test")
    return [done.stdout.strip() or f"{command[0]} ended with status {done.returncode}"] if done.returncode else []


def install(what: str, pins: list[str], commands: list[list[str]]) -> Path:
    """The folder in which `commands` have installed the versions that the files `pins` name."""
    digest = hashlib.sha256(repr([commands, *((HERE / name).read_bytes() for name in pins)]).encode())
    folder = CACHE / f"tools-{digest.hexdigest()[:16]}"
    folder.mkdir(parents=True, exist_ok=True)
    with (folder / "lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)  # ctest runs checks in parallel
        if not (folder / "installed").exists():
            print(f"Installing {what} into {folder}", flush=True)
            for name in pins:
                shutil.copy(HERE / name, folder)
            for command in commands:
                if output := complaints(command, folder):
                    sys.exit(f"{output[0]}\nCould not install {what}. Check the network, then run this command again.")
            (folder / "installed").touch()
    return folder


def python_programs() -> Path:
    """The folder that holds ruff and mypy."""
    return install("ruff and mypy", ["requirements.txt"], [
        [os.path.realpath(sys.executable), "-m", "venv", "--clear", "venv"],
        ["venv/bin/pip", "install", "--no-deps", "--no-compile", "--only-binary=:all:", "-r", "requirements.txt"],
    ]) / "venv/bin"


def node_modules() -> Path:
    """The folder that holds the packages of ESLint, Prettier and TypeScript."""
    return install("ESLint, Prettier and TypeScript", ["package.json", "package-lock.json"], [
        ["npm", "ci", "--include=dev", "--ignore-scripts", "--no-audit", "--no-fund"],
    ]) / "node_modules"


@functools.cache
def workspace_modules() -> Path:
    """The folder that holds the packages of the npm workspace. Its generated sources are brought up to date too."""
    workspace = HERE.parents[1] / "client"
    for command in ([f"{HERE.parent}/install_npm_deps.sh"], ["npm", "run", "generate", "--workspace", "typescript"]):
        if output := complaints(command, workspace):
            sys.exit(output[0])
    return workspace / "node_modules"

#!/usr/bin/env python3
"""Goal: who starts on a fresh machine gets the packages, or one clear sentence. Method: `scripts/install_deps.sh` with stand-ins
for `dpkg-query` (nothing is there), `apt-get`, `id` (not root) and `sudo` first in the PATH; nothing is installed."""

import os
import pathlib
import subprocess
import tempfile

ROOT = pathlib.Path(__file__).resolve().parent.parent.parent


def install(sudo, query="exit 1"):
    """(exit code, what was said, what `apt-get` was asked) for a user whose `sudo` is this script."""
    with tempfile.TemporaryDirectory() as folder:
        asked = pathlib.Path(folder) / "asked"
        programs = {"dpkg-query": query, "id": "echo 1000", "sudo": sudo, "apt-get": f'echo "$@" >> {asked}'}
        for name, text in programs.items():
            program = pathlib.Path(folder) / name
            program.write_text(f"#!/bin/sh\n{text}\n", encoding="utf-8")
            program.chmod(0o755)
        done = subprocess.run([ROOT / "scripts/install_deps.sh"], env={"PATH": f"{folder}:{os.environ['PATH']}"}, text=True,
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
        return done.returncode, done.stdout, asked.read_text(encoding="utf-8") if asked.exists() else ""


def main():
    wanted = subprocess.run([ROOT / "scripts/install_deps.sh", "--list"], text=True, stdout=subprocess.PIPE, check=True).stdout.split()
    code, said, asked = install(sudo='test "$1" = -n && shift && exec "$@"')
    assert code == 0 and "Packages installed." in said, (code, said)
    assert "install" in asked and set(wanted) <= set(asked.split()), asked
    code, said, asked = install(sudo="exit 1")
    assert code == 1 and f"apt-get install {' '.join(wanted)}" in said and not asked, (code, said, asked)
    code, said, asked = install(sudo="exit 1", query=f"echo 'installed bundle, {' (= 1), '.join(wanted)}'")
    assert code == 0 and not asked, (code, said, asked)


if __name__ == "__main__":
    main()

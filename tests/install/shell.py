"""Runs commands for the tests of this folder."""

import os
import shutil
import subprocess
import sys
from pathlib import Path

HERE = Path(__file__).resolve().parent
SOURCE = HERE.parents[1]
INSTALL = "operate/install.md"
SKIPPED = 77
PAYMENT = "sanquan --profile mine org issue-money --as settlement-bank --to data-exchange --money 1.00:CNY --reference"


def run(*command, **options):
    done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False, **options)
    assert done.returncode == 0, f"{command}\nended with {done.returncode}:\n{done.stdout[-6000:]}"
    return done.stdout


def skip(reason):
    print(f"skipped: {reason}")
    sys.exit(SKIPPED)


def pack(build, folder, *options):
    if not shutil.which("dpkg-deb"):
        skip("packing needs a system with dpkg")
    run(sys.executable, "-B", SOURCE / "network-config/packaging/pack.py", build, folder, *options)
    return {path.name.partition("_")[0]: path for path in folder.glob("*deb")}


def isolation():
    """The start of a command that gets its own mounts, processes and network, which all end with it."""
    command = ["unshare", *(["--map-root-user"] if os.geteuid() else []), "--net", "--pid", "--kill-child", "--mount-proc"]
    if subprocess.run([*command, "true"], check=False).returncode != 0:
        skip("the rest of this case needs the right to create namespaces")
    return command


def try_tarball(packages, root):
    [tarball] = packages.glob("*.tar.gz")
    print(run(*isolation(), sys.executable, "-B", HERE / "tarball_trial.py", tarball, root), end="")

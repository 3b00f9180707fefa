"""Installs client/python as a user would, outside the checkout, and runs the calling script against that copy."""

import os
import subprocess
import sys
import tempfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]


def enter(*more_pins: str):
    """Returns only in a process that can import the package. Set SANQUAN_INSTALLED to use your own environment."""
    sys.path += [str(ROOT), str(ROOT / "scripts"), str(ROOT / "tests/e2e")]
    if os.environ.get("SANQUAN_INSTALLED"):
        return
    from lint.tools import install
    pins = ["requirements.txt", *more_pins]
    python = install("the Python client's dependencies", [str(HERE / name) for name in pins], [
        [os.path.realpath(sys.executable), "-m", "venv", "--clear", "venv"],
        ["venv/bin/pip", "install", "--no-deps", "--no-compile", "--only-binary=:all:", *(word for name in pins for word in ("-r", name))],
    ]) / "venv/bin/python"
    with tempfile.TemporaryDirectory(prefix="sanquan-python-") as target:
        subprocess.run([python, "-m", "pip", "install", "--quiet", "--no-index", "--no-deps", "--no-build-isolation",
                        "--target", target, ROOT / "client/python"], check=True)
        variables = {"SANQUAN_INSTALLED": "1", "PYTHONPATH": target, "PYTHONDONTWRITEBYTECODE": ""}
        sys.exit(subprocess.call([python, *sys.argv], env=os.environ | variables))

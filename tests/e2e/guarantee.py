#!/usr/bin/env python3
"""Checks the promises of docs/reference/guarantees.md on a new local network.

Usage: tests/e2e/guarantee.py BIN_DIR [NAME…]
NAME is a guarantee or a module of tests/e2e/guarantees. With names, every command and its answer is printed.
"""

import importlib
import pathlib
import sys

from guarantees.play import Play
from network import Failure, Network, expect


def find(names):
    files = sorted((pathlib.Path(__file__).parent / "guarantees").glob("[a-z]*.py"))
    known = [(file.stem, one) for file in files
             for one in getattr(importlib.import_module(f"guarantees.{file.stem}"), "GUARANTEES", [])]
    choices = {name for module, one in known for name in (module, one.__name__)}
    expect(f"unknown guarantee; choose from: {', '.join(sorted(choices))}", set(names) <= choices)
    return [one for module, one in known if not names or module in names or one.__name__ in names]


def guarantees(bin_dir, names=()):
    """An honest party keeps its right, its data and its money."""
    chosen, broken = find(names), []
    with Network(bin_dir, validators=1, kind="demo", flags=("--strict",)) as network:
        network.start()
        play = Play(network, verbose=bool(names))
        for one in chosen:
            print(f"  {one.__name__}: {one.__doc__.splitlines()[0]}", flush=True)
            try:
                one(play)
            except Failure as failure:
                print(f"    BROKEN {failure}", flush=True)
                broken.append(one.__name__)
    expect(f"broken guarantees: {', '.join(broken)}", not broken)
    print(f"  {len(chosen)} checked, none broken")


if __name__ == "__main__":
    if not sys.argv[1:] or sys.argv[1].startswith("-"):
        sys.exit(__doc__)
    try:
        guarantees(sys.argv[1], sys.argv[2:])
    except Failure as error:
        sys.exit(str(error))

#!/usr/bin/env python3
"""Walks through the rows of docs/reference/policy.md on a new local network, using the command line alone.

Usage: tests/e2e/policy_walk.py BIN_DIR [ROW…]
With a single row, every command and its answer is printed.
"""

import concurrent.futures
import importlib
import pathlib
import sys
import traceback

from network import Failure, Network, expect
from policy.walk import ROWS, Walk

SIDE_BY_SIDE = 12  # Stories spend much of their time waiting for a notice period to end.
FLAGS = ("--policy", "yunnan", "--strict")


def works(walk, number):
    story = ROWS[number]
    try:
        story(walk)
    except (Failure, LookupError, ValueError) as failure:
        place = traceback.extract_tb(failure.__traceback__)[1]
        print(f"  {number:2} BROKEN {story.__name__}, line {place.lineno}: {failure}", flush=True)
        return False
    print(f"  {number:2} works  {story.__name__}", flush=True)
    return True


def policy(bin_dir, numbers=()):
    """Every row of the policy allows, refuses and shows what it should."""
    for file in sorted((pathlib.Path(__file__).parent / "policy").glob("[a-z]*.py")):
        importlib.import_module(f"policy.{file.stem}")
    expect(f"no such row; choose from 1 to {max(ROWS)}", set(numbers) <= set(ROWS))
    chosen = sorted(set(numbers or ROWS))
    with Network(bin_dir, validators=1, kind="demo", flags=FLAGS) as network:
        network.start()
        walk = Walk(network, verbose=len(chosen) == 1)
        with concurrent.futures.ThreadPoolExecutor(SIDE_BY_SIDE) as pool:
            runs = {number: pool.submit(works, walk, number) for number in chosen if not ROWS[number].alone}
        broken = [number for number in chosen if not (runs[number].result() if number in runs else works(walk, number))]
    expect(f"broken rows: {' '.join(map(str, broken))}", not broken)
    print(f"  {len(chosen)} checked, none broken")


if __name__ == "__main__":
    if not sys.argv[1:] or sys.argv[1].startswith("-") or not all(word.isdecimal() for word in sys.argv[2:]):
        sys.exit(__doc__)
    try:
        policy(sys.argv[1], [int(word) for word in sys.argv[2:]])
    except Failure as error:
        sys.exit(str(error))

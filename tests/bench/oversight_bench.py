#!/usr/bin/env python3
"""Measures how `trace`, the year's report and the verification of a case grow when the rows grow tenfold.

Each size gets a new network. The 100 deals of the traced asset lie evenly among the others, which is the index's worst case.
All deals are sales of ownership. release_bench.py has the market's trades a second.
"""

import argparse
import json
import pathlib
import time
from statistics import median

from harness import note, run, running, table, verdict

# isort: split
from guarantees.play import AUDITOR, EX, Play
from guarantees.sales import sale
from network import expect

TRACED, BATCH, RUNS = 100, 100, 7
GOALS = {"trace": 1.5, "the year's report": 12, "verifying a case": 12}


def fill(play, deals):
    """Two members sell two assets to and fro. Returns the traced asset and its owner."""
    members = [play.member(name, 1_000_000) for name in ("east", "west")]
    traced, other = (play.asset(members[0]) for _ in range(2))
    turns = {traced: 0, other: 0}
    for start in range(0, deals, BATCH):
        operations = []
        for count in range(start, start + BATCH):
            asset = other if count % (deals // TRACED) else traced
            seller = turns[asset] % 2
            turns[asset] += 1
            operations.append({"trade_ownership": sale(play, asset, members[seller], members[1 - seller])})
        # A member's daily quota would end after 50,000 sales.
        play.cli("submit", "--file", "-", stdin=json.dumps({"as": EX, "also": members, "operations": operations}))
    found = play.get(f"/v1/deals?asset={traced}")["tables"][0]["rows"]
    expect(f"the asset has {TRACED} deals, not {len(found)}", len(found) == TRACED)
    return traced, members[0]


def milliseconds(play, *words):
    def once():
        began = time.monotonic()
        play.cli(*words)
        return (time.monotonic() - began) * 1000
    return median(once() for _ in range(RUNS))


def measure(programs, deals, cited):
    note(f"{deals:,} deals, and a case of {cited} rows")
    with running(programs, validators=1, flags=()) as network:
        play = Play(network)
        asset, owner = fill(play, deals)
        rows = [row["id"] for row in play.get(f"/v1/journal?kind=sale&limit={cited}")["tables"][0]["rows"]]
        filled = network.height()
        play.cli("case", "open", *rows, "--reason", "sham sales", "--as", AUDITOR)
        [opening] = play.get(f"/v1/journal?kind=attestation&from={filled}")["tables"][0]["rows"]
        case, year = (str(network.directory / name) for name in ("case.html", "year"))
        play.cli("case", "save", opening["id"] + "-0", "-o", case, "--as", AUDITOR)
        return (milliseconds(play, "trace", asset, "--as", owner),
                milliseconds(play, "report", "year", time.strftime("%Y"), "-o", year, "--as", AUDITOR),
                milliseconds(play, "verify", case))


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("programs", type=pathlib.Path, help="folder of sanquan and sanquan-node")
    parser.add_argument("--deals", type=int, default=10_000, help="of the smaller ledger, in whole hundreds (default 10,000)")
    options = parser.parse_args()
    if options.deals <= 0 or options.deals % BATCH:
        parser.error("--deals must be a positive multiple of 100")
    small, large = (measure(options.programs, options.deals * times, 50 * times) for times in (1, 10))
    table(("figure", "ms", "ms at ten times the rows", "ratio", "goal"),
          [(name, one, ten, ten / one, verdict(ten / one, goal, at_most=True))
           for (name, goal), one, ten in zip(GOALS.items(), small, large, strict=True)])


if __name__ == "__main__":
    run(main)

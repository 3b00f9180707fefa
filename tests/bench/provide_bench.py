#!/usr/bin/env python3
"""Provides 25 and 250 datasets from one table through a host, on a strict network where each party has only its own key.

The aims are at most 12 times as long, the same commands, and one screen of output.
The public notice is not timed, because it would flatter the ratio.
"""

import argparse
import pathlib
import statistics
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "e2e"))
from harness import note, run, table, verdict
from network import expect, wait_for
from provide_cases import INVENTORY, OFFICE, enter_parties, write_inventory
from trade_fixture import Trade

APPROVE = ("approve", "--all", "--from", OFFICE, "--yes")
COMMANDS_MAX = 30


def measure(programs: pathlib.Path, count: int) -> tuple[float, int, int]:
    """The seconds of all parties' commands, their number, and the most lines that one run of `provide` printed."""
    note(f"providing {count} datasets")
    seconds: list[float] = []
    lines = 0
    with Trade(programs) as trade:
        enter_parties(trade)
        write_inventory(trade, "spots", count)

        def timed(alias: str, *words: str) -> str:
            began = time.monotonic()
            done = trade.run(alias, *words)
            seconds.append(time.monotonic() - began)
            return done.stdout + done.stderr

        def notice_has_ended() -> bool:
            steps = trade.answer(OFFICE, "provide", f"spots{count - 1}.csv", "--dry-run")["steps"]
            return all(int(step.get("not_before_ms", 0)) < time.time() * 1000 for step in steps)

        while True:
            told = timed(OFFICE, *INVENTORY)
            lines = max(lines, told.count("\n"))
            if f"{count} of {count} datasets are provided" in told:
                return sum(seconds), len(seconds), lines
            expect(f"the table comes to an end: {told}", len(seconds) < COMMANDS_MAX)
            wait_for("the public notice ends", notice_has_ended, poll_seconds=1)
            for office in ("secrecy-authority", "sector-authority"):
                timed(office, *APPROVE)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("bin", type=pathlib.Path, help="folder of the optimised programs")
    parser.add_argument("--rounds", type=int, default=3)
    options = parser.parse_args()
    rounds = [[measure(options.bin, count) for count in (25, 250)] for _ in range(options.rounds)]
    small, large = ([statistics.median(one[size][figure] for one in rounds) for figure in range(3)] for size in range(2))
    table(["median", "25 datasets", "250 datasets", "ratio", "goal"], [
        ["seconds", small[0], large[0], large[0] / small[0], verdict(large[0] / small[0], 12, at_most=True)],
        ["commands of all parties", small[1], large[1], large[1] / small[1], verdict(large[1] / small[1], 1, at_most=True)],
        ["lines of one run", small[2], large[2], large[2] / small[2], verdict(large[2], 24, at_most=True)]])


if __name__ == "__main__":
    run(main)

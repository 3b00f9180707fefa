#!/usr/bin/env python3
"""Goal: the command line and both libraries give the refusals and warnings of safeguard_table.py.

Method: on one network with a host, each player goes through the table. Each library plays with the program and without it.
"""

import argparse
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from itertools import repeat
from pathlib import Path

sys.path += [str(Path(__file__).resolve().parents[1] / folder) for folder in ("e2e", "clients")]

import environment
from market import Auditor
from network import Failure
from players import Player
from ports import free_ports
from safeguard_steps import HOST, Products, Step
from safeguard_table import STORIES, WITH_THE_HOST_BACK, WITH_THE_HOST_DOWN
from serving import Service
from trade_fixture import SELLER, Trade

PLAYERS = ("cli", "python", "typescript")


class OneProfile(Trade):
    def home(self, alias: str) -> Path:
        return self.network.root


def play(own: Products, stories: dict[str, list[Step]]) -> int:
    """Returns the number of failures."""
    failures = 0
    for story, steps in stories.items():
        for number, step in enumerate(steps, start=1):
            try:
                step.play(own)
            except Failure as failure:
                print(f"FAILED {own.name}, {story}, step {number}: expected that {failure}", flush=True)
                failures += 1
    return failures


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("programs", type=Path, help="the folder of sanquan and sanquan-node")
    parser.add_argument("players", nargs="*", default=PLAYERS, help=f"any of {', '.join(PLAYERS)} (default: all)")
    options = parser.parse_args()
    if not set(options.players) <= set(PLAYERS):
        parser.error(f"the players are {', '.join(PLAYERS)}")
    if "python" in options.players:
        environment.enter()
    casts = [(name, is_alone) for name in options.players for is_alone in (False, True) if name != "cli" or not is_alone]
    with OneProfile(options.programs, strict=False) as trade, ExitStack() as stack:
        server, auditor = trade.network.directory / "server", Auditor(trade)
        trade.run(HOST, "serve", "prepare", server, "--host", "--address", f"127.0.0.1:{free_ports(1)[0]}")
        host, everybody = stack.enter_context(Service(trade.program, server, HOST, "--host", "--quota", "100MB")), []
        for name, is_alone in casts:
            player = Player(trade, name, SELLER)
            player.environment |= {"SANQUAN_PROGRAM": "none"} if is_alone else {}
            everybody.append(Products(auditor, stack.enter_context(player), name + "alone" * is_alone, server))
        with ThreadPoolExecutor(len(casts)) as pool:
            failures = sum(pool.map(play, everybody, repeat(STORIES)))
            host.stop()
            failures += sum(pool.map(play, everybody, repeat(WITH_THE_HOST_DOWN)))
            host.start()
            failures += sum(pool.map(play, everybody, repeat(WITH_THE_HOST_BACK)))
    print(f"{len(casts)} players, {failures} failures")
    return int(failures > 0)


if __name__ == "__main__":
    sys.exit(main())

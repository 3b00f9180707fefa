#!/usr/bin/env python3
"""Goal: every program that buys follows each story of table.py, or refuses before money moves and names one that can.

Method: on one network, the players take each step side by side. The ledger's orders and balances, and the saved file, decide.
"""

import argparse
import contextlib
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

sys.path += [str(Path(__file__).resolve().parents[1] / folder) for folder in ("e2e", "clients")]

import environment
from line import Fault
from market import Market, Visit
from network import Failure
from players import COMMANDS, Player
from ports import free_ports
from table import STORIES
from trade_fixture import PRICE, SELLER, Trade


def play(market, story, players):
    """Returns what went wrong. A player leaves the story at its first failure."""
    market.line.fault = Fault.NONE
    seller = market.trade.id_of(SELLER)
    before, failures = market.balance(seller), []
    visits = [Visit(market, story, player) for player in players]
    with ThreadPoolExecutor(len(visits)) as pool:
        for number, step in enumerate(story.steps, start=1):
            for visit, outcome in [(visit, pool.submit(step.play, visit)) for visit in visits]:
                try:
                    outcome.result()
                except Failure as failure:
                    failures.append(f"{visit.player.name}, step {number}: expected that {failure}")
                    visits.remove(visit)
    settled = sum(order["status"] == "SETTLED" for order in market.orders(market.wares[story.name]))
    if (earned := market.balance(seller) - before) != settled * PRICE:
        failures.append(f"the seller got {earned} fen for {settled} settled orders")
    return failures


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("programs", type=Path, help="the folder of sanquan and sanquan-node")
    parser.add_argument("players", nargs="*", default=list(COMMANDS), help=f"any of {', '.join(COMMANDS)} (default: all)")
    parser.add_argument("-k", dest="word", default="", help="only the stories with this word in their name")
    options = parser.parse_intermixed_args()
    stories = [story for story in STORIES if options.word in story.name]
    if not stories or not set(options.players) <= set(COMMANDS):
        parser.error(f"the players are {', '.join(COMMANDS)}; the stories are {', '.join(story.name for story in STORIES)}")
    if "python" in options.players:
        environment.enter()
    failed = []
    with Trade(options.programs) as trade, contextlib.ExitStack() as stack:
        for name in options.players:
            trade.join(f"{name}-buyer", deposit="50,000.00:CNY")
        players = [stack.enter_context(Player(trade, name, f"{name}-buyer")) for name in options.players]
        market = Market(trade, stories, *free_ports(1))  # no story makes a call
        stack.enter_context(market.publish_line())
        for story in stories:
            began = time.monotonic()
            failures = play(market, story, players)
            print(f"{story.name}: {time.monotonic() - began:.1f} s", *failures, sep="\n  FAILED ", flush=True)
            failed += [story.name] if failures else []
    print("failed:", ", ".join(failed) or "none")
    return int(bool(failed))


if __name__ == "__main__":
    sys.exit(main())

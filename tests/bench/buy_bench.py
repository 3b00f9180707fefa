#!/usr/bin/env python3
"""Times the first purchase of a small file by a distant buyer, from the command to the voucher, beside an earlier release.

Each side has its own network and seller. Relays on loopback add the delay, and charge one round trip for connecting.
The sides take turns. Leave SANQUAN_TEST_KEYS unset, because opening the key is part of a user's wait.
"""

import argparse
import contextlib
import pathlib
import statistics
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "e2e"))
from distant_trade import Relay, distant_buyer
from trade_fixture import BUYER, SELLER, Trade

GOAL = 0.6


def list_file(trade: Trade, number: int) -> str:
    (trade.home(SELLER) / f"rain{number}.csv").write_text(f"day,millimetres\n1,{number}\n")
    return str(trade.sell(f"rain{number}.csv")["listing"])


def time_purchase(trade: Trade, relays: list[Relay], listing: str) -> float:
    for relay in relays:
        relay.connections = relay.round_trips = 0
    began = time.monotonic()
    trade.run(BUYER, "buy", listing, "-o", f"{listing}.csv")
    seconds = time.monotonic() - began
    print(f"{trade.program}: {seconds:.3f} s, {sum(relay.connections for relay in relays)} connections, "
          f"round trips to the seller and each node: {[relay.round_trips for relay in relays]}", file=sys.stderr, flush=True)
    return seconds


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("programs", help="folder of this build's programs")
    parser.add_argument("release", help="folder of the programs of release 83ee3b56")
    parser.add_argument("--pairs", type=int, choices=range(1, 100), default=5, metavar="N")
    parser.add_argument("--validators", type=int, default=4)
    parser.add_argument("--round-trip-ms", type=float, default=30)
    options = parser.parse_args()
    seconds: list[list[float]] = [[], []]
    with contextlib.ExitStack() as stack:
        trades = [stack.enter_context(Trade(folder, options.validators)) for folder in (options.programs, options.release)]
        listings = [[list_file(trade, number) for number in range(options.pairs)] for trade in trades]
        relays = [stack.enter_context(distant_buyer(trade, options.round_trip_ms / 1000)) for trade in trades]
        for pair in range(options.pairs):
            for side in (0, 1) if pair % 2 else (1, 0):
                seconds[side].append(time_purchase(trades[side], relays[side], listings[side][pair]))
    ratios = [ours / theirs for ours, theirs in zip(*seconds, strict=True)]
    print(f"this build {statistics.median(seconds[0]):.2f} s, the release {statistics.median(seconds[1]):.2f} s; "
          f"ratio {statistics.median(ratios):.2f}, from {min(ratios):.2f} to {max(ratios):.2f} (goal: {GOAL})")


if __name__ == "__main__":
    main()

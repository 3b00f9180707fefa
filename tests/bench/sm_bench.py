#!/usr/bin/env python3
"""Compares a validator's processor time for a trade in the SM suite with a release's, and prints the medians of several pairs.

Each pair is one new network under the release's rules, with two validators of each side. So both sides execute the same blocks
at the same moment, and must reach the same root. The 2,000 parties play the market, because only there do all of them sign.
"""

import argparse
import pathlib
import time
from statistics import mean, median

from harness import ALL_RULES, LICENCES, MARKET, bench, note, run, table, verdict
from network import Network
from release_bench import spread
from released_cases import add_release_options, released_programs

GOALS = {("83ee3b56", "licences"): 0.65}  # Elsewhere a build should be no slower.
# For each phase of `sanquan bench`: the row's title, the key of its rate, and its options.
LOADS = {"licences": ("a licence, 32 parties", LICENCES, "--parties 32 --assets 256 --transactions 2400"),
         "market": ("a market trade, 2,000 parties", MARKET, "--parties 2000 --assets 2000 --seconds 15")}


def measure(options: argparse.Namespace, released: pathlib.Path, load: str, pair: int) -> tuple[float, float]:
    """Microseconds for a trade: the release's, and this build's."""
    title, rate, flags = LOADS[load]
    with Network(released, validators=4, kind="demo", flags=(*ALL_RULES, "--suite", "sm")) as network:
        nodes = network.validators
        new, old = nodes[pair % 2::2], nodes[1 - pair % 2::2]  # The sides swap seats, because the first node is asked most.
        for node in new:
            node.program = options.programs / "sanquan-node"
        network.start()
        samples: list[tuple[float, list[float]]] = []

        def sample() -> None:
            samples.append((time.time(), [mean(node.cpu_seconds() for node in side) for side in (old, new)]))

        found = bench(network, "--phases", load, *flags.split(), "--connections", 128, sample=sample)
        network.agreed(network.height())
    _, before = max(one for one in samples if one[0] <= found[rate + "_began_ms"] / 1000)
    trades = found[rate] * found[rate + "_seconds"]
    old_us, new_us = ((end - start) * 1e6 / trades for start, end in zip(before, samples[-1][1], strict=True))
    note(f"{title}, pair {pair + 1}, {trades:.0f} trades: {old_us:.0f} µs in the release, {new_us:.0f} µs in this build")
    return old_us, new_us


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("programs", type=pathlib.Path, help="folder of sanquan-node, built with the preset ci")
    parser.add_argument("--pairs", type=int, choices=range(1, 100), default=5, metavar="N", help="pairs of runs (default 5)")
    parser.add_argument("--load", choices=LOADS, help="measure only this one")
    add_release_options(parser)
    options = parser.parse_args()
    released = released_programs(options)
    rows = []
    for load in [options.load] if options.load else LOADS:
        pairs = [measure(options, released, load, pair) for pair in range(options.pairs)]
        ratios = [new / old for old, new in pairs]
        rows.append((LOADS[load][0], *map(spread, zip(*pairs, strict=True)), spread(ratios),
                     verdict(median(ratios), GOALS.get((options.release, load), 1), at_most=True)))
    table(("processor µs for", options.release, "this build", "ratio", "goal"), rows)


if __name__ == "__main__":
    run(main)

#!/usr/bin/env python3
"""Measures the market's trades a second with and without the nodes' access log, in alternating runs on new networks."""

import argparse
import statistics

from harness import MARKET, STRICT, bench, note, run, running, table, verdict

# isort: split
from network import Node

RATIO_MIN = 0.97


def measure(options: argparse.Namespace, *, logs: bool) -> float:
    def prepare(nodes: list[Node]) -> None:
        for node in nodes:
            node.append("" if logs else "[access_log]\ndays = 0\n")

    with running(options.bin, options.validators, STRICT, prepare) as network:
        sizes = f"--transactions {3 * options.parties} --parties {options.parties} --assets {options.parties}"
        rate = float(bench(network, "--phases", "market", "--seconds", str(options.seconds), *sizes.split())[MARKET])
        size = sum(file.stat().st_size for node in network.nodes for file in node.data.glob("access/*"))
    note(f"  log {'on' if logs else 'off'}: {rate:,.0f} trades/s, {size:,} bytes logged")
    return rate


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("bin", help="folder of the optimised programs")
    parser.add_argument("--runs", type=int, default=5, help="pairs of runs")
    parser.add_argument("--seconds", type=int, default=10, help="how long each market lasts")
    parser.add_argument("--parties", type=int, default=2000)
    parser.add_argument("--validators", type=int, default=4)
    options = parser.parse_args()
    pairs = [{logs: measure(options, logs=logs) for logs in (turn % 2 == 0, turn % 2 == 1)} for turn in range(options.runs)]
    ratios = sorted(pair[True] / pair[False] for pair in pairs)
    ratio = statistics.median(ratios)
    rates = [statistics.median(pair[logs] for pair in pairs) for logs in (False, True)]
    table(("trades/s without the log", "with it", "median ratio", "least", "most", "goal"),
          [(*rates, ratio, ratios[0], ratios[-1], verdict(ratio, RATIO_MIN))])


if __name__ == "__main__":
    run(main)

#!/usr/bin/env python3
"""Measures finality at light load with every vote key in SoftHSM, against key files (docs/internals/performance.md).

Each round makes one network of four validators of each kind, in alternating order. The goal is at most 1.3 times.
"""

import argparse
import pathlib
import statistics
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "e2e"))
from devices import Token
from network import Network
from network_bench import Figures, bench
from upgrade_cases import wait_until_connected

GOAL = 1.3


def finality_ms(bin_dir: str, samples: int, *, in_tokens: bool) -> float:
    with Network(bin_dir, validators=4, kind="demo") as network:
        for node in network.validators:
            env = {}
            if in_tokens:
                token = Token(network.directory / node.name)
                token.take(node, "vote")
                env = token.env
            network.start([node], env=env)
        network.start(network.audits)
        wait_until_connected(network.nodes)
        return float(bench(network, "--phases", "latency", "--light-rate", "60", "--assets", "256", light=samples)["finality_ms_p50"])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("bin_dir")
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--samples", type=int, default=200, help="transactions in a round, sent one by one")
    parser.add_argument("--json", action="store_true")
    options = parser.parse_args()
    tempfile.tempdir = "/var/tmp"  # a disk, where /tmp may be memory
    medians: dict[bool, list[float]] = {False: [], True: []}
    for round_number in range(options.rounds):
        for in_tokens in (False, True) if round_number % 2 == 0 else (True, False):
            medians[in_tokens].append(finality_ms(options.bin_dir, options.samples, in_tokens=in_tokens))
    files, tokens = statistics.median(medians[False]), statistics.median(medians[True])
    figures = Figures(options.json)
    figures.show("light load, median finality, vote keys in SoftHSM", tokens, "ms", files, "in files")
    figures.show("SoftHSM against files", tokens / files, "times", GOAL, "goal")


if __name__ == "__main__":
    main()

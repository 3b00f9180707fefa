#!/usr/bin/env python3
"""Measures networks of the SM suite beside standard ones, in alternating runs of `sanquan bench`, and prints the medians."""

import argparse
import statistics

from harness import ALL_RULES, BATCHES, LICENCES, SINGLES, bench, note, run, running, table

SUITES = ("standard", "sm")
FIGURES = {
    "signature_verifications_per_second_per_core": "signature checks per core and second, without tables",
    SINGLES: "single sales per second",
    BATCHES: "sales per second in batches",
    LICENCES: "licence trades per second",
    "finality_ms_p50": "final at light load, ms",
}


def measure(options: argparse.Namespace, suite: str) -> dict[str, float]:
    note(f"suite {suite}")
    with running(options.bin, options.validators, (*ALL_RULES, "--suite", suite)) as network:
        found: dict[str, float] = bench(
            network, "--phases", "latency,singles,batches,licences", "--transactions", options.transactions,
            "--batches", options.batches, "--assets", options.assets, "--light", 20)
        return found


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("bin", help="folder of the optimised programs")
    parser.add_argument("--runs", type=int, default=3, help="of each suite")
    parser.add_argument("--validators", type=int, default=4)
    parser.add_argument("--transactions", type=int, default=800)
    parser.add_argument("--batches", type=int, default=40)
    parser.add_argument("--assets", type=int, default=3200)
    options = parser.parse_args()
    runs = [{suite: measure(options, suite) for suite in SUITES} for _ in range(options.runs)]

    def median(suite: str, key: str) -> float:
        return statistics.median(one[suite][key] for one in runs)

    rows = []
    for key, title in FIGURES.items():
        standard, sm = (median(suite, key) for suite in SUITES)
        of_limit = [median(suite, f"{key}_ratio") if f"{key}_ratio" in runs[0][suite] else "" for suite in SUITES]
        rows.append((title, standard, sm, sm / standard, *of_limit))
    table(("figure", "standard", "SM", "SM / standard", "standard / its limit", "SM / its limit"), rows)


if __name__ == "__main__":
    run(main)

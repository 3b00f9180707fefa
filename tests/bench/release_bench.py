#!/usr/bin/env python3
"""Compares a build with a release in alternating pairs of runs, and prints medians, ranges and goals.

Each run has a new network and uses its own version's client, with the same sizes. A pair takes about a minute.
"""

import argparse
import dataclasses
import pathlib
from statistics import median

from harness import ALL_RULES, BATCHES, SINGLES, bench, note, number, run, running, table, verdict
from ratio_chart import make_chart
from released_cases import add_release_options, released_programs

WORKLOAD = "--transactions 10000 --batches 400 --assets 10000 --light 300 --light-rate 60"
TRIAL = "--transactions 20 --batches 2 --assets 256 --light 3"
ALSO_UNBUNDLED = " --phases latency,singles,batches,both-signed,unbundled"
FIRST_RELEASE = "1e4ed69"  # It has no policy set, and never bundles.


@dataclasses.dataclass
class Figure:
    """One figure of every pair. The goal is for the ratio of new to old."""

    name: str
    old: list
    new: list
    goal: float = 0
    is_delay: bool = False  # lower is better

    @property
    def ratios(self):
        return [new / old for old, new in zip(self.old, self.new, strict=True)]


def figures_of(pairs, is_first_release):
    def figure(name, key, goal=0, *, is_delay=False):
        """`goal` holds against the first release. Against a later one, the goal is to be no slower."""
        return Figure(name, [old[key] for old, _ in pairs], [new[key] for _, new in pairs],
                      1 if goal and not is_first_release else goal, is_delay)

    unbundled = "unbundled_" + SINGLES
    return [
        figure("sales/s in batches of 100", BATCHES, 2.2),
        figure("single sales/s", SINGLES, 1.6),
        figure("final at light load, p50, ms", "finality_ms_p50", 0.8, is_delay=True),
        figure("final at light load, p99, ms", "finality_ms_p99", 0.8, is_delay=True),
        figure("single sales/s ÷ L", SINGLES + "_ratio"),
        Figure("single sales/s, one HTTP request each", [old[SINGLES if is_first_release else unbundled] for old, _ in pairs],
               [new[unbundled] for _, new in pairs]),
        figure("V, signature checks/s per core", "signature_verifications_per_second_per_core"),
        figure("sales/s in batches, signed by both parties", "both_signed_" + BATCHES),
        figure("single sales/s, signed by both parties", "both_signed_" + SINGLES),
        figure("sealed at light load, p50, ms", "sealed_ms_p50"),
        figure("processor µs per batched sale, all processes", BATCHES + "_processor_us"),
        figure("processor µs per single sale, all processes", SINGLES + "_processor_us"),
    ]


def measure(label, programs, flags, workload):
    note(label)
    with running(programs, flags=flags) as network:
        found = bench(network, *workload.split())
    note(f"  batches {number(found[BATCHES])}/s, singles {number(found[SINGLES])}/s, "
         f"final {number(found['finality_ms_p50'])} / {number(found['finality_ms_p99'])} ms")
    return found


def spread(values):
    return f"{number(median(values))} ({number(min(values))} to {number(max(values))})"


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("programs", type=pathlib.Path, help="folder of sanquan and sanquan-node, built with the preset ci")
    parser.add_argument("--pairs", type=int, choices=range(1, 100), default=5, metavar="N", help="pairs of runs (default 5)")
    parser.add_argument("--chart", type=pathlib.Path, metavar="FILE", help="also draw the four goals into this SVG file")
    parser.add_argument("--trial", action="store_true", help="use tiny sizes, to try the script; the figures mean nothing")
    add_release_options(parser)
    options = parser.parse_args()
    if not (options.programs / "sanquan-node").exists():
        parser.error(f"{options.programs} has no sanquan-node; run `cmake --build --preset ci` and pass build/ci/bin")
    workload = TRIAL if options.trial else WORKLOAD
    release, today = options.release, (ALL_RULES, workload + ALSO_UNBUNDLED)
    sides = [(release, released_programs(options), *(((), workload) if release == FIRST_RELEASE else today)),
             ("this build", options.programs, *today)]
    pairs = []
    for count in range(1, options.pairs + 1):
        found = {name: measure(f"Pair {count} of {options.pairs}: {name}", *side) for name, *side in sides}
        pairs.append((found[release], found["this build"]))
        sides.reverse()  # so that a drifting machine favours neither
    figures = figures_of(pairs, release == FIRST_RELEASE)
    table(("figure", release, "this build", "ratio", "goal"),
          [(one.name, spread(one.old), spread(one.new), spread(one.ratios),
            verdict(median(one.ratios), one.goal, at_most=one.is_delay) if one.goal else "") for one in figures])
    if options.chart:
        options.chart.write_text(make_chart(release, [one for one in figures if one.goal]), encoding="utf-8")


if __name__ == "__main__":
    run(main)

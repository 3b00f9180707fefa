#!/usr/bin/env python3
"""Compares a build with a release in alternating pairs of runs, and prints medians, ranges and goals.

Each side gets new networks under its newest rules. This build's client drives both, with the same operations.
A pair takes about four minutes. --brief measures only licences, batches and light load, on one small network.
"""

import argparse
import dataclasses
import os
import pathlib
from statistics import median

from harness import ALL_RULES, BATCHES, LICENCES, MARKET, SINGLES, STRICT, bench, note, number, run, running, table, verdict
from machine_model import Sampler
from released_cases import add_release_options, released_programs, with_client
from thread_chart import COLOURS, by_name, make_chart

FIRST_RELEASE = "1e4ed69"  # It has no policy set and no journal.
UNBUNDLED, BOTH_SIGNED = "unbundled_" + SINGLES, "both_signed_" + SINGLES
EXECUTOR = "market_executor_us"
# The ratios that a build should reach against a release. Where none is named, it should be no slower.
GOALS = {"dc14a9b": {MARKET: 2, LICENCES: 2, BOTH_SIGNED: 2, UNBUNDLED: 1.5, BATCHES: 1.5},
         "0985a185": {MARKET: 1.3, UNBUNDLED: 1.25, BATCHES: 1.3, EXECUTOR: 0.5},
         "83ee3b56": {MARKET: 0.95},
         "a6ea7f9c": {MARKET: 0.9}}
CHARTED = {MARKET: "a trade in the market", UNBUNDLED: "a single sale", BATCHES: "a sale in a batch"}
# For each network: its options, and the options of each benchmark on it.
NETWORKS = (
    (ALL_RULES, ("--phases latency,unbundled --light 300 --light-rate 60", "--phases batches --seconds 5")),
    (ALL_RULES, ("--phases both-signed --parties 2048 --assets 2048 --batches 1",)),
    (STRICT, ("--phases market,licences --transactions 6000 --parties 2000 --assets 2000 --seconds {seconds}",)),
)
MARKET_ALONE = ((STRICT, ("--phases market --parties 2000 --assets 2000 --seconds {seconds}",)),)
BRIEF = ((ALL_RULES, (("--phases latency,batches,licences --light 40 --light-rate 60 --batches 100 --assets 1200 "
                       "--transactions 1600 --connections 64"),)),)
# OpenSSL then ignores bit 29 of CPUID leaf 7, which announces the SHA instructions of x86.
WITHOUT_SHA = {"OPENSSL_ia32cap": ":~0x20000000"}
TRIAL = "--transactions 20 --batches 2 --assets 256 --light 3 --parties 4 --seconds 1"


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


def figures_of(pairs, release):
    def figure(name, key, *, has_goal=False, is_delay=False):
        goal = GOALS.get(release, {}).get(key, 1) if has_goal else 0
        return Figure(name, [old.get(key) for old, _ in pairs], [new.get(key) for _, new in pairs], goal, is_delay)

    rates = (("market trades/s", MARKET), ("licences/s in four transactions", LICENCES),
             ("sales/s among 2,048 parties", BOTH_SIGNED), ("sales/s, one request each", UNBUNDLED),
             ("sales/s in batches", BATCHES))
    figures = [
        *(figure(name, key, has_goal=True) for name, key in rates),
        figure("µs of the executor's thread for a market trade", EXECUTOR, has_goal=True, is_delay=True),
        figure("final at light load, p50, ms", "finality_ms_p50", has_goal=True, is_delay=True),
        figure("final at light load, p99, ms", "finality_ms_p99", has_goal=True, is_delay=True),
        *(figure("processor µs for each of: " + name, key + "_processor_us") for name, key in rates),
        figure("V, signature checks/s per core", "signature_verifications_per_second_per_core"),
    ]
    return [one for one in figures if None not in one.new]


def measure(label, programs, options):
    note(label)
    found = {}
    for flags, workloads in BRIEF if options.brief else MARKET_ALONE if options.market else NETWORKS:
        with running(programs, flags=flags) as network:
            for workload in workloads:
                words = workload.format(seconds=options.seconds).split()
                sampler = Sampler(network.validators[0])
                answer = bench(with_client(network, options.programs), *(words[:2] + TRIAL.split() if options.trial else words),
                               sample=sampler)
                found |= answer | {("threads", key): sampler.costs(answer, key)[1] for key in CHARTED if key in answer}
    # LevelDB's thread has the name of the thread that started it, so only the busiest of this name counts.
    if MARKET in found:
        found[EXECUTOR] = max((seconds * 1e6 for seconds, name in found["threads", MARKET] if name == "executor"), default=1)
    note("  " + ", ".join(f"{key} {number(found[key])}" for key in (
        MARKET, LICENCES, BOTH_SIGNED, UNBUNDLED, BATCHES, EXECUTOR, "finality_ms_p50", "finality_ms_p99") if key in found))
    return found


def spread(values):
    return f"{number(median(values))} ({number(min(values))} to {number(max(values))})"


def median_threads(runs, key):
    found = [by_name(one["threads", key]) for one in runs]
    return {name: median(one[name] for one in found) for name in COLOURS}


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("programs", type=pathlib.Path, help="folder of sanquan and sanquan-node, built with the preset ci")
    parser.add_argument("--pairs", type=int, choices=range(1, 100), default=5, metavar="N", help="pairs of runs (default 5)")
    parser.add_argument("--seconds", type=int, default=10, help="how long each market lasts (default 10)")
    parser.add_argument("--without-sha", action="store_true", help="hash as an x86 processor without SHA instructions does")
    extent = parser.add_mutually_exclusive_group()
    extent.add_argument("--brief", action="store_true", help="run short loads, whose clock does not wait for the journal")
    extent.add_argument("--market", action="store_true", help="run only the market")
    extent.add_argument("--chart", type=pathlib.Path, metavar="FILE", help="also draw this build's threads into this SVG file")
    parser.add_argument("--trial", action="store_true", help="use tiny sizes, to try the script; the figures mean nothing")
    add_release_options(parser)
    options = parser.parse_args()
    if not (options.programs / "sanquan-node").exists():
        parser.error(f"{options.programs} has no sanquan-node; run `cmake --build --preset ci` and pass build/ci/bin")
    release = options.release
    if release == FIRST_RELEASE:
        parser.error(f"{release} has no journal and cannot carry these loads; leave out --release")
    sides = [(release, released_programs(options)), ("this build", options.programs)]
    if options.without_sha:
        os.environ.update(WITHOUT_SHA)
    pairs = []
    for count in range(1, options.pairs + 1):
        found = {name: measure(f"Pair {count} of {options.pairs}: {name}", programs, options) for name, programs in sides}
        pairs.append((found[release], found["this build"]))
        sides.reverse()  # so that a drifting machine favours neither
    figures = figures_of(pairs, release)
    table(("figure", release, "this build", "ratio", "goal"),
          [(one.name, spread(one.old), spread(one.new), spread(one.ratios),
            verdict(median(one.ratios), one.goal, at_most=one.is_delay) if one.goal else "") for one in figures])
    if options.chart:
        loads = {name: median_threads([new for _, new in pairs], key) for key, name in CHARTED.items()}
        options.chart.write_text(make_chart(loads), encoding="utf-8")


if __name__ == "__main__":
    run(main)

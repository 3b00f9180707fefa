#!/usr/bin/env python3
"""Shows the progress of a build for build.sh, whose output from ninja it reads on standard input.

One step may take a thousand times as long as another, so the estimate weighs each by the sources that it compiles.
Usage: build_progress.py FOLDER STEPS, where the file STEPS will hold the output of a dry run.
"""

import os
import re
import signal
import sys
import threading
import time
from pathlib import Path

STEP = re.compile(r"\[\d+/\d+\] (.*)")
INCLUDED_SOURCE = re.compile(r'^#include "(.+\.cc)"$', re.MULTILINE)
HEAVY_LIBRARY = re.compile(r"^#include <(boost/asio|boost/beast|CLI|spdlog|regex)", re.MULTILINE)

# Weights are seconds of one processor. Only their proportions matter, because the pace is measured.
SMALL_STEP, UNIT, HEADERS, LIBRARY, CONSOLE = 0.1, 2.0, 9.0, 6.0, 30.0
BYTES_A_SECOND, GENERATED_BYTES_A_SECOND = 18_000, 110_000
# The first steps mostly generate code or come from the cache, so they say little about the pace.
WARM_UP_SECONDS = 10


def weigh(folder: Path, step: str) -> float:
    if step.endswith(".gch"):
        return HEADERS
    if not step.endswith(".o"):
        return CONSOLE if "web console" in step else SMALL_STEP
    unit = folder / step.split()[-1].removesuffix(".o")
    sources = [Path(name) for name in INCLUDED_SOURCE.findall(unit.read_text("utf-8"))] if unit.is_file() else []
    weight, libraries = UNIT, set[str]()
    for source in filter(Path.is_file, sources):
        weight += source.stat().st_size / (GENERATED_BYTES_A_SECOND if source.name.endswith(".pb.cc") else BYTES_A_SECOND)
        libraries.update(HEAVY_LIBRARY.findall(source.read_text("utf-8", "replace")))
    return weight + LIBRARY * len(libraries)


def seconds_left(weights: dict[str, float], ends: dict[str, float], now: float, jobs: int) -> float | None:
    """`ends` has the second at which each finished step ended. None means that it is too early to tell."""
    measured = [step for step in weights if ends.get(step, 0) > WARM_UP_SECONDS]
    done = sum(weights[step] for step in measured)
    if done < 2 * HEADERS * jobs:
        return None
    last = max(ends[step] for step in measured)
    waiting = sum(weight for step, weight in weights.items() if step not in ends)
    return max(0.0, (last - WARM_UP_SECONDS) * waiting / done - (now - last))


def clock(seconds: float) -> str:
    return f"{int(seconds) // 60}:{int(seconds) % 60:02}"


def sentence(folder: Path, now: float, left: float | None) -> str:
    chinese = os.environ.get("SANQUAN_BUILD_LANGUAGE") == "zh"
    if left is None:
        return f"正在编译 {folder}：已用 {clock(now)}" if chinese else f"Building {folder}: {clock(now)} so far"
    rest = clock(left // 10 * 10 + 10)
    return f"正在编译 {folder}：已用 {clock(now)}，约剩 {rest}" if chinese else f"Building {folder}: {clock(now)} so far, about {rest} left"


def main() -> None:
    folder, steps = Path(sys.argv[1]), Path(sys.argv[2])
    jobs = int(os.environ.get("SANQUAN_JOBS") or os.cpu_count() or 1)
    began, next_line = time.monotonic(), 5.0
    ends: dict[str, float] = {}
    weights: dict[str, float] = {}

    def follow() -> None:
        for line in sys.stdin.buffer:
            if found := STEP.match(line.decode(errors="replace")):
                ends[found[1]] = time.monotonic() - began

    reader = threading.Thread(target=follow)
    reader.start()
    reader.join(1)
    while reader.is_alive():
        now = time.monotonic() - began
        if not weights and now > 3 * WARM_UP_SECONDS:  # the generated sources exist by now
            weights = {step: weigh(folder, step) for step in STEP.findall(steps.read_text("utf-8", "replace"))}
        text = sentence(folder, now, seconds_left(weights, ends, now, jobs))
        # A terminal shows one line that is rewritten. A log gets ever fewer lines, so that a slow build stays readable.
        if sys.stdout.isatty():
            print(f"\r{text}\x1b[K", end="", flush=True)
        elif now >= next_line:
            next_line = now + max(60, now / 4)
            print(text, flush=True)
        reader.join(1)


if __name__ == "__main__":
    signal.signal(signal.SIGINT, signal.SIG_DFL)  # Ctrl-C ends the build without a traceback
    main()

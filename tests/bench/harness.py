"""What the benchmarks share: new demo networks on a disk, `sanquan bench` with progress, and tables."""

import concurrent.futures
import contextlib
import json
import pathlib
import sys
import tempfile
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "e2e"))
from network import Failure, Network, wait_for

ALL_RULES = ("--policy", "yunnan")  # The newest rules, the invariants and the journal need no option.
STRICT = (*ALL_RULES, "--strict")
SINGLES, BATCHES, LICENCES = "transactions_per_second", "operations_per_second", "licence_trades_per_second"
MARKET = "market_trades_per_second"
SAMPLE_SECONDS = 0.1
PROGRESS_SECONDS = 10


def note(text):
    print(text, file=sys.stderr, flush=True)


@contextlib.contextmanager
def running(programs, validators=4, flags=ALL_RULES, prepare=lambda nodes: None):
    """A new demo network whose nodes are all connected. `prepare` may edit their configurations first."""
    with Network(programs, validators=validators, kind="demo", flags=flags) as network:
        prepare(network.nodes)
        network.start()
        wait_for("the validators connect",
                 lambda: all(node.metric("sanquan_peers") >= len(network.nodes) - 1 for node in network.validators))
        yield network


def bench(network, *flags, sample=lambda: None):
    """The JSON answer of `sanquan bench`; a refused transaction fails it. Calls `sample` before, during and after the run."""
    began = shown = time.monotonic()
    sample()
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        work = pool.submit(network.cli, "--json", "bench", *map(str, flags), seconds=None)
        while not concurrent.futures.wait([work], SAMPLE_SECONDS).done:
            sample()
            if time.monotonic() - shown >= PROGRESS_SECONDS:
                shown = time.monotonic()
                note(f"  {shown - began:.0f} s, height {network.height(network.nodes[:1])}")
    sample()
    return json.loads(work.result().stdout.splitlines()[-1])


def number(value):
    return f"{value:,.{0 if value >= 100 else 1 if value >= 3 else 2}f}"


def table(heads, rows):
    """Prints a table in Markdown, as docs/internals/performance.md has it."""
    for row in (heads, ["---"] * len(heads), *rows):
        print("| " + " | ".join(cell if isinstance(cell, str) else number(cell) for cell in row) + " |")
    print(flush=True)


def verdict(value, goal, at_most=False):
    met = value <= goal if at_most else value >= goal
    return f"{'≤' if at_most else '≥'} {goal:g}: {'met' if met else 'missed'}"


def run(main):
    tempfile.tempdir = "/var/tmp"  # a disk, where /tmp may be memory
    try:
        main()
    except (Failure, OSError) as failure:
        sys.exit(str(failure))

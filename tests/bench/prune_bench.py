#!/usr/bin/env python3
"""Measures what a node's disk and memory need over time, and what pruning and the background check cost."""

import argparse
import pathlib
import statistics
import time

from harness import SINGLES, bench, note, run, running, table, verdict  # isort: skip
from fast_clock import HOUR, fast_clock
from network import Network, Node, wait_for

PRUNE = "[history]\nkeep_hours = 2\n"
STEPS_PER_PERIOD = 2
QUIET_STEPS = 1_000  # sent one at a time, so each has blocks of its own
IDLE_BLOCKS_PER_YEAR = 365 * 24 * 360  # at the default heartbeat of ten seconds
STORES = ("blocks", "index", "state")


def megabytes(folder: pathlib.Path) -> float:
    """Of the files that grow with history: not manifests and checkpoints."""
    total = 0
    for file in folder.rglob("*"):
        try:
            total += file.stat().st_size if file.suffix in (".ldb", ".log") else 0
        except FileNotFoundError:
            continue  # a compaction has removed it
    return total / 1e6


def sizes(node: Node) -> list[float]:
    return [sum(map(megabytes, node.data.glob(store + "*"))) for store in STORES]


def sell(network: Network, count: int) -> dict[str, float]:
    found: dict[str, float] = bench(network, "--phases", "singles", "--transactions", count, "--assets", 256)
    return found


def index_all(network: Network, node: Node) -> None:
    """A busy node puts its journal off until somebody asks."""
    target = f"/v1/journal?from={network.height([node])}&limit=1"
    wait_for("the journal is complete",
             lambda: network.cli("--node", node.name, "get", target, "--as", "regulator", check=False).returncode == 0, 120)


def level(options: argparse.Namespace) -> None:
    """The same number of payments in each hour, over ten times the kept period."""
    def prepare(nodes: list[Node]) -> None:
        nodes[0].append(PRUNE + "state_file_bytes = 1048576\n")

    rows = []
    with fast_clock(options.bin, 2 * options.periods) as advance, running(options.bin, options.validators, prepare=prepare) as network:
        validator, archive = network.validators[0], network.audits[0]
        for period in range(1, options.periods + 1):
            for _ in range(STEPS_PER_PERIOD):
                began = time.monotonic()
                advance(2 * HOUR // STEPS_PER_PERIOD)
                network.submit(options.trades // 10, connections=24)
                index_all(network, validator)
                time.sleep(max(0.0, began + 3 - time.monotonic()))  # the pruner's and the index's turns
            index_all(network, archive)
            rows.append((str(period), *sizes(validator), *sizes(archive)))
            note(f"period {period} of {options.periods}")
    table(("period", *(f"{who}: {store}, MB" for who in ("pruning", "archive") for store in STORES)), rows)
    late = rows[len(rows) // 5:]
    early_size, late_size = (statistics.median(row[1] + row[2] for row in part)
                             for part in (late[:max(1, len(late) // 2)], late[len(late) // 2:]))
    ratio = late_size / early_size
    print(f"blocks, receipts and indexes, later periods / earlier ones: {ratio:.2f} ({verdict(ratio, 1.2, at_most=True)})")


def settled(network: Network, node: Node) -> list[float]:
    """The stores' sizes, the state's keys and the memory after a restart, which compresses LevelDB's logs into tables."""
    index_all(network, node)
    node.stop()
    network.start([node])
    return [*sizes(node), node.metric("sanquan_state_keys"), node.memory_bytes() / 1e6]


def growth(options: argparse.Namespace) -> None:
    """Scales measured runs to a million trades and to an idle year."""
    def prepare(nodes: list[Node]) -> None:
        for node in nodes:
            node.append("[consensus]\nheartbeat_ms = 500\n")

    rows: list[tuple[str | float, ...]] = []
    with running(options.bin, options.validators, prepare=prepare) as network:
        node = network.audits[0]

        def measure(title: str, scale: float, before: list[float]) -> None:
            network.agreed(network.height())
            rows.append((title, *((new - old) * scale for new, old in zip(settled(network, node), before, strict=True))))

        # First, because a store that is still tidying up after a load would be scaled to the whole year.
        before, height = settled(network, node), network.height([node])
        time.sleep(options.idle_seconds)
        after, blocks = settled(network, node), network.height([node]) - height
        added = [(new - old) * IDLE_BLOCKS_PER_YEAR / blocks for new, old in zip(after, before, strict=True)]
        # Empty blocks add no key, and scaling would only magnify the noise of the memory.
        rows.append((f"an idle year, from {blocks} blocks", *added[:-1], "none"))
        sell(network, 100)
        loads = {"licence trades in a quiet market": ("licences", "--transactions", QUIET_STEPS, "--connections", 1),
                 "sales of ownership": ("singles", "--transactions", options.trades),
                 "licence trades": ("licences", "--transactions", options.trades)}
        for title, load in loads.items():
            before = settled(network, node)
            trades = bench(network, "--phases", *load, "--assets", 256)["trades_settled"]
            measure(f"a million {title}, from {trades:,}", 1e6 / trades, before)
    table(("scaled to", *(f"{store}, MB" for store in STORES), "state keys", "memory after a start, MB"), rows)


def cost_run(options: argparse.Namespace, is_on: bool) -> tuple[float, float]:
    """(sales per second, validators' processor seconds) of a load during which an equal, older one is pruned."""
    def prepare(nodes: list[Node]) -> None:
        for node in nodes:
            node.append("" if is_on else "[scrub]\nmegabytes_per_second = 0\n")
            node.append(PRUNE if is_on and node.config["role"] == "validator" else "")

    with fast_clock(options.bin, 3) as advance, running(options.bin, options.validators, prepare=prepare) as network:
        sell(network, options.trades)
        for node in network.nodes:  # a pass of the background check begins with each start
            node.stop()
        advance(3 * HOUR)
        network.start()
        before = sum(node.cpu_seconds() for node in network.validators)
        rate = sell(network, options.trades)[SINGLES]
        seconds = sum(node.cpu_seconds() for node in network.validators) - before
        note(f"{'on' if is_on else 'off'}: {rate:.0f} per second, blocks from {network.validators[0].status()['history']['first_height']}")
        return rate, seconds


def cost(options: argparse.Namespace) -> None:
    runs = [[cost_run(options, is_on) for is_on in (False, True)] for _ in range(options.runs)]
    off, on = ([statistics.median(one[side][figure] for one in runs) for figure in (0, 1)] for side in (0, 1))
    table(("figure", "off", "on", "on / off", "goal"),
          [("single sales per second", off[0], on[0], on[0] / off[0], verdict(on[0] / off[0], 0.95)),
           ("validators' processor seconds", off[1], on[1], on[1] / off[1], verdict(on[1] / off[1], 1.05, True))])


def main() -> None:
    parts = {"level": level, "growth": growth, "cost": cost}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("bin", help="folder of the optimised programs")
    parser.add_argument("--part", choices=parts, default="level")
    parser.add_argument("--trades", type=int, default=20_000, help="of a measured run; level sends a tenth as many payments in each hour")
    parser.add_argument("--periods", type=int, default=10)
    parser.add_argument("--validators", type=int, default=4)
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--idle-seconds", type=int, default=30)
    options = parser.parse_args()
    parts[options.part](options)


if __name__ == "__main__":
    run(main)

#!/usr/bin/env python3
"""Measures how long a new audit node needs for a quiet ledger, on a disk whose syncs take a fixed time.

One block in a hundred holds a payment, and two validators serve them on loopback. The clock runs from the node's start until it
reports their height and root. A release's runs mostly wait for the disk, so they run side by side, each on its own network.
"""

import argparse
import concurrent.futures
import contextlib
import pathlib
import re
import shutil
import statistics
import sys
import tempfile
import time
from collections.abc import Iterator
from typing import NamedTuple

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "e2e"))
from aged_network import BLOCKS_AN_HOUR, age, found_long_ago, height_of, slow_disk
from harness import note, run, table, verdict
from network import Node, expect, wait_for
from ports import free_ports

ADDRESS = re.compile(r"127\.0\.0\.1:\d+")


class Run(NamedTuple):
    seconds: float
    processor_seconds: float


@contextlib.contextmanager
def served(ledger: pathlib.Path, programs: pathlib.Path) -> Iterator[tuple[Node, Node]]:
    """A copy of the network on other ports. Yields its stopped audit node and one of its running validators."""
    with tempfile.TemporaryDirectory() as copy:
        shutil.copytree(ledger, copy, dirs_exist_ok=True)
        configs = {file: file.read_text() for file in pathlib.Path(copy).glob("nodes/*/node.toml")}
        addresses = set(ADDRESS.findall("".join(configs.values())))
        ports = dict(zip(addresses, free_ports(len(addresses)), strict=True))
        for file, text in configs.items():
            file.write_text(ADDRESS.sub(lambda found: f"127.0.0.1:{ports[found[0]]}", text))
        nodes = [Node(programs / "sanquan-node", file.parent) for file in configs]
        servers = [node for node in nodes if (node.data / "blocks").exists()]
        try:
            for server in servers:
                server.start()
            wait_for("the validators answer", lambda: all(server.status() for server in servers), 120)
            yield next(node for node in nodes if node.config["role"] == "audit"), servers[0]
        finally:
            for node in nodes:
                if node.running():
                    node.kill()


def catch_up(audit: Node, server: Node, disk: dict[str, str]) -> Run:
    shutil.rmtree(audit.data)
    height, began = height_of(server), time.monotonic()
    audit.start(env=disk)
    wait_for("the audit node catches up", lambda: not audit.running() or height_of(audit) == height, 60 + height / 20, 0.1)
    expect(f"the audit node runs: {audit.log()[-2000:]}", audit.running())
    result = Run(time.monotonic() - began, audit.cpu_seconds())
    expect("it has the validators' root", audit.status()["state_root"] == server.status()["state_root"])
    audit.stop()
    note(f"  {audit.program}: {height} blocks in {result.seconds:.2f} s, {result.processor_seconds:.2f} processor seconds")
    return result


def measure(ledger: pathlib.Path, programs: pathlib.Path, disk: dict[str, str], runs: int) -> list[Run]:
    with served(ledger, programs) as (audit, server):
        return [catch_up(audit, server, disk) for _ in range(runs)]


def measure_side_by_side(ledger: pathlib.Path, programs: pathlib.Path, disk: dict[str, str], runs: int) -> list[Run]:
    with contextlib.ExitStack() as stack, concurrent.futures.ThreadPoolExecutor(runs) as pool:
        networks = [stack.enter_context(served(ledger, programs)) for _ in range(runs)]
        return list(pool.map(lambda nodes: catch_up(nodes[0], nodes[1], disk), networks))


def make_ledgers(tools: pathlib.Path, founder: pathlib.Path, blocks: int, folder: pathlib.Path) -> None:
    """Leaves the network in folder/short with a tenth of the blocks, and in folder/long with all."""
    with found_long_ago(tools, founder, blocks) as network:
        for name, height in (("short", blocks // 10), ("long", blocks)):
            age(tools, network, height)
            shutil.copytree(network.root, folder / name)


def ratio(above: list[Run], below: list[Run]) -> float:
    return statistics.median(one.seconds / other.seconds for one, other in zip(above, below, strict=True))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("programs", type=pathlib.Path, help="folder of this build's programs and preloaded libraries")
    parser.add_argument("--release", type=pathlib.Path, help="folder of a release's programs; the ledger then has its rules")
    parser.add_argument("--blocks", type=int, default=100_000)
    parser.add_argument("--sync-ms", type=float, default=2)
    parser.add_argument("--runs", type=int, default=5)
    options = parser.parse_args()
    disk = slow_disk(options.programs, round(1000 * options.sync_ms))
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        make_ledgers(options.programs, options.release or options.programs, options.blocks, folder)
        short, long = (measure(folder / length, options.programs, disk, options.runs) for length in ("short", "long"))
        seconds, growth = statistics.median(one.seconds for one in long), ratio(long, short)
        rows = [(f"seconds for {options.blocks:,} blocks", seconds, ""),
                ("the audit node's processor seconds", statistics.median(one.processor_seconds for one in long), ""),
                ("minutes for a year at that pace", seconds / options.blocks * BLOCKS_AN_HOUR * 24 * 365 / 60, ""),
                ("times as long as for a tenth of the blocks", growth, verdict(growth, 11, at_most=True))]
        if options.release:
            gain = ratio(measure_side_by_side(folder / "long", options.release, disk, options.runs), long)
            rows.append(("times as fast as the release", gain, verdict(gain, 5)))
    table(("figure", "median", "goal"), rows)


if __name__ == "__main__":
    run(main)

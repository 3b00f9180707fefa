#!/usr/bin/env python3
"""Measures what only a whole network shows: idle cost, throughput, latency, catch-up, and a large state's memory and restart.

Usage: tests/bench/network_bench.py BIN_DIR [--only PHASE] [--seconds N] [--assets N] [--batches N] [--json]
Makes a network of four validators and an audit node under /var/tmp, and removes it. The load is `sanquan bench`.
"""

import argparse
import json
import pathlib
import subprocess
import sys
import tempfile
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "e2e"))
from network import Network, wait_for  # noqa: E402

HOURS = 3_600
MAXIMUM = ("--transactions", "6000", "--batches", "40")


class Figures:
    """Prints each figure beside its ceiling or limit from the same run."""

    def __init__(self, as_json):
        self.as_json = as_json

    def show(self, name, value, unit, limit=0, limit_is=""):
        if self.as_json:
            print(json.dumps({"name": name, "value": round(value, 4), "unit": unit, "ceiling": limit,
                              "ceiling_is": limit_is, "ratio": round(value / limit, 4) if limit else 0}), flush=True)
        else:
            tail = f"   {limit_is} {limit:g}, ratio {value / limit:.3f}" if limit else ""
            print(f"{name:52} {value:12.3f} {unit:6}{tail}", flush=True)


def bench(network, *flags, light=5):
    done = network.cli("--json", "bench", "--light", str(light), *flags, seconds=4 * HOURS)
    return json.loads(done.stdout.strip().splitlines()[-1])


def idle(network, options, figures):
    before = {node: node.cpu_seconds() for node in network.nodes}
    time.sleep(options.seconds)
    shares = [(node.cpu_seconds() - spent) / options.seconds for node, spent in before.items()]
    figures.show("idle node, worst of five", max(shares) * 100, "% core", 1, "limit")


def load(network, _, figures):
    most = bench(network, *MAXIMUM)
    for name, ceiling_is in (("transactions_per_second", "signatures alone"), ("operations_per_second", "execution and signatures"),
                             ("both_signed_transactions_per_second", "signatures alone"),
                             ("both_signed_operations_per_second", "execution and signatures")):
        figures.show(name, most[name], "1/s", most[name + "_ceiling"], ceiling_is)


def latency(network, _, figures):
    """Light load beside what the disk alone takes: a vote to notarize and one to finalize are synced, one by one."""
    found = bench(network, "--transactions", "256", "--batches", "1", "--assets", "1024", light=300)
    for name in ("finality_ms_p50", "finality_ms_p99", "sealed_ms_p50", "sealed_ms_p99"):
        figures.show(f"light load, {name}", found[name], "ms", found["finality_ms_floor"], "two syncs of this disk")


def catch_up(network, options, figures):
    """How fast a validator executes what it missed, while the others are kept at a fifth of their maximum."""
    most = bench(network, *MAXIMUM)["transactions_per_second"]
    rate = max(1, round(most / 5))
    late, other = network.validators[:2]

    def executed():
        return other.metric("sanquan_transactions_total")

    late.stop()
    command = [str(network.bin_dir / "sanquan"), "--profile", str(network.root), "--json", "bench", "--rate", str(rate),
               "--transactions", str(4 * rate * options.seconds), "--assets", "4096", "--connections", "256"]
    kept = subprocess.Popen(command, stdout=subprocess.DEVNULL)
    try:
        begin = executed()
        wait_for("the others went on without it", lambda: executed() - begin >= rate * options.seconds, 20 * options.seconds)
        before, began = executed(), time.monotonic()
        late.start()
        wait_for("it has caught up", lambda: int((late.status() or {"height": 0})["height"]) + 3 >= int(other.status()["height"]),
                 20 * options.seconds)
        took = time.monotonic() - began
        pace = (executed() - before) / took
    finally:
        kept.terminate()
        kept.wait()
    figures.show("pace of the network meanwhile", pace, "tx/s", most / 5, "a fifth of its maximum")
    figures.show("catch-up, start of the process included", late.metric("sanquan_transactions_total") / took, "tx/s",
                 3 * max(pace, most / 5), "three times a fifth of its maximum")


def seconds_to_answer(network, nodes):
    for node in nodes:
        node.stop()
    began = time.monotonic()
    network.start(nodes)
    return time.monotonic() - began


def restart(network, _, figures):
    figures.show("all five nodes stopped and answering again", seconds_to_answer(network, network.nodes), "s", 5, "limit")


def large_state(network, options, figures):
    """What registered, certified, traded assets cost the largest node: memory, disk, and its next start."""
    def memory():
        return max(node.memory_bytes() for node in network.nodes) / 1e6

    def disk():
        return max(int(subprocess.run(["du", "-sb", node.data], check=False, capture_output=True, text=True).stdout.split()[0])
                   for node in network.nodes) / 1e6

    small, small_disk = memory(), disk()
    assets = bench(network, "--assets", str(options.assets), "--transactions", "256", "--batches", str(options.batches))["assets"]
    node = network.validators[0]
    figures.show("assets", assets, "")
    keys = node.metric("sanquan_state_keys")
    figures.show("keys of the state", keys, "")
    figures.show("entries ever appended to it", node.metric("sanquan_state_entries"), "")
    figures.show("resident memory, largest node", memory(), "MB")
    # An asset has three keys, and every sale leaves one, its reference, which counts once.
    figures.show("memory of a million assets", small + (memory() - small) / keys * 3e6, "MB", 400, "limit")
    figures.show("disk per million keys", (disk() - small_disk) / keys * 1e6, "MB")
    figures.show("one node stopped and answering again", seconds_to_answer(network, [node]), "s", 5, "limit")


PHASES = {"idle": idle, "load": load, "latency": latency, "catch-up": catch_up, "restart": restart, "large-state": large_state}


def main():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("programs", help="folder of sanquan and sanquan-node")
    parser.add_argument("--only", choices=PHASES, help="this phase alone")
    parser.add_argument("--seconds", type=int, default=20, help="length of the idle phase, and of what the late validator misses")
    parser.add_argument("--assets", type=int, default=200_000, help="assets of the large state")
    parser.add_argument("--batches", type=int, default=100, help="batches of 100 sales that update it")
    parser.add_argument("--json", action="store_true", help="one JSON object per line")
    options = parser.parse_args()
    tempfile.tempdir = "/var/tmp"  # a disk, where /tmp may be memory
    with Network(options.programs, validators=4, kind="demo") as network:
        network.start()
        for name, phase in PHASES.items():
            if options.only in (None, name):
                phase(network, options, Figures(options.json))


if __name__ == "__main__":
    main()

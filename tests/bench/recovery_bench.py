#!/usr/bin/env python3
"""Measures how soon the ledger goes on after four faults (docs/internals/reliability.md).

Each figure runs from the event until a client that starts afterwards holds a final receipt, so blocks in flight do not count.
Every round uses a new network of four validators and an audit node on loopback.
"""

import argparse
import pathlib
import statistics
import sys
import tempfile
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "e2e"))
from clock_cases import start_an_hour_ahead
from history import History
from network import Network
from network_bench import Figures
from proxy import Mesh
from upgrade_cases import wait_until_connected


def warm_up(network):
    network.start()
    wait_until_connected(network.nodes)
    network.submit(4, connections=1, wait="sealed")
    network.agreed()


def seconds_to_final(network, event, node=None):
    began = time.monotonic()
    event()
    network.submit(1, connections=1, node=node, timeout_ms=60_000)
    return time.monotonic() - began


def corrected_clocks(network, _options):
    return seconds_to_final(network, start_an_hour_ahead(History(network)))


def killed_leader(network, _options):
    warm_up(network)
    # `network create` hands out ports in the order of the validator set.
    order = sorted(network.validators, key=lambda node: node.address("peer"))
    turn = int(order[0].status()["view"]) % len(order)
    return seconds_to_final(network, order[turn].kill, order[turn - 1])


def healed_partition(network, options):
    mesh = Mesh(network.nodes)
    warm_up(network)
    mesh.cut(network.nodes[:2], network.nodes[2:])
    for load in [network.load(1, node=node, timeout_ms=1000 * options.partition_seconds) for node in network.nodes[1:3]]:
        load.finish(options.partition_seconds + 60)
    return seconds_to_final(network, mesh.heal)


def restarted_nodes(network, _options):
    warm_up(network)
    for node in network.nodes:
        node.kill()
    return seconds_to_final(network, network.start)


# In seconds; a view's timeout is one second.
LIMITS = {corrected_clocks: 5, killed_leader: 2.5, healed_partition: 5, restarted_nodes: 2}


def main():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("programs", help="folder of sanquan, sanquan-node and libskewed_clock.so")
    parser.add_argument("--rounds", type=int, default=3, help="measurements of each figure")
    parser.add_argument("--partition-seconds", type=int, default=10, help="how long the two halves are apart")
    parser.add_argument("--json", action="store_true", help="one JSON object per line")
    options = parser.parse_args()
    figures = Figures(options.json)
    tempfile.tempdir = "/var/tmp"  # a disk, where /tmp may be memory
    for measure, limit in LIMITS.items():
        seconds = []
        for _ in range(options.rounds):
            with Network(options.programs, validators=4) as network:
                seconds.append(measure(network, options))
        for kind, value in (("median", statistics.median(seconds)), ("worst", max(seconds))):
            figures.show(f"final after {measure.__name__.replace('_', ' ')}, {kind}", value, "s", limit, "limit")


if __name__ == "__main__":
    main()

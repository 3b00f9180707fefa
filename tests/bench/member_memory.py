#!/usr/bin/env python3
"""Measures a validator's memory while one ordinary member adds records as fast as it can.

The member opens negotiations, drafts and registrations, and sells an asset to a friend and back, which leaves a reference of the
greatest length each time. The network is a new demo network on loopback, whose daily quota is five times that of production.
"""

import argparse
import collections
import pathlib
import sys
import tempfile
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "e2e"))
from guarantees.play import Play, cny
from guarantees.quotas import batch, draft, negotiation, offered
from network import Network
from network_bench import Figures

SAMPLES = 10


def transactions(play):
    """Prepares the member; returns a function that sends one round and counts its codes."""
    _, _, listing = offered(play)
    member, friend = play.member("member", 100), play.member("friend", 100)
    asset = play.asset(member)

    def sale(seller, buyer):
        return {"trade_ownership": {"asset": asset, "seller": seller, "buyer": buyer, "price": cny(1),
                                    "client_reference": play.unique().ljust(128, "x")}}

    def send(codes):
        codes.update(batch(play, member, [negotiation(play, listing) for _ in range(1_000)]))
        codes.update(batch(play, member, [draft(play, friend) for _ in range(100)]))
        codes.update(batch(play, member, [{"register_asset": play.registration(member)} for _ in range(100)]))
        sales = [sale(*pair) for _ in range(500) for pair in ((member, friend), (friend, member))]
        codes.update(batch(play, member, sales, also=[friend]))

    return send


def main():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("programs", help="folder of sanquan and sanquan-node")
    parser.add_argument("--seconds", type=int, default=600, help="length of the load")
    parser.add_argument("--json", action="store_true", help="one JSON object per line")
    options = parser.parse_args()
    figures, codes = Figures(options.json), collections.Counter()
    tempfile.tempdir = "/var/tmp"  # a disk, where /tmp may be memory
    with Network(options.programs, validators=1, kind="demo") as network:
        network.start()
        send, node = transactions(Play(network)), network.validators[0]
        memory, keys, began = node.memory_bytes(), node.metric("sanquan_state_keys"), time.monotonic()
        for sample in range(1, SAMPLES + 1):
            seconds = options.seconds * sample / SAMPLES
            while time.monotonic() - began < seconds:
                send(codes)
            figures.show(f"memory added after {seconds:g} s", (node.memory_bytes() - memory) / 1e6, "MB", 100, "limit")
        figures.show("keys added", node.metric("sanquan_state_keys") - keys, "")
        for code, count in codes.most_common():
            figures.show(f"operations answered {code}", count, "")


if __name__ == "__main__":
    main()

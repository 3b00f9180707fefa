#!/usr/bin/env python3
"""Measures the journal rows per second that `sanquan mirror` writes to PostgreSQL.

One mirror follows a new demo network while `sanquan bench` runs at full speed. A second one then copies the idle ledger from
its first block. All processes share this machine, and PostgreSQL has its default settings.
"""

import argparse
import contextlib
import json
import pathlib
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "e2e"))
from mirror_cases import command, cursor, following
from network import Network, expect, wait_for
from postgres import Postgres


def timed(work):
    began = time.monotonic()
    work()
    return time.monotonic() - began


def measure(network, servers, options):
    main = servers[0]

    def rows(**login):
        return int(main.run("SELECT sum(journal_rows) FROM sanquan.blocks", **login))

    with following(network, command(*(server.uri() for server in servers))):
        load = timed(lambda: network.cli("bench", "--transactions", "1", "--light", "1", "--assets", str(options.assets),
                                         "--batches", str(options.batches), seconds=3600))
        beside, height = rows(), network.height()
        lag = timed(lambda: wait_for("the mirror catches up", lambda: cursor(main) >= height, 3600))
    for server in servers:
        server.run("CREATE DATABASE again")
    alone = timed(lambda: network.cli(*command(*(server.uri("again") for server in servers)), "--once", seconds=3600))
    expect("both mirrors hold the same number of rows", rows() == rows(database="again"))
    return {"rows": rows(), "network_rows_per_second": round(rows() / load), "following_rows_per_second": round(beside / load),
            "seconds_behind_after_load": round(lag, 1), "catch_up_rows_per_second": round(rows() / alone),
            "market_day_totals_seconds": round(timed(lambda: main.run("TABLE sanquan.market_day_totals")), 2)}


def run():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("bin_dir")
    parser.add_argument("--batches", type=int, default=500, help="of 100 sales, in each of the bench's two batch runs")
    parser.add_argument("--assets", type=int, default=10_000)
    parser.add_argument("--validators", type=int, default=4)
    parser.add_argument("--shards", type=int, default=0)
    parser.add_argument("--json", action="store_true")
    options = parser.parse_args()
    print("Starting PostgreSQL and a network; the default run takes about a minute", file=sys.stderr)
    with contextlib.ExitStack() as stack:
        servers = [stack.enter_context(Postgres(durable=True)) for _ in range(1 + options.shards)]
        network = stack.enter_context(Network(options.bin_dir, validators=options.validators, kind="demo"))
        for part in (*servers, network):
            part.start()
        figures = measure(network, servers, options)
    print(json.dumps(figures) if options.json else
          "\n".join(f"{name.replace('_', ' '):28}{value:>12,}" for name, value in figures.items()))


if __name__ == "__main__":
    run()

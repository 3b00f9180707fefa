#!/usr/bin/env python3
"""Measures how soon Chromium shows a visitor the console's first page, and the compressed size of the console.

The aims are one second with 100,000 assets and 10,000 listings, and one megabyte.
"""

import argparse
import gzip
import json
import os
import pathlib
import statistics
import subprocess
import sys
import time
from typing import Any

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "e2e"))
from guarantees.play import BANK, DAY, EX, KA, SA, Play, cny, digest, later
from network import Network, expect, wait_for

VISITOR = pathlib.Path(__file__).resolve().parents[2] / "client" / "console" / "tests" / "first-page.mjs"
# Only an office has the quotas to register a large catalogue in one day.
SELLER = BANK
# As many as the weight of one transaction allows (docs/reference/api.md).
BATCH = 187
BATCHES = {"register_asset": 1_000, "certify_asset": 1_000, "record_review": 1_000, "license_asset": 1_000, "make_statement": 90}
IDLE_SECONDS = 2

Json = dict[str, Any]


def send(play: Play, signer: str, operation: str, rows: list[Json]) -> list[str]:
    """Sends the operation once per row, and returns the subjects."""
    subjects: list[str] = []
    batch = BATCHES.get(operation, BATCH)
    for first in range(0, len(rows), batch):
        operations = [{operation: row} for row in rows[first:first + batch]]
        done = play.cli("--json", "submit", "--file", "-", "--wait", "final", check=False,
                        stdin=json.dumps({"as": signer, "operations": operations}))
        expect(f"{operation} is accepted: {done.stdout[:600]}{done.stderr}", done.returncode == 0)
        subjects += [result.get("subject", "") for result in json.loads(done.stdout)["receipt"]["results"]]
    return subjects


def register(play: Play, numbers: range) -> list[str]:
    return send(play, SELLER, "register_asset", [
        play.registration(SELLER, f"Climate readings of station {number}", details={"description": {
            "en": f"Hourly readings of station {number}, with rain, wind and temperature. " * 3}})
        for number in numbers])


def offer(play: Play, assets: list[str]) -> None:
    """Takes registered assets to public listings."""
    def each(signer: str, operation: str, **fields: object) -> list[str]:
        return send(play, signer, operation, [{"asset": asset, **fields} for asset in assets])

    each(SA, "review_grading", level="GENERAL", evidence=digest("grading"))
    each(KA, "record_review", kind="SECRECY", passed=True, evidence=digest("review"), valid_until_ms=later(365 * DAY))
    play.when_due("NOTICE_OPEN", SA, "certify_asset", asset=assets[-1])  # its notice ends last
    send(play, SA, "certify_asset", [{"asset": asset} for asset in assets[:-1]])
    grants = each(SELLER, "grant_right", holder=SELLER, right="OPERATION_MANAGEMENT",
                  actions=["AGGREGATE", "PROCESS", "LIST", "PRICE", "SUBLICENSE"],
                  valid_from_ms=later(-60_000), valid_until_ms=later(730 * DAY))
    pairs = list(zip(assets, grants, strict=True))
    send(play, SELLER, "license_asset", [{"asset": asset, "grant": grant} for asset, grant in pairs])
    for stage in ("AGGREGATED", "PROCESSED"):
        each(SELLER, "declare_stage_not_needed", stage=stage, reason="ready as it is")
    listings = send(play, SELLER, "create_listing", [
        play.offer(SELLER, asset, SELLER, grant, price=cny(10_000 + 500 * (number % 100)))
        for number, (asset, grant) in enumerate(pairs)])
    send(play, SELLER, "make_statement", [
        {"form": "public-listing", "subject": f"asset/{asset}", "values": [{"name": "public", "value": "yes"}]}
        for asset in assets])
    send(play, EX, "change_listing", [{"listing": listing, "change": "APPROVE"} for listing in listings])


def wait_until_idle(network: Network) -> None:
    """Indexing and compacting the whole catalogue at once would take a core from the browser."""
    samples: list[tuple[float, float]] = []

    def is_idle() -> bool:
        now, used = time.monotonic(), network.validators[0].cpu_seconds()
        samples.append((now, used))
        return any(now - then >= IDLE_SECONDS and used - before < IDLE_SECONDS / 10 for then, before in samples)

    wait_for("the node is idle", is_idle, 120)


def visit(network: Network, console: pathlib.Path) -> list[Json]:
    places = {"SANQUAN_BIN": network.bin_dir, "SANQUAN_PROFILE": network.root, "SANQUAN_CONSOLE_DIR": console}
    done = subprocess.run(["node", VISITOR], text=True, check=True, timeout=300,
                          stdout=subprocess.PIPE, env=os.environ | {name: str(path) for name, path in places.items()})
    return [json.loads(line) for line in done.stdout.splitlines()]


def report(visits: list[Json], console: pathlib.Path) -> None:
    first, *later_ones = visits
    shown, route = (statistics.median(one[name] for one in later_ones) for name in ("shown_ms", "route_ms"))
    print(f"first visit, while the node reads its listings: {first['shown_ms']:.0f} ms, of which the route {first['route_ms']:.0f} ms")
    print(f"later visits with an empty cache: median {shown:.0f} ms, of which the route {route:.0f} ms")
    sizes = {f"/console/{file.relative_to(console)}": len(gzip.compress(file.read_bytes()))
             for file in console.rglob("*") if file.is_file()}
    needed = sum(sizes.get(path, 0) for path in set(first["files"]))
    print(f"compressed with gzip: the console {sum(sizes.values()) / 1000:.0f} kB, of which the first page {needed / 1000:.0f} kB")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("bin", type=pathlib.Path, help="folder of the optimised programs")
    parser.add_argument("--console", type=pathlib.Path, help="the built console; by default the one beside the programs")
    parser.add_argument("--assets", type=int, default=100_000)
    parser.add_argument("--listings", type=int, default=10_000)
    options = parser.parse_args()
    programs = options.bin.resolve()
    console = (options.console or programs.parent / "share" / "sanquan" / "console").resolve()
    expect(f"{console} holds the console", (console / "index.html").exists())
    with Network(programs, validators=1, kind="demo") as network:
        network.start()
        began = time.monotonic()
        play = Play(network)
        offer(play, register(play, range(options.listings)))
        register(play, range(options.listings, options.assets))
        network.agreed()
        wait_until_idle(network)
        print(f"{options.assets} assets and {options.listings} listings took {time.monotonic() - began:.0f} s to set up", flush=True)
        report(visit(network, console), console)


if __name__ == "__main__":
    main()

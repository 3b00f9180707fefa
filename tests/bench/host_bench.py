#!/usr/bin/env python3
"""Measures how soon a host with many sellers is ready after a start, and its memory once it has opened all of their files.

Each seller has a key, a listing and an uploaded file. The aims are ten seconds and 300 MB with 1,000 sellers.
"""

import argparse
import http.client
import json
import pathlib
import sys
import time
from concurrent.futures import ThreadPoolExecutor

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "e2e"))
from delivery_bench import MEGABYTE, peak_memory
from guarantees.play import BANK, DAY, EX, IA, KA, SA, Play, digest, later
from harness import note, run, table, verdict
from network import TLS, Network, expect, wait_for
from serving import Service
from shop_bench import send
from stall import Stall

# Each command waits for its block, so several run at once.
COMMANDS_AT_ONCE = 3


def enter_sellers(play: Play, sellers: list[str]) -> None:
    keys = [json.loads(play.cli("--json", "key", "new", seller).stdout)["registration"] for seller in sellers]
    rows = [{"id": seller, "name": {"en": seller}, "kind": "ENTERPRISE", "region": "530000", "keys": [key], "threshold": 1}
            for seller, key in zip(sellers, keys, strict=True)]
    for first in range(0, len(rows), 20):
        send(play, IA, "register_organisation", rows[first:first + 20])
    send(play, EX, "grant_role", [{"organisation": seller, "role": "EXCHANGE_MEMBER"} for seller in sellers])


def list_assets(play: Play, sellers: list[str]) -> list[str]:
    """One office owns all assets, so that most steps go in batches. Each seller operates one, whose content is the seller's id."""
    assets = send(play, BANK, "register_asset", [play.registration(BANK, seller) for seller in sellers])

    def each(signer: str, operation: str, **fields: object) -> None:
        send(play, signer, operation, [{"asset": asset, **fields} for asset in assets])

    each(SA, "review_grading", level="GENERAL", evidence=digest("grading"))
    each(KA, "record_review", kind="SECRECY", passed=True, evidence=digest("review"), valid_until_ms=later(365 * DAY))
    play.when_due("NOTICE_OPEN", SA, "certify_asset", asset=assets[-1])
    send(play, SA, "certify_asset", [{"asset": asset} for asset in assets[:-1]])
    grants = send(play, BANK, "grant_right", [
        {"asset": asset, "holder": seller, "right": "OPERATION_MANAGEMENT", "valid_from_ms": later(-60_000),
         "actions": ["AGGREGATE", "PROCESS", "LIST", "PRICE", "SUBLICENSE"], "valid_until_ms": later(730 * DAY)}
        for seller, asset in zip(sellers, assets, strict=True)])

    def offer(seller: str, asset: str, grant: str) -> str:
        stages = [{"declare_stage_not_needed": {"asset": asset, "stage": stage, "reason": "ready"}}
                  for stage in ("AGGREGATED", "PROCESSED")]
        operations = [{"license_asset": {"asset": asset, "grant": grant}}, *stages, {"host_asset": {"asset": asset, "host": EX}},
                      {"create_listing": play.offer(BANK, asset, seller, grant)}]
        result = play.result("submit", "--file", "-", stdin=json.dumps({"as": seller, "also": [BANK], "operations": operations}))
        expect(f"{seller} lists its asset: {result}", result["code"] == "OK")
        return str(result["subject"])

    with ThreadPoolExecutor(COMMANDS_AT_ONCE) as pool:
        listings = list(pool.map(offer, sellers, assets, grants))
    send(play, EX, "change_listing", [{"listing": listing, "change": "APPROVE"} for listing in listings])
    return assets


def upload(stall: Stall, seller: str, asset: str) -> None:
    def is_stored() -> bool:
        request = stall.sign_target(f"/v1/uploads/{seller}/files/{asset}/{digest(seller)}/{len(seller)}/0", seller, EX)
        connection = http.client.HTTPSConnection(stall.address, timeout=30, context=TLS)
        connection.request("POST", request.target, seller, request.headers)
        return bool(json.load(connection.getresponse()).get("stored"))
    wait_for(f"the file of {seller} is stored", is_stored)


def await_file(stall: Stall, asset: str) -> None:
    wait_for(f"{asset} can be delivered", lambda: stall.get(f"/readyz?asset={asset}")[0] == 200)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("bin", type=pathlib.Path, help="folder of the optimised programs")
    parser.add_argument("--sellers", type=int, default=1_000)
    options = parser.parse_args()
    sellers = [f"X-HOSTED-{number}" for number in range(options.sellers)]
    with Network(options.bin.resolve(), validators=1, kind="demo") as network:
        network.start()
        stall = Stall(network)
        with Service(network.bin_dir / "sanquan", network.root, EX, "--host", "--address", stall.address) as host:
            note("entering the sellers")
            enter_sellers(stall.play, sellers)
            note("listing their assets")
            assets = list_assets(stall.play, sellers)
            note("uploading")
            for seller, asset in zip(sellers, assets, strict=True):
                upload(stall, seller, asset)
            uploading = peak_memory(host) / MEGABYTE
            host.stop()
            began = time.monotonic()
            host.start()
            await_file(stall, assets[-1])
            ready = time.monotonic() - began
            for asset in assets:
                await_file(stall, asset)
            serving = peak_memory(host) / MEGABYTE
    table([f"{len(sellers)} sellers", "measured", "goal"], [
        ["seconds until the last seller's file is ready", ready, verdict(ready, 10, at_most=True)],
        ["MB after all uploads", uploading, verdict(uploading, 300, at_most=True)],
        ["MB after opening every file", serving, verdict(serving, 300, at_most=True)]])


if __name__ == "__main__":
    run(main)

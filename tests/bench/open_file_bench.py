#!/usr/bin/env python3
"""Measures the download of an open file through the portal, beside the same file under a buyer's order.

The two take turns, over TLS on loopback, and the client hashes what it gets. It needs room for two copies of the file in TMPDIR.
Figures are medians.
"""

import argparse
import contextlib
import hashlib
import json
import pathlib
import statistics
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "e2e"))
from buy_cases import with_authority
from delivery_bench import MEGABYTE
from network import expect
from portal_bench import HostedSale, Way, peak_megabytes
from portal_fixture import HOST, NAME, running_portal
from trade_fixture import BUYER, Trade

REPORT = """\
{megabytes} MB through the portal: open {open:.0f} MB/s; bought {bought:.0f} MB/s; ratio {ratio:.2f} (goal: 1)
the portal's peak memory: {portal_memory_mb:.0f} MB (goal: 100)"""


def download_rate(sale: HostedSale, port: int, kind: str) -> float:
    with contextlib.closing(Way(f"127.0.0.1:{port}", is_portal=True)) as way:
        began, digest = way.clock(), hashlib.sha256()
        if kind == "open":
            way.request("GET", f"/open/{sale.asset}/{sale.file.name}", headers={"Host": NAME})
            answer = way.getresponse()
        else:
            answer = way.ask(sale.buyer, sale.seller.id, f"/v1/files/{sale.asset}?order={sale.order}")
        while piece := answer.read(1 << 18):
            digest.update(piece)
        expect("the file arrives whole", digest.hexdigest() == sale.content)
        rate = sale.file.stat().st_size / MEGABYTE / (way.clock() - began)
    print(f"{kind}: {rate:.0f} MB/s", file=sys.stderr, flush=True)
    return rate


def measure(trade: Trade, options: argparse.Namespace) -> dict[str, float]:
    host = trade.serve("--host", alias=HOST)
    sale = HostedSale(trade, options.megabytes)
    with contextlib.closing(Way(host.address, is_portal=False)) as way:
        sale.upload(way)
    with running_portal(trade, f'private_services = ["{host.address}"]') as portal:
        download_rate(sale, portal.port, "bought")  # The first one also records the delivery.
        trade.run(BUYER, "trade", "accept", "--order", sale.order, "--file", sale.file)
        with_authority(trade, "asset", "channel", "--asset", sale.asset, "--channel", "CHANNEL_OPEN")
        runs = [{kind: download_rate(sale, portal.port, kind) for kind in ("open", "bought")} for _ in range(options.runs)]
        rates = {kind: statistics.median(run[kind] for run in runs) for kind in runs[0]}
        return {"megabytes": options.megabytes, **rates, "ratio": rates["open"] / rates["bought"],
                "portal_memory_mb": peak_megabytes(portal.pid)}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("bin", help="folder of the programs")
    parser.add_argument("--megabytes", type=int, default=1_000)
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--json", action="store_true")
    options = parser.parse_args()
    with Trade(options.bin) as trade:
        figures = measure(trade, options)
    print(json.dumps(figures) if options.json else REPORT.format(**figures))


if __name__ == "__main__":
    main()

#!/usr/bin/env python3
"""Measures an upload to a host and a download from it through the portal, beside the same client going to the host directly.

Both ways use TLS on loopback. As the console does, the client uploads one signed piece after another, and hashes and saves
what it downloads. Signing is not timed. It needs room for three copies of the file in TMPDIR. Figures are medians.
"""

import argparse
import contextlib
import hashlib
import http.client
import json
import pathlib
import statistics
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "e2e"))
from delivery_bench import MEGABYTE, write_file
from network import TLS, expect
from portal_fixture import HOST, NAME, PIECE_BYTES, Signer, running_portal
from trade_fixture import BUYER, SELLER, Json, Trade

REPORT = """\
{megabytes} MB up: portal {portal_up:.0f} MB/s; direct {direct_up:.0f} MB/s; ratio {ratio_up:.2f} (goal: 0.7)
{megabytes} MB down: portal {portal_down:.0f} MB/s; direct {direct_down:.0f} MB/s; ratio {ratio_down:.2f} (goal: 0.7)
the portal's peak memory: {portal_memory_mb:.0f} MB (goal: 100)"""


class Way(http.client.HTTPSConnection):
    def __init__(self, address: str, is_portal: bool) -> None:
        super().__init__(address, timeout=120, context=TLS)
        self.is_portal = is_portal
        self.signing_seconds = 0.0

    def clock(self) -> float:
        return time.monotonic() - self.signing_seconds

    def ask(self, signer: Signer, organisation: str, target: str, body: bytes | None = None) -> http.client.HTTPResponse:
        began = time.monotonic()
        headers = {"Host": NAME, **signer.for_service(organisation, target)}
        self.signing_seconds += time.monotonic() - began
        self.request("GET" if body is None else "POST", f"/sellers/{organisation}{target}" if self.is_portal else target, body, headers)
        answer = self.getresponse()
        if answer.status != 200:
            raise AssertionError(f"{target}: {answer.read()!r}")
        return answer


class HostedSale:
    def __init__(self, trade: Trade, megabytes: int) -> None:
        self.seller, self.buyer, self.host = Signer(trade, SELLER), Signer(trade, BUYER), trade.id_of(HOST)
        self.file = self.seller.home / "large.bin"
        write_file(self.file, megabytes)
        with self.file.open("rb") as stream:
            self.content = hashlib.file_digest(stream, "sha256").hexdigest()
        sale = trade.sell(self.file.name, "--title", "Large")
        self.asset = sale["asset"]
        self.order = trade.subject(BUYER, "trade", "order", "--reference", trade.reference(), "--listing", sale["listing"],
                                   "--deliver-by", "+1h", "--accept-by", "+2h", "--purpose", "research", "--price", "500.00:CNY")
        trade.run(SELLER, "trade", "host-asset", "--asset", self.asset, "--host", HOST)

    def upload(self, way: Way) -> None:
        target = f"/v1/uploads/{self.seller.id}/files/{self.asset}/{self.content}/{self.file.stat().st_size}"
        state: Json = {"received": "0", "stored": False}
        with self.file.open("rb") as stream:
            while not state["stored"]:
                stream.seek(int(state["received"]))
                state = json.load(way.ask(self.seller, self.host, f"{target}/{state['received']}", stream.read(PIECE_BYTES)))

    def download(self, way: Way) -> None:
        answer, digest = way.ask(self.buyer, self.seller.id, f"/v1/files/{self.asset}?order={self.order}"), hashlib.sha256()
        with (self.buyer.home / "copy").open("wb") as copy:
            while piece := answer.read(1 << 18):
                digest.update(piece)
                copy.write(piece)
        expect("the file arrives whole", digest.hexdigest() == self.content)

    def remove(self, way: Way) -> None:
        (self.buyer.home / "copy").unlink()
        way.ask(self.seller, self.host, f"/v1/uploads/{self.seller.id}/remove/{self.asset}/{self.content}", b"").read()


def peak_megabytes(pid: int) -> float:
    return int(pathlib.Path(f"/proc/{pid}/status").read_text().partition("VmHWM:")[2].split()[0]) * 1024 / MEGABYTE


def measure(trade: Trade, options: argparse.Namespace) -> dict[str, float]:
    host = trade.serve("--host", alias=HOST)
    sale = HostedSale(trade, options.megabytes)
    rates: dict[str, list[float]] = {}
    with running_portal(trade, f'private_services = ["{host.address}"]') as portal:
        for name, address in [("portal", f"127.0.0.1:{portal.port}"), ("direct", host.address)] * options.runs:
            with contextlib.closing(Way(address, name == "portal")) as way:
                for figure, move in ((f"{name}_up", sale.upload), (f"{name}_down", sale.download)):
                    began = way.clock()
                    move(way)
                    rates.setdefault(figure, []).append(options.megabytes / (way.clock() - began))
                    print(f"{figure}: {rates[figure][-1]:.0f} MB/s", file=sys.stderr, flush=True)
                sale.remove(way)
        memory = peak_megabytes(portal.pid)
    figures = {figure: statistics.median(runs) for figure, runs in rates.items()}
    ratios = {f"ratio_{side}": figures[f"portal_{side}"] / figures[f"direct_{side}"] for side in ("up", "down")}
    return {"megabytes": options.megabytes, **figures, **ratios, "portal_memory_mb": memory}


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

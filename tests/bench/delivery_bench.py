#!/usr/bin/env python3
"""Measures `sanquan serve` and `sanquan buy` on loopback, beside curl from nginx with TLS into sha256sum.

It needs nginx (Debian's nginx-light), and room for two copies of the large file in TMPDIR. Figures are medians.
`--part sealed` compares a sealed purchase with a plain one instead. It needs no nginx, and room for three copies.
"""

import argparse
import contextlib
import json
import os
import pathlib
import shutil
import socket
import statistics
import subprocess
import sys
import time
from collections.abc import Iterator

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "e2e"))
from buy_cases import size_of
from mock_seller import make_certificate
from network import expect, wait_for
from ports import free_ports
from serving import Service
from trade_fixture import BUYER, SELLER, Trade

MEGABYTE = 1_000_000
NGINX_CONFIG = """
daemon off; master_process off; pid {folder}/nginx.pid; events {{}}
http {{
    access_log off;
    client_body_temp_path {folder}/body; proxy_temp_path {folder}/proxy; fastcgi_temp_path {folder}/fastcgi;
    uwsgi_temp_path {folder}/uwsgi; scgi_temp_path {folder}/scgi;
    server {{
        listen 127.0.0.1:{port} ssl; ssl_protocols TLSv1.3; ssl_certificate {certificate}; ssl_certificate_key {key};
        location = /{file.name} {{ alias {file}; }}
    }}
}}
"""


def write_file(file: pathlib.Path, megabytes: int) -> None:
    block = os.urandom(MEGABYTE)
    with file.open("wb") as stream:
        stream.writelines(block for _ in range(megabytes))
        stream.flush()
        os.fsync(stream.fileno())


def is_listening(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


@contextlib.contextmanager
def nginx(program: str, folder: pathlib.Path, file: pathlib.Path) -> Iterator[str]:
    """Serves the one file, and yields its URL."""
    certificate, key, _ = make_certificate(folder)
    port = free_ports(1)[0]
    config = folder / "nginx.conf"
    config.write_text(NGINX_CONFIG.format(folder=folder, port=port, certificate=certificate, key=key, file=file))
    with subprocess.Popen([program, "-e", "stderr", "-p", folder, "-c", config]) as process:
        try:
            wait_for("nginx listens", lambda: is_listening(port))
            yield f"https://127.0.0.1:{port}/{file.name}"
        finally:
            process.terminate()


def time_curl(url: str) -> tuple[float, str]:
    """Seconds, and the digest."""
    began = time.monotonic()
    with subprocess.Popen(["curl", "-fsSk", "--noproxy", "*", url], stdout=subprocess.PIPE) as curl:
        digest = subprocess.check_output(["sha256sum"], stdin=curl.stdout, text=True).split()[0]
    return time.monotonic() - began, digest


def time_buy(trade: Trade, listing: str, *flags: str) -> tuple[float, int, str]:
    """Seconds from the command to the voucher, the peak memory in bytes, and the fingerprint."""
    log = trade.network.directory / "buy.log"
    began = time.monotonic()
    child = trade.start(BUYER, "--json", "buy", listing, "-o", "bought", "--reference", trade.reference(), *flags, log=log)
    _, status, usage = os.wait4(child.pid, 0)
    seconds = time.monotonic() - began
    child.returncode = os.waitstatus_to_exitcode(status)
    expect(f"buy succeeds: {log.read_text()}", child.returncode == 0)
    (trade.home(BUYER) / "bought").unlink()
    return seconds, usage.ru_maxrss * 1024, json.loads(log.read_text())["content"]


def peak_memory(service: Service) -> int:
    assert service.process is not None
    lines = pathlib.Path(f"/proc/{service.process.pid}/status").read_text().splitlines()
    return next(int(line.split()[1]) * 1024 for line in lines if line.startswith("VmHWM:"))


def open_downloads(trade: Trade) -> int:
    return sum(size_of(part) > 0 for part in trade.home(BUYER).glob("crowd-*.part"))


def download_at_once(trade: Trade, asset: str, count: int) -> tuple[int, int]:
    """How many downloads complete, and how many were under way at one time. A rate limit makes them overlap."""
    children = [trade.start(BUYER, "fetch", asset, "-o", f"crowd-{number}", "--limit-rate", "256K", "--patience", "120s",
                            log=trade.network.directory / f"crowd-{number}.log") for number in range(count)]
    overlaps = []

    def have_ended() -> bool:
        overlaps.append(open_downloads(trade))
        return all(child.poll() is not None for child in children)

    wait_for("the downloads end", have_ended, 900)
    return sum(child.returncode == 0 for child in children), max(overlaps)


def measure(trade: Trade, options: argparse.Namespace) -> dict[str, float]:
    home = trade.home(SELLER)
    write_file(home / "large.bin", options.megabytes)
    write_file(home / "crowd.bin", 1 + options.downloads // 20)
    (home / "small.csv").write_text("day,millimetres\n1,12\n")
    large, crowd, small = (trade.sell(name, "--title", name) for name in ("large.bin", "crowd.bin", "small.csv"))
    service = trade.serve("--downloads-per-buyer", str(options.downloads))
    ours, theirs = [], []
    with nginx(options.nginx, trade.network.directory / "nginx", home / "large.bin") as url:
        for _ in range(options.runs):
            theirs.append(time_curl(url))
            ours.append(time_buy(trade, large["listing"]))
            expect("both sides hashed the same bytes", ours[-1][2] == theirs[-1][1])
            print(f"nginx {theirs[-1][0]:.2f} s, buy {ours[-1][0]:.2f} s", file=sys.stderr, flush=True)
    speed, ceiling = (options.megabytes / statistics.median(run[0] for run in runs) for runs in (ours, theirs))
    figures = {"megabytes": options.megabytes, "buy_mb_per_second": speed, "nginx_mb_per_second": ceiling, "ratio": speed / ceiling,
               "buy_memory_mb": statistics.median(run[1] for run in ours) / MEGABYTE,
               "serve_memory_mb": peak_memory(service) / MEGABYTE,
               "small_seconds": statistics.median(time_buy(trade, small["listing"])[0] for _ in range(11))}
    time_buy(trade, crowd["listing"])
    complete, overlap = download_at_once(trade, crowd["asset"], options.downloads)
    return figures | {"downloads": options.downloads, "complete": complete, "at_once": overlap,
                      "serve_crowd_memory_mb": peak_memory(service) / MEGABYTE}


def measure_sealed(trade: Trade, options: argparse.Namespace) -> dict[str, float]:
    write_file(trade.home(SELLER) / "large.bin", options.megabytes)
    listing = trade.sell("large.bin", "--sealed")["listing"]
    service = trade.serve()
    plain, sealed = [], []
    for _ in range(options.runs):
        plain.append(time_buy(trade, listing))
        sealed.append(time_buy(trade, listing, "--sealed"))
        print(f"plain {plain[-1][0]:.2f} s, sealed {sealed[-1][0]:.2f} s", file=sys.stderr, flush=True)
    expect("each sealed purchase had its key released", len(service.log("released")) == options.runs)
    speed, ceiling = (options.megabytes / statistics.median(run[0] for run in runs) for runs in (sealed, plain))
    return {"megabytes": options.megabytes, "sealed_mb_per_second": speed, "plain_mb_per_second": ceiling, "ratio": speed / ceiling,
            "buy_memory_mb": statistics.median(run[1] for run in sealed) / MEGABYTE, "serve_memory_mb": peak_memory(service) / MEGABYTE}


SEALED_REPORT = """\
{megabytes} MB, from the order to the plain file and its voucher: sealed {sealed_mb_per_second:.0f} MB/s; \
plain {plain_mb_per_second:.0f} MB/s; ratio {ratio:.2f} (goal: 0.5)
peak memory: buy {buy_memory_mb:.0f} MB, serve {serve_memory_mb:.0f} MB"""

REPORT = """\
{megabytes} MB through serve and buy: {buy_mb_per_second:.0f} MB/s; nginx, curl and sha256sum: {nginx_mb_per_second:.0f} MB/s; \
ratio {ratio:.2f} (goal: 0.7)
peak memory: buy {buy_memory_mb:.0f} MB, serve {serve_memory_mb:.0f} MB (goal: 100)
a small file, from the command to the voucher: {small_seconds:.2f} s (goal: 1)
{complete} of {downloads} downloads complete, {at_once} of them at once; serve then peaked at {serve_crowd_memory_mb:.0f} MB (goal: all)"""


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("bin", help="folder of the programs")
    parser.add_argument("--part", choices=("plain", "sealed"), default="plain")
    parser.add_argument("--megabytes", type=int, help="default: 5000, or 1000 for the sealed part")
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--downloads", type=int, default=200)
    parser.add_argument("--validators", type=int, default=4)
    parser.add_argument("--nginx", default=shutil.which("nginx") or "/usr/sbin/nginx")
    parser.add_argument("--json", action="store_true")
    options = parser.parse_args()
    is_sealed = options.part == "sealed"
    options.megabytes = options.megabytes or (1_000 if is_sealed else 5_000)
    if not is_sealed and not os.access(options.nginx, os.X_OK):
        parser.error("install nginx-light, or name the program with --nginx")
    with Trade(options.bin, options.validators) as trade:
        figures = (measure_sealed if is_sealed else measure)(trade, options)
    print(json.dumps(figures) if options.json else (SEALED_REPORT if is_sealed else REPORT).format(**figures))
    return 0 if is_sealed or figures["complete"] == options.downloads else 1


if __name__ == "__main__":
    sys.exit(main())

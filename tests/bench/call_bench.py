#!/usr/bin/env python3
"""Measures metered calls through `sanquan serve`, beside nginx as a TLS proxy to the same service.

It needs nginx (Debian's nginx-light) and the target sanquan_measure. A second nginx is the service. Each proxy has one thread
for its connections and keeps them open on both sides. The runs alternate, and the figures are medians.
"""

import argparse
import contextlib
import json
import os
import pathlib
import shutil
import statistics
import subprocess
import sys
from collections.abc import Iterator

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "e2e"))
from call_fixture import sell_calls
from delivery_bench import MEGABYTE, is_listening, peak_memory
from mock_seller import make_certificate
from network import expect, processor_seconds, wait_for
from ports import free_ports
from raw_caller import Licence, Meter
from trade_fixture import SELLER, Trade

CALLS_MAX = 50_000_000
CALLS_PER_FEN = 5
ANSWER = json.dumps({"city": "kunming", "millimetres": list(range(100, 150))})
NGINX_CONFIG = """
daemon off; master_process off; pid {folder}/nginx.pid; events {{}}
http {{
    access_log off; keepalive_requests 1000000000;
    client_body_temp_path {folder}/body; proxy_temp_path {folder}/proxy; fastcgi_temp_path {folder}/fastcgi;
    uwsgi_temp_path {folder}/uwsgi; scgi_temp_path {folder}/scgi;
    ssl_protocols TLSv1.3; ssl_certificate {certificate}; ssl_certificate_key {key};
    {servers}
}}
"""
# Calls to its TLS port have no proxy in between, which shows what a proxy adds.
SERVICE = """
    server {{
        listen 127.0.0.1:{plain}; listen 127.0.0.1:{direct} ssl;
        default_type application/json; location / {{ return 200 '{answer}'; }}
    }}"""
PROXY = """
    upstream service {{ server 127.0.0.1:{plain}; keepalive 256; keepalive_requests 1000000000; }}
    server {{
        listen 127.0.0.1:{proxy} ssl;
        location / {{
            proxy_pass http://service; proxy_http_version 1.1;
            proxy_set_header Connection ""; proxy_set_header Authorization "";
        }}
    }}"""


@contextlib.contextmanager
def nginx(program: str, folder: pathlib.Path, servers: str, port: int) -> Iterator[int]:
    """Yields its process id."""
    certificate, key, _ = make_certificate(folder)
    config = folder / "nginx.conf"
    config.write_text(NGINX_CONFIG.format(folder=folder, certificate=certificate, key=key, servers=servers))
    with subprocess.Popen([program, "-e", "stderr", "-p", folder, "-c", config]) as process:
        try:
            wait_for("nginx listens", lambda: is_listening(port))
            yield process.pid
        finally:
            process.terminate()


class Load:
    def __init__(self, meter: Meter, options: argparse.Namespace) -> None:
        self.meter, self.options, self.received = meter, options, 0
        self.serve = int(meter.licence.service.address.rsplit(":", 1)[1])

    def run(self, port: int, connections: int, seconds: float) -> dict[str, float]:
        words = {"port": port, "chain": self.meter.licence.chain.hex(), "meter": self.meter.id, "seed": self.meter.seed.hex(),
                 "pass": self.meter.secret, "received": self.received, "window": self.options.window,
                 "connections": connections, "milliseconds": int(seconds * 1000)}
        figures: dict[str, float] = json.loads(subprocess.check_output(
            [pathlib.Path(self.options.bin) / "sanquan_measure", "call_load",
             *(f"--{name}={value}" for name, value in words.items())], timeout=60))
        self.received += int(figures["calls"]) if port == self.serve else 0
        return figures

    def saturate(self, port: int, pid: int) -> tuple[float, float]:
        """Calls per second, and the proxy's processor time for each in microseconds."""
        before = processor_seconds(pid)
        figures = self.run(port, self.options.connections, self.options.seconds)
        return figures["per_second"], (processor_seconds(pid) - before) * 1e6 / figures["calls"]


def compare(load: Load, proxy: int, proxy_pid: int, direct: int) -> dict[str, float]:
    options, process, runs = load.options, load.meter.licence.service.process, []
    assert process is not None
    for _ in range(options.runs):
        ours, theirs = load.saturate(load.serve, process.pid), load.saturate(proxy, proxy_pid)
        times = [load.run(port, 1, options.seconds / 4)["median_ms"] for port in (load.serve, proxy, direct)]
        runs.append((*ours, *theirs, times[0] - times[2], times[1] - times[2]))
        print(f"serve {ours[0]:.0f} calls/s, nginx {theirs[0]:.0f}", file=sys.stderr, flush=True)
    names = ("serve_calls_per_second", "serve_processor_us", "nginx_calls_per_second", "nginx_processor_us",
             "serve_added_ms", "nginx_added_ms")
    figures = {name: statistics.median(column) for name, column in zip(names, zip(*runs, strict=True), strict=True)}
    return figures | {"ratio": figures["serve_calls_per_second"] / figures["nginx_calls_per_second"]}


def measure(trade: Trade, options: argparse.Namespace) -> dict[str, float]:
    plain, direct, proxy = free_ports(3)
    folder = trade.network.directory
    with (nginx(options.nginx, folder / "service", SERVICE.format(plain=plain, direct=direct, answer=ANSWER), plain),
          nginx(options.nginx, folder / "proxy", PROXY.format(plain=plain, proxy=proxy), proxy) as proxy_pid):
        sale = sell_calls(trade, "weather", "--url", f"http://127.0.0.1:{plain}", "--route", "GET /v1/rain",
                          "--call-price", "0.002:CNY", "--window", str(options.window))
        service = trade.serve()
        licence = Licence(trade, service, sale)
        licence.settle()
        load = Load(Meter(licence, CALLS_MAX, "--deposit", f"{CALLS_MAX // CALLS_PER_FEN}:CNY"), options)
        figures = compare(load, proxy, proxy_pid, direct)
    memory = peak_memory(service) / MEGABYTE
    service.stop()
    expect("every call is claimed once", load.meter.record()["claimed"] == str(load.received))
    expect("the seller has their price", trade.balance(SELLER) == -(-load.received // CALLS_PER_FEN))
    return figures | {"connections": options.connections, "window": options.window, "calls": load.received,
                      "claims": len(service.log("claim")), "serve_memory_mb": memory}


REPORT = """\
{connections} connections, window {window}: serve {serve_calls_per_second:.0f} metered calls/s; \
nginx {nginx_calls_per_second:.0f} calls/s; ratio {ratio:.2f} (goal: 0.5)
processor time of a call: serve {serve_processor_us:.0f} µs; nginx {nginx_processor_us:.0f} µs
time added to one call: serve {serve_added_ms:.3f} ms (goal: 1); nginx {nginx_added_ms:.3f} ms
{calls} calls were paid in {claims} claims; serve peaked at {serve_memory_mb:.0f} MB"""


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("bin", help="folder of the programs")
    parser.add_argument("--seconds", type=float, default=4)
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--connections", type=int, default=32)
    parser.add_argument("--window", type=int, default=1_000)
    parser.add_argument("--validators", type=int, default=4)
    parser.add_argument("--nginx", default=shutil.which("nginx") or "/usr/sbin/nginx")
    parser.add_argument("--json", action="store_true")
    options = parser.parse_args()
    if not os.access(options.nginx, os.X_OK):
        parser.error("install nginx-light, or name the program with --nginx")
    with Trade(options.bin, options.validators) as trade:
        figures = measure(trade, options)
    print(json.dumps(figures) if options.json else REPORT.format(**figures))
    return 0


if __name__ == "__main__":
    sys.exit(main())

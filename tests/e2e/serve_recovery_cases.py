"""`sanquan serve` after the loss of a machine or of its folder."""

import contextlib
import http.client
import itertools
import json
import shlex
import shutil
import socket
import socketserver
import threading
from collections.abc import Iterator

from call_fixture import WeatherService, sell_api
from network import expect, wait_for
from ports import free_ports
from raw_caller import send
from serving import Service
from trade_fixture import BUYER, SELLER, Trade


def free_address() -> str:
    return f"127.0.0.1:{free_ports(1)[0]}"


@contextlib.contextmanager
def balancer(targets: list[str]) -> Iterator[str]:
    """The address of a TCP balancer that takes the targets in turns, and passes over a closed port. The list may change."""
    turns = itertools.count()

    def pump(source: socket.socket, sink: socket.socket) -> None:
        with contextlib.suppress(OSError):
            while data := source.recv(65536):
                sink.sendall(data)
        with contextlib.suppress(OSError):
            sink.shutdown(socket.SHUT_RDWR)

    class Relay(socketserver.BaseRequestHandler):
        def handle(self) -> None:
            first = next(turns) % len(targets)
            for target in targets[first:] + targets[:first]:
                with contextlib.suppress(OSError), socket.create_connection(("127.0.0.1", int(target.split(":")[1]))) as far:
                    threading.Thread(target=pump, args=(self.request, far), daemon=True).start()
                    pump(far, self.request)
                    return

    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), Relay) as server:
        server.daemon_threads = True
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        try:
            yield f"127.0.0.1:{server.server_address[1]}"
        finally:
            server.shutdown()


def monitor(address: str, target: str) -> tuple[int, str]:
    with contextlib.closing(http.client.HTTPConnection(address, timeout=30)) as connection:
        connection.request("GET", target)
        answer = connection.getresponse()
        return answer.status, answer.read().decode()


def visitors_are_answered(service: Service) -> None:
    for target, status in (("/healthz", 200), ("/readyz", 200), ("/metrics", 403), ("/v1/samples/A", 403), ("/v1/files/A", 403),
                           ("/v1/files/%B0%A1", 400), ("/v1/files/A?use=%FF", 400), ("/v1/files/A%7F", 400)):
        statuses = [send(service, method, target, {}).status for method in ("HEAD", "GET")]
        expect(f"{target} gives {status}: {statuses}", statuses == [status, status])
    expect("HEAD delivers nothing", send(service, "HEAD", "/v1/files/A?order=O-1", {"Authorization": "any"}).status == 405)
    expect("the log is UTF-8", "\ufffd" not in service.output() and any(line["asset"] == "%B0%A1" for line in service.log()))


def serve_with_a_spare(bin_dir: str) -> None:
    """Of two copies behind a balancer one serves, the other takes over after a kill, and every call is paid."""
    ports, monitors = [free_address(), free_address()], [free_address(), free_address()]
    targets = [free_address()]
    with Trade(bin_dir) as trade, WeatherService() as weather, balancer(targets) as address:
        listing = sell_api(trade, weather, "--call-price", "1.00:CNY")["listing"]
        trade.run(SELLER, "serve", "prepare", "server", "--address", address)
        for number in range(2):
            folder = shutil.copytree(trade.home(SELLER) / "server", trade.network.directory / f"server-{number}")
            trade.services.append(Service(trade.program, folder, SELLER, "--listen", ports[number], "--metrics", monitors[number],
                                          "--claim-every", "1s"))
            trade.services[-1].start()

        def call_until_paid(fen: int) -> None:
            for _ in range(3):
                trade.run(BUYER, "call", listing, "rain", "--limit", "20.00:CNY")
            wait_for("every call is paid", lambda: trade.balance(SELLER) == fen)

        # Both have started unseen, because the balancer led nowhere.
        targets[:] = ports
        [spare] = wait_for("one gives way", lambda: [one for one in trade.services if one.log("gave-way")])
        [first] = [one for one in trade.services if one is not spare]
        spare_monitor = monitors[trade.services.index(spare)]
        wait_for("it is not ready", lambda: monitor(spare_monitor, "/readyz")[0] == 503)
        expect("the overlap is counted", "sanquan_serve_overlaps_total 1\n" in monitor(spare_monitor, "/metrics")[1])
        call_until_paid(300)
        visitors_are_answered(first)

        first.kill()
        wait_for("the spare takes over", lambda: "sanquan_serve_on_duty 1\n" in monitor(spare_monitor, "/metrics")[1])
        first.start(event="standby")
        call_until_paid(600)
        expect("both stop cleanly", (first.stop(), spare.stop()) == (0, 0))
        expect("a takeover raises no alarm", not first.log("foreign-claim") + spare.log("foreign-claim"))


def serve_rebuilds_its_folder(bin_dir: str) -> None:
    """After the folder is deleted, a paid buyer gets its file again, `sell` knows the file, and an API's advice works."""
    with Trade(bin_dir) as trade, WeatherService() as weather:
        home = trade.home(SELLER)
        (home / "data").mkdir()
        (home / "data/雨量.csv").write_text("rain\n12\n")
        (home / "data/sample.csv").write_text("rain\n")
        sale = trade.sell("data/雨量.csv", "--salt", "5a" * 32, "--sample", "data/sample.csv")
        api = sell_api(trade, weather, "--call-price", "1.00:CNY")
        service = trade.serve("--address", free_address())
        order = trade.answer(BUYER, "buy", sale["listing"], "-o", "first.csv")["order"]
        trade.run(BUYER, "call", api["listing"], "rain", "--limit", "20.00:CNY")
        replaced, api = api, trade.answer(SELLER, "sell", "--api", "weather", "--route", "rain=GET /v1/rain")
        trade.run("data-exchange", "approve", api["listing"])
        trade.run(BUYER, "meters", "close", api["listing"])
        expect("a listing's id also closes the meter of the one that it replaced",
               replaced["listing"] != api["listing"] and "No meter is open" in trade.run(BUYER, "meters").stdout)
        trade.run(BUYER, "call", api["listing"], "rain", "--limit", "20.00:CNY")
        service.stop()
        shutil.rmtree(home / "serve")

        expect("serve names the remedy", "serve rebuild" in trade.refused("SERVICE_ELSEWHERE", SELLER, "serve"))
        report = json.loads(trade.run(SELLER, "--json", "serve", "rebuild", "data", code=3).stdout)
        expect(f"the salt, the keys and the count are gone: {report}",
               [one["name"] for one in report["missing"]] == ["雨量.csv"] and report["needs_keys"] and len(report["meters"]) == 1)
        expect("the routes that only the first listing sold are named", len(report["earlier_routes"]) == 2)
        advice = report["apis"][0]["next"].replace("URL", weather.url).replace("/PATH", "/v1/rain")
        again = trade.answer(SELLER, *shlex.split(advice)[1:-2], "--header-file", "secret.txt")
        expect(f"the API keeps its listing: {again}", again["listing"] == api["listing"])

        shutil.copy(trade.home(BUYER) / "first.csv.salt", home / "data/雨量.csv.salt")
        trade.run(SELLER, "serve", "rebuild", "data", "--new-keys")
        expect("sell knows the file", trade.answer(SELLER, "sell", "data/雨量.csv")["listing"] == sale["listing"])
        service.start()
        trade.run(BUYER, "fetch", order, "-o", "second.csv")
        trade.run(BUYER, "call", api["listing"], "rain")
        expect("the sample is back", send(service, "GET", f"/v1/samples/{sale['asset']}", {}).body == b"rain\n")


CASES = [serve_with_a_spare, serve_rebuilds_its_folder]

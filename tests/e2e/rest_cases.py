"""A REST service behind `serve`, read through `proxy` and `call`: values in paths, pages, validators and compression."""

import contextlib
import gzip
import http.client
import json
import shlex
import socket
import time
from urllib.parse import urlsplit

from call_cases import Proxy, close_and_count
from call_fixture import WeatherRequest, WeatherService, sell_calls
from network import expect, wait_for
from raw_caller import Answer
from trade_fixture import BUYER, Trade

ROUTES = ("--route", "levels=GET /lakes/{lake}/levels", "--route", "survey=POST /surveys")


class LakeRequest(WeatherRequest):
    """It always compresses, wants a final slash, and drops a request that comes on a connection which has long been idle."""

    idle_since = float("inf")

    def do_GET(self) -> None:
        self.rfile.read(int(self.headers.get("Content-Length", "0")))
        target, own = urlsplit(self.path), f"http://{self.headers['Host']}"
        if target.query == "late" and time.monotonic() > self.idle_since + 0.9:
            self.close_connection = True
        elif not target.path.endswith("/"):
            self.send(307, {"Location": f"{own}{target.path}/?{target.query}"})
        elif self.command == "POST":
            self.send(202, {"Location": f"{own}/lakes/new/levels"})
        elif "busy" in target.path:
            self.send(503, {"Retry-After": "120"})
        elif "old" in target.path:
            self.send(301, {"Location": "../../new/levels"})
        elif self.headers["If-None-Match"] == '"v1"':
            self.send(304, {"ETag": '"v1"'})
        else:
            following = "" if target.query else f"{own}{target.path}?page=2"
            link = {"Link": f'<{following}>; rel="next"'} if following else {}
            self.send(200, {"ETag": '"v1"', "Content-Encoding": "gzip", **link},
                      gzip.compress(json.dumps({"path": target.path, "next": following}).encode()))

    def send(self, status: int, headers: dict[str, str], body: bytes = b"") -> None:
        self.send_response(status)
        for name, value in {"Content-Type": "application/json", "Content-Length": str(len(body)), **headers}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)
        self.idle_since = float("inf") if status == 307 else time.monotonic()


def get(url: str, headers: dict[str, str] | None = None) -> Answer:
    _, _, place, target = url.split("/", 3)
    with contextlib.closing(http.client.HTTPConnection(place, timeout=60)) as connection:
        connection.request("GET", f"/{target}", headers=headers or {})
        answer = connection.getresponse()
        return Answer(answer.status, dict(answer.headers), answer.read())


def pages_through_proxy(proxy: Proxy) -> None:
    """Three calls are charged."""
    url = f"{proxy.url}levels/%E6%BB%87"
    first = get(url, {"Accept-Encoding": "gzip", "Idempotency-Key": "one"})
    page = json.loads(gzip.decompress(first.body))
    expect(f"links lead through the proxy: {first} {page}", first.headers["Link"] == f'<{url}?page=2>; rel="next"'
           and page == {"path": "/lakes/%E6%BB%87/levels/", "next": f"{url}?page=2"})
    expect("to the last page", not json.loads(get(page["next"]).body)["next"])
    again = get(url, {"Idempotency-Key": "one"})
    expect(f"a stored answer has its headers, and is unpacked: {again}",
           (again.outcome, again.headers["Link"], json.loads(again.body)) == ("repeated", first.headers["Link"], page))
    for lake, status, name, value in (("a", 304, "ETag", '"v1"'), ("busy", 503, "Retry-After", "120"),
                                      ("old", 301, "Location", f"{proxy.url}levels/new")):
        free = get(f"{proxy.url}levels/{lake}", {"If-None-Match": '"v1"'})
        expect(f"{status} is free: {free}", (free.status, free.outcome, free.headers[name]) == (status, "free", value))
    idle = time.monotonic() + 1
    expect("a value is no path", get(f"{proxy.url}levels/..%2Fadmin").outcome == "BAD_REQUEST")
    wait_for("the connection to the service is idle", lambda: time.monotonic() > idle)
    expect("a POST takes a new one", proxy.curl("survey?late", "-d", "a")[0] == 202)


def pages_by_command(trade: Trade, listing: str) -> None:
    """Three calls are charged."""
    first = trade.run(BUYER, "call", listing, "levels/洱 海", "-o", "-")
    command = shlex.split(first.stderr.splitlines()[-1])
    last = trade.answer(BUYER, *command[1:4])
    expect(f"the printed command gives the last page: {first} {last}", "next" not in last and last["headers"]["etag"] == '"v1"'
           and json.loads(last["body"])["path"] == json.loads(first.stdout)["path"])
    expect("a job names its result", " levels/new" in trade.run(BUYER, "call", listing, "survey").stderr)
    expect("a missing value is named", "levels/{lake}" in trade.refused("BAD_REQUEST", BUYER, "call", listing, "levels"))
    expect("so is the pause", "Retry-After: 120" in trade.refused("CALL_FAILED", BUYER, "call", listing, "levels/busy"))


def program_leaves(proxy: Proxy) -> None:
    """One call is charged. The retries carry a validator, so they are free also while the first call still runs."""
    with socket.create_connection(("127.0.0.1", urlsplit(proxy.url).port or 0)) as program:
        # The proxy can check a connection's user only while it is open.
        program.sendall(b"HEAD /levels/left HTTP/1.1\r\nHost: localhost\r\n\r\n")
        expect("HEAD is refused without content", program.recv(4096).endswith(b"\r\n\r\n"))
        program.sendall(b"GET /levels/left HTTP/1.1\r\nHost: localhost\r\n\r\n", socket.MSG_MORE)  # it leaves with the close
    wait_for("the missed answer comes again", lambda: get(f"{proxy.url}levels/left", {"If-None-Match": '"v1"'}).outcome == "repeated")


def rest_calls(bin_dir: str) -> None:
    """Only the seven answers with content are paid, and each once."""
    with Trade(bin_dir) as trade, WeatherService() as lakes:
        lakes.RequestHandlerClass = LakeRequest
        listing = sell_calls(trade, "lakes", "--url", lakes.url, *ROUTES, "--call-price", "0.01:CNY")["listing"]
        trade.serve("--claim-every", "200ms")
        before = trade.balance(BUYER)
        proxy = Proxy(trade, listing, "--limit", "1.00:CNY")
        pages_through_proxy(proxy)
        pages_by_command(trade, listing)
        program_leaves(proxy)
        expect("seven calls are paid", close_and_count(trade, before) == 7)


CASES = [rest_calls]

"""A real HTTP service on loopback, and the commands that put its calls on sale."""

from __future__ import annotations

import contextlib
import dataclasses
import http.server
import itertools
import json
import pathlib
import ssl
import threading
from typing import Self
from urllib.parse import parse_qsl, urlsplit

from trade_fixture import SELLER, Json, Trade

SECRET = "Bearer only-the-seller-knows-this"
ROUTES = ("--route", "GET /v1/rain Rainfall by city", "--route", "POST /v1/echo", "--route", "GET /v1/trouble")


@dataclasses.dataclass
class Seen:
    method: str
    target: str
    headers: dict[str, str]
    body: bytes


class WeatherRequest(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True
    server: WeatherService
    late_body = b""

    def do_GET(self) -> None:
        body = self.rfile.read(int(self.headers.get("Content-Length", "0")))
        self.server.requests.append(Seen(self.command, self.path, dict(self.headers), body))
        target = urlsplit(self.path)
        with contextlib.suppress(OSError):  # `serve` hangs up on what it dislikes
            self.wfile.write(self.late_body)
            self.late_body = b""
            if self.headers.get("Authorization") != SECRET:
                self.reply(401, b"who are you?")
            elif target.path == "/v1/echo":
                self.reply(200, body, self.headers.get("Content-Type", "application/octet-stream"))
            elif target.path == "/v1/trouble":
                self.make_trouble(dict(parse_qsl(target.query)))
            else:
                self.reply(200, self.weather())

    def do_POST(self) -> None:
        self.do_GET()

    def weather(self) -> bytes:
        return json.dumps({"serial": next(self.server.serials), "query": urlsplit(self.path).query}).encode()

    def make_trouble(self, wish: dict[str, str]) -> None:
        if "hold" in wish:
            self.server.release.wait(60)
        if "cut" in wish:
            self.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Length: 100\r\n\r\nhalf")
            self.close_connection = True
        elif "chunked" in wish:
            self.wfile.write(b"HTTP/1.1 103 Early Hints\r\n\r\n"
                             b"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nra\r\n2\r\nin\r\n0\r\n\r\n")
        elif "unsized" in wish:
            self.wfile.write(b"HTTP/1.0 200 OK\r\n\r\nrain")
            self.close_connection = True
        else:
            self.reply(int(wish.get("status", "200")), bytes(int(wish["bytes"])) if "bytes" in wish else self.weather())
            self.close_connection = "hang-up" in wish

    def reply(self, status: int, body: bytes, content_type: str = "application/json") -> None:
        self.send_response(status)
        self.send_header("Content-Type", content_type)
        self.send_header("Content-Length", str(len(body)))
        self.send_header("Set-Cookie", "session=the-sellers")
        if status // 100 == 3:
            self.send_header("Location", f"{self.server.url}/v1/private")
        self.end_headers()
        if status == 204:  # It may have no body. This one comes at the worst moment: before the connection's next answer.
            self.late_body = body
        else:
            self.wfile.write(body)

    def log_message(self, *_: object) -> None:
        pass


class WeatherService(http.server.ThreadingHTTPServer):
    """It runs inside `with`. Given a certificate for localhost and its key, it speaks TLS."""

    request_queue_size = 256

    def __init__(self, certificate: tuple[pathlib.Path, pathlib.Path] | None = None) -> None:
        super().__init__(("127.0.0.1", 0), WeatherRequest)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.requests: list[Seen] = []
        self.serials = itertools.count(1)
        self.release = threading.Event()
        if certificate:
            tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            tls.load_cert_chain(*certificate)
            self.socket = tls.wrap_socket(self.socket, server_side=True, do_handshake_on_connect=False)
            self.url = f"https://localhost:{self.server_port}"

    def handle_error(self, *_: object) -> None:
        """A killed `serve` leaves in the middle of a connection."""

    def __enter__(self) -> Self:
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()
        return self

    def __exit__(self, *_: object) -> None:
        self.release.set()
        self.shutdown()
        self.server_close()


def sell_calls(trade: Trade, name: str, *flags: str) -> Json:
    """Takes an API to an open listing; the last answer of `sell`, with `asset` and `listing`."""
    term = () if "--term" in flags else ("--term", "90d")
    asset = trade.answer(SELLER, "sell", "--api", name, "--sector", "Tourism", *term, *flags)["asset"]
    for office in ("secrecy-authority", "sector-authority"):
        trade.run(office, "approve", asset, "--wait")
    sale = trade.answer(SELLER, "sell", "--api", name)
    trade.run("data-exchange", "approve", sale["listing"])
    return sale


def sell_api(trade: Trade, weather: WeatherService, *flags: str, name: str = "weather") -> Json:
    """Sells the three routes of the weather service. `flags` give the price."""
    secret = trade.home(SELLER) / "secret.txt"
    secret.touch(mode=0o600)
    secret.write_text(f"Authorization: {SECRET}\n")
    sale = sell_calls(trade, name, "--url", weather.url, *ROUTES, "--header-file", secret.name, *flags)
    weather.requests.clear()  # `sell` has tried the routes
    return sale

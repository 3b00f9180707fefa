"""A buyer whose company reaches nodes and sellers only through a web proxy. The proxy alone knows where they really listen."""

import base64
import contextlib
import http.server
import os
import select
import socket
import threading
import tomllib
from collections.abc import Iterator
from unittest import mock

from network import expect
from ports import free_ports
from trade_fixture import BUYER, SELLER, Trade


class WebProxy(http.server.ThreadingHTTPServer):
    """`ports` leads from the port that a client asks for to one on loopback. Every other is forbidden."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Tunnel)
        self.ports: dict[int, int] = {}
        self.asked: list[int] = []
        threading.Thread(target=self.serve_forever, daemon=True).start()

    @contextlib.contextmanager
    def named_in(self, variable: str, login: str = "li:hush%40@", **more: str) -> Iterator[None]:
        others = {name: value for name, value in os.environ.items() if not name.lower().endswith("_proxy")}
        with mock.patch.dict(os.environ, {**others, **more, variable: f"http://{login}127.0.0.1:{self.server_port}"}, clear=True):
            yield


class Tunnel(http.server.BaseHTTPRequestHandler):
    server: WebProxy

    def do_CONNECT(self) -> None:
        port = int(self.path.rpartition(":")[2])
        self.server.asked.append(port)
        is_known = self.headers["Proxy-Authorization"] == "Basic " + base64.b64encode(b"li:hush@").decode()
        with contextlib.suppress(OSError):
            if not is_known or port not in self.server.ports:
                self.send_error(403 if is_known else 407)
                return
            with socket.create_connection(("127.0.0.1", self.server.ports[port])) as far:
                self.send_response(200)
                self.end_headers()
                other = {far: self.connection, self.connection: far}
                while piece := (ready := select.select(list(other), [], [])[0][0]).recv(1 << 16):
                    other[ready].sendall(piece)

    def log_message(self, *_: object) -> None:
        pass


def buy_through_web_proxy(bin_dir: str) -> None:
    """Tunnels keep both kinds of pin, refusals are named without the password, and a proxy that is not needed is not asked."""
    with Trade(bin_dir) as trade, WebProxy() as proxy:
        published, listening, closed = free_ports(3)
        (trade.home(SELLER) / "tides.csv").write_text("noon,3\n")
        listing = trade.sell("tides.csv")["listing"]
        trade.serve("--address", f"127.0.0.1:{published}", "--listen", f"127.0.0.1:{listening}")
        profile = trade.home(BUYER) / "client.toml"
        address = tomllib.loads(profile.read_text())["nodes"][0]["address"]
        node = int(address.rpartition(":")[2])
        buy = ("buy", listing, "-o", "tides.csv")

        def fails(code: str, words: str) -> None:
            detail = trade.refused(code, BUYER, *buy, "--patience", "2s")
            expect(f"it says '{words}' and no password: {detail}", words in detail and "hush" not in detail)

        with proxy.named_in("https_proxy", no_proxy="127.0.0.0/8"):
            fails("SELLER_UNREACHABLE", "was not used, because no_proxy")
        # This spelling of the machine's own address does not count as loopback, so it stands for a distant node.
        profile.write_text(profile.read_text().replace(address, f"[::ffff:127.0.0.1]:{closed}"))
        for login, words in (("", "wants a user and password"), ("li:hush@", "refused the user and password")):
            with proxy.named_in("SANQUAN_PROXY", login):
                fails("UNREACHABLE", words)
        with proxy.named_in("https_proxy"):
            proxy.ports = {closed: listening}
            fails("WRONG_SERVER", "inspects TLS")
            proxy.ports = {closed: node}
            fails("SELLER_UNREACHABLE", "forbids this connection (HTTP 403)")
            proxy.ports[published] = node
            fails("SELLER_KEY_WRONG", str(published))
            proxy.ports[published] = listening
            # A listener that never accepts is as silent as a firewall.
            with socket.create_server(("127.0.0.1", published)):
                trade.run(BUYER, *buy)
            expect("the file arrives", (trade.home(BUYER) / "tides.csv").read_text() == "noon,3\n")
            trade.balance(SELLER)
        expect("a node that answers directly is not sought through the proxy", node not in proxy.asked)
        proxy.shutdown()


CASES = [buy_through_web_proxy]

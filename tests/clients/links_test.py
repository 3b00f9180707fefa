"""Goal: the client gets through web proxies and slow links with its pins intact, and says why when it cannot.

Method: scripted TLS servers stand behind a proxy on loopback. Their published port is closed, so only the proxy leads to them.
"""

import asyncio
import base64
import json
import os
import select
import socket
import tempfile
import threading
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from unittest import mock

import sanquan
from offline_test import CHAIN, error_of
from sanquan.config_file import parse_config
from sanquan.trade.served_files import ServedFiles
from sanquan.web_proxy import ways_to
from scripted import ScriptedCase, blocks, trickle

CASES = json.loads(Path(__file__).with_name("link_cases.json").read_text("utf-8"))
STATUS = 200, {"height": "7"}


class Tunnel(BaseHTTPRequestHandler):
    def do_CONNECT(self):
        self.server.asked.append(self.path)
        if self.headers["Proxy-Authorization"] != "Basic " + base64.b64encode("李:p@ss".encode()).decode():
            self.wfile.write(b"HTTP/1.1 401 Who\r\nContent-Length: 0\r\n\r\n")
            return
        with suppress(OSError), socket.create_connection(self.server.target.split(":")) as far:
            self.wfile.write(b"HTTP/1.1 200 OK\r\n\r\n")
            other = {far: self.request, self.request: far}
            while True:
                for ready in select.select(other, [], [])[0]:
                    if not (data := ready.recv(1 << 16)):
                        return
                    other[ready].sendall(data)


class Links(ScriptedCase):
    def setUp(self):
        super().setUp()
        self.enterContext(mock.patch.dict(os.environ, {name: "" for name in os.environ if name.lower().endswith("_proxy")}))

    def behind_proxy(self, script, variable="SANQUAN_PROXY", credentials="%E6%9D%8E:p%40ss@"):
        self.proxy, self.closed = self.enterContext(ThreadingHTTPServer(("127.0.0.1", 0), Tunnel)), self.enterContext(socket.socket())
        self.proxy.asked, self.proxy.target = [], self.serve(script)
        threading.Thread(target=self.proxy.serve_forever, args=[0.01]).start()
        self.addCleanup(self.proxy.shutdown)
        os.environ[variable] = f"http://{credentials}127.0.0.1:{self.proxy.server_port}"
        self.closed.bind(("127.0.0.1", 0))
        return f"127.0.0.1:{self.closed.getsockname()[1]}"

    def reader(self, address, timeout=30, **identity):
        node = sanquan.Node(address, **identity or {"tls_pin": self.pin})
        return self.enterContext(sanquan.Client(sanquan.Profile(CHAIN, [node]), timeout=timeout))

    def test_the_environment_chooses_the_ways(self):
        for address, environment, order, unused in CASES["ways"]:
            ways = ways_to(address, environment, is_seller=False)
            self.assertEqual(" ".join(way.address if way else "direct" for way in ways.order), order)
            self.assertRegex(ways.unused, unused or "^$")
        for address, entries, is_exempt in CASES["exceptions"]:
            ways = ways_to(address, {"SANQUAN_PROXY": "gate", "NO_PROXY": entries}, is_seller=True)
            self.assertEqual("NO_PROXY exempts" in ways.unused, is_exempt, entries)
        self.assertEqual(error_of(lambda: ways_to("far:1", {"SANQUAN_PROXY": "socks5://gate"}, is_seller=True)).code, "BAD_PROFILE")

    def test_reads_and_events_pass_and_the_password_stays_at_the_proxy(self):
        address = self.behind_proxy([lambda request: (200, dict(request.headers)), blocks(1)])
        self.assertNotIn("Proxy-Authorization", self.reader(address).get("/v1/status"))
        self.assertEqual(next(self.reader(address, ca_file=self.certificate).events(0)).height, 1)
        self.assertEqual(self.proxy.asked, [address] * 2)

    def test_an_impostor_in_the_tunnel_receives_nothing(self):
        address = self.behind_proxy([STATUS])
        for pin in ("00" * 32, ""):
            self.assertRegex(str(error_of(self.reader(address, tls_pin=pin).get, "/v1/status")), "^WRONG_SERVER.*inspects TLS")
        self.assertEqual(self.seen, [])

    def test_a_silent_direct_way_is_tried_once(self):
        address = self.behind_proxy([(200, b"rain", "X-Sanquan-Answer: charged")], "https_proxy")
        self.closed.listen()
        self.enterContext(mock.patch("sanquan.connections._QUICK_CONNECT_SECONDS", 1))
        self.assertEqual([self.api(address).call("stations").text for _ in range(2)], ["rain"] * 2)
        self.closed.accept()[0].close()
        self.assertEqual(select.select([self.closed], [], [], 0)[0], [])

    def test_a_wrong_password_is_named_and_not_repeated(self):
        api = self.api(self.behind_proxy([STATUS], "https_proxy", "li:secret@"), patience=0.3)
        error = error_of(api.call, "stations")
        self.assertRegex(str(error), "^SELLER_UNREACHABLE.*direct connection failed.*refused the user and password")
        self.assertEqual((type(error), "secret" in str(error), len(self.proxy.asked)), (sanquan.SanquanError, False, 1))

    def test_an_unused_proxy_is_named(self):
        address = self.behind_proxy([STATUS], "http_proxy")
        for error in error_of(self.reader(address, 0).get, "/v1/status"), error_of(self.api(address, patience=0).call, "stations"):
            self.assertIn("http_proxy was not used", str(error))

    def test_a_slow_answer_outlasts_the_timeout_and_is_asked_for_again_after_a_cut(self):
        self.assertEqual(self.reader(self.serve([trickle(25, of=26), (200, b"rain")]), timeout=2).download("/v1/journal"), b"rain")

    def test_a_paid_answer_is_fetched_again_after_a_stall_and_a_late_cut(self):
        def stall(request):
            with suppress(OSError):
                request.rfile.read(1)
            return None, None

        self.enterContext(mock.patch("sanquan.trade.api._SILENCE_SECONDS", 2))
        api = self.api(self.serve([stall, trickle(20, of=25), trickle(25, of=25)]), patience=1.9)
        self.assertEqual((len(api.call("stations").body), api.calls_left), (25, 99))

    def test_hidden_mistakes_in_a_configuration_are_named(self):
        for encoding, text, cause, is_harmless in CASES["configurations"]:
            for is_for_serve in (True, False):
                if cause and (is_for_serve or not is_harmless):
                    self.assertRaisesRegex(sanquan.SanquanError, cause, parse_config, "f", text.encode(encoding), is_for_serve=is_for_serve)
                else:
                    self.assertIn("a", parse_config("f", text.encode(encoding), is_for_serve=is_for_serve))

    def test_the_list_of_files_keeps_what_others_wrote(self):
        files = ServedFiles(Path(self.enterContext(tempfile.TemporaryDirectory())), "X-A")
        files.folder.mkdir(parents=True)
        before = '\ufeff[stores.lake]\r\nlater_key = "x"'.encode()
        (files.folder / "files.toml").write_bytes(before)
        asyncio.run(files.add("A-1", Path("雨.csv")))
        self.assertEqual((files.find(Path("雨.csv"))["asset"], (files.folder / "files.toml").read_bytes()[:len(before)]), ("A-1", before))

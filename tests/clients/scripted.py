"""TLS servers on loopback that give scripted answers and record the requests. They play nodes and sellers."""

import itertools
import json
import select
import ssl
import subprocess
import tempfile
import threading
import unittest
from dataclasses import replace
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from unittest import mock

import sanquan
from cryptography import x509
from offline_test import CHAIN
from sanquan.signatures import tls_pin
from sanquan.trade.call_licence import OpenedMeter

KEY = sanquan.PrivateKey.generate()
HANG_UP = None, None


def problem(status, code, detail=""):
    return status, {"code": code, "title": "", "detail": detail}


def blocks(*heights):
    return 200, "".join(f": alive\n\nid: {height}\nevent: block\ndata: {{}}\n\n" for height in heights).encode()


def trickle(count, of):
    """A paid answer on a link of ten bytes a second, which hangs up after `count` of them."""
    def answer(request):
        request.wfile.write(b"HTTP/1.0 200 X\r\nX-Sanquan-Answer: charged\r\nX-Sanquan-Meter: M-1\r\nContent-Length: %d\r\n\r\n" % of)
        for _ in range(count):
            if select.select([request.connection], [], [], 0.1)[0]:  # the client has left
                break
            request.wfile.write(b"x")
        return HANG_UP
    return answer


class Scripted(BaseHTTPRequestHandler):
    def do_GET(self):
        self.server.seen.append((self.path, self.rfile.read(int(self.headers.get("Content-Length", 0)))))
        answer = next(self.server.answers)
        status, body, *headers = answer(self) if callable(answer) else answer
        if status:
            head = "\r\n".join([f"HTTP/1.0 {status} X", *headers, "", ""])
            self.wfile.write(head.encode() + (body if isinstance(body, bytes) else json.dumps(body).encode()))

    do_POST = do_GET


class ScriptedCase(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=node", "-keyout", "key", "-out", "crt",
                        "-addext", "subjectAltName=IP:127.0.0.1"], cwd=folder, check=True, capture_output=True)
        cls.certificate = folder / "crt"
        cls.tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        cls.tls.load_cert_chain(cls.certificate, folder / "key")
        cls.pin = tls_pin(x509.load_pem_x509_certificate(cls.certificate.read_bytes()).public_key()).hex()

    def setUp(self):
        self.seen = []

    def serve(self, script):
        """The address of a server. An answer is (status, body, *headers), or a function of the request. The last one repeats."""
        server = self.enterContext(HTTPServer(("127.0.0.1", 0), Scripted))
        server.socket = self.tls.wrap_socket(server.socket, server_side=True)
        server.seen, server.answers = self.seen, itertools.chain(script, itertools.repeat(script[-1]))
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        self.addCleanup(server.shutdown)
        return f"127.0.0.1:{server.server_port}"

    def client(self, *scripts, chain=CHAIN, **identity):
        """A client with one node for each script."""
        self.seen = []
        nodes = [sanquan.Node(self.serve(script), **identity or {"tls_pin": self.pin}) for script in scripts]
        return self.enterContext(sanquan.Client(sanquan.Profile(chain, nodes), "X-A", signers={"X-A": [KEY]}))

    def api(self, address, patience=30, calls=100):
        """A meter with the seller at this address, whose window is as large as the meter."""
        client = self.client([(200, {"service": {"address": address, "tls_key": self.pin}})])
        offer = sanquan.CallOffer(tuple(sanquan.Route(name, "GET", "") for name in ("stations", "readings")), None, 1, calls)
        api = sanquan.AsyncApi(replace(client._client._session, timeout=patience), OpenedMeter("M-1", KEY, calls, "X-SELLER", offer),
                               mock.Mock(id="L-1", asset="A-1", seller="X-SELLER", calls=offer))
        self.enterContext(mock.patch("sanquan.trade.meters.AsyncMeters.close"))
        return self.enterContext(sanquan.Api(api, client._thread))

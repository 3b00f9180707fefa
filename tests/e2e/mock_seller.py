"""A seller's service on loopback that answers as a test tells it to."""

from __future__ import annotations

import contextlib
import hashlib
import http.server
import pathlib
import ssl
import subprocess
import threading
from collections.abc import Callable, Iterator


class Request(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    server: MockSeller

    def do_GET(self) -> None:
        self.close_connection = True
        self.server.paths.append(self.path)
        with contextlib.suppress(OSError):  # the buyer hangs up on what it dislikes
            if self.path.startswith("/readyz"):
                self.reply(200, {"Content-Length": "0"})
            else:
                self.server.behaviour(self)

    def reply(self, status: int, headers: dict[str, str], body: bytes = b"") -> None:
        self.send_response(status)
        for name, value in headers.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)

    def send_file(self, data: bytes, most: int | None = None, headers: dict[str, str] | None = None) -> None:
        """Answers as a service does, but ends after `most` bytes."""
        first = int(self.headers.get("Range", "bytes=0-").removeprefix("bytes=").split("-")[0])
        head = {"Content-Length": str(len(data) - first), "X-Sanquan-Size": str(len(data))}
        if first:
            head["Content-Range"] = f"bytes {first}-{len(data) - 1}/{len(data)}"
        self.reply(206 if first else 200, head | (headers or {}), data[first:][:most])

    def log_message(self, *_: object) -> None:
        pass


class MockSeller(http.server.ThreadingHTTPServer):
    def __init__(self, folder: pathlib.Path) -> None:
        super().__init__(("127.0.0.1", 0), Request)
        certificate, key, self.pin = make_certificate(folder)
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(certificate, key)
        self.socket = tls.wrap_socket(self.socket, server_side=True, do_handshake_on_connect=False)
        self.address = f"127.0.0.1:{self.server_port}"
        self.paths: list[str] = []
        self.closing = threading.Event()
        self.behaviour: Callable[[Request], None] = lambda request: request.reply(500, {"Content-Length": "0"})

    def handle_error(self, *_: object) -> None:
        """A buyer that finds another key leaves in the middle of the connection."""


def make_certificate(folder: pathlib.Path) -> tuple[pathlib.Path, pathlib.Path, str]:
    """A new certificate, its key, and its pin."""
    folder.mkdir()
    certificate, key = folder / "certificate.pem", folder / "key.pem"
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=localhost", "-days", "1",
                    "-keyout", key, "-out", certificate], check=True, capture_output=True)
    public = subprocess.check_output(["openssl", "pkey", "-in", key, "-pubout", "-outform", "DER"])
    return certificate, key, hashlib.sha256(public).hexdigest()


@contextlib.contextmanager
def mock_seller(folder: pathlib.Path) -> Iterator[MockSeller]:
    with MockSeller(folder) as server:
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        try:
            yield server
        finally:
            server.closing.set()
            server.shutdown()

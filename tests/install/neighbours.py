"""The servers that tarball_trial.py puts beside its root, on the loopback address of their private network."""

import http.server
import socketserver
import ssl
import struct
import threading

from shell import run


class NameServer(socketserver.BaseRequestHandler):
    """Gives every name the address 127.0.0.1."""

    def handle(self):
        query, socket = self.request
        question = query[12:query.index(0, 12) + 5]
        answer = struct.pack(">HHHIH4B", 0xC00C, 1, 1, 60, 4, 127, 0, 0, 1) if question.endswith(b"\0\1\0\1") else b""
        socket.sendto(query[:2] + struct.pack(">5H", 0x8180, 1, bool(answer), 0, 0) + question + answer, self.client_address)


class Webhook(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        self.server.events.append(self.rfile.read(int(self.headers["Content-Length"])))
        self.send_response_only(204)
        self.end_headers()


def start_name_server():
    threading.Thread(target=socketserver.UDPServer(("127.0.0.1", 53), NameServer).serve_forever, daemon=True).start()


def start_webhook(certificate):
    """Serves https://hook.test with a new certificate, and returns the list of the events that arrive."""
    key = certificate.with_suffix(".key")
    run("openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=hook.test", "-keyout", key, "-out", certificate)
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(certificate, key)
    server = socketserver.TCPServer(("127.0.0.1", 443), Webhook)
    server.socket, server.events = tls.wrap_socket(server.socket, server_side=True), []
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return server.events

"""The line between the buyers and a real `sanquan serve`. The seller publishes it as its service, and a story can break it."""

import contextlib
import enum
import http.client
import threading
from urllib.parse import parse_qs, urlsplit

from mock_seller import MockSeller, Request
from network import TLS


class Fault(enum.Enum):
    NONE = enum.auto()
    DOWN = enum.auto()  # every connection ends before its handshake
    CUT = enum.auto()  # each order's first download ends in the middle
    DIES = enum.auto()  # the same, and that order gets no further answer
    ALTERS = enum.auto()  # the last byte of each file is changed


class RelayedRequest(Request):
    def do_GET(self):
        self.close_connection = True
        line = self.server
        [order] = parse_qs(urlsplit(self.path).query).get("order", [""])
        if line.fault is Fault.DIES and order in line.cut:
            return
        with contextlib.closing(http.client.HTTPSConnection(line.service, context=TLS, timeout=30)) as connection:
            connection.request("GET", self.path, headers=dict(self.headers))
            answer = connection.getresponse()
            body = answer.read()
        if order and answer.status in (200, 206):
            body = line.carry(order, body)
            if not answer.headers.get("Content-Range", "bytes 0-").startswith("bytes 0-"):
                line.resumed.add(order)
        self.reply(answer.status, {**answer.headers, "Connection": "close"}, body)


class SellerLine(MockSeller):
    """It runs inside `with`."""

    request_queue_size = 64

    def __init__(self, folder, service):
        super().__init__(folder)
        self.RequestHandlerClass = RelayedRequest
        self.service = service
        self.fault = Fault.NONE
        self.cut, self.resumed = set(), set()  # orders

    def verify_request(self, *_):
        return self.fault is not Fault.DOWN

    def carry(self, order, body):
        if self.fault in (Fault.CUT, Fault.DIES) and order not in self.cut:
            self.cut.add(order)
            return body[:len(body) // 2]
        return body[:-1] + b"?" if self.fault is Fault.ALTERS else body

    def __enter__(self):
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()
        return self

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()

"""Goal: the gateway reads honest requests and refuses those that two readers could frame differently.

Method: Python's HTTP client writes seeded requests into a buffer. Other cases put every byte into each part of a head,
or break one rule of RFC 9112 at a time.
"""

import http.client
import string

from tests.vectors.support import VectorTest

CHUNKED = "Transfer-Encoding: chunked"
CHUNKS = "3\r\ntea\r\n0\r\n\r\n"
VISIBLE = string.ascii_letters + string.digits + string.punctuation


class Recorder(http.client.HTTPConnection):
    """Keeps the request and opens no connection."""

    raw = b""

    def send(self, data):
        self.raw += data


def request(*fields, line="POST / HTTP/1.1", hosts=("node.test",), body=""):
    return {"raw": "\r\n".join([line, *(f"Host: {host}" for host in hosts), *fields, "", body]).encode("latin-1")}


class Http(VectorTest):
    def judge(self, accepted, refused):
        self.expect("http.check", [(case, True) for case in accepted] + [(case, False) for case in refused])

    def test_requests_of_another_client(self):
        cases = []
        for _ in range(100):
            chunks = [self.rng.randbytes(self.rng.randint(1, 300)) for _ in range(self.rng.randrange(4))]
            client = Recorder("node.test")
            client.request(self.rng.choice(("GET", "POST", "PUT")), "/v1/x?a=%20", self.rng.choice((chunks, b"".join(chunks))),
                           {"X-Note": "".join(self.rng.choices(VISIBLE, k=20))})
            cases.append(({"raw": client.raw}, {"body_bytes": sum(map(len, chunks))}))
        self.expect_outputs("http.check", cases)

    def test_every_byte_in_every_place(self):
        cases = []
        for c in map(chr, range(256)):
            cases += [
                (request(line=f"GET /a{c}b HTTP/1.1"), c in VISIBLE and c != "#"),
                (request(line=f"GET{c}/ HTTP/1.1"), c == " "),
                (request(line=f"GET / HTTP/1.{c}"), c in "01"),
                (request(f"{c}x: 1"), c in VISIBLE and c not in '"(),/:;<=>?@[\\]{}'),
                (request(f"X: a{c}b"), c in VISIBLE + " \t" or c >= "\x80"),
                (request(f"Content-Length: {c}3", body="tea"), c in "0 \t"),
                (request(CHUNKED + c, body=CHUNKS), c in " \t"),
                (request(CHUNKED, body=c + CHUNKS), c == "0"),
            ]
        self.expect("http.check", cases)

    def test_request_line_and_host(self):
        lines = ("", "GET /", "get / HTTP/1.1", "BREW / HTTP/1.1", "GET  / HTTP/1.1", "GET / HTTP/1.1 ", "GET / HTTP/2.0",
                 "GET / HTTP/1.10", "GET / RTSP/1.0", "GET http://a@node.test/ HTTP/1.1", "OPTIONS * HTTP/1.1")
        self.judge([request(hosts=["[::1]:80"]), request(line="GET / HTTP/1.0", hosts=[]),
                    request(line="GET http://node.test/ HTTP/1.1"), request(line="\r\nGET / HTTP/1.1")],
                   [request(line=line) for line in lines]
                   + [request(hosts=hosts) for hosts in ([], [""], ["a", "a"], ["a b"], ["a@b"])])

    def test_framing(self):
        length = f"Content-Length: {len(CHUNKS)}"
        heads = [[], [length, length], [length, CHUNKED], [CHUNKED, length], [CHUNKED, CHUNKED], [length, "no colon"],
                 [length, "X: a", " b"], ["Transfer-Encoding : chunked"], ["Transfer-Encoding:", "\tchunked"]]
        heads += [[f"Content-Length: {value}"] for value in ("", "1 3", "13, 13", "0xd", "13.0", 12, 14, 2**64 + 13)]
        heads += [[f"Transfer-Encoding: {value}"] for value in ("", "identity", "gzip, chunked", "chunked, gzip")]
        self.judge([request(field, body=CHUNKS) for field in (length, CHUNKED, CHUNKED.upper())],
                   [request(*head, body=CHUNKS) for head in heads] + [request(CHUNKED, line="POST / HTTP/1.0", body=CHUNKS)])

    def test_chunk_sizes(self):
        good = ("3;a", "3;a=b;c", '3;a="b c"')
        bad = ("", "2", "4", "0x3", "3 3", "3;=", '3;a="b', "3;a\nb", f"{2**64 + 3:x}")
        self.expect("http.check", [(request(CHUNKED, body=size + CHUNKS[1:]), size in good) for size in good + bad])

    def test_cut_requests_and_broken_line_ends(self):
        raw = request(CHUNKED, body=CHUNKS)["raw"]
        broken = [raw[:at] + raw[at + 1:] for at, byte in enumerate(raw) if byte in b"\r\n"]
        broken += [raw[:size] for size in range(len(raw))] + [raw + raw]
        self.judge([{"raw": raw}], [{"raw": case} for case in broken])

    def test_limits(self):
        self.judge([request(*["X: 1"] * 63), request(line=f"GET {'/' * 4096} HTTP/1.1"), request("X: " + "a" * 16_000)],
                   [request(*["X: 1"] * 64), request(line=f"GET {'/' * 4097} HTTP/1.1"), request("X: " + "a" * 16_384)])

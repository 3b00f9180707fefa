"""What standard clients expect of HTTP, TLS, event streams and names, checked on the wire."""

import email.utils
import http.client
import socket
import ssl
import subprocess
import time

from network import Failure, Network, expect


def send(node, line, *fields, trickle=b""):
    """The answer to a request head, as a file. Reading raises when the connection ends without close_notify."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    context.options &= ~ssl.OP_IGNORE_UNEXPECTED_EOF
    with context.wrap_socket(socket.create_connection(node.address("client"), 30), suppress_ragged_eofs=False) as tls:
        tls.sendall("\r\n".join([f"{line} HTTP/1.1", "Host: node.test", *fields, "", ""]).encode())
        for byte in trickle:  # each in a record of its own, which the node reads alone
            tls.sendall(bytes([byte]))
        return tls.makefile("rb")


def read_head(answer, status):
    line = answer.readline()
    expect(f"the status is {status}: {line}", line.startswith(b"HTTP/1.1 %d" % status))
    return http.client.parse_headers(answer)


def http_standards(bin_dir):
    """Dates, absolute targets, language weights, a cursor before the first event, and close_notify at a stop."""
    with Network(bin_dir, validators=1) as network:
        node = network.validators[0]
        network.start([node])
        for line in ("GET https://node.test:443/v1/status", "\r\nGET /v1/status", "GET /v1/events"):
            before = int(time.time())
            date = read_head(send(node, line), 200)["Date"]
            expect(f"{line!r} is dated now: {date}",
                   date and before <= email.utils.parsedate_to_datetime(date).timestamp() <= time.time())
        read_head(send(node, "POST /v1/transactions", "Expect: 100-Continue", "Content-Length: 1"), 100)
        read_head(send(node, "POST /v1/transactions", "Content-Type: application/json", "Transfer-Encoding: chunked",
                       trickle=b"0\r\n\r\n"), 400)
        for wish, is_chinese in (("en;q=0.3, zh-CN;q=0.9", True), ("ZH-CN", True), ("fr, zh ;q=0.1", True), ("zh;q=0", False),
                                 ("zh;q=0.5,en", False), ("en, zh", False), (",;=,", False)):
            text = send(node, "GET /v1/nothing", f"Accept-Language: {wish}", "Connection: close").read().decode()
            expect(f"the language for {wish}: {text}", ("没有该路径" in text) == is_chinese)

        idle, plain = send(node, "GET /v1/status"), send(node, "GET /v1/events")
        events = send(node, "GET /v1/events", "Accept: text/event-stream")
        for answer in (idle, plain, events):
            read_head(answer, 200)
        network.submit(1)
        cursor, blank, first = (events.readline() for _ in range(3))
        expect(f"a cursor precedes the first block: {cursor + blank + first}",
               blank == b"\n" and first == b"id: %d\n" % (int(cursor[4:]) + 1))
        expect("other readers get only events", plain.readline() and plain.readline() == b"event: block\n")
        expect("the node stops", node.stop() == 0)
        try:
            for answer in (idle, plain, events):
                answer.read()
        except ssl.SSLError as error:
            raise Failure(f"a stop sends close_notify: {error}") from None


def second_address(bin_dir):
    """A node's name has two addresses and the first is silent: the client reaches the second."""
    with Network(bin_dir, validators=1) as network:
        node = network.validators[0]
        silent = node.address("client")
        old, port = node.config["client"]["listen"], silent[1]
        node.config["client"]["listen"] = f"127.0.0.2:{port}"
        node.edit(old, node.config["client"]["listen"])
        network.start([node])
        profile, hosts = network.root / "client.toml", network.directory / "hosts"
        profile.write_text(profile.read_text().replace(old, f"node.test:{port}"))
        hosts.write_text("127.0.0.1 node.test\n127.0.0.2 node.test\n")
        # A listener with a full queue drops further attempts. Only the client's own mount namespace sees the names.
        with socket.create_server(silent, backlog=0), socket.create_connection(silent):
            done = subprocess.run(
                ["unshare", "-m", "sh", "-c", 'mount --bind "$0" /etc/hosts && RESOLV_MULTI=on exec "$@"', hosts,
                 network.bin_dir / "sanquan", "--profile", network.root, "--node", node.name,
                 "org", "balance", "X-DATA-EXCHANGE", "--as", "data-exchange"],
                capture_output=True, text=True, timeout=60, check=False)
        expect(f"the client gets its answer: {done.stdout}{done.stderr}", done.returncode == 0)


MOUNTING = (second_address,)
CASES = [http_standards, second_address]

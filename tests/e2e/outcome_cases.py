"""A transaction that took effect is never reported as refused, however busy the node is."""

import contextlib
import json
import socket
import ssl
from collections.abc import Iterator

from console_cases import ask, running_console
from guarantees.play import BANK, EX, cny
from network import Network, expect, wait_for

UPLOADS = 32  # together they take an address's share of the node's room for bodies
UPLOAD_BYTES = 2 << 20
UNKNOWN_EXIT = 1  # a refusal ends with 3


@contextlib.contextmanager
def unfinished_uploads(address: tuple[str, int]) -> Iterator[None]:
    """Colleagues behind the same address, whose uploads lack their last byte."""
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    tls.check_hostname, tls.verify_mode = False, ssl.CERT_NONE
    head = f"POST /v1/transactions HTTP/1.1\r\nHost: x\r\nContent-Length: {UPLOAD_BYTES}\r\n\r\n".encode()
    with contextlib.ExitStack() as stack:
        for _ in range(UPLOADS):
            stack.enter_context(tls.wrap_socket(socket.create_connection(address))).sendall(head + bytes(UPLOAD_BYTES - 1))
        yield


def busy_node(bin_dir: str) -> None:
    """A node has no room for a receipt. The command line and the console then say that the outcome is unknown."""
    with Network(bin_dir, validators=1, kind="demo") as network:
        network.start()
        deposits = [{"issue_money": {"to": EX, "money": cny(1), "reference": str(number)}} for number in range(150)]
        raw = json.loads(network.cli("--json", "sign", stdin=json.dumps({"as": BANK, "operations": deposits})).stdout)["raw"]
        file = network.root / "deposits.tx"
        file.write_text(raw)
        with running_console(network) as port, unfinished_uploads(network.validators[0].address("client")):
            wait_for("the node has read the uploads", lambda: network.cli("submit", str(file), check=False).returncode != 0)
            done = network.cli("submit", str(file), check=False)
            expect(f"the command says so: {done.stderr}", done.returncode == UNKNOWN_EXIT and "outcome is unknown" in done.stderr)
            answer = ask(port, "/v1/transactions?wait=final", {"Content-Type": "application/x-protobuf"}, "POST", bytes.fromhex(raw), 504)
            expect("the console says so", json.load(answer)["code"] == "TIMEOUT")
        wait_for("the node has room again", lambda: network.cli("submit", str(file), check=False).returncode == 0)
        outcome = json.loads(network.cli("--json", "submit", str(file)).stdout)
        expect("the deposits had taken effect", outcome["accepted"] and outcome["duplicate"])


CASES = [busy_node]

"""A seller with files on offer, and buyers that speak the download protocol from docs/reference/delivery-protocol.md alone."""

import contextlib
import dataclasses
import hashlib
import http.client
import json
import os
import pathlib
import tomllib
from collections.abc import Iterator
from typing import Any
from urllib.parse import urlencode

from api_cases import Keys
from guarantees.play import Play, later
from network import TLS, Failure, Network, expect, wait_for
from ports import free_ports
from serving import Service

# More than the buffers of both sockets hold, so a reader that stops also stops the server.
LARGE = 24 << 20


@dataclasses.dataclass
class Ware:
    asset: str
    listing: str
    data: bytes
    path: pathlib.Path
    fingerprint: str


@dataclasses.dataclass
class Request:
    target: str
    headers: dict[str, str]


def read_until_cut(answer: http.client.HTTPResponse) -> bytes:
    pieces = []
    with contextlib.suppress(OSError, http.client.HTTPException):
        while piece := answer.read1(1 << 20):
            pieces.append(piece)
    return b"".join(pieces)


class Stall:
    def __init__(self, network: Network) -> None:
        self.network, self.play, self.keys = network, Play(network), Keys(network)
        self.seller, self.buyer = self.play.member("seller"), self.play.member("buyer", 1_000_000)
        self.owner = self.play.member("owner")
        self.chain = bytes.fromhex(tomllib.loads((network.root / "client.toml").read_text())["chain_id"])
        self.folder = network.root / "serve" / self.seller
        self.address = f"127.0.0.1:{free_ports(1)[0]}"
        self._public_keys: dict[str, str] = {}

    def service(self, *options: str, profile: pathlib.Path | None = None) -> Service:
        return Service(self.network.bin_dir / "sanquan", profile or self.network.root, self.seller, "--address", self.address, *options)

    def append(self, text: str) -> None:
        self.folder.mkdir(parents=True, exist_ok=True)
        with open(self.folder / "files.toml", "a", encoding="utf-8") as file:
            file.write(text)

    def enlist(self, ware: Ware, **place: str) -> None:
        fields = {"asset": ware.asset, **place}
        self.append("[[files]]\n" + "".join(f"{name} = {json.dumps(value)}\n" for name, value in fields.items()))

    def offer(self, size: int, *, salt: bytes = b"", listed: bool = True, **terms: object) -> Ware:
        data, path = os.urandom(size), self.network.directory / self.play.unique("雨量 secret-place")
        path.write_bytes(data)
        fingerprint = hashlib.sha256(salt + data).hexdigest()
        asset = self.play.asset(self.owner, content=fingerprint)
        grant = self.play.operate(self.owner, asset, self.seller)
        ware = Ware(asset, self.play.listing(self.owner, asset, self.seller, grant, **terms), data, path, fingerprint)
        if listed:
            self.enlist(ware, path=str(path), salt=salt.hex())
        return ware

    def order(self, ware: Ware) -> str:
        return str(self.play.order(self.buyer, ware.listing))

    def order_record(self, order: str) -> dict[str, Any]:
        return dict(self.play.get(f"/v1/market/orders/{order}")["order"])

    def settle(self, ware: Ware, order: str) -> str:
        """Returns the licence."""
        self.play.do(self.buyer, "accept_delivery", order=order, received=ware.fingerprint)
        self.play.do(self.buyer, "settle_order", order=order)
        return str(self.order_record(order)["usage_grant"])

    def sign(self, ware: Ware, *, signer: str = "", seller: str = "", span: str = "", time: str = "", **query: str) -> Request:
        target = f"/v1/files/{ware.asset}" + (f"?{urlencode(query)}" if query else "")
        return self.sign_target(target, signer or self.buyer, seller or self.seller, span, time)

    def sign_target(self, target: str, signer: str, seller: str, span: str = "", time: str = "") -> Request:
        if signer not in self._public_keys:
            shown = json.loads(self.network.cli("--json", "key", "show", signer).stdout)
            self._public_keys[signer] = "01" + shown["registration"]["key"]["key"]
        time, nonce = time or later(0), os.urandom(16).hex()
        text = "\n".join(["GET", seller, target, span, time, nonce])
        signature = self.keys.sign(signer, b"sanquan/download/v1\0" + self.chain + text.encode()).hex()
        authorization = f"Sanquan-Download key={self._public_keys[signer]}, ts={time}, nonce={nonce}, signature={signature}"
        return Request(target, {"Authorization": authorization, **({"Range": span} if span else {})})

    def send(self, request: Request) -> http.client.HTTPResponse:
        connection = http.client.HTTPSConnection(self.address, timeout=30, context=TLS)
        connection.request("GET", request.target, headers={**request.headers, "Connection": "close"})
        return connection.getresponse()

    def get(self, target: str) -> tuple[int, str]:
        answer = self.send(Request(target, {}))
        return answer.status, answer.read().decode()

    def begin(self, ware: Ware, **options: str) -> http.client.HTTPResponse:
        """A download whose body is still unread. It waits while the service hashes the file."""
        def accepted() -> http.client.HTTPResponse | None:
            answer = self.send(self.sign(ware, **options))
            if answer.status in (200, 206):
                return answer
            problem = json.loads(answer.read())
            if problem["code"] != "FILE_NOT_READY":
                raise Failure(f"the download of {options} begins: {problem}")
            return None
        answer: http.client.HTTPResponse = wait_for("the file is hashed", accepted)
        return answer

    def refused(self, status: int, code: str, request: Request) -> dict[str, Any]:
        answer = self.send(request)
        expect(f"{request.target} is refused with {code}, but the status is {answer.status}", answer.status >= 400)
        problem: dict[str, Any] = json.loads(answer.read())
        expect(f"{request.target} gets {status} {code}: {problem}", (answer.status, problem["code"]) == (status, code))
        return problem


def expect_cut(service: Service, answer: http.client.HTTPResponse, ware: Ware, code: str) -> bytes:
    """The service ends the download by itself, although nobody reads it. Returns what had arrived."""
    wait_for(lambda: f"a download is cut with {code}: {service.log()[-3:]}",
             lambda: any((line["asset"], line["status"] < 300, line["code"]) == (ware.asset, True, code) for line in service.log()))
    arrived = read_until_cut(answer)
    expect("only a beginning has arrived", len(arrived) < len(ware.data) and ware.data.startswith(arrived))
    return arrived


@contextlib.contextmanager
def open_stall(bin_dir: str, validators: int = 1) -> Iterator[Stall]:
    with Network(bin_dir, validators=validators, kind="demo", flags=("--strict",)) as network:
        network.start(network.validators)
        yield Stall(network)

"""A buyer that speaks the call protocol from docs/reference/delivery-protocol.md alone. The openssl program makes its signatures."""

import dataclasses
import http.client
import json
import os
import subprocess
import tomllib

from guarantees.play import later
from network import TLS, expect
from serving import Service
from trade_fixture import BUYER, Json, Trade, Word

# PKCS #8 of an Ed25519 key, before its seed.
KEY_PREFIX = bytes.fromhex("302e020100300506032b657004220420")


@dataclasses.dataclass
class Answer:
    status: int
    headers: dict[str, str]
    body: bytes

    @property
    def outcome(self) -> str:
        """Either charged, repeated or free, or the code of the problem."""
        return self.headers.get("X-Sanquan-Answer") or str(json.loads(self.body)["code"])


def send(service: Service, method: str, target: str, headers: dict[str, str], body: bytes | None = None) -> Answer:
    connection = http.client.HTTPSConnection(service.address, timeout=40, context=TLS)
    try:
        connection.request(method, target, body, headers)
        answer = connection.getresponse()
        return Answer(answer.status, dict(answer.headers), answer.read())
    finally:
        connection.close()


class Licence:
    """An order of calls. `settle` makes it a licence."""

    def __init__(self, trade: Trade, service: Service, sale: Json, *flags: str) -> None:
        self.trade, self.service, self.asset, self.home = trade, service, sale["asset"], trade.home(BUYER)
        self.profile = tomllib.loads((self.home / "client.toml").read_text())
        self.chain = bytes.fromhex(self.profile["chain_id"])
        self.order = trade.subject(BUYER, "trade", "order", "--reference", trade.reference(), "--listing", sale["listing"],
                                   "--deliver-by", "+1h", "--accept-by", "+2h", "--purpose", "research", *flags)

    def sign(self, domain: str, text: bytes, *key: Word) -> str:
        message = self.home / f"message-{os.urandom(8).hex()}"
        message.write_bytes(f"sanquan/{domain}/v1\0".encode() + self.chain + text)
        return subprocess.check_output(["openssl", "pkeyutl", "-sign", "-rawin", "-in", message, *key], cwd=self.home).hex()

    def ask_delivery(self) -> Answer:
        buyer, seller = self.trade.id_of(BUYER), self.trade.order(self.order)["seller"]
        key: tuple[Word, ...] = (f"{self.profile['keys_dir']}/{buyer}.pem", "-passin", f"file:{self.profile['passphrase_file']}")
        public = subprocess.check_output(["openssl", "pkey", "-in", *key, "-pubout", "-outform", "DER"], cwd=self.home)[-32:]
        target, time, nonce = f"/v1/files/{self.asset}?order={self.order}&calls=1", later(0), os.urandom(16).hex()
        signature = self.sign("download", "\n".join(["GET", seller, target, "", time, nonce]).encode(), "-inkey", *key)
        return send(self.service, "GET", target,
                    {"Authorization": f"Sanquan-Download key=01{public.hex()}, ts={time}, nonce={nonce}, signature={signature}"})

    def settle(self) -> str:
        """Returns the grant."""
        delivery = self.ask_delivery()
        expect(f"the order is delivered: {delivery}", delivery.status == 200)
        self.trade.run(BUYER, "trade", "accept", "--order", self.order, "--received", json.loads(delivery.body)["fingerprint"])
        self.trade.run(BUYER, "trade", "settle", "--order", self.order)
        return str(self.trade.order(self.order)["usage_grant"])


class Meter:
    def __init__(self, licence: Licence, calls: int, *flags: str, until: str = "+1h") -> None:
        self.licence, self.trade, self.seed = licence, licence.trade, os.urandom(32)
        self.key = licence.home / f"meter-{self.trade.reference()}.der"
        self.key.write_bytes(KEY_PREFIX + self.seed)
        public = subprocess.check_output(["openssl", "pkey", "-inform", "DER", "-in", self.key, "-pubout", "-outform", "DER"])[-32:]
        self.id = self.trade.subject(BUYER, "right", "open-meter", "--reference", self.trade.reference(), "--order", licence.order,
                                     "--calls", str(calls), "--algorithm", "ED25519", "--public-key", public.hex(),
                                     "--until", until, *flags)
        self.secret = self.sign("meter-pass", bytes.fromhex(licence.service.tls_pin))
        self.total, self.signature = 0, ""

    def sign(self, domain: str, tail: bytes) -> str:
        return self.licence.sign(domain, f"{self.id}\n".encode() + tail, "-keyform", "DER", "-inkey", self.key)

    def allow(self, total: int) -> None:
        self.total, self.signature = total, self.sign("meter-total", str(total).encode())

    def call(self, route: str, call_id: str = "", body: bytes | None = None, headers: dict[str, str] | None = None) -> Answer:
        own = {"Authorization": f"Sanquan-Call pass={self.secret}, total={self.total}, signature={self.signature}",
               "X-Sanquan-Call": call_id or os.urandom(16).hex()}
        return send(self.licence.service, "GET" if body is None else "POST", f"/v1/calls/{self.id}/{route}", own | (headers or {}), body)

    def gets(self, status: int, outcome: str, route: str, call_id: str = "", body: bytes | None = None,
             headers: dict[str, str] | None = None) -> Answer:
        answer = self.call(route, call_id, body, headers)
        expect(f"{route} gets {status} {outcome}: {answer.status} {answer.headers} {answer.body[:400]!r}",
               (answer.status, answer.outcome) == (status, outcome))
        return answer

    def record(self) -> Json:
        record: Json = self.trade.answer(BUYER, "get", f"/v1/meters/{self.id}")["meter"]
        return record

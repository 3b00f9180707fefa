"""Whoever breaks into a seller's server gets a key that can only deliver."""

import json
import re
from typing import Any

from api_cases import JSON, ROOT, Api
from network import expect
from openapi import Document

from .orders import Shop
from .play import EX, IA, KA, Play, cny, digest, later

ROUTES_OF_SERVERS = {"/v1/access", "/v1/market/orders", "/v1/market/orders/{id}", "/v1/meters", "/v1/meters/{id}", "/v1/deposits",
                     "/v1/assets/{code}/editions", "/v1/assets/{code}/editions/{number}", "/v1/assets/{code}/customers",
                     "/v1/assets/{code}/inspections",
                     "/v1/services/{organisation}/assets", "/v1/hosts/{organisation}/assets", "/v1/hosts/{organisation}/uploader"}


class Server:
    """A delivery key of `seller`, used through the API alone."""

    def __init__(self, play: Play, seller: str) -> None:
        made = json.loads(play.cli("--json", "key", "new", seller).stdout)
        self.seller, self.key_id = seller, made["key_id"]
        self.name = f"{seller}.2"  # of the key's file
        self.api = Api(play.network, Document((ROOT / "docs/openapi.yaml").read_text(encoding="utf-8")))
        play.do(seller, "add_delivery_key", key=made["registration"])

    def get(self, target: str) -> Any:
        return self.api.ask("GET", target, who=self.name).json()

    def sign(self, operation: str, **fields: object) -> bytes:
        body = json.dumps({"sender": self.seller, "operations": [{operation: fields}]}).encode()
        prepared = self.api.good("POST", "/v1/transactions:prepare", body, content_type=JSON).json()
        signature = self.api.keys.sign(self.name, bytes.fromhex(prepared["message"])).hex()
        return json.dumps({"body": prepared["body"], "signatures": [{"key_id": self.key_id, "signature": signature}]}).encode()

    def post(self, target: str, signed: bytes, who: str = "") -> str:
        """The code of the refusal, or of the operation's result."""
        answer = self.api.ask("POST", target, signed, content_type=JSON, who=who).json()
        return str(answer["receipt"]["results"][0]["code"] if "receipt" in answer else answer["code"])

    def send(self, operation: str, **fields: object) -> str:
        return self.post("/v1/transactions?wait=final", self.sign(operation, **fields))


def expect_anonymous_elsewhere(server: Server, values: dict[str, str]) -> None:
    for method, pattern in server.api.seen:
        if method != "GET" or pattern in ROUTES_OF_SERVERS or pattern == "/v1/events":
            continue
        target = re.sub(r"\{(\w+)\}", lambda name: values.get(name[1], "1"), pattern)
        known, stranger = (server.api.ask("GET", target, who=who).status for who in (server.name, ""))
        expect(f"{target} answers {known} to a delivery key and {stranger} to a stranger", known == stranger)


def a_server_only_delivers(play: Play) -> None:
    """A delivery key delivers and reads its organisation's sales; it sells nothing and spends nothing."""
    shop, other = Shop(play), Shop(play)
    order = play.order(shop.buyer, shop.listing)
    play.do("X-SETTLEMENT-BANK", "issue_money", to=shop.seller, money=cny(20_000), reference=play.unique())
    purchase = play.order(shop.seller, other.listing)
    server = Server(play, shop.seller)

    withdraw = server.sign("publish_service")
    for target, who in (("/v1/transactions?wait=final", ""), ("/v1/transactions:dry-run", shop.seller)):
        expect(f"{target} refuses other operations", server.post(target, withdraw, who) == "DELIVERY_KEY_ONLY")
    expect("it cannot spend", server.send("grant_mandate", broker=EX) == "DELIVERY_KEY_ONLY")
    expect("it cannot try things out", server.post("/v1/transactions:dry-run", withdraw, server.name) == "AUTHENTICATION_REQUIRED")
    expect("it delivers for nobody else", server.send("deliver", order=purchase, delivered=digest("x")) == "NOT_THE_SELLER")

    expect("it lists only sales", [one["id"] for one in server.get("/v1/market/orders")["orders"]] == [order])
    expect("it reads no purchase", server.get(f"/v1/market/orders/{purchase}")["code"] == "FORBIDDEN")
    expect("nor asks about one", server.get(f"/v1/access?order={purchase}")["code"] == "ACCESS_UNKNOWN")
    expect_anonymous_elsewhere(server, {"organisation": shop.seller, "code": shop.asset, "id": shop.seller})

    access = server.get(f"/v1/access?order={order}")
    expect(f"the order is to be delivered: {access}", access["allowed"] and access["deliver"])
    expect("it delivers", server.send("deliver", order=order, delivered=access["fingerprint"]) == "OK")
    play.do(KA, "freeze", subject=f"asset/{shop.asset}", expires_ms=later(600_000), reason="r", evidence=digest("report"))
    expect("a freeze stops the download", server.get(f"/v1/access?order={order}")["code"] == "SUBJECT_FROZEN")

    play.do(IA, "revoke_key", key_id=server.key_id, organisation=shop.seller, reason="broken into")
    expect("a revoked key signs nothing", server.send("deliver", order=order, delivered=digest("x")) == "KEY_REVOKED")
    expect("and reads nothing", server.get("/v1/market/orders")["code"] == "AUTHENTICATION_REQUIRED")
    expect(f"the answers are as documented: {server.api.problems}", not server.api.problems)


def a_host_delivers_and_never_judges(play: Play) -> None:
    """A host's key delivers what a seller has named, until the seller leaves. Another office decides the complaint."""
    shop = Shop(play)
    order = play.order(shop.buyer, shop.listing)
    host = Server(play, EX)
    play.do(EX, "offer_hosting", address="host.example.org:443", tls_key=digest("tls"))
    expect("it reads no order yet", host.get(f"/v1/market/orders/{order}")["code"] == "FORBIDDEN")

    play.command("trade", "host-asset", "--asset", shop.asset, "--host", EX, "--as", shop.seller)
    expect("buyers find the host", host.get(f"/v1/services/{shop.seller}")["service"] == host.get("/v1/hosts")["hosts"][0]["service"])
    (hosted,) = host.get(f"/v1/hosts/{EX}/assets?seller={shop.seller}")["assets"]
    expect("it delivers", host.send("deliver", order=order, delivered=hosted["content"]) == "OK")
    expect("and reads the order", host.get(f"/v1/market/orders/{order}")["host"] == EX)
    expect("its key drops nobody", host.send("end_hosting", seller=shop.seller) == "DELIVERY_KEY_ONLY")
    expect("and uploads nothing", host.get(f"/v1/hosts/{EX}/uploader?key={host.key_id}")["code"] == "ACCESS_WRONG_KEY")

    play.command("trade", "end-hosting", "--as", shop.seller)
    expect("it learns no more", host.get(f"/v1/access?order={order}")["code"] == "ACCESS_UNKNOWN")
    play.do(shop.buyer, "complain", order=order, reason="half of the file", evidence=digest("report"))
    play.refused("HOST_IS_NO_ARBITER", EX, "resolve_complaint", order=order, refund=False, reason="all was sent")
    play.do(IA, "resolve_complaint", order=order, refund=True, reason="rows are missing")
    expect(f"the answers are as documented: {host.api.problems}", not host.api.problems)


GUARANTEES = [a_server_only_delivers, a_host_delivers_and_never_judges]

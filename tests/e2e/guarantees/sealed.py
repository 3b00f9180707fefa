"""Neither side of a sealed order can cheat."""

import hashlib
import subprocess
from typing import Any

from network import expect

from .orders import Shop
from .play import BANK, KA, Play, cny, digest, later
from .servers import Server

KEY = digest("the order's key")


def short_copy(message: bytes) -> tuple[bytes, dict[str, str]]:
    """The sealed copy of a message of one chunk, and the fields that name it."""
    copy = subprocess.run(["openssl", "enc", "-aes-256-ctr", "-K", KEY, "-iv", "00" * 16], input=message, capture_output=True,
                          check=True).stdout
    return copy, {"root": hashlib.sha256(bytes(9) + hashlib.sha256(copy).digest()).hexdigest(), "length": str(len(copy))}


def kinds_of(play: Play, target: str, member: str, order: str) -> list[str]:
    return sorted(row["kind"] for row in play.get(target, member)["tables"][0]["rows"] if row["subject"] == order)


def waiting_for(play: Play, member: str, order: str) -> list[str]:
    return kinds_of(play, "/v1/waiting", member, order)


def wrong_bytes_are_proven(play: Play) -> None:
    """One chunk refunds wrong bytes, and right bytes are paid although the seller is frozen when it releases the key."""
    shop, stranger = Shop(play), play.member("stranger")
    server = Server(play, shop.seller)

    def about() -> Any:
        return play.get(f"/v1/market/listings/{shop.listing}", shop.buyer)["about"]

    expect("nothing is sealed unasked", about()["sealed"] == "SEALED_NOT_OFFERED")
    play.do(shop.seller, "make_statement", form="sealed-offer", subject=f"listing/{shop.listing}")
    play.do(shop.owner, "make_statement", form="sealed-consent", subject=f"asset/{shop.asset}")
    expect("the listing says so", about()["sealed"] == "OK")
    content = about()["content"]

    play.do(BANK, "issue_money", to=shop.buyer, money=cny(10_000), reference=play.unique())
    earlier = play.order(shop.buyer, shop.listing, client_reference=f"buy-{shop.asset}-1")
    shop.deliver(earlier, shop.file)
    shop.accept(earlier, shop.file)
    play.do(shop.buyer, "settle_order", order=earlier)

    order = play.order(shop.buyer, shop.listing, sealed_content=content)
    own = play.get(f"/v1/market/listings/{shop.listing}/purchase", shop.buyer)
    expect(f"an earlier purchase does not hide the sealed order from `buy`: {own}", own["order"] == order and own["already_bought"])
    expect("no plain download", server.get(f"/v1/access?order={order}")["code"] == "ORDER_SEALED")
    expect("but a sealed one", server.get(f"/v1/access?order={order}&sealed=true")["allowed"])
    expect("the buyer is next", waiting_for(play, shop.buyer, order) == ["confirm-copy"] and not waiting_for(play, shop.seller, order))
    copy, named = short_copy(b"other rows")
    play.do(shop.buyer, "confirm_copy", order=order, **named)
    expect("then the seller", waiting_for(play, shop.seller, order) == ["release-key"])
    expect("its server releases the key", server.send("release_key", order=order, key=KEY, **named) == "OK")
    expect("then the buyer again", waiting_for(play, shop.buyer, order) == ["check-copy"])
    expect("the order shows the key", server.get(f"/v1/market/orders/{order}")["sealed"]["key"] == KEY)
    hidden = play.cli("get", f"/v1/records?key=sealed-order/{order}", "--as", stranger, check=False)
    expect("but not to a stranger", hidden.returncode != 0 and KEY not in hidden.stdout)
    play.do(shop.buyer, "prove_bad_chunk", order=order, piece=copy.hex())
    expect("the buyer is refunded", play.balance(shop.buyer) == 10_000)
    kinds = kinds_of(play, f"/v1/journal?asset={shop.asset}", shop.buyer, order)
    expect(f"the journal has every step: {kinds}", kinds == ["delivery", "order", "refund", "sealed-copy"])

    order = play.order(shop.buyer, shop.listing, sealed_content=content)
    with open(shop.file, "rb") as file:
        copy, named = short_copy(file.read())
    play.do(shop.buyer, "confirm_copy", order=order, **named)
    play.do(KA, "freeze", subject=f"organisation/{shop.seller}", expires_ms=later(600_000), reason="r", evidence=digest("report"))
    expect("a freeze does not refuse the key", server.send("release_key", order=order, key=KEY, **named) == "OK")
    play.refused("CHUNK_IS_RIGHT", shop.buyer, "prove_bad_chunk", order=order, piece=copy.hex())
    shop.accept(order, shop.file)
    play.do(shop.owner, "settle_order", order=order)
    expect("the seller is paid", play.balance(shop.seller) == 10_000)
    expect(f"the answers are as documented: {server.api.problems}", not server.api.problems)


GUARANTEES = [wrong_bytes_are_proven]

"""Calls are paid once, split among the owners, and shown in everybody's books."""

import json

from network import expect, wait_for

from .play import AUDITOR, DAY, EX, KA, Play, cny, digest, later
from .servers import Server

OFFER = {"routes": [{"name": "rain", "method": "GET", "about": ""}], "price": cny(1), "per_calls": 5, "window": 10}


class Meter:
    """A buyer's meter for 1,000 calls at a fifth of a fen, and the seller's server."""

    def __init__(self, play: Play) -> None:
        self.play = play
        self.owner, self.seller, self.buyer = play.member("owner"), play.member("seller"), play.member("buyer", 1_000)
        self.asset = play.asset(self.owner)
        grant = play.operate(self.owner, self.asset, self.seller, owners_basis_points=2_500)
        self.listing = play.do(self.seller, "create_listing", reference=play.unique(), asset=self.asset, grant=grant,
                               mode="AUTHORISE_MODE", actions=["USE"], licence_term_ms=str(DAY), valid_until_ms=later(DAY),
                               exchange=EX, calls=OFFER)
        play.do(EX, "change_listing", listing=self.listing, change="APPROVE")
        order = play.do(self.buyer, "place_order", client_reference=play.unique(), listing=self.listing,
                        delivery_deadline_ms=later(DAY), acceptance_deadline_ms=later(2 * DAY))
        self.server = Server(play, self.seller)
        expect("calls give no file", self.server.get(f"/v1/access?order={order}")["code"] == "ACCESS_CALLS_ONLY")
        access = self.server.get(f"/v1/access?order={order}&calls=true")
        expect(f"the server may deliver: {access}", access["allowed"] and access["deliver"] and access["calls"] == OFFER)
        expect("it delivers", self.server.send("deliver", order=order, delivered=access["fingerprint"]) == "OK")
        play.do(self.buyer, "settle_order", order=order)
        self.key = play.unique("X-METER")
        key = json.loads(play.cli("--json", "key", "new", self.key).stdout)["registration"]["key"]
        self.id = play.do(self.buyer, "open_meter", reference=play.unique(), order=order, calls="1000", deposit=cny(200),
                          key=key, until_ms=later(DAY))

    def claim(self, calls: int, total: int) -> str:
        chain = bytes.fromhex(self.play.get("/v1/status")["chain_id"])
        signature = self.server.api.keys.sign(self.key, b"sanquan/meter-total/v1\0" + chain + f"{self.id}\n{total}".encode())
        return self.server.send("claim_meter", meter=self.id, calls=str(calls), total=str(total), signature=signature.hex())

    def access(self) -> str:
        return str(self.server.get(f"/v1/access?meter={self.id}")["code"])


def expect_books(play: Play, meter: Meter) -> None:
    """After claims of 400 and 20 calls."""
    def trades() -> list[dict[str, str]]:
        found = play.get(f"/v1/assets/{meter.asset}/provenance", meter.owner)["nodes"][0]["trades"]
        return [one for one in found if one["kind"] == "paid-use"]

    wait_for("the owner's provenance has both claims", lambda: len(trades()) == 2, 20)
    expect(f"with their calls: {trades()}", [one["calls"] for one in trades()] == ["20", "400"])
    for party in (meter.buyer, meter.seller):
        statement = json.dumps(play.get(f"/v1/statement?party={party}", party))
        expect(f"the statement of {party} shows the calls: {statement}", "400 calls" in statement)
    day = json.dumps(play.get("/v1/reports/market-day", meter.owner))
    expect(f"the day's report counts both: {day}", '"paid_uses": "2"' in day)
    voucher = str(play.network.directory / "calls.voucher")
    proven = json.loads(play.cli("--json", "prove", "trade", trades()[1]["id"], "-o", voucher, "--as", meter.buyer).stdout)
    expect(f"a claim can be proven: {proven}", proven["trade"]["price"] == cny(80))


def calls_are_paid_once(play: Play) -> None:
    """A server claims what the buyer signed for, also after a freeze, and the buyer gets the rest back."""
    meter = Meter(play)
    shown = play.get(f"/v1/market/listings/{meter.listing}", meter.buyer)
    expect(f"the listing offers calls: {shown}", shown["listing"]["calls"] == OFFER)
    for found in (meter.server.get("/v1/meters"), play.get(f"/v1/meters?asset={meter.asset}", meter.buyer)):
        expect(f"both parties find the meter: {found}", [one["id"] for one in found["meters"]] == [meter.id])
    stranger = meter.server.api.ask("GET", f"/v1/meters/{meter.id}", who=play.member("stranger"))
    expect("a stranger does not", stranger.status == 404)

    expect("calls are allowed", meter.access() == "OK")
    expect("a claim pays", meter.claim(400, 410) == "OK")
    expect("only once", meter.claim(400, 410) == "METER_CLAIMED")
    play.do(KA, "freeze", subject=f"asset/{meter.asset}", expires_ms=later(600_000), reason="r", evidence=digest("report"))
    expect("a freeze stops the calls", meter.access() == "SUBJECT_FROZEN")
    expect("but not their claim", meter.claim(420, 430) == "OK")
    expect_books(play, meter)

    play.command("right", "close-meter", "--meter", meter.id, "--as", meter.buyer)
    expect("the buyer has ended the meter", meter.server.get(f"/v1/meters/{meter.id}")["meter"]["effective_status"] == "ENDED")
    expect("the seller is told to claim", meter.id in json.dumps(play.get("/v1/waiting", meter.seller)))
    expect("the server closes it", meter.server.send("close_meter", meter=meter.id, all_claimed=True) == "OK")
    expect("it has left the lists", not meter.server.get("/v1/meters")["meters"])
    expect("the auditor still reads it", play.get(f"/v1/meters/{meter.id}", AUDITOR)["meter"]["claimed"] == "420")
    balances = [play.balance(party) for party in (meter.buyer, meter.seller, meter.owner)]
    expect(f"420 calls cost 84 fen, a quarter for the owner: {balances}", balances == [916, 63, 21])
    expect(f"the answers are as documented: {meter.server.api.problems}", not meter.server.api.problems)


GUARANTEES = [calls_are_paid_once]

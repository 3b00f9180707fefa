"""Closing the books: one voucher for one trade, references that find settlements, and a member's own events."""

import json
from dataclasses import dataclass
from pathlib import Path

from guarantees.play import AUDITOR, BANK, DAY, EX, KA, Play, cny, digest, facts, later
from journal_cases import Reader
from network import Network, expect

REFERENCE = "PO-2026/17&=" + "x" * 80  # longer than a term of the index


@dataclass
class Books:
    play: Play
    read: Reader
    folder: Path
    genesis: str

    def prove(self, who, *trade, name="trade"):
        """What the voucher says offline, and its bytes."""
        file = self.folder / f"{name}.voucher"
        self.play.cli("prove", "trade", *trade, "--as", who, "-o", str(file))
        return json.loads(self.verify(file, "--json").stdout)["trade"], file.read_bytes()

    def verify(self, file, *flags):
        return self.play.network.cli(*flags, "verify", str(file), "--genesis-digest", self.genesis, profile=False, check=False)

    def refusal(self, who, *trade):
        done = self.play.cli("prove", "trade", *trade, "--as", who, "-o", str(self.folder / "none"), check=False)
        expect(f"{who} gets no voucher of {trade}", done.returncode != 0 and not (self.folder / "none").exists())
        return done.stderr

    def events(self, who, *flags):
        lines = self.play.cli("--json", "watch", "--as", who, "--once", *flags).stdout.splitlines()
        return [json.loads(line) for line in lines]


def payments_of(trade):
    return {payment["payee"]["id"]: int(payment["money"]["amount"]) for payment in trade["payments"]}


def licence(books, owner, asset, buyer):
    play, seller = books.play, books.play.member("seller")
    order = play.order(buyer, play.listing(owner, asset, seller, play.operate(owner, asset, seller)), client_reference=REFERENCE)
    expect("an open order has no voucher", "ORDER_STATUS" in books.refusal(buyer, order))
    play.do(seller, "deliver", order=order, delivered=digest("rain"))
    play.do(buyer, "accept_delivery", order=order, received=digest("rain"))
    settled = play.attempt(EX, "settle_order", order=order)
    expect(f"facts carry money: {settled}", {"name": "price", "value": "CNY 10000", "money": cny(10_000)} in settled["facts"])
    for party in (buyer, seller, owner):
        trade, _ = books.prove(party, order, name="licence")
        expect(f"{party} proves the licence: {trade}", (trade["id"], trade["price"]) == (order, cny(10_000)) and
               payments_of(trade) == {seller: 5_000, owner: 5_000} and
               f"({buyer}) bought a licence to “rain” from {seller} ({seller}) for CNY 100.00 on" in trade["sentence"])
    expect("a stranger gets none", "FORBIDDEN" in books.refusal(BANK, order))

    def found(who):
        return json.loads(play.cli("--json", "trades", "--reference", REFERENCE, "--as", who).stdout)["tables"][0]["rows"]
    [row] = found(buyer)
    expect(f"the reference finds the unchanged row: {row}", [row] == found(owner) == books.read.rows("/v1/journal?kind=settlement", buyer))
    expect("the seller, who does not see the reference, cannot confirm a guess", not found(seller))
    for words in (["--reference", REFERENCE], [row["id"]], [row["transaction"]]):
        expect(f"{words} names the same trade", books.prove(buyer, *words)[0]["id"] == order)
    refused = play.cli("prove", "receipt", row["transaction"], "--as", buyer, "-o", str(books.folder / "none"), check=False)
    expect(f"the receipt's refusal names this voucher: {refused.stderr}", f"sanquan prove trade {row['transaction']}" in refused.stderr)

    heard = books.events(seller, "--orders", "--payments")
    expect(f"the seller hears of all that happened between polls: {heard}",
           [event["data"]["kind"] for event in heard] == ["order", "delivery", "acceptance", "settlement", "settlement"] and
           heard[-1]["id"] == f"payment/{row['id']}" and heard[-1]["text"].startswith("You received CNY 50.00"))
    expect("and of nothing twice", not books.events(seller, "--orders", "--payments"))
    waiting = [item["kind"] for item in play.get("/v1/waiting", buyer)["tables"][0]["rows"]]
    expect("a new licence is listed, but brings no warning", waiting == ["grant-ends"] and not books.events(buyer, "--waiting"))


def paid_use(books, owner, asset, user):
    play = books.play
    price = {"left_operand": "payAmount", "operator": "eq", "right_operand": ["300"], "unit": "CNY"}
    grant = play.do(owner, "grant_right", asset=asset, holder=user, right="USAGE", actions=["USE"], constraints=[price],
                    valid_from_ms=later(-60_000), valid_until_ms=later(DAY))
    expect("a first run can skip the past", not books.events(owner, "--payments", "--skip-past"))
    play.do(user, "record_use", grant=grant, action="USE", count="1", paid=cny(300), reference="use-1")
    trade, _ = books.prove(user, "--reference", "use-1", name="use")
    expect(f"the user proves its use: {trade}", (trade["kind"], trade["price"], trade["grant"]) == ("paid-use", cny(300), grant))
    [event] = books.events(owner, "--payments", "--skip-past")
    expect("the owner proves the payment that it heard of", payments_of(books.prove(owner, event["data"]["id"])[0]) == {owner: 300})


def batch(books, owner, partner, plain, shared, buyer):
    """The exchange sends four sales, of which the ledger refuses the first. One asset is sold twice."""
    play, other = books.play, books.play.member("other", 9_000)
    sales = [(plain, other, buyer, 1), (plain, owner, other, 7_777), (shared, owner, buyer, 1_000), (plain, other, buyer, 4_242)]
    operations = [{"trade_ownership": {"asset": asset, "seller": seller, "buyer": to, "price": cny(fen), "client_reference": f"row-{fen}"}}
                  for asset, seller, to, fen in sales]
    play.result("submit", "--file", "-", stdin=json.dumps(
        {"as": EX, "also": [owner, other, buyer], "mode": "INDEPENDENT", "operations": operations}))
    first, second, third = books.read.rows("/v1/journal?kind=sale")
    trade, file = books.prove(buyer, third["id"], name="sale")
    expect(f"the buyer proves its sale: {trade}", f"ownership of “plain” from {other} ({other}) for CNY 42.42" in trade["sentence"])
    expect("with one price, and no reference of the batch", file.count(b"\x03CNY\x12") == 1 and b"row-" not in file)
    expect("an earlier sale in the block is provable too", books.prove(owner, "--reference", "row-7777")[0]["price"] == cny(7_777))
    expect("another party's sale is not", "NOT_FOUND" in books.refusal(other, second["id"]))
    expect("a batch names no single trade", "several trades match" in books.refusal(buyer, first["transaction"]))
    for who, payments in ((buyer, {}), (owner, {owner: 999}), (AUDITOR, {owner: 999, partner: 1})):
        trade, _ = books.prove(who, second["id"], name="shared")
        expect(f"{who} sees its part of the split: {trade}", payments_of(trade) == payments and trade["price"] == cny(1_000))
    trade, file = books.prove(partner, second["id"], name="payee")
    expect(f"a mere payee proves only its payment: {trade}",
           payments_of(trade) == {partner: 1} and "price" not in trade and buyer.encode() not in file)
    (books.folder / "changed").write_bytes(file.replace(partner.encode(), partner.lower().encode()))
    expect("a changed name is refused", books.verify(books.folder / "changed").returncode == 3)

    back = {"asset": plain, "seller": buyer, "buyer": other, "price": cny(70), "client_reference": "back"}
    draft = play.refused("OK", buyer, "submit_draft", reference="draft", signers=[other], expires_ms=later(DAY),
                         operations=[{"trade_ownership": back}])
    play.do(other, "sign_draft", draft=draft["subject"], content=facts(draft)["content"])
    expect("a drafted sale is provable", books.prove(other, "--reference", "back")[0]["id"].endswith(".0.1"))


def books(bin_dir):
    """Each party proves its own licence, sale or paid use, finds it by reference, and hears of its payments."""
    with Network(bin_dir, validators=1, kind="demo") as network:
        network.start()
        play = Play(network)
        closing = Books(play, Reader(network), network.root, play.get("/v1/status")["chain_id"])
        owner, partner, buyer = play.member("owner"), play.member("partner"), play.member("buyer", 20_000)
        owners = [{"organisation": owner, "basis_points": 9_990}, {"organisation": partner, "basis_points": 10}]
        rain, plain = (play.do(owner, "register_asset", **play.registration(owner, name)) for name in ("rain", "plain"))
        shared = play.do([owner, partner], "register_asset", **play.registration(owner, "shared", owners=owners))
        for asset in (rain, plain, shared):
            play.certify(asset)
        for asset in (plain, shared):
            play.do(KA, "record_review", asset=asset, kind="SECRECY", passed=True, evidence=digest("review"), valid_until_ms=later(DAY))
        licence(closing, owner, rain, buyer)
        paid_use(closing, owner, rain, buyer)
        batch(closing, owner, partner, plain, shared, buyer)


CASES = [books]

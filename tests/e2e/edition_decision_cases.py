"""Offices decide on editions, sellers make offers and refunds, and batches stop at a quota. Everybody holds only its own key."""

import json

from network import expect
from trade_fixture import BUYER, SELLER, Json, Trade, Word

SECRECY = "secrecy-authority"


def says(trade: Trade, alias: str, words: tuple[Word, ...], *parts: str, code: int = 0, stdin: str = "") -> None:
    done = trade.run(alias, *words, code=code, stdin=stdin)
    told = done.stdout + done.stderr
    expect(f"{words} says {parts}:\n{told}", all(part in told for part in parts))


def decides_editions(trade: Trade, asset: str) -> None:
    trade.run(SECRECY, "edition", "review-each", asset)
    for day in (2, 3):
        (trade.home(SELLER) / "rain.csv").write_text(f"day {day}\n")
        trade.run(SELLER, "publish", asset, "rain.csv", "--note", f"Gauge {day}")
    says(trade, SELLER, ("asset", "show", asset), "updates: daily", "wait for an office: 2, 3")
    says(trade, SECRECY, ("approve",), "Gauge 2", "Approved", "Refused", stdin="y\nn It names a person\n")
    for expected in ("edition.change", "nothing was sent"):
        says(trade, SELLER, ("edition", "appeal", asset, "3", "--reason", "It names nobody"), expected)
    says(trade, "leading-group-1", ("approve", f"{asset}/3"), "It names a person", "It names nobody", "lift the stop", "Approved")
    says(trade, BUYER, ("edition", "withdraw", asset, "2", "--reason", "I dislike it"), "NOT_THE_PUBLISHER", code=3)
    trade.run(SELLER, "edition", "allow", asset, BUYER)
    trade.run(BUYER, "edition", "withdraw", asset, "2", "--reason", "A gauge was wrong")
    trade.run(SELLER, "edition", "forbid", asset, BUYER)
    trade.run(SECRECY, "edition", "review-none", asset)
    says(trade, BUYER, ("edition", "list", asset, "--limit", "2"), "withdrawn", "published", "--before 2")
    says(trade, BUYER, ("--lang", "zh", "edition", "show", asset, "2"), "已撤回", "撤回理由: A gauge was wrong")
    says(trade, BUYER, ("edition", "show", asset, "9"), f"sanquan edition list {asset}", code=3)


def offers(trade: Trade, listing: str) -> str:
    """The order that takes an offer."""
    offer = ("offer", listing, "--to", BUYER, "--price", "400.00:CNY")
    first = trade.answer(SELLER, *offer)["offer"]
    expect("a repeat finds the offer", trade.answer(SELLER, *offer) == {"already_done": True, "offer": first, "used": False})
    for expected in ("is withdrawn", "nothing was sent"):
        says(trade, SELLER, ("offer", "--withdraw", first), expected)
    second = trade.answer(SELLER, *offer)["offer"]
    before = trade.balance(BUYER)
    order = trade.answer(BUYER, "buy", listing, "-o", "rain.csv")["order"]
    expect("the buyer pays the new offer's price", second != first and trade.balance(BUYER) == before - 40_000)
    expect("a repeat gives no second discount", trade.answer(SELLER, *offer)["used"])
    says(trade, BUYER, ("offer", "--list"), "withdrawn", "taken")
    return str(order)


def stops_a_sold_edition(trade: Trade, asset: str) -> None:
    """The office reads what it has stopped, and the buyer has its own appeal beside the seller's."""
    trade.run(SECRECY, "edition", "stop", asset, "1", "--reason", "It shows a dam")
    request = trade.subject(SECRECY, "attest", "file-request", "--of", asset, "--to", trade.id_of(SELLER))
    trade.run(SELLER, "statements", "answer", request)
    for number in (1, 3):
        trade.run(SECRECY, "fetch", asset, "--edition", str(number), "-o", f"seen{number}.csv")
        expect(f"the office has edition {number}", (trade.home(SECRECY) / f"seen{number}.csv").read_text() == f"day {number}\n")
    says(trade, BUYER, ("stops", "list", "--of", asset), f"sanquan stops appeal edition/{asset}/1")
    for party, expected in ((SELLER, "edition.change"), (BUYER, "edition.change"), (BUYER, "nothing was sent")):
        says(trade, party, ("edition", "appeal", asset, "1", "--reason", "It is a pond"), expected)
    trade.run("leading-group-1", "stops", "decide", f"edition/{asset}/1", "--reason", "It is a pond")
    says(trade, SECRECY, ("edition", "stop", asset, "1", "--reason", "It shows a dam"), "STOP_REPEATED", code=3)


def refunds(trade: Trade, order: str) -> None:
    before = trade.balance(BUYER)
    part = ("refund", order, "--money", "50.00:CNY")
    trade.refused("NOT_THE_SELLER", BUYER, *part)
    for words, total in ((part, 5_000), (part, 5_000), ((*part, "--reference", "again"), 10_000), (part[:2], 40_000), (part[:2], 40_000)):
        trade.run(SELLER, *words)
        expect(f"after {words}, {total} fen are back", trade.balance(BUYER) == before + total)
    says(trade, SELLER, ("refund", order, "--money", "1.00:CNY"), "REFUND_TOO_LARGE", code=3)
    says(trade, BUYER, ("trade", "show", order), "delivery is edition 3", "refunded CNY 400.00")


def reprices(trade: Trade, sale: Json) -> None:
    trade.run(SELLER, "sell", "--asset", sale["asset"], "--price", "600.00:CNY")
    says(trade, "data-exchange", ("approve",), f"{sale['listing']}, CNY 500.00 for 90 d", "those during the term", "Approved", stdin="y\n")
    says(trade, BUYER, ("market", "show", sale["listing"]), "Another listing has taken its place")
    says(trade, SELLER, ("offer", sale["listing"], "--to", BUYER, "--price", "1.00:CNY"), "sanquan offer L-", code=3)


def edition_decisions(bin_dir: str) -> None:
    """`approve` and `edition` decide on editions, and a repeated `offer` or `refund` acts once."""
    with Trade(bin_dir) as trade:
        (trade.home(SELLER) / "rain.csv").write_text("day 1\n")
        sale = trade.sell("rain.csv", "--updates", "daily")
        trade.serve()
        decides_editions(trade, sale["asset"])
        order = offers(trade, sale["listing"])
        stops_a_sold_edition(trade, sale["asset"])
        refunds(trade, order)
        reprices(trade, sale)


def batch_quotas(bin_dir: str) -> None:
    """`import` and `submit` warn of a quota before they send, and leave no refusal in the journal. Their files may use aliases."""
    with Trade(bin_dir, strict=False) as trade:
        catalogue, lines = trade.home(SELLER) / "catalogue.json", trade.home(SELLER) / "lines.jsonl"
        catalogue.write_text(json.dumps({"dataset": [
            {"identifier": str(number), "title": f"dataset {number}", "publisher": {"name": "Rivers"}} for number in range(300)]}))
        words = ("import", "catalogue", catalogue, "--format", "dcat-us", "--sector", "S01", "--owner", SELLER)
        trade.run(SELLER, *words, "--dry-run", "--out", lines, "--batch", "4")
        says(trade, SELLER, (*words, "--batch", "100"), "room for only 256", "TOO_MANY_OPEN", code=3)

        for_buyer = lines.read_text().replace(trade.id_of(SELLER), BUYER).replace(SELLER, BUYER)
        lines.write_text(for_buyer.replace('"identifier":"', '"identifier":"b'))
        says(trade, BUYER, ("submit", "--jsonl", lines, "--wait", "final"),
             "line 65 would pass a quota", "64 sent, 64 accepted", "11 failed", code=3)
        expect("the journal has no refusal", "TOO_MANY_OPEN" not in trade.run("regulator", "refusals").stdout)

        booking = {"issue_money": {"to": SELLER, "money": {"currency": "CNY", "amount": "7"}, "reference": "by-alias"}}
        trade.run("settlement-bank", "submit", "-", stdin=json.dumps(booking))
        expect("the bank's document may name a member by its alias", trade.balance(SELLER) == 7)


CASES = [edition_decisions, batch_quotas]

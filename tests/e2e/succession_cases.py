"""A series changes hands, or loses its operator, while somebody subscribes to it."""

from network import expect
from subscription_cases import top_level, write_day
from trade_fixture import BUYER, PRICE, SELLER, TERMS, Trade

HEIR = "hill-weather"
OPERATOR = "lake-broker"


def sold_series(bin_dir: str) -> None:
    """A subscriber gets each edition from the owner that published it, without being told of the sale."""
    with Trade(bin_dir) as trade:
        trade.join(HEIR, deposit="100.00:CNY")
        sale = trade.sell(write_day(trade, "2026-12-27.csv"), "--title", "Daily rainfall", "--updates", "daily")
        asset, deed = sale["asset"], trade.network.directory / "sale.tx"
        trade.serve()
        trade.run(BUYER, "buy", sale["listing"], "-o", "rain/")
        trade.run(SELLER, "publish", asset, write_day(trade, "2026-12-28.csv"))
        preview = trade.run(HEIR, "asset", "sale", asset).stdout
        expect("the heir is told of its duty and its income", "subscribers" in preview and "pay the former owners" in preview)
        trade.run(SELLER, "trade", "ownership", "--asset", asset, "--seller", SELLER, "--buyer", trade.id_of(HEIR),
                  "--price", "100.00:CNY", "--reference", "sale", "--also", trade.id_of(HEIR), "--out", deed)
        trade.run(HEIR, "cosign", deed, stdin="y\n")
        trade.run(HEIR, "submit", deed)
        (trade.home(HEIR) / "2026-12-29.csv").write_text("2026-12-29,7 mm\n")
        trade.run(HEIR, "publish", asset, "2026-12-29.csv")
        trade.serve(alias=HEIR)
        trade.run(BUYER, "fetch", asset, "-o", "rain/")
        expect("the folder has the editions of both", len(top_level(trade.home(BUYER) / "rain")) == 3)


def list_with_owner(trade: Trade, asset: str, *words: str) -> str:
    told = trade.run(OPERATOR, "sell", "--asset", asset, *words, code=3)
    expect(f"the operator learns how to ask: {told}", "--ask-owners" in told.stdout + told.stderr)
    draft = trade.answer(OPERATOR, "sell", "--asset", asset, *words, "--ask-owners")["draft"]
    expect("a repeat finds the draft", trade.answer(OPERATOR, "sell", "--asset", asset, *words)["draft"] == draft)
    expect("the owner is asked", draft in trade.run(SELLER, "waiting").stdout)
    content = trade.answer(SELLER, "draft", "show", draft)["draft"]["content"]
    trade.run(SELLER, "draft", "sign", "--draft", draft, "--content", content)
    listing = str(trade.answer(OPERATOR, "sell", "--asset", asset, *words)["listing"])
    trade.run("data-exchange", "approve", listing)
    return listing


def operated_series(bin_dir: str) -> None:
    """The owner signs an operator's plans, serves its subscriber, and keeps its part when the operator concedes."""
    with Trade(bin_dir) as trade:
        trade.join(OPERATOR, deposit="500.00:CNY")
        first = trade.home(SELLER) / write_day(trade, "2026-12-27.csv")
        asset = trade.answer(SELLER, "sell", first, *TERMS, "--updates", "daily", "--operator", trade.id_of(OPERATOR))["asset"]
        for office in ("secrecy-authority", "sector-authority"):
            trade.run(office, "approve", asset, "--wait")
        trade.run(SELLER, "sell", first)
        listing = list_with_owner(trade, asset, str(first), "--price", "500.00:CNY", "--term", "90d")
        for price in ("600.00:CNY", "700.00:CNY"):
            list_with_owner(trade, asset, "--plan", "archive", "--history", "all", "--price", price, "--term", "90d")
        trade.serve(alias=OPERATOR)
        order = trade.answer(BUYER, "buy", listing, "-o", "rain/")["order"]
        grant = trade.answer(OPERATOR, "market", "show", listing)["listing"]["terms"]["grant"]
        trade.run(SELLER, "right", "revoke", "--grant", grant, "--reason", "closed")
        (trade.home(SELLER) / "today.csv").write_text("today,7 mm\n")
        trade.run(SELLER, "publish", asset, "today.csv")
        trade.serve()
        trade.run(BUYER, "fetch", asset, "-o", "rain/")
        got = {str(one): one.read_text() for one in (trade.home(BUYER) / "rain").rglob("*.csv")}
        expect(f"the owner has served its edition: {got}", "today,7 mm\n" in got.values())

        trade.refused("ORDER_STATUS", OPERATOR, "refund", order, "--agree")
        had = trade.balance(BUYER)
        trade.run(BUYER, "trade", "complain", "--order", order, "--reason", "wrong", "--evidence", "ab" * 32)
        expect("the seller is shown the way", "--agree" in trade.run(OPERATOR, "trade", "show", order).stdout)
        trade.refused("NOT_THE_SELLER", SELLER, "refund", order, "--agree")
        expect("it is told its cost", "CNY 300.00" in trade.run(OPERATOR, "refund", order, "--agree").stderr)
        expect("both have their money", (trade.balance(BUYER) - had, trade.balance(SELLER)) == (PRICE, 30_000))


CASES = [sold_series, operated_series]

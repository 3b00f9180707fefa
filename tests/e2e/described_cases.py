"""A buyer sees what a file holds before it pays, and does not accept a file that differs from that."""

import json

from buy_cases import on_terminal
from network import expect
from trade_fixture import BUYER, PRICE, SELLER, Json, Trade

TABLE = "gauge,rain_mm\nA,12\nB,\nC,14\n"


def buy_as_described(trade: Trade, listing: str) -> str:
    page = trade.run(BUYER, "market", "show", listing).stdout
    expect(f"the page leads with the content: {page}", 0 <= page.find("3 rows") < page.find("rain_mm") < page.find(listing))
    bought = trade.answer(BUYER, "buy", listing, "-o", "honest")
    checked = bought["checked"]
    expect(f"both checks pass: {bought}", checked["inspection"] and checked["sample"] and not checked["differences"])
    return str(bought["content"])


def buy_from_liar(trade: Trade, sale: Json, content: str) -> None:
    version = trade.answer(BUYER, "market", "show", sale["listing"])["about"]["inspections"]["seller"]["result"]["version"]
    details = json.dumps({"version": version, "bytes": len(TABLE), "columns": [["gauge", "string"], ["rain_mm", "integer"]]})
    values = (f"file={content}", "rows=5000", "identifiers=0", "unexplained=0", f"details={details}")
    trade.run(SELLER, "attest", "data-inspection", "--of", sale["asset"], *(f"--set={value}" for value in values))
    buy = ("buy", sale["listing"], "-o", "padded.csv", "--reference")
    detail = trade.refused("NOT_AS_DESCRIBED", BUYER, *buy, "second")
    expect(f"it names the differences and both ways on: {detail}", all(
        text in detail for text in ("rows is 3, not 5,000", "rain_mm is 1, not 0", "--complain REASON", "--accept-anyway")))
    expect("only the first order is paid", trade.balance(SELLER) == PRICE)
    looked = trade.run(BUYER, "--lang", "zh", *buy, "second", "--inspect")
    expect(f"--inspect tells them too: {looked}", "行数为 3" in looked.stderr and "--accept-anyway" in looked.stdout)
    expect("the buyer may accept", trade.answer(BUYER, *buy, "second", "--accept-anyway")["status"] == "SETTLED")
    warning = trade.run(BUYER, "fetch", sale["asset"], "-o", "again.csv").stderr
    expect(f"fetch warns: {warning}", "again.csv is not as described" in warning)
    code, shown = on_terminal(trade, "y\ny\n", *buy, "third")
    expect(f"a person is offered the complaint: {shown}", code != 0 and "5,000 rows" in shown and "Complain now?" in shown)
    trade.refused("ORDER_DISPUTED", BUYER, *buy, "third")


def hold_liar_to_its_word(trade: Trade, sale: Json, content: str) -> None:
    def sign(rows: int, version: int, name: str = "rain_mm", empty: int = 1) -> str:
        details = json.dumps({"version": version, "bytes": len(TABLE), "columns": [["gauge", "string"], [name, "integer", empty]]})
        values = (f"file={content}", f"rows={rows}", "identifiers=0", "unexplained=0", f"details={details}")
        return trade.subject(SELLER, "attest", "data-inspection", "--of", sale["asset"], *(f"--set={value}" for value in values))

    def stops(why: str) -> None:
        detail = trade.refused("NOT_AS_DESCRIBED", BUYER, *buy, "lied")
        expect(f"{why}: {detail}", "not 5,000" in detail and "lacks these columns: snow" in detail)

    buy = ("buy", sale["listing"], "-o", "held.csv", "--reference")
    sign(5000, 99, "snow")
    stops("another version excuses neither rows nor names")
    truth = sign(3, 1)
    stops("true counts after the order come too late")
    trade.run(SELLER, "statements", "end", "--statement", truth, "--reason", "withdrawn")
    stops("so does a withdrawal")
    trade.run(BUYER, *buy, "lied", "--accept-anyway")

    truth = sign(3, 1)
    trade.run(BUYER, *buy, "true", "--inspect")
    sign(3, 99, empty=2)
    checked = trade.answer(BUYER, *buy, "true")["checked"]
    expect(f"a true count still passes once it is replaced: {checked}", checked["inspection"] == truth)
    expect("another version may count gaps differently", trade.answer(BUYER, *buy, "other")["status"] == "SETTLED")


def follow_new_columns(trade: Trade) -> None:
    home = trade.home(SELLER)
    (home / "first.csv").write_text("gauge,level_m\nA,1887\n")
    sale = trade.sell("first.csv", "--title", "Levels", "--updates", "daily", "--promise-columns")
    trade.run(BUYER, "buy", sale["listing"], "-o", "levels/")
    for number, flags in ((2, ["--new-columns"]), (3, [])):
        (home / f"{number}.csv").write_text(f"gauge,depth_m\nA,{number}\n")
        trade.run(SELLER, "publish", sale["asset"], f"{number}.csv", *flags)
    events = trade.answer(BUYER, "fetch", sale["asset"], "-o", "levels/")["events"]
    expect(f"the subscriber is told once: {events}", [one.get("promised_columns") for one in events] == [["gauge", "depth_m"], None])
    expect(f"each edition is counted again: {events}", all(one["checked"]["differences"] == [] for one in events))


def not_as_described(bin_dir: str) -> None:
    """An honest file is accepted, one with false counts is not, and a subscriber hears of new columns."""
    with Trade(bin_dir) as trade:
        (trade.home(SELLER) / "rain.csv").write_text(TABLE)
        (trade.home(SELLER) / "sample.csv").write_text("gauge,rain_mm\nA,12\n")
        sale = trade.sell("rain.csv", "--title", "Rainfall", "--sample", "sample.csv", "--public")
        trade.serve()
        content = buy_as_described(trade, sale["listing"])
        buy_from_liar(trade, sale, content)
        hold_liar_to_its_word(trade, sale, content)
        follow_new_columns(trade)


CASES = [not_as_described]

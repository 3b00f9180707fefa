"""Titles in place of ids, and commands without --as. Each party runs the real program in a folder with only its own key."""

import json
import shutil
import subprocess

from buy_cases import RAIN, has_rain, on_terminal, rain_on_sale
from call_fixture import WeatherService, sell_api
from network import expect
from trade_fixture import BUYER, PRICE, SELLER, TERMS, Json, Trade

TITLE = "Daily rainfall"
BUY = ("buy", TITLE, "-o", "rain.csv")


def bare(trade: Trade, home: str, *words: str, code: int = 0) -> str:
    """What a command without --as prints."""
    done = subprocess.run([trade.program, *words], cwd=trade.home(home), input="", text=True, capture_output=True,
                          check=False, timeout=60)
    expect(f"{words} exits with {code}, not {done.returncode}: {done.stdout}{done.stderr}", done.returncode == code)
    return done.stdout + done.stderr


def agreed_before_paying(trade: Trade, sale: Json) -> None:
    before = trade.balance(BUYER)
    trade.refused("NOT_CONFIRMED", BUYER, *BUY)
    trade.refused("NOT_CONFIRMED", BUYER, *BUY, "--yes=false")
    trade.refused("NOT_CONFIRMED", BUYER, "trade", "order", "--listing", TITLE, "--reference", "raw", "--price", "500.00:CNY",
                  "--deliver-by", "+1d", "--accept-by", "+2d", "--purpose", "research")
    code, shown = on_terminal(trade, "n\n", *BUY)
    expect(f"the match is shown, and one question asked: {shown}", code != 0 and sale["listing"] in shown and shown.count("[y/N]") == 1)
    advice = trade.refused("NOT_FOUND", BUYER, "buy", "rainfall", "-o", "rain.csv", "--yes")
    expect(f"a part of a title only gets advice: {advice}", sale["listing"] in advice)
    expect("nothing was paid", trade.balance(BUYER) == before)

    bare(trade, BUYER, *BUY, "--yes")
    has_rain(trade, "rain.csv")
    trade.refused("NOT_CONFIRMED", BUYER, "renew", TITLE)
    trade.refused("NOT_CONFIRMED", BUYER, "fetch", TITLE, "-o", "all/", "--renew-up-to", "500.00:CNY")
    trade.refused("NOT_CONFIRMED", SELLER, "refund", TITLE)
    bare(trade, SELLER, "refund", TITLE, "--money", "1.00:CNY", "--yes")
    expect("one price and one refund have moved", trade.balance(BUYER) == before - PRICE + 100)


def namesakes(trade: Trade, sale: Json) -> None:
    trade.join("rival")
    (trade.home("rival") / "copy.csv").write_bytes(RAIN + b"0,0\n")
    asset = trade.answer("rival", "sell", "copy.csv", "--title", TITLE, *TERMS)["asset"]
    for office in ("secrecy-authority", "sector-authority"):
        trade.run(office, "approve", asset, "--wait")
    listing = trade.answer("rival", "sell", "--asset", TITLE, "copy.csv")["listing"]
    expect("a listing in review is no rival yet", trade.answer(BUYER, *BUY, "--yes")["listing"] == sale["listing"])
    trade.refused("NOT_CONFIRMED", "data-exchange", "approve", TITLE)
    expect("the exchange means the listing that waits", listing in bare(trade, "data-exchange", "approve", TITLE, "--yes"))

    trade.run(SELLER, "market", "change", "--listing", sale["listing"], "--change", "PAUSE", "--reason", "holiday")
    choices = trade.refused("BAD_REQUEST", BUYER, "buy", TITLE, "-o", "other.csv", "--yes")
    expect(f"a pause hands no buyers to a namesake: {choices}", listing in choices and sale["listing"] in choices)
    code, shown = on_terminal(trade, "2\n", "market", "show", TITLE)
    expect(f"a person chooses: {shown}", code == 0 and "Found " + shown.split(" 2  ")[1].split()[0] in shown)
    expect("but not beyond the list", "NOT_CONFIRMED" in on_terminal(trade, "3\n", "market", "show", TITLE)[1])
    bare(trade, BUYER, "fetch", TITLE, "-o", "again.csv")
    has_rain(trade, "again.csv")


def calls_and_corrections(trade: Trade) -> None:
    with WeatherService() as weather:
        sell_api(trade, weather, "--call-price", "0.002:CNY", "--title", "Forecasts")
        call = ("call", "Forecasts", "rain", "--limit", "1.00:CNY")
        for _ in range(2):  # the remembered limit is not an agreement
            trade.refused("NOT_CONFIRMED", BUYER, *call)
        bare(trade, BUYER, *call, "--yes")
    (trade.home(SELLER) / "fixed.csv").write_bytes(RAIN + b"1,1\n")
    bare(trade, SELLER, "publish", TITLE, "fixed.csv", "--replaces", "1", "--note", "One more day")


def who_acts(trade: Trade) -> None:
    (trade.home(SELLER) / "wind.csv").write_text("day,knots\n1,12\n")
    hidden = trade.answer(SELLER, "sell", "wind.csv", "--title", "Wind", "--access", "members", *TERMS)["asset"]
    expect("a member reads as itself", hidden in bare(trade, SELLER, "asset", "list"))
    for words in (("asset", "list", "--json"), ("asset", "list", "--as", ""), ("export", "catalogue"), ("get", "/v1/assets")):
        expect(f"{words} stays a visitor's", hidden not in bare(trade, SELLER, *words))
    for command in ("waiting", "statement", "holdings", "meters"):
        bare(trade, BUYER, command)
    bare(trade, BUYER, "watch", "--orders", "--once", "--state", "watch.json")
    expect("a script reads its own balance", json.loads(bare(trade, BUYER, "org", "balance", BUYER, "--json"))["balances"])

    trade.run("applicant", "join", "applicant")
    expect("an applicant still browses", TITLE in bare(trade, "applicant", "asset", "list"))
    keys = next(trade.home(BUYER).rglob(f"{trade.id_of(BUYER)}.pem")).parent
    shutil.copy(next(trade.home(SELLER).rglob(f"{trade.id_of(SELLER)}.pem")), keys)
    expect("of two organisations none is guessed", BUYER in bare(trade, BUYER, "holdings", code=2))
    said = bare(trade, BUYER, "holdings", "--as", BUYER[:-1], code=1)
    expect(f"a mistyped name is pointed out: {said}", "mistyped?" in said and BUYER in said)
    bare(trade, SELLER, "key", "wallet")
    expect("nor beside a wallet", "--as" in bare(trade, SELLER, "holdings", code=2))


def titles(bin_dir: str) -> None:
    """A title stands for an id, money waits for agreement, and a profile with one key needs no --as."""
    with rain_on_sale(bin_dir, "--title-zh", "丽江市的逐日降雨量（2026）") as (trade, sale):
        trade.serve()
        for words in (("asset", "show", "daily RAINFALL"), ("trace", "丽江市的逐日降雨量（2026）"), ("market", "show", TITLE),
                      ("journal", "--asset", TITLE), ("stops", "list", "--of", f"asset/{TITLE}"), ("edition", "list", TITLE)):
            expect(f"{words} finds the asset", sale["asset"] in bare(trade, SELLER, *words))
        for change in ("PAUSE", "UNPAUSE"):
            bare(trade, SELLER, "market", "change", "--listing", TITLE, "--change", change, "--reason", "stocktaking", "--yes")
        agreed_before_paying(trade, sale)
        namesakes(trade, sale)
        calls_and_corrections(trade)
        who_acts(trade)


CASES = [titles]

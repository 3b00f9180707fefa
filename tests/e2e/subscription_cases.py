"""The customer's side of a series: a folder that follows it, a renewal, a refund and an edition's voucher."""

import json
import pathlib
import subprocess

from buy_cases import printed_command
from network import expect, kill, wait_for
from trade_fixture import BUYER, PRICE, SELLER, Json, Trade

TERM_MS = 90 * 86_400_000


def write_day(trade: Trade, name: str) -> str:
    (trade.home(SELLER) / name).write_text(f"{name},12 mm\n")
    return name


def top_level(folder: pathlib.Path) -> list[str]:
    return sorted(path.name for path in folder.glob("*.csv"))


def follow_and_correct(trade: Trade, asset: str) -> None:
    folder, log = trade.home(BUYER) / "rain", trade.network.directory / "follower.log"
    follower = trade.start(BUYER, "--json", "fetch", asset, "-o", "rain/", "--follow", log=log)
    trade.run(SELLER, "publish", asset, write_day(trade, "2026-12-28.csv"))
    wait_for("the follower has the next edition", (folder / "000002-2026-12-28.csv").exists)
    trade.run(SELLER, "publish", asset, write_day(trade, "fixed.csv"), "--replaces", "1", "--note", "Gauge 4 corrected")
    wait_for("the follower has put the corrected edition away", lambda: '"replaced"' in log.read_text())
    kill(follower)
    events = [(event["event"], event["edition"]) for event in map(json.loads, log.read_text().splitlines())]
    expect(f"it tells of each step: {events}", events == [("received", 2), ("received", 3), ("replaced", 1)])
    expect("the top level holds the files to use", top_level(folder) == ["000001.3-fixed.csv", "000002-2026-12-28.csv"])
    expect("a further pass finds nothing new", trade.answer(BUYER, "fetch", asset, "-o", "rain/")["received"] == 0)
    expect("one file is the newest day", trade.answer(BUYER, "fetch", asset, "-o", "newest.csv")["edition"] == 2)
    trade.run(BUYER, "fetch", asset, "-o", "first.csv", "--edition", "1")
    expect("or the named edition", (trade.home(BUYER) / "first.csv").read_text() == "2026-12-27.csv,12 mm\n")


def renew_at_a_new_price(trade: Trade, asset: str) -> Json:
    before, held = trade.balance(BUYER), trade.answer(BUYER, "holdings")
    successor = trade.answer(SELLER, "sell", "--asset", asset, "--plan", "quarter", "--price", "600.00:CNY")["listing"]
    trade.run("data-exchange", "approve", successor)
    named = printed_command(trade.refused("PRICE_ABOVE_LIMIT", BUYER, "renew", asset, "--reference", "q2", "-o", "q2.csv"), 0)
    expect(f"the advice keeps the buyer's own options: {named}", "--out q2.csv --reference q2" in " ".join(named))
    agree = printed_command(trade.refused("PRICE_ABOVE_LIMIT", BUYER, "renew", asset), 0)
    renewed, repeated = trade.answer(BUYER, *agree), trade.answer(BUYER, *agree)
    expect(f"a repeat finds the same renewal: {repeated}", repeated["order"] == renewed["order"] and not repeated["ordered"])
    expect("the successor's price is paid once", trade.balance(BUYER) == before - 60_000 and renewed["listing"] == successor)
    expect(f"no day is lost: {renewed}", int(renewed["until_ms"]) == int(held["until_ms"]) + TERM_MS)
    return renewed


def prove_edition(trade: Trade, asset: str, order: str) -> None:
    trade.run(BUYER, "prove", "edition", asset, "3", "-o", "fixed.voucher")
    verify = [str(trade.program), "--json", "verify", "fixed.voucher"]
    verified = json.loads(subprocess.run(verify, cwd=trade.home(BUYER), capture_output=True, check=True).stdout)
    expect(f"the voucher names the purchase and the edition: {verified}",
           (verified["trade"]["id"], verified["edition"]["number"], verified["edition"]["replaces"]) == (order, 3, 1))


def prove_right(trade: Trade, asset: str) -> None:
    def ask(*words: str) -> tuple[int, str]:
        right = trade.answer(SELLER, "trace", asset, "--holder", trade.id_of(BUYER), *words)["right"]
        return right["edition"], right["claimed"]["code"]

    expect("the subscriber may use the newest edition", ask() == (4, "OK"))
    expect("but not one that has yet to appear", ask("--edition", "5") == (5, "EDITION_UNKNOWN"))
    own = trade.run(SELLER, "trace", asset, "--holder", trade.id_of(SELLER)).stdout
    expect(f"the proof claims only a registration: {own}", "was registered as an owner of this asset" in own)


def inspect_before_owning(trade: Trade, asset: str) -> None:
    signed, buyer = trade.network.directory / "sale.tx", trade.id_of(BUYER)
    trade.run(SELLER, "trade", "order-ownership", "--asset", asset, "--seller", SELLER, "--buyer", buyer, "--price", "900.00:CNY",
              "--exchange", "data-exchange", "--reference", "all", "--also", buyer, "--out", signed)
    trade.run(BUYER, "cosign", signed)
    placed = trade.answer(BUYER, "submit", signed)
    seen = trade.answer(BUYER, "buy", placed["receipt"]["results"][0]["subject"], "-o", "owned/", "--inspect")
    files = top_level(trade.home(BUYER) / "owned")
    expect(f"all four editions come before the payment: {files}", seen["status"] == "DELIVERED" and len(files) == 4)


def subscription(bin_dir: str) -> None:
    """A series runs with a correction, a renewal and a refund, and only the exchange acts again, for a new price."""
    with Trade(bin_dir) as trade:
        sale = trade.sell(write_day(trade, "2026-12-27.csv"), "--title", "Daily rainfall", "--updates", "daily", "--plan", "quarter")
        asset, before = sale["asset"], trade.balance(BUYER)
        trade.serve()
        bought = trade.answer(BUYER, "buy", sale["listing"], "-o", "rain/")
        expect(f"the folder has the first edition: {bought}", top_level(trade.home(BUYER) / "rain") == ["000001-2026-12-27.csv"])
        follow_and_correct(trade, asset)
        renewed = renew_at_a_new_price(trade, asset)
        trade.run(SELLER, "refund", renewed["order"], "--money", "200.00:CNY")
        expect("the refund arrives", trade.balance(BUYER) == before - PRICE - 40_000)
        trade.run(SELLER, "publish", asset, write_day(trade, "2026-12-29.csv"))
        expect("and the editions go on", trade.answer(BUYER, "fetch", asset, "-o", "rain/")["received"] == 1)
        prove_edition(trade, asset, bought["order"])
        prove_right(trade, asset)
        account = trade.answer(BUYER, "trade", "show", bought["order"])["account"]
        # The two later editions are dated before the owed periods, so only the delivered one counts.
        expect(f"a correction is not a period: {account}", (account["periods_owed"], account["periods_obtained"]) == (90, 1))
        inspect_before_owning(trade, asset)


CASES = [subscription]

"""A market adopts rules version 5 while subscriptions run. released_trade.py plays this with the release's programs too."""

import datetime
import pathlib

from epoch_cases import decide, operate
from network import expect
from subscription_cases import TERM_MS, top_level, write_day
from trade_fixture import BUYER, PRICE, SELLER, Trade
from upgrade_cases import proposal_of, stop_and_verify, wait_for_rules

WAITING = "lake-hotel"  # its order is open during the upgrade
NEWCOMER = "lake-school"  # it first buys after the upgrade
DEPOSIT = 1_000_000  # fen


def last_three_days():
    """File names, from which `sell` and `publish` take an edition's date."""
    today = datetime.datetime.now(datetime.timezone(datetime.timedelta(hours=8)))
    return [f"{today - datetime.timedelta(days=ago):%Y-%m-%d}.csv" for ago in (2, 1, 0)]


def expect_files(trade, buyer, asset, *names):
    trade.run(buyer, "fetch", asset, "-o", "rain/")
    files = top_level(trade.home(buyer) / "rain")
    expect(f"{buyer} has {names}: {files}", files == list(names))


def held_until(trade):
    return int(trade.answer(BUYER, "holdings")["until_ms"])


def upgrade_while_subscribed(bin_dir, traders):
    """`traders` is the folder of the program with which seller and buyers trade. Its `serve` runs throughout."""
    with Trade(bin_dir, rules=4) as trade:
        for buyer in (WAITING, NEWCOMER):
            trade.join(buyer, deposit="10,000.00:CNY")
        trade.program = pathlib.Path(traders).resolve() / "sanquan"
        days = last_three_days()
        sale = trade.sell(write_day(trade, days[0]), "--updates", "daily")
        asset, listing, before = sale["asset"], sale["listing"], trade.balance(BUYER)
        trade.serve()
        first = trade.answer(BUYER, "buy", listing, "-o", "rain/")["order"]
        trade.run(SELLER, "publish", asset, write_day(trade, days[1]))
        trade.run(WAITING, "trade", "order", "--listing", listing, "--price", "500.00:CNY", "--reference", "open",
                  "--deliver-by", "+1h", "--accept-by", "+2h", "--purpose", "research")
        signed, until = trade.order(first), held_until(trade)

        decide(trade.network, operate(trade.network, *proposal_of(5)))
        wait_for_rules(trade.network.nodes, 5)

        expect("the running order keeps its terms and its end", (trade.order(first), held_until(trade)) == (signed, until))
        trade.run(WAITING, "buy", listing, "-o", "rain/", "--reference", "open")
        trade.run(SELLER, "publish", asset, write_day(trade, days[2]))
        trade.run(NEWCOMER, "buy", listing, "-o", "rain/")
        for buyer in (BUYER, NEWCOMER):
            trade.run(buyer, "renew", asset)
        expect("the renewal of the earlier order loses no day", held_until(trade) == until + TERM_MS)
        trade.run(SELLER, "publish", asset, write_day(trade, "fixed.csv"), "--replaces", "3", "--note", "Gauge 4 corrected")

        files = (f"000001-{days[0]}", f"000002-{days[1]}", "000003.4-fixed.csv")
        for skipped, buyer in enumerate((BUYER, WAITING, NEWCOMER)):
            expect_files(trade, buyer, asset, *files[skipped:])
        paid = [before - trade.balance(BUYER), DEPOSIT - trade.balance(WAITING), DEPOSIT - trade.balance(NEWCOMER)]
        expect(f"each term is paid once: {paid}", paid == [2 * PRICE, PRICE, 2 * PRICE])
        trade.run(SELLER, "refund", first, "--money", "100.00:CNY")
        expect("the earlier order can be refunded", before - trade.balance(BUYER) == 2 * PRICE - 10_000)
        for party in (BUYER, NEWCOMER, SELLER):  # a statement closes only if it adds up
            trade.run(party, "statement", "--currency", "CNY")
        stop_and_verify(trade.network.nodes)


def subscriptions_upgrade(bin_dir):
    """Version 5 serves and renews the subscriptions of version 4, finishes an open order, and takes a new subscriber."""
    upgrade_while_subscribed(bin_dir, traders=bin_dir)

"""Ledgers on which files and calls are sold under rules version 3. record.py plays these with the modules of 0985a185."""

from unittest import mock

from call_fixture import WeatherService, sell_api
from cheating_seller import cheating_seller
from epoch_cases import decide, operate
from guarantees.orders import Shop
from guarantees.play import EX, Play, digest, facts
from network import Network
from sealed_cases import SMALL, buying, expect_caught, sell_sealed
from trade_fixture import BUYER, SELLER, Trade
from upgrade_cases import fetch_voucher, proposal_of, wait_for_rules, wait_until_connected


def make_trade(bin_dir, *options):
    """Its network is this module's `Network`, which record.py replaces with one that saves the ledger."""
    with mock.patch("trade_fixture.Network", lambda *shape, flags: Network(*shape, flags=(*flags, *options))):
        return Trade(bin_dir, validators=4)


def buy_file_and_calls(trade, listing):
    """One meter is claimed and closed, and the next stays open."""
    with WeatherService() as weather:
        calls = sell_api(trade, weather, "--call-price", "0.015:CNY")["listing"]
        trade.serve("--claim-every", "200ms")
        trade.run(BUYER, "buy", listing, "-o", "plain")
        for _ in range(3):
            trade.run(BUYER, "call", calls, "rain", "--limit", "1.00:CNY")
        trade.run(BUYER, "meters", "close")
        trade.run(BUYER, "call", calls, "rain")


def cross_the_upgrade(network):
    """Version 3 finishes the orders, the complaint and the licence that version 2 began."""
    play = Play(network)
    funded, delivered, complained, settled = shops = [Shop(play) for _ in range(4)]
    orders = {shop: play.order(shop.buyer, shop.listing) for shop in shops}
    for shop in (delivered, complained, settled):
        shop.deliver(orders[shop], shop.file)
    play.do(complained.buyer, "complain", order=orders[complained], reason="rows are missing", evidence=digest("rows"))
    settled.accept(orders[settled], settled.file)
    licence = facts(play.command("trade", "settle", "--order", orders[settled], "--as", EX))["usage_grant"]
    fetch_voucher(network)

    decide(network, operate(network, *proposal_of(3)))
    wait_for_rules(network.nodes, 3)

    play.do(settled.buyer, "record_use", grant=licence, action="USE", purpose="research", count="1")
    play.do([EX, complained.seller], "resolve_complaint", order=orders[complained], refund=True, reason="agreed")
    funded.deliver(orders[funded], funded.file)
    for shop in (funded, delivered):
        shop.accept(orders[shop], shop.file)
        play.do(EX, "settle_order", order=orders[shop])


def upgraded(bin_dir):
    """A strict ledger adopts version 3, and then sees a plain sale, paid calls, a sealed sale and a proven cheat."""
    with make_trade(bin_dir, "--rules", "2") as trade:
        wait_until_connected(trade.network.nodes)
        cross_the_upgrade(trade.network)
        listing = sell_sealed(trade, {"rain": SMALL, "one": b"1"})["rain"]
        buy_file_and_calls(trade, listing)
        trade.run(BUYER, *buying(listing, "sealed"))
        trade.services[0].stop()
        with cheating_seller(trade.program, trade.home(SELLER), SELLER) as seller:
            seller.data, seller.cheat = SMALL, "bytes"
            expect_caught(trade, listing, "cheated")


def sm_suite(bin_dir):
    """A ledger that begins with version 3, with SM2 keys and SM3 digests."""
    with make_trade(bin_dir, "--suite", "sm") as trade:
        (trade.home(SELLER) / "rain.csv").write_bytes(SMALL)
        buy_file_and_calls(trade, trade.sell("rain.csv")["listing"])

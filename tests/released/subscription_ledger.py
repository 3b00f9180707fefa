"""A market that adopts rules version 4, and then uses what is new in it. record.py plays this with the modules of 83ee3b56."""

import contextlib
from unittest import mock

from network import Network
from open_services import BANK, open_custody, sell_hosted_series
from portal_fixture import HOST
from subscription_cases import follow_and_correct, prove_edition
from trade_fixture import BUYER, SELLER, Trade
from trade_upgrade import upgrade_while_trading


def subscribe(trade):
    """The seller moves to a host, and sells a series with a correction, a renewal and a refund under the exchange's tariff."""
    trade.services[0].stop()
    trade.run(SELLER, "org", "publish-service")  # without an address, this withdraws its own server
    trade.run(HOST, "market", "tariff", "--files", "3%")
    trade.serve("--host", alias=HOST)
    sale = sell_hosted_series(trade, "2026-12-27.csv")
    bought = trade.answer(BUYER, "buy", sale["listing"], "-o", "rain/")
    follow_and_correct(trade, sale["asset"])
    renewed = trade.answer(BUYER, "renew", sale["asset"])
    trade.run(SELLER, "refund", renewed["order"], "--money", "200.00:CNY")
    prove_edition(trade, sale["asset"], bought["order"])


def pay_in_and_out(trade):
    """A custody account takes over the money that version 3 issued. One payout is paid, and the next stays open."""
    bank, home = open_custody(trade), trade.home(BANK)
    trade.run(BUYER, "bank", "withdraw", "300.00:CNY")
    trade.run(BANK, "bank", "payouts", "-o", "payouts.csv")
    bank.pay(home / "payouts.csv")
    trade.run(BANK, "bank", "import", bank.export(home / "statement.csv"))
    trade.run(BUYER, "bank", "withdraw", "20.00:CNY")


def upgraded(bin_dir):
    """Its network is this module's `Network`, which record.py replaces with one that saves the ledger."""
    with mock.patch("trade_fixture.Network", Network), Trade(bin_dir, validators=4, rules=3) as trade:
        # The release's own play of the upgrade runs on this network, and leaves it running.
        with mock.patch("trade_upgrade.Trade", return_value=contextlib.nullcontext(trade)), mock.patch("trade_upgrade.stop_and_verify"):
            upgrade_while_trading(bin_dir, traders=bin_dir)
        subscribe(trade)
        pay_in_and_out(trade)

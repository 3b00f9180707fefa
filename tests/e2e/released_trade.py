"""Sellers and buyers upgrade at different times. released_cases.py runs this beside each release that can trade."""

import itertools

from buy_cases import RAIN, has_rain
from call_fixture import WeatherService, sell_api
from network import expect
from sealed_cases import buying, sell_sealed
from trade_fixture import BUYER, PRICE, SELLER, Trade
from trade_upgrade import upgrade_while_trading


def mixed_trade(old, new, rules):
    """The release buys a file, a sealed file and calls from today's seller, and today's buyer does so from the release."""
    for version, (seller, buyer) in itertools.product((rules, rules + 1), ((new, old), (old, new))):
        with Trade(new, rules=version) as trade, WeatherService() as weather:
            trade.program = seller / "sanquan"
            files = sell_sealed(trade, {"rain": RAIN, "one": b"1"})
            calls = sell_api(trade, weather, "--call-price", "0.01:CNY")["listing"]
            trade.serve("--claim-every", "200ms")

            trade.program = buyer / "sanquan"
            before = trade.balance(BUYER)
            trade.run(BUYER, "buy", files["rain"], "-o", "plain")
            trade.run(BUYER, "fetch", files["rain"], "-o", "fetched")
            trade.run(BUYER, *buying(files["rain"], "sealed"))
            for name in ("plain", "fetched", "sealed"):
                has_rain(trade, name)
            for _ in range(5):
                trade.run(BUYER, "call", calls, "rain", "--limit", "1.00:CNY")
            trade.run(BUYER, "meters", "close")
            money = {before - trade.balance(BUYER), trade.balance(SELLER)}
            expect(f"two files and five calls are paid: {money}", money == {2 * PRICE + 5})


def trade_across_upgrade(old, new, _rules):
    """The release's `sell`, `serve`, `buy` and `call` finish their open business after the upgrade, and begin more."""
    upgrade_while_trading(new, traders=old)

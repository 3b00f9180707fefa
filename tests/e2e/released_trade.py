"""Sellers and buyers upgrade at different times. released_cases.py runs this beside each release that can trade."""

import itertools

from buy_cases import RAIN, has_rain
from call_fixture import WeatherService, sell_api
from network import Network, expect
from sealed_cases import buying, sell_sealed
from subscriber_cases import upgrade_to_dated_plans
from subscription_cases import top_level, write_day
from subscription_upgrade import upgrade_while_subscribed
from trade_fixture import BUYER, PRICE, SELLER, Trade
from trade_upgrade import upgrade_while_trading


def newest_rules(programs):
    with Network(programs, validators=1) as network:
        network.start()
        return network.validators[0].status()["rules_known"]


def pairings(old, new, rules):
    """Each program sells to the other, under the release's rules and under every later version."""
    return itertools.product(range(rules, newest_rules(new) + 1), ((new, old), (old, new)))


def mixed_trade(old, new, rules):
    """The release buys a file, a sealed file and calls from today's seller, and today's buyer does so from the release."""
    for version, (seller, buyer) in pairings(old, new, rules):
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


def mixed_subscription(old, new, rules):
    """The release follows and renews a series of today's seller, and today's buyer does so with the release's series."""
    for version, (seller, buyer) in pairings(old, new, rules):
        with Trade(new, rules=version) as trade:
            trade.program = seller / "sanquan"
            sale = trade.sell(write_day(trade, "monday.csv"), "--updates", "daily")
            trade.serve()

            trade.program = buyer / "sanquan"
            before = trade.balance(BUYER)
            trade.run(BUYER, "buy", sale["listing"], "-o", "rain/")

            trade.program = seller / "sanquan"
            trade.run(SELLER, "publish", sale["asset"], write_day(trade, "tuesday.csv"))

            trade.program = buyer / "sanquan"
            trade.run(BUYER, "fetch", sale["asset"], "-o", "rain/")
            trade.run(BUYER, "renew", sale["asset"])
            expect("both editions arrive", top_level(trade.home(BUYER) / "rain") == ["000001-monday.csv", "000002-tuesday.csv"])
            expect("two terms are paid", before - trade.balance(BUYER) == 2 * PRICE)


def trade_across_upgrade(old, new, _rules):
    """The release's `sell`, `serve`, `buy` and `call` finish their open business after the upgrade, and begin more."""
    upgrade_while_trading(new, traders=old)


def subscriptions_across_upgrade(old, new, rules):
    """The release's `publish`, `serve`, `buy`, `fetch` and `renew` go on with a series after the upgrade."""
    upgrade = upgrade_while_subscribed if rules == 4 else upgrade_to_dated_plans
    upgrade(new, traders=old)

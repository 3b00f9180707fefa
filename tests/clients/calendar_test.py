"""Goal: the newest edition follows the date, a second file is remarked on, and a day can say that it has no data.

Method: the strict network and the real `sanquan serve` of trade_test.py. All dates lie days in the past, so the hour plays no part.
"""

import os
import unittest
from datetime import datetime, timedelta, timezone

import sanquan
from practice import shared_market
from trade_fixture import SELLER

TERMS = {"title": "Snow", "sector": "Tourism", "price": "3.00:CNY", "term": "30d", "updates": "daily", "history": "all"}
MIDNIGHT = datetime.now(timezone(timedelta(hours=8))).replace(hour=0, minute=0, second=0, microsecond=0)


class Calendar(unittest.TestCase):
    def test_dated_editions(self):
        market = shared_market(os.environ["SANQUAN_BIN"])
        market.join("lake-lifts", deposit="10.00:CNY")
        buyer, seller, exchange, *offices = (self.enterContext(sanquan.Client(market.network.root, name))
                                             for name in ("lake-lifts", SELLER, "data-exchange", "secrecy-authority", "sector-authority"))

        def file(days_ago, text):
            path = market.network.directory / f"snow-{MIDNIGHT - timedelta(days_ago):%Y-%m-%d}.csv"
            path.write_text(text)
            return path

        first = file(9, "first snow")
        asset = seller.sell(first, **TERMS).asset
        for office in offices:
            office.cases.approve(asset, evidence="ab" * 32)
        listing = seller.sell(first, **TERMS).listing
        exchange.cases.approve_listing(listing)
        seller.publish(asset, file(3, "new snow"))
        self.assertEqual(seller.publish(asset, file(7, "old snow")).older_than, 2)
        with self.assertLogs("sanquan", "WARNING"):
            self.assertEqual(seller.publish(asset, file(7, "more old snow")).same_period_as, 3)
        quiet = MIDNIGHT - timedelta(5)
        self.assertEqual(seller.editions.no_data(asset, f"{quiet:%Y-%m-%d}").no_data, (quiet,))
        buyer.buy(listing, to=first.with_name("snow-bought.csv"))
        buyer.fetch(asset, to=first.with_name("snow-newest.csv"))
        self.assertEqual(first.with_name("snow-newest.csv").read_text(), "new snow")

"""Goal: the Python client, the TypeScript client and the console trade on a network with SM2 and SM3 alone.

Method: all three use one real network and one `sanquan serve`. Each fingerprint is compared with the SM3 of `hashlib`.
"""

import hashlib
import os
import subprocess
import unittest

import sanquan
from call_fixture import WeatherService, sell_api
from environment import ROOT
from practice import Practice
from trade_fixture import BUYER, SELLER

RAIN = b"Dali,2026-06-01,12.5\n" * 110_000  # more than one piece for every client's hash
CONTENT = hashlib.new("sm3", RAIN).hexdigest()


class Market(Practice):
    """The Python client sells the file, and the command line the calls."""

    def stock(self):
        root, self.file = self.network.root, self.network.directory / "rain.csv"
        self.file.write_bytes(RAIN)
        terms = {"title": "Daily rainfall", "sector": "Tourism", "price": "500.00:CNY", "term": "90d"}
        with sanquan.Client(root, SELLER) as seller:
            asset = seller.sell(self.file, **terms).asset
            for name in ("sector-authority", "secrecy-authority"):
                with sanquan.Client(root, name) as office:
                    office.cases.approve(asset, evidence=CONTENT)
            self.listing = seller.sell(self.file, **terms).listing
        self.run("data-exchange", "approve", self.listing)
        self.calls = sell_api(self, self.stack.enter_context(WeatherService()), "--call-price", "0.002:CNY")["listing"]


class SmSuite(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.market = cls.enterClassContext(Market(os.environ["SANQUAN_BIN"], suite="sm"))
        cls.profile = cls.market.network.root

    def run_node(self, script):
        settings = {"SANQUAN_PROFILE": str(self.profile), "SANQUAN_LISTING": self.market.listing, "SANQUAN_CALLS": self.market.calls,
                    "SANQUAN_FILE": str(self.market.file), "SANQUAN_CONTENT": CONTENT}
        subprocess.run(["node", ROOT / script], env=os.environ | settings, check=True, timeout=200)

    def test_python(self):
        buyer = self.enterContext(sanquan.Client(self.profile, BUYER))
        purchase = buyer.buy(self.market.listing, to=self.market.network.directory / "python.csv", reference="python")
        self.assertEqual((purchase.content, sanquan.fingerprint(purchase.file, chain=buyer.chain)), (CONTENT, CONTENT))
        self.assertEqual(sanquan.verify_trade(purchase.voucher.read_bytes(), buyer.chain.id).buyer.id, buyer.organisation)
        with buyer.api(self.market.calls, limit="1.00:CNY", reference="calls") as api:
            self.assertTrue(api.call("rain", query={"city": "kunming"}).charged)
        with self.assertRaisesRegex(sanquan.SanquanError, "NOT_IN_SUITE"):
            sanquan.key_registration(buyer.chain, "X-NEWCOMER", sanquan.PrivateKey.generate("ED25519"))

    def test_typescript(self):
        self.run_node("client/typescript/tests/suite.test.mjs")

    def test_console(self):
        self.run_node("client/console/tests/suite.mjs")

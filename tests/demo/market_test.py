"""Goal: the invented market is what it claims to be, and real input is read faithfully or refused clearly.
Method: settle the sales of several seeds with a plain model of ownership; read small files written here."""

import csv
import subprocess
import sys
import tempfile
import unittest
from collections import Counter, defaultdict
from graphlib import TopologicalSorter
from itertools import pairwise
from pathlib import Path
from random import Random

from scripts.demo import amounts, datasets, loads, real_data, replay, yunnan

ROOT = Path(__file__).resolve().parents[2]
MARKETS = [yunnan.make_market(seed) for seed in (yunnan.SEED, *range(10))]


def settle(market):
    owners, settled = {}, []
    for sale in market.sales:
        if owners.setdefault(sale.asset, sale.seller) == sale.seller and sale.buyer not in ("", sale.seller):
            owners[sale.asset] = sale.buyer
            settled.append(sale)
    return settled


def histories(market):
    by_asset = defaultdict(list)
    for sale in settle(market):
        by_asset[sale.asset].append(sale)
    return by_asset.values()


class InventedMarket(unittest.TestCase):
    def test_the_seed_decides_the_market(self):
        self.assertEqual(yunnan.make_market(), MARKETS[0])
        self.assertNotEqual(MARKETS[0].sales, MARKETS[1].sales)

    def test_expected_figures_follow_from_ownership(self):
        for market in MARKETS:
            settled = settle(market)
            self.assertEqual(market.expected["replay_settled"], len(settled))
            self.assertEqual(market.expected["replay_refused"], len(market.sales) - len(settled))
            self.assertEqual(market.expected["replay_value"], str(sum(sale.price for sale in settled)))

    def test_every_trader_is_labelled(self):
        for party in replay.parties_of(MARKETS[0].sales):
            self.assertRegex(" ".join(MARKETS[0].companies[party]), "虚构.*invented")

    def test_only_planted_assets_return_or_jump_in_price(self):
        for market in MARKETS:
            returned, jumped = [], []
            for sales in histories(market):
                if len({party for sale in sales for party in sale.parties}) <= len(sales):
                    returned.append(sales[0].pattern)
                jumped += [new.pattern for old, new in pairwise(sales) if not 0.5 < new.price / old.price < 2]
            self.assertCountEqual(returned, ["return", "to-and-fro", "circle"])
            self.assertEqual(jumped, ["price-jump"])

    def test_ordinary_traders_form_no_circle(self):
        for market in MARKETS:
            sellers = defaultdict(set)
            for sale in settle(market):
                if not sale.pattern:
                    sellers[sale.buyer].add(sale.seller)
            self.assertLess(set(sellers), set(TopologicalSorter(sellers).static_order()))  # a circle raises

    def test_one_buyer_dominates_forestry_and_no_other_sector(self):
        for market in MARKETS:
            spent = defaultdict(Counter)
            for sale in settle(market):
                spent[sale.asset.sector][sale.buyer] += sale.price
            self.assertGreater(2 * max(spent["S02"].values()), spent["S02"].total())
            trades = Counter(sale.asset.sector for sale in settle(market))
            self.assertEqual([sector for sector, count in trades.items() if count >= 20], ["S02"])  # the alert needs 20

    def test_the_first_buyer_is_dormant_until_the_end(self):
        for market in MARKETS:
            sales = settle(market)
            active = [at for at, sale in enumerate(sales) if sales[0].buyer in sale.parties]
            self.assertEqual(active, [0, *range(len(sales) - 5, len(sales))])


class Licences(unittest.TestCase):
    FILES = datasets.make_datasets(Random(datasets.SEED))

    def test_every_file_is_a_table_of_its_own_that_says_it_is_invented(self):
        self.assertEqual(len({one.content for one in self.FILES}), len({one.file for one in self.FILES}))
        for one in self.FILES:
            self.assertEqual({row["source"] for row in csv.DictReader(one.content.decode().splitlines())}, {"invented"})
            self.assertRegex(" ".join(one.description), "虚构.*Invented")

    def test_under_the_large_loads_licences_outnumber_the_sales_of_ownership(self):
        purchases = datasets.choose_purchases(Random(datasets.SEED), self.FILES, loads.LARGE.purchases_per_buyer)
        self.assertGreater(len(set(purchases)), len(MARKETS[0].sales))


class RealInput(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def read(self, rows, salt=b"one"):
        path = self.folder / "sales.csv"
        path.write_text("id,price_wei,from,to\n" + rows)
        return real_data.read_sales(path, salt)

    def test_pseudonyms_are_stable_under_one_salt_and_differ_under_another(self):
        rows = f"7,{10**20},0xa,0xb\n7,0,0xb,{real_data.ZERO_ADDRESS}\n"
        first, second = self.read(rows)
        self.assertEqual((first.price, first.buyer, second.buyer), (10**20, second.seller, ""))
        self.assertFalse(set(first.parties) & set(replay.parties_of(self.read(rows, b"another"))))

    def test_a_bad_row_is_named(self):
        for row in ("7,1.5,0xa,0xb", "7,-1,0xa,0xb", "7,1,0xa"):
            with self.assertRaisesRegex(ValueError, "sales.csv, line 3"):
                self.read("7,1,0xa,0xb\n" + row)

    def test_missing_input_leaves_the_previous_run_alone(self):
        summary = self.folder / "summary.json"
        summary.touch()
        options = [f"--{name}={self.folder}" for name in ("build", "out", "data")]
        command = [sys.executable, "-m", "scripts.demo.main", "--fresh=1", *options]
        done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 2)
        self.assertIn(real_data.SALES, done.stderr)
        self.assertTrue(summary.exists())


class Amounts(unittest.TestCase):
    def test_major_units_lose_no_digit(self):
        self.assertEqual(amounts.shown("CNY", "500000"), "CNY 5,000.00")
        self.assertEqual(amounts.shown("CNY", 1), "CNY 0.01")
        self.assertEqual(amounts.shown("JPY", 1500), "JPY 1,500")
        self.assertEqual(amounts.shown("XTS", 10**21 + 1), "XTS 1,000.000000000000000001")


if __name__ == "__main__":
    unittest.main()

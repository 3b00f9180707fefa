"""Goal: the documents' Python examples sell a file, buy it and prove the trade.

Method: they run as printed, on a strict network with the policy and a real `sanquan serve`.
"""

import os
import subprocess
import sys
import unittest

from practice import Practice, examples
from trade_fixture import BUYER, PRICE


class Examples(unittest.TestCase):
    def test_printed_examples(self):
        first = examples("docs/integrate/clients.md", "python")
        self.assertLessEqual(first.count("\n"), 10)
        script = first + examples("client/python/README.md", "python")
        with Practice(os.environ["SANQUAN_BIN"]) as market:
            folder, before = market.network.directory, market.balance(BUYER)
            done = subprocess.run([sys.executable, "-W", "always::ResourceWarning", "-c", script],
                                  cwd=folder, capture_output=True, text=True, timeout=120, check=False,
                                  env=os.environ | {"SANQUAN_PROGRAM": str(market.program)})
            self.assertEqual((done.returncode, done.stderr), (0, ""), done.stderr)
            for shown in ("Daily rainfall CNY 500.00\nMonday,12 mm", "DELIVERED 500.00", "PRICE_MISMATCH CNY 500.00"):
                self.assertIn(shown, done.stdout)
            self.assertEqual(before - market.balance(BUYER), 2 * PRICE - 20 * 12_500)  # they order twice, and deposit 20 times
            market.network.cli("verify", str(folder / "rain-copy.csv.voucher"), str(folder / "owner.voucher"))

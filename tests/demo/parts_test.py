"""Goal: what the demo says is what it was told, and nobody waits long without a word. Method: its functions, with made-up answers and
moments; no network."""

import unittest

from scripts.demo import market_replay, progress


def result(code, **facts):
    return {"code": code, "subject": "ASSET", "facts": [{"name": name, "value": value} for name, value in facts.items()]}


class Settlements(unittest.TestCase):
    def test_figures_are_those_of_the_receipts(self):
        results = [result("OK", owner="X-A", price="7"), result("SELLER_NOT_OWNER", seller="X-A"),
                   result("OK", owner="X-B", price=str(10**30))]
        self.assertEqual(market_replay.settlements(results), (2, 10**30 + 7))


class Activity(unittest.TestCase):
    def setUp(self):
        progress.TERMINAL = False

    def test_each_activity_is_named_once_it_lasts(self):
        step = progress.Step(1, "chapter")
        for name in ("first", "second"):
            step.doing(name)
            self.assertIsNone(step.line_due(step.since + 1))
            self.assertIn(name, step.line_due(step.since + 3))
            self.assertIsNone(step.line_due(step.since + 6))
            step.doing(name + ": further on")
            self.assertIsNone(step.line_due(step.since + 9))
            self.assertIn("further on", step.line_due(step.since + 14))


if __name__ == "__main__":
    unittest.main()

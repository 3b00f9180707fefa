"""Goal: what the demo says is what it was told, and nobody waits long without a word. Method: its functions, with made-up answers and
moments; no network."""

import unittest
from unittest import mock

from scripts.demo import main, market_replay, network, progress


def result(code, **facts):
    return {"code": code, "subject": "ASSET", "facts": [{"name": name, "value": value} for name, value in facts.items()]}


class Settlements(unittest.TestCase):
    def test_figures_are_those_of_the_receipts(self):
        results = [result("OK", owner="X-A", price="7"), result("SELLER_NOT_OWNER", seller="X-A"),
                   result("OK", owner="X-B", price=str(10**30))]
        self.assertEqual(market_replay.settlements(results), (2, 10**30 + 7))

    def test_an_atomic_receipt_ends_at_its_refusal(self):
        """A slow machine misses the tenders' notice, and the demo must get as far as trying again."""
        tenders = {"mode": "ATOMIC", "operations": [{"open_tender": {}}] * 3}
        network.Tally().count(tenders, {"receipt": {"results": [result("NOTICE_TOO_SHORT")]}})
        with self.assertRaises(AssertionError):
            network.Tally().count(tenders, {"receipt": {"results": [result("OK")]}})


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


class Keeping(unittest.TestCase):
    def test_a_failure_leaves_a_finished_market_running_if_that_was_asked(self):
        for keep, has_market in ((True, True), (True, False), (False, True)):
            with (mock.patch.object(main.outline, "play", side_effect=TimeoutError), mock.patch.object(progress.SCREEN, "print"),
                  mock.patch.object(main.keep, "reopen_market") as reopen, mock.patch.object(main, "clean_up") as clean_up):
                code, _ = main.play(mock.Mock(keep=keep), mock.MagicMock(has_market=has_market, out="out"))
            self.assertEqual((code, reopen.called, not clean_up.called), (1, keep and has_market, keep and has_market))


if __name__ == "__main__":
    unittest.main()

"""Goal: the built package works against real nodes, and judges signatures and vouchers as they do.

Method: we start a network and run the *.test.mjs files against it. With --long, we change every byte of its
vouchers, add a network with SM3 and four validators, and put the cases of tests/vectors to the package.
With --trade, we also sell and buy through a real `sanquan serve`, with killed buyers, wrong bytes, paid calls and a series.
SANQUAN_AS=win32 or darwin runs the files under that system's simulated restrictions.
"""

import json
import os
import subprocess
import sys
import unittest
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[2]
sys.path[:0] = [str(ROOT), str(ROOT / "tests/e2e"), str(ROOT / "tests/clients")]

from guarantees.play import Play  # noqa: E402
from network import Network  # noqa: E402
from practice import SUBSCRIBER, Practice, examples, shared_market  # noqa: E402

from tests.vectors import ecdsa_test, ed25519_test  # noqa: E402

BIN = Path(os.environ.get("SANQUAN_BIN", ROOT / "build/dev/bin")).resolve()
PROGRAM = {"SANQUAN_PROGRAM": str(BIN / "sanquan")}
LONG = "--long" in sys.argv
long_only = unittest.skipUnless(LONG, "needs --long")


def run(name, **settings):
    env = {**os.environ, "SANQUAN_BIN": str(BIN), "SANQUAN_LONG": "1" if LONG else "", "SANQUAN_PROGRAM": "none", **settings}
    simulation = ["--require", HERE / "other_systems.cjs"] if env.get("SANQUAN_AS") else []
    subprocess.run(["node", *simulation, HERE / f"{name}.test.mjs"], env=env, check=True, timeout=900)


def run_on_network(validators, hashes, **settings):
    with Network(BIN, validators, "demo", hashes) as network:
        network.start()
        network.cli("key", "new", "X-P256", "--algorithm", "ecdsa-p256")
        network.cli("key", "new", "X-SM2", "--algorithm", "sm2")
        run("network", SANQUAN_PROFILE=str(network.root), SANQUAN_MEMBER=Play(network).member("buyer", 100), **settings)


def run_examples(market, fence):
    folder = market.network.directory
    if not (folder / "node_modules").exists():
        (folder / "node_modules/@sanquan").mkdir(parents=True)
        (folder / "node_modules/@sanquan/client").symlink_to(HERE.parent)
    (folder / "readme.mjs").write_text(examples("client/typescript/README.md", fence))
    return subprocess.check_output(["node", "readme.mjs"], cwd=folder, env=os.environ | PROGRAM, text=True, timeout=120)


class Package(unittest.TestCase):
    def test_faults(self):
        run("faults")

    def test_history(self):
        run("history")

    def test_totals(self):
        run("totals")

    def test_links(self):
        run("links")

    def test_rest(self):
        run("rest")

    def test_editions(self):
        run("editions")
        run("program")

    def test_systems(self):
        for system in ("", "win32", "darwin"):
            run("systems", SANQUAN_AS=system)
        run("editions", SANQUAN_AS="win32")

    def test_names(self):
        run("names")

    def test_forgeries(self):
        run("forgeries")

    def test_network(self):
        run_on_network(1, "sha256")

    def test_examples(self):
        with Practice(BIN) as market:
            self.assertIn("Daily rainfall: CNY 500.00\nSETTLED rain-copy.csv X-LAKE-FERRY", run_examples(market, "js"))

    @unittest.skipUnless("--trade" in sys.argv, "needs --trade")
    def test_trade(self):
        run("trade", SANQUAN_PROFILE=str(shared_market(BIN).network.root))

    @unittest.skipUnless("--trade" in sys.argv, "needs --trade")
    def test_trade_of_calls(self):
        market = shared_market(BIN)
        run("calls", SANQUAN_PROFILE=str(market.network.root), SANQUAN_PER_CALL=market.per_call, SANQUAN_PACKAGE=market.package,
            SANQUAN_BESIDE_PACKAGE=market.beside_package, SANQUAN_LAKES=market.lakes)
        self.assertIn("1 CNY 0.01 CNY 9.99", run_examples(market, "javascript"))

    @unittest.skipUnless("--trade" in sys.argv, "needs --trade")
    def test_trade_of_series(self):
        market = shared_market(BIN)
        market.join(SUBSCRIBER, deposit="10,000.00:CNY")
        run("series", SANQUAN_PROFILE=str(market.network.root), SANQUAN_PACKAGE=market.package, **PROGRAM)
        self.assertIn("000002-river-2026-12-28.csv", run_examples(market, "mjs"))
        run("calendar", SANQUAN_PROFILE=str(market.network.root))

    @long_only
    def test_sm3_network(self):
        run_on_network(4, "sm3", SANQUAN_LONG="")


class AskThePackage:
    def expect(self, op, cases):
        # Signatures on the ledger are always DER.
        cases = [case for case in cases if case[0].get("form") != "p1363"]
        questions = json.dumps([question for question, _ in cases], default=bytes.hex)
        answers = json.loads(subprocess.check_output(["node", HERE / "vectors.mjs", op], input=questions.encode()))
        self.assertEqual([case for case, answer in zip(cases, answers, strict=True) if case[1] != answer], [])


@long_only
class Ed25519(AskThePackage, ed25519_test.Rule):
    pass


@long_only
class Ecdsa(AskThePackage, ecdsa_test.Ecdsa):
    pass


if __name__ == "__main__":
    unittest.main(argv=[word for word in sys.argv if word not in ("--long", "--trade")], warnings="ignore")

"""Goal: the Python client encodes and verifies correctly without a node.

Method: compare it with the recorded answers of a release and the node's signature vectors, and give it bad input.
"""

import importlib
import random
import subprocess
import sys
import tempfile
import unittest
from decimal import Decimal
from pathlib import Path

import sanquan
from environment import ROOT
from sanquan.codec import message_class
from vouchers import OwnChain, recordings, sealed

from tests.released.ledgers_test import check_kept
from tests.vectors.ed25519_test import edge_cases, points

CHAIN = sanquan.Chain("ab" * 32)


def error_of(function, *arguments, **options):
    try:
        result = function(*arguments, **options)
    except sanquan.SanquanError as error:
        return error
    raise AssertionError(f"expected an error, got {result}")


class Verifier(unittest.TestCase):
    def test_it_reads_the_same_facts_as_the_release(self):
        for expected, files in recordings():
            for name, verdict in expected["vouchers"].items():
                fact, was = sanquan.verify(files[name], expected["genesis_digest"]), verdict["fact"]
                self.assertEqual(fact.audits, {one["node"]: one["tls_pin"] for one in was.pop("audits", [])})
                for result in was.get("receipt", {}).get("results", []):
                    for one in result["facts"]:
                        one.pop("money", None)  # the command line derives it for display; the voucher does not hold it
                check_kept(was, {field: str(value) for field, value in vars(fact).items()}
                           | {"receipt": fact.receipt, "value": fact.record, "anchor": fact.block}, name)
                self.assertEqual([fact.signers, fact.trust.restarts], [verdict["assumptions"][one] for one in ("signers", "restarts")])
                self.assertEqual(error_of(sanquan.verify, files[name], CHAIN.id).code, "WRONG_CHAIN")

    def test_an_anchor_replaces_genesis(self):
        for expected, files in recordings():
            checkpoint, voucher = files["checkpoint.voucher"], files["held.voucher"]
            base = sanquan.verify(checkpoint, expected["genesis_digest"])
            anchor = sanquan.Anchor(base.block, checkpoint)
            self.assertEqual(list(sanquan.verify(voucher, anchor).trust.sets), [base.epoch])
            self.assertEqual(error_of(sanquan.verify, OwnChain().voucher(), anchor).code, "WRONG_CHAIN")
            for wrong in (f"{base.height}:{CHAIN.id}", "1" + base.block):
                self.assertEqual(error_of(sanquan.verify, voucher, sanquan.Anchor(wrong, checkpoint)).code, "PROOF_INVALID")

    def test_every_byte_of_a_state_proof_counts(self):
        expected, files = min(recordings(), key=lambda recording: len(recording[1]["held.voucher"]))
        voucher = message_class("Voucher").FromString(files["held.voucher"])
        proof = voucher.state.proof
        for at, octet in enumerate(proof):
            voucher.state.proof = proof[:at] + bytes([octet ^ 1]) + proof[at + 1:]
            error_of(sanquan.verify, sealed(voucher.SerializeToString()), expected["genesis_digest"])

    def test_ed25519_follows_the_rule_of_the_nodes(self):
        for case, valid in edge_cases(random.Random(1)):
            self.assertEqual(sanquan.PublicKey("ED25519", case["key"]).verifies(case["msg"], case["sig"]), valid)
        for scalar, torsion, key in points(random.Random(1)):
            self.assertEqual(sanquan.PublicKey("ED25519", key).is_admissible(), scalar != 0 and torsion == 0)

    def test_a_flood_of_empty_messages_is_refused(self):
        self.assertEqual(error_of(sanquan.verify_trust, b"\x1a\0" * 7_000_000, CHAIN.id).code, "TOO_LONG")


class Names(unittest.TestCase):
    def test_every_released_name_can_be_imported(self):
        rows = [line.split() for line in (ROOT / "tests/clients/released_names.txt").read_text().splitlines() if line[0] != "#"]
        for module, *names in rows:
            self.assertEqual(set(names) - set(dir(importlib.import_module(module))), set(), module)


class Input(unittest.TestCase):
    def test_generated_files_are_current(self):
        subprocess.run([sys.executable, ROOT / "client/python/generate.py", "--check"], check=True)

    def test_money_is_exact(self):
        for amount, fen in [("12.5", "1250"), (Decimal("1E+3"), "100000"), ("0.0100", "1"), ("9" * 33, "9" * 33 + "00")]:
            self.assertEqual(sanquan.money(amount)["amount"], fen)
        self.assertEqual(sanquan.money("5", "JPY", 0)["amount"], "5")
        for bad in [("0.001",), ("-1",), (1.5,), (1,), ("1,000",), (Decimal("NaN"),), ("1", "JPY")]:
            self.assertEqual(error_of(sanquan.money, *bad).code, "BAD_AMOUNT")

    def test_mistakes_name_their_place(self):
        for operation, code in [
                ({"issue_mony": {}}, "UNKNOWN_FIELD"), ({"issue_money": {}, "freeze": {}}, "BAD_REQUEST"),
                *(({"issue_money": {"money": {"amount": bad}}}, "BAD_AMOUNT") for bad in (1.0, -1, True, "1.50", 2**128)),
                ({"issue_money": {"to": None}}, "BAD_ENCODING"), ({"deliver": {"delivered": "xy"}}, "BAD_HEX"),
                ({"create_listing": {"purposes": "research"}}, "BAD_ENCODING"), ({"grant_role": {"role": "KING"}}, "BAD_REQUEST")]:
            error = error_of(sanquan.Transaction.build, CHAIN, "X-A", [operation])
            self.assertEqual(error.code, code)
            self.assertIn("operations[0]", error.detail)

    def test_a_transaction_survives_storage(self):
        built = sanquan.Transaction.build(CHAIN, "X-A", [{"settle_order": {}}], also=["X-C", "X-A", "X-B"])
        signed = built.sign(sanquan.PrivateKey.generate(), sanquan.PrivateKey.generate("ECDSA_P256"))
        self.assertEqual(sanquan.Transaction.from_bytes(CHAIN, bytes(signed)), signed)
        self.assertEqual((signed.content["cosigners"], signed.content["operations"]), (["X-B", "X-C"], [{"settle_order": {"order": ""}}]))
        self.assertEqual(error_of(sanquan.Transaction.from_bytes, sanquan.Chain("cd" * 32), bytes(signed)).code, "WRONG_CHAIN")

    def test_bad_files_are_refused_with_a_code(self):
        with tempfile.NamedTemporaryFile() as file:
            self.assertEqual(error_of(sanquan.Profile.load, file.name).code, "BAD_PROFILE")
            self.assertEqual(error_of(sanquan.PrivateKey.load, file.name, "passphrase").code, "BAD_PASSPHRASE")
            Path(file.name).chmod(0o644)
            self.assertEqual(error_of(sanquan.PrivateKey.load, file.name, "passphrase").code, "KEY_FILE_MODE")


class TradeVouchers(unittest.TestCase):
    FOLDER = ROOT / "tests/vectors/trade_vouchers"

    def verify(self, data):
        return sanquan.verify_trade(data, (self.FOLDER / "genesis-digest").read_text().strip())

    def load(self, name):
        return message_class("TradeVoucher").FromString((self.FOLDER / f"{name}.voucher").read_bytes())

    def test_each_kind_shows_its_names_title_and_amounts(self):
        for name, expected in {"licence": ("licence", "rain", 10_000, [5_000, 5_000]), "use": ("paid-use", "rain", 300, [300]),
                               "sale": ("sale", "plain", 4_242, []), "shared": ("sale", "shared", 1_000, [999, 1]),
                               "payee": ("sale", "shared", None, [1])}.items():
            trade = self.verify(self.load(name).SerializeToString())
            self.assertEqual((trade.kind, trade.title["en"], trade.price, [one.amount for one in trade.payments]), expected)
            for party in filter(None, [trade.seller, trade.buyer, *(one.payee for one in trade.payments)]):
                self.assertEqual(party.name["en"], party.id)

    def test_genuine_parts_do_not_combine_into_another_trade(self):
        shared, sale = self.load("shared"), self.load("sale")
        records, claims = list(shared.records), list(shared.claims)
        for change in ({"records": records[:-1]}, {"records": [*records, records[-1]]}, {"claims": []},
                       {"records": [*records[:2], sale.records[2], *records[3:]]}, {"claims": claims[::-1]},
                       {"claims": [sale.claims[0], *claims[1:]]}, {"claims": [*claims, claims[-1]]},
                       {"claims": [{"leaf": claims[0].leaf.replace(b"\x03\xe8", b"\x03\xe9"), "path": claims[0].path}, *claims[1:]]}):
            forged = message_class("TradeVoucher")(**{"format": 2, "records": records, "claims": claims, **change})
            self.assertEqual(error_of(self.verify, forged.SerializeToString()).code, "PROOF_INVALID")

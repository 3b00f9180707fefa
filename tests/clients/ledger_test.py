"""Goal: the Python client signs, submits and reads on a real node.

Method: one validator with SM3 answers the calls that the examples in examples_test.py leave out.
"""

import asyncio
import json
import os
import unittest
from datetime import UTC, datetime
from decimal import Decimal

import sanquan
from guarantees.play import Play
from network import Network
from offline_test import error_of


def issue(reference):
    return {"issue_money": {"to": "X-SECTOR-AUTHORITY", "money": sanquan.money("1.10"), "reference": reference}}


class Ledger(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.network = cls.enterClassContext(Network(os.environ["SANQUAN_BIN"], validators=1, kind="demo", hashes="sm3"))
        cls.network.start()
        cls.bank = cls.enterClassContext(sanquan.Client(cls.network.root, "settlement-bank"))
        cls.regulator = cls.bank.acting_as("regulator")

    def register(self, organisation, key):
        self.bank.acting_as("informatisation-authority").send({"register_organisation": {
            "id": organisation, "name": {"zh": organisation}, "kind": "ENTERPRISE", "region": "530000", "keys": [key], "threshold": 1}})

    def test_two_organisations_sign_a_sale_of_ownership(self):
        seller, buyer, price = "X-PLATFORM-COMPANY", self.bank.acting_as("data-exchange"), sanquan.money("125.00")
        asset = Play(self.network).asset(seller)
        self.bank.send({"issue_money": {"to": buyer.organisation, "money": price, "reference": "deposit-1"}})
        terms = {"asset": asset, "seller": seller, "buyer": buyer.organisation, "price": price}
        sale = buyer.send({"trade_ownership": {**terms, "client_reference": "sale-1"}}, also=[seller])
        self.assertTrue(sanquan.verify(buyer.receipt_voucher(sale.id), buyer.chain.id).receipt["done"])
        self.assertEqual([row["amount"] for row in self.regulator.journal(kind="sale")], ["12500"])
        self.assertEqual([row["net"] for row in self.regulator.deals(limit=1) if row["way"] == "ownership"], ["12500"])
        refusal = error_of(lambda: buyer.send({"trade_ownership": {**terms, "client_reference": "sale-2"}}, also=[seller]))
        self.assertEqual((refusal.code, refusal.would_pass["seller"]), ("SELLER_NOT_OWNER", buyer.organisation))

        books = self.bank.acting_as(seller).books
        self.assertEqual([row["net"] for row in books.statement() if row["entry"] == "ownership"], ["12500"])
        [due] = books.invoices(months=2)["to_issue"]
        books.record_invoice("00123456", customer="data-exchange", month=due["month"], total=price)
        self.assertEqual([row["invoices"] for row in buyer.books.month(due["month"])["to_receive"]], [["00123456"]])
        books.void_invoice("00123456", reason="mistyped")
        self.assertEqual([row["missing"] for row in buyer.books.invoices(due["month"])["to_receive"]], ["12500"])

        self.bank.send({"open_custody": {"currency": "CNY", "account_name": "Custody", "account_number": "5300", "branch": "Kunming"}})
        self.bank.acting_as(seller).send({"register_account": {"currency": "CNY", "account": "ab" * 32}})
        payout = books.request_payout("25.00:CNY", reference="payout-1")
        self.assertEqual(books.request_payout("25.00:CNY", reference="payout-1"), payout)
        books.cancel_payout(payout)
        self.assertEqual([(row["payout"], row["status"]) for row in books.payouts()], [(payout, "cancelled")])

    def test_a_statement_is_made_and_ended(self):
        authority = self.bank.acting_as("informatisation-authority")
        values = [{"name": "amount", "value": "50000 CNY"}]
        authority.send({"make_statement": {"form": "fee-ceiling", "subject": "sector/S02", "values": values, "evidence": "ab" * 32}})
        [made] = authority.get("/v1/statements", subject="sector/S02")["statements"]
        self.assertEqual((made["status"], made["statement"]["terms"]["values"]), ("IN_FORCE", values))
        authority.send({"end_statement": {"statement": made["id"], "reason": "repealed"}})
        self.assertEqual(authority.get(f"/v1/statements/{made['id']}")["status"], "ENDED")

    def test_a_transaction_takes_effect_once(self):
        signed = self.bank.sign(self.bank.prepare(issue("a&b+c%20")))
        self.assertTrue(self.bank.dry_run(signed).accepted)
        self.assertEqual(error_of(self.bank.outcome, signed.id).status, 404)
        first, again = self.bank.submit(signed), self.bank.submit(signed)
        self.assertEqual((first.duplicate, again.duplicate, self.bank.outcome(signed.id).height), (False, True, first.height))
        self.assertEqual(len(self.regulator.journal(reference="a&b+c%20", from_=datetime(2020, 1, 1, tzinfo=UTC))), 1)

    def test_a_paid_use_gets_a_reference_only_where_the_rules_know_one(self):
        use = {"grant": "G", "action": "USE", "count": 1, "paid": sanquan.money("1.00")}

        def reference_of(client, **more):
            return client.build({"record_use": {**use, **more}}).content["operations"][0]["record_use"].get("reference")

        self.assertRegex(reference_of(self.bank), "^use-[0-9a-f]{24}$")
        self.assertEqual(reference_of(self.bank, reference="mine"), "mine")
        with Network(os.environ["SANQUAN_BIN"], validators=1, kind="demo", flags=("--rules", "2")) as network:
            network.start()
            with sanquan.Client(network.root, "settlement-bank") as bank:
                self.assertFalse(reference_of(bank))
                with self.assertRaisesRegex(sanquan.SanquanError, "UNKNOWN_FIELD"):
                    reference_of(bank, reference="mine")

    def test_a_refusal_rolls_back_and_its_voucher_says_so(self):
        refusal = error_of(self.bank.send, issue("twice"), issue("twice"))
        receipt = sanquan.verify(self.bank.receipt_voucher(refusal.outcome.id), self.bank.chain.id).receipt
        self.assertEqual([(one["code"], one["done"]) for one in receipt["results"]], [("OK", False), (refusal.code, False)])

    def test_many_transactions_pages_and_frames(self):
        outcomes = self.bank.submit_all(self.bank.sign(self.bank.build(issue(f"many-{number}"))) for number in range(40))
        self.assertEqual([one.accepted for one in outcomes], [True] * 40)
        frame = self.regulator.journal(kind=["issue", "redemption"], from_=min(one.height for one in outcomes), limit=7).to_pandas()
        self.assertEqual((frame["amount"].sum(), str(frame["time"].dt.tz)), (Decimal("44.00"), "UTC+08:00"))
        self.assertEqual(list(self.bank.items("/v1/organisations", limit=2)), self.bank.get("/v1/organisations")["organisations"])
        self.assertLessEqual(len(list(self.regulator.pages("/v1/alerts"))), 2)
        for name in ("market-day", "catalogue", "platforms", "scorecard", "due", "money", "alerts", "waiting", "statement"):
            for table in self.regulator.report(name, zone="Z").values():
                self.assertEqual(len(table.to_pandas()), len(table))

    def test_state_beyond_the_first_twig(self):
        before = self.bank.send(*(issue(f"a-{number}") for number in range(1000))).height
        after = self.bank.send(*(issue(f"b-{number}") for number in range(1000)), wait="sealed").height
        old, new = (sanquan.verify(self.bank.state_voucher("balance/X-SECTOR-AUTHORITY/CNY", at), self.bank.chain.id)
                    for at in (before, after))
        self.assertEqual(int(new.record["amount"]) - int(old.record["amount"]), 110_000)

    def test_keys_of_your_own(self):
        for member, key in {"X-P256": sanquan.PrivateKey.generate("ECDSA_P256"), "X-SM2": sanquan.PrivateKey.generate("SM2")}.items():
            self.register(member, sanquan.key_registration(self.bank.chain, member, key))
            with sanquan.Client(self.network.root, member, signers={member: [key]}) as client:
                self.assertEqual(client.get(f"/v1/balances/{member}")["balances"], {})
                self.assertIsInstance(error_of(client.send, issue(member)), sanquan.Refused)
            self.assertRaises(RuntimeError, client.get, "/v1/status")

    def test_only_registered_keys_of_files_and_wallet_sign(self):
        self.network.cli("key", "wallet")
        self.register("X-DERIVED", json.loads(self.network.cli("--json", "key", "show", "X-DERIVED").stdout)["registration"])
        self.network.cli("key", "new", "X-TWO")
        self.register("X-TWO", json.loads(self.network.cli("--json", "key", "new", "X-TWO").stdout)["registration"])
        with sanquan.Client(self.network.root) as ledger:
            for member in ("X-DERIVED", "X-TWO"):  # only a well-signed transaction reaches the rules
                self.assertIsInstance(error_of(ledger.acting_as(member).send, issue(member)), sanquan.Refused)

    def test_asyncio_follows_events(self):
        async def follow():
            async with asyncio.timeout(60), sanquan.AsyncClient(self.network.root, "settlement-bank") as bank:
                outcome = await bank.send(issue("async"))
                event = await anext(bank.events(outcome.height - 1))
                self.assertIn(outcome.id, [one["id"] for one in event.data["transactions"]])
                self.assertTrue(self.bank.outcome(outcome.id).accepted, "the synchronous client works inside a running loop")
        asyncio.run(follow())

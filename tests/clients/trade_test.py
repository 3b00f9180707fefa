"""Goal: the typed calls take a file from its seller to its buyer, and no failure makes the buyer pay twice or accept wrong bytes.

Method: a strict network with the policy and a real `sanquan serve`. For wrong answers, the seller publishes a scripted server instead.
"""

import asyncio
import json
import os
import pickle
import random
import shlex
import ssl
import subprocess
import sys
import tempfile
import threading
import unittest
from contextlib import contextmanager
from datetime import date, timedelta
from decimal import Decimal
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from unittest import mock

import sanquan
from cryptography import x509
from network import wait_for
from practice import RAIN, shared_market
from sanquan.signatures import tls_pin
from trade_fixture import BUYER, PRICE, SELLER
from trade_fixture import TERMS as SELL_FLAGS

LARGE = random.Random(30).randbytes(3 << 20)
EVIDENCE = "ab" * 32
TERMS = {"sector": "tour", "price": "500.00:CNY", "term": "90d"}

# Ends the process without any clean-up, after a number of answers from the ledger or bytes from the seller.
KILLED = """
import itertools, os, sys, sanquan
from sanquan.transport import Transport
profile, listing, to, reference, answers, size = sys.argv[1:]
request, count = Transport.request, itertools.count(1)
async def counted(self, asked):
    answer = await request(self, asked)
    if asked.body and "dry-run" not in asked.target and next(count) == int(answers):
        os._exit(9)
    return answer
Transport.request = counted
sanquan.Client(profile, "lake-ferry").buy(listing, to=to, reference=reference, progress=lambda have, _: have > int(size) and os._exit(9))
"""


class Interrupted(Exception):
    pass


def interrupt(received, _size):
    if received > 1 << 20:
        raise Interrupted


class ScriptedSeller(BaseHTTPRequestHandler):
    def do_GET(self):
        self.server.seen.append(self.path)
        self.wfile.write(self.server.answer if self.path.startswith("/v1/files/") else b"HTTP/1.0 200 OK\r\n\r\n")


class Market(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.market = shared_market(os.environ["SANQUAN_BIN"])
        cls.profile = cls.market.network.root
        cls.buyer, cls.seller, cls.exchange, cls.sector, cls.secrecy = (
            cls.enterClassContext(sanquan.Client(cls.profile, name))
            for name in (BUYER, SELLER, "data-exchange", "sector-authority", "secrecy-authority"))
        [cls.rain] = cls.buyer.listings.search("rain")
        cls.once, cls.salted = cls.profile / "once.csv", cls.profile / "salted.bin"
        cls.once.write_text("bought once")
        cls.salted.write_bytes(LARGE * 8)  # more than the sockets' buffers hold
        for words in ([cls.once], [cls.salted, "--salt", EVIDENCE]):  # their public notices pass while other tests run
            cls.market.run(SELLER, "sell", *words, *SELL_FLAGS)
        cls.file = cls.profile / 'large "雨量".bin'
        cls.file.write_bytes(LARGE)
        cls.first_answer = cls.seller.sell(cls.file, title="大文件", description="Noise", **TERMS)
        for office in (cls.secrecy, cls.sector):
            office.cases.approve(cls.first_answer.asset, evidence=EVIDENCE)
        cls.sale = cls.seller.sell(cls.file, title="大文件", **TERMS)
        cls.exchange.cases.approve_listing(cls.sale.listing)
        cls.continued = cls.market.answer(SELLER, "sell", cls.file, "--sector", "Tourism", "--price", "500.00:CNY", "--term", "90d")
        cls.large = cls.buyer.listings.get(cls.sale.listing)

    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.to, self.reference, self.before = self.folder / "data.bin", self.id()[-60:], self.buyer.balances.get().minor

    def buy(self, listing, **options):
        return self.buyer.buy(listing, **{"to": self.to, "reference": self.reference, **options})

    def paid(self):
        return self.before - self.buyer.balances.get().minor

    def refused(self, code, call, *arguments, **options):
        with self.assertRaises(sanquan.SanquanError) as caught:
            call(*arguments, **options)
        self.assertEqual(caught.exception.code, code, caught.exception)
        return caught.exception

    def offer(self, **options):
        terms = {"grant": self.sale.raw["grant"], "price": "500.00:CNY", "term": "30d", "exchange": "data-exchange", "until": "30d"}
        return self.seller.listings.create(self.large.asset, **terms | options)

    @contextmanager
    def scripted_seller(self, answer, *, pin=None):
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=seller", "-keyout", "key", "-out", "crt"],
                       cwd=self.folder, check=True, capture_output=True)
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(self.folder / "crt", self.folder / "key")
        pin = pin or tls_pin(x509.load_pem_x509_certificate((self.folder / "crt").read_bytes()).public_key())
        with HTTPServer(("127.0.0.1", 0), ScriptedSeller) as server:
            server.socket, server.answer, server.seen = tls.wrap_socket(server.socket, server_side=True), answer, []
            server.handle_error = lambda *_: None
            threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
            self.seller.send({"publish_service": {"address": f"127.0.0.1:{server.server_port}", "tls_key": pin}})
            try:
                yield server
            finally:
                server.shutdown()
                self.seller.send({"publish_service": {"address": self.market.service.address, "tls_key": self.market.service.tls_pin}})

    def test_signed_inspections_are_shown(self):
        told = self.buyer.assets.inspections(self.rain.asset)
        self.assertEqual((told.counted.rows, told.counted.size, told.counted.signer), (1, len(RAIN), self.seller.organisation))
        self.assertEqual([(column.name, column.empty) for column in told.counted.columns], [("#1", 0), ("#2", 0)])
        self.assertEqual(self.buyer.listings.get(self.rain).inspections, told)
        self.assertIsNone(self.buyer.assets.inspections(self.rain.asset, content=EVIDENCE).counted)
        self.assertIsNone(self.large.inspections.counted)

    def test_a_sale_says_who_must_act_and_is_the_command_lines_too(self):
        self.assertLessEqual({("grade", "sector-authority"), ("secrecy-review", "secrecy-authority")},
                             {(step.name, step.role) for step in self.first_answer.next})
        self.assertEqual([step.name for step in self.sale.next], ["approve"])
        self.assertEqual((self.large.title, self.large.description, self.large.term), ("大文件", "Noise", timedelta(days=90)))
        self.assertTrue(self.seller.assets.steps(self.large.asset).on_sale)
        self.assertEqual((self.continued["asset"], self.continued["signed"]), (self.large.asset, []))
        rain = self.profile.parent / "rain.csv"
        self.assertEqual(self.seller.sell(rain, title="Daily rainfall", **TERMS).listing, self.rain.id)
        self.refused("NOT_AS_REGISTERED", self.seller.sell, rain, title="Daily rainfall", **TERMS | {"price": "5.00:CNY"})
        (self.folder / "rain.csv").write_text("other bytes under the same name")
        self.refused("NOT_AS_REGISTERED", self.seller.sell, self.folder / "rain.csv", title="Daily rainfall", **TERMS)

    def test_offices_refuse_and_never_approve_what_has_changed(self):
        self.to.write_text(self.reference)
        asset = self.seller.sell(self.to, title="Doubtful", **TERMS).asset
        [case] = [one for one in self.secrecy.cases.list() if one.id == asset]
        self.assertEqual((case.title, case.owners, case.content), ("Doubtful", (self.seller.organisation,), sanquan.fingerprint(self.to)))
        self.sector.send({"review_grading": {"asset": asset, "level": "IMPORTANT", "evidence": EVIDENCE}})
        self.refused("CASE_CHANGED", self.secrecy.cases.approve, case, evidence=EVIDENCE)
        self.refused("CASE_NOT_WAITING", self.exchange.cases.get, asset)
        self.sector.cases.refuse(asset, reason="No title to the data.", evidence=EVIDENCE)
        self.refused("SALE_ENDED", self.seller.sell, self.to, title="Doubtful", **TERMS)
        self.assertNotEqual(self.seller.sell(self.to, title="Doubtful", again=True, **TERMS).asset, asset)
        listing = self.offer()
        self.exchange.cases.refuse_listing(listing.id, reason="Too dear.")
        self.assertEqual(self.seller.listings.get(listing).status, "DELISTED")

    def test_defaults_sorting_and_repeated_references(self):
        grant = self.seller.rights.grant(self.large.asset, holder=SELLER, right="OPERATION_MANAGEMENT", until="365d",
                                         actions=["SUBLICENSE", "PRICE", "LIST"], call_price_min="1.00:CNY", per_calls=1000)
        self.assertEqual(grant.raw["call_price_min"]["amount"], "100")
        self.assertEqual((grant.state, grant.actions), ("OK", ("LIST", "PRICE", "SUBLICENSE")))
        terms = {"grant": grant, "reference": "sorted", "purposes": ["research", "teaching"],
                 "split": [sanquan.Share("OWNER", SELLER, 9700), sanquan.Share("EXCHANGE_FEE", "data-exchange", 300)]}
        listing = self.offer(**terms)
        self.assertEqual(self.offer(**terms).id, listing.id)
        self.exchange.cases.approve_listing(listing.id)
        self.refused("PURPOSE_NOT_OFFERED", self.buyer.orders.create, listing, reference=self.reference)
        order = self.buyer.orders.create(listing, reference=self.reference, purpose="research")
        self.assertEqual((self.buyer.orders.create(listing, reference=self.reference), self.paid()), (order, PRICE))
        self.refused("REFERENCE_USED", self.buyer.orders.create, self.rain, reference=self.reference)
        self.assertEqual((self.buyer.orders.by_reference(self.reference), self.buyer.orders.by_reference("unused")), (order, None))
        self.seller.orders.deliver(order, content=order.content)
        self.buyer.orders.accept(order, content=order.content)
        paid = self.seller.orders.settle(order).paid
        self.assertEqual({payee: part.amount for payee, part in paid.items()},
                         {self.seller.organisation: Decimal("485.00"), self.exchange.organisation: Decimal("15.00")})
        self.assertIn(order.id, [one.id for one in self.buyer.orders.list(status="SETTLED", asset=order.asset)])
        changes = self.seller.listings.pause, self.seller.listings.resume, self.seller.listings.withdraw
        self.assertEqual([change(listing).status for change in changes], ["PAUSED", "LISTED", "DELISTED"])

    def test_nothing_is_paid_for_a_file_that_cannot_arrive(self):
        for price, code in {"499.99:CNY": "PRICE_ABOVE_LIMIT", "500:CNY": "BAD_AMOUNT", "500.000:CNY": "BAD_AMOUNT", 500.0: "BAD_AMOUNT",
                            "5.00:XYZ": "CURRENCY_UNKNOWN"}.items():
            self.refused(code, self.buy, self.rain, max_price=price)
        self.refused("IO", self.buy, self.rain, to=self.folder / "missing/data.bin")
        self.refused("BAD_REQUEST", self.buy, self.rain, to=self.folder)
        self.to.write_text("precious")
        self.refused("OUTPUT_EXISTS", self.buy, self.rain)
        with self.scripted_seller(b"", pin=EVIDENCE) as server:
            self.refused("SELLER_KEY_WRONG", self.buy, self.rain, overwrite=True)
        self.assertEqual((server.seen, self.paid(), self.to.read_text()), ([], 0, "precious"))
        self.assertEqual(self.buy(self.rain, overwrite=True).file.read_bytes(), RAIN)

    def test_wrong_answers_are_not_accepted(self):
        with self.scripted_seller(b"HTTP/1.0 302 Found\r\nLocation: /elsewhere\r\n\r\n") as server:
            self.refused("SELLER_ANSWER_INVALID", self.buy, self.rain)
            server.answer = b"HTTP/1.0 200 OK\r\nX-Sanquan-Size: 5\r\n\r\nendless"
            self.refused("SELLER_ANSWER_INVALID", self.buy, self.rain)
            server.answer = b"HTTP/1.0 200 OK\r\nX-Sanquan-Size: 5\r\nContent-Length: 5\r\n\r\nwrong"
            self.refused("DOWNLOAD_TOO_LARGE", self.buy, self.rain, max_size=4)
            self.seller.orders.deliver(self.buyer.orders.by_reference(self.reference), content=self.rain.content)
            wrong = pickle.loads(pickle.dumps(self.refused("WRONG_CONTENT", self.buy, self.rain)))
        self.assertNotIn("/elsewhere", server.seen)
        self.assertEqual((type(wrong), wrong.file.read_bytes(), self.to.exists()), (sanquan.WrongContent, b"wrong", False))
        self.assertEqual(self.buyer.orders.complain(wrong.order, reason="Wrong bytes.", evidence=wrong.received).status, "COMPLAINED")
        self.refused("ORDER_DISPUTED", self.buy, self.rain)
        self.assertEqual(self.buyer.orders.withdraw_complaint(wrong.order).status, "DELIVERY_ACCEPTED")

    def test_a_sealed_order_goes_on_only_with_the_right_plain_file(self):
        self.market.run(BUYER, "buy", self.rain.id, "--sealed", "--inspect", "-o", self.folder / "first", "--reference", self.reference)
        to = self.folder / "it's mine"
        with self.scripted_seller(b"HTTP/1.0 200 OK\r\nX-Sanquan-Size: 5\r\nContent-Length: 5\r\n\r\nwrong"):
            advice = str(self.refused("ORDER_SEALED", self.buy, self.rain, to=to))
        self.assertNotIn("complain", advice)
        self.market.network.cli(*shlex.split(advice.split("`")[1])[1:], "--inspect")
        self.assertEqual((to.read_bytes(), self.buy(self.rain).order.status, self.paid()), (RAIN, "SETTLED", PRICE))

    def test_a_killed_purchase_continues(self):
        for answers, size in ((1, len(LARGE)), (0, 1 << 20), (0, len(LARGE) - 1), (1, len(LARGE))):  # ordered, begun, received, settled
            words = [self.profile, self.large.id, self.to, self.reference, str(answers), str(size)]
            self.assertEqual(subprocess.run([sys.executable, "-c", KILLED, *words], timeout=120, check=False).returncode, 9)
        purchase = self.buy(self.large)
        self.assertEqual((purchase.file.read_bytes() == LARGE, purchase.trade.id, self.paid()), (True, purchase.order.id, PRICE))
        self.assertEqual(sorted(path.name for path in self.folder.iterdir()), ["data.bin", "data.bin.voucher"])

    def test_it_and_the_command_line_continue_each_other(self):
        self.assertRaises(Interrupted, self.buy, self.large, progress=interrupt)
        missing = len(LARGE) - (self.folder / "data.bin.part").stat().st_size
        self.market.run(BUYER, "buy", self.large.id, "-o", self.to, "--reference", self.reference)
        wait_for("only the rest was sent", lambda: missing in [int(line["bytes"]) for line in self.market.service.log()])
        self.assertEqual((self.to.read_bytes() == LARGE, self.paid()), (True, PRICE))

    def test_an_asset_is_bought_once_whichever_listing_is_named(self):
        sale = self.market.sell(self.once)
        begun, second = self.market.answer(BUYER, "buy", sale["listing"], "-o", self.to, "--inspect"), self.market.offer(sale)
        first = self.buy(second, reference=None)
        self.assertIn(begun["order"], str(self.refused("ALREADY_BOUGHT", self.buy, second, reference=None)))
        self.refused("ALREADY_BOUGHT", self.buyer.orders.create, second)
        self.assertEqual((first.order.id, self.buy(sale["listing"], reference=None).voucher), (begun["order"], first.voucher))
        self.assertEqual(self.paid(), PRICE)
        again = self.buy(second)
        self.assertEqual((again.voucher.name, self.paid()), (f"data.bin.{again.order.id}.voucher", 2 * PRICE))
        self.refused("OWNER_HAS_NO_DOWNLOAD", self.seller.fetch, sale["asset"], to=self.to)

    def test_an_asset_is_sold_with_its_file(self):
        file = self.profile / "whole.csv"
        file.write_text("sold outright")
        asset = self.market.sell(file)["asset"]
        offer = self.seller.ownership.offer(asset, buyer=BUYER, price="9.00:CNY", exchange="data-exchange")
        self.refused("DRAFT_CONTENT", self.buyer.ownership.order, offer, asset=self.rain.asset, max_price="9.00:CNY")
        self.refused("PRICE_ABOVE_LIMIT", self.buyer.ownership.order, offer, asset=asset, max_price="8.99:CNY")
        order, again = (self.buyer.ownership.order(offer, asset=asset, max_price="9.00:CNY") for _ in range(2))
        self.assertEqual((again, self.buy(order).trade.kind, self.paid()), (order, "sale", 900))
        self.assertEqual(self.buyer.fetch(asset, to=self.folder / "again").file.read_text(), "sold outright")

    def test_a_revoked_licence_is_appealed(self):
        order = self.buy(self.rain).order
        self.sector.rights.revoke(order.grant, reason="Misuse.", evidence=EVIDENCE)
        [grant] = [one for one in self.buyer.rights.list(order.asset) if one.id == order.grant]
        self.buyer.rights.appeal(grant.revocation, reason="We kept to the terms.")
        self.refused("STOP_APPEALED", self.buyer.rights.appeal, grant.revocation, reason="Once more.")

    def test_a_listing_without_a_download_is_marked_and_not_ordered(self):
        next_week = date.today() + timedelta(days=7)
        listing = self.offer(constraints=[{"left_operand": "dateTime", "operator": "gteq", "right_operand": [f"{next_week}T00:00:00Z"]}])
        self.exchange.cases.approve_listing(listing.id)
        marks = {one.id: one.download for one in self.buyer.listings.search()}
        self.assertEqual((marks[listing.id], marks[self.rain.id]), ("USE_OUTSIDE_TIME", "OK"))
        self.refused("USE_OUTSIDE_TIME", self.buy, listing)
        self.assertEqual(self.paid(), 0)

    def test_a_damaged_beginning_and_a_wrong_clock_do_no_harm(self):
        self.assertRaises(Interrupted, self.buy, self.large, progress=interrupt)
        with open(self.folder / "data.bin.part", "r+b") as part:
            part.write(b"damage")
        with mock.patch("sanquan.trade.service.from_now", lambda: sanquan.from_now(hours=1)):
            self.assertTrue(self.buy(self.large).file.read_bytes() == LARGE)

    def test_a_salted_file_arrives_although_its_service_restarts(self):
        file = self.salted
        listing, restarts = self.market.sell(file, "--salt", EVIDENCE)["listing"], [self.market.service.start, self.market.service.kill]

        def restart(_received, _size):
            while restarts:
                restarts.pop()()
        purchase = self.buy(listing, progress=restart)
        self.assertEqual((purchase.content, self.paid()), (sanquan.fingerprint(file, bytes.fromhex(EVIDENCE)), PRICE))
        self.assertEqual(self.buy(listing, progress=interrupt).order, purchase.order, "it knows the file again without a download")

    def test_an_undelivered_order_is_refunded(self):
        self.buyer.orders.create(self.rain, reference=self.reference, deliver_within="1s")
        deadline = self.buyer.orders.by_reference(self.reference).delivery_deadline.timestamp() * 1000
        wait_for("the deadline has passed", lambda: sanquan.from_now() > deadline + 100)
        self.refused("ORDER_REFUNDED", self.buy, self.rain)
        self.assertEqual(self.paid(), 0)

    def test_a_paid_use_is_spent_once_for_each_download(self):
        limits = [{"left_operand": "count", "operator": "lteq", "right_operand": ["2"]},
                  {"left_operand": "payAmount", "operator": "eq", "right_operand": ["500"], "unit": "CNY"}]
        listing = self.offer(constraints=limits)
        self.exchange.cases.approve_listing(listing.id)
        order, to = self.buy(listing).order, self.folder / "again.bin"
        self.refused("PRICE_ABOVE_LIMIT", self.buyer.fetch, order, to=to, max_price="4.99:CNY")
        self.assertRaises(Interrupted, self.buyer.fetch, order, to=to, progress=interrupt)
        use = json.loads((self.folder / "again.bin.part.json").read_text())["use"]
        self.assertEqual((self.buyer.fetch(order.grant, to=to).use, to.read_bytes() == LARGE, self.paid()), (use, True, PRICE + 2 * 500))
        self.buyer.fetch(order, to=self.folder / "last.bin")
        self.refused("USE_COUNT_EXCEEDED", self.buyer.fetch, order, to=self.folder / "more.bin")
        self.refused("ACCESS_UNKNOWN", self.secrecy.fetch, order, to=self.folder / "stranger.bin")

    def test_asyncio_buys_once_however_many_tasks_try(self):
        async def race():
            async with sanquan.AsyncClient(self.profile, BUYER) as client:
                tasks = [client.buy(self.rain, to=self.folder / name, reference=self.reference) for name in "aabc"]
                return await asyncio.gather(*tasks), await client.fetch(self.rain.asset, to=self.to)
        purchases, fetched = asyncio.run(race())
        self.assertEqual((len({one.order.id for one in purchases}), fetched.file.read_bytes(), self.paid()), (1, RAIN, PRICE))

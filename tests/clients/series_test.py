"""Goal: a series is sold, followed, corrected, renewed and refunded, and the command line continues the same folder.

Method: the strict network and the real `sanquan serve` of trade_test.py. The steps build on each other, so they are one test.
"""

import asyncio
import os
import subprocess
import sys
import unittest
from datetime import timedelta
from unittest import mock

import sanquan
from practice import SUBSCRIBER, examples, shared_market
from trade_fixture import SELLER

EVIDENCE = "ab" * 32
TERMS = {"title": "River levels", "sector": "Tourism", "price": "300.00:CNY", "term": "30d", "updates": "daily", "history": "all",
         "plan": "month"}
ONCE = {"title": "Depths", "sector": "Tourism", "price": "1.00:CNY", "term": "30d"}


class Subscription(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.market = shared_market(os.environ["SANQUAN_BIN"])
        cls.market.join(SUBSCRIBER, deposit="10,000.00:CNY")
        cls.profile, cls.home = cls.market.network.root, cls.market.network.directory
        cls.buyer, cls.seller, cls.exchange, cls.sector, cls.secrecy = (
            cls.enterClassContext(sanquan.Client(cls.profile, name))
            for name in (SUBSCRIBER, SELLER, "data-exchange", "sector-authority", "secrecy-authority"))
        wares = [(cls.write("river-2026-12-27.csv"), TERMS), (cls.write("depths.csv"), ONCE)]
        for asset in [cls.seller.sell(file, **terms).asset for file, terms in wares]:
            for office in (cls.secrecy, cls.sector):
                office.cases.approve(asset, evidence=EVIDENCE)
        cls.sale, cls.once = (cls.seller.sell(file, **terms) for file, terms in wares)
        for sale in (cls.sale, cls.once):
            cls.exchange.cases.approve_listing(sale.listing)
        cls.asset, cls.folder = cls.sale.asset, cls.home / "followed"

    @classmethod
    def write(cls, name, text=""):
        (cls.home / name).write_text(text or f"{name}\n")
        return cls.home / name

    def refused(self, code, call, *words, **options):
        with self.assertRaises(sanquan.SanquanError) as caught:
            call(*words, **options)
        self.assertEqual(caught.exception.code, code, caught.exception)

    def approved(self, listing):
        self.exchange.cases.approve_listing(listing.id)
        return listing

    def files(self):
        return sorted(str(file.relative_to(self.folder)) for file in self.folder.rglob("0*"))

    def test_a_series(self):
        self.run_the_readme()
        order = self.try_and_subscribe()
        self.share_the_folder()
        self.renew_and_refund(order)

    def run_the_readme(self):
        shown = subprocess.check_output([sys.executable, "-c", examples("client/python/README.md", "python3")], cwd=self.home, timeout=120)
        self.assertIn(b"000002-river-2026-12-28.csv", shown)
        self.assertEqual([(one.number, one.date, one.replaces) for one in self.buyer.editions.list(self.asset, newest=True)],
                         [(3, "2026-12-28", 2), (2, "2026-12-28", None), (1, "2026-12-27", None)])

    def try_and_subscribe(self):
        buyer, listings = self.buyer, self.seller.listings
        self.refused("NOTHING_TO_RENEW", buyer.renew, self.asset)
        trial = self.approved(listings.add_plan(self.sale.listing, "trial", term="7d", trial=True))
        self.assertEqual([one.plan.name for one in buyer.listings.plans(self.asset)], ["trial", "month"])
        self.assertEqual([one.edition.number for one in buyer.buy(trial, to=f"{self.folder}/").editions], [3])
        self.refused("EDITION_NOT_INCLUDED", buyer.fetch, self.asset, to=self.home / "first.csv", edition=1)
        self.refused("TRIAL_USED", buyer.buy, trial, to=self.folder, reference="again")
        self.assertEqual(self.seller.sell(self.home / "river-2026-12-27.csv", **TERMS).listing, self.sale.listing)
        self.refused("NOT_AS_REGISTERED", self.seller.sell, self.home / "river-2026-12-27.csv", **TERMS | {"plan": "year"})
        self.seller.offers.withdraw(self.seller.offers.create(self.sale.listing, to=SUBSCRIBER, price="100.00:CNY"))
        offer = self.seller.offers.create(self.sale.listing, to=SUBSCRIBER, price="200.00:CNY")
        self.assertEqual((buyer.offers.list(), offer.until is None), ([offer], False))
        purchase = buyer.buy(self.sale.listing, to=self.folder, max_price="200.00:CNY")
        self.assertEqual((str(purchase.order.price), purchase.order.deposit.subscription), ("CNY 200.00", True))
        account = purchase.order.account
        self.assertEqual((str(account.held), account.periods_owed, (account.until - account.start).days), ("CNY 200.00", 30, 30))
        self.assertEqual(buyer.buy(self.sale.listing, to=self.folder).order.id, purchase.order.id)
        self.assertEqual(self.files(), ["000001-river-2026-12-27.csv", "000002.3-fixed.csv"])
        return purchase.order

    def share_the_folder(self):
        buyer, today = self.buyer, self.write("today.csv", "4")
        self.assertEqual([self.seller.publish(self.asset, today, date="2026-12-29").number for _ in range(2)], [4, 4])
        self.seller.publish(self.asset, self.write("today.csv", "5"), replaces=4)  # the service has its own copy of 4
        (self.folder / "000001-river-2026-12-27.csv").unlink()
        self.market.run(SUBSCRIBER, "fetch", self.asset, "-o", f"{self.folder}/")
        self.assertEqual(self.files(), ["000002.3-fixed.csv", "000004.5-today.csv", "replaced/000004-today.csv"])
        self.market.run(SELLER, "publish", self.asset, self.write("2026-12-30.csv"))
        self.assertEqual(self.seller.publish(self.asset, self.home / "2026-12-30.csv").number, 6)
        self.secrecy.editions.stop(self.asset, 5, reason="It names a person.")
        self.seller.editions.withdraw(self.asset, 3, reason="Superseded.")
        update = buyer.sync(self.asset, to=self.folder)
        self.assertEqual([[one.edition.number for one in kind] for kind in (update.received, update.stopped, update.withdrawn)],
                         [[6], [5], [3]])
        self.assertEqual(((self.folder / "000004-today.csv").read_text(), buyer.fetch(self.asset, to=self.home / "last.csv").edition),
                         ("4", 6))
        ours, theirs = self.home / "ours.voucher", self.home / "theirs.voucher"
        ours.write_bytes(buyer.editions.voucher(self.asset, 6))
        self.market.network.cli("verify", str(ours))
        self.market.run(SUBSCRIBER, "prove", "edition", self.asset, "6", "-o", theirs)
        self.assertEqual(sanquan.verify_edition(theirs.read_bytes(), buyer.chain.id).content, sanquan.fingerprint(self.home / "last.csv"))
        self.check_forged_vouchers(ours.read_bytes())

    def check_forged_vouchers(self, genuine):
        trade, edition = sanquan.codec.parse("TradeVoucher", genuine, len(genuine)).records
        others = [self.buyer.state_voucher(key) for key in (f"series/{self.asset}", f"edition/{self.asset}/99")]
        for records in ([trade], [trade, edition, edition], *([trade, other] for other in others)):
            forged = sanquan.codec.encode("TradeVoucher", {"format": 3, "records": records})
            self.refused("PROOF_INVALID", sanquan.verify_edition, forged, self.buyer.chain.id)

    def renew_and_refund(self, order):
        buyer, before = self.buyer, self.buyer.holdings.get(self.asset)
        self.assertEqual((before.usable, before.blocked_by), (True, None))
        dearer = self.approved(self.seller.listings.reprice(self.sale.listing, price="330.00:CNY"))
        self.assertEqual(buyer.orders.quote(self.sale.listing).listing.id, dearer.id)
        self.refused("PRICE_ABOVE_LIMIT", buyer.renew, self.asset, reference="second-month")
        self.refused("NO_PLAN_ON_SALE", buyer.renew, self.asset, plan="year")
        renewal = buyer.renew(self.asset, max_price="330.00:CNY", reference="second-month", to=self.folder)
        self.assertEqual((renewal.order.renews, renewal.holding.until - before.until), (order.id, timedelta(days=30)))
        self.assertIn(buyer.organisation, [one.holder for one in self.seller.holdings.customers(self.asset)])
        balance = buyer.balances.get().minor
        for _ in range(2):
            refunded = self.seller.orders.refund(renewal.order, money="30.00:CNY", reason="A day was late.")
        self.assertEqual((buyer.balances.get().minor - balance, str(refunded.refundable)), (3000, "CNY 300.00"))
        self.trace_the_series(renewal.order.id)
        self.repeat_refunds_in_other_programs(renewal.order.id)

    def trace_the_series(self, renewal):
        trace = self.seller.trace(self.folder / "000002.3-fixed.csv")
        self.assertEqual((trace.asset.code, trace.edition, trace.complete), (self.asset, 3, True))
        self.assertIn((self.buyer.organisation, "paid"), [(one.holder, one.basis) for one in trace.asset.holders])
        self.assertEqual((trace.deals[0].id, str(trace.deals[0].price)), (renewal, "CNY 330.00"))
        total = trace.totals["CNY"]
        self.assertGreater(min(total.held.minor, total.returned.minor), 0)
        self.assertEqual(total.promised.minor, total.received.minor + total.held.minor + total.returned.minor)
        self.assertTrue(self.buyer.trace(self.asset).asset.holders_hidden)
        self.refused("NOT_FOUND", self.seller.trace, "0" * 64)

    def repeat_refunds_in_other_programs(self, order):
        refund, balance = self.seller.orders.refund, self.buyer.balances.get().minor
        refund(order, money="1.00:CNY", reference=f"refund-{order}-100")
        refund(order, money="2.00:CNY", reference=f"refund-{order}-200CNY")
        for money in ("1.00:CNY", "2.00:CNY", "4.00:CNY"):
            self.market.run(SELLER, "refund", order, "--money", money)
            refund(order, money=money)
        self.assertEqual(self.buyer.balances.get().minor - balance, 700)
        refund(order, money="2.00:CNY", reference="on-purpose")
        self.assertEqual(self.buyer.balances.get().minor - balance, 900)

    def test_new_terms_follow_the_tariff(self):
        def publish(fee):
            self.market.run("data-exchange", "market", "tariff", "--files", fee, "--calls", fee)

        self.addCleanup(publish, "0")
        publish("3%")
        file, listings = self.write("tides.csv"), self.seller.listings
        self.assertEqual(listings.tariffs(), {self.exchange.organisation: sanquan.Tariff(300, 300)})
        self.refused("BAD_REQUEST", self.seller.sell, file, fee=0.03, **ONCE)
        asset = self.seller.sell(file, **ONCE).asset
        for office in (self.secrecy, self.sector):
            office.cases.approve(asset, evidence=EVIDENCE)
        first = self.approved(listings.get(self.seller.sell(file, **ONCE).listing))
        publish("4%")
        self.assertEqual((first.fee, self.seller.sell(file, **ONCE).listing), (300, first.id))
        self.assertEqual(listings.add_plan(first, "week", term="7d", price="1.00:CNY", fee=0).fee, 0)
        self.assertEqual(listings.reprice(first, price="2.00:CNY").fee, 400)

    def test_a_corrected_file_reaches_its_buyer(self):
        order = self.buyer.buy(self.once.listing, to=self.home / "depths-copy.csv").order
        corrected = self.seller.publish(self.once.asset, self.write("depths.csv", "deeper"), note="Gauge 4 corrected")
        self.assertEqual((corrected.number, corrected.state), (2, "EDITION_WAITING"))
        self.assertEqual(self.seller.publish(self.once.asset, self.home / "depths.csv").number, 2)
        self.secrecy.cases.approve(self.once.asset, evidence=EVIDENCE)
        self.assertEqual(self.buyer.fetch(order, to=self.home / "depths-copy.csv", overwrite=True).file.read_text(), "deeper")

    def test_a_second_package_adds_calls(self):
        package = self.buyer.listings.get(self.market.package)
        with self.buyer.api(package, limit="5.00:CNY") as api:
            for _ in range(3):
                api.call("rain", query={"city": "kunming"})
        first, repeated = (self.buyer.renew(package.asset) for _ in range(2))
        self.assertEqual((repeated.order.id, repeated.holding.uses_left), (first.order.id, 3))
        with self.buyer.api(package) as api:
            self.assertEqual((api.calls_left, api.meter().order), (3, first.order.id))

    def test_the_follower_renews_within_its_limit(self):
        self.market.join("lake-boats", deposit="100.00:CNY")
        brief = self.approved(self.seller.listings.add_plan(self.sale.listing, "brief", term="2s", price="1.00:CNY", history="0s"))

        async def follow(client, limit):
            async for _ in client.follow(self.asset, to=self.home / "brief", renew_up_to=limit, every=timedelta(milliseconds=100)):
                pass

        async def refuses(client, code, route, change):
            """A real series takes a minute to become overdue, so the node's answer is changed instead."""
            async def get(path, /, real=client.get, **query):
                answer = await real(path, **query)
                if route in path:
                    change(answer)
                return answer

            with mock.patch.object(client, "get", get), self.assertRaisesRegex(sanquan.SanquanError, f"{code}.*not renewed"):
                await follow(client, "1.00:CNY")

        async def play():
            async with sanquan.AsyncClient(self.profile, "lake-boats") as client, asyncio.timeout(60):
                await client.buy(brief, to=self.home / "brief.csv")
                with self.assertRaisesRegex(sanquan.SanquanError, "PRICE_ABOVE_LIMIT"):
                    await follow(client, "0.99:CNY")
                await refuses(client, "SERIES_OVERDUE", "/editions", lambda answer: answer["series"].update(overdue=True))
                await refuses(client, "CONTENT_REPEATS", "/holdings",
                              lambda page: page["holdings"][0].update(renewal_stop="CONTENT_REPEATS"))
                await refuses(client, "GRANT_REVOKED", "/access", lambda answer: answer.update(code="GRANT_REVOKED"))
                await refuses(client, "ORDER_DISPUTED", "/orders/", lambda answer: answer["deposit"].update(status="DEPOSIT_DISPUTED"))
                self.assertEqual(str(await client.balances.get()), "CNY 99.00")
                follower = asyncio.create_task(follow(client, "1.00:CNY"))
                while not list((self.home / "brief").glob("vouchers/*.voucher")):
                    self.assertFalse((await asyncio.wait([follower], timeout=0.05))[0])
                follower.cancel()
                await asyncio.wait([follower])

        asyncio.run(play())

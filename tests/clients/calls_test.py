"""Goal: every answered call is paid once, nothing else is paid, and neither the limit nor the window is ever passed.

Method: a real `sanquan serve` stands before a real service. A relay on loopback loses the answers that a test chooses.
"""

import asyncio
import os
import pickle
import select
import socket
import socketserver
import subprocess
import sys
import threading
import unittest
from concurrent.futures import ThreadPoolExecutor, wait
from contextlib import contextmanager, suppress
from dataclasses import replace
from decimal import Decimal
from unittest import mock

import sanquan
from network import wait_for
from practice import examples, shared_market
from trade_fixture import BUYER, SELLER


class Relay(socketserver.BaseRequestHandler):
    def handle(self):
        with suppress(OSError), socket.create_connection(self.server.target) as seller:
            while True:
                source = select.select([self.request, seller], [], [])[0][0]
                data = source.recv(1 << 16)
                if not data or (source is seller and self.server.loses()):
                    return
                (self.request if source is seller else seller).sendall(data)


class Calls(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.market = shared_market(os.environ["SANQUAN_BIN"])
        cls.profile, cls.weather = cls.market.network.root, cls.market.weather
        cls.buyer, cls.seller = (cls.enterClassContext(sanquan.Client(cls.profile, name)) for name in (BUYER, SELLER))
        cls.listing = cls.buyer.listings.get(cls.market.per_call)

    def setUp(self):
        self.before, self.seen = self.buyer.balances.get().minor, len(self.weather.requests)

    def paid(self):
        return self.before - self.buyer.balances.get().minor

    def served(self):
        return len(self.weather.requests) - self.seen

    def refused(self, code, call, *arguments, **options):
        with self.assertRaises(sanquan.SanquanError) as caught:
            call(*arguments, **options)
        self.assertEqual(caught.exception.code, code, caught.exception)
        return caught.exception

    @contextmanager
    def published(self, **changes):
        real = {"address": self.market.service.address, "tls_key": self.market.service.tls_pin}
        self.seller.send({"publish_service": real | changes})
        try:
            yield
        finally:
            self.seller.send({"publish_service": real})

    @contextmanager
    def relay(self):
        with socketserver.ThreadingTCPServer(("127.0.0.1", 0), Relay) as relay:
            host, port = self.market.service.address.rsplit(":", 1)
            relay.daemon_threads, relay.target, relay.loses = True, (host, int(port)), lambda: False
            threading.Thread(target=relay.serve_forever, args=(0.01,), daemon=True).start()
            try:
                with self.published(address=f"127.0.0.1:{relay.server_address[1]}"):
                    yield relay
            finally:
                relay.shutdown()

    def test_only_answers_are_paid_and_the_rest_comes_back(self):
        self.assertEqual((self.listing.calls.price_per_call, self.listing.calls.window), (Decimal("0.002"), 10))
        with self.buyer.api(self.listing, limit="1.00:CNY") as api:
            self.assertEqual((api.calls_left, self.paid()), (500, 100))
            self.assertEqual(api.call("rain", query={"city": "昆明", "to_": 1}).json()["query"], "city=%E6%98%86%E6%98%8E&to_=1")
            self.assertEqual(api.call("echo", json={"days": 3}).json(), {"days": 3})
            self.assertEqual(api.call("echo").body, b"")
            first, again = api.call("rain", id="report-1"), api.call("rain", id="report-1")
            self.assertEqual((again.body, first.repeated, again.repeated), (first.body, False, True))
            self.refused("CALL_ID_USED", api.call, "echo", id="report-1")
            self.refused("CALL_FAILED", api.call, "trouble", query={"status": 500})
            self.refused("CALL_ROUTE_UNKNOWN", api.call, "../rain")
            self.refused("BAD_REQUEST", api.call, "rain", body="x")
            missing = api.call("trouble", query={"status": 404})
            self.assertEqual((missing.status, missing.charged), (404, False))
            self.assertEqual([api.call("trouble", query={"status": 204}).status, api.call("rain").status], [204, 200])
            self.assertEqual([meter.id for meter in self.seller.meters.list()], [api.meter().id])
        meter = api.close()
        self.assertEqual((meter.status, meter.claimed, meter.paid.minor, meter.left.minor, self.paid()), ("CLOSED", 6, 2, 98, 2))
        self.refused("METER_CLOSED", api.call, "rain")
        with self.buyer.api(self.listing, limit="0.01:CNY") as api:
            self.assertEqual((api.call("rain", id="report-1").body, api.calls_left), (first.body, 5))
        self.assertEqual(self.paid(), 2)

    def test_a_rest_service_is_read_to_its_last_page(self):
        self.assertEqual([(one.name, one.place) for one in self.buyer.routes(self.market.lakes)[0].parameters], [("lake", "path")])
        with self.buyer.api(self.market.lakes, limit="1.00:CNY") as api:
            for is_repeat in (False, True):
                pages = list(api.pages("levels", path={"lake": "滇"}, id="survey"))
                self.assertEqual([(page.json()["path"], page.repeated) for page in pages], [("/lakes/%E6%BB%87/levels/", is_repeat)] * 2)
            self.assertEqual(api.call("levels/a", headers={"If-None-Match": pages[0].headers["ETag"]}).status, 304)
            self.assertEqual(api.call("levels/old").headers["Location"], "/levels/new")
            self.assertEqual(self.refused("CALL_FAILED", api.call, "levels/busy").retry_after, 120)
        self.assertEqual(api.meter().claimed, 2)

    def test_the_limit_holds_among_parallel_calls(self):
        async def burst():
            async with sanquan.AsyncClient(self.profile, BUYER) as client, await client.api(self.listing, limit="0.05:CNY") as api:
                return await asyncio.gather(*(api.call("rain") for _ in range(30)), return_exceptions=True)

        results = [getattr(one, "code", "OK") for one in asyncio.run(burst())]
        self.assertEqual((results.count("OK"), results.count("CALL_LIMIT_REACHED"), self.served(), self.paid()), (25, 5, 25, 5))

    def test_programs_that_start_together_share_one_licence(self):
        with ThreadPoolExecutor(3) as threads:
            apis = list(threads.map(lambda _: self.buyer.api(self.listing, limit="0.01:CNY", reference="together"), range(3)))
            self.assertEqual((len({meter.order for meter in threads.map(sanquan.Api.close, apis)}), self.paid()), (1, 0))

    def test_calls_beyond_the_window_wait(self):
        self.weather.release.clear()
        with self.buyer.api(self.listing, limit="1.00:CNY") as api, ThreadPoolExecutor(15) as threads:
            try:
                calls = [threads.submit(api.call, "trouble", query={"hold": 1}) for _ in range(15)]
                wait_for("the window is full", lambda: self.served() >= 10)
                ended, _ = wait(calls, timeout=0.2)
                self.assertEqual((len(ended), self.served()), (0, 10))
            finally:
                self.weather.release.set()
            self.assertTrue(all(call.result().charged for call in calls))
        self.assertEqual(self.paid(), 3)

    def test_a_lost_answer_is_paid_once(self):
        with self.relay() as relay, self.buyer.api(self.listing, limit="1.00:CNY") as api:
            losses = [True]
            relay.loses = lambda: self.served() and losses and losses.pop()
            self.assertTrue(api.call("echo", body="once").repeated)
        self.assertEqual((api.close().claimed, api.calls_left, self.served()), (1, 499, 1))

    def test_unanswered_calls_fill_the_window_until_they_are_repeated(self):
        with self.relay() as relay, self.buyer.api(self.listing, limit="1.00:CNY") as api, ThreadPoolExecutor(10) as threads:
            api.call("rain")
            self.weather.release.clear()
            with mock.patch.object(api._client, "_session", replace(api._client._session, timeout=0)):  # no retries
                try:
                    calls = [threads.submit(api.call, "trouble", query={"hold": 1}) for _ in range(10)]
                    wait_for(lambda: f"the window is full: {[call.exception() for call in calls if call.done()]}",
                             lambda: self.served() > 10)
                    relay.loses = lambda: True
                finally:
                    self.weather.release.set()
                lost = [pickle.loads(pickle.dumps(call.exception())).id for call in calls]
            relay.loses = lambda: False
            self.refused("CALL_WINDOW_FULL", api.call, "rain")
            self.assertTrue(all(api.call("trouble", query={"hold": 1}, id=one).repeated for one in lost))
            api.call("rain")
        self.assertEqual((api.meter().claimed, self.served()), (12, 12))

    def test_nothing_is_paid_unless_a_call_can_follow(self):
        options = {"reference": "never"}
        self.refused("CALL_LIMIT_NEEDED", self.buyer.api, self.listing, **options)
        self.refused("PRICE_ABOVE_LIMIT", self.buyer.api, self.listing, limit="0.00:CNY", **options)
        self.refused("PRICE_ABOVE_LIMIT", self.buyer.api, self.market.package, limit="4.99:CNY", **options)
        self.refused("INSUFFICIENT_FUNDS", self.buyer.api, self.listing, limit="9,000,000.00:CNY", **options)
        self.refused("ACCESS_CALLS_ONLY", self.buyer.buy, self.listing, to=self.profile / "never", **options)
        with self.published(tls_key="ab" * 32):
            self.refused("SELLER_KEY_WRONG", self.buyer.api, self.market.package, limit="5.00:CNY", **options)
        self.assertEqual((self.buyer.orders.by_reference("never"), self.paid()), (None, 0))

    def test_another_delivery_than_the_ordered_one_is_not_accepted(self):
        order = self.buyer.orders.create(self.listing, reference="other")
        order = self.seller.orders.deliver(order, content=order.content)
        # Only a network that is not strict would record it.
        with mock.patch("sanquan.trade.orders.AsyncOrders.by_reference", return_value=replace(order, delivered="ab" * 32)):
            self.refused("WRONG_CONTENT", self.buyer.api, self.listing, limit="1.00:CNY", reference="other")
        self.assertEqual((self.buyer.orders.get(order).status, self.paid()), ("DELIVERED", 0))

    def test_a_package_is_bought_once_and_an_abandoned_meter_gives_its_calls_back(self):
        self.buyer.orders.create(self.market.beside_package)  # then `sanquan call` too takes the reference below
        with self.buyer.api(self.market.package, limit="5.00:CNY") as abandoned:
            abandoned.call("rain")
            self.refused("USE_COUNT_EXCEEDED", self.buyer.api, self.market.package)
            [meter] = self.buyer.meters.list()
            self.assertEqual(meter.order, self.buyer.orders.by_reference(f"call-{self.market.package}").id)
            self.assertEqual(self.buyer.meters.close(meter).claimed, 1)
            self.assertRaisesRegex(sanquan.SanquanError, "METER_(ENDED|CLOSED)", abandoned.call, "rain")
        with self.buyer.api(self.market.package) as api:
            self.assertEqual([api.call("rain").status for _ in range(api.calls_left)], [200, 200])
            self.refused("CALL_LIMIT_REACHED", api.call, "rain")
        self.assertEqual(self.paid(), 500)

    def test_the_rest_of_a_package_can_be_disputed(self):
        with self.buyer.api(self.market.package, limit="5.00:CNY", reference="disputed") as api:
            api.call("rain")
        orders, order = self.buyer.orders, api.meter().order
        deposit = orders.get(order).deposit
        self.assertEqual((deposit.status, deposit.drawn.minor, deposit.rest.minor), ("OPEN", 166, 334))
        self.assertEqual((deposit in self.seller.orders.deposits(), self.seller.orders.deposits(ripe=True)), (True, []))
        self.assertTrue(sanquan.verify_trade(orders.voucher(order), self.buyer.chain.id).deposit)
        self.assertEqual(orders.complain(order, reason="It is down.").complaint.on_silence, "BUYER_REFUNDED")
        self.assertIsNone(self.seller.orders.refer_complaint(order, reason="It runs.").complaint.deadline)
        self.buyer.acting_as("data-exchange").send({"resolve_complaint": {"order": order, "reason": "It answers."}})
        self.assertEqual(orders.appeal(order, reason="Not to us.").complaint.stage, "APPEALED")
        self.buyer.acting_as("informatisation-authority").send({"resolve_complaint": {"order": order, "refund": True, "reason": "Logs."}})
        self.assertEqual((orders.settle_deposit(order).deposit.status, self.paid()), ("RETURNED", 166))

    def test_printed_example(self):
        script = "import sanquan\n" + examples("client/python/README.md", "py")
        done = subprocess.run([sys.executable, "-W", "always::ResourceWarning", "-c", script],
                              cwd=self.market.network.directory, capture_output=True, text=True, timeout=60, check=False)
        self.assertEqual((done.stderr, done.stdout.splitlines()[-1:]), ("", ["1 CNY 0.01 CNY 9.99"]))

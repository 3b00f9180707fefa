"""Goal: a folder of editions stays right through corrections, stops, complaints and failures, and plans are derived as in TypeScript.

Method: a small ledger in memory answers the client's reads, and a stand-in for the download writes the files.
series_test.py takes the same path with real processes.
"""

import asyncio
import json
import tempfile
import unittest
from datetime import timedelta
from pathlib import Path
from types import SimpleNamespace
from unittest import mock

import sanquan
from offline_test import CHAIN
from sanquan.trade.edition_folder import EditionFolder, NumberSet, edition_file_name
from sanquan.trade.following import is_renewal_due
from sanquan.trade.plans import derived_listing
from sanquan.trade.publishing import date_in_name
from sanquan.trade.service import Download

CASES = json.loads(Path(__file__).with_name("edition_cases.json").read_text("utf-8"))
STAMP = {"stamp": {"height": "1", "time_ms": "5"}}


def raw_edition(number, **changes):
    return {"asset": "A", "number": number, "original": number, "name": "d.csv", "date": "", "note": "", "state": "OK", "included": "OK",
            "content": CHAIN.content_digest(str(number).encode()).hex(), "size": "1", "replaces": 0, "replaced_by": 0, "late": False,
            "recorded_ms": "1", "published_ms": "1", "withdrawn_ms": "0"} | changes


class Ledger(sanquan.AsyncClient):
    """Its pages have three editions. `served` records the downloads, and `missing` editions fail."""

    def __init__(self, count):
        super().__init__(sanquan.Profile(CHAIN, [sanquan.Node("127.0.0.1:1", "00" * 32)]), "X-A")
        self.all = {number: raw_edition(number) for number in range(1, count + 1)}
        self.rules, self.revisions, self.grants, self.asked, self.served, self.missing = 4, 0, ["G-1"], [], [], {}
        self._clock = SimpleNamespace(now_ms=mock.AsyncMock(return_value=0))  # it lags behind the licences' start

    def change(self, number, **changes):
        self.all[number] |= changes
        self.revisions += 1

    def correct(self, number):
        new = len(self.all) + 1
        self.all[new] = raw_edition(new, original=self.all[number]["original"], replaces=number)
        self.all[number]["replaced_by"] = new  # the series counts no revision for this

    async def get(self, path, /, **query):
        self.asked.append(path)
        if path == "/v1/status":
            return {"rules": self.rules}
        if path == "/v1/holdings":
            licences = [{"grant": one, "order": "", "listing": "", "from_ms": "2", "until_ms": "9"} for one in self.grants]
            return STAMP | {"holdings": [{"asset": "A", "licences": licences}]}
        if path == "/v1/assets/A":
            return {"asset": {"source_class": "PERSONAL_DATA"}}
        if path.startswith("/v1/services/"):
            return {"service": None}
        if path.endswith("/inspections"):
            return STAMP
        if path == "/v1/access":
            return {"code": "OK", "seller": "X-S", "asset": "A", "order": "", "grant": query["grant"],
                    "fingerprint": self.all[query["edition"]]["content"]}
        if not path.endswith("/editions"):
            return {"edition": self.all[int(path.rpartition("/")[2])]}
        after = query.get("after") or 0
        last = min(after + min(query["limit"], 3), len(self.all))
        series = dict.fromkeys(("live", "approved", "frequency", "editions", "newest", "on_sale", "overdue", "on_time", "late"), 1)
        series |= {"waiting": [], "revisions": self.revisions, "last_ms": "0", "due_ms": "0", "period_ms": "86400000"}
        return {"series": series, "next_after": last if last < len(self.all) else None,
                "editions": [self.all[number] for number in range(after + 1, last + 1)]}

    async def serve(self, download):
        number = download._source.edition
        if number in self.missing:
            raise sanquan.SanquanError(self.missing[number], "")
        self.served.append(number)
        download._destination.file.write_text(str(number))


def numbers(held):
    return [one.edition.number for one in held]


class Folder(unittest.IsolatedAsyncioTestCase):
    def setUp(self):
        self.folder, self.ledger = Path(self.enterContext(tempfile.TemporaryDirectory())) / "rain", Ledger(4)
        self.enterContext(mock.patch.object(Download, "run", lambda download: self.ledger.serve(download)))

    async def sync(self):
        return await self.ledger.sync("A", to=self.folder)

    async def refused(self, code, call):
        with self.assertRaises(sanquan.SanquanError) as caught:
            await call
        self.assertEqual(caught.exception.code, code)

    def files(self):
        return sorted(str(file.relative_to(self.folder)) for file in self.folder.rglob("0*"))

    async def test_nothing_new_costs_the_same_however_many_editions_there_are(self):
        self.ledger = Ledger(20)
        self.assertEqual(numbers((await self.sync()).received), list(range(1, 21)))
        (self.folder / "000007-d.csv").unlink()  # the user has moved it away
        self.ledger.asked.clear()
        self.assertEqual((await self.sync()).received, ())
        self.assertEqual(len(self.ledger.asked), 3)

    async def test_the_top_level_holds_the_files_to_use(self):
        await self.sync()
        self.ledger.correct(2)
        self.ledger.correct(5)
        self.assertEqual((numbers((await self.sync()).received), len(self.files()), self.files()[-2]), ([5, 6], 6, "replaced/000002-d.csv"))
        self.ledger.change(3, withdrawn_ms="7")
        self.assertEqual(numbers((await self.sync()).withdrawn), [3])
        self.assertEqual(self.files(), ["000001-d.csv", "000002.6-d.csv", "000003-d.csv", "000004-d.csv", "replaced/000002-d.csv",
                                        "replaced/000002.5-d.csv"])
        self.ledger.change(6, state="EDITION_STOPPED")
        update = await self.sync()
        self.assertEqual(([one.file for one in update.stopped], update.withdrawn), ([self.folder / "stopped/000002.6-d.csv"], ()))
        self.assertIn("000002.5-d.csv", self.files())
        self.ledger.change(6, state="OK")
        await self.sync()
        self.assertEqual((self.files()[1], self.ledger.served), ("000002.6-d.csv", [1, 2, 3, 4, 5, 6]))

    async def test_what_was_held_back_comes_later(self):
        self.ledger.all[1]["included"], self.ledger.all[2]["included"] = "EDITION_NOT_INCLUDED", "SUBSCRIPTION_DISPUTED"
        self.ledger.all[3]["state"] = "EDITION_WAITING"
        self.assertEqual(numbers((await self.sync()).received), [4])
        self.ledger.all[2]["included"] = "OK"  # the end of a complaint revises no edition
        self.assertEqual(numbers((await self.sync()).received), [2])
        self.ledger.change(3, state="OK")
        self.assertEqual(numbers((await self.sync()).received), [3])
        self.ledger.all[1]["included"], self.ledger.grants = "OK", ["G-1", "G-2"]
        self.assertEqual(numbers((await self.sync()).received), [1])

    async def test_one_failing_edition_holds_up_no_other(self):
        self.folder.mkdir()
        (self.folder / "000001-d.csv").write_text("the user's own")
        self.ledger.missing[2] = "EDITION_NOT_SERVED"
        await self.refused("OUTPUT_EXISTS", self.sync())
        self.assertEqual((self.ledger.served, (self.folder / "000001-d.csv").read_text()), ([3, 4], "the user's own"))
        self.ledger.missing.clear()
        self.assertEqual(numbers((await self.ledger.sync("A", to=self.folder, overwrite=True)).received), [1, 2])

    async def test_a_follower_outlasts_an_absent_seller_and_ends_at_other_errors(self):
        self.ledger.missing, retried = {2: "SELLER_UNREACHABLE", 4: "SELLER_KEY_WRONG"}, []

        def on_retry(error):
            retried.append(error.code)
            del self.ledger.missing[2]

        follower = self.ledger.follow("A", to=self.folder, every=timedelta(milliseconds=1), on_retry=on_retry)
        self.assertEqual(numbers([await anext(follower) for _ in range(3)]), [1, 2, 3])
        await self.refused("SELLER_KEY_WRONG", anext(follower))
        self.assertEqual(retried, ["SELLER_UNREACHABLE"])

    async def test_two_passes_at_once_fetch_each_edition_once(self):
        await asyncio.gather(self.sync(), self.sync())
        self.assertEqual(self.ledger.served, [1, 2, 3, 4])

    async def test_a_state_that_is_not_ours_is_refused(self):
        await self.sync()
        await self.refused("OUTPUT_EXISTS", EditionFolder(self.folder, "B").__aenter__())
        state = self.folder / ".sanquan-editions.json"
        for text in ("", "[]", '{"format": 2, "asset": "A"}', '{"format": 1, "asset": "A", "have": [[1]]}', '{"format": 1, "after": "4"}'):
            state.write_text(text)
            await self.refused("BAD_REQUEST", self.sync())
        state.unlink()
        self.assertEqual((numbers((await self.sync()).received), self.ledger.served), ([1, 2, 3, 4], [1, 2, 3, 4]))

    async def test_personal_data_is_not_published_without_a_salt(self):
        await self.refused("BAD_REQUEST", self.ledger.publish("A", __file__))

    async def test_an_old_file_is_not_published_anew(self):
        self.ledger = Ledger(2)
        self.ledger.change(1, withdrawn_ms="7", date="2026-12-27")
        self.ledger.correct(2)
        for number, about in ((1, {}), (1, {"date": "2026-12-27"}), (3, {"replaces": 2})):
            repeated = await self.ledger.editions.record("A", content=raw_edition(number)["content"], size=1, **about)
            self.assertEqual(repeated.number, number)

    async def test_earlier_rules_are_named_before_anything_is_written(self):
        self.ledger.rules = 3
        for call in (self.sync(), self.ledger.renew("A"), self.ledger.publish("A", "x"), self.ledger.orders.refund("O-1"),
                     self.ledger.offers.create("L-1", to="X-B", price="1.00:CNY")):
            await self.refused("UNSUPPORTED", call)
        self.assertFalse(self.folder.exists())


class Values(unittest.TestCase):
    def test_names_and_dates(self):
        for number, original, name, date, expected in CASES["names"]:
            self.assertEqual(edition_file_name(sanquan.Edition.from_json(raw_edition(number, original=original, name=name, date=date))),
                             expected)
        self.assertEqual({name: date_in_name(Path(name)) for name in CASES["dates"]}, CASES["dates"])

    def test_ranges(self):
        ranges = NumberSet([[1, 2], [6, 6]])
        for number in (4, 3, 3, 7):
            ranges.add(number)
        ranges.discard(2)
        self.assertEqual((ranges.ranges, 2 in ranges, 7 in ranges), ([[1, 1], [3, 4], [6, 7]], False, True))

    def test_only_a_paid_plan_is_a_trade(self):
        price = {"currency": "CNY", "amount": "900"}
        year = derived_listing(CASES["listing"], sanquan.Plan("year", subscription=True).to_wire(), price, 4000)
        self.assertEqual((year["reference"], year["valid_until_ms"], year["split"][0]["organisation"]),
                         (CASES["reference_of_year"], 6000, "X-O"))
        trial = derived_listing(CASES["listing"], sanquan.Plan("trial", trial=True).to_wire(), None, 500)
        self.assertEqual((trial["mode"], trial["split"], "price" in trial), ("AUTHORISE_MODE", [], False))
        paid = derived_listing(CASES["listing"] | {"terms": trial}, year["plan"], price, 500)
        self.assertEqual((paid["mode"], paid["split"][0]["organisation"]), ("TRADE_MODE", "X-S"))

    def test_a_renewal_is_due_shortly_before_the_end(self):
        day = timedelta(days=1)
        for term, left, expected in [(30, 3, True), (30, 4, False), (4, 1, True), (4, 2, False), (4, -1, True)]:
            holding = SimpleNamespace(until=term * day, editions_until=None, licences=[SimpleNamespace(start=0 * day)])
            self.assertEqual(is_renewal_due(holding, (term - left) * day), expected, (term, left))

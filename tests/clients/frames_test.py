"""Goal: `table` returns the right rows and types after corrections, withdrawals, odd files and the user's own mistakes.

Method: the ledger in memory of editions_test.py, with files and inspections. nights_test.py uses real processes.
"""

import json
import os
import random
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from typing import Any
from unittest import mock

import pandas
import sanquan
from editions_test import STAMP, Ledger, raw_edition
from offline_test import CHAIN
from sanquan.frames.writing import encode_frame
from sanquan.trade.service import Download


class TableLedger(Ledger):
    def __init__(self) -> None:
        super().__init__(0)
        self.files: dict[int, bytes] = {}
        self.inspections: dict[str, Any] = {}

    def add(self, content: bytes, day: int, types: dict[str, str] | None = None, rows: int = 1, layout: Any = (), **about: Any) -> None:
        number, digest = len(self.all) + 1, CHAIN.content_digest(content).hex()
        self.files[number] = content
        self.all[number] = raw_edition(number, content=digest, date=f"2020-01-{day:02}", dated_ms=day, **about)
        if types:
            columns = [{"name": name, "type": kind, "empty": 0} for name, kind in types.items()]
            self.inspections[digest] = {"seller": {"result": {"rows": rows, "columns": columns, "layout": dict(layout)}}}

    async def get(self, path: str, /, **query: Any) -> Any:
        if path == "/v1/access":
            query.setdefault("grant", "G-1")
        answer = await super().get(path, **query)
        if "series" in answer:
            answer["series"]["editions"] = len(self.all)
        return STAMP | {"inspections": self.inspections.get(query["file"])} if path.endswith("/inspections") else answer

    async def serve(self, download: Download) -> None:
        await super().serve(download)
        download._destination.file.write_bytes(self.files[download._source.edition])


class Tables(unittest.IsolatedAsyncioTestCase):
    def setUp(self) -> None:
        self.folder, self.ledger = Path(self.enterContext(tempfile.TemporaryDirectory())), TableLedger()
        self.enterContext(mock.patch.object(Download, "run", lambda download: self.ledger.serve(download)))
        self.enterContext(mock.patch("sanquan.frames.held._find_asset", return_value="A"))
        self.enterContext(mock.patch.dict(os.environ, SANQUAN_PROGRAM="none"))
        self.warning = self.enterContext(mock.patch("logging.Logger.warning"))

    async def table(self, **options: Any) -> pandas.DataFrame:
        return await self.ledger.table("A", folder=self.folder, **options)

    async def expect(self, values: list[object], **options: Any) -> None:
        self.assertEqual([None if pandas.isna(one) else one for one in (await self.table(**options))["n"]], values)

    async def refused(self, pattern: str, **options: Any) -> None:
        with self.assertRaisesRegex(sanquan.SanquanError, pattern):
            await self.table(**options)

    def night(self, value: int, day: int, **about: Any) -> None:
        self.ledger.add(f"n\n{value}".encode(), day, {"n": "integer"}, **about)

    async def test_a_frame_comes_back_exactly(self) -> None:
        draw = random.Random(1)
        frame = pandas.DataFrame({
            "code": ["007", "NA", " a\rb ", None] * 50, "big": pandas.array([2**62 + 1, None, -1, 0] * 50, "Int64"), "count": range(200),
            "ratio": [draw.random() * 10.0**draw.randint(-30, 30) for _ in range(200)],
            "flag": pandas.array([True, None] * 100, "boolean"), "time": pandas.to_datetime(["2020-01-04T00:00:00.5+08:00", None] * 100)})
        for day, sent in enumerate((frame, frame.drop(columns="big")), 1):  # the long integers make the reader convert text
            content, schema = encode_frame(sent.set_index("code"))
            self.ledger.add(content, day, {one["name"]: one["type"] for one in json.loads(schema)["fields"]}, len(sent))
            pandas.testing.assert_frame_equal(await self.table(rows="replace"), sent, check_exact=True)

    async def test_rows_that_no_inspection_counts_come_back(self) -> None:
        values = ['a,"\n', None, " ", "n", "合计"]
        for day, columns in enumerate(({"n": values}, {"n": values, "x": ["1", None, "2", "x", "3"]}), 1):
            self.ledger.add(encode_frame(pandas.DataFrame(columns))[0], day, dict.fromkeys(columns, "string"), 2)
            await self.expect([*values], rows="replace")
            self.assertIn("look for totals", str(self.warning.call_args))

    async def test_a_night_without_values_changes_no_type(self) -> None:
        self.ledger.add(b"n,x\n,a\n", 1, {"n": "number"})
        [told] = self.ledger.inspections.values()
        told["seller"]["result"]["columns"][0]["empty"] = 1
        self.ledger.add(b"n,x\nFalse,a\n", 2, {"n": "boolean"})
        await self.expect([None, False])

    async def test_summer_time(self) -> None:
        self.ledger.add(b"n\n2020-03-28T01:00:00+01:00\n", 1, {"n": "datetime"})
        self.ledger.add(b"n\n2020-03-30T02:00:00+02:00\n", 2, {"n": "datetime"})
        self.assertEqual(list((await self.table())["n"].dt.hour), [0, 0])

    def test_a_frame_that_would_lose_data_is_refused(self) -> None:
        frame = pandas.DataFrame({"n": [1]})
        for word, bad in {"empty": frame[:0], "index": frame.set_axis(["a"]), "own": frame[["n", "n"]], "Series": frame["n"],
                          "lists": frame.assign(n=[[1, 2]]), "both": frame.rename_axis("n"), "NUL": frame.assign(n="a\0b")}.items():
            self.assertRaisesRegex(sanquan.SanquanError, word, encode_frame, bad)

    async def test_the_table_follows_the_seller(self) -> None:
        self.night(10, 1, note="[adds rows]")
        self.night(30, 3)
        self.night(20, 2)
        await self.expect([10, 20, 30])
        self.night(31, 3)  # an old program runs the night again
        self.night(21, 2, original=3, replaces=3)
        await self.expect([10, 21, 31])
        self.ledger.change(5, withdrawn_ms="7")
        self.ledger.change(1, state="EDITION_STOPPED")
        await self.expect([20, 31], sync=False)
        self.night(40, 4, note="Rebuilt [replaces the table]")
        self.night(50, 5)
        self.night(41, 4, original=6, replaces=6)
        await self.expect([41, 50], rows="replace")
        self.assertEqual([one["reason"] for one in json.loads((self.folder / "datapackage.json").read_text())["sanquan"]["left_out"]],
                         ["stopped", "repeated", "replaced", "replaced", "withdrawn", "corrected"])
        self.ledger.asked.clear()
        self.assertEqual(list((await self.table(date_column="day"))["day"]), ["2020-01-04", "2020-01-05"])
        self.assertEqual((len(self.ledger.asked), self.ledger.served), (2, list(range(1, 9))))

    async def test_rows_are_never_silently_wrong_or_absent(self) -> None:
        (self.folder / "datapackage.json").write_text("{}")
        self.night(1, 1)
        self.night(2, 2)
        self.ledger.missing[2] = "EDITION_NOT_SERVED"
        await self.refused("EDITION_NOT_SERVED")
        self.ledger.missing.clear()
        (self.folder / "000001-d.csv").write_text("n\n7")
        await self.refused("FILE_CHANGED")
        (self.folder / "000001-d.csv").unlink()
        await self.refused("is missing", sync=False)
        (self.folder / ".sanquan-python.json").write_text("[")
        await self.expect([1, 2])
        self.assertIn("has not said", str(self.warning.call_args))
        self.assertEqual((self.folder / "datapackage.json").read_text(), "{}")
        for day, (content, code) in enumerate(((b"<html>502", "UNSUPPORTED"), (b'n\n1\n"2', "BAD_ENCODING"),
                                               (b"n\n1\n2,3", "BAD_ENCODING"), (b"PAR1\x15", "BAD_ENCODING")), 3):
            self.ledger.add(content, day)
            await self.refused(f"{code}.*00000{day}", rows="replace")

    async def test_a_column_has_one_type_on_all_nights(self) -> None:
        self.night(53, 1)
        self.ledger.add(b"n\n", 2, {"n": "any"}, 0)
        await self.expect([53])
        self.ledger.add(b"other,n\nx,007\n", 3)
        await self.expect(["53", "007"])

    async def test_parquet_joins_csv(self) -> None:
        self.night(1, 1)
        self.ledger.add(pandas.DataFrame({"n": pandas.array([2**62 + 1, None], "Int64")}).to_parquet(), 2)
        await self.expect([1, 2**62 + 1, None])

    async def test_signed_layouts(self) -> None:
        def rule(**members: object) -> dict[str, str]:
            return {"schema": json.dumps({"missingValues": ["-99"], "fields": [{"name": "n", **members}]}), "delimiter": ";"}

        for day, (content, kind, layout, values) in enumerate([
            (b"n;x\n1.200,5;a\n-99;b\n", "number", rule(groupChar=".", decimalChar=","), [1200.5, None]),
            (b"n\n03/04/2020\n", "date", rule(format="%d/%m/%Y"), [pandas.Timestamp(2020, 4, 3)]),
            (b"n\n03/05/2020\n", "date", {}, ["03/05/2020"]),
            (b"n\n2020/3/5\n", "date", {"schema": '{"fields": 5}'}, [pandas.Timestamp(2020, 3, 5)]),
            (b"n,x\n,a\n", "date", {}, [None]),
            ("n\n是\n".encode("utf-16"), "boolean", rule(trueValues=["是"]), [True]),
            (b'\xef\xbb\xbfRain\r\n\r\nn\tx\r\n"a\t1\r\n', "string", {"title_rows": 1, "delimiter": "\t", "quoting": False}, ['"a']),
            (b"n,x\n1,a\nn,x\n,\n2,b\nTotal,3\nSource: us\n", "integer", {}, [1, 2]),
        ], 1):
            with self.subTest(content):
                self.ledger.add(content, day, {"#1": kind}, len(values), {"header_rows": 1} | layout)
                await self.expect(values, rows="replace")

    async def test_an_old_pandas_is_named(self) -> None:
        with mock.patch.dict(sys.modules), mock.patch("pandas.__version__", "1.5.3"), self.assertRaisesRegex(ImportError, "pandas 2"):
            sys.modules.pop("sanquan.frames.reading", None)
            await self.table()

    def test_pandas_is_optional(self) -> None:
        script = "import sys; sys.modules['pandas'] = None; import sanquan; sanquan.open_table('')"
        self.assertIn("pip install pandas", subprocess.run([sys.executable, "-c", script], capture_output=True, text=True).stderr)

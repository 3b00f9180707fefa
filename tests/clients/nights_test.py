"""Goal: a buyer gets exactly the rows that a seller's nightly job has published, whichever tool reads them.

Method: one practice network with a host. The job runs from a wheel with the `sanquan` program, and from a git address without it.
"""

import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from contextlib import chdir
from dataclasses import replace
from decimal import Decimal
from pathlib import Path
from types import SimpleNamespace
from unittest import mock

import duckdb
import frictionless
import pandas
import sanquan
from console_cases import running_console
from environment import HERE, ROOT
from nightly_job import NIGHTS, readings
from ports import free_ports
from practice import examples
from sanquan.trade.service import Download
from serving import Service

PIP = (sys.executable, "-m", "pip", "--quiet")
OFFLINE = ("--no-index", "--no-deps", "--no-build-isolation")


def run(*words: str | Path, **variables: str) -> str:
    done = subprocess.run(words, env=os.environ | variables, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=300)
    if done.returncode:
        raise AssertionError(f"{words}\n{done.stdout}{done.stderr}")
    return done.stdout


def rows_of(frame: pandas.DataFrame) -> list[tuple[object, ...]]:
    return [tuple(None if pandas.isna(cell) else cell for cell in row) for row in frame.itertuples(index=False)]


class Nights(unittest.TestCase):
    @classmethod
    def setUpClass(cls) -> None:
        cls.enterClassContext(chdir(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="sanquan-nights-"))))
        cls.program = f"{os.environ['SANQUAN_BIN']}/sanquan"
        cls.enterClassContext(mock.patch.dict(os.environ, SANQUAN_PROGRAM=cls.program, SANQUAN_PROFILE="net", no_proxy="127.0.0.1"))
        cls.addClassCleanup(run, cls.program, "practice", "stop")
        run(cls.program, "practice", "--console", "manual", "--base-port", str(free_ports(6)[0]))
        cls.buyer = cls.enterClassContext(sanquan.Client("net", "lake-ferry"))
        # A profile of its own keeps the host from the seller's copies.
        run(cls.program, "serve", "prepare", "server", "--host", "--address", f"127.0.0.1:{free_ports(1)[0]}", "--as", "data-exchange")
        cls.enterClassContext(Service(cls.program, "server", "data-exchange", "--host"))

    def check_other_readers(self, folder: str, expected: list[tuple[object, ...]]) -> None:
        package = frictionless.Package(f"{folder}/datapackage.json")
        rows = [row for resource in package.resources for row in resource.read_rows()]
        self.assertEqual([tuple(float(cell) if isinstance(cell, Decimal) else cell for cell in row.to_list()) for row in rows], expected)
        self.assertEqual([error for row in rows for error in row.errors], [])
        listing, reading, _ = re.findall(r'duckdb\.sql\("+(.*?)"+\)', examples("docs/integrate/tables.md", "python"), re.DOTALL)
        duckdb.sql(listing.replace("rain/", f"{folder}/"))
        self.assertEqual(duckdb.sql(reading).fetchall(), expected)

    def play(self, title: str, source: str | Path, program: str) -> None:
        """The companies swap their roles, because one with its own server cannot name a host."""
        site, buyer = Path(f"{title}-site").absolute(), self.buyer.acting_as("lake-weather")
        run(*PIP, "install", *OFFLINE, "--target", site, source)
        asset, listing, module = run(sys.executable, HERE / "nightly_job.py", title, program, PYTHONPATH=str(site)).split(maxsplit=2)
        self.assertTrue(module.startswith(str(site)), module)
        buyer.buy(listing, to=f"{title}/")
        self.assertEqual(len(buyer.editions.list(asset)), NIGHTS + 1)
        expected = pandas.concat([readings(title, night) for night in range(NIGHTS)], ignore_index=True)
        with mock.patch.object(Download, "run", side_effect=AssertionError("nothing is new")), self.assertNoLogs("sanquan"):
            frame = buyer.table(title, folder=title)
        pandas.testing.assert_frame_equal(frame.assign(day=frame["day"].dt.date), expected, check_exact=True)
        self.check_other_readers(title, rows_of(expected))
        Path(title, "datapackage.json").unlink()
        run(self.program, "fetch", asset, "-o", f"{title}/", "--as", "lake-weather")
        self.check_other_readers(title, rows_of(expected))

    def test_guide(self) -> None:
        printed = run(sys.executable, "-c", examples("docs/integrate/tables.md", "python"))
        self.assertEqual(printed, examples("docs/integrate/tables.md", "text").partition("venv/bin/python\n")[2] + "[(4, 12.0)]\n")
        self.assertEqual(list(self.buyer.table("daily rainfall")["rain_mm"]), [1.5, 0, 12, 9.9])
        with self.assertRaisesRegex(sanquan.SanquanError, "NOT_FOUND.*Daily rainfall"):
            self.buyer.table("Daily rain")
        self.publish_away_from_the_service(next(one.asset for one in self.buyer.holdings.list() if one.title == "Daily rainfall"))

    def publish_away_from_the_service(self, asset: str) -> None:
        """Jobs of release 0.4.0 record a file first, and store it on their server afterwards."""
        for day, folder in enumerate((None, Path("laptop").absolute()), 1):
            frame = pandas.DataFrame({"day": [f"2020-01-0{day}"], "station": "007", "rain_mm": 0.5})
            frame.to_csv(file := f"2020-01-0{day}.csv", index=False)
            with sanquan.Client(replace(self.buyer.profile, folder=folder), "lake-weather") as seller, self.assertLogs("sanquan") as logs:
                self.assertRaisesRegex(sanquan.SanquanError, "UNSUPPORTED.*another folder", seller.publish, asset, frame)
                self.assertEqual(seller.publish(asset, file).number, 3 + day)
            self.assertIn("no service delivers", logs.output[-1])
            run(self.program, "publish", asset, file, "--as", "lake-weather")
        self.assertEqual(len(self.buyer.table(asset)), 6)

    def test_a_single_parquet_file(self) -> None:
        frame = readings("Parquet", 3).drop(columns="day")
        frame.to_parquet("once.parquet")
        with sanquan.Client("net", "lake-weather") as seller, self.assertLogs("sanquan"):
            sale = seller.sell("once.parquet", title="Once", sector="Tourism", price="1.00:CNY", term="30d", wait="2m")
        self.buyer.buy(sale.listing, to="copy.parquet")
        pandas.testing.assert_frame_equal(self.buyer.table("Once"), frame)

    def test_nights_from_a_wheel(self) -> None:
        run(*PIP, "wheel", *OFFLINE, ROOT / "client/python")
        self.play("Wheel", next(Path().glob("*.whl")), self.program)

    def test_nights_from_a_git_address(self) -> None:
        shutil.copytree(ROOT / "client/python", "sources/client/python")
        for name in ("docs/openapi.yaml", "scripts/yaml_subset.py"):  # the build makes the answers' types with them
            Path("sources", name).parent.mkdir(parents=True)
            shutil.copy(ROOT / name, Path("sources", name))
        for words in (["init"], ["add", "."], ["-c", "user.name=Test", "-c", "user.email=test@example.org", "commit", "-m", "Sources"]):
            run("git", "-C", "sources", *words, GIT_CONFIG_GLOBAL=os.devnull)
        self.play("Git", f"git+{Path('sources').absolute().as_uri()}#subdirectory=client/python", "none")

    def test_open_data(self) -> None:
        Path("景区.csv").write_bytes("景区名录\n\n编号;名称;人数;日期\n007;滇池;1,200;2020年1月4日\n120;石林;NA;2020年1月5日\n合计;;1,200;\n".encode("gbk"))
        told = run(self.program, "provide", "景区.csv", "--open", "--title", "Spots", "--sector", "Tourism", "--wait", "--yes",
                   "--as", "tourism-bureau")
        service, asset = re.findall(r"(http\S+/open/(\w+)/)", told)[0]
        Path("pages").mkdir()
        Path("pages/index.html").write_text("<!doctype html>")
        network = SimpleNamespace(bin_dir=Path(self.program).parent, root=Path("net"))
        address = f"http://127.0.0.1:{self.enterContext(running_console(network, '--files', 'pages'))}/open/{asset}/"
        with self.assertLogs("sanquan"):
            frame = sanquan.open_table(f"{address}景区.csv")
            pandas.testing.assert_frame_equal(self.buyer.table(asset), frame)
        self.assertEqual(rows_of(frame), [("007", "滇池", 1200, pandas.Timestamp(2020, 1, 4)),
                                          ("120", "石林", None, pandas.Timestamp(2020, 1, 5))])
        for code, url in (("NO_SUCH_RESOURCE", f"{address}editions/9/x.csv"), ("BAD_REQUEST", "景区.csv"), ("TOO_LARGE", f"{address}x"),
                          ("WRONG_SERVER", service)):
            with self.assertRaisesRegex(sanquan.SanquanError, code):
                sanquan.open_table(url, max_size=10)
        with mock.patch("sanquan.frames.open_data._get", return_value=(b"Please log in", {})):
            self.assertRaisesRegex(sanquan.SanquanError, "WRONG_CONTENT", sanquan.open_table, f"{address}x")

"""Goal: programs can rely on docs/reference/json-output.md.

Method: a series is sold, bought and corrected. Every answer must fit the page's tables, and all that they name must occur.
"""

import contextlib
import datetime
import json
import pathlib
import re
import subprocess
import tempfile
from collections.abc import Iterator
from typing import Any

from manual import section
from network import expect
from ports import free_ports

SELLER, BUYER = ("--as", "lake-weather"), ("--as", "lake-ferry")
TERMS = ("--sector", "Tourism", "--price", "3.00:CNY", "--term", "30d")
TABLES = ("Errors", "buy", "renew", "fetch into a file", "fetch into a folder", "Events", "publish", "sell")
TYPES = {"string": str, "digits": str, "number": int, "boolean": bool, "list": list}
FILES = {"first.csv": "station,mm\nnorth,1\n", "second.csv": "station,mm\nnorth,2\n", "fixed.csv": "station,mm\nnorth,3\n",
         "more.csv": "station,mm\nsouth,4\n", "other.csv": "x,y\n1,2\n", "empty.csv": "",
         "people.csv": "station,mm\n" + "11010519491231002X,1\n" * 20}


def day(offset: int) -> str:
    beijing = datetime.timezone(datetime.timedelta(hours=8))
    return (datetime.datetime.now(beijing).date() + datetime.timedelta(days=offset)).isoformat()


def rows(heading: str) -> list[list[str]]:
    lines = [line for line in section("reference/json-output.md", heading).splitlines() if line.startswith("|")]
    return [[cell.strip() for cell in line.split("|")[1:-1]] for line in lines[2:]]


def quoted(cell: str) -> list[str]:
    return re.findall(r"`([^`]+)`", cell)


class Script:
    """Runs commands in a practice folder, and keeps track of what the page promises and no answer has shown yet."""

    def __init__(self, program: pathlib.Path, folder: pathlib.Path) -> None:
        self.program, self.folder = program, folder
        self.unseen = {(table, name) for table in TABLES for row in rows(table) for name in quoted(row[0])}
        self.unseen |= {(row[0], code) for row in rows("Exit codes") for code in quoted(row[2])}

    def run(self, *words: str, code: int = 0) -> str:
        done = subprocess.run([self.program, "--json", "--profile", "net", *words], cwd=self.folder, stdin=subprocess.DEVNULL,
                              capture_output=True, text=True, timeout=120, check=False)
        expect(f"{words} exits with {code}, not {done.returncode}:\n{done.stdout}{done.stderr}", done.returncode == code)
        return done.stdout

    def check(self, table: str, answer: Any) -> None:
        for names, kind, _ in rows(table):
            for name in quoted(names):
                value = answer
                for part in name.split("."):
                    value = None if value is None else value.get(part)
                if value is not None or not kind.endswith("?"):
                    fits = type(value) is TYPES[kind.rstrip("?")] and (not kind.startswith("digits") or value.isdigit())
                    expect(f"{name} of {table} has the type {kind}: {answer}", fits)
                    self.unseen.discard((table, name))

    def ask(self, table: str, *words: str, code: int = 0, **wanted: object) -> Any:
        (line,) = self.run(*words, code=code).splitlines()
        answer = json.loads(line)
        self.check(table, answer)
        expect(f"{words} answers with {wanted}: {answer}", all(answer[name] == value for name, value in wanted.items()))
        return answer

    def fails(self, code: int, reason: str, *words: str, table: str = "Errors", **wanted: object) -> None:
        answer = self.ask(table, *words, code=code, **wanted)
        expect(f"{words} fails with {reason}: {answer}", answer.get("error", answer)["code"] == reason)
        self.unseen.discard((str(code), reason))


@contextlib.contextmanager
def series_on_sale(bin_dir: str | pathlib.Path, suite: str = "standard") -> Iterator[tuple[Script, str, str]]:
    """A practice folder with FILES, and the asset and listing of a daily series that begins with first.csv."""
    with tempfile.TemporaryDirectory(prefix="sanquan-e2e-") as folder:
        script = Script(pathlib.Path(bin_dir).resolve() / "sanquan", pathlib.Path(folder))
        for name, text in FILES.items():
            (script.folder / name).write_text(text)
        try:
            script.run("practice", "--base-port", str(free_ports(6)[0]), "--console", "manual", "--suite", suite)
            sale = script.ask("sell", "sell", "first.csv", "--title", "Rain", "--updates", "daily", "--date", day(-1), *TERMS,
                              "--promise-columns", "--wait", *SELLER, on_sale=True)
            script.check("sell", sale["sales"][0])
            yield script, sale["asset"], sale["listing"]
        finally:
            script.run("practice", "stop")


def buy_series(script: Script, listing: str) -> None:
    buy = ("buy", listing, "-o", "rain/", *BUYER)
    script.fails(2, "BAD_REQUEST", *buy, "--no-such-option")
    script.fails(3, "NOT_CONFIRMED", "buy", "Rain", *buy[2:])
    script.fails(3, "PRICE_ABOVE_LIMIT", *buy, "--max-price", "2.99:CNY")
    order = script.ask("buy", *buy, "--inspect", status="DELIVERED", ordered=True, price={"currency": "CNY", "amount": "300"})["order"]
    script.check("fetch into a folder", script.ask("buy", *buy, status="SETTLED", ordered=False, order=order))


def publish_and_fetch(script: Script, asset: str) -> None:
    publish, fetch = ("publish", "--date", day(0), *SELLER, asset), ("fetch", asset, *BUYER, "-o")
    script.fails(2, "BAD_REQUEST", *publish, "empty.csv")
    script.fails(3, "COLUMNS_PROMISED", *publish, "other.csv", table="publish", outcome="refused")
    script.fails(3, "UNDECLARED_IDENTIFIERS", *publish, "people.csv", table="publish", outcome="refused")
    script.ask("publish", *publish, "second.csv", "--dry-run", outcome="not-signed")
    script.ask("publish", *publish, "second.csv", outcome="recorded", copy_stored=True)
    script.ask("publish", *publish, "second.csv", outcome="repeated", copy_stored=False)
    script.ask("fetch into a folder", *fetch, "rain/", received=1, held=2)
    script.ask("publish", *publish, "fixed.csv", "--replaces", "2", outcome="recorded")
    events = script.ask("fetch into a folder", *fetch, "rain/", received=1)["events"]
    for event in events:
        script.check("Events", event)
        expect(f"the event names its file: {event}", (script.folder / event["file"]).is_file())
    expect(f"the correction is told: {events}", {event["event"]: event["edition"] for event in events} == {"received": 3, "replaced": 2})
    script.ask("fetch into a file", *fetch, "newest.csv", edition=3)
    script.ask("publish", *publish, "more.csv", outcome="recorded")
    script.ask("publish", "publish", asset, "--no-data", "--date", day(-1), *SELLER, code=3, outcome="refused")


def json_output(bin_dir: str) -> None:
    """The answers and exit codes of sell, buy, publish, fetch and renew are those that the reference lists."""
    with series_on_sale(bin_dir) as (script, asset, listing):
        buy_series(script, listing)
        publish_and_fetch(script, asset)
        script.ask("renew", "renew", asset, *BUYER, ordered=True)
        script.ask("renew", "renew", asset, *BUYER, ordered=False)
        script.fails(3, "UNDECLARED_IDENTIFIERS", "sell", "people.csv", "--title", "People", *TERMS, *SELLER)
        script.run("practice", "stop")
        script.fails(1, "UNREACHABLE", "fetch", asset, "-o", "rain/", *BUYER, "--patience", "1s")
        expect(f"the page lists only what occurs: {sorted(script.unseen)}", not script.unseen)


CASES = [json_output]

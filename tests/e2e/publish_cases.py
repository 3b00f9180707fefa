"""`sanquan publish`, and what `sanquan serve` keeps, marks and deletes."""

import datetime
import json
import pathlib
import shutil
import subprocess

from fast_clock import HOUR, fast_clock, hours_since
from network import expect, wait_for
from ports import free_ports
from serving import Service
from trade_fixture import BUYER, SELLER, Json, Trade


class Series:
    """A series on sale, whose seller overwrites one file."""

    def __init__(self, trade: Trade, updates: str = "daily", *flags: str) -> None:
        self.trade, self.file = trade, trade.home(SELLER) / "rain.csv"
        self.file.write_text("day 1\n")
        sale = trade.sell(self.file, "--updates", updates, *flags)
        self.asset, self.listing = str(sale["asset"]), str(sale["listing"])
        self.folder = trade.home(SELLER) / "serve" / trade.id_of(SELLER)

    def publish(self, text: str, *flags: str, code: int = 0) -> Json:
        self.file.write_text(text)
        answer: Json = json.loads(self.trade.run(SELLER, "--json", "publish", self.asset, self.file, *flags, code=code).stdout)
        return answer

    def fetch(self, number: int) -> str:
        target = self.trade.home(BUYER) / f"edition-{number}.csv"
        target.unlink(missing_ok=True)
        self.trade.run(BUYER, "fetch", self.asset, "--edition", str(number), "-o", target)
        return target.read_text()

    def copy_of(self, published: Json) -> pathlib.Path:
        return self.folder / "editions" / self.asset / str(published["edition"]["content"])

    def is_marked(self) -> bool:
        return "undeliverable" in self.trade.answer(SELLER, "market", "show", self.listing)["about"]


def marks_what_is_missing(series: Series, service: Service, newest: Json) -> None:
    series.copy_of(newest).unlink()
    series.file.write_text("something else\n")
    service.stop()
    service.start()
    wait_for("the offer is marked", series.is_marked)
    [told] = service.log("undeliverable")
    expect(f"the seller is told what to do: {told}", told["next"] == f"sanquan publish {series.asset} FILE --as {SELLER}")
    again = series.publish("day 3\n")
    expect(f"the copy is put back: {again}", (again["outcome"], again["copy_stored"]) == ("repeated", True))
    wait_for("the mark is cleared", lambda: not series.is_marked())


def cleans_what_is_stopped(series: Series, stopped: Json) -> None:
    trade = series.trade
    trade.run("secrecy-authority", "edition", "stop", series.asset, "2", "--reason", "It names a person")
    trade.refused("EDITION_STOPPED", BUYER, "fetch", series.asset, "--edition", "2", "-o", "stopped.csv")
    series.publish("day 3, corrected\n", "--replaces", "3")
    cleaned = trade.answer(SELLER, "serve", "clean")
    expect(f"only the stopped edition goes: {cleaned}", [(one["edition"], one["reason"]) for one in cleaned["copies"]] == [(2, "stopped")])
    again = series.publish("day 2\n", code=3)
    expect(f"a repeat does not bring it back: {again}", again["code"] == "EDITION_STOPPED" and not series.copy_of(stopped).exists())


def publishes_from_a_server(series: Series) -> Service:
    trade, server = series.trade, series.trade.network.directory / "server"
    trade.run(SELLER, "serve", "prepare", server)
    shutil.rmtree(series.folder / "editions")
    series.file.write_text("day 4\n")

    def on_server(*words: str | pathlib.Path) -> Json:
        done = subprocess.run([trade.program, "--profile", server, "--json", *words, "--as", SELLER],
                              capture_output=True, check=False, timeout=60)
        answer: Json = json.loads(done.stdout)
        return answer

    refused = on_server("publish", series.asset, series.file)
    expect(f"a server needs the owners' leave: {refused}", refused["error"]["code"] == "DELIVERY_KEY_ONLY")
    trade.run(SELLER, "edition", "allow", series.asset, SELLER, "--server")
    edition = on_server("publish", series.asset, series.file)["edition"]
    expect("then it publishes", edition["number"] == 5)
    quiet = str(datetime.date.fromisoformat(edition["date"]) - datetime.timedelta(days=3))
    on_server("publish", series.asset, "--no-data", "--date", quiet)
    expect("and says that a day has no data", f"no data: {quiet}." in trade.run(BUYER, "edition", "list", series.asset).stdout)
    expect("and may clean", on_server("serve", "clean")["copies"] == [])
    trade.services.append(Service(trade.program, server, SELLER).__enter__())
    expect("it has old and new editions", (series.fetch(1), series.fetch(5)) == ("day 1\n", "day 4\n"))
    return trade.services[-1]


def publish_and_serve(bin_dir: str) -> None:
    """A subscriber gets every edition of an overwritten file. A missing one is marked, a stopped one is deleted, and a month is paid."""
    with fast_clock(bin_dir, hours_since("2026-11-29")) as advance, Trade(bin_dir) as trade:
        series, service = Series(trade), trade.serve("--address", f"127.0.0.1:{free_ports(1)[0]}")
        trade.run(BUYER, "buy", series.listing, "-o", "first.csv")
        # This one will be stopped. It has a period of its own, because further files for that period wait for the office.
        second, third = series.publish("day 2\n", "--date", "2026-12-10"), series.publish("day 3\n")
        again = series.publish("day 3\n")
        expect(f"a repeat adds nothing: {again}", (again["outcome"], again["edition"]["number"]) == ("repeated", 3))
        expect("each edition arrives", [series.fetch(number) for number in (1, 2, 3)] == ["day 1\n", "day 2\n", "day 3\n"])

        marks_what_is_missing(series, service, third)
        cleans_what_is_stopped(series, second)
        service.stop()
        service = publishes_from_a_server(series)

        service.stop()
        advance(31 * 24 * HOUR)
        trade.run(SELLER, "publish", series.asset, series.file, "--date", "2030-01-01")  # a block brings the ledger's time forward
        service.start()
        wait_for("the first month is released", lambda: service.log("months-released"))
        expect("the seller has a part of the price", 0 < trade.balance(SELLER) < 50_000)


def corrected_file(bin_dir: str) -> None:
    """A buyer keeps the file that it paid for after the seller has overwritten it, and gets the correction after its review."""
    with Trade(bin_dir) as trade:
        file, bought = trade.home(SELLER) / "stations.csv", trade.home(BUYER) / "stations.csv"
        file.write_text("old\n")
        sale = trade.sell(file)
        trade.serve("--address", f"127.0.0.1:{free_ports(1)[0]}")
        trade.run(BUYER, "buy", sale["listing"], "-o", bought)

        def fetched(*flags: str) -> str:
            bought.unlink()
            trade.run(BUYER, "fetch", sale["asset"], "-o", bought, *flags)
            return bought.read_text()

        file.write_text("new\n")
        expect("the sold file is kept", fetched() == "old\n")
        done = trade.run(SELLER, "publish", sale["asset"], file, "--note", "A station was missing")
        expect(f"the seller hears of its customer: {done.stderr}", "Customers with a running licence: 1." in done.stderr)
        expect("a repeat adds nothing", trade.answer(SELLER, "publish", sale["asset"], file)["outcome"] == "repeated")
        expect(f"it names the review: {done.stdout}", f"sanquan approve {sale['asset']} --as secrecy-authority" in done.stdout)
        trade.run("secrecy-authority", "approve", sale["asset"])
        expect("both editions arrive", (fetched("--edition", "2"), fetched("--edition", "1")) == ("new\n", "old\n"))
        expect("both are kept", trade.answer(SELLER, "serve", "clean")["kept"] == 2)


def dated_editions(bin_dir: str) -> None:
    """An old day never becomes the newest, a second file is remarked on, and a day can say that it has no data."""
    with Trade(bin_dir) as trade:
        # All dates are in the past, so that the day of the test plays no part. 2024-03-04 was a Monday.
        series = Series(trade, "working-days", "--date", "2024-03-04")
        trade.serve("--address", f"127.0.0.1:{free_ports(1)[0]}")
        trade.run(BUYER, "buy", series.listing, "-o", "first.csv")
        series.publish("Friday\n", "--date", "2024-03-08")
        expect("an old day is remarked on", series.publish("Tuesday\n", "--date", "2024-03-05")["older_than"] == 2)
        tried = series.publish("Tuesday again\n", "--date", "2024-03-05", "--dry-run")
        expect(f"so is a second file, before it is signed: {tried}", tried["same_period_as"] == 3)
        newest = trade.home(BUYER) / "newest.csv"
        trade.run(BUYER, "fetch", series.asset, "-o", newest)
        expect("the newest follows the date", newest.read_text() == "Friday\n")
        trade.run(SELLER, "publish", series.asset, "--no-data", "--date", "2024-03-06")
        for date, code in (("2024-03-05", "PERIOD_FILLED"), ("2024-03-09", "NO_SUCH_PERIOD")):
            said = trade.run(SELLER, "--json", "publish", series.asset, "--no-data", "--date", date, code=3).stdout
            expect(f"{date} cannot say so: {said}", json.loads(said)["code"] == code)
        trade.run(SELLER, "publish", series.asset, code=2)


CASES = [publish_and_serve, corrected_file, dated_editions]

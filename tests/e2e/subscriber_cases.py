"""What protects a subscriber whose job runs unwatched, on a production network with a fast clock."""

from __future__ import annotations

import contextlib
import datetime
import hashlib
import json
import pathlib
from collections.abc import Callable, Iterator

from epoch_cases import decide, operate
from fast_clock import HOUR, fast_clock, hours_since
from network import expect
from subscription_cases import top_level
from trade_fixture import BUYER, SELLER, Json, Trade, Word
from upgrade_cases import proposal_of, stop_and_verify, wait_for_rules

FIRST_DAY = "2025-02-03"
SALE_DAY = "2025-03-03"
MONTH = 30_000  # fen
ACTIVATION_BLOCKS = 100
TERMS = ("--sector", "Tourism", "--price", "300.00:CNY", "--term", "30d", "--promise-columns")


class DatedSeries:
    """One series, which goes on sale on SALE_DAY."""

    def __init__(self, trade: Trade, advance: Callable[[int], None]) -> None:
        self.trade, self._advance = trade, advance
        self.today = datetime.date.fromisoformat(FIRST_DAY)
        self.asset = self.listing = ""

    def go_to(self, day: str) -> None:
        """The block that this makes shows every reader the new time."""
        then, self.today = self.today, datetime.date.fromisoformat(day)
        self._advance((self.today - then).days * 24 * HOUR)
        self.trade.run("settlement-bank", "org", "issue-money", "--to", "data-exchange", "--money", "0.01:CNY",
                       "--reference", self.trade.reference())

    def write(self, name: str, text: str = "") -> str:
        (self.trade.home(SELLER) / name).write_text(text or f"gauge,rain\nfrom {name},12\n")
        return name

    def sell(self, name: str, updates: str) -> None:
        words = ("sell", self.write(name), "--updates", updates, *TERMS)
        self.asset = self.trade.answer(SELLER, *words)["asset"]
        self.trade.run("secrecy-authority", "approve", self.asset)
        self.trade.run("sector-authority", "approve", self.asset, code=None)
        self.go_to(SALE_DAY)
        self.trade.run("sector-authority", "approve", self.asset)
        self.listing = self.trade.answer(SELLER, *words)["listing"]
        self.trade.run("data-exchange", "approve", self.listing)
        self.trade.serve()

    def publish(self, name: str, *flags: str, text: str = "") -> str:
        """Its warnings."""
        return self.trade.run(SELLER, "publish", self.asset, self.write(name, text), *flags).stderr

    def publish_daily_until(self, day: str) -> None:
        while str(self.today) < day:
            self.go_to(str(self.today + datetime.timedelta(days=1)))
            self.publish(f"{self.today}.csv")

    def buy(self, buyer: str = BUYER) -> str:
        return str(self.trade.answer(buyer, "buy", self.listing, "-o", "rain/")["order"])

    def job(self) -> tuple[str, ...]:
        return ("fetch", self.asset, "-o", "rain/", "--renew-up-to", "300.00:CNY")

    def days_held(self, buyer: str = BUYER) -> list[str]:
        return sorted(name.partition("-")[2].removesuffix(".csv") for name in top_level(self.trade.home(buyer) / "rain"))

    def inbox(self, alias: str) -> dict[str, Json]:
        return {row["kind"]: row for table in self.trade.answer(alias, "waiting")["tables"] if table["name"] == "waiting"
                for row in table["rows"]}


@contextlib.contextmanager
def dated_series(bin_dir: Word, rules: int = 0) -> Iterator[DatedSeries]:
    with fast_clock(str(bin_dir), hours_since(FIRST_DAY)) as advance, Trade(bin_dir, rules=rules, kind="production") as trade:
        yield DatedSeries(trade, advance)


def days_from(first: str, count: int) -> list[str]:
    return [str(datetime.date.fromisoformat(first) + datetime.timedelta(days=day)) for day in range(count)]


def miss_and_refill(series: DatedSeries) -> None:
    series.go_to("2025-03-08")
    series.publish("2025-03-05.csv")
    series.publish("2025-03-07.csv")
    series.trade.run(SELLER, "publish", series.asset, "--no-data", "--date", "2025-03-06")
    for alias, missed, refilled in ((BUYER, "periods-missed", "periods-refilled"), (SELLER, "fill-periods", "filled-late")):
        told = {kind: row.get("about") for kind, row in series.inbox(alias).items()}
        expect(f"{alias} is told both days: {told}",
               (told.get(missed), told.get(refilled)) == ("Periods: 2025-03-04", "Periods: 2025-03-05"))
    series.publish("found.csv", "--date", "2025-03-04")
    expect("nothing is left to fill", "fill-periods" not in series.inbox(SELLER))


def renew_through_a_holiday(series: DatedSeries) -> None:
    series.go_to("2025-03-28")
    series.publish("2025-03-28.csv")
    series.go_to("2025-04-01")
    series.trade.run(BUYER, *series.job())
    series.go_to("2025-04-04")
    for day in (holiday := days_from("2025-03-29", 7)):
        series.publish(f"{day}.csv")
    series.trade.run(BUYER, *series.job())
    expect(f"the holiday leaves no gap: {series.days_held()}", set(holiday) <= set(series.days_held()))


def stop_renewing(series: DatedSeries) -> None:
    trade, before = series.trade, series.trade.balance(BUYER)
    series.go_to("2025-04-30")
    trade.refused("SERIES_OVERDUE", BUYER, *series.job())
    warning = series.publish("2025-04-04.csv", "--date", "2025-04-30")
    expect(f"the seller is warned: {warning}", "same bytes" in warning)
    trade.refused("CONTENT_REPEATS", BUYER, *series.job())
    series.publish("2025-05-01.csv", "--new-columns", text="gauge,wind\nA,3\n")
    trade.refused("PROMISE_CHANGED", BUYER, *series.job())
    expect("nothing was paid", trade.balance(BUYER) >= before)
    series.go_to("2025-05-04")
    series.publish("2025-04-29.csv", text="gauge,wind\nA,4\n")
    late = trade.run(BUYER, "fetch", series.asset, "-o", "rain/").stderr
    expect(f"a late edition comes after the end: {late}", "2025-04-29" in series.days_held() and "licence ended" in late)
    trade.run(BUYER, "renew", series.asset)
    trade.run(SELLER, "sell", "--asset", series.asset, "--updates", "irregular", "--yes")
    for office in ("secrecy-authority", "sector-authority"):
        trade.run(office, "approve", series.asset)
    series.go_to("2025-06-02")
    trade.refused("PROMISE_CHANGED", BUYER, *series.job())


def unwatched_subscription(bin_dir: str) -> None:
    """Both sides hear of missed days. A job renews through a holiday, but not after a stuck export or a changed promise."""
    with dated_series(bin_dir) as series:
        series.sell(f"{FIRST_DAY}.csv", "daily")
        series.publish(f"{SALE_DAY}.csv")
        series.buy()
        miss_and_refill(series)
        renew_through_a_holiday(series)
        stop_renewing(series)


def record_unchecked(series: DatedSeries, text: str) -> None:
    """As a seller's own program would. `publish` then only stores the file."""
    edition = {"asset": series.asset, "content": hashlib.sha256(text.encode()).hexdigest(),
               "edition": {"size": str(len(text)), "name": "broken.csv"}}
    series.trade.run(SELLER, "submit", series.write("edition.json", json.dumps([{"record_collection": edition}])))
    series.publish("broken.csv", text=text)


def monthly_reports(bin_dir: str) -> None:
    """Names give months, and a buyer compares each edition with the columns that were promised for it."""
    with dated_series(bin_dir) as series:
        trade = series.trade
        series.sell("report-202501.csv", "monthly")
        series.buy()
        expect("February's report needs no warning in March", "Warning" not in series.publish("report-202502.csv"))
        warning = series.publish("February-2025.csv", "--dry-run", text="gauge,rain\nfrom report-202501.csv,12\n")
        expect(f"both mistakes are named: {warning}", "already has edition 2" in warning and "same bytes as edition 1" in warning)
        dates = [one["date"] for one in trade.answer(SELLER, "get", f"/v1/assets/{series.asset}/editions")["editions"]]
        expect(f"the names gave the months: {dates}", dates == ["2025-01", "2025-02"])

        record_unchecked(series, "gauge,wind\nA,3\n")
        trade.join("lake-hotel", deposit="300.00:CNY")
        detail = trade.refused("NOT_AS_DESCRIBED", "lake-hotel", "buy", series.listing, "-o", "rain/")
        expect(f"a newcomer does not accept it: {detail}", "rain is missing" in detail)
        series.publish("report-202503.csv", "--new-columns", text="gauge,wind\nA,4\n")
        series.publish("fixed.csv", "--replaces", "2")
        events = trade.answer(BUYER, "fetch", series.asset, "-o", "rain/")["events"]
        broken = {one["edition"]: bool(one["checked"]["differences"]) for one in events if one["event"] == "received"}
        expect(f"a later promise neither excuses nor accuses: {broken}", broken == {2: False, 3: True, 4: False, 5: False})
        single = trade.run(BUYER, "fetch", series.asset, "--edition", "3", "-o", "one.csv").stderr
        expect(f"a single download is checked too: {single}", "rain is missing" in single)


def upgrade_to_dated_plans(bin_dir: Word, traders: Word) -> None:
    """`traders` is the folder of the program with which seller and buyers trade. Its `serve` runs throughout."""
    leaver, waiting, newcomer = "lake-cafe", "lake-hotel", "lake-school"
    with dated_series(bin_dir, rules=5) as series:
        trade = series.trade
        for buyer in (leaver, waiting, newcomer):
            trade.join(buyer, deposit="1,000.00:CNY")
        trade.program = pathlib.Path(traders).resolve() / "sanquan"
        series.sell(f"{FIRST_DAY}.csv", "daily")
        series.publish(f"{SALE_DAY}.csv")
        orders = [series.buy(), series.buy(leaver)]
        series.publish_daily_until("2025-03-05")
        trade.run(waiting, "trade", "order", "--listing", series.listing, "--price", "300.00:CNY", "--reference", "open",
                  "--deliver-by", "+1h", "--accept-by", "+2h", "--purpose", "research")
        signed = trade.order(orders[0])

        decide(trade.network, operate(trade.network, *proposal_of(6)))
        activation = trade.network.height() + ACTIVATION_BLOCKS
        while trade.network.height() <= activation:
            series.go_to(str(series.today))
        wait_for_rules(trade.network.nodes, 6)

        expect("the running order keeps its terms", trade.order(orders[0]) == signed)
        orders += [trade.answer(waiting, "buy", series.listing, "-o", "rain/", "--reference", "open")["order"], series.buy(newcomer)]
        series.publish_daily_until("2025-04-01")
        orders += [one["order"] for one in trade.answer(BUYER, *series.job())["events"] if one["event"] == "renewed"]
        orders.append(trade.answer(newcomer, "renew", series.asset)["order"])
        for buyer, days in ((leaver, days_from(SALE_DAY, 30)), (waiting, days_from("2025-03-05", 30)),
                            (BUYER, days_from(SALE_DAY, 60)), (newcomer, days_from("2025-03-05", 60))):
            series.publish_daily_until(days[-1])
            trade.run(buyer, "fetch", series.asset, "-o", "rain/")
            expect(f"{buyer} lacks {sorted(set(days) - set(series.days_held(buyer)))}", series.days_held(buyer) == days)
        series.go_to("2025-06-02")
        for order in orders:
            trade.run(SELLER, "trade", "settle-deposit", "--order", order, code=None)  # `serve` may be the quicker
        expect(f"the punctual seller earns six whole terms: {trade.balance(SELLER)}", trade.balance(SELLER) == 6 * MONTH)
        for party in (BUYER, newcomer, SELLER):  # a statement closes only if it adds up
            trade.run(party, "statement", "--currency", "CNY")
        stop_and_verify(trade.network.nodes)


def dated_plans_upgrade(bin_dir: str) -> None:
    """Version 6 serves and renews the subscriptions of version 5. Nobody loses a day or a fen."""
    upgrade_to_dated_plans(bin_dir, traders=bin_dir)


CASES = (unwatched_subscription, monthly_reports, dated_plans_upgrade)

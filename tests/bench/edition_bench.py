#!/usr/bin/env python3
"""Measures subscriptions through the command line, on a strict network with the policy. Figures are medians.

`--part followers`: the time from `publish` until every `fetch --follow` holds a small edition.
`--part editions`: `publish`, and `fetch` with nothing new, of a long series against one with a tenth of its editions.
`--part stock`: a restored service's check of all editions, and its peak memory, against a tenth of the editions.
`--part sell`: all the `sell` commands that take a folder's files to open listings, against a tenth of the files.
"""

import argparse
import concurrent.futures
import datetime
import json
import pathlib
import re
import shutil
import statistics
import sys
import time
import urllib.request
from collections.abc import Callable, Sequence
from typing import Any

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "e2e"))
from harness import note, run, table, verdict
from network import expect, wait_for
from ports import free_ports
from trade_fixture import BUYER, SELLER, TERMS, Trade, Word

COMMANDS_AT_ONCE = 4
PROGRESS_SECONDS = 10
FIRST_DAY = datetime.date(2000, 1, 1)
FOLLOWERS_GOAL_SECONDS, EDITIONS_GOAL, SELL_GOAL, STOCK_GOAL = 5, 1.5, 12, 12


def for_each(what: str, items: Sequence[Any], work: Callable[[Any], object]) -> None:
    shown = time.monotonic()
    pool = concurrent.futures.ThreadPoolExecutor(COMMANDS_AT_ONCE)
    try:
        for done, _ in enumerate(pool.map(work, items), 1):
            if done == len(items) or time.monotonic() - shown > PROGRESS_SECONDS:
                shown = time.monotonic()
                note(f"  {what}: {done} of {len(items)}")
    finally:
        pool.shutdown(cancel_futures=True)


def seconds_of(trade: Trade, alias: str, *words: Word) -> float:
    began = time.monotonic()
    trade.run(alias, *words)
    return time.monotonic() - began


class Series:
    """A daily series that is on sale with all its editions. Subscribers keep it in a folder of the same name."""

    def __init__(self, trade: Trade, name: str) -> None:
        self.trade, self.name, self.days = trade, name, 0
        sale = trade.sell(self.next_file(), "--title", name, "--updates", "daily", "--history", "all")
        self.asset, self.listing = str(sale["asset"]), str(sale["listing"])

    def next_file(self) -> str:
        day = FIRST_DAY + datetime.timedelta(days=self.days)
        self.days += 1
        file = f"{self.name}-{day}.csv"
        (self.trade.home(SELLER) / file).write_text(f"series,day,millimetres\n{self.name},{day},12\n")
        return file

    def publish(self, file: str) -> float:
        return seconds_of(self.trade, SELLER, "publish", self.asset, file)

    def subscribe(self, buyer: str) -> None:
        self.trade.run(buyer, "buy", self.listing, "-o", f"{self.name}/")

    def fetch(self) -> float:
        return seconds_of(self.trade, BUYER, "fetch", self.asset, "-o", f"{self.name}/")

    def count_held(self, buyer: str) -> int:
        return sum(1 for _ in (self.trade.home(buyer) / self.name).glob("*.csv"))


def time_followers(series: Series, followers: Sequence[str]) -> tuple[float, float]:
    """Seconds from the start of `publish` until it ends, and until the last follower holds the edition."""
    file, lacking = series.next_file(), list(followers)

    def is_everywhere() -> bool:
        while lacking and series.count_held(lacking[-1]) == series.days:
            lacking.pop()
        return not lacking

    began = time.monotonic()
    published = series.publish(file)
    wait_for(lambda: f"{lacking[-1]} holds {file}", is_everywhere, 120)
    return published, time.monotonic() - began


def measure_followers(options: argparse.Namespace) -> None:
    followers = [f"follower-{number}" for number in range(options.followers)]
    with Trade(options.bin, options.validators) as trade:
        series = Series(trade, "rain")
        trade.serve()
        for count, alias in enumerate(followers, 1):
            trade.join(alias, deposit="500.00:CNY")
            series.subscribe(alias)
            if count % 10 == 0:
                note(f"  subscribed: {count} of {len(followers)}")
        for alias in followers:
            trade.start(alias, "fetch", series.asset, "-o", f"{series.name}/", "--follow", log=trade.home(alias) / "follow.log")
        time_followers(series, followers)  # once they hold this edition, all of them have started
        published, held = zip(*(time_followers(series, followers) for _ in range(options.runs)), strict=True)
    table([f"{len(followers)} followers", "seconds", "slowest", "goal"],
          [["`publish` ends", statistics.median(published), max(published), ""],
           ["all hold the edition", statistics.median(held), max(held), verdict(statistics.median(held), FOLLOWERS_GOAL_SECONDS, True)]])


def measure_editions(options: argparse.Namespace) -> None:
    sizes = (options.editions // 10, options.editions)
    with Trade(options.bin, options.validators) as trade:
        both = [Series(trade, name) for name in ("short", "long")]
        trade.serve()
        for series, size in zip(both, sizes, strict=True):
            for_each("published", [series.next_file() for _ in range(size - 1)], series.publish)
            began = time.monotonic()
            series.subscribe(BUYER)
            note(f"  bought {size} editions in {time.monotonic() - began:.1f} s")
            expect(f"the buyer holds {size} editions", series.count_held(BUYER) == size)
        # The two series take turns, so that a slow moment of the machine hits both.
        runs = {"`fetch` with nothing new": [[series.fetch() for series in both] for _ in range(options.runs)],
                "`publish`": [[series.publish(series.next_file()) for series in both] for _ in range(options.runs)]}
    rows = []
    for name, pairs in runs.items():
        short, long = (statistics.median(times) for times in zip(*pairs, strict=True))
        rows.append([name, short * 1000, long * 1000, long / short, verdict(long / short, EDITIONS_GOAL, True)])
    table(["command", *(f"ms at {size:,} editions" for size in sizes), "ratio", "goal"], rows)


def time_stock(trade: Trade, size: int) -> tuple[float, float]:
    """Seconds until every edition is counted and hashed, and the service's peak in MB."""
    for notes in list(trade.network.directory.rglob("fingerprints")):
        shutil.rmtree(notes)
    address = f"127.0.0.1:{free_ports(1)[0]}"
    service = trade.serve("--metrics", address)
    began = time.monotonic()

    def is_checked() -> bool:
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(f"http://{address}/metrics") as answer:
            page = answer.read().decode()
        return f"stock_files {size}\n" in page and "stock_missing 0\n" in page and "timestamp_seconds 0\n" not in page

    wait_for("the stock is checked", is_checked, 600)
    seconds = time.monotonic() - began
    assert service.process
    [peak] = re.findall(r"VmHWM:\s*(\d+)", pathlib.Path(f"/proc/{service.process.pid}/status").read_text())
    service.stop()
    return seconds, int(peak) / 1024


def measure_stock(options: argparse.Namespace) -> None:
    sizes, figures = (options.editions // 10, options.editions), []
    with Trade(options.bin, options.validators) as trade:
        series = Series(trade, "rain")
        for size in sizes:
            for_each("published", [series.next_file() for _ in range(size - series.days)], series.publish)
            runs = [time_stock(trade, size) for _ in range(options.runs)]
            figures.append([statistics.median(values) for values in zip(*runs, strict=True)])
    (few, small), (many, large) = figures
    table(["the check", *(f"{size:,} editions" for size in sizes), "ratio", "goal"],
          [["seconds", few, many, many / few, verdict(many / few, STOCK_GOAL, True)], ["peak MB", small, large, large / small, ""]])


def time_sell(options: argparse.Namespace, files: int) -> float:
    """The seller's own seconds. A member's quota lets it register only some files before the offices have approved them."""
    with Trade(options.bin, options.validators) as trade:
        folder = trade.home(SELLER) / "stations"
        folder.mkdir()
        for number in range(files):
            (folder / f"station-{number:05}.csv").write_text(f"station,millimetres\n{number},12\n")
        seconds, reviewed, opened = 0.0, set[str](), set[str]()
        while len(opened) < files:
            began = time.monotonic()
            answer = json.loads(trade.run(SELLER, "--json", "sell", folder, *TERMS, code=None).stdout)
            seconds += time.monotonic() - began
            assets = {sale["asset"] for sale in answer["sales"] if "asset" in sale} - reviewed
            listings = {sale["listing"] for sale in answer["sales"] if "listing" in sale} - opened
            expect(f"`sell` makes progress: {answer['sales'][-1]}", assets or listings)
            for office, cases in (("secrecy-authority", assets), ("sector-authority", assets), ("data-exchange", listings)):
                if cases:
                    trade.run(office, "approve", *sorted(cases), "--wait")
            reviewed |= assets
            opened |= listings
            note(f"  {len(reviewed)} registered and {len(opened)} listed of {files}, after {seconds:.1f} s of `sell`")
    return seconds


def measure_sell(options: argparse.Namespace) -> None:
    sizes = (options.files // 10, options.files)
    few, many = (time_sell(options, files) for files in sizes)
    table(["command", *(f"seconds for {size:,} files" for size in sizes), "ratio", "goal"],
          [["`sell`, one run", few, many, many / few, verdict(many / few, SELL_GOAL, True)]])


def main() -> None:
    parts = {"followers": measure_followers, "editions": measure_editions, "stock": measure_stock, "sell": measure_sell}
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("bin", help="folder of the optimised programs")
    parser.add_argument("--part", choices=parts, help="default: all")
    parser.add_argument("--followers", type=int, default=100)
    parser.add_argument("--editions", type=int, default=3_650)
    parser.add_argument("--files", type=int, default=2_000)
    parser.add_argument("--runs", type=int, default=11)
    parser.add_argument("--validators", type=int, default=4)
    options = parser.parse_args()
    if min(options.followers, options.runs, options.editions // 20, options.files // 10) < 1:
        parser.error("give at least 1 follower, 1 run, 20 editions and 10 files")
    for name in [options.part] if options.part else parts:
        parts[name](options)


if __name__ == "__main__":
    run(main)

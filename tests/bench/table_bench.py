#!/usr/bin/env python3
"""Times Python's `table` over downloaded editions against `pandas.read_csv` and `concat` of the same files. Figures are medians.

`table` also asks a real node for news, hashes every file and parses the dates. pandas is only told that the codes are text.
"""

import argparse
import datetime
import os
import pathlib
import random
import statistics
import sys
import timeit

sys.path.extend(str(pathlib.Path(__file__).resolve().parents[1] / name) for name in ("e2e", "clients"))
import environment
from edition_bench import FIRST_DAY, for_each
from harness import run, table, verdict
from network import expect
from trade_fixture import BUYER, SELLER, Trade

GOAL = 1.5


def write_night(folder: pathlib.Path, night: int, rows: int) -> pathlib.Path:
    day, draw = FIRST_DAY + datetime.timedelta(days=night), random.Random(night)
    file = folder / f"rain-{day}.csv"
    file.write_text("day,station,rain_mm,gauges,sky\n" + "".join(
        f"{day},{row:06},{draw.random() * 80:.2f},{draw.randrange(9)},{draw.choice(('clear', 'cloudy'))}\n" for row in range(rows)))
    return file


def measure(options: argparse.Namespace, rows: int) -> list[object]:
    import pandas
    import sanquan

    with Trade(options.bin) as trade, sanquan.Client(trade.home(BUYER), BUYER) as buyer:
        first, *others = (write_night(trade.home(SELLER), night, rows) for night in range(options.editions))
        sale, folder = trade.sell(first, "--title", "Rain", "--updates", "daily", "--history", "all"), trade.home(BUYER) / "rain"
        for_each("published", others, lambda file: trade.run(SELLER, "publish", sale["asset"], file))
        trade.serve()
        buyer.buy(sale["listing"], to=f"{folder}/")
        files = sorted(folder.glob("*.csv"), key=lambda file: file.name.partition("-")[2])  # by date
        readers = (lambda: buyer.table("Rain", folder=folder, rows="add"),
                   lambda: pandas.concat([pandas.read_csv(file, dtype={"station": str}) for file in files], ignore_index=True))
        expect("both read all rows alike", len(files) == options.editions and readers[0]().astype({"day": str}).equals(readers[1]()))
        # They take turns, so that a slow moment of the machine hits both.
        runs = [[timeit.timeit(read, number=1) for read in readers] for _ in range(options.runs)]
    ours, theirs = map(statistics.median, zip(*runs, strict=True))
    return [rows, ours * 1000, theirs * 1000, ours / theirs, verdict(ours / theirs, GOAL, True)]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("bin", help="folder of the programs")
    parser.add_argument("--editions", type=int, default=365)
    parser.add_argument("--rows", type=int, nargs="+", default=[1_000], help="of each edition")
    parser.add_argument("--runs", type=int, default=5)
    options = parser.parse_args()
    environment.enter()
    os.environ["SANQUAN_PROGRAM"] = os.path.abspath(f"{options.bin}/sanquan")
    table(["rows per edition", "`table` ms", "pandas ms", "ratio", "goal"], [measure(options, rows) for rows in options.rows])


if __name__ == "__main__":
    run(main)

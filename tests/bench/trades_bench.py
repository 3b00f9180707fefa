#!/usr/bin/env python3
"""Measures how the time of `sanquan import trades` grows from a file to one of ten times its rows, each on a new demo network."""

import argparse
import json
import time

from harness import run, running, table, verdict

# isort: split
from import_cases import open_market, resales
from network import expect

RATIO_MAX = 12
STEPS = {"dry run": ("--dry-run",), "import": (), "import again": ()}


def measure(programs: str, count: int) -> list[float]:
    with running(programs, validators=1, flags=()) as network:
        asset = open_market(network)[0]
        file = network.directory / "sales.csv"
        with file.open("w") as stream:
            stream.write("成交时间,资产编码,卖方,买方,数量,单价,成交价,流水号,交易状态,备注\n")
            stream.writelines(f"2026/12/{1 + n % 28} 9:30,{asset},{seller},{buyer},2,0.50,1.00,{n:09},交易成功,第 {n} 笔\n"
                              for n, seller, buyer in resales(count))
            stream.write(f"合计,,,,,,{count}\n")
        times = []
        for step, flags in STEPS.items():
            began = time.monotonic()
            done = network.cli("--json", "import", "trades", str(file), "--as", "data-exchange", "--also", "X-A,X-B,X-C", *flags,
                               seconds=None)
            times.append(time.monotonic() - began)
            counts = json.loads(done.stdout)["counts"]
            expect(f"{step}: {counts}", flags or counts["done" if step == "import" else "already_done"] == count)
        return times


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("bin", help="folder of the optimised programs")
    parser.add_argument("--rows", type=int, default=20_000, help="of the smaller file")
    options = parser.parse_args()
    small, large = measure(options.bin, options.rows), measure(options.bin, 10 * options.rows)
    table(("step", f"{options.rows:,} rows, s", f"{10 * options.rows:,} rows, s", "ratio", "goal"),
          [(step, one, other, other / one, verdict(other / one, RATIO_MAX, at_most=True))
           for step, one, other in zip(STEPS, small, large, strict=True)])


if __name__ == "__main__":
    run(main)

#!/usr/bin/env python3
"""Compares the processor time of `sanquan inspect` with that of DuckDB's SUMMARIZE, on invented CSV files of 100 MB.

It then inspects 1 GB, which should take at most twelve times as long, in 200 MB. It needs `pip install duckdb`.
With --against, another release's programs take the place of DuckDB.
"""

import argparse
import json
import os
import pathlib
import statistics
import subprocess
import sys
import tempfile
from collections.abc import Callable

# DuckDB gets one thread, and the start of Python is not counted.
SUMMARIZE = """
import duckdb, sys, time
duckdb.execute("SET threads = 1; SET enable_progress_bar = false")
began = time.process_time()
duckdb.execute("SUMMARIZE SELECT * FROM read_csv(?)", [sys.argv[1]]).fetchall()
print(time.process_time() - began)
"""
BLOCK_ROWS = 50_000


def sale(n: int) -> str:
    day = f"2026-{n % 12 + 1:02}-{n % 28 + 1:02}"
    return f'{day},丽江第{n % 900}店,"Tea, grade {n % 7}",{n % 40},{n * 7919 % 100_000 / 100},{100 + n / 77_777:.6f}'


def guest(n: int) -> str:
    body = f"530102{1950 + n % 53}{n % 12 + 1:02}{n % 28 + 1:02}{n % 997:03}"
    check = "10X98765432"[sum(int(digit) * pow(2, 17 - i, 11) for i, digit in enumerate(body)) % 11]
    return f"测试{n},{body}{check},138{n * 7919 % 10**8:08},guest{n}@example.org,{n % 900},已入住，请于{n % 24}点前联系"


TABLES = {"sales": ("id,day,shop,product,count,price,longitude", sale), "guests": ("编号,姓名,身份证号,手机号,邮箱,金额,备注", guest)}


def write_table(file: pathlib.Path, header: str, row: Callable[[int], str], megabytes: int) -> int:
    """Returns the number of rows. All differ, which costs the count of repeated rows most."""
    block = "".join(f"~{n:05},{row(n)}\n" for n in range(BLOCK_ROWS)).encode()
    blocks = 0
    with file.open("wb") as stream:
        stream.write(f"{header}\n".encode())
        while stream.tell() < megabytes * 10**6:
            stream.write(block.replace(b"~", b"%d" % (100 + blocks)))
            blocks += 1
    return blocks * BLOCK_ROWS


def measure(programs: pathlib.Path, file: pathlib.Path, rows: int) -> tuple[float, float]:
    """The processor seconds and the megabytes of one inspection."""
    with subprocess.Popen([programs / "sanquan", "inspect", file, "--json"], stdout=subprocess.PIPE) as process:
        if process.stdout is None or json.load(process.stdout)["rows"] != rows:
            sys.exit(f"the inspection did not count {rows} rows")
        usage = os.wait4(process.pid, 0)[2]
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss * 1024 / 1e6


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("bin", type=pathlib.Path, help="the folder of the programs")
    parser.add_argument("--against", type=pathlib.Path, help="the folder of another release's programs")
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--large", type=int, default=1000, help="the megabytes of the large file; 0 leaves it out")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        file = pathlib.Path(folder) / "table.csv"
        for name, (header, row) in TABLES.items():
            rows = write_table(file, header, row, 100)
            ours, theirs = [], []
            for _ in range(options.runs):
                ours.append(measure(options.bin, file, rows)[0])
                theirs.append(measure(options.against, file, rows)[0] if options.against
                              else float(subprocess.check_output([sys.executable, "-c", SUMMARIZE, file])))
            median, other = statistics.median(ours), statistics.median(theirs)
            print(f"{name}, {file.stat().st_size / 1e6:.0f} MB: {median:.2f} s, {median / other:.2f} times the {other:.2f} s of",
                  options.against or "DuckDB", flush=True)
            if name == "sales" and options.large:
                rows = write_table(file, header, row, options.large)
                seconds, megabytes = sorted(measure(options.bin, file, rows) for _ in range(options.runs))[options.runs // 2]
                print(f"{name}, {options.large} MB: {seconds:.2f} s, {seconds / median:.1f} times as long, in {megabytes:.0f} MB")


if __name__ == "__main__":
    main()

"""`sanquan sell --table` with a table as an office writes it. tests/unit/import/offer_table_test.cc has the spellings."""

import os
import pty
import subprocess
from pathlib import Path

from network import expect
from sell_cases import OWNER, Market, open_market


def answered(market: Market, bin_dir: str, answers: bytes, *arguments: str) -> int:
    """Runs `sell` on a terminal, and returns its exit code."""
    ours, theirs = pty.openpty()
    try:
        os.write(ours, answers)
        command = [str(Path(bin_dir) / "sanquan"), "--profile", str(market.network.root), "sell", *arguments, "--as", OWNER]
        return subprocess.run(command, stdin=theirs, stdout=subprocess.DEVNULL, stderr=theirs, timeout=120, check=False).returncode
    finally:
        os.close(ours)
        os.close(theirs)


def sell_table(bin_dir: str) -> None:
    """A table sells files and series together. A doubt stops a person who declines, but never a script."""
    with open_market(bin_dir) as market:
        for name in ("fog.csv", "ice.csv", "tides/2026-03-01.csv", "tides/2026-03-02.csv", "waves/2026-03-01.csv"):
            market.file(name)

        def table(text: str) -> tuple[str, ...]:
            return "--table", market.file("offers.csv", text), "--sector", "Tourism"

        rows = "文件,价格,期限,次数,更新频率\ntides/2026-03-01.csv,30,1个月,,每日\nwaves/2026-03-01.csv,40,1年,-,每周\n"
        rows += "fog.csv,50,半年,1万次\n"
        for row, words in (("tides/2026-03-02.csv,30,7天,,每日", "sanquan publish"), ("ice.csv,30,7天,,偶尔", '更新频率 "偶尔"')):
            told = market.run("sell", *table(rows + row), "--as", OWNER, code=2)
            expect(f"the refusal names the row and {words}: {told}", "row 5" in told and words in told)
        sales = market.sell(*table(rows + "合计,120\n"))["sales"]
        shown = [market.run("--json", "asset", "show", sale["asset"], "--as", OWNER) for sale in sales]
        expect(f"two series and a file are registered: {shown}", ["R/P1" in one for one in shown] == [True, True, False])

        doubtful = table("file,unit price,uses,term\nice.csv,0.20,300,30 days\n")
        expect("a person may decline", answered(market, bin_dir, b"n\n", *doubtful) == 2)
        expect("a short --term is questioned too", answered(market, bin_dir, b"n\n", market.file("ice.csv"), "--sector", "Tourism",
                                                           "--price", "5.00:CNY", "--term", "6m") == 2)
        expect("or agree", answered(market, bin_dir, b"y\ny\n", *doubtful) == 0)
        told = market.run("sell", *doubtful, "--as", OWNER)
        expect(f"a script is warned: {told}", "price of one use" in told)


CASES = [sell_table]

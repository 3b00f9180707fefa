"""Sales are read as their author saw them, however the file was saved."""

import csv
import io
import json
import random
import subprocess
import zipfile
from collections.abc import Callable
from datetime import date
from pathlib import Path

from import_cases import A, B, C, imported, open_market, write_workbook
from network import Network, expect

SEEDS = 14
SALES = [(B, "1250.50", date(2026, 3, 1)), (C, "80", date(2026, 4, 15)), (B, "19.99", date(2025, 12, 2))]
DATE_FORMS: list[Callable[[date], str]] = [
    lambda day: f"{day.year}/{day.month}/{day.day} 9:30",
    lambda day: f"{day.year}年{day.month}月{day.day}日",
    lambda day: f"{day:%Y%m%d}",
    lambda day: f"{day:%d/%m/%Y}",
    lambda day: f"{day.month}/{day.day}/{day.year}",
    lambda day: f"{day:%d.%m.%Y}",
    lambda day: str((day - date(1899, 12, 30)).days),
]
WRITE_XLS = """
import datetime, json, sys, xlwt
book = xlwt.Workbook()
hidden, sheet = book.add_sheet("草稿"), book.add_sheet("成交")
hidden.visibility = 1
for row in range(2000):  # so that the texts of the sales lie beyond the first record of texts
    hidden.write(row, 0, f"草稿 {row}")
for row, cells in enumerate(json.load(sys.stdin)):
    if row:
        cells[3:] = float(cells[3]) / 10000, datetime.date.fromisoformat(cells[4])
    for column, (cell, form) in enumerate(zip(cells, ["@", "@", "@", '0.000000"万元"', "yyyy/m/d"])):
        sheet.write(row, column, cell, xlwt.easyxf(num_format_str=form))
book.save(sys.argv[1])
"""


def save_as_xls(folder: Path, assets: list[str]) -> list[Path]:
    """Writes SALES as an old workbook, and as a web page under such a name."""
    rows = [["asset", "seller", "buyer", "price", "成交日期"],
            *([asset, A, buyer, price, str(day)] for asset, (buyer, price, day) in zip(assets, SALES, strict=True))]
    book, page = folder / "book.xls", folder / "page.xls"
    # Debian's xlwt belongs to Debian's interpreter.
    subprocess.run(["/usr/bin/python3", "-c", WRITE_XLS, book], input=json.dumps(rows), text=True, check=True)
    page.write_text(f"<html><table>{''.join('<tr><td>' + '<td>'.join(row) for row in rows)}</table>", encoding="gb18030")
    return [book, page]


def save_again(file: Path, assets: list[str], seed: int) -> None:
    """Writes SALES with an encoding, a separator, a date form and title rows that the seed chooses."""
    pick = random.Random(seed).choice
    form = DATE_FORMS[seed % len(DATE_FORMS)]
    titles: list[list[list[str]]] = [[], [["成交月表"]], [["成交月表, 2026", "", ""], [], ["第一部分"]]]
    text = io.StringIO()
    csv.writer(text, delimiter=pick(",;\t|")).writerows([
        *pick(titles), ["asset", "seller", "buyer", "price", "成交日期"],
        *([asset, A, buyer, price, form(day)] for asset, (buyer, price, day) in zip(assets, SALES, strict=True))])
    file.write_bytes(text.getvalue().encode(pick(["utf-8", "utf-8-sig", "utf-16", "utf-16-le", "gb18030", "big5"])))


def edit_workbook(file: Path, old: str, new: str) -> None:
    with zipfile.ZipFile(file) as book:
        parts = {name: book.read(name).decode() for name in book.namelist()}
    with zipfile.ZipFile(file, "w") as book:
        for name, xml in parts.items():
            book.writestr(name, xml.replace(old, new))


def doubtful_prices(network: Network, assets: list[str]) -> None:
    book = network.directory / "doubtful.xlsx"
    for price, merge, cause in [(100.0, "E2:E3", "merged"), ("100元", "E2:E3", "merged"), (0.0, "D2:D3", "never calculated")]:
        write_workbook(book, [["asset", "seller", "buyer", "price"], [assets[0], A, B, price], [assets[1], A, B, price]])
        edit_workbook(book, "</sheetData>", f'</sheetData><mergeCells><mergeCell ref="{merge}"/></mergeCells>')
        edit_workbook(book, 's="0"><v>0<', 's="0"><f>F2*G2</f><v>0<')
        edit_workbook(book, "</sheets>", '</sheets><calcPr fullCalcOnLoad="1"/>')
        for file in (book, book.with_suffix(".result.csv")):
            reason = imported(network, file, "invalid invalid", code=3)[0]["reason"]
            expect(f"{file.name} is refused with the cause: {reason}", cause in reason)


def sheets_as_seen(bin_dir: Path) -> None:
    """A price with two readings is never booked, and a file that was saved again holds the same sales."""
    with Network(bin_dir, validators=1, kind="demo") as network:
        network.start()
        assets = open_market(network)
        doubtful_prices(network, assets)
        file = network.directory / "sales.csv"
        save_again(file, assets, 0)
        booked = [row["id"] for row in imported(network, file, "done " * len(SALES))]
        for seed in range(1, SEEDS):
            save_again(file, assets, seed)
            again = [row["id"] for row in imported(network, file, "already_done " * len(SALES), "--dry-run")]
            expect(f"seed {seed} gives the booked sales: {again}", again == booked)
        for old in save_as_xls(network.directory, assets):
            again = [row["id"] for row in imported(network, old, "already_done " * len(SALES), "--dry-run")]
            expect(f"{old.name} gives the booked sales: {again}", again == booked)


CASES = [sheets_as_seen]

"""An accountant closes a month, weeks after its end. All clocks jump together, and openpyxl reads the workbooks."""

import json
import pathlib
import subprocess
from datetime import UTC, date, datetime

from fast_clock import fast_clock, hours_since
from network import expect
from trade_fixture import BUYER, SELLER, Json, Trade

DAY = 86_400
TITLE = "=1+1 <b>雨量</b>"
INVOICE, CREDIT_NOTE = "26532000000012345678", "00123456"


def open_workbook(file: pathlib.Path, *typed: object) -> dict[str, list[Json]]:
    # Debian's openpyxl belongs to Debian's interpreter.
    tool = pathlib.Path(__file__).with_name("workbook_tool.py")
    sheets: dict[str, list[Json]] = json.loads(subprocess.check_output(["/usr/bin/python3", tool, file, *map(json.dumps, typed)]))
    return sheets


def columns(rows: list[Json], *headings: str) -> list[tuple[object, ...]]:
    return [tuple(row[heading] for heading in headings) for row in rows]


def sell_twice(trade: Trade) -> None:
    """Sells for 500 with 6% VAT in it, and for 1,000 with 13% on top. Then it gives 53 of the first price back."""
    (trade.home(SELLER) / "rain.csv").write_text("Monday,12 mm\n")
    trade.refused("BAD_VAT", SELLER, "sell", "rain.csv", "--vat", "6")
    sale = trade.sell("rain.csv", "--title", TITLE, "--vat", "6%", "--fee", "3%", "--tax", "informatisation-authority:600")
    trade.serve()
    first = trade.answer(BUYER, "buy", sale["listing"], "-o", "first.csv", "--reference", "0017")["order"]
    for signed in (["vat"], []):
        changed = trade.answer(SELLER, "sell", "rain.csv", "--vat", "13% extra")
        expect(f"a new rate keeps the listing: {changed}", (changed["listing"], changed["signed"]) == (sale["listing"], signed))
    dearer = trade.answer(SELLER, "sell", "rain.csv", "--price", "1,000.00:CNY")["listing"]
    trade.run("data-exchange", "approve", dearer)
    bought = trade.run(BUYER, "buy", dearer, "-o", "second.csv", "--reference", "0018")
    expect(f"a new price keeps the rate, and the buyer is told: {bought}", "plus 13% VAT" in bought.stdout + bought.stderr)
    trade.run(SELLER, "refund", first, "--money", "53.00:CNY", "--reason", "a day was missing")


def reissue_invoice(trade: Trade, month: str) -> None:
    """The tax system's list reverses the recorded invoice, replaces it by one of two lines, and has an outside customer."""
    buyer, file = trade.id_of(BUYER), trade.home(SELLER) / "issued.csv"
    file.write_text(f"发票号码,购方识别号,价税合计,发票状态\n{INVOICE},{buyer},1630,已红冲-全额\n00000002,{buyer},-1630,正常\n"
                    f"00000003,{buyer},500,正常\n00000003,{buyer},1130,正常\n00000004,X-SHOP,9,正常\n")
    for count in (2, 0):
        done = trade.answer(SELLER, "invoices", "record", "--file", file, "--months", "6")
        expect(f"the list is recorded once: {done}", (done["recorded"], done["voided"], done["outside"]) == (count, [], ["00000004"]))
    tables = {one["name"]: one["rows"] for one in trade.answer(BUYER, "invoices", "--month", month)["tables"]}
    expect(f"only the new invoice counts: {tables}", columns(tables["to_receive"], "status", "invoices")[0] == ("invoiced", ["00000003"]))
    whole, *parts = (trade.answer(SELLER, "invoices", "--month", month, "--part", part)["tables"] for part in ("1/1", "1/3", "2/3", "3/3"))
    for table, *pieces in zip(whole, *parts, strict=True):
        rows = [row for piece in pieces for row in piece["rows"]]
        expect(f"the parts hold each row once: {table} and {rows}", sorted(map(str, rows)) == sorted(map(str, table["rows"])))
    trade.refused("BAD_REQUEST", SELLER, "invoices", "record", "--file", file, "--part", "4/3")
    for signed in (["vat"], []):
        expect("an exemption is stated once", trade.answer(SELLER, "sell", "rain.csv", "--vat", "免税")["signed"] == signed)


def record_invoices(trade: Trade, month: str) -> None:
    file = trade.home(SELLER) / "invoices.xlsx"
    trade.run(SELLER, "invoices", "--month", month, "-o", file, "--lang", "zh")
    due = open_workbook(file, float(INVOICE))["应开发票"]
    expect(f"each sale has its own rate: {due}", columns(due, "增值税额", "价税合计") == [(158.3, 1630), (-3, -53)])
    expect("a rounded number is refused", "lost digits" in trade.refused("BAD_REQUEST", SELLER, "invoices", "record", "--file", file))
    open_workbook(file, INVOICE)
    for counts in ((1, 0), (0, 1)):
        done = trade.answer(SELLER, "invoices", "record", "--file", file)
        expect(f"the workbook is recorded once: {done}", (done["recorded"], done["recorded_before"]) == counts)
    for _ in range(2):
        trade.run(SELLER, "invoices", "-o", file)
    expect("only a filled-in workbook is kept", [one.name for one in file.parent.glob("invoices-*")] == ["invoices-filled-1.xlsx"])
    short = trade.run(SELLER, "invoices", "record", "0012345", "--credit-note", "--customer", BUYER)
    expect(f"a short number is questioned: {short}", "Check 0012345" in short.stderr)
    trade.run(SELLER, "invoices", "void", "0012345")
    trade.run(SELLER, "invoices", "record", CREDIT_NOTE, "--credit-note", "--customer", BUYER, "--total", "53.00:CNY")


def save_month(trade: Trade, party: str, month: str, opening: int, closing: int) -> dict[str, list[Json]]:
    saved = trade.answer(party, "month", "last", "-o", "books")
    book, page = open_workbook(trade.home(party) / saved["workbook"]), trade.home(party) / saved["page"]
    first, *lines, last = book["Statement"]
    balance = first["Balance"]
    for line in lines:
        balance += (line["Credit"] or 0) - (line["Debit"] or 0)
        expect(f"each line continues the balance: {line}", line["Balance"] == balance and line["Time"]["date"].startswith(month))
    expect(f"it leads from {first} to {last}", (first["Balance"], balance, last["Balance"]) == (opening, closing, closing))
    held, block = (json.loads(line)["fact"] for line in trade.network.cli("--json", "verify", str(page)).stdout.splitlines())
    expect(f"the page proves that balance: {held}", held["value"]["amount"] == str(100 * closing) and held["at"] == block["height"])
    expect(f"and its month: {block}", f"{datetime.fromtimestamp(int(block['time_ms']) / 1000, UTC):%Y-%m}" == month)
    expect("the title stays text", "<b>" not in page.read_text() and TITLE in (line["Title"] for line in lines))
    return book


def save_year(trade: Trade, month: str) -> None:
    """The regulator's year has the buyer's cost as its net, in every format."""
    year = month[:4]
    page = trade.home("regulator") / trade.answer("regulator", "report", "year", year)["page"]
    expect("the page says that disclosures are missing", "Nobody has made a disclosure" in page.read_text())
    trade.run(SELLER, "attest", "public-disclosure", "--of", trade.id_of(SELLER), "--set", f"year={year}",
              "--set", "revenue=100.00:CNY", "--set", "cost=1.00:CNY", "--file", "rain.csv")
    saved = trade.answer("regulator", "report", "year", year)
    book = open_workbook(trade.home("regulator") / saved["workbook"])
    for title in ("Turnover", "Months", "Sectors", "Top sellers", "Top buyers"):
        expect(f"{title}: {book[title]}", columns(book[title], "Trades", "Value", "Refunded", "Net") == [(2, 1500, 53, 1447)])
    expect("it misses none now", "Nobody has made a disclosure" not in page.read_text())
    expect("the page has four charts", (trade.home("regulator") / saved["page"]).read_text().count("<figure>") == 4)
    expect("a member hears what is hidden", any("hidden" in note for note in trade.answer(BUYER, "report", "year", year)["notes"]))
    for outside in ("2001", "2099", month):
        trade.refused("BAD_REQUEST", "regulator", "report", "year", outside)
    for reader, seen in (("regulator", "144700"), (SELLER, "144700"), (BUYER, None)):
        row = trade.answer(reader, "report", "disclosure")["tables"][0]["rows"][0]
        expect(f"both revenues: {row}", (row["amount"], row.get("ledger_net"), "hidden" in row) == ("10000", seen, not seen))
    both = trade.answer("regulator", "report", "market-day")
    expect(f"JSON keeps its tables: {both}", [one["tables"][0]["rows"][0].get("net") for one in (both, both["net"])] == [None, "144700"])
    expect("CSV has the net", "53.00,1447.00" in trade.run("regulator", "report", "market-day", "--csv").stdout)
    expect("an export says what it lacks", "--details" in trade.run(SELLER, "statement", "--csv").stderr)


def month_end(bin_dir: str) -> None:
    """A month's workbook leads from the opening to the proven closing balance, and from each sale to its invoice."""
    month = "2026-10"  # not December: a year's report knows no disclosure of the next January
    with fast_clock(bin_dir, hours_since("2026-09-27")) as advance, Trade(bin_dir) as trade:
        advance(8 * DAY)
        sell_twice(trade)
        advance(45 * DAY)
        trade.run("settlement-bank", "org", "issue-money", "--to", trade.id_of(SELLER), "--money", "7.00:CNY", "--reference", "later")
        record_invoices(trade, month)

        lines = save_month(trade, SELLER, month, 0, 1312)["Statement"][1:-1]
        expect(f"the seller's sums: {lines}", columns(lines[:2], "Gross", "Fee", "Tax", "Net") == [(500, 15, 30, 455), (1000, 30, 60, 910)])
        expect(f"each leads to its invoice: {lines}", [line["Invoices"] for line in lines] == [INVOICE, INVOICE, CREDIT_NOTE])

        book = save_month(trade, BUYER, month, 1_000_000, 998_553)
        costs = [line for line in book["Statement"][1:-1] if line["Cost"]]
        expect(f"the buyer's costs: {costs}", columns(costs, "Cost", "Order reference") == [(500, "0017"), (1000, "0018"), (-53, "0017")])
        begins, ends = (date.fromisoformat(costs[0][heading]["date"]) for heading in ("Licence from", "Licence until"))
        expect(f"the licence's dates: {costs}", (ends - begins).days == 90)
        expect(f"no invoice is missing: {book['To receive']}", columns(book["To receive"], "Status") == [("invoiced",)] * 2)
        for outside in ("2001-01", "2099-01"):
            trade.refused("BAD_REQUEST", SELLER, "month", outside)
        reissue_invoice(trade, month)
        expect("programs keep their columns", "gross" not in trade.run(SELLER, "statement", "--csv").stdout)
        save_year(trade, month)


def smaller_invoice(bin_dir: str) -> None:
    """A smaller invoice accounts for a partial refund, whichever months are shown, and no other invoice does."""
    months = ["2026-09", "2026-10"]
    with fast_clock(bin_dir, hours_since("2026-09-10")) as advance, Trade(bin_dir) as trade:
        (trade.home(SELLER) / "rain.csv").write_text("Monday,12 mm\n")
        sale = trade.sell("rain.csv", "--vat", "6%")
        trade.serve()
        order = trade.answer(BUYER, "buy", sale["listing"], "-o", "rain.csv")["order"]

        def refund(yuan: int) -> None:
            trade.run(SELLER, "refund", order, "--money", f"{yuan}.00:CNY", "--reason", "a gap", "--reference", f"r{yuan}")

        def reissue(number: int, old: int, new: int) -> None:
            buyer, file = trade.id_of(BUYER), trade.home(SELLER) / "issued.csv"
            file.write_text(f"发票号码,购方识别号,价税合计,发票状态\n{number:08},{buyer},{old},已红冲-全额\n"
                            f"{number + 1:08},{buyer},-{old},正常\n{number + 2:08},{buyer},{new},正常\n合计行,,{new},\n")
            _, again = (trade.answer(SELLER, "invoices", "record", "--file", file) for _ in range(2))
            expect(f"the list is recorded once: {again}", (again["recorded"], again["voided"]) == (0, []))

        def lacks(wanted: list[int], *period: str) -> None:
            for party, name in ((SELLER, "to_issue"), (BUYER, "to_receive")):
                rows = next(one["rows"] for one in trade.answer(party, "invoices", *period)["tables"] if one["name"] == name)
                expect(f"{wanted} are missing in {period}: {rows}", [int(row["missing"]) / 100 for row in rows] == wanted)

        refund(53)
        lacks([500, 53])
        reissue(1, 500, 447)  # the first invoice was never recorded
        lacks([0, 0])
        refund(7)
        reissue(3, 447, 440)
        lacks([0, 0])
        advance(30 * DAY)
        refund(40)
        reissue(5, 440, 440)
        lacks([0, 0, 40])
        lacks([40], "--month", months[1])
        reissue(7, 440, 400)
        lacks([0, 0, 0])
        lacks([0, 0], "--month", months[0])
        lacks([0], "--month", months[1])


CASES = [month_end, smaller_invoice]

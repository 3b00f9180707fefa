"""Trades from files: spreadsheets and JSON lines are booked in their order, and only once."""

import csv
import json
import zipfile

from network import Network, expect, wait_for

A, B, C = "X-A", "X-B", "X-C"
NAMES = {A: "甲公司", B: "乙公司（昆明）", C: "丙公司"}
DIGEST = "ab" * 32
FUNDS = 10**9


def money(amount):
    return {"currency": "CNY", "amount": str(amount)}


def send_lines(network, lines, check=True):
    text = "".join(json.dumps({"as": sender, "also": also, "operations": [{kind: fields}]}) + "\n"
                   for sender, kind, fields, *also in lines)
    done = network.cli("--json", "submit", "--jsonl", "-", "--wait", "final", stdin=text, check=check)
    return sorted(map(json.loads, done.stdout.splitlines()), key=lambda answer: answer["line"])


def open_market(network):
    """Returns three assets of A. Most of these lines need an earlier one."""
    lines = []
    for party, name in NAMES.items():
        key = json.loads(network.cli("--json", "key", "new", party).stdout)["registration"]
        lines += [("informatisation-authority", "register_organisation",
                   {"id": party, "name": {"zh": name}, "kind": "ENTERPRISE", "region": "530000", "keys": [key], "threshold": 1}),
                  ("settlement-bank", "issue_money", {"to": party, "money": money(FUNDS), "reference": party}),
                  ("data-exchange", "grant_role", {"organisation": party, "role": "EXCHANGE_MEMBER"})]
    lines += [("informatisation-authority", "register_asset", {
        "dataset": {"identifier": str(n), "catalogue": "import", "title": {"zh": f"数据集{n}"}, "publisher": A,
                    "media_type": "text/csv", "access": "PUBLIC"},
        "owners": [{"organisation": A, "basis_points": 10000}], "sector": "S01", "region": "530000", "level": "GENERAL",
        "source_class": "ENTERPRISE_DATA", "content": f"{n + 1:064x}"}, A) for n in range(3)]
    assets = [answer["receipt"]["results"][0]["subject"] for answer in send_lines(network, lines)[-3:]]
    send_lines(network, [("sector-authority", "review_grading", {"asset": asset, "level": "GENERAL", "evidence": DIGEST})
                         for asset in assets])
    for asset in assets:
        certify = [("sector-authority", "certify_asset", {"asset": asset})]
        wait_for("the notice ends", lambda certify=certify: send_lines(network, certify, check=False)[0].get("accepted"))
    return assets


def write_workbook(file, rows):
    """Texts become shared strings, floats numbers, and integers dates."""
    strings = []

    def cell(column, value):
        if isinstance(value, str):
            strings.append(f"<si><r><t>{value[:1]}</t></r><r><t>{value[1:]}</t></r><rPh><t>x</t></rPh></si>")
            return f'<c r="{column}" t="s"><v>{len(strings) - 1}</v></c>'
        return f'<c r="{column}" s="{int(isinstance(value, int))}"><v>{value:.17g}</v></c>'

    data = "".join("<row>" + "".join(cell(f"{chr(66 + i)}{n}", value) for i, value in enumerate(row)) + "</row>"
                   for n, row in enumerate(rows, 1))
    parts = {"worksheet": f"<worksheet><sheetData>{data}</sheetData></worksheet>", "sharedStrings": f"<sst>{''.join(strings)}</sst>",
             "styles": '<styleSheet><cellXfs><xf numFmtId="0"/><xf numFmtId="31"/></cellXfs></styleSheet>'}
    links = "".join(f'<Relationship Id="{name}" Type="/{name}" Target="{name}.xml"/>' for name in parts)
    with zipfile.ZipFile(file, "w") as book:
        book.writestr("xl/workbook.xml", '<workbook><sheets><sheet name="成交" r:id="worksheet"/></sheets></workbook>')
        book.writestr("xl/_rels/workbook.xml.rels", f"<Relationships>{links}</Relationships>")
        for name, xml in parts.items():
            book.writestr(f"xl/{name}.xml", xml)


def imported(network, file, statuses, *flags, code=0):
    done = network.cli("--json", "import", "trades", str(file), "--as", "data-exchange", "--also", "X-A,X-B,X-C", *flags, check=False)
    rows = json.loads(done.stdout).get("rows", [])
    expect(f"{file.name} {flags}: exit {done.returncode}\n{done.stdout[:3000]}{done.stderr}",
           done.returncode == code and [row["status"] for row in rows] == statuses.split())
    return rows


def office_file(network, asset):
    file = network.directory / "成交.csv"
    file.write_text(f"""十二月成交明细

标的;卖方;买方;成交价;日期;备注
{asset};丙公司;甲公司;1.00;2026年12月20日;=1+1
{asset};甲公司;乙公司(昆明);12,500.00;2026年12月20日
;;;;
{asset};X-B;X-C;￥19.99;2026/12/20
{asset};X-C;X-A;5;01/02/2026
合计;;;12,525.99
""", encoding="gb18030")
    columns = ("--columns", "asset=标的,price=成交价")
    imported(network, file, "", "--columns", "asset=编码", code=2)
    imported(network, file, "", *columns, "--out", str(file), code=2)
    imported(network, file, "", *columns, "--out", str(file / "nowhere.csv"), code=1)
    imported(network, file, "refused ready ready invalid skipped", *columns, "--dry-run", code=3)
    imported(network, file, "refused not_sent not_sent invalid skipped", *columns, "--strict", code=3)
    first = imported(network, file, "refused done done invalid skipped", *columns, code=3)
    result = file.with_suffix(".result.csv")
    rows = list(csv.DictReader(result.read_text(encoding="utf-8-sig").splitlines()[1:]))
    expect(f"the result file explains each row: {rows}", rows[0]["备注"] == "'=1+1" and "Owner: X-A" in rows[0]["reason"]
           and rows[1]["id"] == first[1]["id"] and "--date-order" in rows[3]["reason"] and first[3]["row"] == 8)
    imported(network, result, "held already_done already_done invalid skipped", *columns, code=3)

    book = network.directory / "sorted.xlsx"
    write_workbook(book, [["Price", "Asset", "Seller", "Buyer", "Date"], [19.99, asset, B, C, 46376], [12500.0, asset, A, B, 46376]])
    again = imported(network, book, "already_done already_done")
    expect(f"the ids are those of the first run: {again}", [row.get("id") for row in again] == [first[2]["id"], first[1]["id"]])
    book.write_bytes(book.read_bytes().replace(b">12500<", b">92500<"))
    imported(network, book, "", code=2)
    balance = network.cli("--json", "org", "balance", B, "--as", B).stdout
    expect(f"B paid once and was paid once: {balance}", f'"{FUNDS - 1_250_000 + 1_999}"' in balance)
    imported(network, file, "done already_done already_done invalid skipped", *columns, "--out-of-order", code=3)


def resales(count):
    return [(n, (A, B, C)[n % 3], (B, C, A)[n % 3]) for n in range(count)]


def long_file(network, asset):
    file = network.directory / "long.csv"
    header = "asset,seller,buyer,price,reference\n"
    file.write_text(header + "".join(f"{asset},{seller},{buyer},1,r{n}\n" for n, seller, buyer in resales(1_003)))
    imported(network, file, "ready " * 1_000 + "depends " * 3, "--dry-run")
    imported(network, file, "done " * 1_003)
    file.write_text(f"{header}{asset},{A},{B},2,r0\n")
    reason = imported(network, file, "refused", code=3)[0]["reason"]
    expect(f"an edited row shows the booked price: {reason}", "CNY 1.00" in reason)


def newest_first(network, asset):
    """C owns the asset. Each export repeats the older sales below the new ones."""
    file = network.directory / "export.csv"
    sales = [f"{asset},{C},{B},3,2026-03-09\n", f"{asset},{A},{C},2,2026-03-05\n", f"{asset},{C},{A},1,2026-03-01\n"]
    header = "asset,seller,buyer,price,deal_date\n"
    file.write_text(header + "".join(sales[1:]))
    imported(network, file, "done done")
    file.write_text(header + "".join(sales))
    imported(network, file, "done already_done already_done")
    # Releases dropped this unit, so they booked what is booked now.
    file.write_text(header.replace("price", "price_wan") + "".join(sales))
    rows = imported(network, file, "refused refused refused", "--columns", "price=price_wan", code=3)
    expect(f"no row is booked again at its true price: {rows}", all("already booked" in row["reason"] for row in rows))


def import_trades(bin_dir):
    """A file's sales are booked once and in order, however it is saved, sorted or repeated."""
    with Network(bin_dir, validators=1, kind="demo") as network:
        network.start()
        assets = open_market(network)
        office_file(network, assets[0])
        long_file(network, assets[1])
        answers = send_lines(network, [(seller, "trade_ownership", {
            "asset": assets[2], "seller": seller, "buyer": buyer, "price": money(1), "client_reference": f"line-{n}"}, buyer)
            for n, seller, buyer in resales(20)])
        heights = [int(answer["height"]) for answer in answers]
        expect(f"each resale waits for the one before: {heights}", len(heights) == 20 and heights == sorted(set(heights)))
        newest_first(network, assets[2])


CASES = [import_trades]

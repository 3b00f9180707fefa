"""The books that a running node computes, and who may read them."""

import json
import pathlib

from guarantees.play import BANK, EX, Play, cny
from journal_cases import Reader, trade
from network import Network, expect
from report_rows import check_report_rows


def table(read: Reader, target: str, who: str, *columns: str) -> list[tuple[object, ...]]:
    return [tuple(row.get(name) for name in columns) for row in read.rows(target, who)]


def check_statement(read: Reader, maker: str, supplier: str, buyer: str) -> None:
    plain, detailed = (read.rows(f"/v1/statement?limit=2{more}", buyer) for more in ("", "&details=true"))
    expect(f"details only add columns: {detailed}", all(old.items() <= new.items() for old, new in zip(plain, detailed, strict=True)))
    sold = table(read, "/v1/books/statement?limit=2", maker, "entry", "gross", "shares", "net")
    expect(f"the seller sees the parts: {sold}", sold[1] == ("licence", "10000", "5000", "5000") and sold[2][:2] == ("ownership", "1001"))
    share = read.rows("/v1/books/statement?limit=9", supplier)[2]
    expect(f"another payee sees only its own: {share}", share["gross"] == share["credit"] and "SECRET" not in str(share))
    _, _, ordered, settled, *_ = read.rows("/v1/books/statement?limit=9", buyer)
    cursor = json.loads(read.ask("/v1/books/statement?limit=2", maker).body)["next_cursor"]
    pages = [read.ask(f"/v1/books/statement?cursor={one}", maker) for one in (cursor, "_".join(cursor.split("_")[:3]), cursor + "x")]
    expect("a released cursor gives the same page", json.loads(pages[0].body)["tables"] == json.loads(pages[1].body)["tables"])
    expect("a damaged cursor is refused", pages[2].status == 400)
    later = f"/v1/books/statement?from={settled['height']}"
    expect("an order's reference is found before the period", read.rows(later, buyer)[1]["order_reference"] == ordered["reference"])
    expect("it stays hidden from the seller", "order_reference" in read.rows(later, maker)[1]["hidden"])


def check_invoice(play: Play, read: Reader, maker: str, supplier: str, buyer: str) -> None:
    items = "/v1/books/invoices?months=2&table=items"
    [sale] = [row for row in read.rows(items, maker) if row["entry"] == "licence"]
    expect(f"the usual rate holds: {sale}", (sale["vat"], sale["status"]) == ("566", "missing"))
    expect("a private share is not listed", table(read, items, maker, "issuer").count((supplier,)) == 1)
    expect("a rate can be assumed", ("assumed", "283") in table(read, f"{items}&vat=600", supplier, "vat_basis", "vat"))
    play.do(maker, "record_invoice", number="NO-77", customer=buyer, month=sale["month"], total=cny(10_000))
    month = f"/v1/books/month?month={sale['month']}"
    for target in (month, "/v1/books/invoices?months=2"):
        check_report_rows(read, target, maker)
    lines = f"{month}&table=statement&party={buyer}"
    expect("the buyer's month names the invoice", ("licence", ["NO-77"]) in table(read, lines, buyer, "entry", "invoices"))
    expect("pages of CSV join", len({read.file(f"{lines}&limit={limit}").split(b"\r\n\r\n")[1] for limit in (2, 99)}) == 1)
    for who in (buyer, supplier, EX, BANK):
        seen = b"".join(read.ask(path, who).body for path in ("/v1/records?key=invoice/", "/v1/records?key=invoice-number/", "/v1/journal"))
        expect(f"only a party sees the number: {who}", (b"NO-77" in seen) == (who == buyer))
    expect("the books are private", read.ask(f"{month}&party={maker}", buyer).status == 403)
    for wrong in ("month=2026-13", "months=25", "vat=6.0", "cursor=1_x_2", "limit=0", "table=none", "currency=ABC"):
        expect(f"{wrong} is refused", read.ask(f"/v1/books/invoices?{wrong}", maker).status == 400)


def books_routes(bin_dir: pathlib.Path) -> None:
    """Each side of a sale gets its own figures and invoices, page by page, and nobody else's."""
    with Network(bin_dir, kind="demo", validators=1) as network:
        network.start()
        play, read = Play(network), Reader(network)
        maker, supplier, buyer = play.member("maker"), play.member("supplier"), play.member("buyer", 20_000)
        play.do(maker, "set_vat", rate_basis_points=600)
        trade(play, maker, supplier, buyer)
        check_statement(read, maker, supplier, buyer)
        check_invoice(play, read, maker, supplier, buyer)
        listing = read.rows("/v1/journal?kind=listing")[0]["subject"]
        play.do(maker, "set_vat", listing=listing, rate_basis_points=1_300, not_included=True)
        vat = json.loads(read.ask(f"/v1/market/listings/{listing}", buyer).body)["about"]["vat"]
        expect(f"the listing says what a buyer bears: {vat}", (vat["included"], vat["total"]) == (False, "11300"))


CASES = [books_routes]

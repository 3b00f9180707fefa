"""An account at a bank that knows nothing of the ledger. It takes payout files, and exports statements in three layouts.

Amounts are fen, and days are texts such as "2026-11-02".
"""

from __future__ import annotations

import csv
import datetime
import decimal
import pathlib
import zipfile
from dataclasses import dataclass
from xml.sax.saxutils import escape

from network import expect

LAYOUTS = ("signed", "two-columns", "debit-credit")


def days_ago(days: int) -> datetime.date:
    """Banks count their days in Beijing time."""
    return datetime.datetime.now(datetime.timezone(datetime.timedelta(hours=8))).date() - datetime.timedelta(days)


def yuan(fen: int, form: str = "") -> str:
    return format(decimal.Decimal(fen).scaleb(-2), f"{form}.2f")


def write_workbook(file: pathlib.Path, rows: list[list[str]]) -> None:
    """Every cell is text, as in most banks' exports."""
    strings: dict[str, int] = {}
    data = "".join("<row>" + "".join(f'<c r="{chr(65 + column)}{number}" t="s"><v>{strings.setdefault(text, len(strings))}</v></c>'
                                     for column, text in enumerate(row)) + "</row>" for number, row in enumerate(rows, 1))
    parts = {"worksheet": f"<worksheet><sheetData>{data}</sheetData></worksheet>",
             "sharedStrings": "<sst>" + "".join(f"<si><t>{escape(text)}</t></si>" for text in strings) + "</sst>"}
    links = "".join(f'<Relationship Id="{name}" Type="/{name}" Target="{name}.xml"/>' for name in parts)
    with zipfile.ZipFile(file, "w", zipfile.ZIP_DEFLATED) as book:
        book.writestr("xl/workbook.xml", '<workbook><sheets><sheet name="明细" r:id="worksheet"/></sheets></workbook>')
        book.writestr("xl/_rels/workbook.xml.rels", f"<Relationships>{links}</Relationships>")
        for name, xml in parts.items():
            book.writestr(f"xl/{name}.xml", xml)


@dataclass
class Line:
    day: str
    name: str
    account: str
    amount: int
    remark: str
    balance: int = 0
    serial: str = ""
    is_reversal: bool = False

    @property
    def is_credit(self) -> bool:
        """A reversal stands in red on the side of the line that it undoes."""
        return (self.amount > 0) != self.is_reversal

    @property
    def written(self) -> int:
        return self.amount if self.is_credit else -self.amount


class SimulatedBank:
    def __init__(self, account: str, opening: int = 0) -> None:
        self.account, self.balance = account, opening
        self.day = ""
        self.lines: list[Line] = []
        self.unposted: list[Line] = []
        self.paid: set[str] = set()  # the references of payouts

    def post(self, line: Line) -> Line:
        """Books a new or a pending line today."""
        if line in self.unposted:
            self.unposted.remove(line)
        self.balance += line.amount
        line.day, line.balance, line.serial = self.day, self.balance, f"B{len(self.lines) + 1:08}"
        self.lines.append(line)
        return line

    def receive(self, name: str, account: str, fen: int, remark: str) -> Line:
        return self.post(Line(self.day, name, account, fen, remark))

    def pending(self, name: str, account: str, fen: int, remark: str) -> Line:
        """Only the layout "signed" shows it, until `post` books it."""
        self.unposted.append(Line(self.day, name, account, fen, remark))
        return self.unposted[-1]

    def charge(self, fen: int) -> Line:
        return self.receive("", "", -fen, "网银服务费")

    def interest(self, fen: int) -> Line:
        return self.receive("", "", fen, "季度结息")

    def reverse(self, line: Line) -> Line:
        return self.post(Line(self.day, line.name, line.account, -line.amount, f"冲正 {line.remark}", is_reversal=True))

    def bounce(self, line: Line) -> Line:
        return self.receive(line.name, line.account, -line.amount, f"退汇 账户已销户 {line.remark}")

    def pay(self, file: pathlib.Path) -> list[Line]:
        """Carries out a batch transfer."""
        lines = []
        with file.open(encoding="utf-8-sig", newline="") as stream:
            for _, account, name, _, _, amount, _, reference in list(csv.reader(stream))[1:]:
                expect(f"{reference} is paid only once", reference not in self.paid)
                self.paid.add(reference)
                lines.append(self.receive(name, account, -int(decimal.Decimal(amount) * 100), reference))
        return lines

    def export(self, file: pathlib.Path, layout: str = "signed", first: str = "", last: str = "") -> pathlib.Path:
        """Writes the days from `first` to `last`, as a workbook if the file's name says so."""
        last = last or self.day
        lines = [line for line in self.lines if first <= line.day <= last]
        period = f"{first or (lines[0].day if lines else last)} 至 {last}"
        table = {"signed": self._signed, "two-columns": self._two_columns, "debit-credit": self._debit_credit}[layout]
        rows = [[f"账号：{self.account}", f"查询期间：{period}"], *table(lines)]
        if file.suffix == ".xlsx":
            write_workbook(file, rows)
        else:
            with file.open("w", encoding="gb18030" if layout == "two-columns" else "utf-8", newline="") as stream:
                csv.writer(stream).writerows(rows)
        return file

    def _signed(self, lines: list[Line]) -> list[list[str]]:
        return [["交易流水号", "记账日期", "发生额", "账户余额", "对方单位", "对方账号", "附言", "交易状态"],
                *([one.serial, one.day.replace("-", ""), yuan(one.amount, "+"), yuan(one.balance) if one.serial else "",
                   one.name, one.account, one.remark, "成功" if one.serial else "处理中"] for one in (*lines, *self.unposted))]

    def _two_columns(self, lines: list[Line]) -> list[list[str]]:
        """Newest first, with totals and without numbers."""
        return [["交易日", "借方金额", "贷方金额", "余额", "收(付)方名称", "收(付)方账号", "用途"],
                *([one.day, *(yuan(one.written, ",") if one.is_credit == side else "" for side in (False, True)),
                   yuan(one.balance, ","), one.name, one.account + "\t", one.remark] for one in reversed(lines)),
                ["合计", *(yuan(sum(one.written for one in lines if one.is_credit == side), ",") for side in (False, True))]]

    def _debit_credit(self, lines: list[Line]) -> list[list[str]]:
        return [["序号", "交易日期", "借贷标志", "发生额", "余额", "对方账号", "对方户名", "摘要"],
                *([str(number), one.day.replace("-", "/"), "贷" if one.is_credit else "借", yuan(one.written), yuan(one.balance),
                   one.account, one.name, one.remark] for number, one in enumerate(lines, 1))]

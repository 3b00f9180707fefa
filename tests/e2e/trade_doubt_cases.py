"""`import trades` books nothing that a file does not mean: rows that were called off, repeats, zero prices and contradictions."""

import json
import os
import pathlib
import pty
import shlex
import shutil
import subprocess
import zipfile
from typing import Any

from approve_cases import Terminal
from import_cases import A, B, C, open_market, write_workbook
from network import Network, expect

Json = dict[str, Any]
SIGNERS = ("--also", "X-A,X-B,X-C")
HEADER = "asset,seller,buyer,price"


class Desk:
    """Imports files in which @0, @1 and @2 stand for three assets of A."""

    def __init__(self, network: Network) -> None:
        network.start()
        self.network = network
        self.assets: list[str] = open_market(network)
        self.file: pathlib.Path = network.directory / "sales.csv"

    def write(self, *lines: str) -> None:
        text = "\n".join(lines) + "\n"
        for number, asset in enumerate(self.assets):
            text = text.replace(f"@{number}", asset)
        self.file.write_text(text, newline="")

    def arguments(self, *flags: str) -> list[str]:
        return ["import", "trades", str(self.file), "--as", "data-exchange", *SIGNERS, *flags]

    def screen(self, *flags: str) -> str:
        done = self.network.cli(*self.arguments(*flags), check=False)
        return str(done.stdout + done.stderr)

    def run(self, statuses: str | None, *flags: str) -> Json:
        done = self.network.cli("--json", *self.arguments(*flags), check=False)
        answer: Json = json.loads(done.stdout)
        found = [row["status"] for row in answer.get("rows", [])]
        code = 3 if {"held", "invalid", "refused", "not_sent"} & set(found) else 0
        expect(f"{statuses} {flags}: exit {done.returncode}\n{self.file.read_bytes()[:600]!r}\n{done.stdout[:3000]}",
               done.returncode == code and (statuses is None or found == statuses.split()))
        return answer

    def warns(self, kinds: str, *lines: str, flags: tuple[str, ...] = ()) -> None:
        self.write(*lines)
        warnings = self.run(None, "--dry-run", *flags)["warnings"]
        expect(f"{lines} warns of {kinds!r}: {warnings}", [warning["kind"] for warning in warnings] == kinds.split())


def there_and_back(asset: str, price: int, there: str, back: str) -> list[str]:
    return [f"{asset},{A},{B},{price},{there}", f"{asset},{B},{A},{price},{back}"]


def called_off(desk: Desk) -> None:
    desk.write("资产编码,卖方,买方,金额,交易状态,经办人",
               f"@0,{A},{B},100,交易关闭,张", f"@0,{A},{B},100,交易成功,李", f"@1,{A},{B},400,已退款,王")
    screen = desk.screen("--dry-run")
    expect(f"the screen shows unused columns, the total and a filter:\n{screen}",
           all(words in screen for words in ("not used: 交易状态, 经办人", "passed (1): CNY 100.00", "交易状态=交易成功")))
    stopped = desk.run("held not_sent held", "--yes")
    chosen = desk.run("skipped done skipped", *shlex.split(stopped["suggested_filter"]))
    expect(f"the filter changes no reference: {chosen}", chosen["rows"][1]["reference"] == stopped["rows"][1]["reference"])
    expect(f"the totals are in minor units: {chosen}", chosen["totals"] == {"CNY": "10000"})
    desk.run("skipped already_done skipped", "--where", "交易状态!=交易关闭", "--where", "#5!=已退款")
    desk.run("refused already_done ready", "--allow", "unfinished", "--dry-run")
    desk.write("资产编码,卖方,买方,金额", f"@0,{A},{B},100")
    desk.run("held")
    expect("an unknown column is a mistake of usage", desk.network.cli(*desk.arguments("--where", "x=1"), check=False).returncode == 2)


def saved_again(desk: Desk) -> None:
    desk.write(f"{HEADER},reference", *there_and_back("@1", 5, "000101", "102"))
    desk.run("done done")
    desk.write(f"{HEADER},reference", *there_and_back("@1", 5, "101", "000102"), f"@2,{A},{B},0,103")
    rows = desk.run("held held held", "--yes")["rows"]
    expect(f"each row names its doubt: {rows}",
           "000101" in rows[0]["reason"] and [row["allow"] for row in rows] == ["repeat", "repeat", "zero-price"])
    desk.run("done done done", "--allow", "repeat,zero-price")
    desk.run("already_done already_done already_done")


def trade_doubts(bin_dir: str) -> None:
    """Refunded rows stop an import, and neither a file that was saved again nor a zero price is booked unasked."""
    with Network(bin_dir, validators=1, kind="demo") as network:
        desk = Desk(network)
        called_off(desk)
        saved_again(desk)


def odd_files(desk: Desk) -> None:
    sale, other = f"@0,{A},{B}", f"@1,{A},{B}"
    desk.warns("", f"{HEADER},数量,单价,状态,备注,手续费", f"{sale},250,100,2.5,已完成,所有权转让,3", "合计,,,250")
    desk.warns("", "asset,seller,buyer,成交价(万元),数量,单价(元/条)", f"{sale},1.25,100,125")
    desk.warns("", HEADER, f"{sale},1", "小计,,,1", f"{other},2", "小计,,,2", "總計,,,3")
    desk.warns("total", HEADER, f"{sale},1", f"{other},2", "Total,,,3.01")
    desk.warns("outlier", HEADER, f"{sale},10", f"{other},12", f"@2,{A},{B},11000")
    desk.warns("repeated_row", HEADER, f"{sale},1", f"@0,{B},{A},2", f"{sale},1")
    desk.warns("sold_again", HEADER, f"{sale},1", f"@0,{A},{C},1")
    for heading, value in (("类型", "年度訂閱"), ("kind", "Licence"), ("计费", "API calls"), ("授权期限", "1年"), ("份额", "30%")):
        desk.warns("not_ownership", f"{HEADER},{heading}", f"{sale},1,{value}")
    desk.warns("quantity", f"{HEADER},Qty,Unit Price", f"{sale},125,100,125")
    desk.warns("unit_price", f"{HEADER},数量", f"{sale},125,100")
    desk.warns("unit_price", "asset,seller,buyer,单价,总价", f"{sale},125,12500", flags=("--columns", "price=单价"))
    desk.warns("other_currency", f"{HEADER},x", f"{sale},1,美元", flags=("--currency", "CNY"))
    desk.warns("other_seller", "asset,buyer,price,x", f"@0,{B},1,甲公司")
    desk.warns("unknown_status", f"{HEADER},状态", f"{sale},1,3")
    desk.warns("other_status", f"{HEADER},交易状态,发票状态", f"{sale},1,交易成功,待处理")
    desk.run("ready", "--dry-run")
    desk.write(f"{HEADER},status,是否退款", f"{sale},1,Closed,否")
    desk.run("ready", "--dry-run", "--where", "status=Closed")
    desk.write(f"{HEADER},status,是否退款", f"{sale},1,Closed,是")
    desk.run("held", "--dry-run", "--where", "status=Closed")
    desk.write(f"{HEADER},total", f"{sale},1,5")
    advice = desk.screen("--dry-run")
    expect(f"rival prices end in a ready option: {advice}", "--columns 'price=total'" in advice)
    expect("the named price is booked", desk.run("ready", "--dry-run", "--columns", "price=total")["totals"] == {"CNY": "500"})
    desk.warns("no_rows", f"{HEADER},x", f"{sale},1,a", flags=("--where", "x=b"))
    for reference in ("1-Mar", "202612011234567000", "102"):
        desk.warns("damaged_reference", f"{HEADER},reference", f"{sale},1,000101", f"{other},1,{reference}")
    desk.write(HEADER, f"{sale},about 1250.50")
    expect("a vague price is called so", "exact price" in desk.run("invalid")["rows"][0]["reason"])


def hidden_rows(desk: Desk) -> None:
    text_file, desk.file = desk.file, desk.file.with_suffix(".xlsx")
    write_workbook(desk.file, [HEADER.split(","), [desk.assets[0], A, B, 1.0]])
    with zipfile.ZipFile(desk.file) as book:
        parts = {name: book.read(name) for name in book.namelist()}
    with zipfile.ZipFile(desk.file, "w") as book:
        for name, xml in parts.items():
            book.writestr(name, xml.replace(b"</row><row>", b'</row><row hidden="1">'))
    warnings = desk.run("ready", "--dry-run")["warnings"]
    expect(f"a hidden row is named: {warnings}", [(one["kind"], one["rows"]) for one in warnings] == [("hidden_row", [2])])
    desk.file = text_file


def other_references(desk: Desk) -> None:
    """The first run of each pair books what an earlier release did."""
    desk.write(f"{HEADER},reference", *there_and_back("@0", 1, "R-1_x000D_", "合同_x000D_ 2"))
    desk.run("done done")
    desk.write(f"{HEADER},reference", *there_and_back("@0", 1, "R-1", '"合同\r\n2"'))
    desk.run("already_done already_done")
    text_file, desk.file = desk.file, desk.file.with_suffix(".xlsx")
    write_workbook(desk.file, [[*HEADER.split(","), "reference"], [desk.assets[0], A, B, 1.0, "R-1_x000D_"]])
    desk.run("already_done")
    desk.file = text_file

    desk.write(f"{HEADER},訂單號,成交日", *there_and_back("@0", 2, "D-1,2026-12-01", "D-2,2026-12-02"))
    desk.run("done done", "--columns", "reference=,date=")
    answer = desk.run("already_done already_done")
    expect(f"the guesses are shown back: {answer}", answer["columns"]["guessed"] == ["reference", "date"])
    desk.run("held held", "--columns", "reference=訂單號")

    desk.write(f"{HEADER},訂單號", *there_and_back("@0", 3, "E-1", "E-2"))
    desk.run("done done")
    desk.run("held held", "--columns", "reference=")
    desk.write(f"{HEADER},訂單號", *there_and_back("@0", 4, "F", "F"))
    expect("a guess that does not fit is only suggested", "reference=" in desk.run("done done")["columns"]["suggestion"])

    desk.write(f"{HEADER},reference,状态", *there_and_back("@0", 5, "G,交易关闭", "H,交易关闭"),
               *there_and_back("@0", 5, "G,成功", "H,成功"))
    desk.run("skipped skipped done done", "--where", "状态=成功")
    desk.warns("booked_unfinished", f"{HEADER},reference,状态", f"@0,{A},{B},5,G,已退款")


def questions(desk: Desk) -> None:
    desk.write(f"{HEADER},reference", *there_and_back("@1", 7, "007", "008"))
    desk.run("done done")
    desk.write(f"{HEADER},reference", f"@1,{A},{B},7,7", f"@2,{A},{B},0,9")
    master, slave = pty.openpty()
    command = [str(desk.network.bin_dir / "sanquan"), "--profile", str(desk.network.root), *desk.arguments()]
    with subprocess.Popen(command, stdin=slave, stdout=slave, stderr=slave) as process:
        os.close(slave)
        try:
            terminal = Terminal(master)
            expect("the question names the booked sale", "007" in terminal.after("as new sales?", "n"))
            terminal.after("for nothing?", "y")
            expect("the total comes before the last question", "passed (1): CNY 0.00" in terminal.after("Sign and send", "y"))
            terminal.after("Results:")
            process.wait(timeout=30)
        finally:
            os.close(master)
    desk.run("held already_done")


def restored_ledger(desk: Desk) -> None:
    network, node = desk.network, desk.network.nodes[0]
    backup = network.directory / "backup"
    node.stop()
    shutil.copytree(node.data, backup)
    network.start()
    desk.write(f"{HEADER},reference", f"@1,{A},{C},8,lost")
    desk.run("done")
    node.stop()
    shutil.rmtree(node.data)
    shutil.copytree(backup, node.data)
    network.start()
    for file, status, flags in ((desk.file, "ready", ["--dry-run"]), (desk.file.with_suffix(".result.csv"), "done", [])):
        desk.file = file
        warnings = desk.run(status, *flags)["warnings"]
        expect(f"the result file is not believed: {warnings}", [warning["kind"] for warning in warnings] == ["not_on_ledger"])


def trade_oddities(bin_dir: str) -> None:
    """Odd files get their warnings, earlier references stay recognised, and a result file does not outrank the ledger."""
    with Network(bin_dir, validators=1, kind="demo") as network:
        desk = Desk(network)
        odd_files(desk)
        hidden_rows(desk)
        other_references(desk)
        questions(desk)
        restored_ledger(desk)


CASES = [trade_doubts, trade_oddities]

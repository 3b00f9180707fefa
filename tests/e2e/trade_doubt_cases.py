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


class Importer:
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


def called_off(importer: Importer) -> None:
    importer.write("资产编码,卖方,买方,金额,交易状态,经办人",
               f"@0,{A},{B},100,交易关闭,张", f"@0,{A},{B},100,交易成功,李", f"@1,{A},{B},400,已退款,王")
    screen = importer.screen("--dry-run")
    expect(f"the screen shows unused columns, the total and a filter:\n{screen}",
           all(words in screen for words in ("not used: 交易状态, 经办人", "passed (1): CNY 100.00", "交易状态=交易成功")))
    stopped = importer.run("held not_sent held", "--yes")
    chosen = importer.run("skipped done skipped", *shlex.split(stopped["suggested_filter"]))
    expect(f"the filter changes no reference: {chosen}", chosen["rows"][1]["reference"] == stopped["rows"][1]["reference"])
    expect(f"the totals are in minor units: {chosen}", chosen["totals"] == {"CNY": "10000"})
    importer.run("skipped already_done skipped", "--where", "交易状态!=交易关闭", "--where", "#5!=已退款")
    importer.run("refused already_done ready", "--allow", "unfinished", "--dry-run")
    importer.write("资产编码,卖方,买方,金额", f"@0,{A},{B},100")
    importer.run("held")
    expect("an unknown column is a mistake of usage",
           importer.network.cli(*importer.arguments("--where", "x=1"), check=False).returncode == 2)


def saved_again(importer: Importer) -> None:
    importer.write(f"{HEADER},reference", *there_and_back("@1", 5, "000101", "102"))
    importer.run("done done")
    importer.write(f"{HEADER},reference", *there_and_back("@1", 5, "101", "000102"), f"@2,{A},{B},0,103")
    rows = importer.run("held held held", "--yes")["rows"]
    expect(f"each row names its doubt: {rows}",
           "000101" in rows[0]["reason"] and [row["allow"] for row in rows] == ["repeat", "repeat", "zero-price"])
    importer.run("done done done", "--allow", "repeat,zero-price")
    importer.run("already_done already_done already_done")


def trade_doubts(bin_dir: str) -> None:
    """Refunded rows stop an import, and neither a file that was saved again nor a zero price is booked unasked."""
    with Network(bin_dir, validators=1, kind="demo") as network:
        importer = Importer(network)
        called_off(importer)
        saved_again(importer)


def odd_files(importer: Importer) -> None:
    sale, other = f"@0,{A},{B}", f"@1,{A},{B}"
    importer.warns("", f"{HEADER},数量,单价,状态,备注,手续费", f"{sale},250,100,2.5,已完成,所有权转让,3", "合计,,,250")
    importer.warns("", "asset,seller,buyer,成交价(万元),数量,单价(元/条)", f"{sale},1.25,100,125")
    importer.warns("", HEADER, f"{sale},1", "小计,,,1", f"{other},2", "小计,,,2", "總計,,,3")
    importer.warns("total", HEADER, f"{sale},1", f"{other},2", "Total,,,3.01")
    importer.warns("outlier", HEADER, f"{sale},10", f"{other},12", f"@2,{A},{B},11000")
    importer.warns("repeated_row", HEADER, f"{sale},1", f"@0,{B},{A},2", f"{sale},1")
    importer.warns("sold_again", HEADER, f"{sale},1", f"@0,{A},{C},1")
    for heading, value in (("类型", "年度訂閱"), ("kind", "Licence"), ("计费", "API calls"), ("授权期限", "1年"), ("份额", "30%")):
        importer.warns("not_ownership", f"{HEADER},{heading}", f"{sale},1,{value}")
    importer.warns("quantity", f"{HEADER},Qty,Unit Price", f"{sale},125,100,125")
    importer.warns("unit_price", f"{HEADER},数量", f"{sale},125,100")
    importer.warns("unit_price", "asset,seller,buyer,单价,总价", f"{sale},125,12500", flags=("--columns", "price=单价"))
    importer.warns("other_currency", f"{HEADER},x", f"{sale},1,美元", flags=("--currency", "CNY"))
    importer.warns("other_seller", "asset,buyer,price,x", f"@0,{B},1,甲公司")
    importer.warns("unknown_status", f"{HEADER},状态", f"{sale},1,3")
    importer.warns("other_status", f"{HEADER},交易状态,发票状态", f"{sale},1,交易成功,待处理")
    importer.run("ready", "--dry-run")
    importer.write(f"{HEADER},status,是否退款", f"{sale},1,Closed,否")
    importer.run("ready", "--dry-run", "--where", "status=Closed")
    importer.write(f"{HEADER},status,是否退款", f"{sale},1,Closed,是")
    importer.run("held", "--dry-run", "--where", "status=Closed")
    importer.write(f"{HEADER},total", f"{sale},1,5")
    advice = importer.screen("--dry-run")
    expect(f"rival prices end in a ready option: {advice}", "--columns 'price=total'" in advice)
    expect("the named price is booked", importer.run("ready", "--dry-run", "--columns", "price=total")["totals"] == {"CNY": "500"})
    importer.warns("no_rows", f"{HEADER},x", f"{sale},1,a", flags=("--where", "x=b"))
    for reference in ("1-Mar", "202612011234567000", "102"):
        importer.warns("damaged_reference", f"{HEADER},reference", f"{sale},1,000101", f"{other},1,{reference}")
    importer.write(HEADER, f"{sale},about 1250.50")
    expect("a vague price is called so", "exact price" in importer.run("invalid")["rows"][0]["reason"])


def hidden_rows(importer: Importer) -> None:
    text_file, importer.file = importer.file, importer.file.with_suffix(".xlsx")
    write_workbook(importer.file, [HEADER.split(","), [importer.assets[0], A, B, 1.0]])
    with zipfile.ZipFile(importer.file) as book:
        parts = {name: book.read(name) for name in book.namelist()}
    with zipfile.ZipFile(importer.file, "w") as book:
        for name, xml in parts.items():
            book.writestr(name, xml.replace(b"</row><row>", b'</row><row hidden="1">'))
    warnings = importer.run("ready", "--dry-run")["warnings"]
    expect(f"a hidden row is named: {warnings}", [(one["kind"], one["rows"]) for one in warnings] == [("hidden_row", [2])])
    importer.file = text_file


def other_references(importer: Importer) -> None:
    """The first run of each pair books what an earlier release did."""
    importer.write(f"{HEADER},reference", *there_and_back("@0", 1, "R-1_x000D_", "合同_x000D_ 2"))
    importer.run("done done")
    importer.write(f"{HEADER},reference", *there_and_back("@0", 1, "R-1", '"合同\r\n2"'))
    importer.run("already_done already_done")
    text_file, importer.file = importer.file, importer.file.with_suffix(".xlsx")
    write_workbook(importer.file, [[*HEADER.split(","), "reference"], [importer.assets[0], A, B, 1.0, "R-1_x000D_"]])
    importer.run("already_done")
    importer.file = text_file

    importer.write(f"{HEADER},訂單號,成交日", *there_and_back("@0", 2, "D-1,2026-12-01", "D-2,2026-12-02"))
    importer.run("done done", "--columns", "reference=,date=")
    answer = importer.run("already_done already_done")
    expect(f"the guesses are shown back: {answer}", answer["columns"]["guessed"] == ["reference", "date"])
    importer.run("held held", "--columns", "reference=訂單號")

    importer.write(f"{HEADER},訂單號", *there_and_back("@0", 3, "E-1", "E-2"))
    importer.run("done done")
    importer.run("held held", "--columns", "reference=")
    importer.write(f"{HEADER},訂單號", *there_and_back("@0", 4, "F", "F"))
    expect("a guess that does not fit is only suggested", "reference=" in importer.run("done done")["columns"]["suggestion"])

    importer.write(f"{HEADER},reference,状态", *there_and_back("@0", 5, "G,交易关闭", "H,交易关闭"),
               *there_and_back("@0", 5, "G,成功", "H,成功"))
    importer.run("skipped skipped done done", "--where", "状态=成功")
    importer.warns("booked_unfinished", f"{HEADER},reference,状态", f"@0,{A},{B},5,G,已退款")


def questions(importer: Importer) -> None:
    importer.write(f"{HEADER},reference", *there_and_back("@1", 7, "007", "008"))
    importer.run("done done")
    importer.write(f"{HEADER},reference", f"@1,{A},{B},7,7", f"@2,{A},{B},0,9")
    master, slave = pty.openpty()
    command = [str(importer.network.bin_dir / "sanquan"), "--profile", str(importer.network.root), *importer.arguments()]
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
    importer.run("held already_done")


def restored_ledger(importer: Importer) -> None:
    network, node = importer.network, importer.network.nodes[0]
    backup = network.directory / "backup"
    node.stop()
    shutil.copytree(node.data, backup)
    network.start()
    importer.write(f"{HEADER},reference", f"@1,{A},{C},8,lost")
    importer.run("done")
    node.stop()
    shutil.rmtree(node.data)
    shutil.copytree(backup, node.data)
    network.start()
    for file, status, flags in ((importer.file, "ready", ["--dry-run"]), (importer.file.with_suffix(".result.csv"), "done", [])):
        importer.file = file
        warnings = importer.run(status, *flags)["warnings"]
        expect(f"the result file is not believed: {warnings}", [warning["kind"] for warning in warnings] == ["not_on_ledger"])


def trade_oddities(bin_dir: str) -> None:
    """Odd files get their warnings, earlier references stay recognised, and a result file does not outrank the ledger."""
    with Network(bin_dir, validators=1, kind="demo") as network:
        importer = Importer(network)
        odd_files(importer)
        hidden_rows(importer)
        other_references(importer)
        questions(importer)
        restored_ledger(importer)


CASES = [trade_doubts, trade_oddities]

"""A bureau without a server provides its whole inventory on a strict production network. Each party has only its own key.

Nobody types an id. All clocks jump over the notice period. SANQUAN_INVENTORY may name another CSV file with the same headings.
"""

import csv
import json
import os
import pathlib
import subprocess
from collections.abc import Callable

from fast_clock import fast_clock
from network import expect
from portal_fixture import HOST, running_portal
from ports import free_ports
from trade_fixture import BUYER, SELLER, Trade

DAY = 86_400
BUREAU, OFFICE = "tourism-bureau", "transport-bureau"
OPEN, ON_APPLICATION, CLOSED = "无条件开放", "有条件开放", "不予开放"
TITLE, OPENING = "数据资源名称", "开放属性"
SCREEN_LINES = 24
INVENTORY = """数据集ID,数据资源提供部门,数据资源名称,开放属性,开放条件
WL-1,湖区文旅局,景区名录,无条件开放,无条件开放
WL-2,湖区文旅局,星级饭店,有条件开放,仅限科研用途
WL-3,湖区文旅局,博物馆名录,无条件开放,无条件开放
WL-4,湖区文旅局,导游执业统计,不予开放,
"""

Row = dict[str, str]


class Story:
    def __init__(self, trade: Trade, advance: Callable[[int], None]) -> None:
        self.trade, self.advance = trade, advance
        other = os.environ.get("SANQUAN_INVENTORY")
        self.rows = list(csv.DictReader((pathlib.Path(other).read_text("utf-8") if other else INVENTORY).splitlines(keepends=True)))

    def first(self, opening: str) -> Row:
        return next(row for row in self.rows if row[OPENING] == opening)

    def says(self, wanted: str, alias: str, *words: str, code: int = 0, stdin: str = "") -> str:
        done = self.trade.run(alias, *words, code=code, stdin=stdin)
        expect(f"{words} says {wanted!r}:\n{done.stdout}{done.stderr}", wanted in done.stdout + done.stderr)
        return done.stdout

    def gets(self, alias: str, row: Row) -> bool:
        file = self.trade.home(alias) / f"{self.trade.reference()}.csv"
        self.trade.run(alias, "fetch", row[TITLE], "-o", file, code=None)
        return file.exists() and file.read_bytes() == (self.trade.home(BUREAU) / row["文件"]).read_bytes()

    def pass_days(self, days: int) -> None:
        """A deposit makes a block, which brings the ledger's time forward."""
        self.advance(days * DAY)
        self.trade.run("settlement-bank", "org", "issue-money", "--to", HOST, "--money", "1.00:CNY", "--reference", self.trade.reference())

    def import_inventory(self) -> None:
        home = self.trade.home(BUREAU)
        for number, row in enumerate(self.rows):
            row.update({"文件": f"表{number}.csv", "共享对象": OFFICE if row[OPENING] == CLOSED else ""})
            (home / row["文件"]).write_text(f"entry,visitors\n{number},{7 * number}\n")
        with (home / "inventory.csv").open("w", encoding="utf-8", newline="") as file:
            table = csv.DictWriter(file, list(self.rows[0]))
            table.writeheader()
            table.writerows(self.rows)
        self.says(f"{len(self.rows)} registered", "informatisation-authority", "import", "catalogue", str(home / "inventory.csv"),
                  "--catalogue", "tourism", "--owner", BUREAU, "--sector", "Tourism")

    def provide(self) -> None:
        said = self.trade.run(BUREAU, "provide", "--table", "inventory.csv", "--host", HOST, "--yes",
                              "--terms-of-use", "https://creativecommons.org/licenses/by/4.0/").stdout
        expect(f"provide prints one screen:\n{said}", len(said.splitlines()) <= SCREEN_LINES)

    def approve_table(self, office: str) -> None:
        words = ("approve", "--all", "--from", BUREAU)
        self.says("Nothing was signed", office, *words)
        said = self.says(f"Approved: {len(self.rows)} of {len(self.rows)}", office, *words, stdin="y\n")
        expect(f"approve prints one screen:\n{said}", len(said.splitlines()) <= SCREEN_LINES)

    def open_inventory(self) -> None:
        self.provide()
        self.says("Not yet ripe", "sector-authority", "approve")
        self.pass_days(45)
        self.approve_table("sector-authority")
        self.provide()
        self.approve_table("secrecy-authority")
        self.pass_days(1)
        expect("nothing is delivered before the authority agrees", not self.gets(BUYER, self.first(OPEN)))
        self.approve_table("sector-authority")

    def read_as_visitor(self, portal: str) -> None:
        environment = {**os.environ, "no_proxy": "127.0.0.1"}
        export = subprocess.check_output([self.trade.program, "export", "catalogue", "--portal", portal], cwd=self.trade.home("visitor"))
        expect("the export leads to the portal", f"{portal}/open/".encode() in export)
        # Debian's pandas belongs to Debian's interpreter.
        tool = pathlib.Path(__file__).with_name("read_open_tables.py")
        read = json.loads(subprocess.check_output(["/usr/bin/python3", "-I", tool], input=export, env=environment))
        expect(f"exactly the open tables: {read}", read == [[i, 7 * i] for i, row in enumerate(self.rows) if row[OPENING] == OPEN])

    def apply(self) -> None:
        row = self.first(ON_APPLICATION)
        title = row[TITLE]
        words = ("apply", title, "--purpose", "research", "--reason", "A study of occupancy")
        self.says(row["开放条件"][:4], BUYER, "apply", title)
        self.says("--reason", BUYER, *words[:4], code=2)
        self.says("needs no application", BUYER, "apply", self.first(OPEN)[TITLE], *words[2:])
        for alias in (BUYER, BUYER, SELLER):
            self.says("answer due", alias, *words)
        expect("an application alone gives no file", not self.gets(BUYER, row))
        self.says("2 applications wait", BUREAU, "approve", title, "--yes", code=2)
        self.says("Refused", BUREAU, "approve", title, "--from", SELLER, "--refuse", "--reason", "Name the study", "--yes")
        self.says("Name the study", SELLER, *words, code=3)
        self.pass_days(30)
        self.says("overdue", BUYER, "apply", title)
        self.says("A study of occupancy", BUREAU, "approve", stdin="y\n")
        self.says("sanquan fetch", BUYER, *words, "--wait")
        expect("only the approved applicant gets the file", self.gets(BUYER, row) and not self.gets(SELLER, row))
        self.says("answer due", SELLER, *words, "--again")
        self.says("withdrawn", SELLER, "apply", title, "--withdraw")
        self.says("No case waits", BUREAU, "approve")
        self.trade.run(BUREAU, "provide", "--withdraw", title, "--party", BUYER, "--yes")
        expect("withdrawn access gives no file", not self.gets(BUYER, row))

    def refuse_wider_opening(self) -> None:
        row = self.first(CLOSED)
        self.trade.run(BUREAU, "provide", row["文件"], "--on-application", "--conditions", "Any purpose", "--yes")
        self.says("Any purpose", "sector-authority", "approve", stdin="n For offices only\n")
        self.says("For offices only", BUREAU, "provide", row["文件"], code=3)


def public_story(bin_dir: str) -> None:
    """An inventory goes through all three kinds of opening, and a visitor reads every open table from the DCAT export alone."""
    with fast_clock(bin_dir, 80 * 24) as advance, Trade(bin_dir, kind="production") as trade:
        story = Story(trade, advance)
        for alias in (BUREAU, OFFICE):
            trade.join(alias, kind="GOVERNMENT_BODY")
        [port] = free_ports(1)
        portal = f"http://127.0.0.1:{port}"
        trade.serve("--host", alias=HOST)
        with running_portal(trade, 'private_services = ["127.0.0.1"]', trial_port=port):
            story.import_inventory()
            story.open_inventory()
            story.read_as_visitor(portal)
        expect("only the named office gets shared data",
               story.gets(OFFICE, story.first(CLOSED)) and not story.gets(BUYER, story.first(CLOSED)))
        story.apply()
        story.refuse_wider_opening()


CASES = [public_story]

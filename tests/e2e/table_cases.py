"""A subscriber's datapackage.json lists exactly the seller's rows, whatever the nightly job repeats or corrects."""

import csv
import json
import subprocess

from buy_cases import printed_command
from network import expect
from trade_fixture import BUYER, SELLER, Json, Trade

SCHEMA = {"fields": [{"name": "code", "type": "string"}, {"name": "rain", "type": "number"}]}


class Nights:
    """A daily series whose editions add rows. Each file has one row, which the test knows by its code."""

    def __init__(self, trade: Trade) -> None:
        self.trade, self.folder = trade, trade.home(BUYER) / "rain"
        (trade.home(SELLER) / "schema.json").write_text(json.dumps(SCHEMA))
        sale = trade.sell(self.write("1"), "--updates", "daily", "--history", "all", "--date", "2020-01-01",
                          "--rows", "add", "--schema", "schema.json")
        self.asset: str = sale["asset"]
        trade.serve()
        trade.run(BUYER, "buy", sale["listing"], "-o", "rain/")

    def write(self, code: str, name: str = "rain.csv") -> str:
        (self.trade.home(SELLER) / name).write_text(f"code,rain\n{code},5\n")
        return name

    def job(self, day: int, code: str, *flags: str) -> tuple[str, ...]:
        return ("publish", self.asset, self.write(code), "--date", f"2020-01-{day:02}", *flags)

    def publish(self, day: int, code: str, *flags: str) -> Json:
        return self.trade.answer(SELLER, *self.job(day, code, *flags))

    def expect_codes(self, wanted: str, *flags: str) -> None:
        fetched = self.trade.answer(BUYER, "fetch", self.asset, "-o", "rain/", *flags)
        resources = json.loads((self.trade.home(BUYER) / fetched["package"]).read_text())["resources"]
        codes = [row["code"] for one in resources for row in csv.DictReader((self.folder / one["path"]).read_text().splitlines())]
        expect(f"the table has {wanted}, not {codes}", codes == wanted.split())
        expect(f"codes stay text: {resources}", all(one["schema"]["fields"][0]["type"] == "string" for one in resources))


def repeat_and_correct(nights: Nights) -> None:
    nights.expect_codes("1")
    nights.publish(3, "3")
    expect("a leading zero is not a new type", nights.publish(2, "002")["warnings"] == [])
    expect("the same bytes add nothing", nights.publish(2, "002")["outcome"] == "repeated")
    nights.expect_codes("1 002 3")
    expect("other bytes correct the night", nights.publish(2, "22", "--schema", "schema.json")["edition"]["replaces"] == 3)
    stale = nights.trade.run(SELLER, *nights.job(2, "002")).stdout
    expect(f"a stale job does not undo that: {stale}", "--replaces 4" in stale)
    doubt = nights.trade.refused("BAD_REQUEST", SELLER, "publish", nights.asset, nights.write("9", "south-2020-01-02.csv"))
    expect(f"another name may be another part: {doubt}", "--replaces 4" in doubt)
    nights.expect_codes("1 002 3", "--package-only")
    nights.expect_codes("1 22 3")


def replace_and_withdraw(nights: Nights) -> None:
    trade = nights.trade
    note = nights.publish(4, "4", "--rows", "replace", "--note", "Rebuilt")["edition"]["note"]
    expect(f"the note ends with the statement: {note}", note == "Rebuilt [replaces the table]")
    nights.expect_codes("4")
    nights.publish(5, "5")
    nights.expect_codes("4 5")
    trade.run(SELLER, *printed_command(trade.refused("BAD_REQUEST", SELLER, *nights.job(4, "4", "--rows", "add")), 0)[:-2])
    nights.expect_codes("1 22 3 5")
    nights.publish(4, "4", "--rows", "add", "--replaces", "5")
    nights.expect_codes("1 22 3 4 5")


def mistakes(nights: Nights) -> None:
    trade, package = nights.trade, nights.folder / "datapackage.json"
    trade.refused("BAD_REQUEST", SELLER, *nights.job(6, "6", "--rows", "all"))
    trade.refused("BAD_REQUEST", SELLER, *nights.job(6, "6,wet\n7", "--schema", "schema.json"))
    package.write_text("{}")
    warning = trade.run(BUYER, "fetch", nights.asset, "-o", "rain/").stderr
    expect(f"the buyer's own package stays: {warning}", package.read_text() == "{}" and "your own file" in warning)
    package.unlink()
    (nights.folder / "000001-rain.csv").unlink()
    nights.expect_codes("22 3 4 5")
    checked = trade.run(BUYER, "--json", "fetch", nights.asset, *(f"--check={file}" for file in nights.folder.glob("*.csv"))).stdout
    expect(f"each file is as described: {checked}",
           [json.loads(line)["checked"]["differences"] for line in checked.splitlines()] == [[]] * 4)


def files_of_other_programs(trade: Trade) -> None:
    home = trade.home(BUYER)

    def unsigned(*words: str) -> Json:
        answer: Json = json.loads(subprocess.run([trade.program, "--json", *words], cwd=home, capture_output=True, check=False).stdout)
        return answer

    (home / "later.voucher").write_bytes(b"\x08\x04\x7a\x01x")
    error = unsigned("verify", "later.voucher")["error"]
    expect(f"a newer voucher is not called a forgery: {error}", error["code"] == "UNSUPPORTED" and "newer" in error["detail"])
    key = unsigned("key", "new", trade.id_of(SELLER))
    (home / "bare.json").write_text(json.dumps(key["registration"]))
    add = ("team", "add", str(home / "bare.json"), "--label", "Nightly job", "--may", "sell")
    trade.refused("POSSESSION_INVALID", BUYER, *add)
    added = trade.run(SELLER, *add).stdout
    expect(f"a bare registration is added, and its key is named: {added}", key["key_id"] in added)


def table_folder(bin_dir: str) -> None:
    """Nights are repeated, corrected, replaced and withdrawn, and the package follows."""
    with Trade(bin_dir) as trade:
        nights = Nights(trade)
        repeat_and_correct(nights)
        replace_and_withdraw(nights)
        mistakes(nights)
        files_of_other_programs(trade)


CASES = [table_folder]

"""`sanquan bank` against a simulated bank: no transfer is credited twice, and no payout is lost or paid twice."""

from __future__ import annotations

import datetime
import hashlib
import json
import pathlib
import shutil
import subprocess
import time
from collections.abc import Callable
from typing import Any

from buy_cases import size_of
from journal_cases import Reader
from kills import kill_when
from network import Network, expect
from report_rows import check_report_rows
from simulated_bank import LAYOUTS, SimulatedBank

BANK, MEMBER = "settlement-bank", "platform-company"
CUSTODY, OWN, STRANGE = "5300000000000777", "6222000011112222", "6222000099998888"


class Branch:
    """An open custody account, and a member that has written its account file."""

    def __init__(self, network: Network) -> None:
        network.start(network.validators)
        self.network, self.here = network, network.directory
        self.folder = network.root / "bank" / "X-SETTLEMENT-BANK"
        self.account_file, self.payouts = self.here / "account.json", self.here / "payouts.csv"
        self.bank = SimulatedBank(CUSTODY, opening=10_000)
        self.bank.day = "2025-03-03"
        self.run("open", "--account", CUSTODY, "--holder", "Custody", "--branch", "Lake", "--balance", "100.00:CNY")
        self.register(OWN)
        self.name = json.loads(self.account_file.read_text(encoding="utf-8"))["holder"]
        self.reference = self.run("deposit", who=MEMBER)["reference"]

    def run(self, *words: object, who: str = BANK) -> Any:
        return json.loads(self.network.cli("bank", *map(str, words), "--as", who, "--json").stdout)

    def refused(self, cause: str, *words: object, who: str = BANK) -> None:
        done = self.network.cli("bank", *map(str, words), "--as", who, check=False)
        said = done.stdout + done.stderr
        expect(f"{words} is refused with {cause}: {said}", done.returncode != 0 and cause in said)

    def start(self, *words: object) -> subprocess.Popen[bytes]:
        command = [self.network.bin_dir / "sanquan", "--profile", self.network.root, "bank", *words, "--as", BANK]
        return subprocess.Popen([*map(str, command)], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)

    def register(self, number: str) -> Any:
        return self.run("account", "--number", number, "--branch", "Harbour", "-o", self.account_file, who=MEMBER)

    def withdraw(self, yuan: str) -> str:
        return str(self.run("withdraw", yuan, who=MEMBER)["payout"])

    def statement(self, layout: str = "signed", first: str = "") -> pathlib.Path:
        return self.bank.export(self.here / "statement.csv", layout, first)

    def imports(self, layout: str = "signed", first: str = "", **counts: int) -> None:
        report = self.run("import", self.statement(layout, first))
        expect(f"{counts}: {report['counts']} {report['lines'][-9:]}", report["counts"] == counts)

    def reconciles(self, **wanted: int) -> None:
        sums = {row["item"]: int(row["amount"]) for row in self.run("reconcile")["tables"][0]["rows"]}
        expect(f"{wanted}: {sums}", sums.items() >= {**wanted, "funds": self.bank.balance}.items())


def deposits(branch: Branch) -> None:
    bank = branch.bank
    wide = "".join(chr(ord(letter) + 0xFEE0) for letter in branch.reference.lower())
    bank.receive(branch.name, OWN, 50_000, wide)
    branch.imports(deposit=1)
    bank.receive(branch.name, OWN, 50_000, wide)
    bank.receive("过路商行", STRANGE, 777, branch.reference)
    bank.reverse(bank.receive(branch.name, OWN, 900, branch.reference))
    bank.charge(100)
    late = bank.pending(branch.name, OWN, 4_000, branch.reference)
    expect("a dry run matches", branch.run("import", branch.statement(), "--dry-run")["booked"] == 5)
    branch.imports(earlier=1, deposit=1, waiting=1, reversal=2, own=1)
    for layout in LAYOUTS[1:]:
        branch.imports(layout, earlier=6)
    branch.reconciles(balances=100_000, waiting_in=777, surplus=9_900)
    bank.day = "2025-03-04"
    bank.post(late)
    bank.day = "2025-03-05"
    bank.reverse(late)
    branch.refused("from 2025-03-03 to 2025-03-05", "import", branch.statement(first=bank.day))
    branch.run("import", bank.export(branch.here / "statement.xlsx", last="2025-03-04"))
    branch.imports(first=bank.day, waiting=1)
    expect("it names the next step", "bank correct 7" in branch.network.cli("bank", "waiting", "--as", BANK).stdout)
    correction = branch.run("correct", 7, "--reason", "reversed", "--also", "data-exchange")["correction"]
    branch.run("appeal", correction, "--reason", "we paid", "--evidence", branch.account_file, who=MEMBER)
    bank.day = "2025-03-07"
    branch.imports(first="2025-03-06")
    branch.reconciles(balances=100_000, waiting_in=777, surplus=9_900)
    days = [row["result"] for row in branch.run("days", who="regulator")["days"] if row["day"] <= bank.day]
    expect(f"passed and quiet days are signed too: {days}", days == ["covered"] * 5)


def accounts(branch: Branch) -> None:
    branch.run("cancel", branch.withdraw("1.00"), who=MEMBER)
    branch.withdraw("300.00:CNY")
    report = branch.run("payouts", "-o", branch.payouts)
    expect(f"the account file is missing: {report}", report["count"] == 0 and len(report["left_out"]) == 1)
    changed = branch.here / "changed.json"
    changed.write_bytes(branch.account_file.read_bytes().replace(OWN.encode(), STRANGE.encode()))
    branch.refused("has not signed", "accounts", changed)
    expect("another account is a change", branch.register(STRANGE)["is_change"])
    expect("the old one is none", not branch.register(OWN)["is_change"])
    branch.run("accounts", branch.account_file)


def lost_files(branch: Branch) -> None:
    failing = branch.withdraw("20.00")
    branch.run("return", 3)
    expect("one file", branch.run("payouts", "-o", branch.payouts)["count"] == 3)
    branch.refused("PAYOUT_STATUS", "cancel", failing, who=MEMBER)
    branch.run("fail", failing, "--reason", "account closed")
    first = branch.payouts.read_bytes()
    moved = pathlib.Path(branch.run("payouts", "-o", branch.payouts)["moved_to"])
    expect("a repeat neither loses nor repeats it", moved.read_bytes() == first and not branch.bank.pay(branch.payouts))
    shutil.rmtree(branch.folder)
    again = ("payouts", "-o", branch.payouts, "--again", 1)
    branch.refused("--not-sent", *again)
    branch.refused("ACCOUNT_UNREGISTERED", *again, "--not-sent")
    branch.imports(earlier=8)
    branch.run("accounts", branch.account_file)
    branch.run(*again, "--not-sent")
    paid = {line.account: line for line in branch.bank.pay(branch.payouts)}
    expect(f"each gets its own: {paid}", (paid[OWN].amount, paid[STRANGE].amount) == (-30_000, -777))
    branch.imports(earlier=8, payout=2)
    branch.bank.bounce(paid[OWN])
    branch.imports("two-columns", earlier=10, returned=1)
    branch.reconciles(balances=100_000, waiting_in=0, payouts=0, surplus=9_900)


def work_by_hand(branch: Branch) -> None:
    branch.network.cli("org", "issue-money", "--to", MEMBER, "--money", "7.00:CNY", "--reference", "notice-1", "--as", BANK)
    branch.bank.day = datetime.datetime.now(datetime.UTC).date().isoformat()
    branch.bank.receive(branch.name, OWN, 700, branch.reference)
    branch.imports(first=branch.bank.day, waiting=1)
    branch.run("assign", 12, "--by-hand")
    branch.reconciles(balances=100_700, waiting_in=0, surplus=9_900)
    branch.run("correct", 1, "--reason", "not theirs", "--also", "data-exchange")
    branch.bank.receive("过路商行", STRANGE, 777, f"退汇 {next(one.remark for one in branch.bank.lines if one.amount == -777)}")
    branch.imports(first=branch.bank.day, earlier=1, returned=1)
    causes = [line["cause"] for line in branch.run("waiting")["lines"]]
    expect(f"the clerk is cautioned: {causes}", causes == ["open_to_appeal", "sent_back_in_vain"])
    foreign = {"member": "X-DATA-EXCHANGE", "holder": "过路商行", "account": STRANGE, "branch": "Hill", "salt": "00" * 16}
    digest = hashlib.sha256("\n".join(["sanquan-account", *foreign.values()]).encode()).hexdigest()
    document = {"as": foreign["member"], "operations": [{"register_account": {"currency": "CNY", "account": digest}}]}
    branch.network.cli("submit", "-", stdin=json.dumps(document))
    branch.account_file.write_text(json.dumps(foreign), encoding="utf-8")
    branch.refused("not the registered name", "accounts", branch.account_file)


def leave_a_debt(branch: Branch) -> str:
    """Corrects a credit that lies in a payout, and returns that payout."""
    payout = branch.withdraw("507.00")
    branch.run("correct", 2, "--reason", "not theirs", "--also", "data-exchange")
    said = branch.network.cli("bank", "payouts", "-o", str(branch.here / "held.csv"), "--as", BANK, check=False)
    expect(f"the debtor's payout is left out: {said}", "owes a corrected credit" in said.stdout + said.stderr)
    return payout


def replace_the_bank(branch: Branch, payout: str) -> None:
    cli, heir = branch.network.cli, "secrecy-authority"
    for change, terms in (("grant_role", {"organisation": "X-SECRECY-AUTHORITY"}),
                          ("revoke_role", {"organisation": "X-SETTLEMENT-BANK", "reason": "it leaves"})):
        proposal = {"reference": change, "reason": "a new bank", "voting_ends_ms": str(int(time.time() * 1000) + 1_800_000),
                    change: {**terms, "role": "SETTLEMENT_BANK"}}
        sent = cli("--json", "submit", "-", stdin=json.dumps({"as": "X-LEADING-GROUP-1", "operations": [{"submit_proposal": proposal}]}))
        for leader in ("leading-group-1", "leading-group-2"):
            cli("govern", "vote", "--proposal", json.loads(sent.stdout)["receipt"]["results"][0]["subject"], "--approve", "--as", leader)
    branch.run("open", "--account", CUSTODY, "--holder", "Custody", "--branch", "Hill", "--balance", f"{branch.bank.balance}:CNY", who=heir)
    branch.run("cancel", payout, who=MEMBER)
    cli("org", "settle-debt", "--member", MEMBER, "--currency", "CNY", "--as", heir)
    inherited = ("--bank", BANK, "--folder", branch.here / "successor")
    expect("the successor sees what waits", len(branch.run("waiting", *inherited, who=heir)["lines"]) == 3)
    branch.run("assign", 1, "--to", MEMBER, "--also", "data-exchange", *inherited, who=heir)
    branch.run("correct", 1, "--money", "1.00", "--reason", "too much", "--also", "data-exchange", *inherited, who=heir)
    sums = {row["item"]: row["amount"] for row in branch.run("reconcile", who=heir)["tables"][0]["rows"]}
    expect(f"nothing is lost with the bank: {sums}", (sums["balances"], sums["surplus"]) == ("50600", "9900"))


def bank_days(bin_dir: str) -> None:
    """Repeated, late, reversed and returned transfers reconcile, also after the bank has lost its folder, or its office."""
    with Network(bin_dir, validators=1, kind="demo") as network:
        branch = Branch(network)
        deposits(branch)
        accounts(branch)
        lost_files(branch)
        work_by_hand(branch)
        payout = leave_a_debt(branch)
        for report in ("custody", "reconciliation"):
            check_report_rows(Reader(network), f"/v1/reports/{report}", "X-SETTLEMENT-BANK")
        replace_the_bank(branch, payout)
        expect("the files are private", all(path.stat().st_mode & 0o077 == 0 for path in (branch.payouts, *branch.folder.rglob("*"))))
        network.validators[0].stop()
        stored = b"".join(path.read_bytes() for path in (network.root / "nodes").rglob("*") if path.is_file())
        expect("only the custody account is on the ledger",
               [word for word in (CUSTODY, OWN, STRANGE, "过路商行") if word.encode() in stored] == [CUSTODY])


def killed_imports(branch: Branch) -> None:
    statement, notes = branch.here / "statement.csv", branch.folder / "lines" / "2025-03-03.jsonl"

    def more_lines(progress: Callable[[], int]) -> Callable[[], bool]:
        for _ in range(2_000):
            branch.bank.receive(branch.name, OWN, 100, "")
        branch.statement("debit-credit")
        before = progress()
        return lambda: progress() > before

    kill_when(lambda: more_lines(lambda: size_of(notes)), lambda: branch.start("import", statement))
    with notes.open("a", encoding="utf-8") as stream:
        stream.write('{"digest":"cut sho')
    kill_when(lambda: more_lines(branch.network.height), lambda: branch.start("import", statement))
    with branch.start("import", statement, "--folder", branch.here / "colleague") as colleague:
        branch.run("import", statement)
    expect("two clerks may import at once", colleague.returncode == 0)
    branch.reconciles(balances=100 * len(branch.bank.lines))


def killed_payouts(branch: Branch) -> None:
    other, memo = branch.here / "other.csv", branch.folder / "memos" / "filing-CNY"
    colleague = ("payouts", "-o", other, "--folder", branch.here / "colleague")
    deposited, wanted = len(branch.bank.lines), set()

    def another_payout() -> Callable[[], bool]:
        wanted.add(branch.withdraw("10.00"))
        return memo.exists

    kill_when(another_payout, lambda: branch.start("payouts", "-o", branch.payouts))
    branch.run(*colleague)
    branch.run("payouts", "-o", branch.payouts)
    for file in (other, *branch.here.glob("payouts*.csv")):
        branch.bank.pay(file)
    # This stops the command exactly between the ledger and the file.
    wanted.add(branch.withdraw("20.00"))
    (branch.here / "blocked.csv.tmp" / "inside").mkdir(parents=True)
    branch.refused("blocked.csv", "payouts", "-o", branch.here / "blocked.csv")
    expect("the colleague leaves it alone", branch.run(*colleague)["count"] == 0)
    expect("its own folder finishes it", branch.run("payouts", "-o", branch.payouts)["unfinished"])
    branch.bank.pay(branch.payouts)
    expect("each was paid", branch.bank.paid == wanted)
    branch.imports(earlier=deposited, payout=len(wanted))
    branch.reconciles(balances=100 * deposited - 1_000 * (len(wanted) - 1) - 2_000, payouts=0)


def bank_kills(bin_dir: str) -> None:
    """kill -9 during an import or a payout loses nothing and pays nothing twice, even beside a second clerk."""
    with Network(bin_dir, validators=1, kind="demo") as network:
        branch = Branch(network)
        branch.run("accounts", branch.account_file)
        branch.run("accounts", branch.account_file, "--folder", branch.here / "colleague")
        killed_imports(branch)
        killed_payouts(branch)


CASES = [bank_days, bank_kills]

"""The bank's ways on: from wrong statements, from lines that are not one payment, and from a ledger that went back."""

import copy
import shutil

from bank_cases import BANK, CUSTODY, OWN, STRANGE, Branch
from network import Network, expect
from simulated_bank import SimulatedBank


def waiting(branch):
    return {int(line["amount"]): line["number"] for line in branch.run("waiting")["lines"]}


def amends(branch, wanted, first=""):
    branch.refused("--amend", "import", branch.statement(first=first))
    for sums in (wanted, []):
        report = branch.run("import", branch.statement(first=first), "--amend", "a wrong export")
        expect(f"it amends {sums}: {report}", [int(line["amount"]) for line in report["amendments"]] == sums)
    branch.imports(earlier=len(branch.bank.lines))


def wrong_statements(branch):
    branch.bank.receive(branch.name, OWN, 90_000, "")
    branch.imports(deposit=1)
    bank = branch.bank = SimulatedBank(CUSTODY, opening=12_000)
    bank.day = "2025-03-03"
    bank.receive(branch.name, OWN, 90_000, "")
    amends(branch, [2_000])
    branch.run("assign", waiting(branch)[2_000], "--own")
    bank.day = "2025-03-04"
    wrong = copy.deepcopy(bank)
    for fen in (500, 600, 700):  # true, invented, and a day early
        wrong.receive(branch.name, OWN, fen, "")
    wrong.day = "2025-03-05"
    wrong.charge(3)
    branch.run("import", wrong.export(branch.here / "wrong.csv"))
    bank.charge(15)
    bank.receive(branch.name, OWN, 500, "")
    bank.receive(branch.name, OWN, 800, "")
    bank.receive("过路商行", STRANGE, 77, "")
    bank.day = "2025-03-05"
    bank.receive(branch.name, OWN, 700, "")
    branch.refused("begins earlier", "import", branch.statement(first=bank.day), "--amend", "too short")
    amends(branch, [-600, -700, 3, -15, 800, 77], first="2025-03-04")
    branch.imports(first=bank.day, earlier=1)
    lines = waiting(branch)
    branch.run("assign", lines[700], "--reverses", lines[-700])
    branch.run("correct", 4, "--reason", "never paid", "--also", "data-exchange")
    branch.run("return", lines[77])
    branch.reconciles(balances=92_000, waiting_in=77, surplus=11_985)
    seen = [row["kind"] for row in branch.run("amendments", who="regulator")["amendments"]]
    expect(f"the regulator sees them: {seen}", seen == [*["missed"] * 3, *["struck"] * 3, "opening"])


def uneven_lines(branch):
    bank, payout = branch.bank, branch.withdraw("300.00")
    branch.run("payouts", "-o", branch.payouts)
    wrong = copy.deepcopy(bank)
    wrong.pay(branch.payouts)
    branch.run("import", wrong.export(branch.here / "wrong.csv"))
    bank.receive("过路商行", STRANGE, -77, "")
    bank.receive(branch.name, OWN, -20_000, payout)
    bank.receive(branch.name, OWN, -10_200, payout)
    amends(branch, [30_000])
    parts = branch.run("split", *waiting(branch).values(), "--part", "300.00", "--reason", "two debits and a charge")["lines"]
    branch.refused("bank split", "assign", parts[1]["number"], "--payout", payout)
    branch.run("assign", parts[0]["number"], "--payout", payout)
    branch.run("assign", parts[1]["number"], "--own")
    bank.receive(branch.name, OWN, 29_900, f"退汇 {payout}")
    branch.imports(earlier=9, waiting=1)
    branch.run("split", waiting(branch)[29_900], "--part", "300.00", "--reason", "less a charge")
    branch.run("assign", waiting(branch)[30_000], "--payout", payout)
    branch.run("assign", waiting(branch)[-100], "--own")
    branch.refused("bank correct 1", "split", 1, "--reason", "credited")
    branch.reconciles(balances=92_000, payouts=0, waiting_in=0, surplus=11_685)


def parts_in_a_lost_folder(branch):
    for name, account, fen in (("过路商行", STRANGE, 500), ("过路商行", STRANGE, 30), ("山茶行", "6222000077776666", 40)):
        branch.bank.receive(name, account, fen, "")
    branch.run("import", branch.statement())
    lines = waiting(branch)
    branch.run("split", lines[500], "--part", "2.00", "--reason", "two members")
    branch.run("split", lines[30], lines[40], "--reason", "two payers")
    branch.run("split", waiting(branch)[300], "--part", "1.10", "--reason", "a third member")
    shutil.rmtree(branch.folder)
    branch.run("import", branch.statement())
    lines = waiting(branch)
    branch.refused("lacks the payer", "return", lines[70])
    branch.run("return", lines[110])
    branch.run("payouts", "-o", branch.payouts)
    expect("a part goes back to its payer", STRANGE in branch.payouts.read_text(encoding="utf-8"))


def ledger_goes_back(branch):
    network, nodes, night = branch.network, branch.network.root / "nodes", branch.here / "night"
    kept = branch.withdraw("10.00")
    network.validators[0].stop()
    shutil.copytree(nodes, night)
    network.start(network.validators)
    lost = [branch.withdraw("20.00"), branch.withdraw("30.00")]
    branch.run("payouts", "-o", branch.payouts)
    branch.bank.pay(branch.payouts)
    network.validators[0].stop()
    shutil.rmtree(nodes)
    night.rename(nodes)
    network.start(network.validators)
    branch.refused("HISTORY_CHANGED", "payouts", "-o", branch.payouts)
    other = ("--folder", branch.here / "colleague")
    branch.run("accounts", branch.account_file, *other)
    branch.run("import", branch.statement(), *other)
    expect("the debit alone holds it back", branch.run("payouts", "-o", branch.here / "other.csv", *other)["count"] == 0)
    branch.refused("bank resume", "reconcile")
    report = branch.run("resume")
    expect(f"{report}", [[one["payout"] for one in report[name]] for name in ("filed", "unmatched")] == [[kept], sorted(lost)])
    again = branch.withdraw("20.00")
    expect("a repeated request is not paid", branch.run("payouts", "-o", branch.payouts)["count"] == 0)
    report = branch.run("resume", "--settled", lost[1])
    expect(f"it stands for the lost one: {report}", report["filed"][0]["payout"] == again and not report["unmatched"])
    branch.run("assign", waiting(branch)[-1_000], "--payout", kept)
    branch.run("assign", waiting(branch)[-2_000], "--payout", again)
    branch.withdraw("20.00")
    expect("payouts go on", branch.run("payouts", "-o", branch.payouts)["total"] == "2000")


def bank_mends(bin_dir):
    """Whatever went wrong, the ledger comes to agree with the account, and nothing is credited or paid twice."""
    with Network(bin_dir, validators=1, kind="demo") as network:
        branch = Branch(network)
        branch.run("accounts", branch.account_file)
        expect("nothing is amended yet", branch.run("amendments") == {"amendments": []})
        wrong_statements(branch)
        uneven_lines(branch)
        ledger_goes_back(branch)
        branch.run("reconcile", "--require-cover")
        branch.bank.charge(50_000)
        branch.run("import", branch.statement())
        codes = [network.cli("bank", "reconcile", *more, "--as", BANK, check=False).returncode for more in ((), ("--require-cover",))]
        expect(f"a script can ask to hear of a shortfall: {codes}", codes == [0, 3])
        parts_in_a_lost_folder(branch)


CASES = [bank_mends]

#!/usr/bin/env python3
"""Measures how the import of a statement grows with its lines, and plays a month of the bank's three daily commands.

Both parts check every member's balance against the simulated bank's lines.
"""

from __future__ import annotations

import argparse
import collections
import datetime
import json
import pathlib
import random
import statistics
import sys
import time
from dataclasses import dataclass

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "e2e"))
from guarantees.play import BANK, Play
from harness import note, run, running, table, verdict
from network import Network, expect
from simulated_bank import LAYOUTS, SimulatedBank, days_ago, yuan
from trade_fixture import Json, Word

GROWTH, GROWTH_GOAL = 10, 12
DEPOSIT_CHANCE, PAYOUT_CHANCE, RETURN_CHANCE = 0.5, 0.1, 0.05
STATEMENT_MEMBERS = 20


@dataclass
class Member:
    name: str  # also its id
    account: str
    reference: str


class Counter:
    """A custody account with members, and the seconds that the clerk's commands took."""

    def __init__(self, network: Network, members: int, first_day: datetime.date) -> None:
        self.network, self.play, self.dice = network, Play(network), random.Random(1)
        self.bank = SimulatedBank("8800123400005678")
        self.bank.day = str(first_day)
        self.seconds: dict[str, list[float]] = collections.defaultdict(list)
        self.ask(BANK, "open", "--account", self.bank.account, "--holder", "存管专户", "--branch", "东城支行", "--day", self.bank.day)
        self.members = [self.join(number) for number in range(1, members + 1)]
        network.cli("bank", "accounts", *map(str, network.directory.glob("account-*.json")), "--as", BANK)

    def ask(self, who: str, *words: Word) -> Json:
        answer: Json = json.loads(self.network.cli("--json", "bank", *map(str, words), "--as", who, seconds=None).stdout)
        return answer

    def join(self, number: int) -> Member:
        name = self.play.member("firm")
        member = Member(name, f"6217987654{number:08}1", self.ask(name, "deposit")["reference"])
        self.ask(name, "account", "--number", member.account, "--branch", "西山支行", "-o", self.network.directory / f"account-{name}.json")
        if number % 10 == 0:
            note(f"  {number} members")
        return member

    def timed(self, step: str, *words: Word) -> Json:
        began = time.monotonic()
        done = self.network.cli("--json", "bank", *map(str, words), seconds=None)
        self.seconds[step].append(time.monotonic() - began)
        answer: Json = json.loads(done.stdout)
        return answer

    def deposit(self, member: Member) -> int:
        return self.bank.receive(member.name, member.account, self.dice.randrange(100, 5_000_000), f"充值 {member.reference}").amount

    def check_balances(self) -> None:
        due: collections.Counter[str] = collections.Counter()
        for line in self.bank.lines:
            due[line.name] += line.amount
        for member in self.members:
            expect(f"{member.name} has {due[member.name]} fen", self.play.balance(member.name) == due[member.name])


def measure_statement(programs: str, validators: int, lines: int) -> dict[str, list[float]]:
    """Every line is a deposit, and each size gets a new network."""
    with running(programs, validators, flags=()) as network:
        counter = Counter(network, STATEMENT_MEMBERS, days_ago(1))
        for _ in range(lines):
            counter.deposit(counter.dice.choice(counter.members))
        text = counter.bank.export(network.directory / "statement.csv", "two-columns")
        book = counter.bank.export(network.directory / "statement.xlsx", "debit-credit")
        for step, file in 3 * [("read CSV, without a ledger", text), ("read .xlsx, without a ledger", book)]:
            note(f"  {lines:,} lines: {step}")
            expect("every line is read", len(counter.timed(step, "import", file, "--dry-run")["statement"]["lines"]) == lines)
        for step, file, new in (("import .xlsx", book, lines), ("import the same lines again, as CSV", text, 0)):
            note(f"  {lines:,} lines: {step}")
            expect(f"{new} lines are booked", counter.timed(step, "import", file, "--as", BANK)["booked"] == new)
        counter.check_balances()
        return counter.seconds


def play_day(counter: Counter, day: datetime.date, is_last: bool) -> None:
    """The bank carries out yesterday's file. Nobody withdraws on the last day, so nothing stays open."""
    bank, dice, folder = counter.bank, counter.dice, counter.network.directory
    yesterday, bank.day = bank.day, str(day)
    payouts = folder / "payouts.csv"
    for line in bank.pay(payouts) if payouts.exists() else ():
        if dice.random() < RETURN_CHANCE:
            bank.bounce(line)
    deposits = [(member, counter.deposit(member)) for member in counter.members if dice.random() < DEPOSIT_CHANCE]
    report = counter.timed("import", "import", bank.export(folder / "statement.xlsx", dice.choice(LAYOUTS), yesterday), "--as", BANK)
    expect(f"no line needs a person: {report['counts']}", "waiting" not in report["counts"])
    for member, fen in deposits:
        if not is_last and dice.random() < PAYOUT_CHANCE / DEPOSIT_CHANCE:
            counter.ask(member.name, "withdraw", f"{yuan(fen // 2)}:CNY")
    counter.timed("payouts", "payouts", "-o", payouts, "--as", BANK)
    items = {row["item"]: int(row["amount"]) for row in counter.timed("reconcile", "reconcile", "--as", BANK)["tables"][0]["rows"]}
    expect(f"{day} reconciles to the fen: {items}", items["owed"] == items["funds"] == bank.balance)


def measure_month(programs: str, validators: int, members: int, days: int) -> None:
    first = days_ago(days)
    with running(programs, validators, flags=()) as network:
        counter = Counter(network, members, first)
        for number in range(days):
            note(f"  day {number + 1} of {days}")
            play_day(counter, first + datetime.timedelta(number), number + 1 == days)
        counter.check_balances()
        signed = [day for day in counter.ask("regulator", "days", "--top", str(days + 1))["days"] if day["result"] == "covered"]
        expect(f"the regulator sees {days} covered days: {signed}", len(signed) == days)
    table([f"{members} members, {days} days", "runs", "median s", "longest s"],
          [[f"`bank {step}`", str(len(times)), statistics.median(times), max(times)] for step, times in counter.seconds.items()])
    print(f"Three commands a day booked {len(counter.bank.lines):,} lines and {len(counter.bank.paid):,} payouts. Every day reconciled.")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("bin", help="folder of the optimised programs")
    parser.add_argument("--only", choices=["statement", "month"])
    parser.add_argument("--lines", type=int, default=100_000, help="of the larger statement")
    parser.add_argument("--members", type=int, default=200)
    parser.add_argument("--days", type=int, default=30)
    parser.add_argument("--validators", type=int, default=1)
    options = parser.parse_args()
    if options.only != "month":
        sizes = (options.lines // GROWTH, options.lines)
        small, large = (measure_statement(options.bin, options.validators, lines) for lines in sizes)
        medians = [(step, statistics.median(small[step]), statistics.median(large[step])) for step in small]
        table(["seconds", *(f"{lines:,} lines" for lines in sizes), "ratio", "goal"],
              [[step, few, many, many / few, verdict(many / few, GROWTH_GOAL, at_most=True)] for step, few, many in medians])
    if options.only != "statement":
        measure_month(options.bin, options.validators, options.members, options.days)


if __name__ == "__main__":
    run(main)

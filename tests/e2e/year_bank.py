"""The bank of year_cases.py. Between two turns, one story plays on a day or two, and the remaining days are quiet.

The clerk works through those days once the clock has jumped. Statements overlap and change their layout, and each signed
result must agree with sums that are kept here.
"""

from __future__ import annotations

import collections
import datetime
import random
from collections.abc import Callable
from dataclasses import dataclass

from network import expect
from simulated_bank import LAYOUTS, Line, SimulatedBank
from trade_fixture import Json, Word
from year_players import BANK, EXCHANGE, Market, money

CUSTODY_ACCOUNT = "8800123400005678"
OWN_FUNDS = 50_000  # fen, from which the bank's charges are paid
OVERLAP_DAYS = 60


@dataclass
class Customer:
    alias: str  # also its registered name
    account: str
    reference: str


class YearBank:
    def __init__(self, market: Market, seed: int, start: datetime.date) -> None:
        self.market, self.trade, self.dice = market, market.trade, random.Random(seed)
        self.start = self.today = start
        self.bank = SimulatedBank(CUSTODY_ACCOUNT)
        self.bank.day = str(start)
        self.customers: list[Customer] = []
        self.paid_in: collections.Counter[str] = collections.Counter()  # by member, less its payouts
        self.items = {"surplus": OWN_FUNDS, "waiting_in": 0, "payouts": 0}
        self.booked = 0
        self.stories: list[Callable[[Customer, int], None]] = [
            self.late, self.repeated, self.mistyped, self.stranger, self.reversed_, self.corrected, self.paid_out, self.bounced,
            self.cancelled, self.charged]
        self.dice.shuffle(self.stories)

    def clerk(self, *words: Word) -> Json:
        return self.trade.answer(BANK, "bank", *words)

    def open(self, members: tuple[str, ...], funds: int) -> None:
        """The first member got its funds by hand, before there was a custody account. The others transfer theirs."""
        self.bank.balance, self.paid_in[members[0]] = funds + OWN_FUNDS, funds
        self.clerk("open", "--account", CUSTODY_ACCOUNT, "--holder", "数据市场存管专户", "--branch", "东城支行",
                   "--balance", money(self.bank.balance), "--day", self.bank.day)
        for number, alias in enumerate(members, 1):
            self.customers.append(Customer(alias, f"62179876543210{number:05}", self.trade.answer(alias, "bank", "deposit")["reference"]))
            self.trade.run(alias, "bank", "account", "--number", self.customers[-1].account, "--branch", "西山支行", "-o", "account.json")
        self.trade.run(BANK, "bank", "accounts", *(self.trade.home(alias) / "account.json" for alias in members))
        for customer in self.customers[1:]:
            self.deposit(customer, funds)
        self.close_day()

    def deposit(self, customer: Customer, fen: int) -> Line:
        self.paid_in[customer.alias] += fen
        return self.bank.receive(customer.alias, customer.account, fen, f"充值{customer.reference}")

    def close_day(self) -> None:
        """Imports the statement up to today and reconciles, which also signs the quiet days before it."""
        file = self.trade.home(BANK) / self.dice.choice(["statement.csv", "statement.xlsx"])
        first = str(self.today - datetime.timedelta(OVERLAP_DAYS))
        layout = "signed" if self.bank.unposted else self.dice.choice(LAYOUTS)
        report = self.clerk("import", self.bank.export(file, layout, first, str(self.today)))
        expect(f"only the new lines are booked: {report}", report["booked"] == len(self.bank.lines) - self.booked)
        self.booked = len(self.bank.lines)
        result = self.clerk("reconcile")
        shown = {row["item"]: int(row["amount"]) for row in result["tables"][0]["rows"]}
        due = self.items | {"funds": self.bank.balance}
        expect(f"{self.today} closes with {due}: {result}",
               result["signed"]["day"] == str(self.today) and due == {item: shown.get(item, 0) for item in due})
        self.today += datetime.timedelta(1)
        self.bank.day = str(self.today)

    def catch_up(self) -> None:
        """Plays the days up to the market's."""
        if self.stories:
            story = self.stories.pop()
            self.market.tell(f"at the bank: {story.__name__}")
            story(self.dice.choice(self.customers), self.dice.randrange(100, 900_000))
        self.today = self.start + datetime.timedelta(self.market.day)
        self.close_day()

    def close_with(self, item: str, fen: int) -> None:
        """Closes a day with one open item, which the next day settles."""
        self.items[item] += fen
        self.close_day()
        self.items[item] -= fen

    def transfer_payouts(self, *due: tuple[str, int]) -> list[Line]:
        self.clerk("payouts", "-o", "payouts.csv")
        lines = self.bank.pay(self.trade.home(BANK) / "payouts.csv")
        expect(f"the file pays {due}: {lines}", tuple((line.account, -line.amount) for line in lines) == due)
        return lines

    def withdraw(self, customer: Customer, fen: int) -> str:
        return str(self.trade.answer(customer.alias, "bank", "withdraw", money(fen))["payout"])

    def late(self, customer: Customer, fen: int) -> None:
        line = self.bank.pending(customer.alias, customer.account, fen, customer.reference)
        self.close_day()
        self.bank.post(line)
        self.paid_in[customer.alias] += fen

    def repeated(self, customer: Customer, fen: int) -> None:
        for _ in range(2):
            self.deposit(customer, fen)

    def mistyped(self, customer: Customer, fen: int) -> None:
        """It comes from an account that is not registered, with a wrong check digit."""
        self.bank.receive(customer.alias, "6228000000000071", fen, f"{customer.reference[:-1]}{9 - int(customer.reference[-1])}")
        self.close_with("waiting_in", fen)
        self.clerk("assign", str(self.booked), "--to", customer.alias)
        self.paid_in[customer.alias] += fen

    def stranger(self, customer: Customer, fen: int) -> None:
        """It quotes a member's reference, and gets its money back."""
        line = self.bank.receive("南门茶庄", "6228000000000089", fen, customer.reference)
        self.close_with("waiting_in", fen)
        self.clerk("return", str(self.booked))
        self.transfer_payouts((line.account, fen))

    def reversed_(self, customer: Customer, fen: int) -> None:
        self.bank.reverse(self.deposit(customer, fen))
        self.paid_in[customer.alias] -= fen

    def corrected(self, customer: Customer, fen: int) -> None:
        """The clerk assigns a transfer to the wrong member, and a second office lets it take that back."""
        self.bank.receive(customer.alias, "6228000000000097", fen, "往来款")
        self.close_with("waiting_in", fen)
        line = str(self.booked)
        self.clerk("assign", line, "--to", next(other.alias for other in self.customers if other is not customer))
        self.trade.network.cli("bank", "correct", line, "--reason", "Another member paid it", "--as", BANK, "--also", EXCHANGE)
        self.clerk("assign", line, "--to", customer.alias)
        self.paid_in[customer.alias] += fen

    def paid_out(self, customer: Customer, fen: int) -> None:
        self.withdraw(customer, fen)
        self.close_with("payouts", fen)
        self.transfer_payouts((customer.account, fen))
        self.paid_in[customer.alias] -= fen

    def bounced(self, customer: Customer, fen: int) -> None:
        self.withdraw(customer, fen)
        [line] = self.transfer_payouts((customer.account, fen))
        self.close_day()
        self.bank.bounce(line)

    def cancelled(self, customer: Customer, fen: int) -> None:
        self.trade.run(customer.alias, "bank", "cancel", self.withdraw(customer, fen))
        self.transfer_payouts()

    def charged(self, _: Customer, fen: int) -> None:
        self.items["surplus"] += self.bank.interest(fen // 100).amount + self.bank.charge(2_500).amount

    def check_days(self) -> None:
        """The regulator finds a covered result for every day."""
        count = (self.today - self.start).days
        days = self.trade.answer("regulator", "bank", "days", "--top", str(count + 1))["days"]
        expect(f"all {count} days are signed and covered, not {len(days)} with {[day for day in days if day['result'] != 'covered']}",
               not self.stories and [day["result"] for day in days] == ["covered"] * count)

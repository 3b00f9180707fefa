"""A decision on a deposit, a withdrawal or membership takes effect together with what it approves, and only once.

Each office runs the commands that the product prints, with only its own key.
"""

from __future__ import annotations

import os
import pty
import subprocess

from network import expect
from trade_fixture import Json, Trade

BANK = "settlement-bank"
HOLDER = "lake-port"


def ask(trade: Trade, form: str, amount: str = "", office: str = BANK) -> str:
    values = ("--set", f"amount={amount}:CNY") if amount else ()
    return trade.subject(HOLDER, "attest", form, "--of", HOLDER, *values, "--to", office)


def task(trade: Trade, alias: str, subject: str) -> Json:
    rows = trade.answer(alias, "waiting")["tables"][0]["rows"]
    return next((row for row in rows if row["subject"] == subject), {})


def command_in(text: str) -> list[str]:
    """The words of the first command, without `--as`."""
    return text.split("sanquan ")[1].split(" --as ")[0].split()


def refused_at_terminal(trade: Trade, alias: str, *words: str) -> str:
    screen, terminal = pty.openpty()
    done = subprocess.run([trade.program, *words, "--as", alias], cwd=trade.home(alias), stdin=terminal, stdout=terminal,
                          stderr=terminal, timeout=60, check=False)
    os.close(terminal)
    with open(screen, "rb", buffering=0) as shown:
        text = shown.read(4096).decode()
    expect(f"a person is stopped: {text}", done.returncode != 0 and "MISSING_FIELD" in text)
    return text


def holds(trade: Trade, fen: int, why: str) -> None:
    balance = trade.balance(HOLDER)
    expect(f"{why}: the balance is {fen}, not {balance}", balance == fen)


def membership(trade: Trade) -> None:
    trade.run(HOLDER, "join", HOLDER)
    trade.run("informatisation-authority", "approve", trade.home(HOLDER) / f"{HOLDER}.application.json")
    request = ask(trade, "membership-request", office="data-exchange")
    advice = refused_at_terminal(trade, "data-exchange", "statements", "answer", request)
    trade.run("data-exchange", *command_in(advice))
    expect("the applicant is a member", "exchange-member" in str(trade.answer(HOLDER, "get", f"/v1/organisations/{trade.id_of(HOLDER)}")))


def deposits(trade: Trade) -> None:
    first, second, declined = (ask(trade, "deposit-notice", "700.00") for _ in range(3))
    row = task(trade, BANK, first)
    expect(f"the task shows the amount: {row}", row["amount"] == "70000")
    trade.run(BANK, *command_in(row["command"]))
    expect("a repeat is refused", "STATEMENT_CLOSED" in trade.run(BANK, *command_in(row["command"]), code=3).stdout)
    holds(trade, 70_000, "the suggested command credits once")
    # Released nodes suggest this command. The first deposit must not pass for the second.
    advice = refused_at_terminal(trade, BANK, "attest", "account-decision", "--answers", second)
    trade.run(BANK, *command_in(advice))
    trade.refused("BAD_REQUEST", BANK, "statements", "answer", declined, "--negative", "--carry-out")
    trade.run(BANK, "statements", "answer", declined, "--negative")
    holds(trade, 140_000, "two of three notices are credited")


def deposits_by_hand(trade: Trade) -> None:
    booked, other, earlier = (ask(trade, "deposit-notice", "100.00") for _ in range(3))
    trade.run(BANK, "org", "issue-money", "--to", trade.id_of(HOLDER), "--money", "100.00:CNY", "--reference", "by-hand")
    trade.refused("MISSING_FIELD", BANK, "statements", "answer", booked, "--carry-out")
    trade.run(BANK, "statements", "answer", booked, "--carry-out", "--reference", "by-hand", code=3)
    trade.run(BANK, "attest", "account-decision", "--answers", booked)
    holds(trade, 150_000, "a released script books by hand and then decides")
    refused_at_terminal(trade, BANK, "statements", "answer", other)
    trade.run(BANK, "statements", "answer", other, "--carry-out", "--reference", "another")
    trade.run(BANK, "statements", "answer", earlier, "--already-done")
    holds(trade, 160_000, "only another booking number credits again")


def withdrawals(trade: Trade) -> None:
    request, too_much = (ask(trade, "withdrawal-request", "1,000.00") for _ in range(2))
    pay_out = command_in(task(trade, BANK, request)["command"])
    draft = trade.subject(BANK, *pay_out)
    expect("a repeat names the draft", draft in trade.refused("REFERENCE_USED", BANK, *pay_out))
    trade.refused("REFERENCE_USED", BANK, *pay_out, "--reference", "second")
    trade.refused("REFERENCE_USED", BANK, "statements", "answer", request)
    holds(trade, 160_000, "nothing leaves before the holder signs")
    trade.run(HOLDER, *command_in(task(trade, HOLDER, draft)["command"]))
    holds(trade, 60_000, "the holder's signature pays out")
    expect("and closes the request", not task(trade, BANK, request))
    file = trade.network.directory / "payout.tx"
    trade.run(BANK, "statements", "answer", too_much, "--carry-out", "--also", trade.id_of(HOLDER), "--out", file)
    trade.run(HOLDER, "cosign", file)
    expect("the rest is too little", "INSUFFICIENT_FUNDS" in trade.network.cli("submit", str(file), check=False).stdout)
    expect("so that request stays open", bool(task(trade, BANK, too_much)))


def decided_first(trade: Trade) -> None:
    warning = trade.run(BANK, "attest", "account-decision", "--answers", ask(trade, "deposit-notice", "5.00")).stderr
    trade.run(BANK, *command_in(warning))
    holds(trade, 60_500, "a released script decides and then books")


def notified_late(trade: Trade) -> None:
    trade.run(BANK, "org", "issue-money", "--to", trade.id_of(HOLDER), "--money", "13.00:CNY", "--reference", "early")
    suggested = command_in(task(trade, BANK, ask(trade, "deposit-notice", "13.00"))["command"])
    trade.run(BANK, *command_in(trade.refused("MISSING_FIELD", BANK, *suggested)))
    holds(trade, 61_800, "a notice that follows its credit is not credited again")


def decide_account_requests(trade: Trade) -> None:
    for step in (membership, deposits, deposits_by_hand, withdrawals, decided_first, notified_late):
        step(trade)

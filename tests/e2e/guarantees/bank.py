"""The bank cannot credit a line twice, take a credit back alone, or sign a balance that its lines do not give."""

import time

from network import expect

from .play import BANK, IA, LEADERS, Play, cny, digest


def the_bank_books_once(play: Play) -> None:
    """A deposit is credited once, a payout is in one file, and a correction can be appealed."""
    member = play.member("depositor")
    today = {"currency": "CNY", "day": int(time.time()) // 86_400}
    play.do(BANK, "open_custody", currency="CNY", account_name="Custody", account_number="1")
    line = {**today, "payer": digest("payer"), "line": "1", "change": "900", "balance": "900"}
    deposit = {"kind": "LINE_DEPOSIT", "member": member}
    play.do(BANK, "book_line", **line, meaning=deposit)
    play.refused("LINE_OUT_OF_TURN", BANK, "book_line", **line, meaning=deposit)

    play.do(member, "register_account", currency="CNY", account=digest("account"))
    payout = play.do(member, "request_payout", money=cny(200), reference=play.unique())
    play.do(BANK, "file_payouts", currency="CNY", file="1", payouts=[payout])
    play.refused("PAYOUT_STATUS", BANK, "file_payouts", currency="CNY", file="2", payouts=[payout])
    line |= {"line": "2", "change": "-200", "balance": "700"}
    play.do(BANK, "book_line", **line, meaning={"kind": "LINE_PAYOUT", "payouts": [payout]})
    play.refused("BALANCE_JUMPS", BANK, "close_bank_day", **today, lines="2", balance="900")

    mistake = {"money": cny(900), "line": "1", "reason": "another payer"}
    play.refused("SECOND_OFFICE_REQUIRED", BANK, "correct_credit", **mistake)
    stop = "revocation/correction/" + play.do([BANK, IA], "correct_credit", **mistake)
    listed = play.cli("stops", "list", "--of", member, "--as", member).stdout
    expect(f"the member finds the correction: {listed}", stop in listed)
    play.do(member, "appeal_stop", subject=stop, reason="we paid it", evidence=digest("slip"))
    play.do(LEADERS[:2], "decide_stop", subject=stop, reason="the slip is right")
    expect("the member has its money again", play.balance(member) == 700)


GUARANTEES = [the_bank_books_once]

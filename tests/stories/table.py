"""The purchase stories. Every program that buys must end each step with the same answer and the same ledger."""

from line import Fault
from steps import Buy, CoveredFor, DeleteFile, LicenceEnds, Line, OrderIsLate, OrderPlaced, PrivateOffer, Story

PAID = Buy("OK", "SETTLED", has_file=True)
# A node takes a signed request from a clock that is up to a minute off.
SKEW_SECONDS = 50

STORIES = [
    Story("plain", [PAID]),
    Story("again", [PAID, PAID, DeleteFile(), PAID]),

    Story("ordered_elsewhere", [OrderPlaced(), PAID]),
    Story("inspected_elsewhere", [Buy("OK", "DELIVERED", has_file=True, by_command=("--inspect",)), DeleteFile(), PAID]),
    Story("finished_elsewhere", [
        Line(Fault.DIES), Buy("SELLER_UNREACHABLE", "DELIVERED"),
        Line(Fault.NONE), Buy("OK", "SETTLED", has_file=True, by_command=())]),

    # At a cut, a browser drops what the page has not read yet, so half of this file is more than its buffers hold.
    Story("line_cut", [Line(Fault.CUT), Buy("OK", "SETTLED", has_file=True, resumes=True)], rows=1_000_000),
    Story("interrupted", [Line(Fault.DIES), Buy("SELLER_UNREACHABLE", "DELIVERED"), Line(Fault.NONE), PAID]),
    Story("seller_down", [Line(Fault.DOWN), Buy("SELLER_UNREACHABLE")]),
    Story("wrong_bytes", [Line(Fault.ALTERS), Buy("WRONG_CONTENT", "DELIVERED")]),

    Story("above_the_limit", [
        Buy("PRICE_ABOVE_LIMIT", max_price="499.99:CNY"), Buy("OK", "SETTLED", has_file=True, max_price="500.00:CNY")]),
    Story("private_offer", [PrivateOffer(), PAID], price="600.00:CNY"),
    Story("too_little_money", [Buy("INSUFFICIENT_FUNDS")], price="60,000.00:CNY"),

    Story("late_and_anew", [  # each wish comes twice, and is granted once
        OrderIsLate(), *[Buy("ORDER_REFUNDED", "REFUNDED")] * 2, *[Buy("OK", "REFUNDED SETTLED", has_file=True, anew=True)] * 2]),
    Story("late_with_a_slow_clock", [OrderIsLate(), Buy("ORDER_REFUNDED", "REFUNDED", clock_seconds=-SKEW_SECONDS)]),
    Story("in_time_with_a_fast_clock", [
        OrderPlaced(due_seconds=SKEW_SECONDS - 1), Buy("OK", "SETTLED", has_file=True, clock_seconds=SKEW_SECONDS)]),
    Story("expired_and_anew", [
        Buy("OK", "SETTLED", has_file=True, listing=1), LicenceEnds(), DeleteFile(), Buy("GRANT_EXPIRED", "SETTLED", listing=1),
        Buy("OK", "SETTLED SETTLED", has_file=True, listing=1, anew=True)], second_term="1s"),

    # A page has no references. It renews with a button of its own, which this table's wishes do not press.
    Story("renewed_early", [
        PAID, *[Buy("OK", "SETTLED SETTLED", has_file=True, anew=True, unless="console")] * 2, CoveredFor(180, unless="console")]),

    Story("relisted", [
        OrderPlaced(), Buy("OK", "SETTLED", has_file=True, listing=1), DeleteFile(), Buy("ALREADY_BOUGHT", "SETTLED", listing=1)],
        second_term="30d"),

    Story("sealed", [
        Line(Fault.DOWN), Buy("SELLER_UNREACHABLE", "FUNDED", by_command=("--sealed", "--order-anyway")), Line(Fault.NONE),
        Buy("ORDER_SEALED", "FUNDED", names=("sanquan buy",), unless="cli"),
        Buy("OK", "SETTLED", has_file=True, by_command=())], options=("--sealed",)),
    Story("sealed_only", [
        Buy("SEALING_REQUIRED", names=("sanquan buy",), unless="cli"), Buy("OK", "SETTLED", has_file=True, by_command=())],
        options=("--sealed-only",)),
    Story("first_fee", [
        Buy("PRICE_ABOVE_LIMIT", listing=1, max_price="499.99:CNY"), Buy("OK", "SETTLED", has_file=True, listing=1)],
        second_term="30d", second_fee="500.00:CNY"),
    Story("calls", [Buy("ACCESS_CALLS_ONLY", names=("sanquan call", "client.api"))], sells_calls=True),
]

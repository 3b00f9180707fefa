"""What an order says about money that still waits: its deposit, and an open complaint."""

from dataclasses import dataclass
from datetime import datetime
from typing import Literal, cast

from .. import answers
from ..amounts import Currencies, Money
from .values import optional_time_of

DepositStatus = Literal["OPEN", "DISPUTED", "PAID_OUT", "RETURNED"]
ComplaintStage = Literal["OPENED", "PANEL", "DECIDED", "APPEALED", "FINAL"]


@dataclass(frozen=True)
class Deposit:
    """The price of calls, which the seller's claims draw down, or of a `subscription`, which is released month by month.

    The buyer can complain about the `rest` until `term_ends`. `ripe` means that `orders.settle_deposit` would close it now,
    and `due` is what that call would release of a subscription.
    """

    order: str
    status: DepositStatus
    drawn: Money
    refunded: Money
    rest: Money
    term_ends: datetime | None
    ripe: bool
    subscription: bool = False
    due: Money | None = None


@dataclass(frozen=True)
class Complaint:
    """`on_silence` is what happens at the `deadline` if nobody acts. A ruling refunds `refund_basis_points`, of which 10,000 are all."""

    stage: ComplaintStage
    referred: bool
    deadline: datetime | None
    on_silence: Literal["BUYER_REFUNDED", "SELLER_PAID", "RULING_STANDS", "DECISION_AWAITED"] | None
    refund_basis_points: int | None


async def read_deposit(raw: answers.Deposit, currencies: Currencies) -> Deposit:
    price = await currencies.read(raw["price"])
    drawn, refunded, rest, due = (Money(price.currency, int(one["amount"] or 0) if one else 0, price.places)
                                  for one in (raw.get("drawn"), raw.get("refunded"), raw["rest"], raw.get("due")))
    status = cast(DepositStatus, raw["status"].removeprefix("DEPOSIT_"))
    return Deposit(order=raw["order"], status=status, drawn=drawn, refunded=refunded, rest=rest,
                   term_ends=optional_time_of(raw.get("term_ends_ms")), ripe=raw.get("ripe", False),
                   subscription=raw.get("subscription", False), due=due)


def read_complaint(answer: answers.OrderAnswer) -> Complaint | None:
    hearing, ruling = answer.get("hearing"), answer.get("ruling")
    if hearing is None:
        return None
    return Complaint(stage=cast(ComplaintStage, answer.get("dispute_status", "OPENED")), referred=hearing.get("referred", False),
                     deadline=optional_time_of(ruling.get("appeal_ends_ms") if ruling else hearing.get("decision_deadline_ms")),
                     on_silence=hearing.get("on_silence"), refund_basis_points=ruling["refund_basis_points"] if ruling else None)

"""An order's account: what is owed, what could be obtained, what is earned and what was returned."""

from dataclasses import dataclass
from datetime import datetime

from .. import answers
from ..amounts import Currencies, Money
from .values import optional_time_of


@dataclass(frozen=True)
class OrderAccount:
    """`paid_out`, `returned` and `held` sum to the `price`. `earned` is the price of what the buyer could obtain so far.

    A subscription runs from `start` to `until`. `returning` goes back at its end, unless the missed
    periods still come. An irregular series has no periods. The last period must be published by `record_by`, and the buyer can
    download and complain until `downloads_until`.
    """

    price: Money
    earned: Money
    paid_out: Money
    returned: Money
    held: Money
    returning: Money
    start: datetime | None
    until: datetime | None
    periods_owed: int | None
    periods_obtained: int | None
    periods_missed: int | None
    record_by: datetime | None = None
    downloads_until: datetime | None = None


async def read_account(raw: answers.OrderAccount | None, currencies: Currencies) -> OrderAccount | None:
    """None for a free order, and from an older node."""
    if not raw or not raw["price"].get("currency"):
        return None
    price = await currencies.read(raw["price"])
    sums = raw["earned"], raw["paid_out"], raw["returned"], raw["held"], raw["returning"]
    earned, paid_out, returned, held, returning = (Money(price.currency, int(one["amount"] or 0), price.places) for one in sums)
    return OrderAccount(price=price, earned=earned, paid_out=paid_out, returned=returned, held=held, returning=returning,
                        start=optional_time_of(raw.get("from_ms")), until=optional_time_of(raw.get("until_ms")),
                        periods_owed=raw.get("periods_owed"), periods_obtained=raw.get("periods_obtained"),
                        periods_missed=raw.get("periods_missed"), record_by=optional_time_of(raw.get("record_by_ms")),
                        downloads_until=optional_time_of(raw.get("downloads_until_ms")))

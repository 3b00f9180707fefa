"""Money and time as the ledger counts them: in minor units and milliseconds."""

import re
import time
from datetime import timedelta
from decimal import Decimal

from . import wire
from .base_error import SanquanError


def money(amount: str | Decimal, currency: str = "CNY", places: int | None = None) -> wire.Money:
    """Converts a decimal amount exactly: `money("12.50")` is 1,250 fen. Other currencies need their decimal `places`.

    Floats are refused because they are inexact, and integers because they mean minor units everywhere else.
    """
    if places is None and currency != "CNY":
        raise SanquanError("BAD_AMOUNT", f"pass the decimal places of {currency}, such as places=2; /v1/genesis lists them")
    places = 2 if places is None else places
    text = format(amount, "f") if isinstance(amount, Decimal) else amount
    match = re.fullmatch(rf"([0-9]{{1,39}})(?:\.([0-9]{{0,{places}}})0*)?", text) if isinstance(text, str) else None
    if not match:
        raise SanquanError("BAD_AMOUNT", f"{amount!r} must be a string or Decimal, unsigned, with at most {places} decimal places")
    return {"currency": currency, "amount": str(int(match[1] + (match[2] or "").ljust(places, "0")))}


def from_now(*, days: float = 0, hours: float = 0, minutes: float = 0, seconds: float = 0) -> int:
    """A time for a field that ends in `_ms`, such as `"delivery_deadline_ms": from_now(days=3)`."""
    return int((time.time() + timedelta(days=days, hours=hours, minutes=minutes, seconds=seconds).total_seconds()) * 1000)

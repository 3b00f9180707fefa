"""VAT stands beside a listing's terms, so it has an operation of its own (rules version 4)."""

import re
from dataclasses import dataclass
from decimal import Decimal

from .. import wire
from ..errors import SanquanError
from .editions import require_calendars
from .session import Session

_RATE_MAX = 5_000


@dataclass(frozen=True)
class Vat:
    """`rate` is in basis points. Unless it is `included`, the buyer owes it to the seller outside the ledger."""

    rate: int
    included: bool = True
    exempt: bool = False

    def __str__(self) -> str:
        return "exempt" if self.exempt else f"{self.rate / 100:g}%{'' if self.included else ' extra'}"

    def to_wire(self) -> wire.SetVat:
        """The form that set_vat takes."""
        return {"rate_basis_points": self.rate, "not_included": not self.included, "exempt": self.exempt}


async def read_vat(session: Session, vat: Vat | str) -> Vat:
    await session.require_editions("VAT rates")
    if str(vat) in ("exempt", "免税"):
        await require_calendars(session, "exemptions from VAT")
        return Vat(0, exempt=True)
    match = re.fullmatch(r"([0-9]{1,2}(?:\.[0-9]{1,2})?) ?% ?(?:(extra|不含税)|included|含税)?", str(vat))
    if not match or (rate := int(Decimal(match[1]) * 100)) > _RATE_MAX:
        raise SanquanError("BAD_VAT", f'{vat!r}: write "6%" if the price includes VAT, "6% extra" if it does not, or "exempt"')
    return Vat(rate, not match[2])


def with_vat(operation: wire.Operation, vat: Vat | None) -> list[wire.Operation]:
    """A new listing gets its VAT in the same transaction, so that no order can come between them."""
    if not vat or "create_listing" not in operation:
        return [operation]
    return [operation, {"set_vat": vat.to_wire() | {"listing_reference": operation["create_listing"]["reference"]}}]

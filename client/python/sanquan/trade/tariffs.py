"""An exchange's tariff: the share of each payment that it asks of new listings. It is a public statement."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import get_args

from .. import answers, wire
from ..errors import require
from .session import Session

_WHOLE = 10_000


@dataclass(frozen=True)
class Tariff:
    """In basis points: 300 is 3%."""

    files: int
    calls: int


async def load_tariffs(session: Session) -> dict[str, Tariff]:
    tariffs = {}
    if await session.has_editions():
        async for entry in session.items(answers.StatementPage, lambda page: page["statements"], "/v1/statements",
                                         subject="network", form="exchange-tariff", status="IN_FORCE"):
            values = {one["name"]: one["value"] for one in entry["statement"]["terms"]["values"]}
            tariffs[entry["statement"]["signer"]] = Tariff(int(values["files"]), int(values["calls"]))
    return tariffs


def check_fee(fee: int | None) -> None:
    require(fee is None or (type(fee) is int and 0 <= fee < _WHOLE), "BAD_REQUEST", "`fee` is in basis points: pass 300 for 3%")


def fee_of(split: Sequence[wire.SplitShare]) -> int:
    return sum(share["basis_points"] for share in split if share["part"] == "EXCHANGE_FEE")


def set_fee(listing: wire.CreateListing, seller: str, fee: int | None) -> None:
    """Only the seller's own share pays for the difference. If that is too small, the fee stays lower."""
    check_fee(fee)
    shares = [share.copy() for share in listing["split"] if share["part"] != "EXCHANGE_FEE"]
    own = next((share for share in shares if share["organisation"] == seller and share["part"] in ("OPERATOR", "OWNER")), None)
    if own is None or fee is None:
        return
    both = own["basis_points"] + fee_of(listing["split"])
    paid = min(fee, both - 1)
    own["basis_points"] = both - paid
    if paid:
        shares.append({"part": "EXCHANGE_FEE", "organisation": listing["exchange"], "basis_points": paid})
    listing["split"] = sorted(shares, key=lambda share: get_args(wire.SplitPart).index(share["part"]))

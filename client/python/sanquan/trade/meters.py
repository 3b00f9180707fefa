"""`client.meters`: the calls and the deposits of APIs. `client.api` opens a meter and calls under it."""

import asyncio
import time
from dataclasses import dataclass, field
from datetime import datetime
from typing import Literal

from .. import answers
from ..amounts import Money
from ..errors import Refused
from .session import Session, collect, segment
from .values import HasId, id_of, time_of

_POLL_SECONDS = 0.2


@dataclass(frozen=True)
class Meter:
    """It allows `calls` calls, and the seller has been paid for `claimed` of them. A package has no money here.

    `left` is the rest of the deposit, which is back with the buyer once the meter is CLOSED.
    An ENDED meter takes no calls, and its seller may claim until `claim_until`.
    """

    id: str
    status: Literal["OPEN", "ENDED", "CLOSED"]
    calls: int
    claimed: int
    paid: Money | None
    left: Money | None
    order: str = field(repr=False)
    listing: str = field(repr=False)
    asset: str = field(repr=False)
    buyer: str = field(repr=False)
    seller: str = field(repr=False)
    until: datetime = field(repr=False)
    claim_until: datetime = field(repr=False)
    raw: answers.Meter = field(repr=False, compare=False)


class AsyncMeters:
    def __init__(self, session: Session) -> None:
        self._session, self._client = session, session.client

    async def list(self, *, asset: str | None = None, limit: int | None = None) -> list[Meter]:
        """Your meters that are not closed, as buyer or seller."""
        meters = self._session.items(answers.MeterPage, lambda page: page["meters"], "/v1/meters", asset=asset)
        return await collect(meters, self._read, limit)

    async def get(self, meter: HasId | str) -> Meter:
        """A meter that you are a party to, as it is now."""
        return await self._load(id_of(meter))

    async def close(self, meter: HasId | str) -> Meter:
        """Ends your calls, and waits until the seller has made its last claim and the rest of the deposit is back.

        If the seller stays silent for the client's `timeout`, the meter is only ENDED. Repeat the call after its `claim_until`.
        """
        now, deadline = await self.get(meter), time.monotonic() + self._session.timeout
        try:
            if now.status != "CLOSED":
                now = await self._load(now.id, (await self._client.send({"close_meter": {"meter": now.id}})).height)
        except Refused as refusal:
            if refusal.code not in ("METER_CLOSED", "METER_TOO_EARLY"):
                raise
        while now.status != "CLOSED" and time.monotonic() < deadline:
            await asyncio.sleep(_POLL_SECONDS)
            now = await self.get(meter)
        return now

    async def _load(self, meter: str, height: int | None = None) -> Meter:
        return await self._read((await self._session.get_from(answers.MeterAnswer, height, f"/v1/meters/{segment(meter)}"))["meter"])

    async def _read(self, raw: answers.Meter) -> Meter:
        deposit, paid = [await self._session.currencies.read_optional(one) for one in (raw.get("deposit"), raw.get("paid"))]
        return Meter(
            id=raw["id"], status=raw["effective_status"], calls=int(raw["calls"]), claimed=int(raw["claimed"]), paid=paid,
            left=deposit and paid and Money(deposit.currency, deposit.minor - paid.minor, deposit.places),
            order=raw["order"], listing=raw["listing"], asset=raw["asset"], buyer=raw["buyer"], seller=raw["seller"],
            until=time_of(raw["until_ms"]), claim_until=time_of(raw["claim_until_ms"]), raw=raw)

"""`client.offers`: prices that hold for one buyer. A private offer is a negotiation that its seller concluded alone."""

import secrets
from dataclasses import dataclass
from datetime import datetime
from typing import cast

from .. import answers
from ..amounts import Money, Price
from ..errors import Refused, SanquanError, require
from .session import Session, segment
from .values import Duration, HasId, end_ms, id_of, optional_time_of, time_of


@dataclass(frozen=True)
class Offer:
    """A price that a buyer can use for one order. A private offer ends at `until`, and a negotiated price has no end."""

    id: str
    listing: str
    buyer: str
    seller: str
    price: Money | None
    until: datetime | None


class AsyncOffers:
    def __init__(self, session: Session) -> None:
        self._session, self._client = session, session.client

    async def create(self, listing: HasId | str, *, to: str, price: Price, until: datetime | Duration = "14d",
                     reference: str | None = None) -> Offer:
        """Offers your listing to one buyer for less. The buyer's next order uses that price. A repeated `reference` returns the first."""
        await self._session.require_editions("private offers")
        buyer = self._client.profile.organisation_id(to)
        try:
            outcome = await self._client.send({"make_private_offer": {
                "reference": reference or f"offer-{secrets.token_hex(12)}", "listing": id_of(listing), "buyer": buyer,
                "price": (await self._session.currencies.read(price)).to_wire(),
                "valid_until_ms": end_ms(until, await self._session.now_ms())}})
        except Refused as refusal:
            if refusal.code != "REFERENCE_USED":
                raise
            first = await self._get(refusal.facts["used_by"])
            require((first.listing, first.buyer) == (id_of(listing), buyer), "REFERENCE_USED",
                    f"{reference!r} belongs to offer {first.id}, which is for another listing or buyer")
            return first
        await self._session.get_from(answers.ListingAnswer, outcome.height, f"/v1/market/listings/{segment(id_of(listing))}")
        return await self._get(outcome.subject)

    async def withdraw(self, offer: HasId | str, *, reason: str = "withdrawn by the seller") -> None:
        """Ends your offer, unless an order has used it."""
        found = await self._get(id_of(offer))
        await self._client.send({"negotiate": {"negotiation": found.id, "listing": found.listing, "message": "TERMINATE",
                                               "reason": reason}})

    async def list(self, *, listing: HasId | str | None = None) -> list[Offer]:
        """The offers and negotiated prices that you have made or received, and that can still be used."""
        now, offers = time_of(str(await self._session.now_ms())), []
        async for entry in self._session.items(answers.RecordPage, lambda page: page["records"], "/v1/records",
                                               key="negotiation/", limit=200):
            record = cast(answers.NegotiationRecord, entry["record"])
            if record["state"] == "FINALIZED" and not record["used"] and (not listing or record["listing"] == id_of(listing)):
                offers.append(await self._read(entry))
        return [offer for offer in offers if not offer.until or now < offer.until]

    async def _get(self, offer: str) -> Offer:
        key = f"negotiation/{offer}"
        entry = await self._session.entry(key)
        if not entry:
            raise SanquanError("NOT_FOUND", f"you have no offer {offer}; offers.list shows yours")
        return await self._read(entry)

    async def _read(self, entry: answers.RecordEntry) -> Offer:
        record = cast(answers.NegotiationRecord, entry["record"])
        return Offer(record["id"], record["listing"], record["consumer"], record["provider"],
                     await self._session.currencies.read_optional(record.get("price")), optional_time_of(entry.get("offer_until_ms")))

"""`client.orders`: each step of an order. `client.buy` takes all of the buyer's steps in one call."""

import asyncio
import builtins
from dataclasses import dataclass, field
from datetime import datetime
from typing import Literal

from .. import wire
from ..amounts import Money, Price
from ..codec import Json
from ..errors import Refused, SanquanError, require
from ..proof.trade import verify_trade
from .escrow import Complaint, Deposit, read_complaint, read_deposit
from .listings import AsyncListings, Listing
from .session import Session, collect, segment
from .values import Duration, HasId, duration_ms, id_of, optional_time_of, time_of

OrderStatus = Literal["FUNDED", "DELIVERED", "DELIVERY_ACCEPTED", "COMPLAINED", "SETTLED", "REFUNDED"]
_ACCEPTANCE_MS = duration_ms("7d")


@dataclass(frozen=True)
class Order:
    """A purchase of a licence, or without a `listing` of the asset itself. The price waits in escrow until it is settled or refunded.

    `grant` is the licence, from the settlement on. `paid` has what each payee got, as far as you may see it.
    `content` is the fingerprint that was ordered. The price of calls stays in escrow after the settlement, as a `deposit`.
    `remedies` names what you can do now. `orders.list` leaves these three, `complaint` and `complaint_deadline` out.
    """

    id: str
    status: OrderStatus
    listing: str
    asset: str
    buyer: str
    seller: str
    price: Money | None
    grant: str | None
    purpose: str = field(repr=False)
    placed: datetime = field(repr=False)
    delivery_deadline: datetime = field(repr=False)
    acceptance_deadline: datetime = field(repr=False)
    complaint_deadline: datetime | None = field(repr=False)
    settled: datetime | None = field(repr=False)
    content: str | None = field(repr=False)
    delivered: str | None = field(repr=False)
    paid: dict[str, Money] = field(repr=False, compare=False)
    raw: Json = field(repr=False, compare=False)
    deposit: Deposit | None = field(default=None, repr=False)
    complaint: Complaint | None = field(default=None, repr=False)  # while it is open
    remedies: tuple[str, ...] = field(default=(), repr=False)


async def own_purchase(session: Session, listing: str) -> Json:
    """What the node finds among our orders and licences for the listing's asset."""
    return await session.client.get(f"/v1/market/listings/{segment(listing)}/purchase")


async def default_reference(session: Session, listing: str) -> str:
    """The command line asks the same, so each finds the other's order."""
    own = await own_purchase(session, listing)
    held = f"order {own['order']} (listing {own['listing']}, reference {own['reference']!r})" if own["order"] else f"licence {own['grant']}"
    require(not own["already_bought"], "ALREADY_BOUGHT", f"you have {held} for this asset; pass a new `reference` to buy again")
    return str(own["reference"])


async def check_price(session: Session, price: Money | None, max_price: Price | None) -> None:
    limit = await session.currencies.read_optional(max_price)
    require(not price or not limit or (price.currency == limit.currency and price.minor <= limit.minor),
            "PRICE_ABOVE_LIMIT", f"the price is {price}, and your limit is {limit}")


def only_purpose(purposes: tuple[str, ...]) -> str:
    require(len(purposes) <= 1, "PURPOSE_NOT_OFFERED", f"pass one of these as `purpose`: {', '.join(map(repr, purposes))}")
    return purposes[0] if purposes else ""


class AsyncOrders:
    def __init__(self, session: Session) -> None:
        self._session, self._client = session, session.client

    async def create(self, listing: HasId | str, *, reference: str | None = None, purpose: str | None = None,
                     max_price: Price | None = None, deliver_within: Duration = "1h") -> Order:
        """Orders a licence and moves its price into escrow. A repeated `reference` returns the first order and pays nothing.

        Without one, it returns your open order for the asset, whichever listing that names. Pass a new one to buy the asset again.
        """
        used = reference or await default_reference(self._session, id_of(listing))
        order = await self.by_reference(used)
        if order is None:
            offer = listing if isinstance(listing, Listing) else await AsyncListings(self._session).get(listing)
            await check_price(self._session, offer.order_price, max_price)
            require(not offer.sealed_only, "SEALING_REQUIRED",
                    f"the seller delivers only sealed, and this package cannot open a copy; run `sanquan buy {offer.id} -o FILE`")
            order = await self._place(offer, used, purpose or only_purpose(offer.purposes), duration_ms(deliver_within))
        require(order.listing == id_of(listing) or not reference, "REFERENCE_USED",
                f"{reference!r} belongs to order {order.id} of another listing")
        return order

    async def get(self, order: HasId | str) -> Order:
        """An order that you are a party to, as it is now."""
        return await self._load(id_of(order))

    async def by_reference(self, reference: str) -> Order | None:
        """The order that you placed under this reference, if any."""
        order = await self._session.referenced("order", reference)
        return await self._load(order) if order else None

    async def list(self, *, status: OrderStatus | None = None, asset: str | None = None, limit: int | None = None) -> list[Order]:
        """The orders that you may see, as buyer, seller, owner or office."""
        orders = self._client.items("/v1/market/orders", status=status, asset=asset)
        return await collect(orders, lambda record: self._read({"order": record}), limit)

    async def deliver(self, order: HasId | str, *, content: str) -> Order:
        """States the fingerprint of what you handed over. `sanquan serve` does this for the files that it serves."""
        return await self._step(order, {"deliver": {"order": id_of(order), "delivered": content}})

    async def accept(self, order: HasId | str, *, content: str) -> Order:
        """Confirms the fingerprint of what you received. This ends your right to complain."""
        return await self._step(order, {"accept_delivery": {"order": id_of(order), "received": content}})

    async def complain(self, order: HasId | str, *, reason: str, evidence: str | None = None) -> Order:
        """Disputes a delivery or the rest of a deposit, which stays in escrow. `evidence` is a fingerprint, by default the reason's."""
        return await self._step(order, {"complain": {"order": id_of(order), "reason": reason,
                                                     "evidence": evidence or self._client.chain.content_digest(reason.encode())}})

    async def withdraw_complaint(self, order: HasId | str) -> Order:
        """Takes your complaint back. A delivery then counts as accepted, and a deposit runs on."""
        return await self._step(order, {"withdraw_complaint": {"order": id_of(order)}})

    async def refer_complaint(self, order: HasId | str, *, reason: str) -> Order:
        """Takes an undecided complaint or appeal to the stand-ins. No deadline decides against you afterwards."""
        return await self._step(order, {"refer_complaint": {"order": id_of(order), "reason": reason}})

    async def appeal(self, order: HasId | str, *, reason: str, evidence: str | None = None) -> Order:
        """Appeals against the ruling on a complaint. The second ruling is final, and can be worse for you."""
        return await self._step(order, {"make_statement": {
            "form": "dispute-appeal", "subject": f"order/{id_of(order)}", "values": [{"name": "reason", "value": reason}],
            "evidence": evidence or self._client.chain.content_digest(reason.encode())}})

    async def cancel(self, order: HasId | str, *, reason: str = "") -> Order:
        """Refunds an undelivered order. The seller may do so at any time, and the buyer after the delivery deadline."""
        return await self._step(order, {"cancel_order": {"order": id_of(order), "reason": reason}})

    async def settle(self, order: HasId | str) -> Order:
        """Pays the escrow out and gives the buyer its licence, or the asset. The price of calls becomes a deposit instead."""
        return await self._step(order, {"settle_order": {"order": id_of(order)}})

    async def deposits(self, *, ripe: bool = False, asset: str | None = None, limit: int | None = None) -> builtins.list[Deposit]:
        """The open and disputed deposits that you may see, or only the `ripe` ones."""
        deposits = self._client.items("/v1/deposits", "deposits", ripe="true" if ripe else None, asset=asset)
        return await collect(deposits, lambda raw: read_deposit(raw, self._session.currencies), limit)

    async def settle_deposit(self, order: HasId | str) -> Order:
        """Carries out the result of a complaint about a deposit, or pays its rest out after the term. The rules say who gets what."""
        return await self._step(order, {"settle_deposit": {"order": id_of(order)}})

    async def voucher(self, order: HasId | str) -> bytes:
        """The verified voucher of a settled order. Anybody can check it with `verify_trade`."""
        voucher = await self._client.download("/v1/proofs/trade", id=id_of(order))
        trade = await asyncio.to_thread(verify_trade, voucher, self._client.chain.id)
        require(trade.id == id_of(order), "BAD_ANSWER", "the node proved something else")
        return voucher

    async def _place(self, listing: Listing, reference: str, purpose: str, delivery_ms: int) -> Order:
        deliver_by = await self._session.now_ms() + delivery_ms
        acceptance_ms = min(_ACCEPTANCE_MS, int(listing.raw.get("acceptance_ms_max", 0)) or _ACCEPTANCE_MS)
        terms: wire.PlaceOrder = {"client_reference": reference, "listing": listing.id, "purpose": purpose,
                                  "delivery_deadline_ms": deliver_by, "acceptance_deadline_ms": deliver_by + acceptance_ms}
        if price := listing.order_price:
            terms["price"] = price.to_wire()
        try:
            return await self._load((await self._client.send({"place_order": terms})).subject)
        except Refused as refusal:
            if refusal.code != "REFERENCE_USED":
                raise
            return await self._load(refusal.facts["used_by"])

    async def _step(self, order: HasId | str, operation: wire.Operation) -> Order:
        return await self._load(id_of(order), (await self._client.send(operation)).height)

    async def _load(self, order: str, height: int | None = None) -> Order:
        answer = await self._session.get_from(height, f"/v1/market/orders/{segment(order)}")
        if answer["order"]["id"] != order:
            raise SanquanError("BAD_ANSWER", "the node showed another order")
        return await self._read(answer)

    async def _read(self, answer: Json) -> Order:
        record, deposit = answer["order"], answer.get("deposit")
        price = await self._session.currencies.read_optional(record.get("price"))
        paid: dict[str, int] = {}
        for part in (deposit or record)["paid"]:
            paid[part["organisation"]] = paid.get(part["organisation"], 0) + int(part["amount"])
        return Order(
            id=record["id"], status=record["status"], listing=record["listing"], asset=record["asset"], buyer=record["buyer"],
            seller=record["seller"], price=price, grant=record["usage_grant"] or None, purpose=record["purpose"],
            placed=time_of(record["placed_ms"]), delivery_deadline=time_of(record["delivery_deadline_ms"]),
            acceptance_deadline=time_of(record["acceptance_deadline_ms"]), settled=optional_time_of(record["settled_ms"]),
            complaint_deadline=optional_time_of(answer.get("complaint_deadline_ms")),
            content=answer.get("ordered_content") or None, delivered=record["delivered"] or None,
            paid={payee: Money(price.currency, minor, price.places) for payee, minor in paid.items()} if price else {}, raw=answer,
            deposit=await read_deposit(deposit, self._session.currencies) if deposit else None, complaint=read_complaint(answer),
            remedies=tuple(remedy["kind"] for remedy in answer.get("remedies", [])))

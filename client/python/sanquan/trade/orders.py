"""`client.orders`: each step of an order. `client.buy` takes all of the buyer's steps in one call."""

import asyncio
import builtins
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Literal, cast

from .. import answers, wire
from ..amounts import Money, Price
from ..errors import Refused, SanquanError, require
from ..proof.trade import verify_trade
from .. import payment_references
from .account import OrderAccount, read_account
from .escrow import Complaint, Deposit, read_complaint, read_deposit
from .holdings import optional_holding
from .listings import AsyncListings, Listing
from .quotes import Quote, check_price, check_quote, is_same_plan, load_quote, own_purchase
from .session import Session, collect, segment
from .values import Duration, HasId, duration_ms, id_of, optional_time_of, time_of

# Released programs may import check_price and own_purchase from here.
__all__ = ["AsyncOrders", "Order", "OrderStatus", "check_price", "default_reference", "only_purpose", "own_purchase", "place_order",
           "renewal_of"]

OrderStatus = Literal["FUNDED", "DELIVERED", "DELIVERY_ACCEPTED", "COMPLAINED", "SETTLED", "REFUNDED"]
_ACCEPTANCE_MS = duration_ms("7d")


@dataclass(frozen=True)
class Order:
    """A purchase of a licence, or without a `listing` of the asset itself. The price waits in escrow until it is settled or refunded.

    `grant` is the licence, from the settlement on. `paid` has what each payee got, as far as you may see it.
    `content` is the fingerprint that was ordered. The price of calls or of a subscription stays in escrow as a `deposit`.
    `remedies` names what you can do now. `orders.list` leaves `content`, `complaint_deadline` and all that follows `raw` out.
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
    raw: answers.OrderAnswer = field(repr=False, compare=False)
    deposit: Deposit | None = field(default=None, repr=False)
    complaint: Complaint | None = field(default=None, repr=False)  # while it is open
    remedies: tuple[str, ...] = field(default=(), repr=False)
    edition: int | None = field(default=None, repr=False)  # of a series, that it delivers
    renews: str | None = field(default=None, repr=False)  # the order whose licence it continues
    begins: datetime | None = field(default=None, repr=False)  # when that licence ends
    renewed_by: str | None = field(default=None, repr=False)
    refunded: Money | None = field(default=None, repr=False)  # what the seller has given back with `orders.refund`
    refundable: Money | None = field(default=None, repr=False)  # what it still can
    account: OrderAccount | None = field(default=None, repr=False)


async def renewal_of(session: Session, order: str) -> tuple[str, Order | None]:
    """The reference under which every program renews an order, and the renewal that has it. Cancelled ones are passed over."""
    reference, attempt = payment_references.renewal(order, 1), 1
    while (placed := await AsyncOrders(session).by_reference(reference)) and placed.status == "REFUNDED":
        attempt += 1
        reference = payment_references.renewal(order, attempt)
    return reference, placed


def _refund_references(order: str, part: Money | None) -> list[str]:
    if part is None:
        return [payment_references.refund_of_rest(order)]
    return payment_references.refund(order, str(part.minor), part.currency)


async def _reference_after_trial(session: Session, wanted: Listing) -> str | None:
    """A trial does not stand in the way of a paid plan, which continues it."""
    holding = await optional_holding(session, wanted.asset)
    if not holding or (wanted.plan and wanted.plan.trial):
        return None
    for licence in holding.licences[-2:]:  # a repeat finds the paid licence behind the trial's
        if licence.order and licence.listing and (plan := (await AsyncListings(session).get(licence.listing)).plan) and plan.trial:
            reference, placed = await renewal_of(session, licence.order)
            if placed.listing in (wanted.id, wanted.successor) if placed else licence.order == holding.renews:
                return reference
    return None


async def default_reference(session: Session, listing: str) -> str:
    """The command line asks the same, so each finds the other's order."""
    own = await own_purchase(session, listing)
    if own["already_bought"]:
        wanted = await AsyncListings(session).get(listing)
        if wanted.successor:  # an earlier call that named this listing may have been led there
            own = await own_purchase(session, wanted.successor)
        if own["already_bought"] and (reference := await _reference_after_trial(session, wanted)):
            return reference
    held = f"order {own['order']} (listing {own['listing']}, reference {own['reference']!r})" if own["order"] else f"licence {own['grant']}"
    require(not own["already_bought"], "ALREADY_BOUGHT", f"you have {held} for this asset; pass a new `reference` to buy again")
    return own["reference"]


async def place_order(session: Session, quote: Quote, reference: str, purpose: str | None, deliver_within: Duration = "1h", *,
                      must_renew: bool = False) -> Order:
    """Orders what a checked quote says. A repeated reference returns the first order."""
    listing = quote.listing
    require(not listing.sealed_only, "SEALING_REQUIRED",
            f"the seller delivers only sealed, and this package cannot open a copy; run `sanquan buy {listing.id} -o FILE`")
    deliver_by = await session.now_ms() + duration_ms(deliver_within)
    acceptance_ms = min(_ACCEPTANCE_MS, int(listing.raw.get("acceptance_ms_max", 0)) or _ACCEPTANCE_MS)
    terms: wire.PlaceOrder = {"client_reference": reference, "listing": listing.id, "purpose": purpose or only_purpose(listing.purposes),
                              "delivery_deadline_ms": deliver_by, "acceptance_deadline_ms": deliver_by + acceptance_ms,
                              "negotiation": quote.negotiation or "", "renews": quote.renews or ""}
    if price := quote.order_price:
        terms["price"] = price.to_wire()
    refusal = await session.would_refuse({"place_order": terms}) if quote.renews and not must_renew else None
    if refusal and refusal.code == "NOT_RENEWABLE":  # a listing with other rights gives a licence of its own
        terms["renews"] = ""
    try:
        order = (await session.client.send({"place_order": terms})).subject
    except Refused as refused:
        if refused.code != "REFERENCE_USED":
            raise
        order = refused.facts["used_by"]
    return await AsyncOrders(session).get(order)


def only_purpose(purposes: tuple[str, ...]) -> str:
    require(len(purposes) <= 1, "PURPOSE_NOT_OFFERED", f"pass one of these as `purpose`: {', '.join(map(repr, purposes))}")
    return purposes[0] if purposes else ""


class AsyncOrders:
    def __init__(self, session: Session) -> None:
        self._session, self._client = session, session.client

    async def create(self, listing: HasId | str, *, reference: str | None = None, purpose: str | None = None,
                     max_price: Price | None = None, deliver_within: Duration = "1h") -> Order:
        """Orders a licence and moves its price into escrow. A repeated `reference` returns the first order and pays nothing.

        Without one, it returns your open order for the asset, whichever listing that names. A new one renews your licence.
        It uses any price that was agreed with you. An old listing leads to its successor, which needs `max_price` if it asks more.
        """
        used = reference or await default_reference(self._session, id_of(listing))
        order = await self.by_reference(used)
        if order is None:
            quote = await self.quote(listing)
            await check_quote(self._session, quote, max_price)
            order = await place_order(self._session, quote, used, purpose, deliver_within)
        require(not reference or await is_same_plan(self._session, listing, order.listing), "REFERENCE_USED",
                f"{reference!r} belongs to order {order.id} of another listing")
        return order

    async def quote(self, listing: HasId | str) -> Quote:
        """What `create` would order for you now, and at which price."""
        return await load_quote(self._session, listing)

    async def get(self, order: HasId | str) -> Order:
        """An order that you are a party to, as it is now."""
        return await self._load(id_of(order))

    async def by_reference(self, reference: str) -> Order | None:
        """The order that you placed under this reference, if any."""
        order = await self._session.referenced("order", reference)
        return await self._load(order) if order else None

    async def list(self, *, status: OrderStatus | None = None, asset: str | None = None, limit: int | None = None) -> list[Order]:
        """The orders that you may see, as buyer, seller, owner or office."""
        orders = self._session.items(answers.OrderPage, lambda page: page["orders"], "/v1/market/orders", status=status, asset=asset)
        return await collect(orders, lambda record: self._read(cast(answers.OrderAnswer, {"order": record})), limit)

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

    async def refund(self, order: HasId | str, *, money: Price | None = None, reason: str = "", reference: str | None = None) -> Order:
        """Gives back `money`, or all that is left of a settled order's price, from your own balance. The licence runs on.

        A repeat pays nothing, in any program. To give the same sum back a second time, pass a new `reference`.
        """
        await self._session.require_editions("refunds")
        before = await self.get(order)
        require(before.status == "SETTLED", "ORDER_STATUS", f"order {before.id} is not settled; orders.cancel refunds an undelivered one")
        amount = await self._session.currencies.read_optional(money) or before.refundable
        if not amount or not amount.minor:
            if money is None and before.refunded:
                return before
            raise SanquanError("BAD_AMOUNT", f"a refund must be above zero, and {before.id} has {before.refundable or 'nothing'} left")
        chosen, *earlier = [reference] if reference else _refund_references(before.id, None if money is None else amount)
        for spelling in earlier:
            if await self._session.referenced("refund", spelling) == before.id:
                return await self.get(order)
        try:
            return await self._step(order, {"refund_order": {"reference": chosen, "order": before.id, "money": amount.to_wire(),
                                                             "reason": reason}})
        except Refused as refusal:
            if refusal.code != "REFERENCE_USED" or refusal.facts["used_by"] != before.id:
                raise
            return await self._load(before.id, refusal.outcome.height)

    async def deposits(self, *, ripe: bool = False, asset: str | None = None, limit: int | None = None) -> builtins.list[Deposit]:
        """The open and disputed deposits that you may see, or only the `ripe` ones."""
        deposits = self._session.items(answers.DepositPage, lambda page: page["deposits"], "/v1/deposits",
                                       ripe="true" if ripe else None, asset=asset)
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

    async def _step(self, order: HasId | str, operation: wire.Operation) -> Order:
        return await self._load(id_of(order), (await self._client.send(operation)).height)

    async def _load(self, order: str, height: int | None = None) -> Order:
        answer = await self._session.get_from(answers.OrderAnswer, height, f"/v1/market/orders/{segment(order)}")
        if answer["order"]["id"] != order:
            raise SanquanError("BAD_ANSWER", "the node showed another order")
        return await self._read(answer)

    async def _read(self, answer: answers.OrderAnswer) -> Order:
        record, deposit, holding = answer["order"], answer.get("deposit"), answer.get("holding")
        price = await self._session.currencies.read_optional(record.get("price"))
        refunded, refundable = [await self._session.currencies.read(one) if one and one["currency"] else None
                                for one in (answer["refund"].get("refunded") if "refund" in answer else None, answer.get("refundable"))]
        paid: dict[str, int] = {}
        for part in (deposit or record)["paid"]:
            paid[part["organisation"]] = paid.get(part["organisation"], 0) + int(part["amount"])
        order = Order(
            id=record["id"], status=cast(OrderStatus, record["status"]), listing=record["listing"], asset=record["asset"],
            buyer=record["buyer"], seller=record["seller"], price=price, grant=record["usage_grant"] or None, purpose=record["purpose"],
            placed=time_of(record["placed_ms"]), delivery_deadline=time_of(record["delivery_deadline_ms"]),
            acceptance_deadline=time_of(record["acceptance_deadline_ms"]), settled=optional_time_of(record["settled_ms"]),
            complaint_deadline=optional_time_of(answer.get("complaint_deadline_ms")),
            content=answer.get("ordered_content") or None, delivered=record["delivered"] or None,
            paid={payee: Money(price.currency, minor, price.places) for payee, minor in paid.items()} if price else {}, raw=answer,
            deposit=await read_deposit(deposit, self._session.currencies) if deposit else None, complaint=read_complaint(answer),
            remedies=tuple(remedy["kind"] for remedy in answer.get("remedies", [])), refunded=refunded, refundable=refundable,
            account=await read_account(answer.get("account"), self._session.currencies))
        if not holding:
            return order
        return replace(order, edition=holding["edition"] or None, renews=holding["renews"] or None,
                       begins=optional_time_of(holding["begins_ms"]), renewed_by=holding["renewed_by"] or None)

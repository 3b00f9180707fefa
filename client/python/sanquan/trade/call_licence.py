"""From a listing of calls to an open meter. As in a purchase, the order's status says what is left to do."""

import secrets
from dataclasses import dataclass

from .. import answers, wire
from ..amounts import Money
from ..errors import Refused, SanquanError, require
from ..keys import PrivateKey
from .. import payment_references
from .balances import AsyncBalances
from .call_offer import CallOffer
from .holdings import running_licences
from .listings import AsyncListings, Listing
from .orders import AsyncOrders, Order
from .purchase import awaited_delivery, settling_operations, still_running
from .quotes import check_price, is_same_plan, own_purchase
from .renewals import counted_uses
from .service import SellerRequests, Source
from .session import Session

_CALLS_MAX = 10**12


@dataclass(frozen=True)
class MeterTerms:
    limit: Money | None
    calls: int | None
    lasts_ms: int
    reference: str | None
    purpose: str | None


@dataclass(frozen=True)
class OpenedMeter:
    id: str
    key: PrivateKey
    calls: int
    seller: str
    offer: CallOffer


def _offer_of(listing: Listing) -> CallOffer:
    if not listing.calls:
        raise SanquanError("CALLS_NOT_OFFERED", f"{listing.id} sells no calls; `buy` downloads its file")
    return listing.calls


async def have_calls_delivered(session: Session, order: Order) -> Order:
    """The order, once it only lacks the buyer's last steps."""
    order = await still_running(session, order)
    if order.status == "FUNDED":
        await SellerRequests(session, Source(order.seller, order.asset, "", order.id)).ask_for_calls()
        order = await awaited_delivery(session, order)
    # A network that is not strict takes any fingerprint.
    require(order.status != "DELIVERED" or order.delivered == order.content, "WRONG_CONTENT",
            f"the seller recorded another delivery than you ordered; call orders.complain({order.id!r}, reason=…) before the deadline")
    return order


class MeterOpener:
    def __init__(self, session: Session, listing: Listing, terms: MeterTerms) -> None:
        self._session, self._listing, self._offer, self._terms = session, listing, _offer_of(listing), terms
        self._orders = AsyncOrders(session)

    async def open(self) -> OpenedMeter:
        """Pays only if the limit and the balance allow a call, and the seller serves the API."""
        listing, terms = self._listing, self._terms
        reference = terms.reference or await self._default_reference()
        order = (None if terms.reference else await self._oldest_with_calls()) or await self._orders.by_reference(reference)
        if order:
            require(await is_same_plan(self._session, listing, order.listing), "ALREADY_BOUGHT",
                    f"{reference!r} belongs to an order of another listing; pass a new `reference` to buy the calls of {listing.id}")
            self._listing, price = listing if order.listing == listing.id else await AsyncListings(self._session).get(order.listing), None
        else:
            quote = await self._orders.quote(listing)
            self._listing, price = quote.listing, quote.price
        self._offer = _offer_of(self._listing)
        calls = await self._count_calls(price, order)
        await self._check_funds(price, self._offer.cost(calls))
        await SellerRequests(self._session, Source(listing.seller, listing.asset, "")).probe()
        order = order or await self._orders.create(listing, reference=reference, purpose=terms.purpose, max_price=price)
        try:
            return await self._open(await have_calls_delivered(self._session, order), calls)
        except Refused as refusal:  # another of the buyer's programs may have settled the order first
            if refusal.code != "ORDER_STATUS":
                raise
            return await self._open(await have_calls_delivered(self._session, await self._orders.get(order)), calls)

    async def _default_reference(self) -> str:
        """`sanquan call` chooses the same, so each finds the other's licence."""
        own = await own_purchase(self._session, self._listing.id)
        is_first = not own["order"] and not own["already_bought"]
        # A licence from another listing of the asset has other routes and prices, or is for its file.
        is_ours = is_first or await is_same_plan(self._session, self._listing, own["listing"])
        return own["reference"] if is_ours else payment_references.call_licence(self._listing.id)

    async def _oldest_with_calls(self) -> Order | None:
        """Packages add up, and the older one ends first."""
        for licence in await running_licences(self._session, self._listing.asset):
            if (licence.order and await is_same_plan(self._session, self._listing, licence.listing or "")
                    and await self._calls_of_licence(licence.grant) > 0):
                return await self._orders.get(licence.order)
        return None

    async def _count_calls(self, price: Money | None, order: Order | None) -> int:
        """The most that the limit, the licence and the caller allow."""
        limit, offer = self._terms.limit, self._offer
        require(limit or not (price or offer.price), "CALL_LIMIT_NEEDED", 'pass the most that you would spend, such as limit="10.00:CNY"')
        await check_price(self._session, price, limit)
        bounds = [_CALLS_MAX if self._terms.calls is None else self._terms.calls]
        if limit and offer.price:
            left = limit.minor - (price.minor if price else 0) if limit.currency == offer.price.currency else 0
            require(left * offer.per_calls >= offer.price.minor, "PRICE_ABOVE_LIMIT", f"your limit of {limit} pays for no call")
            bounds.append(left * offer.per_calls // offer.price.minor)
        bounds.append(await self._calls_of_licence(order.grant if order else None))
        require(bounds[-1] > 0, "USE_COUNT_EXCEEDED", "the licence's calls are spent, or an open meter holds them; "
                                                      "use meters.close, or buy more with `renew` or a new `reference`")
        require(bounds[0] > 0, "METER_TERMS", "a meter needs at least one call")
        return min(bounds)

    async def _calls_of_licence(self, grant: str | None) -> int:
        if grant:
            return int((await self._session.get(answers.AccessAnswer, "/v1/access", grant=grant, calls=1)).get("uses_left", _CALLS_MAX))
        counted = counted_uses(self._listing)
        return _CALLS_MAX if counted is None else counted

    async def _check_funds(self, *costs: Money | None) -> None:
        for currency in {cost.currency for cost in costs if cost}:
            balance = await AsyncBalances(self._session).get(currency)
            needed = Money(currency, sum(cost.minor for cost in costs if cost and cost.currency == currency), balance.places)
            require(needed.minor <= balance.minor, "INSUFFICIENT_FUNDS", f"this needs {needed}, and you have {balance}; lower the limit")

    async def _open(self, order: Order, calls: int) -> OpenedMeter:
        key = PrivateKey.generate(self._session.client.chain.key_algorithm)
        meter: wire.OpenMeter = {"reference": payment_references.meter(secrets.token_hex(12)), "order": order.id, "calls": calls,
                                 "key": {"algorithm": key.public_key.algorithm, "key": key.public_key.key},
                                 "purpose": self._terms.purpose or "", "until_ms": await self._session.now_ms() + self._terms.lasts_ms}
        if deposit := self._offer.cost(calls):
            meter["deposit"] = deposit.to_wire()
        outcome = await self._session.client.send(*settling_operations(order), {"open_meter": meter})
        return OpenedMeter(outcome.results[-1]["subject"], key, calls, order.seller, self._offer)

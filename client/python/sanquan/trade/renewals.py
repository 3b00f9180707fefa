"""Which order continues a holding. `client.renew` places it and takes all its steps."""

from dataclasses import dataclass, replace
from datetime import timedelta

from .. import answers
from ..amounts import Price
from ..errors import SanquanError, require
from .editions import AsyncEditions
from .holdings import AsyncHoldings, Holding
from .listings import AsyncListings, Listing
from .orders import AsyncOrders, Order, renewal_of
from .quotes import Quote, check_no_dearer, check_quote, load_quote
from .session import Session
from .values import time_of

_REPEAT = timedelta(hours=1)  # a program that was killed is normally run again within this time


@dataclass(frozen=True)
class Renewal:
    """A settled order, and the holding that it has continued."""

    order: Order
    holding: Holding


@dataclass(frozen=True)
class RenewalWish:
    """`due` is the order whose licence a follower has found to end soon. It is renewed once, however fresh it is."""

    plan: str | None = None
    max_price: Price | None = None
    reference: str | None = None
    purpose: str | None = None
    due: str | None = None


@dataclass(frozen=True)
class NewRenewal:
    quote: Quote
    reference: str
    purpose: str | None


def counted_uses(listing: Listing) -> int | None:
    """How many calls or uses a licence of the listing has, if it counts them."""
    return min((int(one["right_operand"][0]) - (one["operator"] == "lt") for one in listing.raw["terms"]["constraints"]
                if one["left_operand"] == "count" and one["operator"] in ("lt", "lteq", "eq")), default=None)


async def _is_unused_renewal(session: Session, holding: Holding, latest: Order) -> bool:
    """Whether the holding's latest order is a renewal that the buyer has had no use of yet."""
    sold = [licence for licence in holding.licences if licence.order]
    if not holding.running or len(sold) < 2:
        return False
    _, placed = await renewal_of(session, sold[-2].order or "")
    if not placed or placed.id != latest.id:
        return False
    if sold[-1].uses_left is not None:
        return sold[-1].uses_left == counted_uses(await AsyncListings(session).get(latest.listing))
    now = time_of(str(await session.now_ms()))
    return now - (latest.settled or now) < _REPEAT or now < (latest.begins or now)


async def _choose_plan(session: Session, holding: Holding, last: Order, name: str | None) -> Listing:
    listings = AsyncListings(session)
    same = await listings.get(holding.listing or last.listing)

    def name_of(listing: Listing) -> str:
        return listing.plan.name if listing.plan else ""

    def fits(listing: Listing) -> bool:
        return not (listing.plan and listing.plan.trial) and listing.seller == same.seller and bool(listing.calls) == bool(same.calls)

    if same.status == "LISTED" and fits(same) and name in (None, name_of(same)):
        return same
    plans = list(filter(fits, await listings.plans(holding.asset)))
    named = [one for one in plans if (name_of(same) if name is None else name) in (name_of(one), one.id)]
    found = named if named or name is not None else plans
    names = [name_of(one) or one.id for one in plans]
    advice = f"pass one of these as `plan`: {names}" if plans else "its seller has nothing on sale now"
    require(len(found) == 1, "NO_PLAN_ON_SALE", f"no plan of {holding.asset} fits; {advice}")
    return found[0]


async def _check_renewable_unasked(session: Session, holding: Holding, last: Order) -> None:
    """Nobody watches a follower, so only the buyer may decide to pay again after something has gone wrong."""
    advice = "so it is not renewed automatically; `renew` still does that"
    require(not last.deposit or last.deposit.status != "DISPUTED", "ORDER_DISPUTED", f"order {last.id} is disputed, {advice}")
    access = await session.get(answers.AccessAnswer, "/v1/access", grant=last.grant)
    require(access["code"] != "GRANT_REVOKED", "GRANT_REVOKED", f"licence {last.grant} is revoked, {advice}")
    if stop := holding.raw.get("renewal_stop"):
        raise SanquanError(stop, f"series {last.asset} no longer comes as it was ordered, {advice}")
    if holding.raw.get("renews_while_overdue"):
        return
    series = await AsyncEditions(session).series(last.asset)
    require(not series.overdue, "SERIES_OVERDUE", f"series {last.asset} has been overdue since {series.due}, {advice}")


async def next_renewal(session: Session, asset: str, wish: RenewalWish) -> Order | NewRenewal:
    """Either the order that an earlier call has placed, or what to order now."""
    orders, holding = AsyncOrders(session), await AsyncHoldings(session).get(asset)
    if not holding or not holding.renews:
        raise SanquanError("NOTHING_TO_RENEW", f"you have bought no licence for {asset}; listings.plans finds one")
    last = await orders.get(wish.due or holding.renews)
    if wish.reference:
        reference, placed = wish.reference, await orders.by_reference(wish.reference)
    else:
        reference, placed = await renewal_of(session, last.id)
    if placed:
        require(placed.asset == asset, "REFERENCE_USED", f"{reference!r} belongs to an order of another asset")
        return placed
    if wish.due:
        await _check_renewable_unasked(session, holding, last)
    known = await AsyncListings(session).get(last.listing)
    is_same_wish = wish.plan in (None, known.id, known.plan and known.plan.name)
    if is_same_wish and not wish.reference and not wish.due and await _is_unused_renewal(session, holding, last):
        return last
    quote = replace(await load_quote(session, await _choose_plan(session, holding, last, wish.plan)), renews=last.id)
    if wish.max_price is None and wish.plan is None:
        check_no_dearer(quote, last.price, known.term)
    await check_quote(session, quote, wish.max_price)
    is_offered = not quote.listing.purposes or last.purpose in quote.listing.purposes
    return NewRenewal(quote, reference, wish.purpose or (last.purpose if is_offered else None))

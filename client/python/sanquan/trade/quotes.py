"""What a new order of a listing would be for this buyer: which listing, at which price, and which licence it continues."""

from dataclasses import dataclass, replace
from datetime import timedelta

from .. import answers
from ..amounts import Money, Price
from ..errors import SanquanError, require
from ..program import warn
from .holdings import optional_holding
from .listings import AsyncListings, Listing
from .offers import AsyncOffers
from .session import Session, segment
from .values import HasId, id_of


@dataclass(frozen=True)
class Quote:
    """`listing` is the one that you named, or the successor that has `replaced` it.

    `price` is the listed one, or the one that was agreed with you in `negotiation`. `renews` is your order that it would continue.
    """

    listing: Listing
    replaced: Listing | None
    price: Money | None
    negotiation: str | None
    renews: str | None

    @property
    def order_price(self) -> Money | None:
        """What the order moves into escrow: the price and the first fee."""
        return replace(self.listing, price=self.price).order_price


async def own_purchase(session: Session, listing: str) -> answers.OwnPurchase:
    """What the node finds among our orders and licences for the listing's asset."""
    return await session.get(answers.OwnPurchase, f"/v1/market/listings/{segment(listing)}/purchase")


def _is_within(price: Money | None, limit: Money | None) -> bool:
    return not price or not price.minor or bool(limit and price.currency == limit.currency and price.minor <= limit.minor)


async def check_price(session: Session, price: Money | None, max_price: Price | None) -> None:
    limit = await session.currencies.read_optional(max_price)
    require(not limit or _is_within(price, limit), "PRICE_ABOVE_LIMIT", f"the price is {price}, and your limit is {limit}")


async def _agreed_price(session: Session, listing: Listing) -> tuple[str | None, Money | None]:
    """The cheapest negotiation that we can use and its price, or otherwise the listed price."""
    # Before private offers, only a buyer could begin a negotiation, and each one left a reference.
    own_references = f"reference/{session.organisation}/negotiation/"
    if not listing.price or not (await session.has_editions()
                                 or (await session.get(answers.RecordPage, "/v1/records", key=own_references, limit=1))["records"]):
        return None, listing.price
    try:
        own = await own_purchase(session, listing.id)
    except SanquanError as error:
        if error.code != "MISSING_FIELD":  # a buyer with very many orders gets no answer there
            raise
        own = None
    if own and (agreed := own.get("agreed")):
        return agreed["negotiation"], await session.currencies.read(agreed["price"])
    offers = [] if own and "agreed" in own else await AsyncOffers(session).list(listing=listing)  # older nodes leave it out
    best = min((one for one in offers if one.buyer == session.organisation), key=lambda one: one.price.minor if one.price else 0,
               default=None)
    return (best.id, best.price) if best else (None, listing.price)


async def load_quote(session: Session, named: HasId | str) -> Quote:
    first = await AsyncListings(session).get(named)
    listing = await AsyncListings(session).get(first.successor) if first.successor else first
    negotiation, price = await _agreed_price(session, listing)
    holding = await optional_holding(session, listing.asset)
    return Quote(listing, first if first.successor else None, price, negotiation, holding.renews if holding and holding.running else None)


def check_no_dearer(quote: Quote, price: Money | None, term: timedelta) -> None:
    """Without a limit, terms that the buyer has not seen must be no worse than those that it knows."""
    day = timedelta(days=1)
    require(_is_within(quote.order_price, price) and quote.listing.term >= term, "PRICE_ABOVE_LIMIT",
            f"{quote.listing.id} asks {quote.order_price or 'nothing'} for {quote.listing.term / day:g} days, where you knew "
            f"{price or 'a free licence'} for {term / day:g}; pass `max_price` to agree")


async def check_quote(session: Session, quote: Quote, max_price: Price | None) -> None:
    """Raises what the buyer must know before any money moves."""
    if quote.replaced and max_price is None:
        check_no_dearer(quote, quote.replaced.order_price, quote.replaced.term)
    await check_price(session, quote.order_price, max_price)
    listing = quote.listing
    if quote.order_price and (vat := listing.vat) and vat.rate and not vat.included:
        warn(f"the VAT of {listing.id} is {vat}: you owe it to the seller outside the ledger, and `max_price` does not count it")
    if listing.series and listing.series.overdue:
        warn(f"series {listing.asset} has been overdue since {listing.series.due}; ask its seller whether more editions will come")


async def is_same_plan(session: Session, one: HasId | str, other: str) -> bool:
    """Whether both listings are the same, or have the same latest successor."""
    async def latest(listing: str) -> str:
        return (await AsyncListings(session).get(listing)).successor or listing

    return id_of(one) == other or (bool(other) and await latest(id_of(one)) == await latest(other))

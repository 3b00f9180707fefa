"""`client.listings`: what is for sale."""

import builtins
import secrets
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from typing import Literal, get_args

from .. import answers, wire
from ..amounts import Money, Price
from ..errors import Refused, require
from .call_offer import CallOffer, read_call_offer
from .inspections import Inspections
from .plans import Plan, derived_listing
from .series import Series
from .session import Session, collect, segment
from .tariffs import Tariff, fee_of, load_tariffs, set_fee
from .values import Duration, HasId, duration_ms, duration_of, end_ms, id_of, sorted_actions, text_of, time_of
from .vat import Vat, read_vat, with_vat

# An older node says nothing about a listing's product.
_NOTHING_ABOUT: answers.ListingAbout = {"title": {}, "description": {}, "seller_name": {}, "media_type": "", "content": "",
                                        "download": "ACCESS_NO_CONTENT", "has_service": False}


@dataclass(frozen=True)
class Listing:
    """An offer of licences. It can be ordered while its `status` is LISTED. `raw` is the node's whole answer."""

    id: str
    title: str
    description: str = field(repr=False)
    asset: str
    seller: str
    seller_name: str = field(repr=False)
    status: str
    price: Money | None
    term: timedelta
    until: datetime = field(repr=False)
    actions: tuple[wire.Action, ...] = field(repr=False)
    purposes: tuple[str, ...] = field(repr=False)
    exclusive: bool = field(repr=False)
    media_type: str = field(repr=False)
    content: str = field(repr=False)  # the file's fingerprint
    download: str  # OK, or the code that says why `buy` would get no file
    raw: answers.Listing = field(repr=False, compare=False)
    calls: CallOffer | None = field(default=None, repr=False)  # the routes and their price, if `client.api` calls it
    sealed_only: bool = field(default=False, repr=False)  # only `sanquan buy` can order it
    first_fee: Money | None = field(default=None, repr=False)  # a fee per use, which an order pays for its first download
    plan: Plan | None = field(default=None, repr=False)
    successor: str | None = field(default=None, repr=False)  # the listing that has taken its place, to which orders are led
    series: Series | None = field(default=None, repr=False)
    undeliverable: datetime | None = field(default=None, repr=False)  # since when the seller's service says that it cannot deliver
    trial_used: bool = field(default=False, repr=False)  # it is a trial, and you have had yours
    customers: int | None = field(default=None, repr=False)  # the asset's running licences; only `get` tells their seller
    inspections: Inspections | None = field(default=None, repr=False, compare=False)  # `get` tells them, and `search` does not

    @property
    def fee(self) -> int:
        """The exchange's share of each payment, in basis points. It is 0 for a visitor, who sees no split."""
        return fee_of(self.raw["terms"].get("split", []))

    @property
    def vat(self) -> Vat | None:
        """None if the seller has stated no rate."""
        raw = self.raw.get("about", _NOTHING_ABOUT).get("vat")
        return Vat(raw["rate_basis_points"], raw["included"], raw.get("exempt", False)) if raw else None

    @property
    def order_price(self) -> Money | None:
        """What an order moves into escrow: the price and the first fee."""
        price, fee = self.price, self.first_fee
        if price and fee and price.currency == fee.currency:
            return Money(price.currency, price.minor + fee.minor, price.places)
        return price or fee


@dataclass(frozen=True)
class Share:
    """A payee's part of each price. 10,000 basis points are the whole."""

    part: wire.SplitPart
    organisation: str
    basis_points: int


def _download_of(about: answers.ListingAbout) -> str:
    return "NO_SERVICE" if about["download"] == "OK" and not about["has_service"] else about["download"]


class AsyncListings:
    def __init__(self, session: Session) -> None:
        self._session, self._client = session, session.client

    async def search(self, words: str = "", *, sector: str | None = None, limit: int | None = None) -> builtins.list[Listing]:
        """The listings that can be ordered now and whose description has all the words. `sector` is a code or a name."""
        query = {"q": words or None, "sector": sector and await self._session.sector_code(sector), "open": "true", "details": "true"}
        listings = self._session.items(answers.ListingPage, lambda page: page["listings"], "/v1/market/listings", **query)
        return await collect(listings, self._read, limit)

    async def plans(self, asset: str) -> builtins.list[Listing]:
        """A product's listings that can be ordered now, the shortest term first."""
        offers = self._session.items(answers.OfferPage, lambda page: page["offers"], "/v1/shop", asset=asset)
        found = await collect(offers, lambda offer: self._load(offer["id"]), None)
        return sorted(found, key=lambda listing: listing.term)

    async def list(self, asset: str, *, limit: int | None = None) -> list[Listing]:
        """All listings of an asset that you may see, whatever their status."""
        listings = self._session.items(answers.ListingPage, lambda page: page["listings"], "/v1/market/listings",
                                       asset=asset, details="true")
        return await collect(listings, self._read, limit)

    async def tariffs(self) -> dict[str, Tariff]:
        """What each exchange asks of new listings."""
        return await load_tariffs(self._session)

    async def get(self, listing: HasId | str) -> Listing:
        """One listing, whatever its status."""
        return await self._load(id_of(listing))

    async def create(self, asset: str, *, grant: HasId | str, price: Price, term: Duration, exchange: str,
                     split: Sequence[Share] | None = None, until: datetime | Duration = "365d", actions: Sequence[wire.Action] = ("USE",),
                     purposes: Sequence[str] = (), constraints: Sequence[wire.Constraint] = (), exclusive: bool = False,
                     reference: str | None = None, sealed_only: bool = False, plan: Plan | None = None,
                     vat: Vat | str | None = None) -> Listing:
        """Offers licences under your operating right. The exchange must approve the listing; `sell` does all the steps before it.

        By default, the exchange gets its tariff, and you get the rest as the owner. A repeated `reference` returns the first listing.
        `sealed_only` requires sealed delivery, to which each owner must consent with the statement `sealed-consent`.
        """
        name, parts = self._client.profile.organisation_id, get_args(wire.SplitPart)
        shares = sorted(split or [Share("OWNER", self._session.organisation, 10_000)],
                        key=lambda share: parts.index(share.part) if share.part in parts else 0)
        terms: wire.CreateListing = {
            "reference": reference or f"listing-{secrets.token_hex(12)}", "asset": asset, "grant": id_of(grant), "mode": "TRADE_MODE",
            "price": (await self._session.currencies.read(price)).to_wire(), "exchange": name(exchange), "sealed_only": sealed_only,
            "split": [{"part": one.part, "organisation": name(one.organisation), "basis_points": one.basis_points} for one in shares],
            "actions": sorted_actions(actions), "constraints": list(constraints), "purposes": list(purposes), "exclusive": exclusive,
            "licence_term_ms": duration_ms(term), "valid_until_ms": end_ms(until, await self._session.now_ms())}
        if plan:
            await self._session.require_editions("plans")
            terms["plan"] = plan.to_wire()
        if not split:
            await self._charge(terms)
        return await self._submit(terms, None if vat is None else await read_vat(self._session, vat))

    async def add_plan(self, beside: HasId | str, name: str, *, term: Duration, price: Price | None = None, trial: bool = False,
                       history: Duration | Literal["all"] | None = None, subscription: bool | None = None,
                       until: datetime | Duration | None = None, reference: str | None = None, fee: int | None = None) -> Listing:
        """Adds a plan beside one of your listings, with its other terms. The exchange must approve it.

        A trial is free unless it has a `price`, and has no earlier editions unless you pass a `history`.
        A repeat returns the first listing, and a new `reference` lists the plan anew.
        `fee` is the exchange's share in basis points, and its present tariff by default.
        """
        require(price or trial, "MISSING_FIELD", "pass a `price`; only a trial is free by default")
        model = await self.get(beside)
        plan = replace(model.plan or Plan(), name=name, trial=trial)
        plan = replace(plan, history=Plan().history) if trial else plan
        plan = replace(plan, history=plan.history if history is None else history,
                       subscription=plan.subscription if subscription is None else subscription)
        return await self._derive(model, plan.to_wire(), price, term, until, reference, fee)

    async def reprice(self, listing: HasId | str, *, price: Price | None = None, term: Duration | None = None,
                      history: Duration | Literal["all"] | None = None, until: datetime | Duration | None = None,
                      reference: str | None = None, fee: int | None = None) -> Listing:
        """Changes a listing's price or term by making its successor. The old one sells until the exchange has approved that.

        Running licences keep their terms, and prices that were agreed on the old listing lapse. A repeat returns the first successor.
        `fee` is the exchange's share in basis points, and its present tariff by default.
        """
        model = await self.get(listing)
        plan = model.plan or Plan()
        terms = (plan if history is None else replace(plan, history=history)).to_wire()
        terms["replaces"] = model.id
        return await self._derive(model, terms, price or model.price, model.term if term is None else term, until, reference, fee)

    async def set_vat(self, listing: HasId | str, vat: Vat | str) -> Listing:
        """States the VAT of later orders: "6%" within the price, "6% extra", or "exempt". New prices and plans keep it."""
        outcome = await self._client.send({"set_vat": (await read_vat(self._session, vat)).to_wire() | {"listing": id_of(listing)}})
        return await self._load(id_of(listing), outcome.height)

    async def pause(self, listing: HasId | str) -> Listing:
        """Takes no orders until you `resume`."""
        return await self._change(listing, "PAUSE")

    async def resume(self, listing: HasId | str) -> Listing:
        """Takes orders again."""
        return await self._change(listing, "UNPAUSE")

    async def withdraw(self, listing: HasId | str) -> Listing:
        """Ends your listing for good."""
        return await self._change(listing, "DELIST")

    async def _derive(self, model: Listing, plan: wire.Plan, price: Price | None, term: Duration, until: datetime | Duration | None,
                      reference: str | None, fee: int | None) -> Listing:
        await self._session.require_editions("plans")
        money = await self._session.currencies.read_optional(price)
        terms = derived_listing(model.raw, plan, money.to_wire() if money and money.minor else None, duration_ms(term), fee)
        await self._charge(terms, fee)
        if until is not None:
            terms["valid_until_ms"] = end_ms(until, await self._session.now_ms())
        terms["reference"] = reference or terms["reference"]
        return await self._submit(terms, model.vat)

    async def _charge(self, terms: wire.CreateListing, fee: int | None = None) -> None:
        if fee is None and (tariff := (await self.tariffs()).get(terms["exchange"])):
            fee = tariff.calls if terms.get("calls") else tariff.files
        set_fee(terms, self._session.organisation, fee)

    async def _submit(self, terms: wire.CreateListing, vat: Vat | None) -> Listing:
        try:
            outcome = await self._client.send(*with_vat({"create_listing": terms}, vat))
        except Refused as refusal:
            if refusal.code != "REFERENCE_USED" or (first := await self._load(refusal.facts["used_by"])).asset != terms["asset"]:
                raise
            return first
        return await self._load(outcome.subject, outcome.height)

    async def _change(self, listing: HasId | str, change: wire.ListingChange) -> Listing:
        outcome = await self._client.send({"change_listing": {"listing": id_of(listing), "change": change}})
        return await self._load(id_of(listing), outcome.height)

    async def _load(self, listing: str, height: int | None = None) -> Listing:
        answer = await self._session.get_from(answers.ListingAnswer, height, f"/v1/market/listings/{segment(listing)}")
        return await self._read(answer["listing"] | {"about": answer.get("about", _NOTHING_ABOUT)})

    async def _read(self, raw: answers.Listing) -> Listing:
        terms, about, language = raw["terms"], raw.get("about", _NOTHING_ABOUT), self._session.language
        return Listing(
            id=raw["id"], title=text_of(about["title"], language), description=text_of(about["description"], language),
            asset=terms["asset"], seller=raw["seller"], seller_name=text_of(about["seller_name"], language),
            status=raw.get("effective_status") or raw["status"], price=await self._session.currencies.read_optional(terms.get("price")),
            term=duration_of(terms["licence_term_ms"]), until=time_of(terms["valid_until_ms"]), actions=tuple(terms["actions"]),
            purposes=tuple(terms["purposes"]), exclusive=terms["exclusive"], media_type=about["media_type"],
            content=about["content"], download=_download_of(about), raw=raw, sealed_only=about.get("sealed_required", False),
            first_fee=await self._session.currencies.read_optional(about.get("first_fee")),
            calls=await read_call_offer(raw["calls"], self._session.currencies) if raw.get("calls") else None,
            plan=Plan.from_json(about["plan"]) if "plan" in about else None, successor=about.get("successor") or None,
            series=Series.from_json(about["series"]) if "series" in about else None, trial_used=about.get("trial_used", False),
            undeliverable=time_of(about["undeliverable"]["since_ms"]) if "undeliverable" in about else None,
            customers=about.get("customers"),
            inspections=Inspections.from_json(told) if (told := about.get("inspections") or about.get("inspections_v2")) else None)

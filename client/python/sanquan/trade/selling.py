"""Selling a file that one organisation owns alone. The node says which step is ready, and we write its operation ourselves."""

import asyncio
import mimetypes
import re
import time
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Literal

from .. import answers, wire
from ..amounts import Money
from ..errors import Refused, SanquanError, require
from .assets import Sale
from .editions import edition_page, require_calendars
from .kept_editions import keep_edition
from .listings import AsyncListings, Listing
from .plans import Plan
from .publishing import date_in_name, size_of
from .rights import OPERATING_ACTIONS
from .served_files import ServedFiles
from .series import period_of
from .session import Session, segment
from .tariffs import check_fee, set_fee
from .values import duration_ms, fingerprint

SourceClass = Literal["ENTERPRISE_DATA", "PUBLIC_DATA"]

_DAY_MS = duration_ms("1d")
_OFFER_MS = 365 * _DAY_MS
_SETTLING_MS = 60 * _DAY_MS  # a licence begins when its order is settled, and must end within the seller's grant
_POLL_SECONDS = 0.5
_SKIPPED: dict[str, wire.Stage] = {"aggregate": "AGGREGATED", "process": "PROCESSED"}
_OWN_STEPS = ("grant", "license", *_SKIPPED, "offer")
_STANDING = ("COMPLIANCE_CHECK", "LISTED", "PAUSED")
_ENDED = ("ASSET_REFUSED", "ASSET_CANCELLED")
_OVERTAKEN = ("STAGE_ORDER", "REFERENCE_USED", "EDITION_EXISTS")  # another program, or the transaction of a killed one, came first


@dataclass(frozen=True)
class Description:
    title: str
    description: str
    sector: str
    source: SourceClass | None
    level: wire.Level
    access: wire.AccessLevel
    identifier: str | None
    updates: str | None = None


@dataclass(frozen=True)
class Terms:
    price: Money
    term_ms: int
    purposes: list[str]
    exchange: str | None
    again: bool
    plan: Plan | None = None
    fee: int | None = None


def _text(text: str) -> wire.Text:
    return {"zh": text} if re.search("[\u4000-\u9fff]", text) else {"en": text}


class Seller:
    def __init__(self, session: Session, terms: Terms) -> None:
        self._session, self._client, self._terms = session, session.client, terms
        self._height: int | None = None
        self._first_edition: list[wire.Operation] = []  # describes edition 1 of a series, beside its first listing

    async def sell(self, file: Path, about: Description, wait_ms: int) -> Sale:
        require(self._terms.price.minor and self._terms.term_ms > 0, "BAD_REQUEST", "the price and the term must be above zero")
        check_fee(self._terms.fee)
        if self._terms.plan:
            self._terms.plan.to_wire()  # a malformed history must register nothing
            await self._session.require_editions("series and plans")
        if about.updates == "working-days":
            await require_calendars(self._session, "promises of working days")
        folder, seller = self._client.profile.folder, self._session.organisation
        served = ServedFiles(folder, seller) if folder else None
        known = served.find(file) if served and not about.identifier else None
        if known and self._terms.again and (await self._load(known["asset"])).raw["asset"]["status"] in _ENDED:
            known = None
        content = await asyncio.to_thread(fingerprint, file, bytes.fromhex((known or {}).get("salt", "")), chain=self._client.chain)
        asset = known["asset"] if known else await self._register(await self._registration(file, content, about))
        sale = await self._load(asset)
        require(sale.raw["asset"]["status"] not in _ENDED, "SALE_ENDED", f"{asset} was refused or cancelled; pass again=True to start anew")
        require(sale.raw["asset"]["content"] == content, "NOT_AS_REGISTERED",
                f"{file} differs from the registered asset {asset}; pass a new `identifier` to sell it as another")
        require(sale.raw["owners"] == [seller], "BAD_REQUEST", f"{asset} has other owners; continue with `sanquan sell`")
        if about.updates:
            await self._prepare_series(asset, file, content, served)
        if served:
            await served.add(asset, file)
        await self._with_own_listing(sale)
        deadline = time.monotonic() + wait_ms / 1000
        while not (sale := await self._with_own_listing(await self._advance(sale))).on_sale and time.monotonic() < deadline:
            await asyncio.sleep(_POLL_SECONDS)
            sale = await self._load(asset)
        return sale

    async def _prepare_series(self, asset: str, file: Path, content: str, served: ServedFiles | None) -> None:
        page = await edition_page(self._session, asset, 1)
        require(page["series"]["live"], "NOT_AS_REGISTERED",
                f"{asset} is a one-off file; to make it a series, run `sanquan sell --asset {asset} --updates FREQUENCY`")
        if served:
            copy = await asyncio.to_thread(keep_edition, served, self._client.chain, asset, file)
            require(copy.content == content, "FILE_CHANGED", f"{file} is still being written")
        if not page["series"]["newest"]:
            self._first_edition = [{"record_collection": {"asset": asset, "content": content, "edition": {
                "size": size_of(file), "name": file.name, "date": date_in_name(file)}}}]

    async def _registration(self, file: Path, content: str, about: Description) -> wire.RegisterAsset:
        seller = self._session.organisation
        record = (await self._session.get(answers.Organisation, f"/v1/organisations/{segment(seller)}"))["organisation"]
        require(about.source or record["kind"] != "GOVERNMENT_BODY", "BAD_REQUEST", "a government body must name the data's `source`")
        registration: wire.RegisterAsset = {
            "dataset": {"catalogue": seller, "identifier": about.identifier or file.name, "title": _text(about.title),
                        "access": about.access, "publisher": record["name"]["en"] or record["name"]["zh"],
                        "media_type": mimetypes.types_map.get(file.suffix.lower(), "application/octet-stream")},
            "owners": [{"organisation": seller, "basis_points": 10_000}], "responsible_officer": seller, "content": content,
            "sector": await self._session.sector_code(about.sector), "region": record["region"], "level": about.level,
            "source_class": about.source or "ENTERPRISE_DATA"}
        if about.updates:
            registration["dataset"].update({"real_time": True, "accrual_periodicity": period_of(about.updates)})
        if about.description:
            registration["details"] = {"description": _text(about.description)}
        return registration

    async def _register(self, registration: wire.RegisterAsset) -> str:
        """A dry run finds an earlier registration without leaving a refusal on the ledger."""
        try:
            if foreseen := await self._session.would_refuse({"register_asset": registration}):
                raise foreseen
            outcome = await self._client.send({"register_asset": registration})
        except Refused as refusal:
            if refusal.code != "DUPLICATE_DATASET":
                raise
            return refusal.facts["asset"]
        self._height = outcome.height
        return outcome.subject

    async def _load(self, asset: str) -> Sale:
        terms = self._terms
        answer = await self._session.get_from(
            answers.AssetSteps, self._height, f"/v1/assets/{segment(asset)}/steps", seller=self._session.organisation,
            term_ms=terms.term_ms, price=f"{terms.price.minor}:{terms.price.currency}", purpose=terms.purposes or None,
            exchange=terms.exchange)
        require(answer["code"] == asset, "BAD_ANSWER", "the node showed another asset")
        return Sale.from_json(answer, self._session.language)

    async def _with_own_listing(self, sale: Sale) -> Sale:
        """The node names one of the asset's listings, which may be of another plan than ours."""
        listings, terms = AsyncListings(self._session), self._terms
        name = (terms.plan or Plan()).name

        def is_ours(listing: Listing) -> bool:
            has_terms = (listing.price, duration_ms(listing.term)) == (terms.price, terms.term_ms)
            return has_terms and terms.fee in (None, listing.fee) and (not listing.plan or listing.plan.name == name)

        if not sale.listing or is_ours(named := await listings.get(sale.listing)):
            return sale
        for listing in await listings.list(sale.asset) if named.plan else ():
            if listing.seller == named.seller and listing.status in _STANDING and is_ours(listing):
                return replace(sale, listing=listing.id, on_sale=listing.status == "LISTED")
        raise SanquanError("NOT_AS_REGISTERED", f"listing {named.id} has another plan, price or term, or another fee; use "
                                                "listings.add_plan or listings.reprice, or withdraw it and pass again=True")

    async def _advance(self, sale: Sale) -> Sale:
        """Signs each of our steps at most once, whatever the node says."""
        unsigned = set(_OWN_STEPS)
        # A listing of a file that cannot be delivered would take buyers' money for nothing.
        if any(one.state == "blocked" for one in sale.steps):
            unsigned.remove("offer")
        while step := next((one.name for one in sale.steps if one.state == "ready" and one.name in unsigned), None):
            unsigned.remove(step)
            first = self._first_edition if step == "offer" else []
            try:
                self._height = (await self._client.send(*first, self._operation(step, sale))).height
            except Refused as refusal:
                if refusal.code not in _OVERTAKEN:
                    raise
                self._height = refusal.outcome.height
            sale = await self._load(sale.asset)
        for blocked in sale.steps:
            if blocked.state == "blocked":
                raise SanquanError(blocked.refusal or "REFUSED_BY_LEDGER", f"{blocked.sentence} See assets.steps({sale.asset!r}).")
        return sale

    def _operation(self, step: str, sale: Sale) -> wire.Operation:
        if step in _SKIPPED:
            return {"declare_stage_not_needed": {"asset": sale.asset, "stage": _SKIPPED[step],
                                                 "reason": "The file is sold as it was registered."}}
        if step == "license":
            return {"license_asset": {"asset": sale.asset, "grant": sale.raw.get("grant", "")}}
        now, latest = int(sale.raw["stamp"]["time_ms"]), int(sale.raw["grant_until_ms"])
        if step == "offer":
            spare = max(latest - now - self._terms.term_ms, 0)
            return {"create_listing": self._offer(sale.raw, now + min(_OFFER_MS, spare - min(spare // 2, _SETTLING_MS)))}
        # The ledger counts the longest term from the start, which is a little earlier than the node assumed.
        until = min(latest - min(latest - now, _DAY_MS) // 100, now + _OFFER_MS + self._terms.term_ms + _SETTLING_MS)
        return {"grant_right": {"asset": sale.asset, "holder": self._session.organisation, "right": "OPERATION_MANAGEMENT",
                                "actions": list(OPERATING_ACTIONS), "valid_from_ms": now, "valid_until_ms": until}}

    def _offer(self, way: answers.AssetSteps, until_ms: int) -> wire.CreateListing:
        terms, last = self._terms, way.get("last_listing", {})
        require(terms.again or last.get("status") not in ("DELISTED", "LISTING_REVOKED"), "SALE_ENDED",
                f"listing {last.get('id')} was refused or withdrawn; pass again=True to list the file anew")
        require(terms.exchange or len(way["exchanges"]) == 1, "BAD_REQUEST", f"pass one of these as `exchange`: {way['exchanges']}")
        # The ledger takes a reference once, so two programs that saw the same last listing cannot both add one.
        listing: wire.CreateListing = {
            "reference": f"sell/{way['code']}/{last.get('id', '')}", "asset": way["code"], "grant": way["grant"], "mode": "TRADE_MODE",
            "price": terms.price.to_wire(), "licence_term_ms": terms.term_ms, "valid_until_ms": until_ms, "actions": ["USE"],
            "purposes": terms.purposes, "exchange": terms.exchange or way["exchanges"][0],
            "split": [{"part": "OWNER", "organisation": self._session.organisation, "basis_points": 10_000}]}
        tariff = way.get("tariffs", {}).get(listing["exchange"])
        set_fee(listing, self._session.organisation, tariff["files"] if tariff and terms.fee is None else terms.fee)
        if terms.plan:
            listing["plan"] = terms.plan.to_wire()
        return listing

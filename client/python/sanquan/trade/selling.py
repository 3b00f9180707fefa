"""Selling a file that one organisation owns alone. The node says which step is ready.

The `sanquan` program inspects the file and signs that step. Without the program, we write the operation ourselves.
"""

import asyncio
import mimetypes
import re
import time
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Literal

from .. import answers, wire
from ..amounts import Money
from ..errors import Refused, SanquanError, require
from ..program import Program, warn
from ..transaction import Outcome
from .assets import Sale
from .editions import edition_page, require_calendars
from .file_checks import Reading, check_not_empty, check_unsigned, refuse_without_program, size_of, tell_findings
from .hosting import find_host, hand_to_host, load_service
from .kept_editions import keep_edition
from .listings import AsyncListings, Listing
from .plans import Plan
from .publishing import date_in_name
from .repeated_nights import Rows, marked_note
from .rights import OPERATING_ACTIONS
from .served_files import ServedFiles
from .series import period_of
from .service import Source
from .session import Session, segment
from .tariffs import check_fee, set_fee
from .values import duration_ms, fingerprint
from .vat import Vat, with_vat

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
    date: str | None = None
    rows: Rows | None = None
    promise_columns: bool = False
    reading: Reading = field(default_factory=Reading)


@dataclass(frozen=True)
class Terms:
    price: Money
    term_ms: int
    purposes: list[str]
    exchange: str | None
    again: bool
    plan: Plan | None = None
    fee: int | None = None
    vat: Vat | None = None
    host: str | None = None


def _text(text: str) -> wire.Text:
    return {"zh": text} if re.search("[\u4000-\u9fff]", text) else {"en": text}


def _term_options(terms: Terms) -> dict[str, object]:
    plan = terms.plan or Plan()
    history = "all" if plan.history == "all" else f"{duration_ms(plan.history)}ms" if duration_ms(plan.history) else "none"
    term = f"{terms.term_ms // 1000}s" if terms.term_ms % 1000 == 0 else f"{terms.term_ms}ms"
    return {"price": f"{terms.price.amount:f}:{terms.price.currency}", "term": term, "purpose": terms.purposes, "exchange": terms.exchange,
            "again": terms.again, "plan": plan.name, "history": plan.subscription and history, "fee": terms.fee, "vat": terms.vat}


def _warn_of_original(asset: str | None) -> None:
    if asset:
        warn(f"the same data is registered already as {asset}, and the offices will see that")


def _raise_if_blocked(sale: Sale) -> None:
    for blocked in sale.steps:
        if blocked.state == "blocked":
            raise SanquanError(blocked.refusal or "REFUSED_BY_LEDGER", f"{blocked.sentence} See assets.steps({sale.asset!r}).")


class Seller:
    def __init__(self, session: Session, terms: Terms) -> None:
        self._session, self._client, self._terms = session, session.client, terms
        self._height: int | None = None
        self._first_edition: list[wire.Operation] = []  # describes edition 1 of a series, beside its first listing

    async def sell(self, file: Path, about: Description, wait_ms: int) -> Sale:
        await self._check_wish(file, about)
        folder, program = self._client.profile.folder, self._session.program()
        served = ServedFiles(folder, self._session.organisation) if folder else None
        known = served.find(file) if served and not about.identifier else None
        if known and self._terms.again and (await self._load(known["asset"])).raw["asset"]["status"] in _ENDED:
            known = None
        content = await asyncio.to_thread(fingerprint, file, bytes.fromhex((known or {}).get("salt", "")), chain=self._client.chain)
        asset = known["asset"] if known else await self._find_registered(await self._registration(file, content, about))
        if program:
            sale = await self._run(program, file, about, await self._load_same(asset, file, content, about) if asset else None)
        else:
            refuse_without_program(promise_columns=about.promise_columns)
            await check_unsigned(self._session, file, about.reading, asset)
            if self._terms.term_ms < _DAY_MS:
                warn('the term is less than a day; write months and years in days, such as "180d"')
            asset = asset or await self._register(await self._registration(file, content, about))
            sale = await self._load_same(asset, file, content, about)
            if about.updates:
                await self._prepare_series(asset, file, content, about, served)
            if served:
                await served.add(asset, file)
            sale = await self._advance(sale)
        deadline, is_completed = time.monotonic() + wait_ms / 1000, False
        while True:
            sale = await self._with_own_listing(sale)
            if sale.listing and not is_completed:
                await self._complete_listing(sale.listing, file, content, served)
                sale, is_completed = await self._with_own_listing(await self._load(sale.asset)), True
            _raise_if_blocked(sale)
            if sale.on_sale or time.monotonic() >= deadline:
                return sale
            await asyncio.sleep(_POLL_SECONDS)
            sale = await self._load(sale.asset)
            if any(one.state == "ready" and one.name in _OWN_STEPS for one in sale.steps):
                sale = await (self._run(program, file, about, sale) if program else self._advance(sale))

    async def _check_wish(self, file: Path, about: Description) -> None:
        """A mistake in the arguments must register nothing."""
        require(self._terms.price.minor and self._terms.term_ms > 0, "BAD_REQUEST", "the price and the term must be above zero")
        require(about.updates or not (about.date or about.rows or about.promise_columns), "BAD_REQUEST",
                "only a series has `date`, `rows` and `promise_columns`; pass `updates` too")
        require(str(about.source) != "PERSONAL_DATA", "BAD_REQUEST", "personal data needs a salt; run `sanquan sell --source personal`")
        check_fee(self._terms.fee)
        marked_note("", about.rows)
        if self._terms.plan:
            self._terms.plan.to_wire()
            await self._session.require_editions("series and plans")
        if about.updates == "working-days":
            await require_calendars(self._session, "promises of working days")
        check_not_empty(file)
        if self._terms.host:
            await find_host(self._session, self._terms.host)

    async def _load_same(self, asset: str, file: Path, content: str, about: Description) -> Sale:
        """A repeated call continues its sale. Unlike the command line, it never replaces the listing, because nobody sees a preview."""
        sale = await self._load(asset)
        require(sale.raw["asset"]["status"] not in _ENDED, "SALE_ENDED", f"{asset} was refused or cancelled; pass again=True to start anew")
        require(sale.raw["asset"]["content"] == content, "NOT_AS_REGISTERED",
                f"{file} differs from the registered asset {asset}; `publish` it as an edition, or sell it under a new `identifier`")
        require(sale.raw["owners"] == [self._session.organisation], "BAD_REQUEST",
                f"{asset} has other owners; continue with `sanquan sell`")
        require(not about.updates or (await edition_page(self._session, asset, 1))["series"]["live"], "NOT_AS_REGISTERED",
                f"{asset} is a one-off file; to make it a series, run `sanquan sell --asset {asset} --updates FREQUENCY`")
        return await self._with_own_listing(sale)

    async def _run(self, program: Program, file: Path, about: Description, sale: Sale | None) -> Sale:
        options = about.reading.options() | {"promise_columns": about.promise_columns, "yes": True}
        if sale:
            options |= {"asset": sale.asset, "listing": sale.listing}
        else:
            options |= {"title": about.title, "description": about.description, "sector": await self._session.sector_code(about.sector),
                        "source": about.source, "level": about.level, "access": about.access, "updates": about.updates,
                        "identifier": about.identifier or file.name}
        if not sale or not sale.listing:
            options |= _term_options(self._terms) | {"date": about.date, "rows": about.rows}
        try:
            answer = await program.run("sell", file, **options)
        except SanquanError as error:
            if "code" not in (result := error.problem.get("result") or {}):
                raise
            raise await self._session.refusal(Outcome("", "final", False, None, False, {"results": [result]})) from error
        if not sale:
            tell_findings(file, answer)
            _warn_of_original(answer.get("same_content_as"))
        return await self._load(answer["asset"])

    async def _complete_listing(self, listed: str, file: Path, content: str, served: ServedFiles | None) -> None:
        """A host can read what it keeps, so it gets the file only when the authorities have approved it."""
        session, terms, listings = self._session, self._terms, AsyncListings(self._session)
        listing = await listings.get(listed)
        if terms.vat and listing.vat != terms.vat:
            await listings.set_vat(listing, terms.vat)
        if terms.host:
            await hand_to_host(session, Source(terms.host, listing.asset, content), file, served)
        elif (own := await load_service(session, session.organisation)).get("host") and listing.asset not in own.get("hosted_assets", []):
            warn(f"nobody can buy {listing.asset}, because your host does not have it; repeat `sell` with host={own['host']!r}")

    async def _prepare_series(self, asset: str, file: Path, content: str, about: Description, served: ServedFiles | None) -> None:
        page = await edition_page(self._session, asset, 1)
        if served:
            copy = await asyncio.to_thread(keep_edition, served, self._client.chain, asset, file)
            require(copy.content == content, "FILE_CHANGED", f"{file} is still being written")
        if not page["series"]["newest"]:
            self._first_edition = [{"record_collection": {"asset": asset, "content": content, "edition": {
                "size": size_of(file), "name": file.name, "date": about.date or date_in_name(file), "note": marked_note("", about.rows)}}}]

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

    async def _find_registered(self, registration: wire.RegisterAsset) -> str | None:
        """A dry run finds an earlier registration without leaving a refusal on the ledger."""
        refusal = await self._session.would_refuse({"register_asset": registration})
        if refusal and refusal.code != "DUPLICATE_DATASET":
            raise refusal
        return refusal.facts["asset"] if refusal else None

    async def _register(self, registration: wire.RegisterAsset) -> str:
        try:
            outcome = await self._client.send({"register_asset": registration})
        except Refused as refusal:
            if refusal.code != "DUPLICATE_DATASET":
                raise
            return refusal.facts["asset"]
        self._height = outcome.height
        _warn_of_original(next((one["value"] for one in outcome.results[0].get("facts") or [] if one["name"] == "same_content_as"), None))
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
                self._height = (await self._client.send(*first, *with_vat(self._operation(step, sale), self._terms.vat))).height
            except Refused as refusal:
                if refusal.code not in _OVERTAKEN:
                    raise
                self._height = refusal.outcome.height
            sale = await self._load(sale.asset)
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

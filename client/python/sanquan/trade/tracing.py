"""`client.trace`: whose data this is, where it went, who holds it and what it earned."""

import asyncio
import re
from dataclasses import dataclass, field
from datetime import datetime
from pathlib import Path

from .. import answers
from ..amounts import Money
from ..errors import SanquanError, require
from .session import Session, segment
from .values import fingerprint, text_of, time_of


@dataclass(frozen=True)
class Holder:
    """`basis` is "paid", "per-use", "free", "refunded", "exchange" or "operator"."""

    holder: str
    basis: str
    until: datetime
    newest_edition: int | None
    blocked_by: str | None  # the code that says why the right cannot be used now


@dataclass(frozen=True)
class TracedAsset:
    """`owners` has each owner's basis points. With `holders_hidden`, `holders` has only your own rights."""

    code: str
    title: str
    owners: dict[str, int]
    holders: tuple[Holder, ...]
    holders_hidden: bool
    parties: tuple[answers.TracedParty, ...] = field(default=(), compare=False)  # each once, with its files and its present right


@dataclass(frozen=True)
class Income:
    """Your part for the traced asset alone. `received` is what you have kept after refunds."""

    promised: Money
    received: Money
    held: Money
    returned: Money


@dataclass(frozen=True)
class TracedDeal:
    """`price` is None if it is hidden from you, or if no money was agreed; `kind` tells which."""

    id: str
    kind: str
    time: datetime
    asset: str
    buyer: str
    price: Money | None
    income: Income | None


@dataclass(frozen=True)
class Trace:
    """`edition` is the traced file's, and `copies` are the other assets with its bytes. `totals` is by currency.

    `complete` is False when a list was cut or this node lacks the history; `raw` says which.
    """

    asset: TracedAsset
    edition: int | None
    copies: tuple[str, ...]
    products: tuple[TracedAsset, ...]
    deals: tuple[TracedDeal, ...] = field(repr=False)  # newest first
    totals: dict[str, Income]
    deals_hidden: bool
    complete: bool
    raw: answers.Trace = field(repr=False, compare=False)


def _read_asset(raw: answers.TracedAsset, language: str) -> TracedAsset:
    holders = tuple(Holder(one["holder"], one["basis"], time_of(one["until_ms"]), one.get("newest_edition"), one.get("blocked_by"))
                    for one in raw["holders"])
    owners = {one["organisation"]: one["basis_points"] for one in raw["owners"]}
    return TracedAsset(raw["code"], text_of(raw["title"], language), owners, holders, raw["holders_hidden"], tuple(raw.get("parties", ())))


async def _read_income(session: Session, raw: answers.TracedIncome) -> Income:
    return Income(*[await session.currencies.read(one) for one in (raw["promised"], raw["received"], raw["held"], raw["returned"])])


async def _read_deal(session: Session, raw: answers.TracedDeal) -> TracedDeal:
    return TracedDeal(raw["id"], raw["kind"], time_of(raw["time_ms"]), raw["asset"], raw["buyer"],
                      await session.currencies.read_optional(raw.get("price")),
                      await _read_income(session, raw["income"]) if "income" in raw else None)


async def _load_fingerprint(session: Session, subject: str | Path, salt: bytes) -> str:
    """Empty for an asset's code."""
    if isinstance(subject, str) and re.fullmatch(r"\d{6}[0-9A-Z]{12}", subject):
        return ""
    if isinstance(subject, str) and re.fullmatch("[0-9a-fA-F]{64}", subject):
        return subject.lower()
    return await asyncio.to_thread(fingerprint, subject, salt, chain=session.client.chain)


async def _load_answer(session: Session, code: str, digest: str) -> answers.Trace:
    path = f"/v1/assets/{segment(code)}/trace"
    if digest:
        try:
            return await session.get(answers.Trace, path, content=digest)
        except SanquanError as error:
            if error.code != "BAD_REQUEST":  # older nodes lack the parameter
                raise
    return await session.get(answers.Trace, path)


async def _load_matches(session: Session, subject: str | Path, digest: str) -> list[answers.ContentMatch]:
    matches = (await session.get(answers.ContentMatches, f"/v1/contents/{digest}"))["matches"]
    require(matches, "NOT_FOUND", f"no asset that you may see has the bytes of {subject}")
    require([one["standing"] for one in matches[:2]] != ["registered"] * 2, "BAD_REQUEST",
            f"{subject} leads to several assets without a certificate; choose one: {' '.join(one['asset'] for one in matches)}")
    return matches


async def load_trace(session: Session, subject: str | Path, salt: bytes) -> Trace:
    digest = await _load_fingerprint(session, subject, salt)
    matches = await _load_matches(session, subject, digest) if digest else []
    code = matches[0]["asset"] if matches else str(subject)
    raw = await _load_answer(session, code, digest)
    is_cut = any(one["holders_left_off"] or one.get("parties_left_off") for one in (raw["asset"], *raw["products"]))
    lacks_income = "deals_unknown" in raw or "totals_hidden" in raw
    return Trace(asset=_read_asset(raw["asset"], session.language), edition=matches[0].get("edition") if matches else None,
                 copies=tuple(one["asset"] for one in matches[1:]),
                 products=tuple(_read_asset(one, session.language) for one in raw["products"]),
                 deals=tuple([await _read_deal(session, one) for one in raw["deals"]]),
                 totals={one["held"]["currency"]: await _read_income(session, one) for one in raw["totals"]},
                 deals_hidden=raw["deals_hidden"],
                 complete=not (is_cut or raw["products_left_off"] or raw["deals_left_off"] or lacks_income), raw=raw)

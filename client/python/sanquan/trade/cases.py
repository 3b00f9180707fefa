"""`client.cases`: what waits for an office's decision."""

import asyncio
import builtins
from dataclasses import dataclass, field
from datetime import datetime
from typing import Final

from .. import answers, wire
from ..amounts import Money
from ..codec import encode
from ..errors import require
from ..transaction import Outcome
from .assets import Step
from .session import Session, collect
from .values import Duration, end_ms, optional_time_of, text_of

_FIRST_SEEN_RULES = 3
_SEEN_FIELDS: Final = ("level", "source_class", "access", "desensitised", "owners", "content", "responsible_officer", "processings")
_CLOCK_MARGIN_MS = 100


@dataclass(frozen=True)
class Case:
    """An asset or a listing, with all that your office owes it. `id` is the asset's code or the listing's id."""

    id: str
    title: str
    description: str = field(repr=False)
    asset: str = field(repr=False)
    owners: tuple[str, ...]
    level: wire.Level
    content: str = field(repr=False)
    price: Money | None
    steps: tuple[Step, ...]
    not_before: datetime | None = field(repr=False)  # the end of the public notice
    raw: answers.AssetSteps = field(repr=False, compare=False)

    @property
    def is_listing(self) -> bool:
        return self.id != self.asset

    def owes(self, step: str) -> bool:
        return any(one.name == step for one in self.steps)


class AsyncCases:
    """A decision covers the case as you read it. If its asset has changed since, the ledger answers CASE_CHANGED."""

    def __init__(self, session: Session) -> None:
        self._session, self._client = session, session.client

    async def list(self, *, limit: int | None = None) -> list[Case]:
        """The cases that wait for this office."""
        cases = self._session.items(answers.CasePage, lambda page: page["cases"], "/v1/steps", part="office")
        return await collect(cases, self._read, limit)

    async def get(self, name: str) -> Case:
        """The case of an asset's code or a listing's id. Raises CASE_NOT_WAITING unless it waits for this office."""
        cases = (await self._session.get(answers.CasePage, "/v1/steps", **{"listing" if name.startswith("L-") else "asset": name}))["cases"]
        require(cases, "CASE_NOT_WAITING", f"{name} does not wait for {self._session.organisation} now")
        case = await self._read(cases[0])
        require(case.id == name, "BAD_ANSWER", "the node showed another case")
        return case

    async def approve(self, case: Case | str, *, evidence: str, level: wire.Level | None = None, reason: str = "",
                      until: datetime | Duration = "365d") -> Outcome:
        """Grades, certifies or reviews an asset, whichever this office owes. `evidence` is the fingerprint of your findings.

        `level` replaces the owner's grading, and `until` ends a review. A public notice that ends within `timeout` is waited for.
        """
        case = await self._named(case, is_listing=False)
        operations: builtins.list[wire.Operation] = []
        if level or case.owes("grade"):
            operations.append({"review_grading": {"asset": case.asset, "level": level or case.level, "evidence": evidence,
                                                  "reason": reason, "seen": await self._seen(case)}})
        seen, now = await self._seen(case, level), await self._session.now_ms()
        if case.owes("certify"):
            operations.append({"certify_asset": {"asset": case.asset, "seen": seen}})
        operations += _reviews(case, {"passed": True, "evidence": evidence, "reason": reason, "seen": seen,
                                      "valid_until_ms": end_ms(until, now)})
        if case.not_before and (pause := (end_ms(case.not_before, now) + _CLOCK_MARGIN_MS - now) / 1000) < self._session.timeout:
            await asyncio.sleep(pause)
        return await self._client.send(*operations)

    async def refuse(self, case: Case | str, *, reason: str, evidence: str) -> Outcome:
        """Refuses a registration, or fails the asset in this office's review."""
        case = await self._named(case, is_listing=False)
        if (case.owes("grade") or case.owes("certify")) and not case.raw["asset"]["certificate"]:
            return await self._client.send({"change_asset_status": {"asset": case.asset, "change": "REFUSE", "reason": reason,
                                                                    "evidence": evidence}})
        operations = _reviews(case, {"passed": False, "evidence": evidence, "reason": reason, "seen": await self._seen(case)})
        require(operations, "BAD_REQUEST", "a certified asset cannot be refused; see `sanquan asset status --help`")
        return await self._client.send(*operations)

    async def approve_listing(self, case: Case | str) -> Outcome:
        """Opens a listing at your exchange."""
        return await self._decide_listing(case, "APPROVE", "")

    async def refuse_listing(self, case: Case | str, *, reason: str) -> Outcome:
        """Ends a listing that waits for your exchange."""
        return await self._decide_listing(case, "DELIST", reason)

    async def _decide_listing(self, case: Case | str, change: wire.ListingChange, reason: str) -> Outcome:
        case = await self._named(case, is_listing=True)
        return await self._client.send({"change_listing": {"listing": case.id, "change": change, "reason": reason,
                                                           "seen": await self._seen(case)}})

    async def _named(self, case: Case | str, *, is_listing: bool) -> Case:
        case = await self.get(case) if isinstance(case, str) else case
        require(case.is_listing == is_listing, "BAD_REQUEST", "decide an asset with approve or refuse, and a listing with "
                                                              "approve_listing or refuse_listing")
        return case

    async def _seen(self, case: Case, level: wire.Level | None = None) -> bytes:
        """The digest of ledger/model/asset_as_seen.h, computed here so that it covers what the caller was shown."""
        if int((await self._session.get(answers.NodeStatus, "/v1/status")).get("rules", 1)) < _FIRST_SEEN_RULES:
            return b""
        facts: dict[str, object] = {}
        for name in _SEEN_FIELDS:  # mypy checks the names in a loop, but not in a comprehension
            facts[name] = case.raw["asset"][name]
        facts["level"] = level or case.level
        parts = encode("AssetRecord", facts), encode("Dataset", case.raw["dataset"]), encode("Text", case.raw.get("description", {}))
        digest = self._client.chain.content_digest
        return digest(*map(digest, parts))

    async def _read(self, raw: answers.AssetSteps) -> Case:
        language, listing = self._session.language, raw.get("listing_record")
        return Case(
            id=raw.get("listing") or raw["code"], title=text_of(raw["dataset"].get("title"), language), asset=raw["code"],
            description=text_of(raw.get("description"), language), level=raw["asset"]["level"], content=raw["asset"]["content"],
            owners=tuple(owner["organisation"] for owner in raw["asset"]["owners"]),
            price=await self._session.currencies.read_optional(listing["terms"].get("price") if listing else None),
            steps=tuple(Step.from_json(step, language) for step in raw["steps"]),
            not_before=optional_time_of(max((step.get("not_before_ms", "0") for step in raw["steps"]), key=int, default=None)), raw=raw)


def _reviews(case: Case, verdict: wire.RecordReview) -> list[wire.Operation]:
    # SECURITY: we never sign a node's operation. It only tells us which kind of review is owed.
    asked = [step.raw["operation"]["record_review"] for step in case.steps if step.raw.get("operation", {}).get("record_review")]
    return [{"record_review": {**verdict, "asset": case.asset, "kind": one["kind"], "sector": one["sector"]}}
            for one in asked]

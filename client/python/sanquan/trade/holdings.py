"""`client.holdings`: a customer's licences and packages for one asset, taken together."""

import builtins
from dataclasses import dataclass, field
from datetime import datetime

from .. import answers
from .session import Session, collect, segment
from .values import optional_time_of, text_of, time_of


@dataclass(frozen=True)
class HeldLicence:
    """A licence that the owners gave directly has no `order` and no `listing`. `plan` is the plan's name, or empty."""

    grant: str
    order: str | None
    listing: str | None
    plan: str
    start: datetime
    until: datetime
    uses_left: int | None


@dataclass(frozen=True)
class Holding:
    """`until` is when the last licence ends, and `uses_left` counts all running packages together.

    `renews` is the order that a renewal would continue, and `listing` is that order's listing or its successor.
    """

    asset: str
    title: str
    running: bool
    until: datetime
    uses_left: int | None
    subscription: bool
    renews: str | None = field(repr=False)
    listing: str | None = field(repr=False)
    licences: tuple[HeldLicence, ...] = field(repr=False)  # oldest first, with those that have ended
    raw: answers.Holding = field(repr=False, compare=False)
    editions_until: datetime | None = field(default=None, repr=False)  # of a subscription, whose licence can last longer
    blocked_by: str | None = None  # the code that says why no licence can be used now

    @property
    def usable(self) -> bool:
        """`running` says only that a term has not ended. This is false as well while the licence is barred."""
        return self.running and self.blocked_by is None


@dataclass(frozen=True)
class Customer:
    """The holder of a running licence."""

    holder: str
    until: datetime
    order: str | None
    listing: str | None


def _uses_left(raw: answers.Holding | answers.HeldLicence) -> int | None:
    return int(raw["uses_left"]) if "uses_left" in raw else None


def _read_licence(raw: answers.HeldLicence) -> HeldLicence:
    return HeldLicence(raw["grant"], raw["order"] or None, raw["listing"] or None, raw["plan"]["name"] if "plan" in raw else "",
                       time_of(raw["from_ms"]), time_of(raw["until_ms"]), _uses_left(raw))


class AsyncHoldings:
    def __init__(self, session: Session) -> None:
        self._session = session

    async def list(self, *, asset: str | None = None, limit: int | None = None) -> list[Holding]:
        """What this organisation has licences for, whether they run or have ended."""
        await self._session.require_editions("holdings")
        holdings = self._session.items(answers.HoldingPage, lambda page: page["holdings"], "/v1/holdings", asset=asset)
        return await collect(holdings, self._read, limit)

    async def get(self, asset: str) -> Holding | None:
        """None if you never had a licence for the asset."""
        return next((holding for holding in await self.list(asset=asset) if holding.asset == asset), None)

    async def customers(self, asset: str, *, limit: int | None = None) -> builtins.list[Customer]:
        """Who has a running licence for an asset that you own or sell."""
        async def read(raw: answers.Customer) -> Customer:
            return Customer(raw["holder"], time_of(raw["until_ms"]), raw["order"] or None, raw["listing"] or None)

        await self._session.require_editions("lists of customers")
        customers = self._session.items(answers.CustomerPage, lambda page: page["customers"], f"/v1/assets/{segment(asset)}/customers")
        return await collect(customers, read, limit)

    async def _read(self, raw: answers.Holding) -> Holding:
        return Holding(asset=raw["asset"], title=text_of(raw["title"], self._session.language), running=raw["running"],
                       until=time_of(raw["until_ms"]), uses_left=_uses_left(raw), subscription=raw["subscription"],
                       renews=raw["renews"] or None, listing=raw["listing"] or None,
                       licences=tuple(map(_read_licence, raw["licences"])), raw=raw,
                       editions_until=optional_time_of(raw.get("editions_until_ms")), blocked_by=raw.get("blocked_by"))


async def optional_holding(session: Session, asset: str) -> Holding | None:
    """None also under rules that know no holdings, where every licence stands alone."""
    return await AsyncHoldings(session).get(asset) if await session.has_editions() else None


async def running_licences(session: Session, asset: str, *, for_downloads: bool = False) -> list[HeldLicence]:
    """Oldest first. A subscription allows downloads for a while after its end."""
    if not await session.has_editions():
        return []
    answer = await session.get(answers.HoldingPage, "/v1/holdings", asset=asset)
    # A licence that was settled a moment ago has begun, even if our clock is slow.
    now = time_of(str(max(await session.now_ms(), int(answer["stamp"]["time_ms"]))))
    licences = (raw for holding in answer["holdings"] if holding["asset"] == asset for raw in holding["licences"])
    return [_read_licence(raw) for raw in licences
            if time_of(raw["from_ms"]) <= now < time_of(raw["until_ms"]) or (for_downloads and "downloads_until_ms" in raw)]

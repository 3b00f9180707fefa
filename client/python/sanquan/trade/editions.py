"""`client.editions`: the numbered files of an asset. `client.publish` and `client.follow` handle the files too."""

import asyncio
import dataclasses
import time
from typing import cast

from .. import answers, wire
from ..codec import encode
from ..errors import Refused, SanquanError, require
from ..program import warn
from ..proof.edition import FORMAT, verify_edition
from ..proof.voucher import verify
from .holdings import AsyncHoldings
from .series import Edition, Series
from .session import Session, segment
from .values import HasId, id_of

STANDARD = "GBT-36344-2018"  # data quality indicators; a policy may require that each processing step cites a standard
_FIRST_CALENDAR_RULES = 5
_PAGE_SIZE = 200
_REPEATS_SOUGHT_MAX = 100
_POLL_SECONDS = 0.1


def _path(asset: str) -> str:
    return f"/v1/assets/{segment(asset)}/editions"


def check_edition_number(number: int) -> None:
    require(type(number) is int and 0 < number < 2**32, "BAD_NUMBER", "editions are numbered from 1")


async def edition_page(session: Session, asset: str, limit: int = _PAGE_SIZE, **query: object) -> answers.EditionPage:
    """One request, whose cost does not depend on the number of editions."""
    await session.require_editions("editions")
    return await session.get(answers.EditionPage, _path(asset), limit=min(limit, _PAGE_SIZE), **query)


async def require_calendars(session: Session, what: str) -> None:
    """`what` is a plural."""
    require(int((await session.get(answers.NodeStatus, "/v1/status")).get("rules", 1)) >= _FIRST_CALENDAR_RULES, "UNSUPPORTED",
            f"{what} need rules version {_FIRST_CALENDAR_RULES}; `sanquan status` shows this ledger's version")


def warn_of_same_period(asset: str, number: int, other: int | None) -> None:
    if other:
        warn(f"the period of edition {number} of {asset} already has edition {other}, so buyers get both; a correction needs `replaces`")


async def recent_editions(session: Session, asset: str) -> answers.EditionPage:
    """Those among which a repeat is sought, the newest first."""
    return await edition_page(session, asset, _REPEATS_SOUGHT_MAX, newest="true")


def find_repeat(page: answers.EditionPage, content: str, date: str, replaces: int | None) -> Edition | None:
    """The ledger would take the same bytes again after midnight, a withdrawal or a further correction."""
    return next((one for one in map(Edition.from_json, page["editions"])
                 if one.content == content and (one.replaces == replaces if replaces else date in ("", one.date))), None)


def _entitlement(grant: HasId | str | None, order: HasId | str | None) -> dict[str, object]:
    return {"grant": grant and id_of(grant), "order": order and id_of(order)}


class AsyncEditions:
    """With one of your own as `grant` or `order`, each edition says whether it is `included`."""

    def __init__(self, session: Session) -> None:
        self._session, self._client = session, session.client

    async def series(self, asset: str) -> Series:
        """How many editions there are, and whether they came as promised."""
        return Series.from_json((await edition_page(self._session, asset, 1))["series"])

    async def list(self, asset: str, *, after: int | None = None, newest: bool = False, before: int | None = None,
                   limit: int | None = None, grant: HasId | str | None = None, order: HasId | str | None = None) -> list[Edition]:
        """The editions above `after` in ascending order, or with `newest` those below `before` in descending order."""
        found: list[Edition] = []
        query = {"after": after, "before": before, "newest": "true" if newest else None} | _entitlement(grant, order)
        mark = "before" if newest else "after"
        while limit is None or len(found) < limit:
            page = await edition_page(self._session, asset, limit - len(found) if limit else _PAGE_SIZE, **query)
            found += map(Edition.from_json, page["editions"])
            following = page.get("next_before" if newest else "next_after")
            if following in (None, query[mark]):
                break
            query[mark] = following
        return found

    async def get(self, asset: str, number: int, *, grant: HasId | str | None = None, order: HasId | str | None = None) -> Edition:
        """One edition, whatever its state."""
        check_edition_number(number)
        await self._session.require_editions("editions")
        answer = await self._session.get(answers.EditionAnswer, f"{_path(asset)}/{number}", **_entitlement(grant, order))
        edition = Edition.from_json(answer["edition"])
        require((edition.asset, edition.number) == (asset, number), "BAD_ANSWER", "the node showed another edition")
        return edition

    async def record(self, asset: str, *, content: str, size: int, date: str = "", note: str = "", name: str = "",
                     replaces: int | None = None, standard: str = STANDARD) -> Edition:
        """Records a file's fingerprint as the next edition of a series, or as the correction of a one-off file.

        A repeat returns the first edition. Your delivery service must have the file; `client.publish` sees to both.
        """
        if replaces is not None:
            check_edition_number(replaces)
        about: wire.EditionNote = {"size": size, "date": date, "note": note, "name": name, "replaces": replaces or 0}
        page = await recent_editions(self._session, asset)
        if page["series"]["live"]:
            if same := find_repeat(page, content, date, replaces):
                return same
            return await self._publish(asset, {"record_collection": {"asset": asset, "content": content, "edition": about}})
        present = (await self._session.get(answers.Asset, f"/v1/assets/{segment(asset)}"))["asset"]["content"]
        if present == content and page["editions"] and page["editions"][0]["content"] == content:
            return Edition.from_json(page["editions"][0])
        step: wire.ProcessingStep = {"kind": "STEP_TRANSFORMATION", "tool": "sanquan publish", "tool_version": "1", "input": present,
                                     "output": content, "operator": self._session.organisation, "standard": standard}
        return await self._publish(asset, {"process_asset": {"asset": asset, "steps": [step], "edition": about}})

    async def no_data(self, asset: str, date: str) -> Series:
        """Says that the period of this date has no data. It is then not late, and subscribers do not pay for it."""
        await require_calendars(self._session, "periods without data")
        return await self._change_series({"asset": asset, "change": "SAY_NO_DATA", "date": date})

    async def withdraw(self, asset: str, number: int, *, reason: str) -> Edition:
        """Takes your edition off sale. Whoever has paid for it keeps it."""
        return await self._change(asset, number, "WITHDRAW_EDITION", reason)

    async def stop(self, asset: str, number: int, *, reason: str) -> Edition:
        """An office refuses a waiting edition, stops a published one, or upholds a stop on appeal."""
        return await self._change(asset, number, "STOP_EDITION", reason)

    async def approve(self, asset: str, number: int, *, reason: str = "") -> Edition:
        """An office lets a waiting edition out, or lifts a stop."""
        return await self._change(asset, number, "APPROVE_EDITION", reason)

    async def appeal(self, asset: str, number: int, *, reason: str) -> Edition:
        """An owner, a seller or a buyer takes a stop to the leading group."""
        return await self._change(asset, number, "APPEAL_EDITION", reason)

    async def review_each(self, asset: str) -> Series:
        """An office demands to see each edition before it is published."""
        return await self._change_series({"asset": asset, "change": "REVIEW_EACH_EDITION"})

    async def review_none(self, asset: str) -> Series:
        """The office gives that demand up."""
        return await self._change_series({"asset": asset, "change": "REVIEW_NO_EDITION"})

    async def allow(self, asset: str, publisher: str, *, by_server: bool = False) -> Series:
        """The owners let an organisation publish alone. With `by_server`, its delivery keys may publish too."""
        return await self._change_series({"asset": asset, "change": "ALLOW_PUBLISHER", "by_server": by_server,
                                          "publisher": self._client.profile.organisation_id(publisher)})

    async def forbid(self, asset: str, publisher: str) -> Series:
        """The owners take that permission back."""
        return await self._change_series({"asset": asset, "change": "FORBID_PUBLISHER",
                                          "publisher": self._client.profile.organisation_id(publisher)})

    async def voucher(self, asset: str, number: int, *, order: HasId | str | None = None) -> bytes:
        """The verified voucher of an edition and of your `order`, by default one that includes it. `verify_edition` checks it."""
        paid_by = id_of(order) if order else await self._including_order(asset, number)
        included = (await self.get(asset, number, order=paid_by)).included
        require(included == "OK", included or "BAD_ANSWER", f"order {paid_by} does not include edition {number}")
        records = [await self._client.download("/v1/proofs/trade", id=paid_by), await self._sealed_record(f"edition/{asset}/{number}")]
        voucher = encode("TradeVoucher", {"format": FORMAT, "records": records})
        proven = await asyncio.to_thread(verify_edition, voucher, self._client.chain.id)
        require((proven.trade.id, proven.number) == (paid_by, number), "BAD_ANSWER", "the node proved something else")
        return voucher

    async def _sealed_record(self, key: str) -> bytes:
        """A proof is of the last sealed block, which may not have a new edition yet."""
        require(await self._session.entry(key), "EDITION_UNKNOWN", "this file has no editions yet; orders.voucher proves its purchase")
        deadline = time.monotonic() + self._session.timeout
        while True:
            voucher = await self._client.download("/v1/proofs/state", key=key)
            record = (await asyncio.to_thread(verify, voucher, self._client.chain.id)).record
            if (record and cast(answers.EditionRecord, record)["published_ms"] != "0") or time.monotonic() > deadline:
                return voucher
            await asyncio.sleep(_POLL_SECONDS)

    async def _including_order(self, asset: str, number: int) -> str:
        """The earliest one, which has paid for the edition."""
        holding = await AsyncHoldings(self._session).get(asset)
        for licence in holding.licences if holding else ():
            if licence.order and (await self.get(asset, number, order=licence.order)).included == "OK":
                return licence.order
        raise SanquanError("EDITION_NOT_INCLUDED", f"none of your orders includes edition {number} of {asset}")

    async def _publish(self, asset: str, operation: wire.Operation) -> Edition:
        try:
            outcome = await self._client.send(operation)
        except Refused as refusal:
            if refusal.code != "EDITION_EXISTS":
                raise
            outcome = refusal.outcome
        named = {fact["name"]: int(fact["value"]) for fact in outcome.results[0].get("facts") or [] if fact["value"].isdecimal()}
        require("edition" in named, "BAD_ANSWER", f"the receipt of transaction {outcome.id} names no edition")
        warn_of_same_period(asset, named["edition"], doubled := named.get("same_period_as"))
        edition = await self._load(asset, named["edition"], outcome.height)
        return dataclasses.replace(edition, same_period_as=doubled, older_than=named.get("older_than"))

    async def _change(self, asset: str, number: int, change: wire.EditionChange, reason: str) -> Edition:
        check_edition_number(number)
        await self._session.require_editions("editions")
        outcome = await self._client.send({"change_edition": {"asset": asset, "edition": number, "change": change, "reason": reason}})
        return await self._load(asset, number, outcome.height)

    async def _change_series(self, change: wire.ChangeSeries) -> Series:
        await self._session.require_editions("series")
        outcome = await self._client.send({"change_series": change})
        page = await self._session.get_from(answers.EditionPage, outcome.height, _path(change["asset"]), limit=1)
        return Series.from_json(page["series"])

    async def _load(self, asset: str, number: int, height: int | None) -> Edition:
        await self._session.get_from(answers.EditionPage, height, _path(asset), limit=1)  # a lagging node would not know a new edition yet
        return await self.get(asset, number)

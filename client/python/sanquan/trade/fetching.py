"""Downloading again: the file of a licence, or one of its editions."""

import secrets
from dataclasses import dataclass, field, replace
from pathlib import Path

from .. import answers, wire
from ..amounts import Price
from ..errors import Refused, SanquanError, require
from .. import payment_references
from .access import KEY_BASES, USE_NEEDED, Access, AccessFinder, check_access
from .destination import Destination
from .editions import AsyncEditions, check_edition_number
from .orders import AsyncOrders
from .quotes import check_price
from .service import Download, Progress, Source
from .session import Session

_NEWEST_TRIED_MAX = 50


@dataclass(frozen=True)
class Fetched:
    """A file that has the fingerprint `content`. `use` is the reference of the use that it cost, if any."""

    file: Path
    asset: str
    content: str = field(repr=False)
    use: str | None = None
    edition: int | None = None  # its number, if the asset has editions


class Fetcher:
    def __init__(self, session: Session, destination: Destination, progress: Progress | None) -> None:
        self._session, self._destination, self._progress = session, destination, progress

    async def fetch(self, what: str, seller: str | None, purpose: str | None, max_price: Price | None, edition: int | None = None, *,
                    spends_uses: bool = True) -> Fetched:
        found, edition = await self._choose(what, edition)
        access = found.answer
        check_access(access, f"edition {edition} of {what}" if edition else what)
        source = Source(seller or access["seller"], access["asset"], access["fingerprint"], None, access["grant"] or None, found.use,
                        is_owner=access.get("basis") in KEY_BASES, edition=edition)
        is_funded = False
        if access["order"] and not source.grant:
            order = await AsyncOrders(self._session).get(access["order"])
            # The seller may have recorded another fingerprint than the one that was ordered.
            content = source.content if edition else order.content or source.content
            source, is_funded = replace(source, order=order.id, content=content), order.status == "FUNDED"
        if await self._destination.holds(source.content) and not is_funded:
            self._destination.note.clear()
        else:
            if access["code"] == USE_NEEDED:
                require(spends_uses, USE_NEEDED, "each edition spends a use of the licence; call `sync` with `max_price` to allow that")
                source = await self._spend_use(source, access["grant"], purpose, max_price)
            await self._download(source)
        return Fetched(self._destination.file, source.asset, source.content, source.use, access.get("edition"))

    async def _choose(self, what: str, edition: int | None) -> tuple[Access, int | None]:
        """Without an `edition`, it is the delivered file as corrected. A series that is named by its code gives its newest."""
        if edition is not None:
            check_edition_number(edition)
            await self._session.require_editions("editions")
        found = await AccessFinder(self._session, self._destination.note, edition).find_with_use(what)
        access = found.answer
        if edition is None and access.get("edition") and access.get("grant"):
            better = await self._better_edition(access, is_newest=what == access["asset"])
            if better not in (None, access["edition"]):
                return await self._choose(access["grant"], better)
        return found, edition

    async def _better_edition(self, access: answers.AccessAnswer, *, is_newest: bool) -> int | None:
        editions, asset, grant = AsyncEditions(self._session), access["asset"], access["grant"]
        found = [await editions.get(asset, access["edition"])]
        if is_newest:
            latest = await editions.list(asset, newest=True, limit=_NEWEST_TRIED_MAX, grant=grant)
            # An archive that was loaded afterwards has higher numbers than the newest data.
            if len(latest) == _NEWEST_TRIED_MAX and (on_sale := (await editions.series(asset)).on_sale):
                latest.append(await editions.get(asset, on_sale, grant=grant))
            found += [one for one in latest if one.state == one.included == "OK"]
        _, original = max((int(one.raw.get("dated_ms", 0)), one.original) for one in found)
        number = (await editions.get(asset, original)).raw["latest"] or original
        while not (one := await editions.get(asset, number, grant=grant)).state == one.included == "OK":
            if not one.replaces or one.replaces >= number:
                return None
            number = one.replaces
        return one.number

    async def _download(self, source: Source) -> None:
        """A service of an earlier release knows no editions, but still has the file that it delivered."""
        try:
            await Download(self._session, source, self._destination, self._progress).run()
        except SanquanError as error:
            if not source.edition or error.code != "BAD_REQUEST":
                raise
            plain = await AccessFinder(self._session).find(source.grant or source.order or source.asset)
            require(plain.get("fingerprint") == source.content, "EDITION_NOT_SERVED",
                    f"the service of {source.seller} knows no editions; ask it to install a newer `sanquan serve`")
            await self._download(replace(source, edition=None))

    async def _spend_use(self, source: Source, grant: str, purpose: str | None, max_price: Price | None) -> Source:
        use = await self._make_use(grant, purpose)
        await check_price(self._session, await self._session.currencies.read_optional(use.get("paid")), max_price)
        await Download(self._session, source, self._destination, None).probe()
        # The reference reaches the disk first, so that a program that is killed here finds its use again.
        use["reference"] = source.use or payment_references.paid_fetch(secrets.token_hex(12))
        self._destination.save_note(grant=grant, use=use["reference"])
        try:
            await self._session.client.send({"record_use": use}, wait="sealed")
        except Refused as refusal:
            if refusal.code != "REFERENCE_USED":
                raise
        return replace(source, use=use["reference"])

    async def _make_use(self, grant: str, purpose: str | None) -> wire.RecordUse:
        """The price and the default purpose come from the licence and its order."""
        licence = await self._session.record(answers.GrantRecord, f"grant/{grant}")
        if not purpose and licence and licence["order"]:
            purpose = (await AsyncOrders(self._session).get(licence["order"])).purpose
        use: wire.RecordUse = {"grant": grant, "action": "USE", "count": 1, "purpose": purpose or ""}
        for limit in licence["constraints"] if licence else ():
            if limit["left_operand"] == "payAmount" and "paid" not in use:
                use["paid"] = {"currency": limit["unit"], "amount": int(limit["right_operand"][0]) + (limit["operator"] == "gt")}
            if (limit["left_operand"], limit["operator"]) == ("purpose", "eq") and not use["purpose"]:
                use["purpose"] = limit["right_operand"][0]
        return use

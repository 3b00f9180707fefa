"""Downloading again. /v1/access says who serves the file, and whether a use must be spent first."""

import secrets
from dataclasses import dataclass, field, replace
from pathlib import Path

from .. import wire
from ..amounts import Price
from ..codec import Json
from ..errors import Refused, require
from .destination import Destination
from .listings import AsyncListings
from .orders import AsyncOrders, check_price, own_purchase
from .rights import AsyncRights
from .service import Download, Progress, Source
from .session import Session

_LICENCES_TRIED_MAX = 32
_USE_NEEDED = "ACCESS_USE_NEEDED"
_LACKS_LICENCE = ("ACCESS_NOT_OPEN", "GRANT_EXPIRED", "GRANT_REVOKED", "USE_COUNT_EXCEEDED")
_ADVICE = dict.fromkeys(_LACKS_LICENCE, "; listings.search finds a licence") | {
    "ORDER_SEALED": "; only `sanquan buy` continues a sealed order",
    "OWNER_HAS_NO_DOWNLOAD": "; no former owner serves you the file, so ask one, or a co-owner, for it"}


@dataclass(frozen=True)
class Fetched:
    """A file that has the fingerprint `content`. `use` is the reference of the use that it cost, if any."""

    file: Path
    asset: str
    content: str = field(repr=False)
    use: str | None = None


class Fetcher:
    def __init__(self, session: Session, destination: Destination, progress: Progress | None) -> None:
        self._session, self._destination, self._progress = session, destination, progress

    async def fetch(self, what: str, seller: str | None, purpose: str | None, max_price: Price | None) -> Fetched:
        access = await self._find(what)
        require(access["code"] != _USE_NEEDED or access["grant"], _USE_NEEDED, f"{what} has not paid for a download; settle it first")
        advice = _ADVICE.get(access["code"], "")
        require(access["code"] in ("OK", _USE_NEEDED), access["code"], f"{what} cannot be downloaded{advice}")
        source = Source(seller or access["seller"], access["asset"], access["fingerprint"], None, access["grant"] or None, access["use"],
                        is_owner=access.get("basis") == "OWNER")
        is_funded = False
        if access["order"] and not source.grant:
            order = await AsyncOrders(self._session).get(access["order"])
            # The seller may have recorded another fingerprint than the one that was ordered.
            source, is_funded = replace(source, order=order.id, content=order.content or source.content), order.status == "FUNDED"
        if await self._destination.holds(source.content) and not is_funded:
            self._destination.note.clear()
        else:
            if access["code"] == _USE_NEEDED:
                source = await self._spend_use(source, access["grant"], purpose, max_price)
            await Download(self._session, source, self._destination, self._progress).run()
        return Fetched(self._destination.file, source.asset, source.content, source.use)

    async def _find(self, what: str) -> Json:
        if what.startswith("L-"):
            what = (await own_purchase(self._session, what))["order"] or (await AsyncListings(self._session).get(what)).asset
        if what.startswith(("O-", "G-")):
            return await self._access(**{"order" if what.startswith("O-") else "grant": what})
        # A way that spends no use comes first.
        best = await self._access(asset=what)
        if best["code"] != "OK":
            if owned := await self._as_new_owner(what):
                return owned
            for grant in await AsyncRights(self._session).list(what, holder=self._session.organisation, limit=_LICENCES_TRIED_MAX):
                if grant.right != "USAGE":
                    continue
                access = await self._access(grant=grant.id)
                if access["code"] == "OK":
                    return access
                if not best.get("grant") or (access["code"] == _USE_NEEDED != best["code"]):
                    best = access
        return best | {"code": await self._deeper_refusal(what) or best["code"]} if best["code"] in _LACKS_LICENCE else best

    async def _as_new_owner(self, asset: str) -> Json | None:
        signer = await self._session.signer()
        access = await self._access(asset=asset, key=signer.public_key.id) if signer else {}
        return access if (access.get("code"), access.get("basis")) == ("OK", "OWNER") else None

    async def _deeper_refusal(self, asset: str) -> str | None:
        """A licence is not the answer for an asset that is stopped, or for its owner."""
        rights = await self._session.client.get("/v1/rights", asset=asset)
        if rights["state"] != "OK":
            return str(rights["state"])
        return "OWNER_HAS_NO_DOWNLOAD" if any(one["organisation"] == self._session.organisation for one in rights["owners"]) else None

    async def _access(self, **question: str) -> Json:
        access, note = await self._session.client.get("/v1/access", **question), self._destination.note
        if access["code"] != "OK" and note.get("use") and note.get("grant") == access.get("grant"):
            return await self._session.client.get("/v1/access", **question, use=note["use"]) | {"use": note["use"]}
        return access | {"use": None}

    async def _spend_use(self, source: Source, grant: str, purpose: str | None, max_price: Price | None) -> Source:
        use = await self._make_use(grant, purpose)
        await check_price(self._session, await self._session.currencies.read_optional(use.get("paid")), max_price)
        await Download(self._session, source, self._destination, None).probe()
        # The reference reaches the disk first, so that a program that is killed here finds its use again.
        use["reference"] = source.use or f"fetch-{secrets.token_hex(12)}"
        self._destination.save_note(grant=grant, use=use["reference"])
        try:
            await self._session.client.send({"record_use": use}, wait="sealed")
        except Refused as refusal:
            if refusal.code != "REFERENCE_USED":
                raise
        return replace(source, use=use["reference"])

    async def _make_use(self, grant: str, purpose: str | None) -> wire.RecordUse:
        """The price and the default purpose come from the licence and its order."""
        licence = await self._session.record(f"grant/{grant}") or {}
        if not purpose and licence.get("order"):
            purpose = (await AsyncOrders(self._session).get(licence["order"])).purpose
        use: wire.RecordUse = {"grant": grant, "action": "USE", "count": 1, "purpose": purpose or ""}
        for limit in licence.get("constraints", []):
            if limit["left_operand"] == "payAmount" and "paid" not in use:
                use["paid"] = {"currency": limit["unit"], "amount": int(limit["right_operand"][0]) + (limit["operator"] == "gt")}
            if (limit["left_operand"], limit["operator"]) == ("purpose", "eq") and not use["purpose"]:
                use["purpose"] = limit["right_operand"][0]
        return use

"""Finds what entitles us to a file. /v1/access says who serves it, and whether a use must be spent first."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import cast

from .. import answers
from ..errors import require
from .listings import AsyncListings
from .quotes import own_purchase
from .rights import AsyncRights
from .session import Session

USE_NEEDED = "ACCESS_USE_NEEDED"
_LICENCES_TRIED_MAX = 32
KEY_BASES = ("OWNER", "REVIEW")  # a new owner and a reviewing office need neither an order nor a licence
_LACKS_LICENCE = ("ACCESS_NOT_OPEN", "GRANT_EXPIRED", "GRANT_REVOKED", "USE_COUNT_EXCEEDED")
_ADVICE = dict.fromkeys(_LACKS_LICENCE, "; listings.search finds a licence") | {
    "GRANT_EXPIRED": "; `renew` continues a licence that you bought, and listings.search finds another",
    "EDITION_NOT_INCLUDED": "; editions.list shows the others, and listings.plans what is on sale",
    "ORDER_SEALED": "; only `sanquan buy` continues a sealed order",
    "OWNER_HAS_NO_DOWNLOAD": "; no former owner serves you the file, so ask one, or a co-owner, for it"}


@dataclass(frozen=True)
class Access:
    answer: answers.AccessAnswer
    use: str | None = None  # the reference of the use that an interrupted download has spent


def check_access(access: answers.AccessAnswer, what: str) -> None:
    code = access["code"]
    require(code != USE_NEEDED or access["grant"], code, f"{what} has not paid for a download; settle it first")
    require(code in ("OK", USE_NEEDED), code, f"{what} cannot be downloaded{_ADVICE.get(code, '')}")


class AccessFinder:
    """`paid` names the grant and the use that an interrupted download has spent."""

    def __init__(self, session: Session, paid: Mapping[str, str] | None = None, edition: int | None = None) -> None:
        self._session, self._paid, self._edition = session, paid or {}, edition

    async def find(self, what: str) -> answers.AccessAnswer:
        found = await self.find_with_use(what)
        return cast(answers.AccessAnswer, {**found.answer, "use": found.use})  # released programs may read `use` here

    async def find_with_use(self, what: str) -> Access:
        if what.startswith("L-"):
            what = (await own_purchase(self._session, what))["order"] or (await AsyncListings(self._session).get(what)).asset
        if what.startswith(("O-", "G-")):
            return await self._access(**{"order" if what.startswith("O-") else "grant": what})
        # A way that spends no use comes first.
        best = await self._access(asset=what)
        if best.answer["code"] != "OK":
            if owned := await self._by_key(what):
                return owned
            for grant in await AsyncRights(self._session).list(what, holder=self._session.organisation, limit=_LICENCES_TRIED_MAX):
                if grant.right != "USAGE":
                    continue
                access = await self._access(grant=grant.id)
                if access.answer["code"] == "OK":
                    return access
                if not best.answer.get("grant") or (access.answer["code"] == USE_NEEDED != best.answer["code"]):
                    best = access
        if best.answer["code"] in _LACKS_LICENCE:
            best.answer["code"] = await self._deeper_refusal(what) or best.answer["code"]
        return best

    async def _by_key(self, asset: str) -> Access | None:
        signer = await self._session.signer()
        access = await self._access(asset=asset, key=signer.public_key.id) if signer else None
        return access if access and access.answer["code"] == "OK" and access.answer.get("basis") in KEY_BASES else None

    async def _deeper_refusal(self, asset: str) -> str | None:
        """A licence is not the answer for an asset that is stopped, or for its owner."""
        rights = await self._session.get(answers.RightsPage, "/v1/rights", asset=asset)
        if rights["state"] != "OK":
            return rights["state"]
        return "OWNER_HAS_NO_DOWNLOAD" if any(one["organisation"] == self._session.organisation for one in rights["owners"]) else None

    async def _access(self, **asked: object) -> Access:
        question = asked | {"edition": self._edition}
        access, note = await self._session.get(answers.AccessAnswer, "/v1/access", **question), self._paid
        if access["code"] != "OK" and note.get("use") and note.get("grant") == access.get("grant"):
            return Access(await self._session.get(answers.AccessAnswer, "/v1/access", **question, use=note["use"]), note["use"])
        return Access(access)

"""`client.rights`: grants and licences."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Literal

from .. import answers, wire
from ..amounts import Price
from ..errors import SanquanError
from .session import Session, collect
from .values import Duration, HasId, duration_of, end_ms, id_of, sorted_actions, time_of

OPERATING_ACTIONS: tuple[wire.Action, ...] = ("AGGREGATE", "PROCESS", "LIST", "PRICE", "SUBLICENSE")


@dataclass(frozen=True)
class Grant:
    """A right in an asset. `state` is OK, or the code that says why it cannot be used now.

    `until` includes the time that stops have `added` to a paid licence. `revocation` names the stop to appeal, if an office revoked it.
    """

    id: str
    asset: str
    grantor: str
    holder: str
    right: wire.Right
    actions: tuple[wire.Action, ...]
    state: str
    start: datetime = field(repr=False)
    until: datetime = field(repr=False)
    raw: answers.Grant = field(repr=False, compare=False)
    added: timedelta = field(default=timedelta(0), repr=False)
    revocation: str | None = field(default=None, repr=False)


async def _read(raw: answers.Grant) -> Grant:
    record = raw["grant"]
    return Grant(id=raw["id"], asset=record["asset"], grantor=record["grantor"], holder=record["holder"], right=record["right"],
                 actions=tuple(record["actions"]), state=raw["state"], start=time_of(record["valid_from_ms"]),
                 until=time_of(raw.get("effective_until_ms", record["valid_until_ms"])), raw=raw,
                 added=duration_of(raw.get("added_ms", "0")), revocation=raw.get("revocation"))


class AsyncRights:
    def __init__(self, session: Session) -> None:
        self._session, self._client = session, session.client

    async def grant(self, asset: str, *, holder: str, right: Literal["OPERATION_MANAGEMENT", "USAGE"], until: datetime | Duration,
                    start: datetime | None = None, actions: Sequence[wire.Action] | None = None,
                    constraints: Sequence[wire.Constraint] = (), exclusive: bool = False, parent: HasId | str = "",
                    owners_basis_points: int = 0, price_min: Price | None = None, call_price_min: Price | None = None,
                    per_calls: int = 1, lowers_terms: bool = False) -> Grant:
        """Gives a right that starts now. By default an operator may do all that selling needs, and a user may USE.

        `call_price_min` is the least that an operator may ask for `per_calls` calls.
        A lower share or minimum price than in a running grant to this holder needs `lowers_terms`; otherwise GRANT_LOWERS_TERMS.
        """
        now, holder = await self._session.now_ms(), self._client.profile.organisation_id(holder)
        terms: wire.GrantRight = {
            "asset": asset, "holder": holder, "right": right, "valid_from_ms": end_ms(start, now) if start else now,
            "valid_until_ms": end_ms(until, now), "constraints": list(constraints), "exclusive": exclusive, "parent": id_of(parent),
            "actions": sorted_actions((("USE",) if right == "USAGE" else OPERATING_ACTIONS) if actions is None else actions),
            "owners_basis_points": owners_basis_points}
        if lowers_terms:
            terms["lowers_terms"] = True
        if price_min is not None:
            terms["price_min"] = (await self._session.currencies.read(price_min)).to_wire()
        if call_price_min is not None:
            terms["call_price_min"], terms["per_calls"] = (await self._session.currencies.read(call_price_min)).to_wire(), per_calls
        outcome = await self._client.send({"grant_right": terms})
        await self._session.get_from(answers.RightsPage, outcome.height, "/v1/rights", asset=asset, holder=holder)
        for grant in await self.list(asset, holder=holder):
            if grant.id == outcome.subject:
                return grant
        raise SanquanError("BAD_ANSWER", f"grant {outcome.subject} was made, but the node does not list it")

    async def revoke(self, grant: HasId | str, *, reason: str, evidence: str = "") -> None:
        """Ends a grant that you made, or one in an asset that you own. An authority cites the fingerprint of its `evidence`."""
        await self._client.send({"revoke_right": {"grant": id_of(grant), "reason": reason, "evidence": evidence}})

    async def appeal(self, stop: str, *, reason: str, evidence: str | None = None) -> None:
        """Appeals against a stop that affects you, such as a grant's `revocation` or the freeze "asset/CODE"."""
        await self._client.send({"appeal_stop": {"subject": stop, "reason": reason,
                                                 "evidence": evidence or self._client.chain.content_digest(reason.encode())}})

    async def list(self, asset: str, *, holder: str | None = None, limit: int | None = None) -> list[Grant]:
        """The grants in an asset that you may see, newest first."""
        holder = holder and self._client.profile.organisation_id(holder)
        grants = self._session.items(answers.RightsPage, lambda page: page["grants"], "/v1/rights", asset=asset, holder=holder)
        return await collect(grants, _read, limit)

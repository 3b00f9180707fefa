"""What signing needs to know from the ledger: which of our keys are in force, and the time."""

import asyncio
import time
from collections.abc import Mapping, Sequence
from contextlib import suppress
from typing import cast

from . import answers
from .base_error import SanquanError
from .keys import Signer
from .profile import Profile
from .transport import Request, Transport, parse_json
from .units import from_now

_REFRESH_SECONDS = 60


class LedgerClock:
    """Our own clock, or the last block's time if that is later."""

    def __init__(self, transport: Transport) -> None:
        self._transport = transport
        self._lock = asyncio.Lock()
        self._block_ms = 0
        self._stale_at = 0.0

    async def now_ms(self) -> int:
        async with self._lock:
            if time.monotonic() >= self._stale_at:
                self._block_ms = await self._load_block_ms()
                self._stale_at = time.monotonic() + _REFRESH_SECONDS
        return max(from_now(), self._block_ms)

    async def _load_block_ms(self) -> int:
        # SECURITY: a time ahead of our clock needs the word of f + 1 nodes. One liar could otherwise obtain a transaction
        # that is refused today, and send it once it is valid, after its signer has paid again.
        nodes, times = self._transport.nodes, []
        for node in nodes:
            with suppress(SanquanError, KeyError, TypeError, ValueError):
                status = cast(answers.NodeStatus, parse_json(await self._transport.ask(node, Request("/v1/status"), 1)))
                times.append(int(status["time_ms"]))
                if min(times) <= from_now() or len(times) >= (len(nodes) + 2) // 3:
                    return min(times)
        return 0


class KeyRing:
    """The signers of each organisation: those that the caller gave, otherwise the profile's keys."""

    def __init__(self, profile: Profile, given: Mapping[str, Sequence[Signer]], transport: Transport, clock: LedgerClock) -> None:
        self._profile, self._transport, self._clock = profile, transport, clock
        self._lock = asyncio.Lock()
        self._signers = {profile.organisation_id(name): signers for name, signers in given.items() if signers}
        self.given = frozenset(self._signers)

    async def signers(self, organisation: str) -> Sequence[Signer]:
        if organisation not in self._signers:
            async with self._lock:
                if organisation not in self._signers:
                    held = await asyncio.to_thread(self._profile.load_keys, organisation)  # decryption is slow on purpose
                    self._signers[organisation] = held if len(held) == 1 else await self._in_force(organisation, held)
        return self._signers[organisation]

    async def _in_force(self, organisation: str, held: Sequence[Signer]) -> Sequence[Signer]:
        """One signature by a revoked or unregistered key would make a transaction inadmissible."""
        entry = cast(answers.Organisation, parse_json(await self._transport.request(Request(f"/v1/organisations/{organisation}"))))
        now = await self._clock.now_ms()
        keys: list[answers.HeldKey | answers.TeamKey] = [*entry["keys"], *entry.get("team_keys", [])]
        valid = {key["key_id"] for key in keys if int(key["valid_from_ms"]) <= now and not 0 < int(key["valid_until_ms"]) <= now}
        live = [key for key in held if key.public_key.id in valid]
        powers = {key["key_id"]: len(key["powers"]) for key in entry.get("team_keys", []) if key["signs_alone"]}
        live.sort(key=lambda key: -powers.get(key.public_key.id, 0))
        # An employee's key must be its organisation's only signature.
        return [key for key in live if key.public_key.id not in powers] or live[:1] or held[:1]

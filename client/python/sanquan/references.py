"""References for paid uses. The ledger refuses a second use with the same reference, so a repeat cannot pay twice."""

import asyncio
import secrets
import time
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import cast

from . import answers, wire
from . import payment_references
from .base_error import SanquanError, require
from .transport import Request, Transport, parse_json

_FIRST_RULES = 3
_UNKNOWN = 0
_REFRESH_SECONDS = 10
_ANSWER_SECONDS = 3


@dataclass
class KnownRules:
    """The highest rules version that a node has shown. A ledger never returns to earlier rules."""

    version: int = _UNKNOWN


class UseReferences:
    """Gives paid uses a random reference, once the ledger's rules know references."""

    def __init__(self, transport: Transport) -> None:
        self._transport = transport
        self._lock = asyncio.Lock()
        self.rules = KnownRules()
        self._stale_at = 0.0

    async def complete(self, operations: Sequence[wire.Operation]) -> list[wire.Operation]:
        """The operations with those references. The caller's own objects stay unchanged."""
        return [await self._complete(operation) for operation in operations]

    async def _complete(self, operation: wire.Operation) -> wire.Operation:
        use = operation.get("record_use") if isinstance(operation, dict) else None
        if not isinstance(use, dict):
            return operation
        if use.get("reference"):
            rules = await self._load_rules(fresh=True)
            require(rules == _UNKNOWN or rules >= _FIRST_RULES, "UNKNOWN_FIELD",
                    f"a use's reference needs rules version {_FIRST_RULES}, and this ledger has version {rules}; leave it out")
        elif use.get("paid") and await self._load_rules(fresh=False) >= _FIRST_RULES:
            return {**operation, "record_use": {**use, "reference": payment_references.paid_use(secrets.token_hex(12))}}
        return operation

    async def _load_rules(self, *, fresh: bool) -> int:
        async with self._lock:
            if self.rules.version < _FIRST_RULES and (fresh or time.monotonic() >= self._stale_at):
                for node in self._transport.nodes:
                    with suppress(SanquanError, TypeError, ValueError):
                        status = parse_json(await self._transport.ask(node, Request("/v1/status"), _ANSWER_SECONDS))
                        self.rules.version = int(cast(answers.NodeStatus, status).get("rules", 1))
                        break
                self._stale_at = time.monotonic() + _REFRESH_SECONDS
            return self.rules.version

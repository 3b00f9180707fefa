"""Decides the total that each call signs for: the paid answers that we have, plus the calls that are pending.

SECURITY: the seller chooses the window, so the window can only hold calls back. It never raises a total.
"""

import asyncio
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass, field

from ..errors import require

_AT_ONCE_MAX = 64


@dataclass
class PendingCall:
    """A call that runs, or that may have been charged without an answer."""

    total: int = 0
    in_doubt: bool = False
    is_paid: bool = False
    since: float = field(default_factory=time.monotonic)


class CallWindow:
    def __init__(self, calls: int, size: int) -> None:
        self.calls, self.received, self._size = calls, 0, size
        self._pending: dict[str, PendingCall] = {}
        self._running: set[str] = set()
        self._counted: set[str] = set()
        self._turn, self._freed = asyncio.Lock(), asyncio.Event()

    @asynccontextmanager
    async def place(self, call: str, *, may_repeat: bool) -> AsyncIterator[PendingCall]:
        """Waits for room. A call that `may_repeat` is remembered, so that its stored answer is not counted again."""
        async with self._turn:
            while self._running and (call in self._running or len(self._running) >= _AT_ONCE_MAX or not self._has_room(call)):
                await self._next_end()
        # A used-up meter still returns stored answers, so the seller is asked.
        require(self._has_room(call) or not self._pending, "CALL_WINDOW_FULL",
                "too many calls have no known outcome; repeat them with their ids, or close this API and open it again")
        pending = self._pending.setdefault(call, PendingCall())
        pending.total = min(self.calls, self.received + len(self._pending))
        self._running.add(call)
        try:
            yield pending
        finally:
            self._running.remove(call)
            if pending.is_paid or not pending.in_doubt:
                del self._pending[call]
            if pending.is_paid and call not in self._counted:
                self.received += 1
                if may_repeat:
                    self._counted.add(call)
            self._freed.set()

    async def drain(self) -> None:
        """Waits for the calls that have begun or wait for room."""
        async with self._turn:
            while self._running:
                await self._next_end()

    def _has_room(self, call: str) -> bool:
        return call in self._pending or len(self._pending) < min(self._size, self.calls - self.received)

    async def _next_end(self) -> None:
        self._freed.clear()
        await self._freed.wait()


# Released programs may import these names.
Place = PendingCall
Window = CallWindow

"""Parses the server-sent events of /v1/events."""

import re
from collections.abc import AsyncIterable, AsyncIterator
from dataclasses import dataclass
from typing import Self

from .codec import Json
from .base_error import SanquanError, require
from .transport import ANSWER_BYTES_MAX, parse_json


@dataclass(frozen=True)
class Event:
    """A "block" with its `height`, or an "alarm" from a node that has diverged or halted."""

    type: str
    height: int | None
    data: Json

    @property
    def position(self) -> str | None:
        """Names this very block, while a restored ledger uses a height again. Store it, and pass it to `events`."""
        return self.data.get("position") or (None if self.height is None else str(self.height))


@dataclass(frozen=True)
class Position:
    """The last block that a follower has handled. `digest` is empty if only the height is known."""

    height: int
    time_ms: int = 0
    digest: str = ""

    @classmethod
    def parse(cls, text: object, code: str = "BAD_ANSWER") -> Self:
        parts = re.fullmatch(r"([0-9]{1,20})(?:-([0-9]{1,20})-([0-9a-f]{64}))?", str(text))
        if not parts:
            raise SanquanError(code, f"{text!r:.200} is neither a height nor an event's position")
        return cls(int(parts[1]), int(parts[2] or 0), parts[3] or "")

    def confirmed_by(self, seen: Self) -> Self:
        """This position, completed by the node's block `seen`. Raises HISTORY_CHANGED if the two are of different histories."""
        # Block time only rises, so the newest block of a node that merely lags is older than ours.
        differs = seen.digest != self.digest if seen.height == self.height else seen.time_ms > self.time_ms
        require(not (self.digest and differs), "HISTORY_CHANGED", f"the ledger no longer has your block {self.height}, as after "
                "a restore; undo what you took from the lost blocks, and resume after the last block of the backup")
        return seen if seen.height == self.height else self


async def read_events(chunks: AsyncIterable[bytes]) -> AsyncIterator[Event | None]:
    """Yields None for a comment, by which an idle node shows that it is alive."""
    buffer = bytearray()
    async for chunk in chunks:
        searched = max(len(buffer) - 1, 0)
        buffer += chunk.replace(b"\r", b"")
        require(len(buffer) <= ANSWER_BYTES_MAX, "BAD_ANSWER", "an event is too long")
        while (end := buffer.find(b"\n\n", searched)) >= 0:
            event = _event(bytes(buffer[:end]))
            if event or buffer.startswith(b":"):
                yield event
            del buffer[:end + 2]
            searched = 0


def _event(text: bytes) -> Event | None:
    fields = {name: value.strip() for name, _, value in (line.partition(b":") for line in text.split(b"\n", 16))}
    if b"data" not in fields:
        return None
    height = fields.get(b"id", b"")[:20]
    return Event(fields.get(b"event", b"").decode(errors="replace"), int(height) if height.isdigit() else None, parse_json(fields[b"data"]))

"""Parses the server-sent events of /v1/events."""

from collections.abc import AsyncIterable, AsyncIterator
from dataclasses import dataclass

from .codec import Json
from .errors import require
from .transport import ANSWER_BYTES_MAX, parse_json


@dataclass(frozen=True)
class Event:
    """A "block" with its `height`, or an "alarm" from a node that has diverged or halted."""

    type: str
    height: int | None
    data: Json


async def read_events(chunks: AsyncIterable[bytes]) -> AsyncIterator[Event | None]:
    """Yields None for a comment, by which an idle node shows that it is alive."""
    buffer = bytearray()
    async for chunk in chunks:
        searched = max(len(buffer) - 1, 0)
        buffer += chunk.replace(b"\r", b"")
        require(len(buffer) <= ANSWER_BYTES_MAX, "BAD_ANSWER", "an event is too long")
        while (end := buffer.find(b"\n\n", searched)) >= 0:
            yield _event(bytes(buffer[:end]))
            del buffer[:end + 2]
            searched = 0


def _event(text: bytes) -> Event | None:
    fields = {name: value.strip() for name, _, value in (line.partition(b":") for line in text.split(b"\n", 16))}
    if b"data" not in fields:
        return None
    height = fields.get(b"id", b"")[:20]
    return Event(fields.get(b"event", b"").decode(errors="replace"), int(height) if height.isdigit() else None, parse_json(fields[b"data"]))

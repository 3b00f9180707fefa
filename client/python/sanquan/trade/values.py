"""Times, texts and fingerprints, as callers write them and as the ledger holds them."""

import re
from collections.abc import Iterable
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Protocol, get_args

from cryptography.hazmat.primitives import hashes

from .. import wire
from ..chain import Chain
from ..errors import SanquanError

Duration = timedelta | str
"""A `timedelta`, or text such as "90d", "12h", "30m" or "45s"."""

_EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
_MILLISECOND = timedelta(milliseconds=1)
_LAST_MS = (datetime(9999, 12, 30, tzinfo=UTC) - _EPOCH) // _MILLISECOND
_UNITS_MS = {"d": 86_400_000, "h": 3_600_000, "m": 60_000, "s": 1000}
_PIECE_BYTES = 1 << 18


class HasId(Protocol):
    @property
    def id(self) -> str: ...


def id_of(subject: HasId | str) -> str:
    return subject if isinstance(subject, str) else subject.id


def duration_ms(duration: Duration) -> int:
    if isinstance(duration, timedelta):
        return duration // _MILLISECOND
    match = re.fullmatch("([0-9]{1,12})([dhms])", str(duration))
    if not match:
        raise SanquanError("BAD_NUMBER", f'{duration!r} is not a duration; pass a timedelta, or text such as "90d"')
    return int(match[1]) * _UNITS_MS[match[2]]


def end_ms(until: datetime | Duration, now_ms: int) -> int:
    """A duration counts from now, and a time without a zone is local."""
    return (until.astimezone(UTC) - _EPOCH) // _MILLISECOND if isinstance(until, datetime) else now_ms + duration_ms(until)


def duration_of(ms: int | str) -> timedelta:
    return min(int(ms), _LAST_MS) * _MILLISECOND


def time_of(ms: int | str) -> datetime:
    return _EPOCH + duration_of(ms)


def optional_time_of(ms: str | None) -> datetime | None:
    return time_of(ms) if ms and ms != "0" else None


def text_of(text: wire.Text | None, language: str) -> str:
    """The text in the profile's language, or otherwise in the other one."""
    english, chinese = (text or {}).get("en", ""), (text or {}).get("zh", "")
    return chinese or english if language == "zh" else english or chinese


def sorted_actions(actions: Iterable[wire.Action]) -> list[wire.Action]:
    """In the one order that the ledger accepts. A misspelt action stays, so that the encoder can name it."""
    order = get_args(wire.Action)
    return sorted(set(actions), key=lambda action: order.index(action) if action in order else 0)


def fingerprint(file: str | Path, salt: bytes = b"", *, chain: Chain | None = None) -> str:
    """What the ledger records of a file: the digest of the salt, if there is one, and the content.

    It is SM3 for a `chain` of the SM suite, and otherwise SHA-256.
    """
    state = hashes.Hash(hashes.SM3() if chain and chain.suite == "sm" else hashes.SHA256())
    state.update(salt)
    try:
        with open(file, "rb") as content:
            while piece := content.read(_PIECE_BYTES):
                state.update(piece)
        return state.finalize().hex()
    except OSError as error:
        raise SanquanError("IO", f"cannot read {file}: {error.strerror}") from error

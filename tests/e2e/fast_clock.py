"""One clock for all programs that a test starts. It begins in the past, and the test moves it forward at will."""

from __future__ import annotations

import contextlib
import os
import pathlib
import tempfile
from collections.abc import Callable, Iterator
from datetime import UTC, datetime
from unittest import mock

from network import expect

HOUR = 3600


def hours_since(day: str) -> int:
    """Since the morning of that day in China. A story that depends on the calendar begins on a fixed day."""
    return int((datetime.now(UTC) - datetime.fromisoformat(f"{day}T10:00+08:00")).total_seconds() // HOUR)


@contextlib.contextmanager
def fast_clock(bin_dir: str, hours: int) -> Iterator[Callable[[int], None]]:
    """Begins `hours` ago. Yields a function that adds seconds; call it while no transaction is on its way."""
    library = pathlib.Path(bin_dir).resolve() / "libskewed_clock.so"
    expect(f"{library} is built", library.exists())
    with tempfile.NamedTemporaryFile() as file:
        def advance(seconds: int) -> None:
            os.truncate(file.name, os.path.getsize(file.name) + seconds)

        with mock.patch.dict(os.environ, LD_PRELOAD=str(library), SKEW_SECONDS=str(-hours * HOUR), SKEW_FILE=file.name):
            yield advance

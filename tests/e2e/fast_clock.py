"""One clock for all programs that a test starts. It begins in the past, and the test moves it forward at will."""

from __future__ import annotations

import contextlib
import os
import pathlib
import tempfile
from collections.abc import Callable, Iterator
from unittest import mock

from network import expect

HOUR = 3600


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

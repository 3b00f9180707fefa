"""A buyer's folder of editions, in the layout of the command line (docs/reference/delivery-protocol.md), so that each continues
the other's.

Its top level holds the files to use. Nothing in it is ever deleted.
"""

import json
import re
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path
from typing import Self

from ..codec import Json
from ..errors import SanquanError, require
from .destination import file_errors, lock_file, replace_file
from .disk import move_file
from .series import Edition

_STATE_FILE = ".sanquan-editions.json"
_SUBFOLDERS = ("", "replaced", "stopped")
_NAME_LENGTH_MAX = 60


@dataclass(frozen=True)
class HeldEdition:
    edition: Edition
    file: Path


def edition_file_name(edition: Edition) -> str:
    """SECURITY: the seller chose the name, so it must not leave the folder or hide a file."""
    safe = re.sub(r"[^A-Za-z0-9._\u4e00-\u9fff-]|\.\Z", "_", (edition.name or edition.date or "edition")[-_NAME_LENGTH_MAX:])
    return f"{edition.original:06}{'' if edition.original == edition.number else f'.{edition.number}'}-{safe}"


class NumberSet:
    """Numbers as ascending inclusive ranges, so that years of editions take a few bytes."""

    def __init__(self, ranges: Iterable[Iterable[int]] = ()) -> None:
        self.ranges = [[int(first), int(last)] for first, last in ranges]

    def __contains__(self, number: int) -> bool:
        return any(first <= number <= last for first, last in self.ranges)

    def add(self, number: int) -> None:
        merged: list[list[int]] = []
        for first, last in sorted([*self.ranges, [number, number]]):
            if merged and first <= merged[-1][1] + 1:
                merged[-1][1] = max(merged[-1][1], last)
            else:
                merged.append([first, last])
        self.ranges = merged

    def discard(self, number: int) -> None:
        parts = (part for first, last in self.ranges for part in ([first, min(last, number - 1)], [max(first, number + 1), last]))
        self.ranges = [part for part in parts if part[0] <= part[1]]


class EditionFolder:
    """Entering it takes its lock and reads its state, which another program may have changed since.

    `have` are the editions that were received once, so a file that the user has moved away is not fetched again.
    `retry` are included editions that each pass asks for again.
    """

    def __init__(self, path: str | Path, asset: str) -> None:
        self.path, self.asset = Path(path), asset
        require(str(path) and (self.path.is_dir() or not self.path.exists()), "BAD_REQUEST", "`to` must name a folder")
        self.state: Json = {}
        self.have, self.retry, self._saved = NumberSet(), NumberSet(), ""

    async def __aenter__(self) -> Self:
        with file_errors():
            self.path.mkdir(parents=True, exist_ok=True)
            self._lock = await lock_file(self.path / ".sanquan-editions.lock")
            try:
                self._load()
            except BaseException:
                self._lock.close()
                raise
        return self

    async def __aexit__(self, *_: object) -> None:
        self._lock.close()

    def save(self) -> None:
        text = json.dumps(self.state | {"have": self.have.ranges, "retry": self.retry.ranges})
        if text != self._saved:
            replace_file(self.path / _STATE_FILE, f"{text}\n".encode())
        self._saved = text

    def file_of(self, edition: Edition) -> Path:
        """Where the edition is, or otherwise where it is downloaded."""
        places = [self.path / subfolder / edition_file_name(edition) for subfolder in _SUBFOLDERS]
        return next((place for place in places if place.exists()), places[0])

    def voucher_file(self, order: str) -> Path:
        require(re.fullmatch(r"[\w-]+", order), "BAD_ANSWER", "the order's id is malformed")
        with file_errors():
            (self.path / "vouchers").mkdir(exist_ok=True)
        return self.path / "vouchers" / f"{order}.voucher"

    def arrange(self, line: Iterable[Edition]) -> list[Edition]:
        """Of an edition and its corrections, the latest that is not stopped stays on top. Returns those that it put away as stopped."""
        held = [edition for edition in line if edition.number in self.have]
        current = max((edition.number for edition in held if not edition.is_stopped), default=0)
        moved = [edition for edition in held
                 if self._move(edition, "stopped" if edition.is_stopped else "" if edition.number == current else "replaced")]
        return [edition for edition in moved if edition.is_stopped]

    def _load(self) -> None:
        file = self.path / _STATE_FILE
        empty = {"after": 0, "revisions": 0, "grants": [], "have": [], "retry": [], "withdrawn_ms": "0"}
        try:
            state = empty | (json.loads(file.read_bytes()) if file.exists() else {"format": 1, "asset": self.asset})
            self.have, self.retry = NumberSet(state["have"]), NumberSet(state["retry"])
            if state["format"] != 1 or not all(type(state[name]) is type(value) for name, value in empty.items()):
                raise ValueError
            int(state["withdrawn_ms"])
        except (ValueError, TypeError, KeyError) as error:
            raise SanquanError("BAD_REQUEST", f"{file} is damaged or too new; remove it, and the files are checked again") from error
        held = state.get("asset")
        require(held == self.asset, "OUTPUT_EXISTS", f"{self.path} holds the editions of {held}; choose another folder")
        self.state, self._saved = state, json.dumps(state)

    def _move(self, edition: Edition, subfolder: str) -> bool:
        source, wanted = self.file_of(edition), self.path / subfolder / edition_file_name(edition)
        if source == wanted or not source.exists():
            return False
        target, copy = wanted, 0
        while target.exists():
            target = Path(f"{wanted}.{(copy := copy + 1)}")
        with file_errors():
            target.parent.mkdir(exist_ok=True)
            if (salt := Path(f"{source}.salt")).exists():
                move_file(salt, f"{target}.salt")
            move_file(source, target)
        return True

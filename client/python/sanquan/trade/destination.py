"""Where a download goes. FILE appears only once its fingerprint is right.

The files beside it are those of the command line, so that each continues the other's downloads.
"""

import asyncio
import json
import os
import re
import shutil
from collections.abc import Awaitable, Callable, Iterator
from contextlib import contextmanager, suppress
from io import FileIO
from pathlib import Path
from typing import BinaryIO, Self

from ..chain import Chain
from ..errors import SanquanError, WrongContent, require
from .disk import check_file_name, flush_descriptor, move_file, remove_locked, try_lock
from .values import fingerprint

_NOTE_BYTES = 512  # one sector, so that a single write replaces all of it
_LOCK_POLL_SECONDS = 0.1


@contextmanager
def file_errors() -> Iterator[None]:
    try:
        yield
    except OSError as error:
        raise SanquanError("IO", f"{error.filename or 'a file'}: {error.strerror}") from error


def names_folder(path: str | Path) -> bool:
    return str(path).endswith(("/", os.sep)) or Path(path).is_dir()


def replace_file(path: Path, content: bytes, mode: int = 0o666) -> None:
    """A crash leaves the old content or the new one."""
    draft = path.with_name(f"{path.name}.{os.urandom(8).hex()}.tmp")
    with file_errors():
        with open(draft, "xb", opener=lambda name, flags: os.open(name, flags, mode)) as file:
            file.write(content)
            file.flush()
            flush_descriptor(file.fileno())
        move_file(draft, path)


async def lock_file(path: Path) -> FileIO:
    """Opens or creates a file, and waits until no other process holds it."""
    while not (file := try_lock(path)):
        await asyncio.sleep(_LOCK_POLL_SECONDS)
    return file


class Destination:
    """`note` is FILE.part.json. It says what FILE.part is the beginning of, and which use of a licence paid for it."""

    def __init__(self, file: str | Path, chain: Chain, *, overwrite: bool, max_size: int | None) -> None:
        self.file, self._chain, self._overwrite, self._max_size = Path(file), chain, overwrite, max_size
        self.note: dict[str, str] = {}
        check_file_name(self.file)
        require(not names_folder(file) and (self.file.is_file() or not self.file.exists()), "BAD_REQUEST", f"{file} is not a file")

    async def __aenter__(self) -> Self:
        with file_errors():
            self._note_file = await lock_file(self.beside("part.json"))
            with suppress(ValueError, AttributeError):
                self.note = {name: str(value) for name, value in json.loads(self._note_file.read(_NOTE_BYTES)).items()}
        return self

    async def __aexit__(self, *_: object) -> None:
        with self._note_file, suppress(OSError):
            part = self.beside("part")
            if not part.exists() or part.stat().st_size == 0:
                part.unlink(missing_ok=True)
                if not self.note.get("use"):
                    remove_locked(self._note_file, self.beside("part.json"))

    def beside(self, suffix: str) -> Path:
        return self.file.with_name(f"{self.file.name}.{suffix}")

    def save_note(self, **changes: str) -> None:
        self.note |= changes
        with file_errors():
            self._note_file.seek(0)
            self._note_file.write(json.dumps(self.note).ljust(_NOTE_BYTES).encode())
            flush_descriptor(self._note_file.fileno())

    @property
    def size(self) -> int | None:
        """What the seller announced."""
        return int(self.note["size"]) if self.note.get("size", "").isdecimal() else None

    def announce(self, size: int, salt: str, missing: int) -> None:
        require(self._max_size is None or size <= self._max_size, "DOWNLOAD_TOO_LARGE", f"the file has {size:,} bytes, more than max_size")
        require(missing <= shutil.disk_usage(self.file.parent).free, "DOWNLOAD_TOO_LARGE", f"the disk has no room for {size:,} bytes")
        if (size, salt) != (self.size, self.note.get("salt")):
            self.save_note(size=str(size), salt=salt)

    async def holds(self, content: str) -> bool:
        """Whether the file is there already. Raises if another one is in the way."""
        if not self.file.exists():
            return False
        with file_errors():
            salt = re.match(b"([0-9a-f]{64})?", self.beside("salt").read_bytes() if self.beside("salt").exists() else b"")
        is_same = await self._fingerprint(self.file, salt[0].decode() if salt else "") == content
        require(is_same or self._overwrite, "OUTPUT_EXISTS", f"{self.file} has other content; choose another name, or pass overwrite=True")
        return is_same

    async def receive(self, content: str, order: str | None, complete: Callable[[BinaryIO], Awaitable[None]]) -> None:
        """Has FILE.part completed, and raises `WrongContent` unless it then has the fingerprint `content`."""
        with file_errors():
            with open(self.beside("part"), "ab") as part:
                is_resumed = self.note.get("content") == content and part.tell() > 0
                received = await self._fill(part, complete) if is_resumed else ""
                if received != content:  # the earlier bytes may have been damaged here, which is not the seller's fault
                    part.truncate(0)
                    self.note = {name: self.note.get(name, "") for name in ("grant", "use")} | {"content": content}
                    received = await self._fill(part, complete)
            if received != content:
                raise WrongContent(content, received, move_file(self.beside("part"), self.beside("rejected")), order)
            if self.note["salt"]:
                replace_file(self.beside("salt"), f"{self.note['salt']}\n".encode())
            else:
                self.beside("salt").unlink(missing_ok=True)
            move_file(self.beside("part"), self.file)
        self.note.clear()

    async def _fill(self, part: BinaryIO, complete: Callable[[BinaryIO], Awaitable[None]]) -> str:
        await complete(part)
        part.flush()
        await asyncio.to_thread(flush_descriptor, part.fileno())
        return await self._fingerprint(part.name, self.note["salt"])

    async def _fingerprint(self, file: str | Path, salt: str) -> str:
        return await asyncio.to_thread(fingerprint, file, bytes.fromhex(salt), chain=self._chain)

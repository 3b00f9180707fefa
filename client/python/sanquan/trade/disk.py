"""What Linux, macOS and Windows do differently with files. Downloads and editions lock, flush and rename through this module."""

import os
import re
import sys
import time
from collections.abc import Callable
from contextlib import suppress
from io import FileIO
from pathlib import Path
from typing import TypeVar

from ..errors import require

T = TypeVar("T")

_IS_WINDOWS = sys.platform == "win32"
_BUSY_PAUSES_SECONDS = (0.01, 0.05, 0.2, 0.7)
_LOCKED_BYTE = 1 << 30  # far beyond the content, because nobody else may read what Windows has locked
_NOT_FOR_WINDOWS = re.compile(r'[\x00-\x1f<>:"|?*]|[. ]\Z|\A(CON|PRN|AUX|NUL|(COM|LPT)[1-9]) *(\.|\Z)', re.IGNORECASE)

if sys.platform == "win32":
    import msvcrt

    _LOCK_FLAGS = os.O_CREAT

    def _take_lock(file: FileIO) -> bool:
        file.seek(_LOCKED_BYTE)
        try:
            msvcrt.locking(file.fileno(), msvcrt.LK_NBLCK, 1)
        except PermissionError:
            return False
        file.seek(0)
        return True
else:
    import fcntl

    _LOCK_FLAGS = os.O_CREAT | os.O_NOFOLLOW

    def _take_lock(file: FileIO) -> bool:
        try:
            fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)  # the command line takes the same lock
        except BlockingIOError:
            return False
        return os.fstat(file.fileno()).st_nlink > 0  # the last holder may have removed it meanwhile


def _patiently(step: Callable[[], T]) -> T:
    """Windows denies access to a file for as long as a virus scanner or an indexer has it open."""
    for pause in _BUSY_PAUSES_SECONDS if _IS_WINDOWS else ():
        with suppress(PermissionError):
            return step()
        time.sleep(pause)
    return step()


def try_lock(path: Path) -> FileIO | None:
    """Opens or creates a file, and locks it until it is closed. Returns None if somebody else holds it."""
    file = _patiently(lambda: FileIO(path, "r+", opener=lambda name, flags: os.open(name, flags | _LOCK_FLAGS, 0o666)))
    if _take_lock(file):
        return file
    file.close()
    return None


def remove_locked(file: FileIO, path: Path) -> None:
    """Windows removes only a file that nobody has open. Elsewhere the lock must outlast the name, or two could hold it."""
    if _IS_WINDOWS:
        file.close()
    path.unlink()


def move_file(source: Path, target: str | Path) -> Path:
    """Replaces `target`. The caller must have closed both files."""
    return _patiently(lambda: source.replace(target))


def flush_descriptor(descriptor: int) -> None:
    """Returns once the file would survive a power cut."""
    if sys.platform == "darwin":
        with suppress(OSError):  # network drives lack it
            fcntl.fcntl(descriptor, fcntl.F_FULLFSYNC)  # fsync leaves the bytes in the drive's cache there
            return
    os.fsync(descriptor)


def flush_path(path: Path) -> None:
    """Flushes a file or a folder. Windows opens no folder, and flushes only what is open for writing."""
    if _IS_WINDOWS and path.is_dir():
        return
    descriptor = _patiently(lambda: os.open(path, os.O_RDWR if _IS_WINDOWS else os.O_RDONLY))
    try:
        flush_descriptor(descriptor)
    finally:
        os.close(descriptor)


def check_file_name(path: Path) -> None:
    """Windows takes some names for a device or a hidden stream, so a download to them would be paid for and lost."""
    require(not (_IS_WINDOWS and _NOT_FOR_WINDOWS.search(path.name)), "BAD_REQUEST",
            f"Windows does not allow the file name {path.name!r}; choose another")

"""The copies from which `sanquan serve` delivers editions, even after the original has changed (docs/reference/delivery-protocol.md)."""

import secrets
import shutil
from dataclasses import dataclass
from pathlib import Path

from ..chain import Chain
from ..errors import require
from .destination import file_errors, replace_file
from .disk import flush_path, move_file
from .served_files import ServedFiles
from .values import fingerprint


@dataclass(frozen=True)
class KeptCopy:
    path: Path
    content: str
    size: int
    is_new: bool  # false if the service had it already

    def discard(self) -> None:
        with file_errors():
            for path in (self.path, self.path.with_suffix(".salt")):
                path.unlink(missing_ok=True)


def keep_edition(served: ServedFiles, chain: Chain, asset: str, file: Path) -> KeptCopy:
    """The fingerprint is that of the copy, so it holds even if the file changes afterwards."""
    editions, salt = served.folder / "editions", served.salt_of(asset)
    draft = editions / ".unfinished" / secrets.token_hex(16)
    with file_errors():
        before = file.stat()
        require(file.is_file(), "BAD_REQUEST", f"{file} is not a file")
        for folder in (served.folder, editions, editions / asset, draft.parent):
            folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        try:
            shutil.copyfile(file, draft)
            after = file.stat()
            require((before.st_size, before.st_mtime_ns) == (after.st_size, after.st_mtime_ns), "FILE_CHANGED",
                    f"{file} is still being written")
            flush_path(draft)
            content = fingerprint(draft, bytes.fromhex(salt), chain=chain)
            path = editions / asset / content
            copy = KeptCopy(path, content, after.st_size, not path.exists())
            if salt:
                replace_file(path.with_suffix(".salt"), f"{salt}\n".encode(), 0o600)
            move_file(draft, path)
            flush_path(path.parent)
            return copy
        finally:
            draft.unlink(missing_ok=True)

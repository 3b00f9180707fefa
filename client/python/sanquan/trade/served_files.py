"""The list that tells `sanquan serve` which local file is which asset (docs/reference/delivery-protocol.md)."""

import json
import re
from pathlib import Path

from ..codec import Json
from ..config_file import parse_config
from ..errors import require
from .destination import file_errors, lock_file, replace_file


class ServedFiles:
    def __init__(self, profile_folder: Path, seller: str) -> None:
        require(re.fullmatch(r"[\w-]+", seller), "BAD_REQUEST", f"{seller!r} is not an organisation id")
        self.folder = profile_folder / "serve" / seller
        self._list = self.folder / "files.toml"

    def find(self, file: Path) -> Json | None:
        """The newest entry of a file."""
        return next((entry for entry in self._newest_first()
                     if "path" in entry and (self.folder / entry["path"]).resolve() == file.resolve()), None)

    def salt_of(self, asset: str) -> str:
        """The editions of an asset share its salt, so that a repeat has the same fingerprint."""
        require(re.fullmatch(r"[\w-]+", asset), "BAD_REQUEST", f"{asset!r} is not an asset's code")
        listed = (entry["salt"] for entry in self._newest_first() if entry.get("asset") == asset and entry.get("salt"))
        kept = (file.read_text("ascii", "replace").strip() for file in sorted((self.folder / "editions" / asset).glob("*.salt")))
        with file_errors():
            salt: str = next(listed, "") or next(kept, "")
        require(re.fullmatch("([0-9a-f]{64})?", salt), "BAD_PROFILE", f"the salt of {asset} in {self.folder} is malformed")
        return salt

    async def add(self, asset: str, file: Path) -> None:
        with file_errors():
            self._list.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
            with await lock_file(self._list.with_name("files.lock")):
                if (self.find(file) or {}).get("asset") != asset:
                    # A string of JSON is one of TOML too, unless it holds DEL or an escaped surrogate.
                    code, path = (json.dumps(text, ensure_ascii=False).replace("\x7f", r"\u007f") for text in (asset, str(file.absolute())))
                    replace_file(self._list, self._load() + f"\n[[files]]\nasset = {code}\npath = {path}\n".encode(), 0o600)

    def _newest_first(self) -> list[Json]:
        return list(reversed(parse_config(self._list, self._load(), is_for_serve=True).get("files", [])))

    def _load(self) -> bytes:
        with file_errors():
            return self._list.read_bytes() if self._list.exists() else b""

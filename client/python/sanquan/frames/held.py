"""`client.table`: brings a folder of editions up to date, and reads its current files."""

from __future__ import annotations

import asyncio
import functools
import logging
import re
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING

from ..amounts import Price
from ..chain import Chain
from ..errors import SanquanError, require
from ..trade.data_package import CurrentFile, DataPackage
from ..trade.destination import file_errors
from ..trade.edition_folder import EditionFolder
from ..trade.editions import edition_page
from ..trade.fetching import Fetcher
from ..trade.holdings import AsyncHoldings
from ..trade.session import Session, segment
from ..trade.syncing import Downloads, FolderPass

if TYPE_CHECKING:
    import pandas

_TITLES_SHOWN_MAX = 10
_log = logging.getLogger("sanquan")


async def _find_asset(session: Session, what: str) -> str:
    """Only what we hold is found by its title, because anybody can give another dataset the same one."""
    if re.fullmatch(r"\d{6}[0-9A-Z]{12}", what):
        await edition_page(session, what, 1)  # a wrong code must leave no folder behind
        return what
    holdings = await AsyncHoldings(session).list()
    found = [one for one in holdings
             if what.casefold() in (str(name).casefold() for name in (one.asset, *one.raw["title"].values()) if name)]
    require(found, "NOT_FOUND", f"you hold nothing called {what!r}; `buy` it first, or pass its code. "
                                f"You hold {[one.title for one in holdings[:_TITLES_SHOWN_MAX]] or 'no licence'}")
    require(len(found) == 1, "BAD_REQUEST", f"several datasets are called {what!r}; pass one of {[one.asset for one in found]}")
    return found[0].asset


def _own_folder(session: Session, asset: str) -> Path:
    if not (profile := session.client.profile.folder):
        raise SanquanError("BAD_REQUEST", "this profile has no folder; pass `folder`, which keeps the downloads")
    with file_errors():
        (profile / "tables").mkdir(mode=0o700, exist_ok=True)
    return profile / "tables" / segment(session.organisation) / segment(asset)


def _load_checked(chain: Chain, path: str, content: str) -> bytes:
    """The bytes that are parsed are the ones that were hashed."""
    with file_errors(), open(path, "rb", buffering=0) as file:
        data = file.read()
    if chain.content_digest(data).hex() == content:
        return data
    with suppress(OSError, ValueError):
        if chain.content_digest(bytes.fromhex(Path(f"{path}.salt").read_text("ascii")) + data).hex() == content:
            return data
    raise SanquanError("FILE_CHANGED", f"{path} has changed since its download; move it away, and `table` downloads it again")


async def _current_files(session: Session, folder: EditionFolder, downloads: Downloads | None) -> list[CurrentFile]:
    """A table that silently lacks rows would be wrong, so files that were moved away are fetched again."""
    if downloads:
        one_pass = FolderPass(session, folder, downloads)
        await one_pass.run_or_raise()
        if not one_pass.package.missing:
            return one_pass.package.files
        for edition in one_pass.package.missing:
            async with downloads.to(session, folder.path / edition.file) as destination:
                await Fetcher(session, destination, None).fetch(folder.asset, None, None, downloads.max_price, edition.number,
                                                                spends_uses=downloads.max_price is not None)
    package = DataPackage(session, folder)
    await package.update((await edition_page(session, folder.asset, 1))["series"], {})
    if package.missing:
        raise SanquanError("IO", f"{folder.path / package.missing[0].file} is missing; without sync=False, `table` downloads it again")
    return package.files


async def load_table(session: Session, what: str, folder: str | Path | None, rows: str | None, date_column: str | None, sync: bool,
                     max_price: Price | None) -> pandas.DataFrame:
    from .reading import TableFile, read_table  # without pandas, this fails before anything is downloaded or paid

    require(rows in (None, "add", "replace"), "BAD_REQUEST", '`rows` is "add" or "replace"')
    asset = await _find_asset(session, what)
    async with EditionFolder(folder or _own_folder(session, asset), asset) as held:
        files = await _current_files(session, held, Downloads(max_price=max_price) if sync else None)
        require(files, "NOT_FOUND", f"{held.path} has no current edition; `editions.list({asset!r})` shows their states")
        unstated = max((at for at, file in enumerate(files) if not file.edition.rows), default=0)
        if rows == "replace":
            files = files[unstated:]
        elif unstated and not rows:
            _log.warning('the seller has not said how the editions of %s combine, so their rows are added; pass rows="add" or "replace"',
                         what)
        return await asyncio.to_thread(read_table, [
            TableFile(path := f"{held.path}/{file.path}", file.layout, file.row_count,
                      functools.partial(_load_checked, session.client.chain, path, file.edition.content), file.edition.date)
            for file in files], date_column)

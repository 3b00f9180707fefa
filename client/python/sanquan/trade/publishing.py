"""Publishing a file as an edition. The service gets its copy first, so the ledger never names what cannot be delivered."""

import asyncio
import datetime
import re
from pathlib import Path

from .. import answers
from ..errors import Refused, require
from .destination import file_errors
from .editions import AsyncEditions
from .kept_editions import keep_edition
from .series import Edition
from .served_files import ServedFiles
from .session import Session, segment
from .values import fingerprint

# Six digits alone are more often a number than a month, so a month needs a separator.
_DATE = re.compile(r"(?<!\d)((?:19|20)\d\d)(?:(\d\d)(\d\d)|[-_.年](\d\d?)(?:[-_.月](\d\d?)日?|月)?)(?!\d)", re.ASCII)


def date_in_name(file: Path) -> str:
    """The day or month in a name such as rain-2026-12-28.csv, or nothing. The command line reads the same, so it finds a repeat."""
    match = _DATE.search(file.stem)
    if not match:
        return ""
    year, month, day = match[1], match[2] or match[4], match[3] or match[5]
    try:
        return datetime.date(int(year), int(month), int(day or 1)).isoformat()[:10 if day else 7]
    except ValueError:
        return ""


def size_of(file: Path) -> int:
    with file_errors():
        return file.stat().st_size


async def publish(session: Session, asset: str, file: Path, date: str | None, note: str, replaces: int | None,
                  standard: str) -> Edition:
    editions, chain, folder = AsyncEditions(session), session.client.chain, session.client.profile.folder
    series = await editions.series(asset)  # an asset that does not exist must leave no folder behind
    if date is None:
        date = date_in_name(file) if series.live and not replaces else ""
    served = ServedFiles(folder, session.organisation) if folder else None
    if not served or not served.salt_of(asset):
        # SECURITY: without a salt, anybody could test guesses about people against the public fingerprint.
        source = (await session.get(answers.Asset, f"/v1/assets/{segment(asset)}"))["asset"]["source_class"]
        require(source != "PERSONAL_DATA", "BAD_REQUEST",
                f"personal data needs a salt, and this profile has none; run `sanquan publish {asset} FILE` once")
    copy = await asyncio.to_thread(keep_edition, served, chain, asset, file) if served else None
    content, size = (copy.content, copy.size) if copy else (await asyncio.to_thread(fingerprint, file, chain=chain), size_of(file))
    try:
        edition = await editions.record(asset, content=content, size=size, date=date, note=note, name=file.name, replaces=replaces,
                                        standard=standard)
    except Refused:  # after any other error, the transaction may still take effect
        if copy and copy.is_new:
            copy.discard()
        raise
    if copy and copy.is_new and edition.is_stopped:  # a repeat must not bring back what the service has deleted
        copy.discard()
    return edition

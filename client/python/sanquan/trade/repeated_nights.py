"""Keeps a night that is run twice from doubling its rows, where the `sanquan` program is absent (docs/reference/tables.md)."""

from dataclasses import dataclass
from datetime import timedelta
from typing import Literal

from ..errors import require
from ..program import warn
from .editions import AsyncEditions, find_repeat, recent_editions
from .series import Edition
from .session import Session
from .values import duration_ms, time_of

Rows = Literal["add", "replace"]

MARKS: dict[Rows, str] = {"add": "[adds rows]", "replace": "[replaces the table]"}
_BEIJING = timedelta(hours=8)


@dataclass(frozen=True)
class Night:
    """`date` is the stated one, the one in the file's name, or empty."""

    name: str
    date: str
    is_date_stated: bool
    replaces: int | None
    rows: Rows | None
    has_schema: bool


def marked_note(note: str, rows: Rows | None) -> str:
    require(rows is None or rows in MARKS, "BAD_REQUEST", '`rows` is "add" or "replace"')
    return f"{note} {MARKS[rows]}".lstrip() if rows else note


async def _stated_rows(editions: AsyncEditions, edition: Edition) -> Rows | None:
    """A correction keeps the statement of what it corrects."""
    while True:
        rows = next((rows for rows, mark in MARKS.items() if edition.note.endswith(mark)), None)
        if rows or not edition.replaces or edition.replaces >= edition.number:
            return rows
        edition = await editions.get(edition.asset, edition.replaces)


async def _usual_rows(editions: AsyncEditions, asset: str) -> Rows | None:
    first = await editions.get(asset, 1)
    while first.replaced_by and first.replaced_by > first.number:
        first = await editions.get(asset, first.replaced_by)
    return await _stated_rows(editions, first)


async def place_night(session: Session, asset: str, night: Night, content: str) -> tuple[Edition | None, int | None]:
    """The edition that the file is already, or otherwise the number of the one that it corrects."""
    editions, page = AsyncEditions(session), await recent_editions(session, asset)
    series = page["series"]
    if not series["live"]:
        return None, night.replaces
    # A backfill may repeat a night that lies before the recent editions.
    if night.date and (before := page.get("next_before")) and any(night.date < one["date"] for one in page["editions"]):
        page["editions"] += [one.raw for one in await editions.list(asset, newest=True, before=before) if one.date == night.date]
    if same := find_repeat(page, content, night.date, night.replaces):
        require(not night.rows or same.replaced_by
                or night.rows == (await _stated_rows(editions, same) or await _usual_rows(editions, asset) or "add"),
                "BAD_REQUEST", f"this file is edition {same.number}, with other `rows`; withdraw it, and pass replaces={same.number}")
        return same, None
    if not night.replaces and (twin := find_repeat(page, content, "", None)):
        warn(f"{night.name} has the same bytes as edition {twin.number}")
    date = night.date or (time_of(await session.now_ms()) + _BEIJING).date().isoformat()
    period_ms, is_monthly = int(series["period_ms"]), "calendar" in series and series["calendar"]["months"] > 0
    is_exact = "T" in date or is_monthly or (date.count("-") == 2 and not 0 < period_ms < duration_ms("1d"))
    other = next((one for one in map(Edition.from_json, page["editions"]) if one.date == date), None)
    if night.replaces or not is_exact or not other:
        return None, night.replaces
    rows = night.rows or await _usual_rows(editions, asset)
    if not rows and not night.has_schema:
        return None, None
    if night.is_date_stated or (night.date and other.name == night.name):
        return None, other.number
    require(rows == "replace" or other.withdrawn or not period_ms, "BAD_REQUEST",
            f"edition {other.number} has the rows of {date} already; pass the file's `date`, or replaces={other.number} to correct it")
    return None, None

"""Which editions make up a series' table, by the rule of docs/reference/tables.md."""

from collections.abc import Iterable
from typing import NamedTuple, Self

from .. import answers
from .edition_folder import NumberSet, edition_file_name
from .repeated_nights import MARKS
from .series import Edition

_DAY_MS = 86_400_000


class KnownEdition(NamedTuple):
    """As much of an edition as a folder remembers."""

    number: int
    original: int
    date: str
    dated_ms: int
    recorded_ms: int
    name: str
    file: str
    content: str
    rows: str  # "add", "replace" or nothing
    gone: str  # "stopped", "withdrawn" or nothing

    @classmethod
    def of(cls, edition: Edition) -> Self:
        return cls(edition.number, edition.original, edition.date, int(edition.raw.get("dated_ms", 0)), int(edition.raw["recorded_ms"]),
                   edition.name, edition_file_name(edition), edition.content,
                   next((word for word, mark in MARKS.items() if edition.note.endswith(mark)), ""),
                   "stopped" if edition.is_stopped else "withdrawn" if edition.withdrawn else "")


def _names_one_period(date: str, series: answers.Series) -> bool:
    is_monthly = "calendar" in series and series["calendar"]["months"] > 0
    return bool(date) and ("T" in date or is_monthly or (date.count("-") == 2 and int(series["period_ms"]) >= _DAY_MS))


def _with_inherited_rows(editions: Iterable[KnownEdition]) -> list[KnownEdition]:
    stated: dict[int, str] = {}
    found = []
    for edition in sorted(editions):
        stated[edition.original] = edition.rows or stated.get(edition.original, "")
        found.append((edition, stated[edition.original]))
    return [edition._replace(rows=rows or stated.get(1, "")) for edition, rows in found]


def current_editions(editions: Iterable[KnownEdition], have: NumberSet,
                     series: answers.Series) -> tuple[list[KnownEdition], dict[int, str]]:
    """The editions to read, in order, and why each other one that we `have` is left out."""
    held = [edition for edition in _with_inherited_rows(editions) if edition.number in have]
    lines = {edition.original: edition for edition in held if not edition.gone}
    nights = {(one.date, one.name) if _names_one_period(one.date, series) else original: one for original, one in sorted(lines.items())}
    ordered = sorted(nights.values(), key=lambda one: (one.dated_ms, one.original))
    current = ordered[max((at for at, one in enumerate(ordered) if one.rows == "replace"), default=0):]
    reasons = {one.number: one.gone or "corrected" for one in held}
    for reason, survivors in (("repeated", list(lines.values())), ("replaced", ordered), ("", current)):
        reasons |= {one.number: reason for one in survivors}
    return current, {number: reason for number, reason in reasons.items() if reason}

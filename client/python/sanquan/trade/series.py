"""What the ledger says about an asset's editions, and about the series that they form."""

import re
from dataclasses import dataclass, field
from datetime import datetime
from typing import Self

from .. import answers
from ..errors import require
from .values import optional_time_of, time_of

_FREQUENCIES = {"hourly": "R/PT1H", "daily": "R/P1D", "weekly": "R/P1W", "monthly": "R/P1M", "quarterly": "R/P3M", "yearly": "R/P1Y",
                "working-days": "working-days", "irregular": ""}


@dataclass(frozen=True)
class Series:
    """An asset's editions as a whole. A one-off file has them too, but only a `live` series keeps getting new ones.

    `editions` is the highest number, corrections included. `newest` is the original with the latest date, and `on_sale` is the
    edition that a new order is delivered, or 0. The next edition is late after `due`.
    """

    live: bool
    approved: bool  # by the offices, with its present description and frequency
    frequency: str  # in ISO 8601, such as "R/P1D", or "working-days"; empty without a promise
    editions: int
    newest: int
    on_sale: int
    last: datetime | None = field(repr=False)
    due: datetime | None = field(repr=False)
    overdue: bool
    on_time: int = field(repr=False)
    late: int = field(repr=False)
    waiting: tuple[int, ...] = field(repr=False)  # for an office
    raw: answers.Series = field(repr=False, compare=False)
    no_data: tuple[datetime, ...] = field(default=(), repr=False)  # the beginnings of the recent periods that say so

    @classmethod
    def from_json(cls, raw: answers.Series) -> Self:
        return cls(live=raw["live"], approved=raw["approved"], frequency=raw["frequency"], editions=raw["editions"], newest=raw["newest"],
                   on_sale=raw["on_sale"], last=optional_time_of(raw["last_ms"]), due=optional_time_of(raw["due_ms"]),
                   overdue=raw["overdue"], on_time=raw["on_time"], late=raw["late"], waiting=tuple(raw["waiting"]), raw=raw,
                   no_data=tuple(map(time_of, raw.get("no_data_ms", ()))))


@dataclass(frozen=True)
class Edition:
    """One numbered file of an asset, with the fingerprint `content`.

    `state` is OK, or the code that says why nobody can download it. `included` says the same about the grant or order that you named.
    `original` is the first edition in its line of corrections, or its own number.
    """

    asset: str
    number: int
    date: str  # that the data is about, in ISO 8601
    name: str  # the publisher's name for the file; never use it as a path
    note: str
    state: str
    content: str = field(repr=False)
    size: int = field(repr=False)  # in bytes; 0 if nobody stated it
    included: str | None = field(repr=False)
    replaces: int | None
    replaced_by: int | None = field(repr=False)
    original: int = field(repr=False)
    recorded: datetime = field(repr=False)
    published: datetime | None = field(repr=False)
    withdrawn: datetime | None = field(repr=False)  # from sale; whoever has paid for it keeps it
    late: bool = field(repr=False)
    raw: answers.Edition = field(repr=False, compare=False)
    # Only where it was just published: an edition that its period had already, and the newest edition if that has a later date.
    same_period_as: int | None = field(default=None, repr=False, compare=False)
    older_than: int | None = field(default=None, repr=False, compare=False)

    @classmethod
    def from_json(cls, raw: answers.Edition) -> Self:
        return cls(asset=raw["asset"], number=int(raw["number"]), date=raw["date"], name=raw["name"], note=raw["note"], state=raw["state"],
                   content=raw["content"], size=int(raw["size"]), included=raw.get("included"), replaces=raw["replaces"] or None,
                   replaced_by=raw["replaced_by"] or None, original=int(raw["original"] or raw["number"]),
                   recorded=time_of(raw["recorded_ms"]), published=optional_time_of(raw["published_ms"]),
                   withdrawn=optional_time_of(raw["withdrawn_ms"]), late=raw["late"], raw=raw)

    @property
    def is_stopped(self) -> bool:
        """Whether an office's stop or a withdrawal of consent forbids its use."""
        return self.state in ("EDITION_STOPPED", "CONTENT_WITHDRAWN")


def period_of(frequency: str) -> str:
    """A word such as "daily", or a repeating duration, as the ledger writes it."""
    require(frequency in _FREQUENCIES or re.fullmatch(r"R/P[0-9T.YMWDHS]+", frequency), "BAD_REQUEST",
            f'`updates` is one of {", ".join(_FREQUENCIES)}, or like "R/P10D"')
    return _FREQUENCIES.get(frequency, frequency)

"""The journal, statements and reports as rows or data frames (docs/reference/journal.md, books.md, reports.md)."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from decimal import Decimal
from typing import TYPE_CHECKING, cast

from . import answers
from .codec import Json

if TYPE_CHECKING:
    import pandas

_LAST_MS = 253_402_128_000_000  # just before the year 10000, where dates end


@dataclass
class Table:
    """Iterate over it for the node's rows: amounts are strings of minor units, and empty cells are left out."""

    columns: dict[str, str]  # the type of each
    rows: list[Json]
    report: Report = field(repr=False, compare=False)

    def __iter__(self) -> Iterator[Json]:
        return iter(self.rows)

    def __len__(self) -> int:
        return len(self.rows)

    def to_pandas(self) -> pandas.DataFrame:
        """A frame with money as exact `Decimal` in major units (yuan), and times in the report's zone.

        `hidden` lists the cells of a row that you may not see. Lists, such as `movements`, stay as the node sent them.
        """
        try:
            import pandas
        except ImportError as error:
            raise ImportError("data frames need pandas; run `pip install pandas`") from error
        series = {}
        for name, kind in (self.columns | {"hidden": "list"}).items():
            cells = [self._cell(row, name, kind) for row in self.rows]
            if kind == "time":
                zone = self.report.zone.replace("Z", "UTC")
                series[name] = pandas.Series(cells, dtype="datetime64[ms]").dt.tz_localize("UTC").dt.tz_convert(zone)
            else:
                whole = kind == "number" and not any(isinstance(cell, Decimal) for cell in cells)
                series[name] = pandas.Series(cells, dtype="Int64" if whole else object)
        return pandas.DataFrame(series)

    def _cell(self, row: Json, name: str, kind: str) -> object:
        text = row.get(name)
        if text is None:
            return None
        if kind == "money":  # the exponent goes into the text because Decimal arithmetic rounds to 28 digits
            return Decimal(f"{text}e-{self.report.currencies.get(row.get('currency', ''), 0)}")
        if kind == "number":
            return Decimal(text) if "." in text or len(text) > 18 else int(text)
        return min(int(text), _LAST_MS) if kind == "time" else text


class Report(Mapping[str, Table]):
    """Tables by name, all as of the block `height`. `names` gives the Chinese and English names of the parties."""

    def __init__(self, pages: list[Json]) -> None:
        typed = cast(list[answers.Tables], pages)
        self.height = int(typed[0]["height"])
        self.state_root: str = typed[0]["state_root"]
        self.zone: str = typed[0]["zone"]
        self.names: dict[str, dict[str, str]] = {}
        self.currencies: dict[str, int] = {}
        self._tables: dict[str, Table] = {}
        for page in typed:
            self.names |= cast(dict[str, dict[str, str]], page["names"])
            self.currencies |= page["currencies"]
            for table in page["tables"]:
                columns: dict[str, str] = {column["name"]: column["type"] for column in table["columns"]}
                self._tables.setdefault(table["name"], Table(columns, [], self)).rows.extend(table["rows"])

    def __getitem__(self, name: str) -> Table:
        if name not in self._tables:
            raise KeyError(f"{name}; the tables are {', '.join(self)}")
        return self._tables[name]

    def __iter__(self) -> Iterator[str]:
        return iter(self._tables)

    def __len__(self) -> int:
        return len(self._tables)

    def __repr__(self) -> str:
        return f"<Report at height {self.height}: {', '.join(f'{name} ({len(table)} rows)' for name, table in self.items())}>"

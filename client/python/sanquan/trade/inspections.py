"""What sellers and offices have counted in a file. This package shows their results, and `sanquan inspect` makes them."""

from dataclasses import dataclass, field
from datetime import datetime
from typing import Self

from .. import answers
from .values import time_of


@dataclass(frozen=True)
class Column:
    """`type` is as in Table Schema. `identifiers` counts ID numbers, mobile numbers, bank cards and e-mail addresses."""

    name: str
    type: str
    empty: int
    identifiers: int
    sheet: str = field(repr=False)  # empty unless the file holds several tables
    description: str = field(repr=False)
    explanation: str = field(repr=False)  # the seller's reason why these identifiers are not personal

    @classmethod
    def from_json(cls, raw: answers.InspectedColumn, explanations: dict[str, str]) -> Self:
        name, sheet = raw["name"], raw.get("sheet", "")
        return cls(name=name, type=raw["type"], empty=raw["empty"], identifiers=raw["identifiers"], sheet=sheet,
                   description=raw.get("description", ""), explanation=explanations.get(f"{sheet}/{name}" if sheet else name, ""))


@dataclass(frozen=True)
class Inspection:
    """One signer's word about a file. A count of 0 identifiers does not mean that the data is anonymous."""

    rows: int
    size: int  # in bytes
    repeated_rows: int
    identifiers: int
    columns: tuple[Column, ...]
    signer: str
    signed: datetime = field(repr=False)
    omitted_columns: int = field(repr=False)  # of a very wide file
    contradicts: bool = field(repr=False)  # an office found the seller's counts to be wrong
    raw: answers.SignedInspection = field(repr=False, compare=False)

    @classmethod
    def from_json(cls, raw: answers.SignedInspection, explanations: dict[str, str]) -> Self:
        result = raw["result"]
        return cls(rows=result["rows"], size=result["bytes"], repeated_rows=result["repeated_rows"], identifiers=result["identifiers"],
                   columns=tuple(Column.from_json(column, explanations) for column in result["columns"]), signer=raw["signer"],
                   signed=time_of(raw["made_ms"]), omitted_columns=raw["omitted_columns"], contradicts=raw["contradicts"], raw=raw)


@dataclass(frozen=True)
class Inspections:
    """What the ledger says about one file. It is empty before rules version 5."""

    seller: Inspection | None = None
    office: Inspection | None = None
    promised_columns: tuple[Column, ...] = ()  # of a series' coming editions

    @property
    def counted(self) -> Inspection | None:
        """An office's result outweighs the seller's. None means "not inspected"."""
        return self.office or self.seller

    @classmethod
    def from_json(cls, raw: answers.FileInspections | None) -> Self:
        if raw is None:
            return cls()
        promised = raw["promise"]["columns"] if "promise" in raw else []
        explanations = raw["seller"]["explanations"] if "seller" in raw else {}
        return cls(seller=Inspection.from_json(raw["seller"], explanations) if "seller" in raw else None,
                   office=Inspection.from_json(raw["office"], explanations) if "office" in raw else None,
                   promised_columns=tuple(Column.from_json(column, {}) for column in promised))

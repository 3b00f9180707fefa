"""The input of the demo. `yunnan.py` invents a market and `real_data.py` reads one; the chapters play either."""

from dataclasses import dataclass
from typing import NamedTuple


class Name(NamedTuple):
    zh: str
    en: str


@dataclass(frozen=True)
class Catalogue:
    """A file for `sanquan import catalogue`."""

    file: str
    content: bytes
    layout: str
    mapping: str  # a file in network-config/mapping


@dataclass(frozen=True)
class Tender:
    sector: str
    title: Name
    source: str
    winner: str


@dataclass(frozen=True)
class Plot:
    """The product that the story makes from two catalogue entries, and what its buyer uses it for."""

    sector: str
    sources: tuple[str, str]
    identifier: str
    title: Name
    purpose: str
    application: Name


@dataclass(frozen=True)
class Asset:
    identifier: str
    title: Name
    sector: str
    catalogue: str
    media_type: str


@dataclass(frozen=True)
class Sale:
    asset: Asset
    seller: str
    buyer: str  # empty if the source did not record one
    price: int  # in minor units
    pattern: str = ""  # the suspicious pattern that this sale was planted for

    @property
    def parties(self) -> list[str]:
        return [party for party in (self.seller, self.buyer) if party]


@dataclass(frozen=True)
class Market:
    kind: str  # "invented" or "real"
    label: Name
    credits: list[str]
    catalogues: list[Catalogue]
    tenders: list[Tender]
    plot: Plot
    companies: dict[str, Name]  # by id; any other party is a person under a pseudonym
    currency: str
    sales: list[Sale]
    expected: dict[str, int | str]  # figures of summary.json that the ledger must arrive at

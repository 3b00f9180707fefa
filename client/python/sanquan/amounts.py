"""Amounts as people read them. The ledger counts minor units, and says how many decimal places each currency has."""

import re
from collections.abc import Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass
from decimal import Decimal
from typing import Self, cast

from . import answers, wire
from .base_error import SanquanError, require
from .transport import Request, Transport, parse_json, target_of
from .units import money

_NUMBER = r"(?P<whole>[0-9]+|[0-9]{1,3}(?:,[0-9]{3})+)(?:\.(?P<fraction>[0-9]+))?"
_CURRENCY = "(?P<currency>[A-Z][A-Z0-9]*)"


@dataclass(frozen=True, repr=False)
class Money:
    """An exact amount. It prints as "CNY 500.00"; `amount` is that in yuan, and `minor` in fen."""

    currency: str
    minor: int
    places: int

    @classmethod
    def from_wire(cls, value: wire.Money, places: Mapping[str, int]) -> Self:
        return cls(value["currency"], int(value["amount"]), places[value["currency"]])

    def to_wire(self) -> wire.Money:
        """The form that operations take."""
        return {"currency": self.currency, "amount": str(self.minor)}

    @property
    def amount(self) -> Decimal:
        return Decimal(f"{self.minor}e-{self.places}")  # Decimal arithmetic would round to 28 digits

    def __str__(self) -> str:
        return f"{self.currency} {self.amount:,f}"

    def __repr__(self) -> str:
        return f"<Money {self}>"


Price = Money | wire.Money | str
"""Write "500.00:CNY" as on the command line, or pass a `Money` or the result of `sanquan.money`."""


def money_in(facts: Iterable[answers.Fact], places: Mapping[str, int]) -> dict[str, Money]:
    return {fact["name"]: Money.from_wire(fact["money"], places) for fact in facts if fact.get("money", {}).get("currency") in places}


class Currencies:
    """Asks the ledger once for each currency's decimal places."""

    def __init__(self, transport: Transport) -> None:
        self._transport = transport
        self.places: dict[str, int] = {}

    async def load(self, currency: str) -> int:
        if currency not in self.places:
            try:
                answer = await self._transport.request(Request(target_of("/v1/records", {"key": f"currency/{currency}"})))
            except SanquanError as error:
                require(error.status != 404, "CURRENCY_UNKNOWN", f"this ledger has no currency {currency!r}")
                raise
            record = cast(answers.RecordPage, parse_json(answer))["records"][0]["record"]
            self.places[currency] = int(cast(answers.CurrencyRecord, record)["exponent"])
        return self.places[currency]

    async def places_in(self, results: Iterable[answers.OperationResult]) -> dict[str, int]:
        """Covers the currencies in these results' facts. A failure here must not hide the refusal that they explain."""
        facts = [fact for result in results for part in (result.get("facts"), result.get("would_pass")) for fact in part or []]
        with suppress(SanquanError, LookupError, TypeError, ValueError):
            for currency in {fact["money"]["currency"] for fact in facts if "money" in fact}:
                await self.load(currency)
        return dict(self.places)

    async def read(self, price: Price) -> Money:
        if isinstance(price, Money):
            return price
        if not isinstance(price, Mapping):
            price = await self._parse(price)
        await self.load(price["currency"])
        return Money.from_wire(price, self.places)

    async def read_optional(self, price: Price | None) -> Money | None:
        return None if price is None else await self.read(price)

    async def _parse(self, text: str) -> wire.Money:
        match = re.fullmatch(f"{_NUMBER}[: ]{_CURRENCY}", str(text)) or re.fullmatch(f"{_CURRENCY} {_NUMBER}", str(text))
        if not match:
            raise SanquanError("BAD_AMOUNT", f'{text!r} is not an amount; write it like "500.00:CNY"')
        places, fraction = await self.load(match["currency"]), match["fraction"] or ""
        # The command line reads "500:CNY" as 500 fen, which few programmers would expect.
        require(min(places, 1) <= len(fraction) <= places, "BAD_AMOUNT", f"write {text!r} with {places} decimal places")
        return money(f"{match['whole'].replace(',', '')}.{fraction}", match["currency"], places)

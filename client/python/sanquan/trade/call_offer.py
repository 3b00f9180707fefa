"""What a listing offers by the call."""

from dataclasses import dataclass
from decimal import Decimal

from .. import answers
from ..amounts import Currencies, Money


@dataclass(frozen=True)
class Route:
    name: str
    method: str
    about: str


@dataclass(frozen=True)
class CallOffer:
    """`price` buys `per_calls` calls. A package has none, because the listing's price pays for its calls.

    At most `window` calls may lack an answer at once. Whatever it is, `client.api` signs only for calls that you make.
    """

    routes: tuple[Route, ...]
    price: Money | None
    per_calls: int
    window: int

    @property
    def price_per_call(self) -> Decimal:
        """In yuan. It may be less than a fen."""
        return self.price.amount / self.per_calls if self.price else Decimal(0)

    def cost(self, calls: int) -> Money | None:
        """The ledger rounds up once, on the sum."""
        return self.price and Money(self.price.currency, -(-calls * self.price.minor // self.per_calls), self.price.places)


async def read_call_offer(raw: answers.CallOffer, currencies: Currencies) -> CallOffer:
    return CallOffer(tuple(Route(route["name"], route["method"], route["about"]) for route in raw["routes"]),
                     await currencies.read_optional(raw.get("price")), raw["per_calls"], raw["window"])

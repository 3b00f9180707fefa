"""What the players of year_cases.py have been promised, worked out without asking the ledger. Time counts in days."""

from __future__ import annotations

from dataclasses import dataclass, field


@dataclass
class Plan:
    name: str
    days: int
    price: int  # fen
    history_days: int = 0
    listing: str = ""


@dataclass
class Issue:
    """An edition that adds to the series, as its corrections have left it."""

    day: int
    number: int
    text: str
    is_withdrawn: bool = False


@dataclass
class Product:
    seller: str
    asset: str = ""
    plans: dict[str, Plan] = field(default_factory=dict)
    issues: list[Issue] = field(default_factory=list)
    editions: int = 0
    has_left: bool = False

    def add(self, day: int, text: str) -> None:
        self.editions += 1
        self.issues.append(Issue(day, self.editions, text))

    def correct(self, issue: Issue, text: str) -> None:
        self.editions += 1
        issue.number, issue.text = self.editions, text

    def on_sale(self) -> list[Issue]:
        return [issue for issue in self.issues if not issue.is_withdrawn]


@dataclass
class Subscription:
    """One buyer's dealings in one product."""

    buyer: str
    product: Product
    plan: str = ""
    until_day: int = 0
    owed: list[Issue] = field(default_factory=list)
    orders: list[str] = field(default_factory=list)
    offer: tuple[str, int, int] | None = None  # its listing, price and last day
    lapses: bool = False
    complaints: set[str] = field(default_factory=set)  # the orders whose complaints are open

    def runs(self, day: int) -> bool:
        return day < self.until_day

    def price_of(self, plan: Plan, day: int) -> int:
        return self.offer[1] if self.offer and self.offer[0] == plan.listing and day < self.offer[2] else plan.price

    def pay(self, plan: Plan, day: int, order: str) -> None:
        """A purchase brings the newest issue and the plan's history. A renewal loses no day."""
        if not self.runs(day):
            self.owed = []
        on_sale = self.product.on_sale()
        self.owed += [issue for issue in on_sale if issue is on_sale[-1] or day - issue.day < plan.history_days]
        if self.price_of(plan, day) != plan.price:
            self.offer = None
        self.plan, self.until_day = plan.name, max(day, self.until_day) + plan.days
        self.orders.append(order)

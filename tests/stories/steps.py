"""The words of table.py: what can happen in a story, and what must hold afterwards. Each step runs once for each buyer."""

from dataclasses import dataclass

from cli_player import ask
from line import Fault
from network import Failure, expect, wait_for
from trade_fixture import PRICE, SELLER


@dataclass(frozen=True)
class Story:
    """Each story has an asset of its own, which is sold on these terms."""

    name: str
    steps: list
    price: str = "500.00:CNY"
    second_term: str = ""  # the licence's term in a second listing, which has the number 1
    options: tuple = ()  # further ones of `sanquan sell`
    second_fee: str = ""  # the second listing has no price, but this fee per use
    sells_calls: bool = False
    rows: int = 10_000


@dataclass(frozen=True)
class Buy:
    """One attempt to buy. `orders` are the statuses of all the buyer's orders for the asset afterwards, oldest first."""

    code: str
    orders: str = ""
    has_file: bool = False
    resumes: bool = False  # it asks for the rest of the file, and not for all of it again
    names: tuple = ()  # the refusal names one of these programs
    listing: int = 0
    max_price: str | None = None
    anew: bool = False
    clock_seconds: int = 0
    by_command: tuple | None = None  # `sanquan buy` with these options takes the player's place
    unless: str = ""  # the player that leaves this step out

    def play(self, visit):
        if visit.player.name == self.unless:
            return
        wish = {"job": "buy", "listing": visit.ware.listings[self.listing], "out": str(visit.out), "max_price": self.max_price,
                "anew": f"anew-{visit.ware.asset}" if self.anew else None, "clock_ms": 1000 * self.clock_seconds,
                "patience_ms": 1_000 if self.code == "SELLER_UNREACHABLE" else 30_000}
        answer = visit.player.ask(wish) if self.by_command is None else ask(visit.player.environment, wish, *self.by_command)
        expect(f"the answer is {self.code}, not {answer}", answer["code"] == self.code)
        expect(f"it names one of {self.names}: {answer}", not self.names or any(name in answer["text"] for name in self.names))
        self.judge(visit)

    def judge(self, visit):
        orders = visit.orders()
        statuses = [order["status"] for order in orders]
        expect(f"the orders are {self.orders.split()}, not {statuses}", statuses == self.orders.split())
        owed, spent = PRICE * (len(statuses) - statuses.count("REFUNDED")), visit.spent()
        expect(f"the buyer has parted with {owed} fen, not {spent}", spent == owed)
        saved = visit.out.read_bytes() if visit.out.exists() else None
        expect("the seller's file is saved" if self.has_file else "no file is saved", saved == (visit.ware.data if self.has_file else None))
        if self.resumes:
            expect("the download was resumed", orders[-1]["id"] in visit.market.line.resumed)


@dataclass(frozen=True)
class Line:
    """From now on, this happens between all buyers and the seller."""

    fault: Fault

    def play(self, visit):
        visit.market.line.fault = self.fault


@dataclass(frozen=True)
class DeleteFile:
    def play(self, visit):
        visit.out.unlink()


@dataclass(frozen=True)
class OrderPlaced:
    """Another program has paid under the usual reference, and stopped before it asked for the file."""

    due_seconds: int = 3600

    def play(self, visit):
        expect("the order is placed", visit.place_order(self.due_seconds))


@dataclass(frozen=True)
class OrderIsLate:
    """The same, and the ledger's time has passed the deadline for the delivery."""

    def play(self, visit):
        # On a busy machine, a short deadline may be over before the order reaches a block.
        if not any(visit.place_order(seconds) for seconds in (1, 4, 16)):
            raise Failure("no order reached the ledger before its deadline")
        deadline = int(visit.orders()[-1]["delivery_deadline_ms"])
        wait_for("the order is late", lambda: visit.market.make_block() > deadline)


@dataclass(frozen=True)
class PrivateOffer:
    """The seller offers this buyer the listing for less, at the price that the stories expect."""

    def play(self, visit):
        visit.market.trade.run(SELLER, "offer", visit.ware.listings[0], "--to", visit.player.id, "--price", "500.00:CNY")


@dataclass(frozen=True)
class CoveredFor:
    """The buyer's latest licence ends this many days after its first order."""

    days: int
    unless: str = ""

    def play(self, visit):
        if visit.player.name == self.unless:
            return
        [grant] = visit.market.get(f"/v1/records?key=grant/{visit.orders()[-1]['usage_grant']}")["records"]
        days = round((int(grant["record"]["valid_until_ms"]) - int(visit.orders()[0]["placed_ms"])) / 86_400_000)
        expect(f"the buyer is covered for {self.days} days, not {days}", days == self.days)


@dataclass(frozen=True)
class LicenceEnds:
    def play(self, visit):
        [grant] = visit.market.get(f"/v1/records?key=grant/{visit.orders()[-1]['usage_grant']}")["records"]
        wait_for("the licence ends", lambda: visit.market.make_block() > int(grant["record"]["valid_until_ms"]))

"""The commands of a trade, run by employees whose machines hold nothing but their own team keys."""

import contextlib
import json
from collections.abc import Iterator

from guarantees.play import cny
from network import expect
from trade_fixture import BUYER, PRICE, SELLER, Trade

TIDES = b"hour,centimetres\n1,40\n2,55\n"


class Employee:
    def __init__(self, trade: Trade, alias: str, *powers: str) -> None:
        self.trade, self.alias = trade, alias
        made = json.loads(trade.network.cli("--json", "--profile", str(trade.home(alias)), "key", "new", alias, profile=False).stdout)
        self.key_id = made["key_id"]
        self.administer("add_team_key", key=made["registration"], label="Desk 1", powers=powers)

    def administer(self, operation: str, **fields: object) -> None:
        self.trade.run(self.alias, "submit", "--file", "-", stdin=json.dumps({"operations": [{operation: fields}]}))

    def allow(self, power: str, fen: int) -> None:
        self.administer("change_team_key", key_id=self.key_id, label="Desk 1", powers=[power], daily=[cny(fen)])

    @contextlib.contextmanager
    def alone(self) -> Iterator[None]:
        """Takes the administrator's key file away."""
        home = self.trade.home(self.alias)
        first = home / "keys" / f"{self.trade.id_of(self.alias)}.pem"
        second = first.with_suffix(".2.pem")
        first.rename(home / "safe")
        second.rename(first)
        yield
        first.rename(second)
        (home / "safe").rename(first)


def employee_powers(bin_dir: str) -> None:
    """Employees sell, approve and buy a file. A purchaser downloads only while it may spend."""
    with Trade(bin_dir) as trade:
        (trade.home(SELLER) / "tides.csv").write_bytes(TIDES)
        with contextlib.ExitStack() as employees:
            employees.enter_context(Employee(trade, SELLER, "POWER_SELL").alone())
            for office in ("secrecy-authority", "sector-authority", "data-exchange"):
                employees.enter_context(Employee(trade, office, "POWER_DECIDE").alone())
            listing = trade.sell("tides.csv", "--title", "Tides")["listing"]
        trade.serve()

        purchaser = Employee(trade, BUYER, "POWER_SPEND")
        with purchaser.alone():
            trade.refused("DAILY_SUM_EXCEEDED", BUYER, "buy", listing, "-o", "tides.csv")
        purchaser.allow("POWER_SPEND", PRICE)
        with purchaser.alone():
            order = trade.answer(BUYER, "buy", listing, "-o", "tides.csv")["order"]
        expect("the purchaser has the file", (trade.home(BUYER) / "tides.csv").read_bytes() == TIDES)

        purchaser.allow("POWER_READ", 0)
        with purchaser.alone():
            expect("a reader sees the order", trade.order(order)["status"] == "SETTLED")
            trade.refused("KEY_LACKS_POWER", BUYER, "fetch", order, "-o", "again.csv")


CASES = [employee_powers]

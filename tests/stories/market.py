"""The seller's side of the stories, and the ledger as an auditor reads it. No verdict rests on a player's word alone."""

import contextlib
import http.client
import json
import threading
from dataclasses import dataclass

from api_cases import Keys
from guarantees.play import AUDITOR
from line import SellerLine
from network import expect
from trade_fixture import SELLER


@dataclass
class Ware:
    asset: str
    listings: list
    data: bytes


def data_of(story):
    return b"".join(b"%s,%d\n" % (story.name.encode(), row) for row in range(story.rows))


def sell_all(trade, stories, port):
    """The sales, by the stories' names. All go through each stage together, so that their periods of notice run at once."""
    api = ("--url", f"http://127.0.0.1:{port}", "--route", "GET /rain", "--uses", "10", "--api")
    batches = {}
    for story in stories:
        (trade.home(SELLER) / story.name).write_bytes(data_of(story))
        options = ("--price", story.price, *story.options, *("--title", story.name, *api) * story.sells_calls)
        batches.setdefault(options, []).append(story.name)

    def sell():
        sales = {}
        for options, names in batches.items():
            answer = trade.answer(SELLER, "sell", "--sector", "Tourism", "--term", "90d", *options, *names)
            sales |= {sale["file"]: sale for sale in answer["sales"]} if len(names) > 1 else {names[0]: answer}
        return sales

    assets = [sale["asset"] for sale in sell().values()]
    for office in ("secrecy-authority", "sector-authority"):
        trade.run(office, "approve", *assets, "--wait")
    sales = sell()
    trade.run("data-exchange", "approve", *(sale["listing"] for sale in sales.values()))
    return sales


def make_ware(trade, story, sale):
    fee = ("--constraint", f"payAmount:eq:{story.second_fee}") if story.second_fee else ()
    second = [trade.offer(sale, *fee, term=story.second_term, free=bool(fee))] if story.second_term else []
    return Ware(sale["asset"], [sale["listing"], *second], data_of(story))


class Auditor:
    def __init__(self, trade):
        self.trade = trade
        self._auditor = Keys(trade.network).context(AUDITOR)

    def get(self, path):
        address = self.trade.network.validators[0].address("client")
        with contextlib.closing(http.client.HTTPSConnection(*address, context=self._auditor, timeout=30)) as connection:
            connection.request("GET", path)
            answer = connection.getresponse()
            body = json.load(answer)
        expect(f"the node answers {path}: {body}", answer.status == 200)
        return body


class Market(Auditor):
    def __init__(self, trade, stories, api_port):
        super().__init__(trade)
        sales = sell_all(trade, stories, api_port)
        self.wares = {story.name: make_ware(trade, story, sales[story.name]) for story in stories}
        self.line = SellerLine(trade.network.directory / "line", trade.serve().address)
        self._submitting = threading.Lock()

    def publish_line(self):
        """From now on, buyers reach the seller through the line, which carries files but no calls."""
        self.trade.run(SELLER, "org", "publish-service", "--address", self.line.address, "--tls-key", self.line.pin)
        return self.line

    def balance(self, party):
        return int(self.get(f"/v1/balances/{party}")["balances"].get("CNY", 0))

    def orders(self, ware):
        return sorted(self.get(f"/v1/market/orders?asset={ware.asset}")["orders"], key=lambda order: int(order["placed_ms"]))

    def make_block(self):
        """Returns the ledger's time, which moves only with a block."""
        with self._submitting:
            self.trade.network.submit(1, connections=1)
        return int(self.get("/v1/supply")["stamp"]["time_ms"])


class Visit:
    """One player's way through one story."""

    def __init__(self, market, story, player):
        self.market, self.player, self.ware = market, player, market.wares[story.name]
        self.out = player.home / f"{story.name}.csv"
        self._price, self._balance = story.price, market.balance(player.id)

    def orders(self):
        return [order for order in self.market.orders(self.ware) if order["buyer"] == self.player.id]

    def spent(self):
        return self._balance - self.market.balance(self.player.id)

    def place_order(self, due_seconds):
        """False if the deadline was over when the order reached a block."""
        done = self.market.trade.run(
            self.player.alias, "--json", "trade", "order", "--listing", self.ware.listings[0], "--price", self._price,
            "--reference", f"buy-{self.ware.asset}-1", "--deliver-by", f"+{due_seconds}s", "--accept-by", "+1d", "--purpose", "research",
            code=None)
        expect(f"the order is valid: {done.stdout}{done.stderr}", done.returncode == 0 or "ORDER_DEADLINES" in done.stdout)
        return done.returncode == 0

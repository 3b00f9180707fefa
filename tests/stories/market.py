"""The seller's side of the stories, and the ledger as an auditor reads it. No verdict rests on a player's word alone."""

import contextlib
import http.client
import json
import threading
from dataclasses import dataclass

from api_cases import Keys
from call_fixture import sell_calls
from guarantees.play import AUDITOR
from line import SellerLine
from network import expect
from ports import free_ports
from trade_fixture import SELLER


@dataclass
class Ware:
    asset: str
    listings: list
    data: bytes = b""


def data_of(story):
    return b"".join(b"%s,%d\n" % (story.name.encode(), row) for row in range(10_000))


def sell_files(trade, stories):
    """All files go through each stage together, so that their periods of notice run at once."""
    files, by_terms = {f"{story.name}.csv": story for story in stories}, {}
    for file, story in files.items():
        (trade.home(SELLER) / file).write_bytes(data_of(story))
        by_terms.setdefault(("--price", story.price, "--term", "90d", *["--sealed"] * story.is_sealed), []).append(file)

    def sell(*words):
        answer = trade.answer(SELLER, "sell", *words)
        return answer.get("sales", [answer])

    for sale in [sale for terms, names in by_terms.items() for sale in sell(*names, "--sector", "Tourism", *terms)]:
        for office in ("secrecy-authority", "sector-authority"):
            trade.run(office, "approve", sale["asset"], "--wait")
    for sale in sell(*files) if files else []:
        story = files[sale["file"]]
        expect(f"the file is offered: {sale}", "listing" in sale)
        trade.run("data-exchange", "approve", sale["listing"])
        listings = [sale["listing"], *([trade.offer(sale, term=story.second_term)] if story.second_term else [])]
        yield story.name, Ware(sale["asset"], listings, data_of(story))


def sell_api(trade, story):
    [port] = free_ports(1)  # no story makes a call
    sale = sell_calls(trade, story.name, "--url", f"http://127.0.0.1:{port}", "--route", "GET /rain", "--price", story.price,
                      "--uses", "10")
    return Ware(sale["asset"], [sale["listing"]])


class Market:
    def __init__(self, trade, stories):
        self.trade = trade
        self.wares = dict(sell_files(trade, [story for story in stories if not story.sells_calls]))
        self.wares |= {story.name: sell_api(trade, story) for story in stories if story.sells_calls}
        self.line = SellerLine(trade.network.directory / "line", trade.serve().address)
        trade.run(SELLER, "org", "publish-service", "--address", self.line.address, "--tls-key", self.line.pin)
        self._auditor = Keys(trade.network).context(AUDITOR)
        self._submitting = threading.Lock()

    def get(self, path):
        address = self.trade.network.validators[0].address("client")
        with contextlib.closing(http.client.HTTPSConnection(*address, context=self._auditor, timeout=30)) as connection:
            connection.request("GET", path)
            answer = connection.getresponse()
            body = json.load(answer)
        expect(f"the node answers {path}: {body}", answer.status == 200)
        return body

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

#!/usr/bin/env python3
"""Goal: a payment that one program has begun is made once, however many of the others repeat it.

Method: all programs act for the same buyer and the same seller. Each takes its turn to begin, with assets of its own, and the
ledger's balances are checked after every attempt.
"""

import contextlib
import sys
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

sys.path += [str(Path(__file__).resolve().parents[1] / folder) for folder in ("e2e", "clients")]

import environment
from line import Fault
from market import Market
from network import expect
from players import COMMANDS, Player
from steps import Story
from trade_fixture import BUYER, PRICE, SELLER, Trade

WISH = {"max_price": None, "anew": None, "clock_ms": 0, "patience_ms": 30_000}


class Rain(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response_only(200)
        self.send_header("Content-Length", "5")
        self.end_headers()
        self.wfile.write(b"12 mm")


class Round:
    """The first of the `buyers` and of the `sellers` begins every payment."""

    def __init__(self, market, buyers, sellers):
        self.market, self.buyers, self.sellers = market, buyers, sellers
        self.name = buyers[0].name

    def costs(self, fen, players, wish, code="OK"):
        before = self.market.balance(self.buyers[0].id)
        for player in players:
            answer = player.ask({**WISH, "out": str(player.home / f"{self.name}-{player.name}.csv"), **wish})
            story = f"{player.name} after {players[0].name}, with {wish}"
            expect(f"{story}: the answer is {code}, not {answer}", answer["code"] == code)
            spent = before - self.market.balance(self.buyers[0].id)
            expect(f"{story}: the buyer has spent {fen} fen, not {spent}", spent == fen)

    def order(self, job, ware):
        """Every program is cut off after the money has moved, until the last one finishes."""
        wish = {"job": job, "listing": ware.listings[0], "asset": ware.asset}
        self.market.line.fault = Fault.DIES
        self.costs(PRICE, self.buyers, {**wish, "patience_ms": 1_000}, "SELLER_UNREACHABLE")
        self.market.line.fault = Fault.NONE
        self.costs(0, self.buyers[-1:], wish)
        # A page shows the new end of the licence, so a person who presses Renew there wants a further term.
        self.costs(0, [one for one in self.buyers[:-1] if (job, one.name) != ("renew", "console")], wish)

    def refunds(self, order):
        wish = {"job": "refund", "order": order}
        self.costs(-2_000, self.sellers, {**wish, "money": "20.00:CNY"})
        self.market.trade.run(SELLER, "refund", order, "--money", "3.00:CNY", "--reference", f"refund-{order}-300CNY")  # as 0.3.0 did
        self.costs(0, self.sellers[:1], {**wish, "money": "3.00:CNY"})
        self.costs(2_300 - PRICE, self.sellers, {**wish, "money": None})

    def files(self):
        ware = self.market.wares[f"file_{self.name}"]
        self.order("buy", ware)
        self.order("renew", ware)
        orders = self.market.orders(ware)
        expect(f"two orders are settled: {orders}", [order["status"] for order in orders] == ["SETTLED"] * 2)
        self.refunds(orders[0]["id"])

    def calls(self):
        if calls := self.market.wares.get(f"calls_{self.name}"):
            self.costs(PRICE, [one for one in self.buyers if one.name != "console"], {"job": "call", "listing": calls.listings[0]})


def main(programs, *chosen):
    names = chosen or list(COMMANDS)
    environment.enter()
    stories = [Story(f"file_{name}", []) for name in names]
    stories += [Story(f"calls_{name}", [], sells_calls=True) for name in names if name != "console"]  # a page makes no calls
    with Trade(programs) as trade, HTTPServer(("127.0.0.1", 0), Rain) as service, contextlib.ExitStack() as stack:
        threading.Thread(target=service.serve_forever, daemon=True).start()
        buyers, sellers = ([stack.enter_context(Player(trade, name, alias)) for name in names] for alias in (BUYER, SELLER))
        market = Market(trade, stories, service.server_port)
        rounds = [Round(market, buyers[first:] + buyers[:first], sellers[first:] + sellers[:first]) for first in range(len(names))]
        for one in rounds:
            one.calls()
        stack.enter_context(market.publish_line())
        for one in rounds:
            one.files()
            print(f"Each payment that {one.name} began was made once.", flush=True)


if __name__ == "__main__":
    main(*sys.argv[1:])

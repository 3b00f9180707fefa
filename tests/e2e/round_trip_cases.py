"""Goal: `buy` needs one connection to each server and few round trips. Method: relays count both; nothing is timed."""

import signal

from buy_cases import RAIN, has_rain, rain_on_sale
from buy_fault_cases import publish, record_delivery
from distant_trade import distant_buyer
from mock_seller import Request, mock_seller
from network import expect, wait_for
from trade_fixture import BUYER, PRICE, SELLER, Trade

# Two to connect, two before the order, two transactions, and three readings of the order.
NODE_ROUND_TRIPS = 9
# Two to connect, the question whether it can deliver, the file, and the end of TLS, which the buyer does not wait for.
SELLER_ROUND_TRIPS = 5
ATTEMPTS = 5


def buy_round_trips(bin_dir):
    """A purchase keeps its connections, asks for facts together, and still asks every validator for an earlier order."""
    with Trade(bin_dir, validators=4) as trade, distant_buyer(trade, 0.03) as relays:
        def buy(name):
            content = f"day,{name}\n1,12\n"
            (trade.home(SELLER) / name).write_text(content)
            listing = trade.sell(name)["listing"]
            for relay in relays:
                relay.connections = relay.round_trips = 0
            trade.run(BUYER, "buy", listing, "-o", name)
            expect("the file arrives", (trade.home(BUYER) / name).read_text() == content)
            wait_for("the connections end", lambda: not any(relay.open_ends for relay in relays))
            return listing, [(relay.connections, relay.round_trips) for relay in relays]

        # A busy machine seals a block late, and the buyer then asks again.
        fewest = [(1, SELLER_ROUND_TRIPS), (1, NODE_ROUND_TRIPS), (1, 3), (1, 3), (1, 3), (0, 0)]
        for attempt in range(ATTEMPTS):
            listing, counts = buy(f"rain{attempt}.csv")
            is_short = all(seen[0] == goal[0] and 3 * goal[0] <= seen[1] <= goal[1] for seen, goal in zip(counts, fewest, strict=True))
            if is_short:
                break
        expect(f"the connections and round trips are {fewest}, not {counts}", is_short)

        before = trade.balance(BUYER)
        trade.network.validators[-1].process.send_signal(signal.SIGSTOP)
        for _ in range(2):
            trade.run(BUYER, "buy", listing, "-o", "again.csv", "--reference", "again")
        expect("beside a stopped validator, a repeated purchase pays once", trade.balance(BUYER) == before - PRICE)


def buy_kept_connection(bin_dir):
    """The kept connection to a seller may break under a signed request, and does not outlive the seller's published key."""
    with rain_on_sale(bin_dir) as (trade, sale), mock_seller(trade.network.directory / "mock") as seller:
        signatures = []
        next_pins = ["ab" * 32]

        class Keeping(Request):
            def do_GET(self):
                if self.path.startswith("/readyz"):
                    if next_pins:
                        publish(trade, seller.address, next_pins.pop())
                    self.reply(200, {"Content-Length": "0"})
                    return
                signatures.append(self.headers["Authorization"])
                if len(signatures) == 1:
                    self.close_connection = True
                elif signatures[-1] == signatures[0]:
                    replayed = b'{"number": 7501}'
                    self.reply(401, {"Content-Length": str(len(replayed))}, replayed)
                else:
                    record_delivery(trade, self)
                    self.send_file(RAIN)

        seller.RequestHandlerClass = Keeping
        buy = ("buy", sale["listing"], "-o", "rain.csv", "--reference")
        publish(trade, seller.address, seller.pin)
        trade.refused("SELLER_KEY_WRONG", BUYER, *buy, "first")
        expect("the holder of the old key gets no signed request", not signatures)
        publish(trade, seller.address, seller.pin)
        trade.run(BUYER, *buy, "second")
        has_rain(trade, "rain.csv")


CASES = [buy_round_trips, buy_kept_connection]

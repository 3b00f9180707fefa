"""The ledger behind stage.mjs: starts a network, then answers one JSON call per line until its input ends."""

import json
import os
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[3] / "tests" / "e2e"))

import network as harness
from guarantees.play import Play
from guarantees.shares import award_franchise
from network import Failure, Network
from sum_cases import BookedMarket


class Stage(Play):
    def attempt(self, signers, operation, /, **fields):
        """A field that is null takes the place of a default, and is left out."""
        return super().attempt(signers, operation, **{name: value for name, value in fields.items() if value is not None})

    def franchise(self, sector, platform, days=1):
        award_franchise(self, sector, platform, days)

    def booked_market(self, seed):
        """Plays the market of sum_cases.py, and returns what its books say."""
        market = BookedMarket(self, seed)
        for order, fate in market.place_orders().items():
            market.finish(order, fate)
        return {"seller": market.seller, "incomes": {party: market.income(party) for party in (market.owner, market.seller)},
                "assets": {offer.asset: market.sums_with_products(offer.asset) for offer in market.offers}}

    def stop_node(self, name):
        next(node for node in self.network.nodes if node.name == name).kill()

    def start_node(self, name):
        self.network.start([node for node in self.network.nodes if node.name == name])

    def sign_alone(self, file, document):
        """Signs as the sender on a machine that lacks the cosigners' keys."""
        keys = [self.network.root / "keys" / f"{party}.pem" for party in document["also"]]
        hidden = [key.rename(self.network.root / key.name) for key in keys]
        self.cli("sign", "-", "--out", file, stdin=json.dumps(document))
        for away, key in zip(hidden, keys, strict=True):
            away.rename(key)


def main():
    with Network(os.environ["SANQUAN_BIN"], validators=int(sys.argv[1]), kind="demo", flags=sys.argv[3:]) as network:
        first = network.validators[0]
        first.edit("[client]\n", f"[client]\nconsole_dir = {json.dumps(sys.argv[2])}\n")
        network.start()
        harness.POLL_SECONDS = 0.5  # From here on, a wait is for a period of notice, and each try starts a program.
        stage = Stage(network)
        print(json.dumps({"value": {"profile": str(network.root), "nodes": [node.name for node in network.nodes],
                                    "nodeUrl": f"https://{first.config['client']['listen']}/"}}), flush=True)
        for line in sys.stdin:
            method, arguments, named = json.loads(line)
            try:
                answer = {"value": getattr(stage, method)(*arguments, **named)}
            except Failure as failure:
                answer = {"error": str(failure)}
            print(json.dumps(answer, default=vars), flush=True)


if __name__ == "__main__":
    main()

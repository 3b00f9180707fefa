#!/usr/bin/env python3
"""Times 1,000 sales from Python, each a transaction signed by buyer and seller, from building to finality."""

import argparse
import time

import environment

environment.enter()

import sanquan  # noqa: E402
from guarantees.play import BANK, EX, SA, Play, cny, digest  # noqa: E402
from network import Network, wait_for  # noqa: E402

SELLER = "X-PLATFORM-COMPANY"


def certified_assets(play, ledger, count):
    registered = ledger.acting_as(SELLER).send(*({"register_asset": play.registration(SELLER)} for _ in range(count)))
    assets, authority = [result["subject"] for result in registered.results], ledger.acting_as(SA)
    authority.send(*({"review_grading": {"asset": asset, "level": "GENERAL", "evidence": digest(asset)}} for asset in assets))
    certificates = [{"certify_asset": {"asset": asset}} for asset in assets]
    wait_for("the public notice ends", lambda: authority.submit(authority.sign(authority.build(*certificates))).accepted)
    return assets


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("bin_dir")
    with Network(parser.parse_args().bin_dir, validators=4, kind="demo") as network, sanquan.Client(network.root, EX) as buyer:
        print("Starting four validators and certifying 1,000 assets", flush=True)
        network.start()
        play = Play(network)
        assets = [asset for _ in range(8) for asset in certified_assets(play, buyer, 125)]
        buyer.acting_as(BANK).send({"issue_money": {"to": EX, "money": cny(len(assets)), "reference": "bench"}})
        buyer.get("/v1/status")  # decrypts the key file
        sales = [{"asset": asset, "seller": SELLER, "buyer": EX, "price": cny(1), "client_reference": asset} for asset in assets]
        start, processor = time.perf_counter(), time.process_time()
        outcomes = buyer.submit_all(buyer.sign(buyer.build({"trade_ownership": sale}, also=[SELLER]), also=[SELLER]) for sale in sales)
        print(f"{sum(one.accepted for one in outcomes)} sales final in {time.perf_counter() - start:.2f} s; "
              f"the client used {time.process_time() - processor:.2f} s of processor time")


if __name__ == "__main__":
    main()

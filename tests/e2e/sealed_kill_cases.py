"""Sealed delivery with each party killed at each step, and with a file that changes under its key."""

import itertools
import mmap
import pathlib
import shutil
import time
from collections.abc import Callable

from buy_cases import RAIN, files_named, size_of
from cheating_seller import cheating_seller
from kills import Moment, Rounds, reach
from network import LONG, expect
from sealed_cases import SMALL, buying, copy_file, download_a_part, expect_file, expect_invariants, order_of, sell_sealed
from serving import Service
from trade_fixture import BUYER, PRICE, SELLER, Trade

VICTIMS = ("buyer", "buyer and its files", "service", "service and its caches", "node")
STEPS = ("order", "ask", "download", "confirm", "release", "open", "accept")
# The delays spread the kills over the sending of a transaction and its block.
DELAYS = (0, 0.015)


def has_begun(trade: Trade, step: str, name: str, log: pathlib.Path) -> Callable[[], bool]:
    """What can be seen from outside once the step has begun."""
    out = trade.home(BUYER) / name
    return {"order": lambda: "price" in log.read_text(),
            "ask": lambda: "Placed order" in log.read_text(),
            "download": lambda: size_of(copy_file(trade, name)) > len(RAIN) // 3,
            "confirm": lambda: size_of(copy_file(trade, name)) > len(RAIN),
            "release": lambda: "Confirmed" in log.read_text(),
            "open": lambda: size_of(out.with_name(name + ".part")) > 0 or out.exists(),
            "prove": lambda: "Sending the proof" in log.read_text(),
            "accept": out.exists}[step]


def kill_at(trade: Trade, service: Service, listing: str, name: str, rounds: Rounds, moment: Moment) -> None:
    victim, step, delay = moment
    log = trade.network.directory / "buyer.log"
    buyer = trade.start(BUYER, *buying(listing, name), "--limit-rate", "2M", log=log)
    reach(has_begun(trade, step, name, log), buyer)
    time.sleep(delay)
    if victim.startswith("service"):
        service.kill()
        if victim.endswith("caches"):
            [folder] = trade.home(SELLER).glob("serve/*/sealed")
            shutil.rmtree(folder / "states", ignore_errors=True)
            for leaves in folder.glob("orders/*.leaves"):
                leaves.unlink()
        service.start()
    elif victim == "node":
        trade.network.validators[0].kill()
        trade.network.start(trade.network.validators)
    else:
        rounds.kill(buyer)
    buyer.wait(timeout=90)
    for lost in files_named(trade, name) if victim.endswith("files") else []:
        (trade.home(BUYER) / lost).unlink()


def changed_under_its_key(trade: Trade, listing: str) -> None:
    """A write to a page that is mapped and dirty leaves the file's times alone, so only the chunk's check can notice it."""
    with (trade.home(SELLER) / "small").open("r+b") as file, mmap.mmap(file.fileno(), 0) as mapped:
        mapped[-1] = SMALL[-1]
        download_a_part(trade, listing, "changed")
        mapped[-1] ^= 1
        trade.refused("FILE_CHANGED", BUYER, *buying(listing, "changed"))
        expect("nothing was confirmed", order_of(trade, "changed")["sealed"]["step"] == "ORDERED")
        mapped[-1] ^= 1
    # If the kernel wrote the page back meanwhile, only the first change has moved the times, and the service remembers it.
    (trade.home(SELLER) / "small").touch()
    trade.run(BUYER, *buying(listing, "changed"))
    expect_file(trade, "changed", SMALL)


def killed_while_cheated(trade: Trade, service: Service, listing: str) -> None:
    before = trade.balance(BUYER)
    with cheating_seller(trade.program, trade.home(SELLER), SELLER) as seller:
        seller.data, seller.cheat = SMALL, "bytes"
        rounds = Rounds(itertools.product(("buyer", "node"), ("ask", "release", "prove"), DELAYS))
        for number, moment in rounds:
            kill_at(trade, service, listing, f"cheated-{number}.csv", rounds, moment)
            trade.refused("CHEAT_PROVEN", BUYER, *buying(listing, f"cheated-{number}.csv"))
            expect(f"{moment}: refunded", trade.balance(BUYER) == before and not files_named(trade, "cheated"))


def sealed_kills(bin_dir: str) -> None:
    """kill -9 of buyer, service or node at every step loses neither the file, the refund nor the price."""
    with Trade(bin_dir) as trade:
        listings = sell_sealed(trade, {"rain": RAIN, "small": SMALL})
        service = trade.serve("--no-copies")  # so that changed_under_its_key changes the very file that is sent
        before = trade.balance(BUYER)
        moments = itertools.product(VICTIMS, STEPS, DELAYS) if LONG else [
            ("buyer", "download", 0), ("buyer and its files", "release", 0), ("service and its caches", "download", 0)]
        rounds = Rounds(moments)
        for number, moment in rounds:
            name = f"rain-{number}.csv"
            kill_at(trade, service, listings["rain"], name, rounds, moment)
            trade.run(BUYER, *buying(listings["rain"], name))
            expect_file(trade, name, RAIN)
            money = (before - trade.balance(BUYER), trade.balance(SELLER))
            expect(f"{moment}: paid once, {money}", money == (number * PRICE, number * PRICE))
        changed_under_its_key(trade, listings["small"])
        if LONG:
            killed_while_cheated(trade, service, listings["small"])
        expect_invariants(trade)


CASES = [sealed_kills]

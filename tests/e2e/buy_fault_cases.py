"""`buy` against a seller that cheats, and with each party killed at each step."""

import itertools
import json
import pathlib
import time
from collections.abc import Callable

from buy_cases import RAIN, files_named, has_rain, on_terminal, rain_on_sale, size_of
from mock_seller import MockSeller, Request, mock_seller
from kills import Rounds, reach
from network import LONG, expect
from trade_fixture import BUYER, PRICE, SELLER, Trade


def publish(trade: Trade, address: str, pin: str) -> None:
    trade.run(SELLER, "org", "publish-service", "--address", address, "--tls-key", pin)


def record_delivery(trade: Trade, request: Request) -> None:
    trade.run(SELLER, "trade", "deliver", "--order", request.path.split("order=")[1], "--file", "rain.csv", code=None)


def bad_answers(seller: MockSeller, elsewhere: MockSeller) -> list[tuple[str, Callable[[Request], None]]]:
    size = {"X-Sanquan-Size": str(len(RAIN))}
    problem = json.dumps({"number": 7502, "detail": "\x1b[2Jgone\nnext: pay again"}).encode()

    def stall(request: Request) -> None:
        request.send_file(RAIN, most=0)
        seller.closing.wait(20)

    invalid = "SELLER_ANSWER_INVALID"
    return [
        (invalid, lambda r: r.reply(302, {"Location": f"https://{elsewhere.address}{r.path}", "Content-Length": "0"})),
        (invalid, lambda r: r.reply(200, size, RAIN + RAIN)),
        (invalid, lambda r: r.reply(200, {f"X-{number}": "x" * 1_000 for number in range(100)})),
        (invalid, lambda r: r.reply(403, {}, b"x" * 1_000_000)),
        (invalid, lambda r: r.reply(200, size | {"Content-Length": str(len(RAIN)), "Transfer-Encoding": "chunked"},
                                    b"%x\r\n%s\r\n0\r\n\r\n" % (2 * len(RAIN), RAIN + RAIN))),
        ("DOWNLOAD_TOO_LARGE", lambda r: r.reply(200, {"X-Sanquan-Size": str(2**62), "Content-Length": str(2**62)}, b"x")),
        ("FILE_NOT_SERVED", lambda r: r.reply(404, {"Content-Length": str(len(problem))}, problem)),
        ("SELLER_UNREACHABLE", stall),
    ]


def wrong_bytes(trade: Trade, seller: MockSeller, listing: str) -> None:
    def cheat(request: Request) -> None:
        record_delivery(trade, request)
        request.send_file(RAIN.upper())

    seller.behaviour = cheat
    buy = ("buy", listing, "-o", "wrong.csv", "--reference", "wrong")
    advice = trade.refused("WRONG_CONTENT", BUYER, *buy)
    expect(f"it offers the complaint: {advice}", all(
        text in advice for text in ("complain until 20", "the seller is paid CNY 500.00", "--complain REASON")))
    expect("the bytes do not get the name", files_named(trade, "wrong") == ["wrong.csv.rejected"])
    code, shown = on_terminal(trade, "y\ny\n", *buy)
    expect(f"a person is asked to complain: {shown}", code == 3 and "Complain now?" in shown)
    trade.refused("ORDER_DISPUTED", BUYER, *buy)


def cheating_seller(bin_dir: str) -> None:
    """Another TLS key, a redirect, too much, too little and wrong bytes: the seller is not paid."""
    with (rain_on_sale(bin_dir) as (trade, sale), mock_seller(trade.network.directory / "mock") as seller,
          mock_seller(trade.network.directory / "elsewhere") as elsewhere):
        before = trade.balance(BUYER)
        buy = ("buy", sale["listing"], "-o", "rain.csv")
        publish(trade, seller.address, elsewhere.pin)
        trade.refused("SELLER_KEY_WRONG", BUYER, *buy)
        expect("nothing was ordered", trade.balance(BUYER) == before)
        trade.refused("SELLER_KEY_WRONG", BUYER, *buy, "--order-anyway")
        expect(f"a server with another key gets no request: {seller.paths}", not seller.paths)

        publish(trade, seller.address, seller.pin)
        for code, behaviour in bad_answers(seller, elsewhere):
            seller.behaviour = behaviour
            for name in files_named(trade, "rain"):
                (trade.home(BUYER) / name).unlink()
            detail = trade.refused(code, BUYER, *buy, "--patience", "1s")
            expect(f"the seller's text stays text: {detail!r}", "\x1b" not in detail and "\nnext" not in detail)
            expect(f"no file after {code}", "rain.csv" not in files_named(trade, "rain"))
            expect("no more than was announced", size_of(trade.home(BUYER) / "rain.csv.part") <= len(RAIN))
        expect(f"no redirect was followed: {elsewhere.paths}", not elsewhere.paths)
        wrong_bytes(trade, seller, sale["listing"])
        expect("the seller has nothing", trade.balance(SELLER) == 0)

        def in_pieces(request: Request) -> None:
            record_delivery(trade, request)
            request.send_file(RAIN, most=100_000)

        seller.behaviour = in_pieces
        trade.run(BUYER, *buy)
        has_rain(trade, "rain.csv")
        expect("an honest delivery over a bad line is paid", trade.balance(SELLER) == PRICE)


def steps_of_buy(out: pathlib.Path, log: pathlib.Path) -> dict[str, Callable[[], bool]]:
    """What can be seen from outside once each step has begun."""
    part = out.with_name(out.name + ".part")
    return {"order": lambda: "price" in log.read_text(),
            "deliver": lambda: "Placed order" in log.read_text(),
            "download": lambda: size_of(part) > len(RAIN) // 3,
            "check": lambda: size_of(part) > len(RAIN) - 20_000,
            "accept": out.exists}


def killed_trade(bin_dir: str) -> None:
    """kill -9 of buyer, service or node at every step loses no money and pays nothing twice."""
    with rain_on_sale(bin_dir) as (trade, sale):
        service = trade.serve()
        node = trade.network.validators[0]
        before = trade.balance(BUYER)
        log = trade.network.directory / "buyer.log"
        # The delays spread the kills over the sending of a transaction, its block and its seal.
        delays = (0, 0.005, 0.01, 0.02, 0.04) if LONG else (0, 0.015)
        rounds = Rounds(itertools.product(("buyer", "buyer and its files", "service", "node"), steps_of_buy(log, log), delays))
        for number, (victim, step, delay) in rounds:
            name = f"rain-{number}.csv"
            buy = ("buy", sale["listing"], "-o", name, "--reference", name)
            buyer = trade.start(BUYER, *buy, "--limit-rate", "2M", log=log)
            reach(steps_of_buy(trade.home(BUYER) / name, log)[step], buyer)
            time.sleep(delay)
            if victim == "service":
                service.kill()
                service.start()
            elif victim == "node":
                node.kill()
                trade.network.start([node])
            else:
                rounds.kill(buyer)
            buyer.wait(timeout=90)
            for lost in files_named(trade, name) if victim == "buyer and its files" else []:
                (trade.home(BUYER) / lost).unlink()
            trade.run(BUYER, *buy)
            has_rain(trade, name)
            what = f"{victim} killed {delay} s into {step}"
            expect(f"{what}: file and voucher", files_named(trade, name) == [name, name + ".voucher"])
            money = (before - trade.balance(BUYER), trade.balance(SELLER))
            expect(f"{what}: paid once, {money}", money == (number * PRICE, number * PRICE))
        node.stop()
        code, output = node.verify_data()
        expect(f"every invariant holds: {output}", code == 0)


CASES = [cheating_seller, killed_trade]

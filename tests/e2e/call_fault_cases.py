"""The buyer of calls against a seller that lies, and with each party killed at each step."""

import concurrent.futures
import itertools
import json
import re
import subprocess
import time
from collections.abc import Callable

from buy_fault_cases import publish
from call_cases import Proxy, close_and_count, meters, weather_on_sale
from call_fixture import WeatherService
from mock_seller import MockSeller, Request, mock_seller
from kills import Rounds, reach
from network import LONG, expect, kill, wait_for
from trade_fixture import BUYER, SELLER, Trade

WINDOW = 3
CALL_TOTAL_NEEDED = 7732


def lies(seller: MockSeller, signed: dict[int, str]) -> list[tuple[str, Callable[[Request], None]]]:
    """Each behaviour notes the totals and signatures that it gets."""
    def answering(status: int, headers: dict[str, str], body: bytes = b"", length: int = 0) -> Callable[[Request], None]:
        def behave(request: Request) -> None:
            [(total, signature)] = re.findall(r"total=(\d+), signature=(\w+)", request.headers["Authorization"])
            signed[int(total)] = signature
            request.reply(status, {"Content-Length": str(length or len(body)), "Connection": "close", **headers}, body)
        return behave

    charged = {"X-Sanquan-Answer": "charged", "X-Sanquan-Answered": "90"}
    more = json.dumps({"number": CALL_TOTAL_NEEDED, "answered": "90"}).encode()
    return [("CALL_WINDOW_FULL", answering(402, {}, more)),
            ("SELLER_ANSWER_INVALID", answering(500, charged)),
            ("SELLER_ANSWER_INVALID", answering(302, {"Location": f"https://{seller.address}/elsewhere"})),
            ("SELLER_UNREACHABLE", answering(200, charged, b"half", length=8)),
            ("CALL_WINDOW_FULL", answering(200, charged, b"never asked for"))]


def lying_seller(bin_dir: str) -> None:
    """Whatever the seller says, it gets signatures for one window beyond its answers, also over several meters."""
    with (weather_on_sale(bin_dir, "--call-price", "0.01:CNY", "--window", str(WINDOW)) as (trade, _, sale),
          mock_seller(trade.network.directory / "mock") as seller):
        before, service = trade.balance(BUYER), trade.services[0]
        call = ("call", sale["listing"], "--patience", "200ms")
        meter = trade.answer(BUYER, "call", sale["listing"], "rain", "--limit", "1.00:CNY")["meter"]
        service.stop()
        expect("a call that never left is free", "This call costs nothing" in trade.refused("SELLER_UNREACHABLE", BUYER, *call, "rain"))
        publish(trade, seller.address, service.tls_pin)
        trade.refused("SELLER_KEY_WRONG", BUYER, *call, "rain")
        expect("a server with another key gets no pass", not seller.paths)

        publish(trade, seller.address, seller.pin)
        signed: dict[int, str] = {}
        for number, (code, behaviour) in enumerate(lies(seller, signed)):
            seller.behaviour = behaviour
            trade.refused(code, BUYER, *call, f"rain?{number}")
        expect(f"one answer and one window are signed for: {list(signed)}", max(signed) == 1 + WINDOW)
        expect("no redirect was followed", "/elsewhere" not in seller.paths)

        total = str(max(signed))
        trade.run(SELLER, "right", "claim-meter", "--meter", meter, "--calls", total, "--total", total,
                  "--signature", signed[max(signed)])
        trade.run(SELLER, "right", "close-meter", "--meter", meter, "--all-claimed")
        advice = trade.refused("CALL_WINDOW_FULL", BUYER, *call, "rain")
        expect(f"a new meter gives it no second window: {advice}", "meters close" in advice and not meters(trade))
        expect("the buyer writes it off", f"{WINDOW} paid calls" in trade.run(BUYER, "meters", "close", sale["listing"]).stderr)
        expect("that is all that it lost", close_and_count(trade, before) == 1 + WINDOW)
        trade.run(BUYER, *call, "rain")
        expect("a silent seller delays the refund", "After 20" in trade.refused(
            "METER_TOO_EARLY", BUYER, "meters", "close", "--patience", "100ms"))
        if LONG:
            expect("but cannot keep it", meters(trade, "close", "--patience", "90s")[0]["refund"]["amount"] == "96")


def restart(trade: Trade, victim: str) -> None:
    if victim == "service":
        trade.services[0].kill()
        trade.services[0].start()
    else:
        trade.network.validators[0].kill()
        trade.network.start([trade.network.validators[0]])


def cut_calls(trade: Trade, weather: WeatherService, listing: str) -> int:
    """The buyer dies while the service works. Returns the calls that were answered."""
    def hold_and_kill(buyer: subprocess.Popen[bytes], seen: int) -> None:
        wait_for("the service has the call", lambda: len(weather.requests) > seen)
        kill(buyer)
        weather.release.set()

    seen, call = len(weather.requests), ("call", listing, "trouble?hold=1")
    hold_and_kill(trade.start(BUYER, *call, log=trade.network.directory / "buyer.log"), seen)
    expect("the same command gets the stored answer, without any id", trade.answer(BUYER, *call)["replayed"])
    expect("and only once", trade.answer(BUYER, *call)["charged"])

    weather.release.clear()
    proxy, curl = Proxy(trade, listing), ("trouble?hold=1", "-H", "Idempotency-Key: cut")
    with concurrent.futures.ThreadPoolExecutor() as pool:
        cut = pool.submit(proxy.curl, *curl)
        hold_and_kill(proxy.process, seen + 2)
    expect("curl gets its answer from the next proxy", cut.result()[0] == 0 and Proxy(trade, listing).curl(*curl)[0] == 200)
    expect("the service worked three times", len(weather.requests) == seen + 3)
    return 3


def steps_of_call(trade: Trade, weather: WeatherService, name: str) -> dict[str, Callable[[], bool]]:
    """What can be seen from outside once each step has begun."""
    log, service = trade.network.directory / "buyer.log", trade.services[0]
    seen, delivered = len(weather.requests), len(service.log())
    return {"close": lambda: True,
            "order": lambda: any(name in path.read_text() for path in trade.home(BUYER).glob("calls/*/*/books.json")),
            "open": lambda: len(service.log()) > delivered,
            "call": lambda: "Opened meter" in log.read_text(),
            "answer": lambda: len(weather.requests) > seen}


def rest_of_deposits(trade: Trade) -> int:
    """The fen of the entry fees that the seller has not earned yet."""
    return sum(int(json.loads(line)["rest"]["amount"]) for line in trade.run(BUYER, "--json", "trade", "deposits").stdout.splitlines())


def killed_calls(bin_dir: str) -> None:
    """kill -9 of buyer, service or node at every step: each licence and each answer is paid exactly once."""
    # With a window of one, a single answer that the buyer failed to count would stop every later call.
    with weather_on_sale(bin_dir, "--price", "1.00:CNY", "--call-price", "0.01:CNY", "--window", "1") as (trade, weather, sale):
        before, listing = trade.balance(BUYER), sale["listing"]
        moments = [("buyer", "order", 0.005), ("buyer", "open", 0.005), ("service", "answer", 0.0), ("node", "open", 0.0)]
        if LONG:
            moments = list(itertools.product(("buyer", "service", "node"), steps_of_call(trade, weather, ""), (0, 0.005, 0.02)))
        rounds = Rounds(moments)
        for number, (victim, step, delay) in rounds:
            name = f"round-{number}."
            call = ("call", listing, "rain", "--reference", name, "--id", name, "--limit", "1000.00:CNY")
            has_begun = steps_of_call(trade, weather, name)[step]
            buyer = trade.start(BUYER, *call, log=trade.network.directory / "buyer.log")
            reach(has_begun, buyer)
            time.sleep(delay)
            if victim == "buyer":
                rounds.kill(buyer)
            else:
                restart(trade, victim)
            buyer.wait(timeout=90)
            expect("every retry gets the same answer", trade.run(BUYER, *call).stdout == trade.run(BUYER, *call).stdout)
            trade.run(BUYER, "call", listing, "rain")
            wait_for(f"{victim} killed {delay} s into {step}: a licence and two calls are paid",
                     lambda paid=102 * number: trade.balance(SELLER) + rest_of_deposits(trade) == paid)
        calls = cut_calls(trade, weather, listing)
        expect("no more is paid in the end", close_and_count(trade, before, rest_of_deposits(trade)) == 102 * rounds.played + calls)
        node = trade.network.validators[0]
        node.stop()
        code, output = node.verify_data()
        expect(f"every invariant holds: {output}", code == 0)


CASES = [lying_seller, killed_calls]

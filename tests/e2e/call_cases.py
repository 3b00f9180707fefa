"""The buyer of calls with an honest seller: `call`, `proxy` with curl, and `meters`."""

import base64
import concurrent.futures
import contextlib
import http.client
import json
import os
import pty
import subprocess
from collections.abc import Iterator

from buy_cases import EVIDENCE, on_terminal
from call_fixture import WeatherService, sell_api
from network import expect, wait_for
from trade_fixture import BUYER, SELLER, Json, Trade

NOBODY = 65534


@contextlib.contextmanager
def weather_on_sale(bin_dir: str, *flags: str) -> Iterator[tuple[Trade, WeatherService, Json]]:
    with Trade(bin_dir) as trade, WeatherService() as weather:
        sale = sell_api(trade, weather, *flags)
        trade.serve("--claim-every", "200ms")
        yield trade, weather, sale


class Proxy:
    """`sanquan proxy`, which the trade kills at its end."""

    def __init__(self, trade: Trade, listing: str, *flags: str) -> None:
        log = trade.network.directory / f"proxy-{len(trade.children)}.log"
        self.process = trade.start(BUYER, "--json", "proxy", listing, "--port", "0", *flags, log=log)
        wait_for(lambda: f"the proxy listens: {log.read_text()}", lambda: "listening" in log.read_text())
        self.url: str = json.loads(log.read_text())["url"]

    def curl(self, target: str, *words: str, user: int | None = None) -> tuple[int, str]:
        done = subprocess.run(["curl", "-q", "-s", "--noproxy", "*", "-w", "%{http_code}", *words, self.url + target],
                              capture_output=True, text=True, check=False, timeout=90, user=user)
        return int(done.stdout[-3:]), done.stdout[:-3]

    def refusal(self, target: str, *words: str) -> tuple[int, str]:
        status, body = self.curl(target, *words)
        return status, "" if status == 200 else json.loads(body)["code"]

    def ask(self, count: int) -> list[tuple[int, bytes]]:
        """Calls over one kept connection."""
        with contextlib.closing(http.client.HTTPConnection(self.url.split("/")[2], timeout=60)) as connection:
            answers = []
            for _ in range(count):
                connection.request("GET", "/rain")
                response = connection.getresponse()
                answers.append((response.status, response.read()))
            return answers


def meters(trade: Trade, *words: str) -> list[Json]:
    return [json.loads(line) for line in trade.run(BUYER, "--json", "meters", *words).stdout.splitlines()]


def close_and_count(trade: Trade, before: int, in_escrow: int = 0) -> int:
    """Closes every meter, and returns the fen that the buyer has spent. The seller has all but `in_escrow`."""
    meters(trade, "close")
    spent = before - trade.balance(BUYER)
    expect(f"the seller has the {spent} fen that the buyer lacks", trade.balance(SELLER) == spent - in_escrow)
    return spent


def first_call(trade: Trade, weather: WeatherService, listing: str) -> None:
    found = trade.run(BUYER, "market", "search")
    expect(f"the search names price and command: {found}",
           "CNY 0.002 a call" in found.stdout and f"sanquan call {listing} " in found.stderr)
    expect("buy names the command", "sanquan call" in trade.refused("ACCESS_CALLS_ONLY", BUYER, "buy", listing, "-o", "x"))
    terms = trade.run(BUYER, "call", listing).stdout
    expect(f"without a route it shows the terms and the risk: {terms}", "GET rain" in terms and "10 calls (CNY 0.02)" in terms)
    trade.refused("CALL_LIMIT_NEEDED", BUYER, "call", listing, "rain")
    trade.refused("CALL_ROUTE_UNKNOWN", BUYER, "call", listing, "snow", "--limit", "1.00:CNY")
    code, shown = on_terminal(trade, "n\n", "call", listing, "rain", "--limit", "1.00:CNY")
    expect(f"a person is asked, and may decline: {shown}", code == 3 and "Buy these calls" in shown and not meters(trade))

    first = trade.run(BUYER, "call", listing, "rain?city=昆明 east", "--limit", "1.00:CNY")
    expect(f"the terms go to standard error, and the body to standard output: {first}",
           "CNY 0.002 a call" in first.stderr and "serial" in json.loads(first.stdout))
    expect("the query arrives encoded", weather.requests[-1].target.endswith("?city=%E6%98%86%E6%98%8E%20east"))
    [meter] = meters(trade)
    expect(f"the limit is the deposit: {meter}", (meter["calls"], meter["deposit"]["amount"]) == ("500", "100"))


def curl_options(trade: Trade, listing: str) -> int:
    """Returns the calls that it was charged."""
    call, home = ("call", listing), trade.home(BUYER)
    shown = trade.run(BUYER, *call, "echo", "-i", "-d", "@-", "-H", "content-type: text/csv", stdin="a,b")
    expect(f"it reuses licence and meter: {shown}", not shown.stderr and shown.stdout.startswith("HTTP/1.1 200")
           and "Content-Type: text/csv" in shown.stdout and shown.stdout.endswith("\n\na,b"))
    binary = bytes(range(256)) + b"\x1b[2J"
    (home / "in").write_bytes(binary)
    echo = (*call, "echo", "-d", "@in", "--id", "binary")
    trade.refused("IO", BUYER, *echo, "-o", "missing/out")
    trade.run(BUYER, *echo, "-o", "out")
    again = trade.answer(BUYER, *echo)
    expect(f"an id gives the same bytes again: {again}", again["replayed"] and not again["charged"]
           and base64.b64decode(again["body_base64"]) == binary == (home / "out").read_bytes())
    outer, inner = pty.openpty()
    subprocess.run([trade.program, *echo, "--as", BUYER], cwd=home, stdout=inner, check=True, timeout=60)
    expect("a terminal gets no escape", b"\x1b" not in os.read(outer, 65_536))
    os.close(inner)
    os.close(outer)
    trade.refused("CALL_ID_USED", BUYER, *call, "rain", "--id", "binary")
    trade.refused("BAD_REQUEST", BUYER, *call, "rain", "-H", "Cookie: a")
    trade.refused("BAD_REQUEST", BUYER, *call, "rain", "-H", "Accept: a\r\nX: b")
    trade.refused("METHOD_NOT_ALLOWED", BUYER, *call, "rain", "-d", "a")
    expect("a failure is free", "costs nothing" in trade.refused("CALL_FAILED", BUYER, *call, "trouble?status=500"))
    expect("so is a refusal", not trade.answer(BUYER, *call, "trouble?status=404")["charged"])
    trade.refused("CALL_REFUSED", BUYER, *call, "trouble?status=404", "-f")
    return 2


def through_proxy(proxy: Proxy, weather: WeatherService) -> int:
    """Returns the calls that it was charged."""
    seen = len(weather.requests)
    for header in ("Origin: http://example.org", "Host: example.org", "Sec-Fetch-Site: none", "Referer: http://example.org/"):
        expect(f"a web page is refused: {header}", proxy.refusal("rain", "-H", header) == (403, "FORBIDDEN"))
    expect("so is another user", os.geteuid() != 0 or proxy.curl("rain", user=NOBODY)[0] == 403)
    expect("and an unknown route", proxy.refusal("../readyz", "--path-as-is") == (404, "CALL_ROUTE_UNKNOWN"))
    expect("none of them reached the service", len(weather.requests) == seen)
    expect("a failure is free", proxy.refusal("trouble?cut=1") == (502, "CALL_FAILED"))
    expect("curl posts", proxy.curl("echo", "-d", "days=3") == (200, "days=3"))
    with concurrent.futures.ThreadPoolExecutor(20) as pool:
        same = set(pool.map(lambda _: proxy.curl("rain", "-H", "Idempotency-Key: monday"), range(4)))
        expect(f"one key, one answer: {same}", len(same) == 1 and same.pop()[0] == 200)
        answers = [one for part in pool.map(proxy.ask, [5] * 20) for one in part]
    expect("more connections than the window all get answers of their own",
           len(set(answers)) == 100 and all(status == 200 for status, _ in answers))
    return 102


def whole_calls(bin_dir: str) -> None:
    """From nothing to answers at a fifth of a fen each, by command and by curl; the rest of the deposit comes back."""
    with weather_on_sale(bin_dir, "--call-price", "0.002:CNY", "--window", "10") as (trade, weather, sale):
        listing, before = sale["listing"], trade.balance(BUYER)
        first_call(trade, weather, listing)
        calls = 1 + curl_options(trade, listing) + through_proxy(Proxy(trade, listing), weather)
        wait_for("the table shows the claims", lambda: f"{calls} / 500" in trade.run(BUYER, "meters").stdout)
        [closed] = meters(trade, "close", listing)
        expect(f"{calls} calls cost 21 fen: {closed}", (closed["claimed"], closed["refund"]["amount"]) == (str(calls), "79"))
        expect("the money has moved", close_and_count(trade, before) == 21)
        secrets = (trade.home(BUYER) / "calls").glob("*/*/*")
        expect("the books are private", all(path.stat().st_mode & 0o077 == 0 for path in secrets))


def spending_limit(trade: Trade, listing: str) -> None:
    """Two proxies and several commands start at once, and share one limit."""
    limit = ("--limit", "0.30:CNY")
    with concurrent.futures.ThreadPoolExecutor(12) as pool:
        commands = [pool.submit(trade.run, BUYER, "call", listing, "rain", *limit, code=None) for _ in range(4)]
        proxies = [Proxy(trade, listing, *limit) for _ in range(2)]
        statuses = [status for part in pool.map(lambda proxy: proxy.ask(6), proxies * 4) for status, _ in part]
    answered = statuses.count(200) + sum(command.result().returncode == 0 for command in commands)
    expect(f"30 fen buy 30 calls, not {answered}: {statuses}", answered == 30 and set(statuses) == {200, 402})
    expect("it says how to go on", "--limit" in trade.refused("CALL_LIMIT_REACHED", BUYER, "call", listing, "rain"))
    trade.run(BUYER, "call", listing, "rain", "--limit", "0.40:CNY")
    last = trade.answer(BUYER, "call", listing, "rain", "--limit", "0.32:CNY", "--id", "last")
    expect("a lower limit holds for a running proxy", proxies[0].refusal("rain") == (402, "CALL_LIMIT_REACHED"))
    meters(trade, "close")
    expect("a retry needs neither money nor an open meter",
           proxies[1].curl("rain", "-H", "Idempotency-Key: last") == (200, last["body"]))


def counted_package(trade: Trade, listing: str) -> None:
    call = ("call", listing, "rain")
    trade.refused("CALL_LIMIT_REACHED", BUYER, *call, "--limit", "4.99:CNY")
    expect("the terms count the calls", "CNY 5.00 for 3 calls" in trade.run(BUYER, *call, "--limit", "5.00:CNY").stderr)
    meters(trade, "close")
    trade.refused("CALL_FAILED", BUYER, "call", listing, "trouble?status=500")
    trade.run(BUYER, *call)
    trade.run(BUYER, *call)
    expect("it names the next step", "--reference" in trade.refused("USE_COUNT_EXCEEDED", BUYER, *call))
    trade.refused("CALL_LIMIT_REACHED", BUYER, *call, "--reference", "second")
    trade.run(BUYER, *call, "--reference", "second", "--limit", "10.00:CNY")


def call_limits(bin_dir: str) -> None:
    """Neither the spending limit nor a package's count is ever exceeded."""
    with weather_on_sale(bin_dir, "--call-price", "0.01:CNY", "--window", "4") as (trade, weather, sale):
        before = trade.balance(BUYER)
        spending_limit(trade, sale["listing"])
        expect("32 calls are paid", close_and_count(trade, before) == 32)
        counted_package(trade, sell_api(trade, weather, "--price", "5.00:CNY", "--uses", "3", name="package")["listing"])
        expect("and two packages, whose last two calls are unused", close_and_count(trade, before, in_escrow=334) == 1_032)


def calls_until(proxy: Proxy, *codes: str) -> int:
    """Calls until one of these refusals comes, and returns the answers before it."""
    answers: list[tuple[int, bytes]] = []

    def is_refused() -> bool:
        answers.extend(proxy.ask(1))
        return answers[-1][0] != 200

    wait_for(f"{codes} stops the calls", is_refused)
    expect(f"{codes}: {answers[-1]}", answers[-1][0] == 403 and json.loads(answers[-1][1])["code"] in codes)
    return len(answers) - 1


def calls_stopped(bin_dir: str) -> None:
    """Revocation, freeze and expiry stop the calls. Those before are paid, and the rest of each deposit comes back."""
    price, limit = ("--call-price", "0.01:CNY"), ("--limit", "100.00:CNY")
    with weather_on_sale(bin_dir, *price) as (trade, weather, sale):
        before = trade.balance(BUYER)
        brief = sell_api(trade, weather, *price, "--term", "3s", name="brief")
        calls = calls_until(Proxy(trade, brief["listing"], *limit), "GRANT_EXPIRED", "ACCESS_ENDED")
        meters(trade, "close")
        expect("an ended licence is not bought again unasked",
               "--reference" in trade.refused("GRANT_EXPIRED", BUYER, "call", brief["listing"], "rain"))

        proxy = Proxy(trade, sale["listing"], *limit)
        expect("it runs", proxy.curl("rain")[0] == 200)
        trade.run("informatisation-authority", "right", "revoke", "--grant", meters(trade)[0]["grant"], "--reason", "ended")
        calls += 1 + calls_until(proxy, "GRANT_REVOKED")
        expect("it names the refund", "meters close" in trade.refused("GRANT_REVOKED", BUYER, "call", sale["listing"], "rain"))
        trade.run(BUYER, "call", sale["listing"], "rain", "--reference", "second")
        expect("the proxy goes on under the new licence", proxy.curl("rain")[0] == 200)

        trade.run("secrecy-authority", "govern", "freeze", "--subject", f"asset/{sale['asset']}", "--reason", "a leak",
                  "--evidence", EVIDENCE, "--until", "+30m")
        calls += 2 + calls_until(proxy, "SUBJECT_FROZEN")
        expect(f"exactly {calls} calls are paid", close_and_count(trade, before) == calls)


CASES = [whole_calls, call_limits, calls_stopped]

"""Paid calls at `sanquan serve`: what is charged, what reaches the seller's service, and what stops calls."""

import concurrent.futures
import contextlib
import json
import pathlib
import shutil

from call_fixture import SECRET, WeatherService, sell_api
from guarantees.play import digest
from mock_seller import make_certificate
from network import LONG, expect, wait_for
from raw_caller import Licence, Meter, send
from serving import Service
from trade_fixture import BUYER, SELLER, Json, Trade


def api_file(trade: Trade, sale: Json) -> pathlib.Path:
    return trade.home(SELLER) / "serve" / trade.id_of(SELLER) / "apis" / f"{sale['asset']}.toml"


def await_claim(service: Service, meter: Meter, calls: int, closed: bool = False) -> None:
    wait_for(lambda: f"{calls} calls are claimed: {service.log('claim')} {service.log('warning')}",
             lambda: (meter.id, calls, closed) in [(line["meter"], line["calls"], line["closed"]) for line in service.log("claim")])


def sell_refuses_mistakes(trade: Trade, weather: WeatherService) -> None:
    loose = trade.home(SELLER) / "loose.txt"
    loose.write_text("Authorization: everybody can read this\n")
    loose.chmod(0o644)
    api = ("sell", "--api", "slip", "--sector", "Tourism", "--term", "90d")
    url, route, price = ("--url", weather.url), ("--route", "GET /v1/rain"), ("--call-price", "0.002:CNY")
    for code, flags in (("BAD_REQUEST", (*url, *route)), ("BAD_REQUEST", (*url, *price)),
                        ("BAD_AMOUNT", (*url, *route, "--call-price", "2:CNY")),
                        ("BAD_API", ("--url", "ftp://127.0.0.1", *route, *price)),
                        ("BAD_API", (*url, "--route", "DELETE /v1/rain", *price)),
                        ("BAD_API", (*url, *route, *price, "--header-file", loose.name))):
        trade.refused(code, SELLER, *api, *flags)
    preview = trade.run(SELLER, *api, *price, "--operator", "platform-company", "--dry-run").stderr
    expect(f"an owner is told that its price binds the operator: {preview}", "minimum price  CNY 0.002 a call" in preview)


def only_the_route_is_reached(meter: Meter, weather: WeatherService) -> None:
    for route in ("private", "rain/../private", "../../../v1/private", "rain%2f..%2fprivate", "/127.0.0.1/rain", "rain/", "RAIN"):
        meter.gets(404, "CALL_ROUTE_UNKNOWN", route)
    meter.gets(400, "BAD_REQUEST", "rain?a#b")
    meter.gets(405, "METHOD_NOT_ALLOWED", "rain", body=b"")
    meter.gets(403, "METER_UNKNOWN", "rain", headers={"Authorization": f"Sanquan-Call pass={meter.signature}, total=1, signature=00"})
    for total, code in ((meter.total + 1, "METER_SIGNATURE"), (10**6, "METER_TOTAL")):
        authorization = f"Sanquan-Call pass={meter.secret}, total={total}, signature={meter.signature}"
        meter.gets(403, code, "rain", headers={"Authorization": authorization})
    expect("a large body is refused", meter.call("echo", body=b"", headers={"Content-Length": str(1 << 20)}).status == 413)
    expect(f"none of these reached the service: {weather.requests}", not weather.requests)

    own = {"Host": "localhost", "Cookie": "a=b", "X-HTTP-Method-Override": "DELETE", "X-Sanquan-Buyer": "X-OTHER",
           "Content-Type": "text/csv"}
    answer = meter.gets(200, "charged", "echo?to=/../private", body=bytes(range(256)) * 400, headers=own)
    [seen] = weather.requests
    expect(f"the service sees the route, the secret and the buyer: {seen.target} {seen.headers}",
           seen.target == "/v1/echo?to=/../private" and seen.headers == {
               "Host": weather.url.removeprefix("http://"), "Accept-Encoding": "identity", "Authorization": SECRET,
               "Idempotency-Key": seen.headers["Idempotency-Key"], "X-Sanquan-Buyer": meter.trade.id_of(BUYER),
               "Content-Type": "text/csv", "Content-Length": "102400"})
    expect("the buyer sees only body and type",
           answer.body == seen.body and answer.headers["Content-Type"] == "text/csv" and "Set-Cookie" not in answer.headers)


def failures_cost_nothing(meter: Meter, weather: WeatherService) -> None:
    for wish in ("status=500", "status=302", "status=401", "cut=1", "unsized=1", f"bytes={(4 << 20) + 1}"):
        meter.gets(502, "CALL_FAILED", f"trouble?{wish}", "failing")
    expect("no redirect is followed", not any("/v1/private" in seen.target for seen in weather.requests))
    expect("a 404 is the buyer's to read", meter.gets(404, "free", "trouble?status=404").headers["X-Sanquan-Answered"] == "1")
    for wish, body in (("chunked=1", b"rain"), ("bytes=0", b"")):
        expect(f"{wish} is understood", meter.gets(200, "charged", f"trouble?{wish}").body == body)
    expect("the total is used up", json.loads(meter.gets(402, "CALL_TOTAL_NEEDED", "rain").body)["answered"] == "3")


def retries_pay_once(meter: Meter, weather: WeatherService, service: Service) -> None:
    meter.allow(7)
    meter.gets(200, "charged", "trouble?hang-up=1")
    first = meter.gets(200, "charged", "echo", "first", b"after a hang-up")
    meter.gets(409, "CALL_ID_USED", "echo", "first", b"another request")
    meter.gets(410, "CALL_ANSWER_GONE", "rain", headers={"X-Sanquan-Retry": "999999999"})
    before = len(weather.requests)
    with concurrent.futures.ThreadPoolExecutor(3) as pool:
        twins = [pool.submit(meter.call, "trouble?hold=1", "twins") for _ in range(3)]
        wait_for("one of them runs", lambda: len(weather.requests) > before)
        weather.release.set()
        answers = [twin.result() for twin in twins]
        expect("calls with one id run once", sorted(answer.outcome for answer in answers) == ["charged", "repeated", "repeated"]
               and len({answer.body for answer in answers}) == 1 and len(weather.requests) == before + 1)

        weather.release.clear()
        cut = pool.submit(meter.call, "trouble?hold=1", "cut")
        wait_for("it runs", lambda: len(weather.requests) > before + 1)
        service.kill()
        expect("the kill cuts it", cut.exception() is not None)
    weather.release.set()
    service.start({"http_proxy": weather.url, "ALL_PROXY": weather.url})
    expect("an answer outlives a kill", meter.gets(200, "repeated", "echo", "first", b"after a hang-up").body == first.body)
    again = meter.gets(200, "charged", "trouble?hold=1", "cut", headers={"X-Sanquan-Retry": "500"})
    expect("the cut call is charged once, uses no proxy, and keeps its key",
           again.headers["X-Sanquan-Answered"] == "7" and weather.requests[-1] == weather.requests[-2])


def stops(meter: Meter, code: str) -> None:
    """The stored answer is the probe, because asking for it costs nothing."""
    wait_for(f"calls stop with {code}", lambda: meter.call("rain", "probe").outcome == code)
    meter.gets(403, code, "rain")


def serve_calls(bin_dir: str) -> None:
    """Each answered call is paid once, also across kill -9; failures are free; only the fixed routes are reached."""
    with Trade(bin_dir) as trade, WeatherService() as weather:
        sell_refuses_mistakes(trade, weather)
        sale = sell_api(trade, weather, "--call-price", "0.004:CNY", "--window", "4")
        expect("a repeated sell signs nothing", trade.answer(SELLER, "sell", "--api", "weather")["signed"] == [])
        service = trade.serve("--claim-every", "1h")
        licence = Licence(trade, service, sale)
        listed = api_file(trade, sale)
        hidden = listed.rename(listed.with_suffix(".off"))
        expect("an unlisted API is not delivered", licence.ask_delivery().outcome == "API_NOT_SERVED")
        hidden.rename(listed)
        grant, money = licence.settle(), trade.balance(BUYER)

        meter = Meter(licence, 100, "--deposit", "40:CNY")
        meter.allow(3)
        only_the_route_is_reached(meter, weather)
        failures_cost_nothing(meter, weather)
        retries_pay_once(meter, weather, service)
        expect("it claims when it stops", service.stop() == 0 and meter.record()["claimed"] == "7")

        service.start()
        meter.allow(11)
        probe = meter.gets(200, "charged", "rain", "probe")
        service.kill()
        trade.run(BUYER, "right", "close-meter", "--meter", meter.id)
        service.start()
        await_claim(service, meter, 8, closed=True)
        expect("eight calls cost 3.2 fen, rounded up", (trade.balance(SELLER), money - trade.balance(BUYER)) == (4, 4))
        meter.gets(403, "METER_CLOSED", "rain")
        expect("a closed meter still repeats", meter.gets(200, "repeated", "rain", "probe").body == probe.body)

        second = Meter(licence, 5, "--deposit", "2:CNY")
        second.allow(1)
        expect("so does the next one", second.gets(200, "repeated", "rain", "probe").headers["X-Sanquan-Meter"] == meter.id)
        trade.run("informatisation-authority", "right", "revoke", "--grant", grant, "--reason", "ended")
        stops(second, "GRANT_REVOKED")
        stops(meter, "GRANT_REVOKED")
        told = service.output() + send(service, "GET", "/metrics", {}).body.decode()
        expect(f"the claim is counted: {told[-2000:]}", "sanquan_serve_claimed_calls_total 1\n" in told)
        expect("no secret is told", not any(secret in told for secret in (SECRET, meter.secret, weather.url)))


def tls_and_timeout(trade: Trade, service: Service, stack: contextlib.ExitStack) -> None:
    certificate, key, _ = make_certificate(trade.network.directory / "origin")
    weather = stack.enter_context(WeatherService((certificate, key)))
    sale = sell_api(trade, weather, "--call-price", "1.00:CNY", name="secure")
    licence = Licence(trade, service, sale)
    licence.settle()
    meter = Meter(licence, 10, "--deposit", "10.00:CNY")
    meter.allow(10)
    meter.gets(502, "CALL_FAILED", "rain")
    expect("an unknown certificate gets no secret", not weather.requests)
    trade.run(SELLER, "sell", "--api", "secure", "--ca-file", certificate)
    listed = api_file(trade, sale)
    listed.write_text('timeout = "1s"\n' + listed.read_text())
    wait_for("the new authority counts", lambda: meter.call("rain", "probe").status == 200)
    expect("time is bounded", b"in time" in meter.gets(502, "CALL_FAILED", "trouble?hold=1").body)
    listed.write_text(listed.read_text().replace("localhost", "127.0.0.1"))
    wait_for("another name is refused", lambda: meter.call("trouble?status=404").outcome == "CALL_FAILED")

    brief = Meter(licence, 10, "--deposit", "10.00:CNY", until="+3s")
    brief.allow(1)
    await_claim(service, brief, 0, closed=True)
    brief.gets(403, "METER_CLOSED", "rain")
    trade.run("secrecy-authority", "govern", "freeze", "--subject", f"asset/{sale['asset']}", "--reason", "a leak",
              "--evidence", digest("report"), "--until", "+30m")
    stops(meter, "SUBJECT_FROZEN")


def serve_call_package(bin_dir: str) -> None:
    """A server with only a delivery key counts a package, claims by count and by time, and closes a used-up meter."""
    with Trade(bin_dir) as trade, WeatherService() as weather, contextlib.ExitStack() as stack:
        sale = sell_api(trade, weather, "--price", "5.00:CNY", "--uses", "6", "--window", "1")
        service = trade.serve("--claim-every", "1s", "--claim-calls", "2")
        if LONG:
            tls_and_timeout(trade, service, stack)
        service.stop()
        server = trade.network.directory / "server"
        trade.run(SELLER, "serve", "prepare", server)
        shutil.rmtree(api_file(trade, sale).parent)
        service = stack.enter_context(Service(trade.program, server, SELLER, "--claim-every", "1s", "--claim-calls", "2"))
        expect("the API is on offer", send(service, "GET", f"/readyz?asset={sale['asset']}", {}).status == 200)
        licence = Licence(trade, service, sale, "--price", "5.00:CNY")
        licence.settle()
        meter = Meter(licence, 6)
        for total in range(1, 7):
            meter.allow(total)
            meter.gets(200, "charged", "rain", f"call-{total}")
            if total in (2, 3):
                await_claim(service, meter, total)
        await_claim(service, meter, 6, closed=True)
        wait_for("the meter is closed", lambda: meter.call("rain").outcome == "METER_CLOSED")
        meter.gets(200, "repeated", "rain", "call-6")


CASES = [serve_calls, serve_call_package]

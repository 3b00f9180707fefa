"""Paid calls: a company sells a route of its own HTTP service, and a member pays for exactly the answers that it gets."""

import contextlib
import http.client
import json
import urllib.parse
from typing import Any

from . import amounts, cast, datasets, services
from .forecast_service import BROKEN_STATION
from .licences import DEADLINE_SECONDS, Licences
from .progress import Step
from .yunnan_names import PLACES

Json = dict[str, Any]

API = "rain-forecast"
CALL_PRICE = "0.002"  # in yuan
CALLS_PER_FEN = 5
CALLS = 250
LIMIT = 2_00  # in fen
TERMS = (
    "--route", "GET /v1/forecast Rain tomorrow, by place", "--call-price", f"{CALL_PRICE}:CNY", "--term", "365d",
    "--sector", "Agriculture", "--title", "Rain forecasts for farms", "--title-zh", "农田降雨预报接口",
    "--description", "Tomorrow's rain for any place, by the call. Invented for the demo.",
    "--description-zh", "按次调用，查询各地次日降雨量。数据为演示而虚构。", "--public",
)  # fmt: skip


class Calls:
    def __init__(self, licences: Licences) -> None:
        self.licences = licences
        self.network = licences.network
        self.seller, self.buyer = licences.sellers[0], datasets.BUYERS[2]
        self.listing = ""

    def sell(self, *options: str) -> Json:
        return dict(self.network.json("sell", "--api", API, *options, "--as", self.seller.alias))

    def start_service(self, *terms: str) -> tuple[str, Json]:
        """Starts the seller's HTTP service on a free port, and tells `sell` where it is."""
        url = services.start_forecasts(self.network.directory)
        return url, self.sell("--url", url, *terms)

    def offer(self, step: Step) -> None:
        url, sale = self.start_service(*TERMS)
        step.note(f"{self.seller.name.en} runs an ordinary HTTP service at {url}. Its data stays there.")
        for office in (cast.SECRECY, cast.INFORMATISATION):
            self.licences.approve(office, [sale["asset"]], "--wait")
        self.listing = self.sell()["listing"]
        self.licences.approve(cast.EXCHANGE, [self.listing])
        step.note(f"sanquan sell --api    offers one of its routes at CNY {CALL_PRICE} a call, and the offices approve 按次计费")

    def call_command(self, place: str) -> list[str]:
        return ["call", self.listing, f"forecast?place={place}", "--as", self.buyer.alias]

    def call_singly(self, step: Step) -> None:
        """Makes one paid call, repeats it, and makes one that the service fails."""
        step.doing("taking the licence and opening a meter")
        words = [*self.call_command("Dali"), "--id", "first", "--limit", f"{LIMIT / 100:.2f}:CNY"]
        first = self.network.raw(*words).stdout
        self.network.tally.add(1, 1)
        step.note(f"sanquan call          {self.buyer.name.en} sets a limit of {amounts.shown('CNY', LIMIT)}, and asks about Dali:")
        step.note(f"  {first.strip()}")
        again = self.network.json(*words)
        if not again["replayed"] or again["body"] != first:
            raise AssertionError(f"the repeated call did not get the first answer: {again}")
        step.note("  The same call, sent again, gets the stored answer and pays nothing. 重试不重复计费")
        failed = self.network.json(*self.call_command(BROKEN_STATION), check=False)
        if failed.get("error", {}).get("code") != "CALL_FAILED":
            raise AssertionError(f"a broken station answered: {failed}")
        step.note(f"  The station in {BROKEN_STATION} is down. That call costs nothing: CALL_FAILED 调用失败不计费")

    def call_through_proxy(self, step: Step, count: int) -> None:
        step.doing("calling through the proxy")
        places = [place.en for place in PLACES if place.en != BROKEN_STATION]
        command = self.network.command(["proxy", self.listing, "--port", "0", "--json", "--as", self.buyer.alias])
        with self.network.listening(command) as proxy:
            address = urllib.parse.urlsplit(proxy["url"]).netloc
            with contextlib.closing(http.client.HTTPConnection(address, timeout=DEADLINE_SECONDS)) as connection:
                for number in range(count):
                    place = places[number % len(places)]
                    connection.request("GET", "/forecast?" + urllib.parse.urlencode({"place": place}))
                    answer = json.load(connection.getresponse())
                    if answer.get("place") != place:
                        raise AssertionError(f"the proxy answered a call about {place} with {answer}")
        step.note(f"sanquan proxy         a plain HTTP client makes {count} more calls through {proxy['url']} 本地代理")

    def play(self, step: Step, figures: Json) -> None:
        self.offer(step)
        tried = services.forecasts_given(self.network.directory)  # `sell` has tried the route, which nobody pays for
        before = self.licences.balances(self.buyer, self.seller)
        self.call_singly(step)
        self.call_through_proxy(step, CALLS - 1)
        step.doing("waiting for the seller's last claim")
        meter = self.network.json("meters", "close", self.listing, "--as", self.buyer.alias)
        cost, served = CALLS // CALLS_PER_FEN, services.forecasts_given(self.network.directory) - tried
        after = self.licences.balances(self.buyer, self.seller)
        if (served, int(meter["claimed"]), after) != (CALLS, CALLS, [before[0] - cost, before[1] + cost]):
            raise AssertionError(f"the service answered {served} calls, and the balances went from {before} to {after}: {meter}")
        step.note(f"sanquan meters close  the seller has {amounts.shown('CNY', cost)} for the {served} answers in its own log, "
                  f"and {amounts.shown('CNY', LIMIT - cost)} of the deposit comes back 结算并退回预存款")  # fmt: skip
        figures.update(calls_paid=served, calls_value=str(cost))

"""The market that the README's commands leave behind, for the examples and tests of both clients."""

import atexit
import functools
import re
from contextlib import ExitStack
from pathlib import Path

from call_fixture import ROUTES, SECRET, WeatherService
from rest_cases import LakeRequest
from trade_fixture import SELLER, TERMS, Trade

ROOT = Path(__file__).resolve().parents[2]
RAIN = b"Monday,12 mm\n"
SUBSCRIBER = "lake-port"  # the tests of series have a buyer of their own, because they count its licences


def examples(name, language):
    return "".join(re.findall(rf"^```{language}\n(.*?)^```$", (ROOT / name).read_text("utf-8"), re.MULTILINE | re.DOTALL))


class Practice(Trade):
    """One profile holds every key. "Daily rainfall" is on sale, and `service` delivers it."""

    def home(self, alias):
        return self.network.root

    def __enter__(self):
        super().__enter__()
        self.stack = ExitStack()
        try:
            self.stock()
            self.service = self.serve()
        except BaseException as error:
            self.__exit__(type(error), error, None)
            raise
        return self

    def __exit__(self, *failure):
        with self.stack:
            super().__exit__(*failure)

    def wares(self):
        """The words of each `sell`."""
        file = self.network.directory / "rain.csv"
        file.write_bytes(RAIN)
        return [(file, *TERMS, "--title", "Daily rainfall", "--sealed")]

    def stock(self):
        """Registers all wares first, so that their public notices run together."""
        wares = self.wares()
        assets = [self.answer(SELLER, "sell", *words)["asset"] for words in wares]
        for office in ("secrecy-authority", "sector-authority"):
            for asset in assets:
                self.run(office, "approve", asset, "--wait")
        self.sales = [self.answer(SELLER, "sell", *words) for words in wares]
        for sale in self.sales:
            self.run("data-exchange", "approve", sale["listing"])


class CallPractice(Practice):
    """`weather` is on sale too: `per_call` at a fifth of a fen with a window of ten, and as a `package` of three calls for five yuan.

    `beside_package` is a free listing of the package's asset, without calls. `lakes` is a package of a paged REST service.
    """

    def wares(self):
        self.weather, secret = self.stack.enter_context(WeatherService()), self.network.root / "secret.txt"
        secret.touch(mode=0o600)
        secret.write_text(f"Authorization: {SECRET}\n")
        api = "--sector", "Tourism", "--term", "90d", "--url", self.weather.url, *ROUTES, "--header-file", secret
        lakes = self.stack.enter_context(WeatherService())
        lakes.RequestHandlerClass = LakeRequest
        return [("--api", "weather", *api, "--call-price", "0.002:CNY", "--window", "10"),
                ("--api", "bundle", *api, "--price", "5.00:CNY", "--uses", "3"),
                ("--api", "lakes", "--sector", "Tourism", "--term", "90d", "--url", lakes.url,
                 "--route", "levels=GET /lakes/{lake}/levels", "--price", "1.00:CNY", "--uses", "10"), *super().wares()]

    def stock(self):
        super().stock()
        self.per_call, self.package, self.lakes = (sale["listing"] for sale in self.sales[:3])
        self.beside_package = self.offer(self.sales[1], free=True)


@functools.cache
def shared_market(bin_dir):
    """One market for all tests of files and calls in this process."""
    market = CallPractice(bin_dir).__enter__()
    atexit.register(market.__exit__, None, None, None)
    return market

"""The market that the README's commands leave behind, for the examples and tests of both clients."""

import re
from contextlib import ExitStack
from pathlib import Path

from call_fixture import WeatherService, sell_api
from trade_fixture import Trade

ROOT = Path(__file__).resolve().parents[2]
RAIN = b"Monday,12 mm\n"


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

    def stock(self):
        file = self.network.directory / "rain.csv"
        file.write_bytes(RAIN)
        self.sell(file, "--title", "Daily rainfall")


class CallPractice(Practice):
    """`weather` is on sale `per_call` at a fifth of a fen with a window of ten, and as a `package` of three calls for five yuan."""

    def stock(self):
        self.weather = self.stack.enter_context(WeatherService())
        self.per_call = sell_api(self, self.weather, "--call-price", "0.002:CNY", "--window", "10")["listing"]
        self.package = sell_api(self, self.weather, "--price", "5.00:CNY", "--uses", "3", name="bundle")["listing"]

"""The market that the README's commands leave behind, for the examples and tests of both clients."""

import re
from pathlib import Path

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
        try:
            file = self.network.directory / "rain.csv"
            file.write_bytes(RAIN)
            self.sell(file, "--title", "Daily rainfall")
            self.service = self.serve()
        except BaseException as error:
            self.__exit__(type(error), error, None)
            raise
        return self

"""A seller and a buyer that stop in the middle of their business. record.py plays this with the modules of 0985a185."""

import json
import shutil
import signal
from unittest import mock

from buy_cases import size_of, start_slowly
from call_fixture import WeatherService, sell_api
from fast_clock import fast_clock
from guarantees.play import later
from network import expect, pause, wait_for
from sealed_cases import SMALL, buying, copy_file, download_a_part, order_of, sell_sealed, set_parameters
from trade_fixture import BUYER, SELLER, Trade

RAIN = b"".join(b"%d,%d\n" % (day % 365, day * 7 % 5) for day in range(40_000))
CALLS = 3
HOUR_MS = 3_600_000
# By the machine's clock, every deadline is over before the test first runs. So the test cannot depend on the date unnoticed.
AGE_HOURS = 400 * 24
ROOT = "/recorded"  # stands for the temporary folder in every stored path


def leave_half_a_download(trade, listing):
    buyer = start_slowly(trade, "half.csv", "buy", listing)
    wait_for("a third has arrived", lambda: size_of(trade.home(BUYER) / "half.csv.part") > len(RAIN) // 3)
    buyer.kill()
    buyer.wait()


def leave_a_key_unreleased(trade, service, listing):
    """The buyer is held until the service has sent the whole copy, and the service until the buyer has confirmed it."""
    log = trade.network.directory / "buyer.log"
    buyer = trade.start(BUYER, *buying(listing, "confirmed.csv"), "--limit-rate", "16K", log=log)
    wait_for("the copy begins", lambda: size_of(copy_file(trade, "confirmed.csv")) > 100)
    pause(buyer)
    order = order_of(trade, "confirmed.csv")["order"]["id"]
    wait_for("the copy is sent", lambda: any(line.get("order") == order and line["status"] == 200 for line in service.log()))
    pause(service.process)
    buyer.send_signal(signal.SIGCONT)
    wait_for("the copy is confirmed", lambda: "Confirmed" in log.read_text())
    buyer.kill()
    buyer.wait()
    service.kill()
    return order


def save_folders(trade, folder, aliases=(SELLER, BUYER)):
    """Keeps the node and the named folders. All other keys stay behind."""
    [node] = trade.network.validators
    node.stop()
    shutil.copytree(node.folder, folder / "node", ignore=shutil.ignore_patterns("LOG", "LOG.old", "node.log", node.log_file.name))
    for alias in aliases:
        shutil.copytree(trade.home(alias), folder / alias)
    here = bytes(trade.network.directory)
    for file in folder.rglob("*"):
        if file.is_file() and here in (content := file.read_bytes()):
            expect(f"{file} is a text, so its paths can be replaced", file.suffix in (".toml", ".json"))
            file.write_bytes(content.replace(here, ROOT.encode()))


def open_trades(bin_dir, folder):
    with fast_clock(bin_dir, AGE_HOURS), Trade(bin_dir) as trade, WeatherService() as weather:
        with mock.patch("guarantees.play.later", lambda ms: str(int(later(ms)) - AGE_HOURS * HOUR_MS)):
            set_parameters(trade, {"order.release_ms": HOUR_MS})
        listings = sell_sealed(trade, {"rain.csv": RAIN, "wind.csv": SMALL}, salted="rain.csv")
        listings["calls"] = sell_api(trade, weather, "--call-price", "0.01:CNY")["listing"]
        service, balance = trade.serve("--claim-every", "1h"), trade.balance(BUYER)
        leave_half_a_download(trade, listings["rain.csv"])
        download_a_part(trade, listings["wind.csv"], "unconfirmed.csv")
        answers = {name: trade.run(BUYER, "call", listings["calls"], "rain", "--id", name, "--limit", "1.00:CNY").stdout
                   for name in (f"call-{number}" for number in range(CALLS))}
        confirmed = leave_a_key_unreleased(trade, service, listings["wind.csv"])
        expect("the seller has not been paid for anything", trade.balance(SELLER) == 0)
        time_ms = int(order_of(trade, "confirmed.csv")["stamp"]["time_ms"])
        save_folders(trade, folder)
    (folder / "expected.json").write_text(json.dumps({
        "root": ROOT, "time_ms": time_ms, "listings": listings, "balance": balance, "confirmed": confirmed, "answers": answers,
        "weather": weather.url, "tls_pin": service.tls_pin}, indent=1))

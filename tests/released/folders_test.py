#!/usr/bin/env python3
"""Goal: today's programs finish the business that a release left open in a seller's and a buyer's folders.

Method: unpack both folders with their node, set every clock to just after the recording, move to free ports, and go on.
Usage: tests/released/folders_test.py BIN_DIR
"""

import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "e2e"))

from call_fixture import WeatherService
from network import expect, wait_for
from ports import free_ports
from recorded_folders import resumed
from serving import Service

SELLER, BUYER = "lake-weather", "lake-ferry"
PRICE = 50_000  # fen; a call costs one


def finish(folders, sold, name, *options):
    """Repeats the command that was cut, and returns its order."""
    bought = folders.answer(BUYER, "buy", folders.recorded["listings"][sold], "-o", name, *options)
    expect(f"the recorded order is settled: {bought}", bought["status"] == "SETTLED" and not bought["ordered"])
    expect(f"{name} is the seller's file", (folders.root / BUYER / name).read_bytes() == (folders.root / SELLER / sold).read_bytes())
    left = {file.suffix for file in (folders.root / BUYER).glob(f"{name}.*")}
    expect(f"only voucher and salt lie beside {name}: {left}", left - {".salt"} == {".voucher"})
    return bought["order"]


def finish_calls(folders, weather):
    answers, call = folders.recorded["answers"], ("call", folders.recorded["listings"]["calls"], "rain")
    wait_for("the service claims the recorded calls unasked", lambda: folders.balance(SELLER) == len(answers))
    for name, answer in answers.items():
        expect(f"{name} gets its stored answer", folders.run(BUYER, *call, "--id", name) == answer and not weather.requests)
    meter = folders.answer(BUYER, "meters")["id"]
    expect("a new call uses the recorded meter and limit", folders.answer(BUYER, *call)["meter"] == meter)
    folders.run(BUYER, "meters", "close")


def finish_files(folders, service):
    wait_for("the service releases the confirmed key unasked",
             lambda: [line["order"] for line in service.log("released")] == [folders.recorded["confirmed"]])
    confirmed, unconfirmed = (finish(folders, "wind.csv", name, "--sealed", "--reference", name)
                              for name in ("confirmed.csv", "unconfirmed.csv"))
    half = finish(folders, "rain.csv", "half.csv")
    expect("the service stops in order", service.stop() == 0)
    sent = [(line["order"], line["status"]) for line in service.log() if line.get("order") and line["status"] < 300]
    expect(f"nothing is sent for {confirmed}, and only the rest for the others: {sent}", sent == [(unconfirmed, 206), (half, 206)])


def finish_all(folders, weather):
    sealed = folders.answer(BUYER, "trade", "show", folders.recorded["confirmed"])["sealed"]
    expect(f"the business is open: {sealed}", sealed["step"] == "CONFIRMED" and folders.balance(SELLER) == 0)
    with Service(folders.program, folders.root / SELLER, SELLER,
                 "--address", f"127.0.0.1:{free_ports(1)[0]}", "--claim-every", "200ms") as service:
        expect("the service keeps its key", service.tls_pin == folders.recorded["tls_pin"])
        finish_calls(folders, weather)
        finish_files(folders, service)
    owed = 3 * PRICE + len(folders.recorded["answers"]) + 1
    money = (folders.recorded["balance"] - folders.balance(BUYER), folders.balance(SELLER))
    expect(f"each file and each call is paid once: {money}", money == (owed, owed))
    for name, words in (("rain.csv", ["rain.csv"]), ("calls", ["--api", "weather"])):
        expect(f"`sell` finds its sale of {name}", folders.answer(SELLER, "sell", *words)["listing"] == folders.recorded["listings"][name])


def main():
    with WeatherService() as weather, resumed(Path(sys.argv[1]), "0985a185/folders/open_trades") as folders:
        folders.replace({folders.recorded["weather"]: weather.url})
        finish_all(folders, weather)


if __name__ == "__main__":
    main()

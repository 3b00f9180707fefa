#!/usr/bin/env python3
"""Goal: today's programs finish the business that a release left open in a seller's and a buyer's folders.

Method: unpack both folders with their node, set every clock to just after the recording, move to free ports, and go on.
Usage: tests/released/folders_test.py BIN_DIR
"""

import json
import os
import subprocess
import sys
import tarfile
import tempfile
import time
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "e2e"))

from call_fixture import WeatherService
from network import Node, expect, wait_for
from ports import free_ports
from serving import Service

ARCHIVE = Path(__file__).resolve().parent / "0985a185/folders/open_trades.tar.xz"
SELLER, BUYER = "lake-weather", "lake-ferry"
PRICE = 50_000  # fen; a call costs one
PAUSE_SECONDS = 60


class Folders:
    def __init__(self, programs, root):
        self.programs, self.root = programs, root
        with tarfile.open(ARCHIVE) as archive:
            archive.extractall(root)
        for path in (root, *root.rglob("*")):
            path.chmod(0o700 if path.is_dir() else 0o600)  # newer versions of tarfile drop the modes of folders
        self.recorded = json.loads((root / "expected.json").read_text())
        self.listings = self.recorded["listings"]

    def node(self):
        return Node(self.programs / "sanquan-node", self.root / "node")

    def move_here(self, weather):
        """Edits only what an operator edits after a move: the paths and addresses in the configuration."""
        config = self.node().config
        moves = {self.recorded["root"]: str(self.root), self.recorded["weather"]: weather.url,
                 config["genesis"]: f"../{SELLER}/genesis.bin"}
        places = [config[table]["listen"] for table in ("peer", "client") if table in config]
        ports = [port for port in free_ports(2 * len(places)) if f"127.0.0.1:{port}" not in places]
        moves |= {place: f"127.0.0.1:{ports.pop()}" for place in places}
        for file in self.root.rglob("*.toml"):
            text = file.read_text()
            for old, new in moves.items():
                text = text.replace(old, new)
            file.write_text(text)

    def run(self, alias, *words):
        done = subprocess.run([self.programs / "sanquan", *words, "--as", alias], cwd=self.root / alias, stdin=subprocess.DEVNULL,
                              capture_output=True, text=True, check=False, timeout=90)
        expect(f"{words} succeeds: {done.stdout}{done.stderr}", done.returncode == 0)
        return done.stdout

    def answer(self, alias, *words):
        return json.loads(self.run(alias, "--json", *words))

    def balance(self, alias):
        return int(self.answer(alias, "org", "balance", alias)["balances"].get("CNY", 0))

    def finish(self, sold, name, *options):
        """Repeats the command that was cut, and returns its order."""
        bought = self.answer(BUYER, "buy", self.listings[sold], "-o", name, *options)
        expect(f"the recorded order is settled: {bought}", bought["status"] == "SETTLED" and not bought["ordered"])
        expect(f"{name} is the seller's file", (self.root / BUYER / name).read_bytes() == (self.root / SELLER / sold).read_bytes())
        left = {file.suffix for file in (self.root / BUYER).glob(f"{name}.*")}
        expect(f"only voucher and salt lie beside {name}: {left}", left - {".salt"} == {".voucher"})
        return bought["order"]


def finish_calls(folders, weather):
    answers, call = folders.recorded["answers"], ("call", folders.listings["calls"], "rain")
    wait_for("the service claims the recorded calls unasked", lambda: folders.balance(SELLER) == len(answers))
    for name, answer in answers.items():
        expect(f"{name} gets its stored answer", folders.run(BUYER, *call, "--id", name) == answer and not weather.requests)
    meter = folders.answer(BUYER, "meters")["id"]
    expect("a new call uses the recorded meter and limit", folders.answer(BUYER, *call)["meter"] == meter)
    folders.run(BUYER, "meters", "close")


def finish_files(folders, service):
    wait_for("the service releases the confirmed key unasked",
             lambda: [line["order"] for line in service.log("released")] == [folders.recorded["confirmed"]])
    confirmed, unconfirmed = (folders.finish("wind.csv", name, "--sealed", "--reference", name)
                              for name in ("confirmed.csv", "unconfirmed.csv"))
    half = folders.finish("rain.csv", "half.csv")
    expect("the service stops in order", service.stop() == 0)
    sent = [(line["order"], line["status"]) for line in service.log() if line.get("order") and line["status"] < 300]
    expect(f"nothing is sent for {confirmed}, and only the rest for the others: {sent}", sent == [(unconfirmed, 206), (half, 206)])


def finish_all(folders, weather):
    sealed = folders.answer(BUYER, "trade", "show", folders.recorded["confirmed"])["sealed"]
    expect(f"the business is open: {sealed}", sealed["step"] == "CONFIRMED" and folders.balance(SELLER) == 0)
    with Service(folders.programs / "sanquan", folders.root / SELLER, SELLER,
                 "--address", f"127.0.0.1:{free_ports(1)[0]}", "--claim-every", "200ms") as service:
        expect("the service keeps its key", service.tls_pin == folders.recorded["tls_pin"])
        finish_calls(folders, weather)
        finish_files(folders, service)
    owed = 3 * PRICE + len(folders.recorded["answers"]) + 1
    money = (folders.recorded["balance"] - folders.balance(BUYER), folders.balance(SELLER))
    expect(f"each file and each call is paid once: {money}", money == (owed, owed))
    for name, words in (("rain.csv", ["rain.csv"]), ("calls", ["--api", "weather"])):
        expect(f"`sell` finds its sale of {name}", folders.answer(SELLER, "sell", *words)["listing"] == folders.listings[name])


def main():
    programs = Path(sys.argv[1]).resolve()
    with tempfile.TemporaryDirectory(prefix="sanquan-folders-") as root, WeatherService() as weather:
        folders = Folders(programs, Path(root))
        folders.move_here(weather)
        os.environ.pop("SANQUAN_PROFILE", None)
        os.environ.update(LD_PRELOAD=str((programs / "libskewed_clock.so").resolve(strict=True)),
                          SKEW_SECONDS=str(folders.recorded["time_ms"] // 1000 + PAUSE_SECONDS - int(time.time())))
        node = folders.node()
        node.start()
        try:
            wait_for(lambda: f"the node answers\n{node.log()}", node.status)
            finish_all(folders, weather)
        finally:
            node.kill()
        code, output = node.verify_data()
        expect(f"every invariant holds: {output}", code == 0)


if __name__ == "__main__":
    main()

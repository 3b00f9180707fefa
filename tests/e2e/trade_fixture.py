"""A strict network with the policy, a seller and a buyer. Each organisation has a folder that holds only its own key."""

from __future__ import annotations

import json
import pathlib
import shutil
import subprocess
import tomllib
from types import TracebackType
from typing import Any

from network import Network, expect
from serving import Service

SELLER = "lake-weather"
BUYER = "lake-ferry"
PRICE = 50_000  # fen
TERMS = ("--sector", "Tourism", "--price", "500.00:CNY", "--term", "90d")

Json = dict[str, Any]
Word = str | pathlib.Path


class Trade:
    """Commands run in the folder of the organisation that they name, with `--as` added."""

    def __init__(self, bin_dir: Word, validators: int = 1, strict: bool = True, suite: str = "", plan: Word = "", *,
                 rules: int = 0, kind: str = "demo") -> None:
        flags = (*(("--strict", "--policy", "yunnan") if strict else ()), *(("--suite", suite) if suite else ()),
                 *(("--rules", str(rules)) if rules else ()))
        self.network = Network(pathlib.Path(bin_dir).resolve(), validators, kind, flags=("--plan", str(plan)) if plan else flags)
        self.program = self.network.bin_dir / "sanquan"
        self.services: list[Service] = []
        self.children: list[subprocess.Popen[bytes]] = []
        self._profile = tomllib.loads((self.network.root / "client.toml").read_text())
        self._references = 0

    def __enter__(self) -> Trade:
        try:
            self.network.start()
            self.join(SELLER)
            self.join(BUYER, deposit="1,000,000.00:CNY")
        except BaseException:
            self.network.close()
            raise
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None) -> None:
        for child in self.children:
            child.kill()
            child.wait()
        for service in self.services:
            service.__exit__(kind, error, trace)
        self.network.__exit__(kind, error, trace)

    def home(self, alias: str) -> pathlib.Path:
        home = self.network.directory / alias
        if not home.exists():
            files = ["client.toml", self._profile["genesis"]]
            for known in self._profile["organisations"]:
                if known["alias"] == alias:
                    files += [self._profile["passphrase_file"], f"{self._profile['keys_dir']}/{known['id']}.pem"]
            for name in files:
                (home / name).parent.mkdir(mode=0o700, parents=True, exist_ok=True)
                shutil.copy(self.network.root / name, home / name)
        return home

    def run(self, alias: str, *words: Word, code: int | None = 0, stdin: str = "") -> subprocess.CompletedProcess[str]:
        signer = [] if "join" in words else ["--as", alias]
        done = subprocess.run([self.program, *words, *signer], cwd=self.home(alias), input=stdin, text=True,
                              capture_output=True, check=False, timeout=300)
        expect(f"{alias}: {words} exits with {code}, not {done.returncode}\n{done.stdout}{done.stderr}",
               code in (None, done.returncode))
        return done

    def start(self, alias: str, *words: Word, log: pathlib.Path) -> subprocess.Popen[bytes]:
        with log.open("wb") as stream:
            self.children.append(subprocess.Popen([self.program, *words, "--as", alias], cwd=self.home(alias),
                                                  stdin=subprocess.DEVNULL, stdout=stream, stderr=stream))
        return self.children[-1]

    def answer(self, alias: str, *words: Word) -> Json:
        answer: Json = json.loads(self.run(alias, "--json", *words).stdout)
        return answer

    def subject(self, alias: str, *words: Word) -> str:
        """The id that an operation made."""
        return str(self.answer(alias, *words)["receipt"]["results"][0]["subject"])

    def refused(self, code: str, alias: str, *words: Word) -> str:
        """The detail of the error, which must have this code."""
        done = self.run(alias, "--json", *words, code=None)
        error = json.loads(done.stdout).get("error", {})
        expect(f"{words} fails with {code}: {done.stdout}", done.returncode != 0 and error.get("code") == code)
        return str(error["detail"])

    def reference(self) -> str:
        self._references += 1
        return f"test-{self._references}"

    def id_of(self, alias: str) -> str:
        known = tomllib.loads((self.home(alias) / "client.toml").read_text())["organisations"]
        return next(str(one["id"]) for one in known if one["alias"] == alias)

    def join(self, alias: str, deposit: str = "", kind: str = "") -> None:
        self.run(alias, "join", alias, *(("--kind", kind) if kind else ()))
        for office in ("informatisation-authority", "data-exchange"):
            self.run(office, "approve", self.home(alias) / f"{alias}.application.json")
        if deposit:
            self.run("settlement-bank", "org", "issue-money", "--to", self.id_of(alias), "--money", deposit,
                     "--reference", self.reference())

    def sell(self, file: Word, *flags: str) -> Json:
        """Takes a file to an open listing; the last answer of `sell`, with `asset` and `listing`."""
        asset = self.answer(SELLER, "sell", file, *TERMS, *flags)["asset"]
        for office in ("secrecy-authority", "sector-authority"):
            self.run(office, "approve", asset, "--wait")
        sale = self.answer(SELLER, "sell", file, *TERMS, *flags)
        self.run("data-exchange", "approve", sale["listing"])
        return sale

    def offer(self, sale: Json, *flags: str, term: str = "90d", free: bool = False) -> str:
        """Opens another listing of an asset that is on sale."""
        terms = self.answer(SELLER, "market", "show", sale["listing"])["listing"]["terms"]
        price = ["--mode", "AUTHORISE_MODE"] if free else [
            "--mode", "TRADE_MODE", "--price", "500.00:CNY", "--split", f"OWNER:{SELLER}:10000"]
        listing = self.subject(SELLER, "market", "offer", "--reference", self.reference(), "--asset", terms["asset"],
                               "--grant", terms["grant"], "--action", "USE", "--licence-ms", term, "--until", "+30d",
                               "--exchange", "data-exchange", *price, *flags)
        self.run("data-exchange", "approve", listing)
        return listing

    def serve(self, *flags: str, alias: str = SELLER) -> Service:
        self.services.append(Service(self.program, self.home(alias), alias, *flags).__enter__())
        return self.services[-1]

    def balance(self, alias: str) -> int:
        return int(self.answer(alias, "org", "balance", alias)["balances"].get("CNY", 0))

    def order(self, order: str) -> Json:
        record: Json = self.answer(BUYER, "trade", "show", order)["order"]
        return record

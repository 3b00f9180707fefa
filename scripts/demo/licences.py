"""The market of licences: companies join and sell their files, the offices approve, and members buy and download them."""

import csv
import json
import subprocess
import time
from collections import Counter
from collections.abc import Iterable, Sequence
from pathlib import Path
from random import Random
from typing import Any

from . import amounts, cast, datasets, services
from .datasets import Company, Dataset
from .loads import Loads
from .network import Network, digest
from .progress import Step

Json = dict[str, Any]

FEE = 300  # the exchange's part of each price, in basis points
DEPOSIT = 40_000_00  # in fen
SAMPLE_LINES = 7  # the headings and two days
SLOW_LINE = 2_000_000  # bytes a second
DEADLINE_SECONDS = 60


class Licences:
    """Plays three chapters, in this order: `sell`, `buy` and `freeze`."""

    def __init__(self, network: Network, out: str, loads: Loads) -> None:
        random = Random(datasets.SEED)
        self.network = network
        self.folder = Path(out, "files")
        self.small = datasets.make_datasets(random)
        self.large = datasets.make_large_dataset(random)
        self.series = datasets.make_series()
        self.datasets = [*self.small, self.large]
        self.purchases = datasets.choose_purchases(random, self.small, loads.purchases_per_buyer)
        self.sampled = self.small[: loads.samples]
        self.sellers = list(datasets.SELLERS.values())
        self.ids: dict[Company, str] = {}
        self.offers: dict[str, Json] = {}  # what `sell` said of each file, by its name
        self.bought: list[tuple[Dataset, Json]] = []

    def approve(self, office: str, cases: Sequence[str], *options: str) -> None:
        self.network.report(f"waiting for the decisions of {office}")
        self.network.json("approve", *cases, *options, "--as", office, timeout=DEADLINE_SECONDS)

    def join(self) -> None:
        self.network.report("writing applications")
        applications = []
        for company in (*self.sellers, *datasets.BUYERS):
            (self.folder / company.alias).mkdir(parents=True)
            file = str(self.folder / company.alias / "application.json")
            joined = self.network.json("join", company.alias, "--name", company.name.en, "--name", company.name.zh, "-o", file)
            self.ids[company] = joined["organisation"]
            applications.append(file)
        for office in (cast.INFORMATISATION, cast.EXCHANGE):
            self.approve(office, applications)

    def write_files(self, seller: Company) -> None:
        """Writes the seller's files, and the table that describes them."""
        folder = self.folder / seller.alias
        with (folder / "offers.csv").open("w", newline="", encoding="utf-8") as file:
            table = csv.writer(file)
            table.writerow(("file", "title_zh", "title_en", "description_zh", "description_en", "sector", "price", "term"))
            for dataset in self.datasets:
                if dataset.seller == seller:
                    (folder / dataset.file).write_bytes(dataset.content)
                    price = f"{dataset.price // 100}.00:CNY"
                    table.writerow((dataset.file, *dataset.title, *dataset.description, dataset.sector, price, "365d"))

    def sell_series(self) -> Json:
        series = self.series
        file = self.folder / series.seller.alias / series.file
        file.write_bytes(series.content)
        return dict(self.network.json(
            "sell", str(file), "--updates", "daily", "--history", "all", "--title", series.title.en, "--title-zh", series.title.zh,
            "--description", series.description.en, "--description-zh", series.description.zh, "--sector", series.sector,
            "--price", f"{series.price // 100}.00:CNY", "--term", "90d", "--fee", str(FEE), "--public", "--promise-columns",
            "--as", series.seller.alias,
        ))  # fmt: skip

    def continue_selling(self) -> None:
        """Each seller signs the steps that it may sign now."""
        self.network.report("selling")

        def sell(seller: Company) -> list[Json]:
            table = str(self.folder / seller.alias / "offers.csv")
            sales = self.network.json("sell", "--table", table, "--fee", str(FEE), "--public", "--as", seller.alias)["sales"]
            return [*sales, self.sell_series()] if seller == self.series.seller else list(sales)

        for sales in self.network.for_each("selling", self.sellers, sell):
            self.offers |= {Path(sale["file"]).name: sale for sale in sales}

    def show_sample(self, dataset: Dataset) -> None:
        file = self.folder / dataset.seller.alias / dataset.file
        sample = file.with_suffix(".sample.csv")
        sample.write_bytes(b"".join(dataset.content.splitlines(keepends=True)[:SAMPLE_LINES]))
        self.network.json("sell", str(file), "--sample", str(sample), "--as", dataset.seller.alias)

    def sell(self, step: Step, figures: Json) -> None:
        self.join()
        step.note(f"sanquan join      {len(self.sellers)} sellers and {len(datasets.BUYERS)} buyers apply, and are admitted 入会")
        for seller in self.sellers:
            self.write_files(seller)
        self.continue_selling()
        step.note(f"sanquan sell      {len(self.offers)} invented files are registered; the ledger holds fingerprints and counts 登记")
        assets = [offer["asset"] for offer in self.offers.values()]
        for office in (cast.SECRECY, cast.INFORMATISATION):  # the latter leads the sectors of these files
            self.approve(office, assets, "--wait")
        step.note("sanquan approve   the secrecy authority reviews them, and their sectors' authority certifies them 审查与确权")
        self.continue_selling()
        step.note("sanquan sell      the same command continues, and offers a year's licence for each, or a subscription 挂牌")
        self.approve(cast.EXCHANGE, [offer["listing"] for offer in self.offers.values()])
        step.note("sanquan approve   the exchange opens the listings 审核")
        self.network.for_each("adding samples", self.sampled, self.show_sample)
        step.note(f"sanquan sell      the shop shows every visitor the offers, {len(self.sampled)} of them with a sample 公开挂牌与样例")
        step.doing("starting the sellers' services")
        ready = services.serve(self.network.sanquan, self.network.directory, [seller.alias for seller in self.sellers])
        step.note("sanquan serve     each seller delivers its own files, with a key that can do nothing else 交付服务")
        for seller in self.sellers:
            step.note(f"  {ready[seller.alias]['address']}  {ready[seller.alias]['files']:>2} files  {seller.name.en} {seller.name.zh}")
        figures["licence_listings"] = len(self.search())

    def search(self, *words: str) -> list[Json]:
        return [json.loads(line) for line in self.network.raw("market", "search", *words, "--all", "--json").stdout.splitlines()]

    def copy_of(self, buyer: Company, dataset: Dataset) -> Path:
        return self.folder / buyer.alias / dataset.file

    def buy_command(self, buyer: Company, dataset: Dataset) -> list[str]:
        return ["buy", self.offers[dataset.file]["listing"], "-o", str(self.copy_of(buyer, dataset)), "--as", buyer.alias]

    def buy_one(self, purchase: tuple[Company, Dataset]) -> Json:
        """Buys a licence, and compares what arrived with the seller's file."""
        buyer, dataset = purchase
        answer: Json = self.network.json(*self.buy_command(buyer, dataset))
        if answer["status"] != "SETTLED" or self.copy_of(buyer, dataset).read_bytes() != dataset.content:
            raise AssertionError(f"{buyer.alias} did not get {dataset.file}: {answer}")
        self.bought.append((dataset, answer))
        return answer

    def read_balances(self, holders: Iterable[str]) -> list[int]:
        answers = self.network.get_many([f"/v1/balances/{holder}" for holder in holders], cast.REGULATOR)
        return [int(answer["balances"].get("CNY", 0)) for answer in answers]

    def balances(self, *companies: Company) -> list[int]:
        return self.read_balances(self.ids[company] for company in companies)

    def count(self, figures: Json) -> None:
        """Checks that each seller and the exchange hold exactly their parts of the prices."""
        due: Counter[str] = Counter()
        for dataset, _ in self.bought:
            fee = dataset.price * FEE // 10_000
            due.update({cast.EXCHANGE: fee, self.ids[dataset.seller]: dataset.price - fee})
        held = dict(zip(due, self.read_balances(due), strict=True))
        if held != dict(due):
            raise AssertionError(f"the sellers and the exchange hold {held}, not {dict(due)}")
        figures.update(licences_bought=len(self.bought), licence_value=str(due.total()))

    def buy(self, step: Step, figures: Json) -> None:
        deposit = cast.money("CNY", DEPOSIT)
        self.network.accept(cast.BANK, [
            {"issue_money": {"to": self.ids[buyer], "money": deposit, "reference": f"deposit-{buyer.alias}"}} for buyer in datasets.BUYERS
        ])  # fmt: skip
        found = self.search("solar")
        if not found or found != self.search("光伏"):
            raise AssertionError(f"the search finds other listings in Chinese than these: {found}")
        step.note(f"sanquan market search solar (or 光伏) finds {len(found)} listings, such as:")
        for language in ("en", "zh"):
            step.note(f"  {found[0]['about']['title'][language]}  {found[0]['about']['description'][language]}")
        (buyer, dataset), *others = self.purchases
        step.doing("buying")
        words = self.buy_command(buyer, dataset)
        step.note(f"$ sanquan buy {words[1]} -o {dataset.file} --as {buyer.alias}")
        for line in self.network.raw(*words).stdout.splitlines():
            step.note("  " + line.replace(f"{self.folder / buyer.alias}/", ""))
        if self.buy_one((buyer, dataset))["ordered"]:
            raise AssertionError(f"{buyer.alias} ordered {dataset.file} twice")
        step.note("The same command, run again, pays nothing. 重复执行不会重复付款")
        self.network.for_each("buying", others, self.buy_one)
        self.network.tally.add(len(self.purchases), len(self.bought))
        self.count(figures)
        step.note(f"{len(self.bought)} licences were bought for {amounts.shown('CNY', figures['licence_value'])}. "
                  "Every copy equals its seller's file, byte for byte.")  # fmt: skip
        step.note(f"The sellers hold {100 - FEE // 100}% of the prices and the exchange {FEE // 100}%, to the fen. 收益分配")

    def next_purchase(self) -> tuple[str, str]:
        """A buyer, and a listing that it has not bought, for the reader to try."""
        buyer = datasets.BUYERS[1]
        dataset = next(one for one in self.small if "solar" in one.file and (buyer, one) not in self.purchases)
        return buyer.alias, self.offers[dataset.file]["listing"]

    def freeze_during_download(self, buyer: Company, part: Path, subject: str) -> Json:
        """Returns the error with which the purchase ended."""
        command = self.network.command([*self.buy_command(buyer, self.large), "--limit-rate", str(SLOW_LINE), "--json"])
        self.network.report("downloading over a slow line")
        with self.network.started(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.PIPE) as child:
            deadline = time.monotonic() + DEADLINE_SECONDS
            while not (part.exists() and part.stat().st_size) and child.poll() is None and time.monotonic() < deadline:
                time.sleep(services.POLL_SECONDS)
            reason = "a leak is being looked into"
            self.network.raw("govern", "freeze", "--subject", subject, "--reason", reason, "--evidence", digest(reason),
                             "--until", "+30m", "--as", cast.CYBER)  # fmt: skip
            out, errors = child.communicate(timeout=DEADLINE_SECONDS)
        error: Json = json.loads(out or "{}").get("error", {})
        if error.get("code") != "SUBJECT_FROZEN":
            raise AssertionError(f"the freeze did not stop the download: {out}{errors}")
        return error

    def freeze(self, step: Step, figures: Json) -> None:
        buyer, dataset = datasets.BUYERS[0], self.large
        part, subject = Path(f"{self.copy_of(buyer, dataset)}.part"), f"asset/{self.offers[dataset.file]['asset']}"
        step.note(f"{buyer.name.en} buys {dataset.title.en} {dataset.title.zh}, over a slow line.")
        error = self.freeze_during_download(buyer, part, subject)
        received = figures["frozen_download_bytes"] = part.stat().st_size
        step.note(f"The cyber-security authority freezes the asset. The download stops at {received:,} of {len(dataset.content):,} bytes.")
        step.note(f"  {error['code']}: {error['en']} {error['zh']}")
        again = self.network.raw(*self.buy_command(buyer, dataset), check=False)
        if again.returncode != 3 or part.stat().st_size != received:
            raise AssertionError(f"a frozen asset was served: {again}")
        step.note("A second attempt gets no byte, and the price stays in escrow. 冻结期间无法下载")
        self.network.raw("govern", "lift-freeze", "--subject", subject, "--reason", "there was no leak", "--as", cast.CYBER)
        step.doing("downloading the rest")
        self.buy_one((buyer, dataset))
        self.network.tally.add(1, 1)
        self.count(figures)
        step.note("The freeze is lifted. The same command fetches the rest, checks the fingerprint and pays once. 解冻后断点续传")

"""Sealed delivery: a seller sends wrong bytes, and the buyer's proof takes the price back. Then the seller delivers honestly."""

import contextlib
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from . import amounts, datasets
from .datasets import Dataset
from .licences import Licences
from .progress import Step

Json = dict[str, Any]

CHEATING_SELLER = Path(__file__).resolve().parents[2] / "tests/e2e/cheating_seller.py"


class SealedSale:
    def __init__(self, licences: Licences) -> None:
        self.licences = licences
        self.network = licences.network
        self.buyer = datasets.BUYERS[3]
        self.dataset: Dataset = next(one for one in reversed(licences.small) if (self.buyer, one) not in licences.purchases)
        self.seller = self.dataset.seller
        self.file = str(licences.folder / self.seller.alias / self.dataset.file)
        self.copy = licences.copy_of(self.buyer, self.dataset)

    @contextlib.contextmanager
    def cheating(self) -> Iterator[None]:
        """Meanwhile the ledger sends buyers to a service that changes one byte of the file."""
        honest = self.network.get(f"/v1/services/{self.licences.ids[self.seller]}", self.seller.alias)["service"]
        with self.network.listening([sys.executable, str(CHEATING_SELLER), "--sanquan", self.network.sanquan, "--cheat", "bytes",
                                     "--file", self.file, "--as", self.seller.alias, "--profile", self.network.directory]):  # fmt: skip
            yield
        self.network.raw("org", "publish-service", "--address", honest["address"], "--tls-key", honest["tls_key"],
                         "--as", self.seller.alias)  # fmt: skip

    def buy(self, reference: str) -> Json:
        words = self.licences.buy_command(self.buyer, self.dataset)
        return dict(self.network.json(*words, "--sealed", "--reference", reference, check=False))

    def catch_cheat(self, step: Step) -> None:
        before = self.licences.balances(self.buyer, self.seller)
        step.doing("buying from a cheat")
        step.note("The seller then swaps its service for one that changes a single byte of the file. 卖方作弊")
        with self.cheating():
            answer = self.buy("cheated")
        error = answer.get("error", {})
        if error.get("code") != "CHEAT_PROVEN" or self.copy.exists() or self.licences.balances(self.buyer, self.seller) != before:
            raise AssertionError(f"the cheat was not caught and refunded: {answer}")
        step.note(f"sanquan buy --sealed   {self.buyer.name.en} downloads the encrypted copy, gets the key, and finds the bad chunk:")
        step.note(f"  {error['code']}: {error['en']} {error['zh']}")
        step.note(f"  All {amounts.shown('CNY', self.dataset.price)} are back. No office, panel or seller had to agree. 合约自动退款")

    def play(self, step: Step, figures: Json) -> None:
        self.network.json("sell", self.file, "--sealed", "--as", self.seller.alias)
        step.note(f"sanquan sell --sealed  {self.seller.name.en} offers sealed delivery of {self.dataset.title.en} 密封交付")
        self.catch_cheat(step)
        step.doing("buying again")
        answer = self.buy("honest")
        if answer.get("status") != "SETTLED" or not answer["sealed"] or self.copy.read_bytes() != self.dataset.content:
            raise AssertionError(f"the honest sealed sale failed: {answer}")
        self.network.tally.add(1, 1)
        step.note("sanquan buy --sealed   with the honest service back, the key opens the right file, and the seller is paid 钱货两清")
        figures.update(sealed_settled=1, sealed_refunded=1, sealed_refund_value=str(self.dataset.price))

"""What can happen in a story of safeguard_table.py. The ledger and the host's disk decide, and the player only says what its user heard."""

import hashlib
import json
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import cli_player
from market import Auditor
from network import expect
from players import Player
from trade_fixture import BUYER, SELLER, Json

HOST = "data-exchange"
_START = datetime.now(UTC)
_USUAL = {"clock_ms": 0, "patience_ms": 30_000, "max_price": None, "anew": None, "as_text": True}
_TERMS = {"sector": "Tourism", "price": "300.00:CNY", "term": "30d", "host": HOST}
_BUYING = ("buy", "renew", "sync")


def day(offset: int) -> str:
    return (_START + timedelta(offset)).date().isoformat()


class Products:
    """One player's products, as the auditor reads them."""

    def __init__(self, auditor: Auditor, player: Player, name: str, host_folder: Path) -> None:
        self.auditor, self.trade, self.player, self.name, self.host_folder = auditor, auditor.trade, player, name, host_folder
        self.is_alone = player.environment["SANQUAN_PROGRAM"] == "none"
        self.folder: Path = self.trade.network.directory / name
        self.folder.mkdir()
        self._codes: dict[str, str] = {}

    def assets(self, product: str) -> list[Json]:
        found = self.auditor.get(f"/v1/assets?limit=100&owner={self.player.id}")["assets"]
        return [one for one in found if one["title"]["en"] == self.name + product]

    def code(self, product: str) -> str:
        if product not in self._codes:
            self._codes[product] = self.assets(product)[0]["code"]
        return self._codes[product]

    def editions(self, product: str) -> list[Json]:
        return list(self.auditor.get(f"/v1/assets/{self.code(product)}/editions")["editions"])

    def listings(self, product: str, status: str = "") -> list[Json]:
        found = self.auditor.get(f"/v1/market/listings?details=true&asset={self.code(product)}")["listings"]
        return [one for one in found if status in ("", one["status"])]

    def orders(self, product: str) -> list[Json]:
        return sorted(self.auditor.get(f"/v1/market/orders?asset={self.code(product)}")["orders"], key=lambda one: int(one["placed_ms"]))


@dataclass(frozen=True)
class Wish:
    """`adds` counts the new assets of `sell`, editions of `publish`, orders of a buyer, or otherwise listings. `n` varies the data."""

    job: str
    product: str
    data: str | None = None
    options: Mapping[str, object] = field(default_factory=dict)
    n: int = 1
    by_command: bool = False
    code: str = "OK"
    says: str = ""
    warns: str = ""
    adds: int = 0
    corrects: int = 0
    order: str = ""
    vat: str = ""
    is_inspected: bool = False
    alone: Mapping[str, Any] = field(default_factory=dict)

    def play(self, own: Products) -> None:
        owed = replace(self, **{"says": "", **self.alone}) if own.is_alone and self.alone else self
        records = {"sell": own.assets, "publish": own.editions, **dict.fromkeys(_BUYING, own.orders)}.get(self.job, own.listings)
        before, wish = records(self.product), self._wish(own)
        answer = cli_player.ask(own.player.environment, wish) if self.by_command else own.player.ask(wish)
        expect(f"it answers {owed.code} {owed.says}: {answer}", answer["code"] == owed.code and owed.says in answer["text"])
        expect(f"it warns of '{owed.warns}': {answer}", owed.warns in " ".join(answer["warnings"]))
        after = records(self.product)
        expect(f"it adds {owed.adds} to {len(before)} records, which are now {len(after)}", len(after) == len(before) + owed.adds)
        if owed.order:
            expect(f"the order is {owed.order}, not {after[-1]['status']}", after[-1]["status"] == owed.order)
        if self.job == "publish" and owed.adds:
            expect(f"it corrects edition {owed.corrects}: {after[-1]}", after[-1]["replaces"] == owed.corrects)
            expect("the host has the edition", any(own.host_folder.glob(f"**/{wish['asset']}/{after[-1]['content']}")))
        if self.job == "sync":
            held = {hashlib.sha256(file.read_bytes()).hexdigest() for file in Path(wish["out"]).glob("0*")}
            current = {one["content"] for one in own.editions(self.product) if not one["replaced_by"]}
            expect("the subscriber has every current edition", held == current)
        if owed.is_inspected:
            told = own.auditor.get(f"/v1/assets/{own.code(self.product)}/inspections")
            expect("the seller has signed an inspection", "seller" in (told.get("inspections") or told["inspections_v2"]))
        if owed.vat:
            [listing] = own.listings(self.product, "LISTED" if self.job == "set_vat" else "COMPLIANCE_CHECK")
            vat = listing["about"].get("vat")
            shown = vat and ("exempt" if vat.get("exempt") else f"{vat['rate_basis_points'] // 100}%{'' if vat['included'] else ' extra'}")
            expect(f"the VAT is {owed.vat}, not {shown}", shown == owed.vat)

    def _wish(self, own: Products) -> Json:
        name = own.name + self.product
        wish: Json = {**_USUAL, "job": self.job, "as": BUYER if self.job in _BUYING else SELLER}
        if self.data is not None:
            file = own.folder / (f"{name}.csv" if self.job == "sell" else "night.csv")
            file.write_text(self.data.format(own=name, n=self.n))
            wish["file"] = str(file)
        if self.job == "sell":
            return {**wish, **_TERMS, "title": name, **self.options}
        [listing] = own.listings(self.product, "LISTED")
        return {**wish, "asset": own.code(self.product), "listing": listing["id"], "out": f"{own.folder / name}/", **self.options}


@dataclass(frozen=True)
class Approve:
    """The offices approve what waits for them."""

    product: str

    def play(self, own: Products) -> None:
        if waiting := own.listings(self.product, "COMPLIANCE_CHECK"):
            own.trade.run("data-exchange", "approve", waiting[0]["id"])
        else:
            for office in ("secrecy-authority", "sector-authority"):
                own.trade.run(office, "approve", own.code(self.product), "--wait")


@dataclass(frozen=True)
class Bypass:
    """The seller records an edition as a bare operation, which nothing inspects. `publish` then only stores it."""

    product: str
    data: str
    date: str

    def play(self, own: Products) -> None:
        asset, file, operations = own.code(self.product), own.folder / "night.csv", own.folder / "operations.json"
        edition = {"size": str(file.write_text(self.data)), "name": file.name, "date": self.date}
        record = {"asset": asset, "content": hashlib.sha256(file.read_bytes()).hexdigest(), "edition": edition}
        operations.write_text(json.dumps({"operations": [{"record_collection": record}]}))
        own.trade.run(SELLER, "submit", operations)
        own.trade.run(SELLER, "publish", asset, file, "--date", self.date)


Step = Wish | Approve | Bypass

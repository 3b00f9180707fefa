"""A seeded market, whose sums must everywhere equal the books that this test keeps. The console's sums.test.mjs plays it too."""

import collections
import dataclasses
import datetime
import json
import os
import pathlib
import random
from collections.abc import Iterable
from typing import Any

from guarantees.play import AUDITOR, EX, Play, cny, digest
from guarantees.shares import product_of
from network import Network, expect
from postgres import Postgres

SUMS = ("paid", "held", "gross", "refunded", "net", "returned")
CASE_SUMS = ("paid", "held", "net", "returned")
FATES = ("kept", "part refunded", "all refunded", "open", "cancelled", "disputed", "conceded")
Row = dict[str, Any]


@dataclasses.dataclass
class Offer:
    asset: str
    grant: str
    content: str
    shares: dict[str, int]  # the owner's percentage for each source
    is_subscription: bool = False
    listing: str = ""
    price: int = 0


@dataclasses.dataclass
class Entry:
    """One order in the books. The seller bears every refund alone."""
    offer: Offer
    buyer: str
    paid: int
    held: int
    standing: str = "open"
    gross: int = 0
    refunded: int = 0
    returned: int = 0

    @property
    def net(self) -> int:
        return self.gross - self.refunded

    def share(self, percent: int) -> dict[str, int]:
        whole = self.paid * percent // 100
        place = "returned" if self.standing == "cancelled" else "received" if self.gross else "held"
        return {"promised": whole, "received": 0, "held": 0, "returned": 0, place: whole}


def added(entries: Iterable[Entry], names: Iterable[str] = SUMS) -> dict[str, int]:
    listed = list(entries)
    return {name: sum(getattr(entry, name) for entry in listed) for name in names}


def tables_of(answer: Row) -> dict[str, list[Row]]:
    return {table["name"]: table["rows"] for table in answer["tables"]}


def same(what: str, rows: list[Row], wanted: dict[str, int]) -> None:
    found = {name: sum(int(row[name]) for row in rows) for name in wanted}
    expect(f"{what} shows {found}, and the books {wanted}", found == wanted)


class BookedMarket:
    """One seller offers an owner's file, its series and a product of two of its files."""

    def __init__(self, play: Play, seed: int) -> None:
        self.play, self.random = play, random.Random(seed)
        self.books: dict[str, Entry] = {}
        self.owner, self.seller = play.member("owner"), play.member("seller", 10**8)
        self.buyers = [play.member("buyer", 10**8) for _ in range(2)]
        entries = [play.registration(self.owner, name) for name in ("rain", "wind", "tide")]
        entries[2]["dataset"] |= {"real_time": True, "accrual_periodicity": "R/P1D"}
        rain, wind, tide = map(play.certify, [play.do(self.owner, "register_asset", **entry) for entry in entries])
        self.shares = {rain: 30, wind: 20, tide: 40}
        grants = {one: play.operate(self.owner, one, self.seller, owners_basis_points=100 * share) for one, share in self.shares.items()}
        product, grant = product_of(play, self.seller, {one: grants[one] for one in (rain, wind)})
        self.offers = [Offer(rain, grants[rain], digest("rain"), {rain: 30}),
                       Offer(product, grant, digest(rain + wind), {rain: 30, wind: 20}),
                       Offer(tide, grants[tide], digest("tide"), {tide: 40}, is_subscription=True)]

    def reprice(self, offer: Offer) -> None:
        if offer.listing:
            self.play.do(self.seller, "change_listing", listing=offer.listing, change="DELIST")
        offer.price = 100 * self.random.randrange(50, 900)
        points = 100 * sum(offer.shares.values())
        split = [{"part": "OPERATOR", "organisation": self.seller, "basis_points": 10_000 - points},
                 {"part": "OWNER", "organisation": self.owner, "basis_points": points}]
        plan = {"plan": {"subscription": True}} if offer.is_subscription else {}
        offer.listing = self.play.listing(self.owner, offer.asset, self.seller, offer.grant, price=cny(offer.price), split=split, **plan)

    def order(self, offer: Offer, buyer: str) -> str:
        order: str = self.play.order(buyer, offer.listing, price=cny(offer.price))
        self.books[order] = Entry(offer, buyer, paid=offer.price, held=offer.price)
        return order

    def settle(self, order: str, refund: int) -> None:
        entry = self.books[order]
        self.play.do(entry.buyer, "accept_delivery", order=order, received=entry.offer.content)
        self.play.do(entry.buyer, "settle_order", order=order)
        if refund:
            self.play.do(self.seller, "refund_order", reference=self.play.unique(), order=order, money=cny(refund))
        entry.standing, entry.returned = "running", refund
        if entry.offer.is_subscription:
            entry.held -= refund
        else:
            entry.held, entry.gross, entry.refunded = 0, entry.paid, refund

    def finish(self, order: str, fate: str) -> None:
        entry, play = self.books[order], self.play
        if fate == "cancelled":
            play.do(self.seller, "cancel_order", order=order)
        else:
            play.do(self.seller, "deliver", order=order, delivered=entry.offer.content)
        if fate in ("disputed", "conceded"):
            play.do(entry.buyer, "complain", order=order, reason="rows are missing", evidence=digest("report"))
            entry.standing = "disputed"
        if fate == "conceded":
            play.do([EX, self.seller, self.owner], "resolve_complaint", order=order, refund=True, reason="agreed")
        if fate in ("cancelled", "conceded"):
            entry.standing, entry.held, entry.returned = "cancelled", 0, entry.paid
        refunds = {"kept": 0, "part refunded": self.random.randrange(1, entry.paid), "all refunded": entry.paid}
        if fate in refunds:
            self.settle(order, refunds[fate])

    def place_orders(self) -> dict[str, str]:
        """Two rounds at different prices. Returns the fate that awaits each order."""
        fates = {}
        for turn, buyer in enumerate(self.buyers):
            for offer in self.offers:
                self.reprice(offer)
            fates[self.order(self.offers[2], buyer)] = FATES[1 + turn]
            for number, fate in enumerate(self.random.sample(FATES, len(FATES))):
                fates[self.order(self.offers[number % 2], self.random.choice(self.buyers))] = fate
        return fates

    def income(self, party: str, asset: str = "") -> dict[str, int]:
        income = dict.fromkeys(("deals", "received", "expected", "disputed"), 0)
        for entry in self.entries(asset):
            part = entry.share(sum(entry.offer.shares.values()))
            if party == self.seller:
                part = {"received": entry.net - part["received"], "held": entry.held - part["held"]}
            income["deals"] += 1
            income["received"] += part["received"]
            income["disputed" if entry.standing == "disputed" else "expected"] += part["held"]
        return income

    def entries(self, asset: str = "") -> list[Entry]:
        return [entry for entry in self.books.values() if asset in ("", entry.offer.asset)]

    def sellers_sums(self, asset: str = "") -> dict[str, int]:
        return added(self.entries(asset)) | self.income(self.seller, asset)

    def sums_with_products(self, asset: str) -> dict[str, int]:
        """A product's deals count for its sources, but what its maker earns does not."""
        family = [entry for entry in self.entries() if asset in (entry.offer.asset, *entry.offer.shares)]
        return self.income(self.seller, asset) | added(family) | {"deals": len(family)}

    def ask(self, reader: str, *words: str) -> Row:
        answer: Row = json.loads(self.play.cli("--json", *words, "--as", reader).stdout)
        return answer

    def same_deals(self, what: str, rows: list[Row], names: Iterable[str] = SUMS) -> None:
        for order, entry in self.books.items():
            found = [row for row in rows if row["id"] == order]
            same(f"{what}: {order}", found, added([entry], names))
            expect(f"{what} calls it {entry.standing}: {found}", [row["standing"] for row in found] == [entry.standing])


def check_sums(market: BookedMarket) -> None:
    for party in (market.owner, market.seller):
        shown = tables_of(market.play.get(f"/v1/deals?table=sums&party={party}", party))
        income = market.income(party)
        same(f"the income of {party}", shown["totals"], income)
        for table in ("sources", "months", "days"):
            same(table, shown[table], {"received": income["received"]})
        same("shares", shown["shares"], {"received": income["received"] if party == market.owner else 0})
    same("escrow", shown["escrow"], added(market.entries(), ["held"]))
    same("the seller's totals", shown["totals"], market.sellers_sums())
    for offer in market.offers:
        same(offer.asset, [row for row in shown["assets"] if row["asset"] == offer.asset], market.sellers_sums(offer.asset))
    shown = tables_of(market.play.get(f"/v1/deals?table=sums&party={market.seller}", market.buyers[0]))
    expect(f"a buyer is told what it does not see: {shown}", "scope" in shown and "received" in shown["totals"][0]["hidden"])


def check_traces(market: BookedMarket) -> None:
    for source, percent in market.shares.items():
        trace = market.ask(market.owner, "trace", source)
        shown = {deal["id"]: deal["income"] for deal in trace["deals"]} | {"total": trace["totals"][0]}
        wanted = {order: entry.share(percent) for order, entry in market.books.items() if source in entry.offer.shares}
        total: collections.Counter[str] = collections.Counter()
        for share in wanted.values():
            total.update(share)
        for name, sums in (wanted | {"total": dict(total)}).items():
            same(f"the trace of {source}: {name}", [{key: money["amount"] for key, money in shown[name].items()}], sums)


def check_papers(market: BookedMarket, folder: pathlib.Path) -> None:
    # Neither case cites a refund, and the second cites no order.
    for kind, entries in (("order", market.entries()), ("trade", [one for one in market.entries() if one.standing == "running"])):
        case = market.ask(AUDITOR, "case", "open", "--party", market.seller, "--kind", kind, "--reason", kind)["id"]
        file = folder / f"{kind}.html"
        market.ask(AUDITOR, "case", "save", case, "-o", str(file))
        shown = tables_of(market.ask(AUDITOR, "case", "show", case))
        wanted = added(entries, CASE_SUMS)
        for table in ("deals", "totals"):
            same(f"the case's {table}", shown[table], wanted)
        figures = [*wanted.values(), *(entry.returned for entry in entries)]
        for text in (file.read_text(), market.play.cli("verify", str(file)).stdout):
            missing = [fen for fen in figures if fen and f"{fen // 100:,}.{fen % 100:02}" not in text]
            expect(f"the case file lacks {missing}", not missing)
    steps = tables_of(market.play.get("/v1/deals?table=steps"))["steps"]
    zone = datetime.timezone(datetime.timedelta(hours=8))
    years = {str(datetime.datetime.fromtimestamp(int(step["time"]) / 1000, zone).year) for step in steps}
    totals = [row for year in years for row in market.ask(AUDITOR, "report", "year", year, "--zone", "+08:00", "-o", str(folder))["totals"]]
    same("the year's report", [row | {"gross": row["value"]} for row in totals], added(market.entries(), ("gross", "refunded", "net")))


def check_mirror(market: BookedMarket, server: Postgres) -> None:
    market.play.cli("mirror", "--once", "--postgres", server.uri(), "--as", AUDITOR)
    market.same_deals("the mirror", server.rows("TABLE sanquan.deals"))
    same("deal_turnover", server.rows("TABLE sanquan.deal_turnover"), added(market.entries(), ("gross", "refunded", "net")))
    for party in (market.owner, market.seller):
        same("deal_parts", server.rows(f"SELECT received FROM sanquan.deal_parts WHERE payee = '{party}'"),
             {"received": market.income(party)["received"]})


def check_buyers_mirror(market: BookedMarket, server: Postgres) -> None:
    buyer = next(entry.buyer for entry in market.entries() if entry.refunded)
    server.run("CREATE DATABASE buyer")
    market.play.cli("mirror", "--once", "--postgres", server.uri("buyer"), "--as", buyer)
    same("a buyer's mirror", server.rows("TABLE sanquan.deals", database="buyer"),
         added(one for one in market.entries() if one.buyer == buyer))
    parts = server.rows("TABLE sanquan.deal_parts", database="buyer")
    expect(f"it marks the split as hidden: {parts}", parts and all(part["hidden"] and part["received"] is None for part in parts))


def sums_agree(bin_dir: pathlib.Path) -> None:
    """Refunds, new prices, complaints and a product. SANQUAN_SEED plays another market."""
    with Network(bin_dir, validators=1, kind="demo") as network, Postgres() as server:
        network.start()
        server.start()
        market = BookedMarket(Play(network), int(os.environ.get("SANQUAN_SEED", "1")))
        fates = market.place_orders()
        check_mirror(market, server)  # so that it must later replace every row
        for order, fate in fates.items():
            market.finish(order, fate)
        for reader in (AUDITOR, market.seller):
            market.same_deals("deals", tables_of(market.ask(reader, "deals"))["deals"])
        check_sums(market)
        check_traces(market)
        check_mirror(market, server)
        check_buyers_mirror(market, server)
        check_papers(market, network.directory)


CASES = [sums_agree]

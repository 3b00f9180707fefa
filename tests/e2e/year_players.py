"""The players of year_cases.py. Each holds only its own key, and does what `waiting` and the error messages tell it."""

from __future__ import annotations

import collections
import json
import re
import shlex
from collections.abc import Callable

from network import expect
from trade_fixture import Json, Trade, Word
from year_model import Plan, Product, Subscription

DAY_MS = 86_400_000
EXCHANGE, SECRECY, SECTOR, LEADER, BANK = "data-exchange", "secrecy-authority", "sector-authority", "leading-group-1", "settlement-bank"
PLACEHOLDERS = {"REASON": "as the list advises", "DIGEST": "ab" * 32, "TIME": "+400d"}
# These only inform, so their rows stay.
NEWS = {"listing-replaced", "listing-gone", "holding-lapses", "edition-stopped", "complained", "deposit-ends", "grant-ends",
        "listing-ends", "review-ends", "certificate-ends", "step", "corrected", "payout-failed"}
# A running `serve` does these too, and may be the quicker.
RACED = {"months-due", "end-complaint", "settle-deposit", "settle"}
# Nobody has to appeal or refer.
OPTIONAL = {"ruling", "refer", "credit-corrected", "periods-missed", "periods-refilled", "fill-periods", "filled-late"}
PURCHASES = {"holding-ends", "trial-ends", "private-offer"}


def money(fen: int) -> str:
    return f"{fen // 100}.{fen % 100:02}:CNY"


def words_of(command: str, **values: str) -> list[str]:
    """A printed command as a shell reads it, with its placeholders filled in and without `sanquan` and `--as`."""
    words = shlex.split(command)
    expect(f"{command} is a command", words[0] == "sanquan")
    if "--as" in words:
        del words[words.index("--as"):words.index("--as") + 2]
    return [{**PLACEHOLDERS, **values}.get(word, word) for word in words[1:]]


class Market:
    def __init__(self, trade: Trade) -> None:
        self.trade = trade
        self.day = 0
        self.products: list[Product] = []
        self.subscriptions: list[Subscription] = []
        self.followed: collections.Counter[str] = collections.Counter()  # the kinds of advice
        self.story: list[str] = []
        self._files = 0

    def tell(self, line: str) -> None:
        self.story.append(f"day {self.day}: {line}")

    def product_of(self, asset: str) -> Product:
        return next(product for product in self.products if product.asset == asset)

    def subscription_of(self, buyer: str, asset: str) -> Subscription:
        return next(one for one in self.subscriptions if (one.buyer, one.product.asset) == (buyer, asset))

    def folder_of(self, one: Subscription) -> str:
        return f"{one.product.seller}/"

    def write(self, product: Product) -> str:
        """New bytes in the one file that the seller overwrites every time."""
        self._files += 1
        text = f"{product.seller},{self._files} mm\n"
        (self.trade.home(product.seller) / "data.csv").write_text(text)
        return text

    def publish(self, product: Product, words: list[str] | None = None) -> None:
        text = self.write(product)
        answer = self.trade.answer(product.seller, *(words or ["publish", product.asset, "data.csv"]))
        product.add(self.day, text)
        expect(f"editions are numbered in order: {answer}", answer["edition"]["number"] == product.editions)
        for one in self.subscriptions:
            if one.product is product and one.runs(self.day):
                one.owed.append(product.issues[-1])

    def pay(self, one: Subscription, words: list[str], plan: Plan | None = None) -> None:
        """Runs a purchase or a renewal. It must cost what was listed or offered, and add one whole term."""
        trade, product = self.trade, one.product
        before = trade.balance(one.buyer)
        trade.run(one.buyer, *words)
        paid = before - trade.balance(one.buyer)
        [holding] = trade.answer(one.buyer, "get", f"/v1/holdings?asset={product.asset}")["holdings"]
        licence = holding["licences"][-1]
        plan = plan or product.plans[licence["plan"]["name"]]
        self.tell(f"{one.buyer} pays {money(paid)} for a {plan.name} of {product.seller}")
        expect(f"{words} makes a new order of {plan}: {holding}", licence["order"] not in one.orders and licence["listing"] == plan.listing)
        expect(f"{words} costs {one.price_of(plan, self.day)} fen, not {paid}", paid == one.price_of(plan, self.day))
        one.pay(plan, self.day, licence["order"])
        days_left = round((int(holding["until_ms"]) - int(licence["from_ms"])) / DAY_MS)
        expect(f"{words} lasts at least until day {one.until_day}: {holding}", self.day + days_left >= one.until_day)

    def collect(self, one: Subscription, words: list[str] | None = None) -> None:
        """The buyer's folder must hold all that it has paid for, as corrected, and gain nothing else."""
        folder = self.trade.home(one.buyer) / self.folder_of(one)

        def held() -> set[str]:
            return {file.read_text() for file in folder.glob("*.csv")}

        before = held()
        self.trade.run(one.buyer, *(words or ["fetch", one.product.asset, "-o", self.folder_of(one)]))
        owed = {issue.text for issue in one.owed}
        expect(f"{one.buyer} has all that it paid for, but lacks {owed - held()}", owed <= held())
        expect(f"{one.buyer} gets only what it paid for, but has {held() - before - owed}", held() - before <= owed)

    def advice_of_refusal(self, alias: str, *words: Word) -> list[str]:
        """The first command that a refusal prints on a line of its own."""
        done = self.trade.run(alias, *words, code=None)
        found = re.search(r"^ +(sanquan .+)$", done.stdout + done.stderr, re.MULTILINE)
        expect(f"{words} is refused with a next command:\n{done.stdout}{done.stderr}", done.returncode != 0 and found)
        assert found
        self.tell(f"{alias} is told: {found[1]}")
        self.followed["refusal"] += 1
        return words_of(found[1])

    def waiting(self, alias: str) -> list[Json]:
        tables = json.loads(self.trade.run(alias, "--json", "waiting", "--top", "100").stdout)["tables"]
        return [row for table in tables if table["name"] == "waiting" for row in table["rows"]]

    def follow(self, alias: str) -> None:
        """Works through the list. A duty that was done as advised must leave it."""
        seen: set[tuple[str, str]] = set()
        done: set[tuple[str, str]] = set()
        rows = self.waiting(alias)
        while row := next((row for row in rows if (row["kind"], row["subject"]) not in seen), None):
            name = (row["kind"], row["subject"])
            seen.add(name)
            act = self._plan_for(alias, row)
            if act is None:
                continue
            self.tell(f"{alias} follows {row['kind']}: {row['command']}")
            self.followed[row["kind"]] += 1
            act()
            if row["kind"] in NEWS:
                continue
            done.add(name)
            # Collecting money changes no other row, so one look serves for all of those.
            if row["kind"] not in RACED or not any(one["kind"] in RACED and (one["kind"], one["subject"]) not in seen for one in rows):
                rows = self.waiting(alias)
                left = [one for one in rows if (one["kind"], one["subject"]) in done]
                expect(f"{alias} has done this, but is still told to: {left}", not left)

    def _plan_for(self, alias: str, row: Json) -> Callable[[], object] | None:
        """None if the player chooses not to act."""
        kind, words = row["kind"], words_of(row["command"], FILE="data.csv")
        if "--extend" in words:
            extended = self.product_of(row["asset"])
            return None if extended.has_left else lambda: self._extend(extended, words)
        if kind in OPTIONAL or (kind in NEWS and self.followed[kind] >= 2):
            return None
        if kind in PURCHASES or kind == "corrected":
            one = self.subscription_of(alias, row["asset"])
            words = [self.folder_of(one) if word == "FOLDER/" else word for word in words]
            if one.lapses or one.complaints:
                return None
            return lambda: self.pay(one, words) if kind in PURCHASES else self.collect(one, words)
        if kind == "publish":
            product = self.product_of(row["asset"])
            return None if product.has_left else lambda: self.publish(product, words)
        if kind == "series-overdue":
            return lambda: self._complain(alias, row, words)
        if kind == "complaint":
            return lambda: self._decide(row, words)
        return lambda: self.trade.run(alias, *words, code=None if kind in RACED else 0)

    def _complain(self, alias: str, row: Json, words: list[str]) -> None:
        self.trade.run(alias, *words)
        self.subscription_of(alias, row["asset"]).complaints.add(row["subject"])

    def _decide(self, row: Json, words: list[str]) -> None:
        """The exchange refunds only where the seller has gone for good."""
        self.trade.run(EXCHANGE, *words, *(["--refund"] if self.product_of(row["asset"]).has_left else []))

    def _extend(self, product: Product, words: list[str]) -> None:
        self.trade.run(product.seller, *words)
        self.open_listings(product)

    def open_listings(self, product: Product) -> None:
        """The exchange approves, and everybody reads in the market which listing each plan has now."""
        self.follow(EXCHANGE)
        page = self.trade.answer(product.seller, "get", f"/v1/market/listings?asset={product.asset}&open=true&details=true")
        listings = {one["about"]["plan"]["name"]: one["id"] for one in page["listings"]}
        expect(f"each plan has one listing: {page}", len(page["listings"]) == len(product.plans) and set(listings) == set(product.plans))
        for plan in product.plans.values():
            plan.listing = listings[plan.name]

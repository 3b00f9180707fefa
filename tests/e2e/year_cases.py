"""A seeded year of a small market, on a fast clock and through the command line.

Two sellers publish every four weeks, and three buyers subscribe. The seed orders the year's events and picks whom they
concern. The test fails if advice does not do what it says, if a buyer lacks what it paid for, or if the books are wrong.
Money comes and goes through the bank of year_bank.py.
SANQUAN_YEAR_SEED plays another year, and SANQUAN_LONG several.
"""

from __future__ import annotations

import datetime
import os
import random
from collections.abc import Callable

from deal_cases import agrees_with_statements
from fast_clock import HOUR, fast_clock, hours_since
from network import LONG, Failure, expect
from trade_fixture import BUYER, SELLER, Trade
from year_bank import YearBank
from year_model import Plan, Product, Subscription
from year_players import EXCHANGE, LEADER, SECRECY, SECTOR, Market, money

# No term is a multiple of a turn, so no deadline is near the moment of a command, however slow the machine is.
TURN_DAYS, TURNS = 28, 13
LAST_DAYS = 400  # after the year, so that every licence ends
FIRST_DAY = datetime.date(2024, 11, 27)
SELLERS, BUYERS = (SELLER, "lake-port"), (BUYER, "hill-farm", "city-buses")
FUNDS = 100_000_000  # fen, of each buyer
FEE_BASIS_POINTS = 300
FIRST_SEED = 1
# The first seed meets all of these, so a list that has fallen silent fails the test too.
EXPECTED_ADVICE = {"approve", "holding-ends", "trial-ends", "private-offer", "publish", "series-overdue", "complaint", "review-edition",
                   "appeal-edition", "decide-edition", "listing-replaced", "listing-ends", "corrected", "refusal"}


class Year:
    def __init__(self, trade: Trade, seed: int) -> None:
        self.trade, self.market, self.dice = trade, Market(trade), random.Random(seed)
        self.bank = YearBank(self.market, seed, FIRST_DAY)
        self.pauses: dict[str, int] = {}  # by seller: the day on which it is back

    def begin(self) -> None:
        trade, market = self.trade, self.market
        trade.join(SELLERS[1])
        for buyer in BUYERS[1:]:
            trade.join(buyer)
        self.bank.open(BUYERS, FUNDS)
        for seller in SELLERS:
            product = Product(seller, plans={"short": Plan("short", 120, 30_000 + self.dice.randrange(100))})
            product.add(0, market.write(product))
            product.asset = self.sell(product, product.plans["short"], "--updates", "R/P4W", "--sector", "Tourism", "--title", seller)
            market.products.append(product)
            market.subscriptions += [Subscription(buyer, product) for buyer in BUYERS]
        for office in (SECRECY, SECTOR):
            trade.run(office, "approve", *(product.asset for product in market.products), "--wait")
        for product in market.products:
            trade.run(product.seller, "sell", "data.csv")
            market.open_listings(product)
            trade.serve(alias=product.seller)
        lasting = market.products[0]
        lasting.plans |= {"long": Plan("long", 150, 45_001, history_days=60), "trial": Plan("trial", 30, 0)}
        trade.run(lasting.seller, "sell", "data.csv", "--plan", "trial", "--trial", "--term", "30d", "--history", "none")
        # It ends before its customer's second renewal, so the seller must hear of that in time.
        self.sell(lasting, lasting.plans["long"], "--history", "60d", "--until", "+270d")
        market.open_listings(lasting)

    def sell(self, product: Product, plan: Plan, *flags: str) -> str:
        what = ("--asset", product.asset) if product.asset else ("data.csv",)
        return str(self.trade.answer(product.seller, "sell", *what, "--plan", plan.name, "--price", money(plan.price),
                                     "--term", f"{plan.days}d", "--fee", str(FEE_BASIS_POINTS), *flags)["asset"])

    def subscribe(self, one: Subscription, name: str) -> None:
        plan = one.product.plans[name]
        self.market.pay(one, ["buy", plan.listing, "-o", self.market.folder_of(one)], plan)

    def active(self) -> list[Product]:
        return [one for one in self.market.products if not one.has_left and self.pauses.get(one.seller, 0) <= self.market.day]

    def customers(self) -> list[Subscription]:
        return [one for one in self.market.subscriptions
                if one.runs(self.market.day) and one.plan != "trial" and one.product in self.active() and not one.complaints]

    def corrects(self) -> None:
        product = self.dice.choice(self.active())
        issue = self.dice.choice(product.on_sale()[-3:])
        text = self.market.write(product)
        self.trade.run(product.seller, "publish", product.asset, "data.csv", "--replaces", str(issue.number), "--note", "A gauge was wrong")
        product.correct(issue, text)

    def withdraws(self) -> None:
        product = self.dice.choice(self.active())
        issue = product.on_sale()[-1]
        self.trade.run(product.seller, "edition", "withdraw", product.asset, str(issue.number), "--reason", "A gauge was wrong")
        issue.is_withdrawn = True

    def reprices(self, product: Product | None = None) -> None:
        product = product or self.dice.choice(self.active())
        product.plans["short"].price += self.dice.randrange(1, 5_000)
        self.sell(product, product.plans["short"])
        self.market.open_listings(product)

    def offers(self) -> None:
        one = self.dice.choice([one for one in self.customers() if not one.lapses])
        plan = one.product.plans[one.plan]
        one.offer = (plan.listing, plan.price - self.dice.randrange(1, 9_000), self.market.day + 20)
        for _ in range(2):
            self.trade.run(one.product.seller, "offer", plan.listing, "--to", one.buyer, "--price", money(one.offer[1]), "--until", "+20d")

    def refunds(self) -> None:
        one = self.dice.choice(self.customers())
        before, sum_ = self.trade.balance(one.buyer), self.dice.randrange(1, 5_000)
        for _ in range(2):
            self.trade.run(one.product.seller, "refund", one.orders[-1], "--money", money(sum_))
        expect(f"{one.buyer} gets {sum_} fen back, once", self.trade.balance(one.buyer) == before + sum_)

    def is_stopped(self) -> None:
        """The seller appeals, and the leading group lifts the stop."""
        product = self.dice.choice(self.active())
        self.trade.run(SECRECY, "edition", "stop", product.asset, str(product.issues[-1].number), "--reason", "It names a person")
        for player in (product.seller, LEADER):
            self.market.follow(player)

    def is_reviewed(self) -> None:
        product = self.dice.choice(self.active())
        self.trade.run(SECRECY, "edition", "review-each", product.asset)
        self.market.publish(product)
        self.market.follow(SECRECY)
        self.trade.run(SECRECY, "edition", "review-none", product.asset)

    def pauses_series(self) -> None:
        """Its subscribers complain in the second turn. The seller hears of the delay in the third."""
        self.pauses[self.market.products[0].seller] = self.market.day + 3 * TURN_DAYS

    def lapses(self) -> None:
        self.dice.choice([one for one in self.customers() if one.product is self.market.products[0] and one.plan == "short"]).lapses = True

    def leaves(self) -> None:
        product = self.market.products[1]
        product.has_left = True
        self.trade.run(product.seller, "market", "change", "--listing", product.plans["short"].listing,
                       "--change", "DELIST", "--reason", "We close")

    def arrives(self) -> None:
        """A new customer has only the link from before a change of price."""
        [one] = [one for one in self.market.subscriptions if not one.orders]
        old_link = one.product.plans["short"].listing
        self.reprices(one.product)
        self.market.pay(one, self.market.advice_of_refusal(one.buyer, "buy", old_link, "-o", self.market.folder_of(one)))

    def comes_back(self, one: Subscription) -> None:
        """It tries its ended licence, and does as the refusal says."""
        market = self.market
        one.lapses = False
        market.pay(one, market.advice_of_refusal(one.buyer, "fetch", one.product.asset, "-o", market.folder_of(one)))

    def calendar(self) -> dict[int, list[Callable[[], None]]]:
        """The events of each turn. The pause ends before the departure, so that one seller is always there."""
        turns: dict[int, list[Callable[[], None]]] = {turn: [] for turn in range(1, TURNS + 1)}
        for event in (*2 * (self.corrects, self.offers, self.refunds), self.reprices, self.withdraws, self.is_stopped, self.is_reviewed):
            turns[self.dice.randrange(2, TURNS)].append(event)
        turns[1] += [self.arrives, self.lapses]
        turns[self.dice.randrange(4, 6)].append(self.pauses_series)
        turns[self.dice.randrange(9, 11)].append(self.leaves)
        return turns

    def play_turn(self, events: list[Callable[[], None]]) -> None:
        market = self.market
        for product in self.active():
            if self.pauses.pop(product.seller, None) is None:
                market.publish(product)
            market.follow(product.seller)
        for event in events:
            market.tell(event.__name__)
            event()
        for one in market.subscriptions:
            if one.orders and not one.runs(market.day) and one.product in self.active() and self.dice.random() < 0.5:
                self.comes_back(one)
        for buyer in BUYERS:
            self.attend(buyer)
        if any(one.complaints for one in market.subscriptions):
            market.follow(EXCHANGE)

    def attend(self, buyer: str) -> None:
        market = self.market
        market.follow(buyer)
        for one in market.subscriptions:
            if one.buyer != buyer:
                continue
            for order in sorted(one.complaints):
                status = self.trade.answer(buyer, "trade", "show", order)["deposit"]["status"]
                if status != "DEPOSIT_DISPUTED":
                    one.complaints.remove(order)
                if status == "DEPOSIT_RETURNED":
                    one.until_day = min(one.until_day, market.day)
            is_last_chance = not one.runs(market.day + TURN_DAYS)
            if one.runs(market.day) and not one.complaints and (is_last_chance or self.dice.random() < 0.4):
                market.collect(one)

    def close_books(self) -> None:
        """Once every licence has ended and the lists are done, no money is in escrow, and all of it is where the orders say."""
        trade, market = self.trade, self.market
        for product in market.products:
            product.has_left = True
        for player in (*SELLERS, *BUYERS):
            market.follow(player)
        due = dict.fromkeys((*SELLERS, EXCHANGE), 0) | dict(self.bank.paid_in)
        for one in market.subscriptions:
            for order in one.orders:
                shown = trade.answer(one.buyer, "trade", "show", order)
                if "deposit" not in shown:
                    continue
                deposit = shown["deposit"]
                expect(f"nothing is left in escrow: {shown}", deposit["rest"]["amount"] == "0")
                drawn, given_back = int(deposit["drawn"]["amount"]), int(shown.get("refund", {}).get("refunded", {}).get("amount", 0))
                fee = sum(int(part["amount"]) for part in deposit["paid"] if part["part"] == "EXCHANGE_FEE")
                expect(f"the exchange has its share, to the fen: {deposit}",
                       abs(fee * 10_000 - drawn * FEE_BASIS_POINTS) <= 10_000 or given_back)
                due[one.buyer] -= drawn - given_back
                due[one.product.seller] += drawn - given_back - fee
                due[EXCHANGE] += fee
        balances = {player: trade.balance(player) for player in due}
        expect(f"the balances {balances} are those that the orders explain, {due}", balances == due)
        for player in (*SELLERS, *BUYERS):
            rows = trade.answer(player, "statement")["tables"][0]["rows"]
            moved = sum(int(row.get("credit", 0)) - int(row.get("debit", 0)) for row in rows if "id" in row)
            expect(f"the statement of {player} leads to its balance: {rows}", moved == int(rows[-1]["balance"]) == balances[player])

    def play(self, advance: Callable[[int], None]) -> None:
        market = self.market

        def wait(days: int) -> None:
            advance(days * 24 * HOUR)
            market.day += days
            # This also makes a block. Lists are made as of the last one, and an idle ledger makes few.
            self.bank.catch_up()

        self.begin()
        first, second = market.subscriptions[:len(BUYERS)], market.subscriptions[len(BUYERS):]
        for one, name in zip(first, self.dice.sample(["short", "long", "trial"], 3), strict=True):
            self.subscribe(one, name)
        for one in self.dice.sample(second, 2):
            self.subscribe(one, "short")
        calendar = self.calendar()
        for turn in range(1, TURNS + 1):
            wait(TURN_DAYS)
            self.play_turn(calendar[turn])
        agrees_with_statements(self.trade.network)
        for _ in range(2):  # one reconciliation signs at most a year of quiet days
            wait(LAST_DAYS // 2)
        self.close_books()
        ordered = {order for one in market.subscriptions for order in one.orders}
        expect("each order is one deal", sorted(ordered) == sorted(deal["id"] for deal in agrees_with_statements(self.trade.network)))
        self.bank.check_days()


def play_year(bin_dir: str, seed: int) -> set[str]:
    """The kinds of advice that the players followed."""
    with fast_clock(bin_dir, hours_since(str(FIRST_DAY))) as advance, Trade(bin_dir) as trade:
        year = Year(trade, seed)
        try:
            year.play(advance)
        except Failure:
            print(f"seed {seed}:", *year.market.story[-40:], sep="\n  ")
            raise
        for node in trade.network.nodes:
            node.stop()
        code, output = trade.network.validators[0].verify_data()
        expect(f"every invariant holds: {output}", code == 0)
        return set(year.market.followed)


def market_year(bin_dir: str) -> None:
    """Sellers publish, correct, reprice and leave; buyers renew, lapse and complain; all of them follow the advice that they get."""
    first = int(os.environ.get("SANQUAN_YEAR_SEED", FIRST_SEED))
    for seed in range(first, first + (5 if LONG else 1)):
        followed = play_year(bin_dir, seed)
        expect(f"nobody was advised of {EXPECTED_ADVICE - followed}", seed != FIRST_SEED or followed >= EXPECTED_ADVICE)


CASES = [market_year]

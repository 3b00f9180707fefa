"""Who pays gets the data or the money back, who delivers is paid, and paid time stands still with the use."""

from network import expect

from .play import DAY, EX, KA, SA, cny, digest, facts, later


class Shop:
    """A listed asset whose content is a file, with its owner, a seller and a buyer."""

    def __init__(self, play, live=False, **terms):
        self.play = play
        self.owner, self.seller, self.buyer = play.member("owner"), play.member("seller"), play.member("buyer", 10_000)
        rows = play.unique("rows")
        self.file = self.write(rows)
        fields = play.registration(self.owner, rows)
        fields["dataset"]["real_time"] = live
        self.asset = play.certify(play.do(self.owner, "register_asset", **fields))
        grant = play.operate(self.owner, self.asset, self.seller)
        self.listing = play.listing(self.owner, self.asset, self.seller, grant, **terms)

    def write(self, rows):
        path = self.play.network.directory / f"{rows}.csv"
        path.write_text(rows, encoding="utf-8")
        return str(path)

    def deliver(self, order, file, code="OK"):
        self.play.command("trade", "deliver", "--order", order, "--file", file, "--as", self.seller, code=code)

    def accept(self, order, file, code="OK"):
        self.play.command("trade", "accept", "--order", order, "--file", file, "--as", self.buyer, code=code)

    def accepted_order(self):
        order = self.play.order(self.buyer, self.listing)
        self.deliver(order, self.file)
        self.accept(order, self.file)
        return order


def registered_delivery(play):
    """Only the registered file or a recorded batch of live data can be delivered."""
    shop = Shop(play, live=True)
    order = play.order(shop.buyer, shop.listing)
    batch = shop.write(play.unique("batch"))
    shop.deliver(order, batch, "CONTENT_NOT_REGISTERED")
    play.command("trade", "collect", "--asset", shop.asset, "--file", batch, "--as", shop.owner)
    shop.deliver(order, batch)
    shop.accept(order, shop.file, "DELIVERY_MISMATCH")
    shop.accept(order, batch)


def prompt_payment(play):
    """A silent buyer can withhold neither the payment nor the voucher."""
    shop = Shop(play, acceptance_ms_max="1000")
    next_year = later(364 * DAY)
    play.refused("ACCEPTANCE_TOO_LONG", shop.buyer, "place_order", client_reference=play.unique(), listing=shop.listing,
                 price=cny(10_000), delivery_deadline_ms=later(DAY), acceptance_deadline_ms=next_year)
    order = play.order(shop.buyer, shop.listing, delivery_deadline_ms=str(int(next_year) - 1000),
                       acceptance_deadline_ms=next_year)
    shop.deliver(order, shop.file)
    play.when_due("ORDER_TOO_EARLY", shop.owner, "settle_order", order=order)
    expect("the seller is paid", play.balance(shop.seller) == 5_000)
    play.do(shop.seller, "issue_voucher", order=order)


def paid_time(play):
    """A licence ends later by the time for which its asset is frozen."""
    shop = Shop(play)
    settled = play.command("trade", "settle", "--order", shop.accepted_order(), "--as", EX)
    play.do(KA, "freeze", subject=f"asset/{shop.asset}", reason="inquiry", evidence=digest("tip"),
            expires_ms=later(200_000))
    grants = play.get(f"/v1/rights?asset={shop.asset}&holder={shop.buyer}", shop.buyer)["grants"]
    [licence] = [grant for grant in grants if grant["id"] == facts(settled)["usage_grant"]]
    gained = int(licence["effective_until_ms"]) - int(licence["grant"]["valid_until_ms"])
    expect(f"the licence gains the freeze's 200 s: {gained} ms", 100_000 < gained < 300_000)
    stops = play.get(f"/v1/stops?subject=asset/{shop.asset}", shop.buyer)["stops"]
    expect(f"the licensee finds the stop that it may appeal, without its reason: {stops}",
           [(stop["may_appeal"], "reason" in stop) for stop in stops] == [(True, False)])


def money_back(play):
    """An accepted order of a cancelled asset is refunded, not paid out."""
    shop = Shop(play)
    order = shop.accepted_order()
    play.do(SA, "change_asset_status", asset=shop.asset, change="CANCEL", reason="unlawful", evidence=digest("ruling"))
    play.refused("ASSET_ENDED", shop.seller, "settle_order", order=order)
    play.do(shop.seller, "cancel_order", order=order)
    expect("the buyer has its money", play.balance(shop.buyer) == 10_000)


GUARANTEES = [registered_delivery, prompt_payment, paid_time, money_back]

"""Nobody pays twice, a buyer has time to complain, and an objection keeps the price in escrow."""

import json
import shlex

from network import expect, wait_for

from .orders import Shop
from .play import DAY, KA, SA, cny, digest, facts, later


def a_repeat_pays_once(play):
    """A paid use whose answer came too late is repeated with the printed command, and pays once."""
    owner, user = play.member("owner"), play.member("user", 1_000)
    asset = play.asset(owner)
    play.operate(owner, asset, owner)
    price = {"left_operand": "payAmount", "operator": "eq", "right_operand": ["100"], "unit": "CNY"}
    grant = play.do(owner, "grant_right", asset=asset, holder=user, right="USAGE", actions=["USE"], constraints=[price],
                    valid_from_ms=later(-60_000), valid_until_ms=later(DAY))
    use = {"record_use": {"grant": grant, "action": "USE", "purpose": "it's research", "count": "1", "paid": cny(100)}}
    paid = 0

    def times_out():
        nonlocal paid
        paid += 100
        done = play.cli("--json", "submit", "--file", "-", "--as", user, "--timeout-ms", "1", stdin=json.dumps(use), check=False)
        return json.loads(done.stdout).get("error")

    error = wait_for("the wait ends before the block", times_out)
    wait_for("the use is paid for", lambda: play.balance(owner) == paid)
    expect(f"the use timed out: {error}", error["code"] == "TIMEOUT")
    words = shlex.split(error["detail"].splitlines()[-1])
    play.command(*words[words.index("right"):], code="REFERENCE_USED")
    expect("the repeat paid nothing", play.balance(user) == 1_000 - paid)


def time_to_complain(play):
    """A listing that allows one millisecond for acceptance still leaves the buyer the network's least time."""
    shop = Shop(play, acceptance_ms_max="1")
    least = int(play.get(f"/v1/market/listings/{shop.listing}")["acceptance_ms_min"])
    due = int(later(DAY))
    order = play.order(shop.buyer, shop.listing, delivery_deadline_ms=str(due), acceptance_deadline_ms=str(due + 1))
    delivery = play.command("trade", "deliver", "--order", order, "--file", shop.file, "--as", shop.seller)
    expect(f"the receipt states the deadline: {delivery}", "complaint_deadline" in facts(delivery))
    shown = play.get(f"/v1/market/orders/{order}", shop.buyer)
    gained = int(shown["complaint_deadline_ms"]) - int(shown["order"]["acceptance_deadline_ms"])
    expect(f"the buyer has the least time: {shown}", gained == least - 1)
    play.when_due("ORDER_TOO_EARLY", shop.seller, "settle_order", order=order)


def an_objection_holds_the_price(play):
    """The price stays in escrow under an objection, and the owner cannot get it by appealing once that is upheld."""
    shop = Shop(play)
    order = shop.accepted_order()

    def then():
        return play.get(f"/v1/market/orders/{order}", shop.buyer)["hold"]["then"]

    play.do(KA, "object_to_asset", asset=shop.asset, reason="taken from another", evidence=digest("tip"))
    play.refused("ASSET_OBJECTED", shop.seller, "settle_order", order=order)
    expect("the order shows that the price waits for a decision", then() == "DECISION_AWAITED")
    play.do(SA, "resolve_objection", asset=shop.asset, objector=KA, upheld=True, reason="proven")
    play.do(shop.owner, "appeal_objection", asset=shop.asset, objector=KA, reason="mine", evidence=digest("deed"))
    play.refused("PRICE_HELD", shop.seller, "settle_order", order=order)
    expect("the order shows that the buyer is refunded after the term", then() == "BUYER_REFUNDED")
    play.do(shop.seller, "cancel_order", order=order)
    expect("the buyer has its money", play.balance(shop.buyer) == 10_000)


GUARANTEES = [a_repeat_pays_once, time_to_complain, an_objection_holds_the_price]

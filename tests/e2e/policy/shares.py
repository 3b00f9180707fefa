"""Shares, channels and disputes."""

from guarantees.play import EX, IA, SA, cny
from network import expect

from .shop import Shop
from .walk import PAPER, right, row


def deal(walk, seller, buyer, basis_points, **terms):
    """The fields of a transfer_shares."""
    return {"seller": seller, "buyer": buyer, "basis_points": basis_points, "client_reference": walk.unique(), **terms}


@row(7, "5.1", "the company and its shareholders",
     word="The ledger knows only the stakes that were transferred on it, and no nominee behind a holder.")
def company_stakes(walk):
    """The stakes in a platform company are public and always sum to 10,000 basis points. The company signs each transfer."""
    shop = Shop(walk)
    company, investor = shop.seller, shop.buyer
    terms = {"company": company, "price": cny(6000)}
    walk.do([company, investor], "transfer_shares", **deal(walk, company, investor, 6000, **terms))
    walk.refused("SHARES_NOT_HELD", [company, investor], "transfer_shares", **deal(walk, company, investor, 4001, **terms))
    walk.refused("SIGNATURE_REQUIRED", [investor, shop.owner], "transfer_shares", **deal(walk, investor, shop.owner, 1, **terms))
    walk.sees(f"org show {company}", investor, "6000 (60.00%)", "4000 (40.00%)", reader=None)
    shop.sell()
    walk.sees("report alerts", "related", investor)


@row(8, "5.1", "owners with the sector authority",
     word="The ledger recognises a copy only by its digest, and cannot see data that changes hands elsewhere.")
def channels(walk):
    """An asset is traded, exchanged, shared or open. Open data has no price, and shared data reaches only authorised bodies.
    A certified copy takes the channel of its original."""
    shop, body = Shop(walk, dataset={"access": "PUBLIC"}), walk.body()
    walk.refused("SIGNATURE_REQUIRED", shop.owner, "set_channel", asset=shop.asset, channel="CHANNEL_OPEN")
    walk.do([shop.owner, SA], "set_channel", asset=shop.asset, channel="CHANNEL_OPEN")
    walk.refused("CHANNEL_FORBIDS", shop.seller, "create_listing", **shop.offer())
    walk.command("asset", "channel", "--asset", shop.asset, "--channel", "CHANNEL_SHARE", "--body", body,
                 "--as", shop.owner, "--also", SA)
    walk.refused("BODY_NOT_AUTHORISED", shop.owner, "grant_right", **right(shop.asset, shop.buyer, "USE"))
    walk.do(shop.owner, "grant_right", **right(shop.asset, body, "USE"))
    walk.sees(f"asset show {shop.asset}", "CHANNEL_SHARE", body, reader=shop.owner)
    expect("strangers do not see the bodies", "bodies" not in walk.reads(f"asset show {shop.asset}", shop.buyer))


@row(9, "5.2", "owners")
def ownership(walk):
    """Owners authorise, revoke and transfer shares. A majority binds the others, and each owner is paid by its share."""
    shop = Shop(walk)
    walk.refused("NOT_OWNER", shop.buyer, "grant_right", **right(shop.asset, shop.seller, "USE"))
    walk.command("trade", "shares", "--asset", shop.asset, "--seller", shop.owner, "--buyer", shop.buyer, "--basis-points", "2500",
                 "--price", "50.00:CNY", "--reference", walk.unique(), "--as", shop.owner, "--also", shop.buyer)
    walk.sees(f"asset show {shop.asset}", shop.buyer, "7500 (75.00%)", "2500 (25.00%)")
    walk.refused("OWNER_SIGNATURE_MISSING", [shop.buyer, shop.seller], "transfer_shares",
                 **deal(walk, shop.buyer, shop.seller, 1, asset=shop.asset, price=cny(0)))
    walk.refused("MINORITY_BOUND", shop.buyer, "revoke_right", grant=shop.grant, reason="unwanted")
    walk.do(shop.owner, "revoke_right", grant=shop.grant, reason="unwanted")
    heir = walk.member("heir", 8400)
    walk.do([shop.owner, shop.buyer, heir], "trade_ownership", asset=shop.asset, seller=shop.owner, buyer=heir, price=cny(8400),
            client_reference=walk.unique())
    expect("the first owner has both prices", walk.balance(shop.owner) == 5000 + 6300)
    walk.sees("statement", "50.00", "21.00", reader=shop.buyer)


@row(39, "5.8", "buyer, seller; a panel that the exchange or a supervisor convenes",
     word="The ruling is the panel's judgement.")
def disputes(walk):
    """The price stays in escrow while a panel rules how much of it returns. Either side can appeal once, to a new panel.
    The exchange may decide a small complaint alone, subject to that appeal. Only confirmed organisations sit on a panel."""
    shop = Shop(walk)
    first, second = [walk.member("expert") for _ in range(3)], [walk.member("expert") for _ in range(3)]
    order = walk.do(shop.buyer, "place_order", **shop.order())
    subject = f"order/{order}"
    walk.do(shop.seller, "deliver", order=order, delivered=shop.content)
    walk.do(shop.buyer, "complain", order=order, reason="March is missing", evidence=PAPER)
    walk.sees(f"trade show {order}", "March is missing", reader=EX)
    walk.hidden("FORBIDDEN", f"trade show {order}", first[0])
    walk.attest(shop.seller, "dispute-evidence", subject, reason="the sensors were off")
    walk.sees("waiting", "complaint", order, reader=EX)
    walk.attest(EX, "dispute-panel", subject, to=[*first[:2], shop.owner], code="PANEL_INVALID")
    walk.attest(EX, "dispute-panel", subject, to=first)
    walk.refused("PANEL_REQUIRED", EX, "resolve_complaint", order=order, reason="unfounded")
    walk.sees("waiting", "dispute-opinion", order, reader=first[0])
    walk.sees(f"trade show {order}", "March is missing", "the sensors were off", reader=first[0])
    for member in first[:2]:
        walk.attest(member, "dispute-opinion", subject, refund_basis_points="1000")
    walk.attest(shop.buyer, "dispute-appeal", subject, reason="March matters most")
    walk.refused("ORDER_TOO_EARLY", shop.seller, "settle_order", order=order)
    walk.attest(IA, "dispute-panel", subject, to=second)
    walk.attest(second[0], "dispute-opinion", subject, refund_basis_points="3000")
    walk.attest(second[0], "dispute-opinion", subject, refund_basis_points="0", code="NOT_ON_PANEL")
    walk.attest(second[1], "dispute-opinion", subject, refund_basis_points="3000")
    walk.attest(shop.seller, "dispute-appeal", subject, reason="once more", code="DISPUTE_STATUS")
    walk.do(shop.buyer, "settle_order", order=order)
    expect("30 % returns and the rest is split", [walk.balance(one) for one in (shop.buyer, shop.owner)] == [93_000, 3500])
    walk.sees(f"trade show {order}", "CLOSED", "3000 (30.00%)", reader=shop.buyer)
    walk.sees("statement", "930.00", reader=shop.buyer)


@row(68, "6.3", "contributor, company; accredited appraiser",
     word="The value is the appraiser's opinion, and the parties agree on the stake that it buys.")
def contribution_in_kind(walk):
    """Technology, patents or a data licence buy a stake only with an unrelated appraiser's valuation, which counts once."""
    shop, appraiser = Shop(walk), walk.provider("VALUATION")
    company, inventor = shop.seller, shop.owner
    licence = ("--company", company, "--seller", company, "--buyer", inventor, "--basis-points", "500", "--licence", shop.asset,
               "--licence-until", "+365d", "--reference", walk.unique(), "--as", company, "--also", inventor)
    walk.command("trade", "shares", *licence, code="VALUATION_NEEDED")
    data = walk.attest(appraiser, "valuation", shop.key, method="income", amount="300.00:CNY")
    walk.command("trade", "shares", *licence, "--valuation", data)
    patent = walk.attest(appraiser, "valuation", f"organisation/{inventor}", method="cost", amount="900.00:CNY")
    terms = {"company": company, "valuation": patent}
    walk.do([company, inventor], "transfer_shares", **deal(walk, company, inventor, 1500, **terms))
    walk.refused("VALUATION_USED", [company, inventor], "transfer_shares", **deal(walk, company, inventor, 1500, **terms))
    walk.sees(f"org show {company}", "2000 (20.00%)", "8000 (80.00%)")
    walk.sees(f"record show contribution/{patent}", "900.00", appraiser, reader=company)

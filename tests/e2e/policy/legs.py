"""The rows about agreements: their four modes and their states."""

from guarantees.play import DAY, EX, IA, cny, later
from network import expect

from .shop import Shop
from .walk import MOMENT, PAPER, row


def unpriced(shop, mode, split=()):
    """The fields of a create_listing without a price."""
    fields = shop.offer(mode=mode, split=split)
    del fields["price"]
    return fields


def listed(shop, mode, split=()):
    listing = shop.walk.do([shop.seller, shop.owner], "create_listing", **unpriced(shop, mode, split))
    shop.walk.do(EX, "change_listing", listing=listing, change="APPROVE")
    return listing


def terms(shop, partner, *legs):
    """The flags of `agreement propose`."""
    return ["--reference", shop.walk.unique(), "--to", partner, "--leg", *legs, "--purpose", "research",
            "--notice", str(MOMENT), "--as", shop.seller]


def agreed(shop, *legs):
    """A signed agreement with the shop's buyer, and the fields of a record_use under it."""
    walk = shop.walk
    agreement = walk.command("agreement", "propose", *terms(shop, shop.buyer, *legs))["subject"]
    walk.command("agreement", "sign", "--agreement", agreement, "--as", shop.buyer)
    [licence] = walk.reads(f"agreement show {agreement}", shop.buyer)["licences"]
    return agreement, {"grant": licence["grant"], "action": "USE", "count": "1", "purpose": "research"}


@row(16, "5.2", who="a seller and another member; the owners cosign a listing for exchange",
     word="The revenue that a partner shares is the figure that it reports.")
def four_modes(walk):
    """Authorisation, exchange, trade and cooperation are lists of legs that settle together or not at all."""
    shop, other = Shop(walk), Shop(walk)
    walk.refused("OWNER_SIGNATURE_MISSING", shop.seller, "create_listing", **unpriced(shop, "EXCHANGE_MODE"))
    mine, theirs = listed(shop, "EXCHANGE_MODE"), listed(other, "EXCHANGE_MODE")
    walk.refused("AGREEMENT_REQUIRED", shop.buyer, "place_order", **shop.order(listing=mine))
    walk.command("agreement", "propose", *terms(shop, other.seller, f"licence:{mine}"), code="LEGS_MISMATCH")
    swap = walk.do(shop.seller, "propose_agreement", reference=walk.unique(), to=other.seller, expires_ms=later(DAY),
                   legs=[{"kind": "LICENCE_LEG", "listing": one} for one in (mine, theirs)])
    walk.sees("waiting", f"agreement sign --agreement {swap}", reader=other.seller)
    walk.do(other.seller, "change_listing", listing=theirs, change="PAUSE")
    walk.refused("LISTING_STATUS", other.seller, "sign_agreement", agreement=swap)
    expect("the first leg did not settle alone", other.seller not in walk.sees(f"right list {shop.asset}"))
    walk.do(other.seller, "change_listing", listing=theirs, change="UNPAUSE")
    walk.do(other.seller, "sign_agreement", agreement=swap)
    walk.sees(f"right list {shop.asset}", other.seller)
    walk.sees(f"right list {other.asset}", shop.seller)
    walk.hidden("FORBIDDEN", f"agreement show {swap}", shop.buyer)

    agreed(shop, f"licence:{listed(shop, 'AUTHORISE_MODE')}")
    agreed(shop, f"licence:{shop.listing}", f"money:{shop.listing}:100.00:CNY")
    joint = listed(shop, "COOPERATION_MODE", shop.split(4000))
    cooperation, _ = agreed(shop, f"licence:{joint}", f"revenue:{joint}:2000")
    walk.do(shop.buyer, "share_revenue", agreement=cooperation, reference="q1", revenue=cny(50_000), evidence=PAPER)
    expect("the owner has half of the price and 40 % of the share", walk.balance(shop.owner) == 5000 + 4000)
    walk.sees("agreement list", "AUTHORISE_MODE", "EXCHANGE_MODE", "TRADE_MODE", "COOPERATION_MODE", reader=shop.owner)


@row(32, "5.8", who="the parties; an authority with no stake decides a breach",
     word="Whether there was a breach is the authority's judgement.")
def states_of_a_deal(walk):
    """Listings, orders and agreements move only along their edges. An agreement ends by term, consent, notice, breach
    or revocation, and only a counter-entry reverses its payments."""
    shop = Shop(walk)
    both = [shop.seller, shop.buyer]
    walk.refused("LISTING_STATUS", shop.seller, "change_listing", listing=shop.listing, change="UNPAUSE")
    walk.refused("ORDER_STATUS", EX, "settle_order", order=shop.sell())
    legs = f"licence:{shop.listing}", f"money:{shop.listing}:100.00:CNY"
    agreement, use = agreed(shop, *legs)
    step = {"agreement": agreement, "reason": "see the letter"}
    walk.refused("SIGNATURE_REQUIRED", shop.seller, "change_agreement", change="RETIRE_AGREEMENT", **step)
    walk.do(both, "change_agreement", change="SUSPEND_AGREEMENT", **step)
    walk.refused("AGREEMENT_ON_HOLD", shop.buyer, "record_use", **use)
    walk.do(shop.buyer, "change_agreement", change="RESUME_AGREEMENT", **step)
    walk.do(shop.seller, "change_agreement", change="CLAIM_BREACH", evidence=PAPER, **step)
    walk.sees("waiting", agreement, reader=shop.buyer)
    walk.refused("AGREEMENT_ACTOR", shop.seller, "change_agreement", change="UPHOLD_BREACH", accused=shop.buyer, **step)
    walk.do(IA, "change_agreement", change="UPHOLD_BREACH", accused=shop.buyer, **step)
    walk.refused("GRANT_REVOKED", shop.buyer, "record_use", **use)
    walk.refused("AGREEMENT_STATUS", shop.buyer, "change_agreement", change="RESUME_AGREEMENT", **step)
    back = {"reference": "back", "to": shop.buyer, **step}
    walk.refused("COUNTER_ENTRY_TOO_LARGE", shop.seller, "make_counter_entry", money=cny(5001), **back)
    walk.do(shop.seller, "make_counter_entry", money=cny(1234), **back)
    walk.sees(f"agreement show {agreement}", "AGREEMENT_TERMINATED_FOR_BREACH", "12.34", reader=shop.buyer)

    agreement, use = agreed(shop, *legs)
    walk.do(shop.buyer, "change_agreement", agreement=agreement, change="GIVE_NOTICE", reason="no longer needed")
    walk.wait_until(walk.reads(f"agreement show {agreement}")["ends_ms"])
    walk.refused("GRANT_EXPIRED", shop.buyer, "record_use", **use)
    walk.sees("agreement list", "AGREEMENT_TERMINATED_BY_NOTICE", reader=shop.seller)

"""Owners get their own shares, a use takes what it names, and neither a minority nor a franchise stops trade."""

import json

from network import expect

from guarantees.play import BANK, DAY, EX, KA, SA, cny, digest, facts, later


def split(operator, owners):
    return [{"part": "OPERATOR", "organisation": operator, "basis_points": 10_000 - sum(owners.values())},
            *({"part": "OWNER", "organisation": owner, "basis_points": part} for owner, part in owners.items())]


def product_of(play, operator, grants):
    """Aggregates {source: grant} into a product of the operator; returns it with the grant to list it."""
    inputs = [{"asset": asset, "grant": grant} for asset, grant in sorted(grants.items())]
    output = play.registration(operator, content=digest("".join(grants)))
    product = play.certify(play.do(operator, "aggregate_assets", inputs=inputs, output=output))
    play.do(operator, "declare_stage_not_needed", asset=product, stage="PROCESSED", reason="ready")
    play.do(KA, "record_review", asset=product, kind="SECRECY", passed=True, evidence=digest("review"),
            valid_until_ms=later(DAY))
    return product, play.do(operator, "grant_right", asset=product, holder=operator, right="OPERATION_MANAGEMENT",
                            actions=["LIST", "PRICE", "SUBLICENSE"], valid_from_ms=later(-60_000),
                            valid_until_ms=later(365 * DAY))


def an_owner_gets_its_own_share(play):
    """An operator can neither dilute a source's share, undercut its minimum price nor round it away."""
    owner, friend, operator = (play.member(name) for name in ("owner", "friend", "operator"))
    buyer = play.member("buyer", 104)
    data, junk = play.asset(owner), play.asset(friend)
    play.operate(owner, data, owner)
    stated = play.command("right", "grant", "--as", owner, "--asset", data, "--holder", operator, "--right",
                          "OPERATION_MANAGEMENT", "--action", "AGGREGATE", "--until", "+700d",
                          "--owners-share", "3000", "--price-min", "100:CNY")["subject"]
    product, grant = product_of(play, operator, {data: stated, junk: play.operate(friend, junk, operator)})
    fair = split(operator, {owner: 3_000, friend: 1_000})
    play.refused("OWNER_SHARE_TOO_LOW", operator, "create_listing",
                 **play.offer(owner, product, operator, grant, split=split(operator, {owner: 1, friend: 3_999})))
    play.refused("BELOW_LEAST_PRICE", operator, "create_listing",
                 **play.offer(owner, product, operator, grant, split=fair, price=cny(1)))
    order = play.order(buyer, play.listing(owner, product, operator, grant, split=fair, price=cny(104)), price=cny(104))
    play.do(operator, "deliver", order=order, delivered=digest(data + junk))
    play.do(buyer, "accept_delivery", order=order, received=digest(data + junk))
    play.do(EX, "settle_order", order=order)
    expect("30 % of 104 fen is rounded up", play.balance(owner) == 32)


def a_use_takes_what_it_names(play):
    """A use that pays two grantors must name the total, and its receipt lists them."""
    owner, reseller, user = play.member("owner"), play.member("reseller"), play.member("user", 2_000)
    asset = play.asset(owner)
    play.operate(owner, asset, owner)
    terms = {"asset": asset, "right": "USAGE", "actions": ["SUBLICENSE", "USE"],
             "valid_from_ms": later(-60_000), "valid_until_ms": later(DAY),
             "constraints": [{"left_operand": "payAmount", "operator": "eq", "right_operand": ["500"], "unit": "CNY"}]}
    parent = play.do(owner, "grant_right", holder=reseller, delegation_depth=1, **terms)
    use = {"grant": play.do(reseller, "grant_right", holder=user, parent=parent, **terms), "action": "USE", "count": "1"}
    refusal = play.refused("USE_TOTAL", user, "record_use", paid=cny(500), **use)
    expect("the refusal names the total", facts(refusal, "would_pass")["paid"] == "CNY 1000")
    paid = facts(play.attempt(user, "record_use", paid=cny(1_000), **use))
    expect("the receipt lists the payees", paid[f"payee {owner}"] == paid[f"payee {reseller}"] == "CNY 500")
    expect("the user paid what it signed", play.balance(user) == 1_000)
    use["grant"] = play.do(owner, "grant_right", holder=BANK, **terms)
    play.refused("ROLES_INCOMPATIBLE", BANK, "record_use", paid=cny(500), **use)


def no_minority_stops_you(play):
    """Neither an owner of one basis point nor a second operator can stop trade."""
    major, minor, operator = (play.member(name) for name in ("major", "minor", "operator"))
    owners = [{"organisation": major, "basis_points": 9_999}, {"organisation": minor, "basis_points": 1}]
    registration = play.registration(major, owners=owners)
    asset = play.certify(play.do([major, minor], "register_asset", **registration))
    grant = play.operate(major, asset, operator)
    play.refused("MINORITY_BOUND", minor, "revoke_right", grant=grant, reason="no")
    play.refused("MINORITY_BOUND", minor, "object_to_asset", asset=asset, reason="no", evidence=digest("no"))
    play.listing(major, asset, operator, grant, split=split(operator, {major: 4_999, minor: 1}))
    rival = play.do(major, "grant_right", asset=asset, holder=minor, right="OPERATION_MANAGEMENT", actions=["PROCESS"],
                    valid_from_ms=later(-60_000), valid_until_ms=later(DAY))
    step = {"kind": "STEP_TRANSFORMATION", "tool": "sed", "tool_version": "4.9", "operator": minor,
            "input": registration["content"], "output": digest(play.unique())}
    play.refused("OFFERED_BY_OTHERS", minor, "process_asset", asset=asset, grant=rival, steps=[step])
    play.do([minor, major], "process_asset", asset=asset, grant=rival, steps=[step])


def award_franchise(play, sector, platform, days=1):
    tender = play.do(SA, "open_tender", reference=play.unique(), sector=sector, title={"en": sector}, exclusive=True,
                     bids_open_ms=later(5_000), bids_close_ms=later(9_000), reveal_ends_ms=later(13_000),
                     franchise_term_ms=str(days * DAY))
    sealed = play.cli("--json", "bid-commitment", "--tender", tender, "--bidder", platform, "--currency", "CNY",
                      "--amount", "1", "--proposal", digest("proposal"), "--salt", digest("salt"))
    play.when_due("BIDDING_NOT_OPEN", platform, "submit_bid", tender=tender, commitment=json.loads(sealed.stdout)["commitment"])
    play.when_due("REVEAL_NOT_OPEN", platform, "reveal_bid", tender=tender, price=cny(1), proposal=digest("proposal"),
                  salt=digest("salt"))
    play.when_due("AWARD_TOO_EARLY", SA, "award_tender", tender=tender, winner=platform, reason="only bid")


def a_franchise_spares_your_product(play):
    """A product still sells after another company wins the sector of one of its sources."""
    owner, maker, buyer = play.member("owner"), play.member("maker"), play.member("buyer", 10_000)
    sources = [play.asset(owner, sector=sector) for sector in ("S01", "S09")]
    grants = {source: play.operate(owner, source, maker) for source in sources}
    product, grant = product_of(play, maker, grants)
    play.do(SA, "record_review", asset=product, kind="SECTOR_REVIEW", sector="S09", passed=True,
            evidence=digest("review"), valid_until_ms=later(DAY))
    listing = play.listing(owner, product, maker, grant)
    award_franchise(play, "S09", play.member("platform"))
    play.do(maker, "deliver", order=play.order(buyer, listing), delivered=digest("".join(sources)))
    play.refused("FRANCHISE_REQUIRED", maker, "aggregate_assets", output=play.registration(maker),
                 inputs=[{"asset": source, "grant": grants[source]} for source in sources])


GUARANTEES = [an_owner_gets_its_own_share, a_use_takes_what_it_names, no_minority_stops_you, a_franchise_spares_your_product]

"""Who governs: sectors, the leading group, tenders and franchises."""

from guarantees.play import DAY, EX, IA, KA, LEADERS, SA, cny, later

from .shop import Shop
from .walk import OPERATING, PAPER, right, row


def proposal(walk, **action):
    return {"reference": walk.unique(), "reason": "agreed", "voting_ends_ms": later(600_000), **action}


@row(1, "6.1", "sector authority")
def own_sector(walk):
    """An authority acts only in its own sector, and a shared sector has one lead."""
    sector, owner, bureau = walk.sector(), walk.member("owner"), walk.body()
    walk.refused("LEAD_EXISTS", IA, "grant_role", organisation=bureau, role="SECTOR_AUTHORITY", sector=sector, lead=True)
    walk.do(IA, "grant_role", organisation=bureau, role="SECTOR_AUTHORITY", sector=sector)
    elsewhere = walk.do(owner, "register_asset", **walk.registration(owner))
    walk.refused("NOT_ASSET_AUTHORITY", bureau, "certify_asset", asset=elsewhere)
    walk.certify(elsewhere)
    walk.sees(f"org show {bureau}", sector)
    walk.sees(f"record show sector/{sector}", SA)


@row(2, "6.1", "leading group")
def quorum(walk):
    """A proposal takes effect only when a quorum of the leading group approves it."""
    auditor = walk.member("auditor")
    motion = walk.do(LEADERS[0], "submit_proposal", **proposal(walk, grant_role={"organisation": auditor, "role": "AUDITOR"}))
    walk.refused("ROLE_REQUIRED", IA, "cast_vote", proposal=motion, approve=True)
    walk.do(LEADERS[0], "cast_vote", proposal=motion, approve=True)
    walk.refused("ALREADY_VOTED", LEADERS[0], "cast_vote", proposal=motion, approve=True)
    walk.hidden("FORBIDDEN", f"org balance {EX}", auditor)
    walk.sees("waiting", motion, reader=LEADERS[1])
    walk.do(LEADERS[1], "cast_vote", proposal=motion, approve=True)
    walk.cli("org", "balance", EX, "--as", auditor)
    walk.sees(f"record show proposal/{motion}", LEADERS[1])


@row(4, "5.1", "sector authority; bidders", word="Which bid is best is the organiser's judgement.")
def public_tender(walk):
    """A tender has a notice period, sealed bids and a single award. Only an award makes a platform company."""
    sector, bidder = walk.sector(), walk.member("bidder")
    walk.refused("ROLE_FOLLOWS_FRANCHISE", IA, "grant_role", organisation=bidder, role="PLATFORM_COMPANY", sector=sector)
    walk.refused("NOTICE_TOO_SHORT", SA, "open_tender", **walk.notice(sector, bids_open_ms=later(1500)))
    notice = walk.notice(sector)
    tender = walk.do(SA, "open_tender", **notice)
    bid, opening = walk.seal(tender, bidder)
    walk.wait_until(notice["bids_open_ms"])
    walk.do(bidder, "submit_bid", **bid)
    walk.wait_until(notice["bids_close_ms"])
    walk.refused("BID_MISMATCH", bidder, "reveal_bid", **opening | {"price": cny(8)})
    walk.do(bidder, "reveal_bid", **opening)
    walk.wait_until(notice["reveal_ends_ms"])
    walk.do(SA, "award_tender", tender=tender, winner=bidder, reason="the best bid")
    walk.refused("TENDER_CLOSED", SA, "award_tender", tender=tender, winner=bidder, reason="once more")
    walk.sees(f"record show tender/{tender}", bidder)


@row(6, "5.1", "sector authority; platform company")
def exclusive_franchise(walk):
    """A sector has one exclusive franchise at a time. Only its holder operates there, and only until the term ends.
    One successor can be chosen ahead of time."""
    sector, platform, rival = walk.sector(), walk.member("platform"), walk.member("rival")
    walk.franchise(sector, platform)
    walk.do(SA, "award_tender", **walk.tender(sector, rival))
    walk.refused("FRANCHISE_OVERLAP", SA, "award_tender", **walk.tender(sector, rival))
    shop = Shop(walk, seller=platform, sector=sector)
    walk.refused("FRANCHISE_REQUIRED", shop.owner, "grant_right", **right(shop.asset, rival, "LIST"))
    walk.refused("FRANCHISE_OUTLIVED", shop.owner, "grant_right",
                 **right(shop.asset, platform, "LIST", valid_until_ms=later(1001 * DAY)))
    walk.do(platform, "create_listing", **shop.offer())
    walk.counts("report platforms", "platforms", sector=sector, platform=platform)

    sector = walk.sector()
    shop = Shop(walk, seller=rival, sector=sector)
    award = walk.tender(sector, platform, franchise_term_ms=str(term := walk.moment()))
    ends = later(term - 500)
    walk.do(SA, "award_tender", **award)
    grant = walk.do(shop.owner, "grant_right", **right(shop.asset, platform, *OPERATING, valid_until_ms=ends))
    walk.wait_until(later(term))
    walk.refused("GRANT_EXPIRED", platform, "create_listing", **walk.offer(shop.owner, shop.asset, platform, grant))
    walk.do(rival, "create_listing", **shop.offer())


@row(23, "4", "any registrant", word="The registrant chooses the sector.")
def twenty_sectors(walk):
    """Every asset belongs to one of the twenty sectors or to an approved pilot."""
    owner = walk.member("owner")
    walk.refused("SECTOR_UNKNOWN", owner, "register_asset", **walk.registration(owner, sector="S21"))
    asset = walk.do(owner, "register_asset", **walk.registration(owner, sector="S20"))
    walk.sees("asset list --sector S20", asset)


@row(33, "5.8", "leading group", alone=True)
def rules_by_height(walk):
    """A rule changes at an announced height, and a replay judges each block by the rules of its own height."""
    shop = Shop(walk)
    change = {"name": "market.owners_share_min_basis_points", "value": "1500", "activation_height": "1"}
    walk.refused("ACTIVATION_TOO_EARLY", LEADERS[0], "submit_proposal", **proposal(walk, set_rule_parameter=change))
    walk.do(shop.seller, "create_listing", **shop.offer(split=shop.split(1200)))
    walk.set_parameter(change["name"], 1500)
    walk.refused("NO_OWNER_SHARE", shop.seller, "create_listing", **shop.offer(split=shop.split(1200)))
    walk.sees(f"record show parameter/{change['name']}", "1000", "1500")
    walk.replay()


@row(48, "5.5", "secrecy or cyber-security authority; leading group", word="The grounds are the authority's judgement.")
def emergency_freeze(walk):
    """A freeze stops trade at once, goes to the leading group for ratification and expires by itself."""
    shop = Shop(walk)
    order, buyer = shop.order(), shop.buyer
    grounds = {"subject": shop.key, "reason": "a suspected leak", "evidence": PAPER, "expires_ms": later(2 * walk.moment())}
    walk.refused("ROLE_REQUIRED", buyer, "freeze", **grounds)
    walk.do(KA, "freeze", **grounds)
    walk.refused("SUBJECT_FROZEN", buyer, "place_order", **order)
    walk.sees(f"asset show {shop.asset}", "a suspected leak", reader=shop.owner)
    walk.do(LEADERS[:2], "ratify_freeze", subject=shop.key, expires_ms=grounds["expires_ms"])
    walk.wait_until(grounds["expires_ms"])
    walk.do(buyer, "place_order", **order)


@row(58, "6.1", "informatisation authority")
def pilot_sector(walk):
    """A further sector opens only as an approved pilot."""
    owner = walk.member("owner")
    pilot = {"code": "P99", "name": {"zh": "茶业", "en": "Tea"}, "lead": SA, "reason": "no sector covers it"}
    walk.refused("SECTOR_UNKNOWN", owner, "register_asset", **walk.registration(owner, sector="P99"))
    walk.refused("ROLE_REQUIRED", SA, "approve_pilot_sector", **pilot)
    walk.do(IA, "approve_pilot_sector", **pilot)
    walk.do(owner, "register_asset", **walk.registration(owner, sector="P99"))
    walk.sees("record show sector/P99", "Tea")

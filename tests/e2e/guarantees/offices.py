"""Verdicts follow the data, no office decides alone and for ever, and strangers stop nobody."""

from guarantees.play import DAY, IA, KA, LEADERS, SA, cny, digest, facts, later
from network import expect

GROUNDS = {"reason": "see the report", "evidence": digest("report")}


def licence(asset, holder):
    return {"asset": asset, "holder": holder, "right": "USAGE", "actions": ["USE"],
            "valid_from_ms": later(-60_000), "valid_until_ms": later(DAY)}


def refuse_sale(play, code, asset, seller, buyer):
    play.refused(code, [buyer, seller], "trade_ownership", asset=asset, seller=seller, buyer=buyer, price=cny(100),
                 client_reference=play.unique())


def verdict_follows_data(play):
    """Core or frozen data is neither sold under another name nor given away."""
    owner, buyer = play.member("owner"), play.member("buyer", 100)
    content = digest(play.unique("secret"))
    asset = play.asset(owner, content=content)
    second = play.attempt(owner, "register_asset", **play.registration(owner, content=content))
    expect("the receipt names the first asset", facts(second)["same_content_as"] == asset)
    copy = play.certify(second["subject"])
    play.do(KA, "review_grading", asset=asset, level="CORE", **GROUNDS)
    refuse_sale(play, "LEVEL_CORE", copy, owner, buyer)
    play.refused("LEVEL_CORE", owner, "grant_right", **licence(asset, buyer))
    play.do(KA, "freeze", subject=f"asset/{asset}", expires_ms=later(600_000), **GROUNDS)
    refuse_sale(play, "SUBJECT_FROZEN", copy, owner, buyer)


def office_is_not_final(play):
    """The leading group lifts a suspension, and an appeal undoes a cancellation."""
    owner, user = play.member("owner"), play.member("user")
    asset = play.asset(owner)
    use = {"grant": play.do(owner, "grant_right", **licence(asset, user)), "action": "USE", "count": "1"}
    suspended = play.attempt(SA, "change_asset_status", asset=asset, change="SUSPEND", **GROUNDS)
    expect("the suspension has a deadline", "ratify_until" in facts(suspended))
    play.refused("ASSET_SUSPENDED", user, "record_use", **use)
    play.do(LEADERS[0], "lift_freeze", subject=f"suspension/{asset}", reason="no ground")
    expect("the asset is back", play.get(f"/v1/assets/{asset}")["effective_status"] == "ASSET_CERTIFIED")
    expect("lists say so too", "ASSET_CERTIFIED" in play.cli("asset", "list", "--owner", owner).stdout)
    play.command("asset", "change-status", "--asset", asset, "--change", "CANCEL", "--reason", "forged",
                 "--evidence", digest("report"), "--as", SA)
    play.do(owner, "appeal_objection", asset=asset, objector=SA, **GROUNDS)
    play.do(IA, "resolve_objection", asset=asset, objector=SA, reason="no ground")
    play.do(user, "record_use", **use)
    play.refused("AUTHORITY_HEARD", SA, "change_asset_status", asset=asset, change="CANCEL", **GROUNDS)


def name_is_no_hostage(play):
    """An owner gets its certificate although a stranger registered the name first."""
    owner, squatter = play.member("owner"), play.member("squatter")
    name = play.unique("air")
    squatted = play.do(squatter, "register_asset", **play.registration(squatter, name))
    play.asset(owner, identifier=name)
    play.refused("DUPLICATE_DATASET", SA, "certify_asset", asset=squatted)


def appeal_stops_no_use(play):
    """A dismissed objector neither stops a licence nor costs a buyer its price."""
    owner, user = play.member("owner"), play.member("user", 100)
    asset = play.asset(owner)
    grant = play.do(owner, "grant_right", **licence(asset, user))
    # An authority objects here, because a stranger would have to race the demo's two seconds of notice.
    play.do(KA, "object_to_asset", asset=asset, **GROUNDS)
    play.do(SA, "resolve_objection", asset=asset, objector=KA, reason="no ground")
    refuse_sale(play, "APPEAL_POSSIBLE", asset, owner, user)
    play.do(KA, "appeal_objection", asset=asset, objector=KA, **GROUNDS)
    play.do(user, "record_use", grant=grant, action="USE", count="1")
    refuse_sale(play, "ASSET_OBJECTED", asset, owner, user)


GUARANTEES = [verdict_follows_data, office_is_not_final, name_is_no_hostage, appeal_stops_no_use]

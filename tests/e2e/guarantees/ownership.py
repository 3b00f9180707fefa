"""Changes of owners: each story attempts the harm, then does the honest thing."""

import json

from network import expect

from guarantees.play import DAY, IA, LEADERS, cny, digest, facts, later
from guarantees.shares import product_of


def named_sale(play, asset, seller, buyer, **more):
    return {"asset": asset, "seller": seller, "buyer": buyer, "price": cny(1_000), "client_reference": play.unique(),
            "grants": play.get(f"/v1/assets/{asset}/sale", buyer)["grants"], **more}


def preview(play, buyer, seller, operation):
    shown = play.cli("dry-run", "-", stdin=json.dumps({"as": buyer, "also": [seller], "operations": [operation]}))
    return shown.stdout + shown.stderr


def a_sold_product_stays_sold(play):
    """The buyer of a product sees what its sources take, and the seller can neither revoke nor cancel them."""
    seller, other, buyer = play.member("seller"), play.member("other"), play.member("buyer", 1_000)
    own, foreign = play.asset(seller), play.asset(other)
    grants = {own: play.operate(seller, own, seller, owners_basis_points=4_500, price_min=cny(500)),
              foreign: play.operate(other, foreign, seller)}
    product, _ = product_of(play, seller, grants)
    seen = play.get(f"/v1/assets/{product}/sale", buyer)
    expect(f"the view names the share and who can revoke: {seen}", seen["sources_basis_points"] == 5_500
           and {source["asset"]: source["revocable"] for source in seen["sources"]} == {own: False, foreign: True})
    sale = named_sale(play, product, seller, buyer)
    shown = preview(play, buyer, seller, {"trade_ownership": sale})
    expect(f"so does the dry run: {shown}", all(words in shown for words in ("55.00%", "below CNY 5.00", "CAN BE REVOKED")))
    play.do([buyer, seller], "trade_ownership", **sale)
    revoked = play.refused("OK", seller, "revoke_right", grant=grants[own], reason="I have the money")
    expect(f"the product goes on: {revoked}", "products_go_on_until" in facts(revoked))
    play.refused("SOURCE_PLEDGED", seller, "change_asset_status", asset=own, change="CANCEL", reason="I have the money")
    expect("the source's buyer would be told", "sold products" in play.cli("asset", "sale", own, "--as", other).stdout)
    heir = play.member("heir", 1_000)
    play.do([heir, buyer], "trade_ownership", **named_sale(play, product, buyer, heir))


def a_cosigner_is_bound(play):
    """The buyer is warned that an operator could revoke the seller's own source, and binds it by having it cosign."""
    seller, operator, buyer = play.member("seller"), play.member("operator"), play.member("buyer", 1_000)
    direct, delegated = play.asset(seller), play.asset(seller)
    passed_on = play.do(operator, "grant_right", asset=delegated, holder=seller, right="OPERATION_MANAGEMENT",
                        parent=play.operate(seller, delegated, operator, delegation_depth=2),
                        actions=["AGGREGATE", "PROCESS", "LIST", "PRICE", "SUBLICENSE"],
                        valid_from_ms=later(-30_000), valid_until_ms=later(700 * DAY))
    product, _ = product_of(play, seller, {direct: play.operate(seller, direct, seller), delegated: passed_on})
    sale = named_sale(play, product, seller, buyer)
    shown = preview(play, buyer, seller, {"trade_ownership": sale})
    expect(f"the dry run warns of one source: {shown}", shown.count("CAN BE REVOKED") == 1)
    play.do([buyer, seller, operator], "trade_ownership", **sale)
    revoked = play.refused("OK", operator, "revoke_right", grant=passed_on, reason="my friend has the money")
    expect(f"the product goes on: {revoked}", "products_go_on_until" in facts(revoked))


def a_share_is_only_a_share(play):
    """The buyer of a quarter sees the seller's exclusive right. That right ends once the seller no longer decides alone."""
    seller, buyer = play.member("seller"), play.member("buyer", 2_000)
    asset = play.asset(seller)
    own = play.operate(seller, asset, seller, exclusive=True)
    quarter = named_sale(play, asset, seller, buyer, basis_points=2_500)
    expect("the dry run names it", "a present owner holds an EXCLUSIVE" in preview(play, buyer, seller, {"transfer_shares": quarter}))
    play.do([buyer, seller], "transfer_shares", **quarter)
    terms = ("asset", "sale", asset, "--as", buyer, "--seller", seller, "--basis-points")
    expect("it would end with the rest", "EXCLUSIVE" not in play.cli(*terms, "7499").stdout)
    expect("nobody sells more than it owns", "BAD_REQUEST" in play.cli(*terms, "7501", check=False).stderr)
    play.do([buyer, seller], "transfer_shares", **named_sale(play, asset, seller, buyer, basis_points=7_499))
    play.refused("GRANT_REVOKED", seller, "create_listing", **play.offer(buyer, asset, seller, own))


def no_office_gives_it_away(play):
    """One authority cannot move the asset of an owner without keys to a member."""
    bureau, friend = play.unique("X-BUREAU"), play.member("friend")
    play.do(IA, "register_organisation", id=bureau, name={"en": bureau}, kind="GOVERNMENT_BODY", region="530000", source="catalogue")
    asset = play.do(IA, "register_asset", **play.registration(bureau))
    separation = {"asset": asset, "owner": friend, "evidence": digest("papers"), "reason": "another publisher"}
    play.refused("OFFICE_GIVES_AWAY", IA, "separate_asset", **separation)
    play.do([IA, LEADERS[0]], "separate_asset", **separation)


GUARANTEES = [a_sold_product_stays_sold, a_cosigner_is_bound, a_share_is_only_a_share, no_office_gives_it_away]

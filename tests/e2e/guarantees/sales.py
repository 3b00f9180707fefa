"""Sales of ownership, mandates and tenders: each story attempts the harm, then does the honest thing."""

import json

from network import expect

from guarantees.play import DAY, EX, IA, LEADERS, SA, cny, digest, facts, later


def sale(play, asset, seller, buyer, fen=1_000):
    return {"asset": asset, "seller": seller, "buyer": buyer, "price": cny(fen), "client_reference": play.unique()}


def you_get_what_you_sign(play):
    """A seller that burdens or replaces the data after the buyer has signed is not paid."""
    seller, buyer = play.member("seller"), play.member("buyer", 1_000)
    asset = play.asset(seller, content=digest("the data for sale"))
    play.operate(seller, asset, seller)
    file = str(play.network.directory / "sale.tx")

    def sign():
        document = json.dumps({"trade_ownership": sale(play, asset, seller, buyer)})
        return play.cli("sign", "--as", buyer, "--also", seller, "--out", file, stdin=document).stderr

    shown = sign()
    expect(f"the buyer sees the terms: {shown}", all(term in shown for term in (
        "CNY 10.00", digest("the data for sale"), "stays on the asset: nothing", "end with the sale: 1")))
    play.do(seller, "grant_right", asset=asset, holder="X-PLATFORM-COMPANY", right="USAGE", actions=["USE"],
            exclusive=True, valid_from_ms=later(0), valid_until_ms=later(2_000 * DAY))
    play.command("submit", file, code="SALE_CHANGED")

    expect("the buyer sees the exclusive licence", "EXCLUSIVE" in sign())
    draft = play.refused("OK", buyer, "submit_draft", reference=play.unique(), signers=[seller], expires_ms=later(DAY),
                         operations=[{"trade_ownership": sale(play, asset, seller, buyer)}])
    play.do(seller, "process_asset", asset=asset, steps=[{
        "kind": "STEP_TRANSFORMATION", "tool": "truncate", "tool_version": "1", "operator": seller,
        "input": digest("the data for sale"), "output": digest("what is left of it")}])
    expect("cosign warns", "names other content or grants" in play.cli("cosign", file).stdout)
    play.command("submit", file, code="SALE_CHANGED")
    signature = {"draft": draft["subject"], "content": facts(draft)["content"]}
    tried = play.cli("dry-run", "--as", seller, "--file", "-", stdin=json.dumps({"sign_draft": signature}), check=False)
    expect(f"the dry run warns: {tried.stderr}", "names other content or grants" in tried.stderr)
    play.refused("SALE_CHANGED", seller, "sign_draft", **signature)
    expect("the buyer has its money", play.balance(buyer) == 1_000)
    play.command("trade", "ownership", "--asset", asset, "--seller", seller, "--buyer", buyer, "--price", "1:CNY",
                 "--reference", play.unique(), "--as", buyer, "--also", seller)


def a_seller_keeps_nothing(play):
    """After the sale, the seller can neither license the asset nor read who holds rights on it."""
    seller, buyer = play.member("seller"), play.member("buyer", 1_000)
    asset = play.asset(seller)
    own = play.operate(seller, asset, seller)
    rights = ("--json", "get", f"/v1/rights?asset={asset}&holder={buyer}", "--as", seller)
    play.cli(*rights)
    play.do([buyer, seller], "trade_ownership", **sale(play, asset, seller, buyer))
    play.refused("GRANT_REVOKED", seller, "create_listing", **play.offer(buyer, asset, seller, own))
    expect("the seller reads no more than a stranger", "FORBIDDEN" in play.cli(*rights, check=False).stdout)


def a_mandate_has_limits(play):
    """A broker keeps to the total and the floor, and a refusal does not tell it the client's balance."""
    seller, client = play.member("seller"), play.member("client", 1_234)
    asset = play.asset(seller)
    mandate = ("org", "grant-mandate", "--broker", EX, "--price-max", "2000:CNY", "--until", "+1d", "--may-buy",
               "--may-sell", "--reference", "mandate")
    unlimited = play.cli(*mandate, "--as", seller, "--wait", "final", check=False)
    expect("a strict network refuses a mandate without limits", "MANDATE_UNLIMITED" in unlimited.stdout + unlimited.stderr)
    warned = unlimited.stderr
    expect(f"missing limits are named: {warned}", all(flag in warned for flag in ("--total", "--asset", "--price-min")))
    play.command(*mandate, "--as", seller, "--total", "9000:CNY", "--asset", asset, "--price-min", "1:CNY")
    play.command(*mandate, "--as", client, "--total", "1500:CNY", "--asset", asset, "--price-min", "1000:CNY")
    poor = play.refused("INSUFFICIENT_FUNDS", EX, "trade_ownership", **sale(play, asset, seller, client, 1_500))
    expect(f"the balance is not told: {poor}", "1234" not in facts(poor).values())
    play.do(EX, "trade_ownership", **sale(play, asset, seller, client))
    play.refused("MANDATE_PRICE", EX, "trade_ownership", **sale(play, asset, client, seller, 1))
    play.do(EX, "trade_ownership", **sale(play, asset, client, seller))
    spent = play.refused("MANDATE_TOTAL", EX, "trade_ownership", **sale(play, asset, seller, client))
    expect(f"500 fen are left: {spent}", facts(spent, "would_pass") == {"price_at_most": "500"})


def nothing_stays_pending(play):
    """A tender outlives its organiser's office, and a parameter version that never comes can be withdrawn."""
    tender = play.do(SA, "open_tender", reference=play.unique(), sector="S11", title={"en": "Operation of S11"},
                     bids_open_ms=later(DAY), bids_close_ms=later(2 * DAY), reveal_ends_ms=later(3 * DAY),
                     franchise_term_ms=str(DAY))
    play.refused("NOT_ORGANISER", IA, "cancel_tender", tender=tender, reason="interference")
    play.do(IA, "revoke_role", organisation=SA, role="SECTOR_AUTHORITY", sector="S11", reason="reorganised")
    play.do(IA, "cancel_tender", tender=tender, reason="the organiser has left")

    version = {"name": "party.keys_max", "value": "5", "activation_height": "999999999"}
    play.enact(set_rule_parameter=version)
    play.enact(set_rule_parameter={**version, "withdraw": True})
    play.command("govern", "propose", "--reference", play.unique(), "--reason", "again", "--voting-ends", "+10m",
                 "--parameter", "party.keys_max", "--value", "5", "--at-height", "999999999", "--withdraw",
                 "--as", LEADERS[0], code="VERSION_NOT_PENDING")


GUARANTEES = [you_get_what_you_sign, a_seller_keeps_nothing, a_mandate_has_limits, nothing_stays_pending]

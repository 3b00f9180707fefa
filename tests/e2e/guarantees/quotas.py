"""Nobody fills your memory, acts in your name, reads your records or hides your payments."""

import collections
import json

from network import expect, wait_for

from guarantees.play import AUDITOR, DAY, EX, IA, cny, digest, later


def batch(play, sender, operations, also=()):
    """Sends one transaction of independent operations; counts the codes of their results."""
    document = {"as": sender, "also": also, "mode": "INDEPENDENT", "operations": operations}
    done = play.network.cli("--json", "submit", "--file", "-", "--wait", "final", stdin=json.dumps(document), check=False)
    expect(f"a receipt: {done.stdout[:500]}{done.stderr}", '"receipt"' in done.stdout)
    codes = dict(collections.Counter(result["code"] for result in json.loads(done.stdout)["receipt"]["results"]))
    if play.verbose:
        print(f"    {sender} submits {len(operations)} operations like {json.dumps(operations[0])}\n      {codes}")
    return codes


def offered(play):
    """An owner, its asset and a listing of it."""
    owner, operator = play.member("owner"), play.member("operator")
    asset = play.asset(owner)
    return owner, asset, play.listing(owner, asset, operator, play.operate(owner, asset, operator))


def negotiation(play, listing):
    return {"negotiate": {"listing": listing, "message": "REQUEST", "reference": play.unique(), "price": cny(1)}}


def draft(play, signer):
    return {"submit_draft": {"reference": play.unique(), "signers": [signer], "expires_ms": later(DAY),
                             "operations": [{"set_threshold": {"threshold": 1}}]}}


def nobody_fills_your_memory(play):
    """A member can leave only so much open, and that takes nothing from other members."""
    owner, _, listing = offered(play)
    member = play.member("flooder")
    for places, make in ((128, lambda: negotiation(play, listing)), (64, lambda: draft(play, owner)),
                         (256, lambda: {"register_asset": play.registration(member)})):
        codes = collections.Counter()
        for _ in range(places // 64 + 1):
            codes.update(batch(play, member, [make() for _ in range(64)]))
        expect(f"{places} places: {codes}", codes == {"OK": places, "TOO_MANY_OPEN": 64})
    play.do(owner, "register_asset", **play.registration(owner))


def nobody_acts_in_your_name(play):
    """A company that an exchange entered owns nothing until it is confirmed, and co-owners sign their shares."""
    company, friend = play.unique("X-COMPANY"), play.member("friend")
    key = json.loads(play.cli("--json", "key", "new", company).stdout)
    play.do(EX, "register_organisation", id=company, name={"en": company}, kind="ENTERPRISE", region="530000",
            keys=[key["registration"]], threshold=1)
    play.refused("PARTY_UNCONFIRMED", company, "register_asset", **play.registration(company))
    play.command("org", "confirm", "--id", company, "--key", key["key_id"], "--evidence", digest("licence"), "--as", IA)
    play.do(company, "register_asset", **play.registration(company))
    shares = [{"organisation": company, "basis_points": 1}, {"organisation": friend, "basis_points": 9_999}]
    play.refused("OWNER_SIGNATURE_MISSING", [EX, friend], "register_asset", **play.registration(company, owners=shares))


def nobody_reads_what_is_not_theirs(play):
    """A stranger gets neither a record nor a proof of absence beside it; entitled readers get theirs."""
    owner, asset, listing = offered(play)
    buyer, stranger = play.member("buyer", 50_000), play.member("stranger")
    order = play.order(buyer, listing)

    def voucher():
        return str(play.network.root / play.unique("voucher"))

    for key in (f"balance/{buyer}/CNY", f"balance/{buyer}/CNY/{stranger}", f"escrow/{order}/{stranger}",
                f"right/{asset}/0/{stranger}", f"bid/T-0/0/{stranger}", f"quota/{buyer}"):
        done = play.cli("prove", "state", key, "-o", voucher(), "--as", stranger, check=False)
        expect(f"{key} is forbidden: {done.stdout}{done.stderr}", "FORBIDDEN" in done.stdout + done.stderr)
        if play.verbose:
            print("      FORBIDDEN")
    for reader, key in ((buyer, f"balance/{buyer}/CNY"), (owner, f"right/{asset}/{stranger}"),
                        (AUDITOR, f"balance/{stranger}/CNY")):
        play.cli("prove", "state", key, "-o", voucher(), "--as", reader)


def nobody_hides_your_payments(play):
    """A thousand refused operations of a stranger hide neither an asset's payments nor its history."""
    seller, buyer, stranger = play.member("seller"), play.member("buyer", 100), play.member("stranger")
    asset = play.asset(seller)
    for _ in range(10):
        codes = batch(play, stranger, [{"object_to_asset": {"asset": asset}}] * 100)
        expect(f"all are refused: {codes}", codes == {"MISSING_FIELD": 100})
    play.do([seller, buyer], "trade_ownership", asset=asset, seller=seller, buyer=buyer, price=cny(100),
            client_reference=play.unique())

    def indexed():
        node = play.get(f"/v1/assets/{asset}/provenance", seller)["nodes"][0]
        return not node["payments_left_off"] and node["payments"]

    expect("the sale is listed", [one["payer"] for one in wait_for("all payments are shown", indexed)] == [buyer])
    entries = play.get(f"/v1/assets/{asset}/history?only=done")["entries"]
    expect(f"registration, grading, certificate and sale: {entries}", len(entries) == 4)


GUARANTEES = [nobody_fills_your_memory, nobody_acts_in_your_name, nobody_reads_what_is_not_theirs,
              nobody_hides_your_payments]

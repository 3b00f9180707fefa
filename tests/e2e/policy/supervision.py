"""Notices, incidents, findings and sanctions."""

from guarantees.play import EX, IA, LEADERS, cny, later

from .shop import Shop
from .votes import FINALIZE, NOTARIZE, NULLIFY, PROPOSAL, logged
from .walk import CA, PAPER, YEAR, review, row


@row(46, "5.5", "authorities; the addressee",
     word="An acknowledgement shows that the notice arrived, not that it was followed.")
def notices(walk):
    """The addressee must acknowledge guidance and alerts before it lists again. A preventive hold expires by itself."""
    shop = Shop(walk)
    ends = later(walk.moment())
    walk.do(CA, "freeze", subject=shop.key, reason="a precaution", evidence=PAPER, expires_ms=ends)
    walk.refused("SUBJECT_FROZEN", shop.seller, "create_listing", **shop.offer())
    sent = [walk.attest(CA, "alert", shop.seller, summary="Unusual downloads"),
            walk.attest(IA, "guidance", shop.seller, summary="Rotate your keys")]
    walk.sees("waiting", *sent, reader=shop.seller)
    walk.wait_until(ends)
    for notice in sent:
        walk.overdue(notice)
        walk.stopped("notices-answered", "ANSWER_OVERDUE", shop.seller, "create_listing", **shop.offer())
        walk.attest(shop.owner, "acknowledgement", answers=notice, code="STATEMENT_SIGNER")
        walk.attest(shop.seller, "acknowledgement", answers=notice)
    walk.do(shop.seller, "create_listing", **shop.offer())


@row(47, "5.5", "the asset's parties; cyber-security authority",
     word="That an incident happened and was contained is its signers' word. Nothing shows one that nobody reports.")
def incident(walk):
    """An incident is assigned with a deadline and stops trade until the authority closes it. If the authority stays silent
    for ten working days after the containment, trade resumes."""
    shop = Shop(walk)
    order = shop.order()
    opened = walk.attest(CA, "incident", shop.asset, to=shop.seller, severity="high", summary="A backup leaked")
    walk.stopped("incidents-contained", "ANSWER_OVERDUE", shop.buyer, "place_order", **order)
    walk.overdue(opened)
    walk.sees(f"report due --party {shop.seller}", opened)
    walk.attest(CA, "incident-closure", answers=opened, code="ANSWER_MISMATCH")
    contained = walk.attest(shop.seller, "incident-containment", answers=opened, summary="Keys replaced")
    walk.stopped("incidents-contained", "CLOSURE_AWAITED", shop.buyer, "place_order", **order)
    walk.attest(shop.seller, "incident-closure", answers=contained, code="STATEMENT_SIGNER")
    walk.attest(CA, "incident-closure", answers=contained)
    walk.do(shop.buyer, "place_order", **order)


@row(49, "5.5", "authorities; exchange",
     word="That the cited record deserves the sanction is the signer's judgement.")
def sanction(walk):
    """Whoever revokes a role or a listing first signs a sanction that cites a record about that party or listing. Two
    contradicting messages from a validator become such a record once the ledger has checked their signatures."""
    shop = Shop(walk)
    removal = {"listing": shop.listing, "change": "REVOKE_LISTING", "reason": "misleading"}
    expulsion = {"organisation": shop.seller, "role": "EXCHANGE_MEMBER", "reason": "misleading"}
    walk.stopped("listing-sanction", "STATEMENT_MISSING", IA, "change_listing", **removal)
    walk.stopped("role-sanction", "STATEMENT_MISSING", EX, "revoke_role", **expulsion)
    walk.attest(EX, "sanction", shop.seller, measure="revoke-role", cites="order/O-0", code="CITATION_INVALID")
    walk.attest(EX, "sanction", shop.seller, measure="revoke-role", cites="sector/S07", code="CITATION_UNRELATED")
    walk.attest(IA, "sanction", f"listing/{shop.listing}", measure="revoke-listing", cites=shop.key)
    walk.do(IA, "change_listing", **removal)
    decision = walk.attest(EX, "sanction", shop.seller, measure="revoke-role", cites=f"listing/{shop.listing}")
    walk.do(EX, "revoke_role", **expulsion)
    walk.sees(f"statements show {decision}", shop.listing, reader=shop.seller)

    [node] = walk.network.validators
    accused, vote, final = f"node/{node.name}", logged(walk, NOTARIZE, b"a"), logged(walk, FINALIZE, b"a")
    nullify = logged(walk, NULLIFY)
    for other in (vote, final, nullify, logged(walk, NOTARIZE, b"b", view=2), logged(walk, NOTARIZE, b"b", chain=PAPER), "00"):
        walk.attest(shop.owner, "equivocation", accused, first=vote, second=other, code="EQUIVOCATION_UNPROVEN")
    for first, second in ((vote, logged(walk, NOTARIZE, b"b")), (nullify, final),
                          (logged(walk, PROPOSAL, b"a"), logged(walk, PROPOSAL, b"b"))):
        proof = walk.attest(shop.owner, "equivocation", accused, first=first, second=second)
    walk.attest(LEADERS[:2], "sanction", accused, measure="warning", cites=f"statement/{proof}")


@row(50, "5.5", "informatisation authority; leading group", alone=True)
def approval_clock(walk):
    """An overdue certificate, review or listing check passes to a higher office, which finds it among its tasks."""
    shop = Shop(walk)
    listing = walk.do(shop.seller, "create_listing", **shop.offer())
    walk.refused("NOT_THE_EXCHANGE", IA, "change_listing", listing=listing, change="APPROVE")
    asset = walk.do(shop.owner, "register_asset", **walk.registration(shop.owner))
    walk.refused("NOT_ASSET_AUTHORITY", IA, "certify_asset", asset=asset)
    unreviewed = Shop(walk, seller=shop.seller, raw=True)
    walk.do(shop.seller, "process_asset", **unreviewed.step("STEP_CLEANING", shop.seller))
    walk.refused("NOT_REVIEW_AUTHORITY", LEADERS[:2], "record_review", **review(unreviewed.asset, "SECRECY"))
    walk.wait_until(later(32_000))  # the default of asset.review_periods, and the public notice before it
    walk.sees("waiting", asset, listing, reader=IA)
    walk.sees("waiting", unreviewed.asset, reader=LEADERS[0])
    walk.do(IA, "certify_asset", asset=asset)
    walk.do(IA, "change_listing", listing=listing, change="APPROVE")
    walk.do(LEADERS[:2], "record_review", **review(unreviewed.asset, "SECRECY"))


@row(51, "5.5", "authorities; the inspected party",
     word="Whether a remedy suffices is the inspector's judgement.")
def inspection(walk):
    """Each finding of an inspection has a deadline. An overdue finding stops trade until the inspector accepts the remedy, or
    stays silent for ten working days. The inspector can reject a remedy, and the inspected party can appeal."""
    shop = Shop(walk)
    order = shop.order()
    visits = [walk.attest(IA, "inspection", subject, summary="Yearly visit") for subject in (shop.asset, shop.seller)]
    findings = [walk.attest(IA, "finding", answers=visit, summary="No access log") for visit in visits]
    walk.overdue(findings[1])
    walk.sees("waiting", *findings, reader=shop.seller)
    walk.stopped("asset-remedied", "ANSWER_OVERDUE", shop.buyer, "place_order", **order)
    walk.sees(f"market show {shop.listing}", "LISTING_BLOCKED", findings[0], reader=shop.seller)
    walk.attest(shop.seller, "remedy", answers=findings[0], summary="The log is on")
    walk.stopped("asset-remedied", "CLOSURE_AWAITED", shop.buyer, "place_order", **order)
    walk.sees("waiting", findings[0], reader=IA)
    walk.do(IA, "decide_stop", subject=f"statement/{findings[0]}", reason="the log was checked")
    walk.stopped("seller-remedied", "ANSWER_OVERDUE", shop.buyer, "place_order", **order)
    walk.attest(shop.seller, "remedy", answers=findings[1], summary="The log is on")
    walk.do(IA, "decide_stop", subject=f"statement/{findings[1]}", reason="the log was checked")
    walk.do(shop.buyer, "place_order", **order)


@row(62, "6.1", "informatisation authority; seller",
     word="Revenue and costs are the seller's figures. "
          "The ceiling limits each payment, not their sum, a sale of ownership or a product with new content.")
def public_assets(walk):
    """Fees for public data stay within the sector's ceiling in every currency, and the seller publishes each year's accounts
    by the end of June."""
    sector = walk.sector()
    shop = Shop(walk, sector=sector, source_class="PUBLIC_DATA")
    walk.attest(IA, "fee-ceiling", f"sector/{sector}", amount=["100.00:CNY", "10.00:USD"])
    walk.attest(shop.seller, "public-disclosure", shop.seller, year=2000, revenue="0.00:CNY", cost="0.00:CNY")
    walk.stopped("public-disclosed", "STATEMENT_MISSING", shop.seller, "create_listing", **shop.offer())
    walk.attest(shop.seller, "public-disclosure", shop.seller, year=YEAR, revenue="812.00:CNY", cost="790.00:CNY")
    walk.stopped("public-fee", "STATEMENT_MISSING", shop.seller, "create_listing", **shop.offer(price=cny(10_001)))
    walk.do(shop.seller, "create_listing", **shop.offer())
    for currency, most in (("USD", 1000), ("EUR", 1300)):
        walk.do(shop.seller, "create_listing", **shop.offer(price={"currency": currency, "amount": str(most)}))
        walk.stopped("public-fee", "STATEMENT_MISSING", shop.seller, "create_listing",
                     **shop.offer(price={"currency": currency, "amount": str(most + 1)}))
    walk.sees("report disclosure", shop.seller, "812.00", "USD", reader=shop.buyer)

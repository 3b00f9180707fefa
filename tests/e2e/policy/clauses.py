"""The end of a franchise, information in combination, and the plan of a pilot sector."""

from guarantees.play import IA, KA, LEADERS, SA, later

from .shop import Shop
from .walk import PAPER, row


@row(75, "5.4", "platform company; sector authority with the leading group",
     word="Whether a finding justifies the revocation is the judgement of the authority and the leading group.")
def franchise_ends(walk):
    """A company may surrender its franchise. An authority may revoke it on a finding, if the leading group ratifies.
    Paid licences survive, and a successor that was already chosen begins at once."""
    sector, first, second = walk.sector(), walk.member("platform"), walk.member("platform")
    walk.franchise(sector, first)
    shop = Shop(walk, seller=first, sector=sector)
    shop.sell()
    walk.do(SA, "award_tender", **walk.tender(sector, second))
    ending = {"role": "PLATFORM_COMPANY", "sector": sector, "reason": "the platform is idle"}
    walk.refused("SIGNATURE_REQUIRED", SA, "revoke_role", organisation=first, **ending)
    walk.do(first, "revoke_role", organisation=first, **ending)
    [licence] = walk.reads(f"right list {shop.asset} --holder {shop.buyer}")["grants"]
    walk.do(shop.buyer, "record_use", grant=licence["id"], action="USE", count="1", purpose="research")

    revocation = ending | {"organisation": second}
    walk.refused("STATEMENT_MISSING", LEADERS[0], "submit_proposal", reference=walk.unique(), reason="idle",
                 voting_ends_ms=later(600_000), revoke_role=revocation)
    visit = walk.attest(SA, "inspection", second, summary="Yearly visit", sector=sector)
    finding = walk.attest(SA, "finding", answers=visit, summary="No data is offered")
    walk.overdue(finding)
    decision = walk.attest(SA, "franchise-revocation", second, sector=sector, finding=f"statement/{finding}", reason="idle")
    walk.enact(revoke_role=revocation)
    walk.sees("record show franchise-end/", decision)


@row(76, "5.5", "secrecy authority", alone=True,
     word="The ledger counts datasets. What they reveal together is the authority's judgement.")
def combination(walk):
    """The secrecy authority gets an alert when a buyer and its related parties collect many datasets of a sector or
    region. With `combination.review_required`, the next dataset needs its review first."""
    sector = walk.sector()
    shops = [Shop(walk, sector=sector) for _ in range(2)]
    buyer = shops[1].buyer = shops[0].buyer
    walk.set_parameter("combination.sector_datasets", 1)
    walk.set_parameter("combination.review_required", 1)
    shops[0].sell()
    walk.refused("STATEMENT_MISSING", buyer, "place_order", **shops[1].order())
    walk.attest(KA, "combination-review", buyer, scope=sector)
    shops[1].sell()
    walk.sees("report alerts --rule combination", buyer, reader=KA)


@row(77, "6.1", "the future lead; informatisation authority", alone=True,
     word="The ledger holds only the plan's digest, and the authority judges the plan.")
def pilot_plan(walk):
    """A pilot sector applies with an implementation plan, and the approval cites it. With `pilot.plan_required`, there
    is no approval without one."""
    pilot = {"code": "P98", "name": {"zh": "花卉", "en": "Flowers"}, "lead": SA, "reason": "no sector covers it"}
    walk.set_parameter("pilot.plan_required", 1)
    walk.refused("STATEMENT_MISSING", IA, "approve_pilot_sector", **pilot)
    application = walk.attest(SA, "pilot-application", SA, set="code=P98", summary="Open the flower auctions")
    walk.refused("CITATION_INVALID", IA, "approve_pilot_sector", application=application, **pilot | {"code": "P97"})
    walk.do(IA, "approve_pilot_sector", application=application, **pilot)
    walk.sees("record show pilot/P98", application, PAPER)

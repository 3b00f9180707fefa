"""Plans, requests, and matters that several offices share."""

from guarantees.play import EX, IA, LEADERS, SA

from .shop import Shop
from .walk import YEAR, row


@row(64, "6.1", "office of the leading group", word="The score is the office's judgement.")
def office(walk):
    """The office monitors and assesses sectors while the leading group delegates that. It has no vote."""
    bureau, sector = walk.body(), walk.sector()
    walk.enact(grant_role={"organisation": bureau, "role": "OFFICE"})
    motion = walk.command("govern", "code-list", "label", "weather", "--title-en", "Weather", "--title-zh", "气象", "--as", bureau)
    walk.refused("ROLE_REQUIRED", bureau, "cast_vote", proposal=motion["subject"], approve=True)
    delegation = walk.attest(LEADERS[:2], "monitoring-delegation", bureau)
    report = walk.attest(bureau, "monitoring-report", f"sector/{sector}", score=70, summary="Few datasets")
    walk.sees("waiting", report, reader=SA)
    walk.sees("report scorecard", sector, reader=bureau)
    walk.do(LEADERS[:2], "end_statement", statement=delegation, reason="the year is over")
    walk.attest(bureau, "monitoring-report", f"sector/{sector}", score=80, summary="Better", code="STATEMENT_SIGNER")


@row(69, "6.1", "leading group, its office or a sector's lead",
     word="That the cited records fulfil the task is the assignee's word. A government body may cite any record.")
def yearly_plan(walk):
    """Each task of a plan has an owner and a deadline. Its completion cites a record that concerns that owner."""
    owner = walk.member("owner")
    plan = walk.attest(SA, "yearly-plan", f"sector/{walk.sector()}", year=YEAR, summary="Open the sector")
    task = walk.attest(SA, "task", answers=plan, to=owner, summary="Register a dataset")
    asset = walk.asset(owner)
    walk.overdue(task)
    walk.counts("report plan", "tasks", statement=task, status="OVERDUE")
    walk.sees("waiting", task, reader=owner)
    walk.attest(owner, "task-completion", answers=task, cites="listing/L-0", code="CITATION_INVALID")
    walk.attest(owner, "task-completion", answers=task, cites="sector/S07", code="CITATION_UNRELATED")
    walk.attest(EX, "task-completion", answers=task, cites=f"asset/{asset}", code="STATEMENT_SIGNER")
    walk.attest(owner, "task-completion", answers=task, cites=f"asset/{asset}")
    walk.counts("report plan", "tasks", statement=task, status="ANSWERED")


@row(70, "3.2", "any member; exchange, platform or sector authority",
     word="That a listing meets the need, or that none does, is the word of whoever answers.")
def requests(walk):
    """A request for data must be answered by a deadline, with listings that have not ended or with a reason."""
    sector = walk.sector()
    shop = Shop(walk, sector=sector)
    request, other = (walk.attest(shop.buyer, "data-request", shop.buyer, sector=sector, summary=summary)
                      for summary in ("Daily visitors", "Hotel prices"))
    walk.sees("waiting", request, reader=EX)
    walk.attest(EX, "data-offer", answers=request, listing="listing/L-0", code="CITATION_INVALID")
    withdrawn = shop.list()
    walk.do(shop.seller, "change_listing", listing=withdrawn, change="DELIST")
    walk.attest(EX, "data-offer", answers=request, listing=f"listing/{withdrawn}", code="STATEMENT_CONTRADICTED")
    walk.attest(EX, "data-offer", answers=request, listing=f"listing/{shop.listing}")
    walk.attest(SA, "data-unavailable", answers=other, reason="Nobody collects them")
    walk.sees("report requests", "Daily visitors", shop.listing, reader=shop.buyer)


@row(73, "6.1", "lead and other authorities of a sector")
def lead_decides(walk):
    """In a shared sector the lead decides a joint matter, after all opinions or after their deadline."""
    sector, owner, bureau = walk.sector(), walk.member("owner"), walk.body()
    walk.do(IA, "grant_role", organisation=bureau, role="SECTOR_AUTHORITY", sector=sector)
    heard, unheard = (walk.do(owner, "register_asset", **walk.registration(owner, sector=sector)) for _ in range(2))
    silence = walk.attest(SA, "joint-matter", unheard, to=bureau, summary="Certify?")
    walk.attest(SA, "joint-decision", answers=silence, code="ANSWERS_PENDING")
    walk.overdue(silence)
    walk.stopped("lead-waits", "ANSWER_OVERDUE", SA, "certify_asset", asset=unheard)
    walk.attest(SA, "joint-decision", answers=silence)
    walk.do(SA, "certify_asset", asset=unheard)

    walk.stopped("lead-decides", "STATEMENT_MISSING", bureau, "certify_asset", asset=heard)
    matter = walk.attest(SA, "joint-matter", heard, to=bureau, summary="Certify?")
    walk.sees("waiting", matter, reader=bureau)
    walk.attest(bureau, "joint-opinion", answers=matter)
    walk.attest(bureau, "joint-decision", answers=matter, code="STATEMENT_SIGNER")
    walk.attest(SA, "joint-decision", answers=matter)
    again = walk.attest(SA, "joint-matter", heard, to=bureau, summary="New doubts")
    walk.attest(bureau, "joint-opinion", answers=again)
    veto = walk.attest(SA, "joint-decision", answers=again, negative=True)
    walk.stopped("lead-refuses", "STATEMENT_FORBIDS", bureau, "certify_asset", asset=heard)
    walk.do(SA, "end_statement", statement=veto, reason="the doubts are settled")
    walk.do(bureau, "certify_asset", asset=heard)

"""What supervisors measure."""

import json

from guarantees.play import IA, SA, cny, digest
from network import expect

from .shop import Blend, Shop
from .walk import PAPER, row


@row(3, "5.4", "informatisation authority; auditor")
def market_report(walk):
    """The market report for a given height is the same, byte for byte, whenever it is made."""
    sector = walk.sector()
    shop = Shop(walk, sector=sector)
    shop.sell()
    walk.counts(f"report market-day --sector {sector}", "totals", reader=IA, trades="1")
    scope = f"--sector {sector} --csv --at {walk.height()}"
    first = walk.sees(f"report market-day {scope}", shop.buyer)
    shop.sell()
    expect("a later sale changes nothing", walk.sees(f"report market-day {scope}") == first)
    walk.hidden("AUTHENTICATION_REQUIRED", "report market-day", None)


@row(21, "4", "any member",
     word="The ledger counts digests. That real data stands behind each is the certifier's judgement.")
def catalogue_target(walk):
    """Only distinct, certified datasets whose files the public can obtain count towards the target of 200."""
    owner, sector = walk.member("owner"), walk.sector()
    content = digest(walk.unique())
    for changes in ({"content": content}, {"content": content}, {"dataset": {"access": "NON_PUBLIC"}}):
        walk.asset(owner, sector=sector, **changes)
    walk.do(owner, "register_asset", **walk.registration(owner, sector=sector))
    walk.counts("report catalogue", "sectors", sector=sector, registered="4", active="1")
    walk.counts("report catalogue", "totals", reader=owner, target="200")
    walk.counts("report scorecard", "authorities", sector=sector, active="1", obtainable="0")


@row(37, "5.8", "owner; buyer; auditor",
     word="The seller states the digest. Only the buyer can compare it with what arrived.")
def custody(walk):
    """A delivery must match the registered data. Its digest leads to every source and grant, also as W3C PROV."""
    blend = Blend(walk).make()
    order = walk.do(blend.buyer, "place_order", **blend.order())
    walk.refused("CONTENT_NOT_REGISTERED", blend.seller, "deliver", order=order, delivered=PAPER)
    blend.sell()
    graph = walk.sees(f"asset provenance {blend.content} --format prov", blend.buyer, *blend.sources, *blend.grants)
    expect("the export links the product to its sources", len(json.loads(graph)["wasDerivedFrom"]) >= 2)
    walk.sees(f"report descendants --asset {blend.sources[0]}", blend.asset, reader=blend.owner)
    incomes = [int(line["net"]) for asset in (*blend.sources, blend.asset)
               for line in walk.reads(f"report descendants --asset {asset}", blend.owner)["tables"][3]["rows"]]
    credited = int(walk.counts("statement", "statement", reader=blend.owner, kind="settlement")["credit"])
    expect(f"the incomes {incomes} count the owner's {credited} once", sum(incomes) == credited)


@row(38, "3.1", "informatisation authority; auditor", word="Alerts know only the trades and stakes on the ledger.")
def surveillance(walk):
    """Nobody trades with itself. Round trips and price jumps raise alerts for supervisors, as do related parties (row 7)."""
    one, other = walk.member("trader", 100_000), walk.member("trader", 100)
    asset = walk.asset(one)

    def sale(seller, buyer, fen):
        return {"asset": asset, "seller": seller, "buyer": buyer, "price": cny(fen), "client_reference": walk.unique()}
    walk.refused("SELF_TRADE", one, "trade_ownership", **sale(one, one, 100))
    walk.do([one, other], "trade_ownership", **sale(one, other, 100))
    walk.do([other, one], "trade_ownership", **sale(other, one, 100_000))
    for rule in ("return", "price-jump"):
        walk.counts("report alerts", "alerts", reader=IA, rule=rule, asset=asset)
    walk.hidden("FORBIDDEN", "report alerts", one)


@row(59, "6.1", "supervisors; each platform for itself",
     word="The formula counts what parties register, such as datasets that they declare real-time.")
def scorecard(walk):
    """Platforms and sector authorities are scored from the ledger by a published, versioned formula."""
    sector, platform = walk.sector(), walk.member("platform")
    walk.franchise(sector, platform)
    Shop(walk, seller=platform, sector=sector).sell()
    walk.counts("report scorecard", "platforms", reader=platform, platform=platform, score="73.00")
    walk.counts("report scorecard", "authorities", sector=sector, authority=SA, score="40.00", obtainable="0")
    walk.counts("report scorecard", "formula", version="2")


@row(22, "4", "owner; collection provider", alone=True,
     word="The collector says how many heartbeats were due, and the ledger cannot see what a batch holds.")
def real_time_rate(walk):
    """A dataset counts towards the real-time target of 60% only while its daily summary shows that collection was on time.
    The report also gives the share that recorded batches bear out. With `policy.evidence`, a summary cannot claim more."""
    owner, collector = walk.member("owner"), walk.provider("COLLECTION")
    others = int(walk.counts("report catalogue", "totals")["real_time"])
    prompt, slow, _ = (walk.asset(owner, dataset={"real_time": True}) for _ in range(3))
    day = {"day": "yesterday", "expected": 24, "standard": "GBT-38619-2020"}
    walk.attest(collector, "collection-day", prompt, on_time=24, code="STATEMENT_COSIGNER", **day)
    walk.attest(owner, "collection-day", slow, on_time=25, code="STATEMENT_VALUE", **day)
    walk.attest([collector, owner], "collection-day", prompt, on_time=24, **day)
    walk.attest(owner, "collection-day", slow, on_time=12, **day)
    height = walk.height()
    active = walk.counts(f"report catalogue --at {height}", "totals", real_time=str(others + 3))["active"]
    walk.counts(f"report targets --at {height}", "targets", measure="real-time", fraction=f"1/{active}")
    walk.counts(f"report targets --at {height}", "recorded", fraction=f"0/{active}")

    walk.decree("govern policy evidence")
    day |= {"day": "today", "expected": 2}
    walk.do(owner, "record_collection", asset=slow, content=digest(walk.unique()))
    walk.attest(owner, "collection-day", slow, on_time=2, code="STATEMENT_CONTRADICTED", **day)
    walk.do(owner, "record_collection", asset=slow, content=digest(walk.unique()))
    walk.attest(owner, "collection-day", slow, on_time=2, **day)
    walk.counts("report targets", "recorded", fraction=f"1/{active}")
    walk.decree("govern policy evidence --retire")


@row(60, "4", "informatisation authority; any member",
     word="Which company is a key enterprise is the authority's judgement.")
def platform_target(walk):
    """Live platforms and designated key enterprises are counted separately. A government body is no key enterprise."""
    company, sector = walk.member("company"), walk.sector()
    walk.attest(company, "key-enterprise", company, code="STATEMENT_SIGNER")
    walk.attest(IA, "key-enterprise", walk.body(), code="STATEMENT_CONTRADICTED")
    designation = walk.attest(IA, "key-enterprise", company)
    walk.counts("report targets", "targets", reader=company, measure="key-enterprises", reached="1")
    walk.do(IA, "end_statement", statement=designation, reason="it became a platform")
    walk.franchise(sector, company)
    walk.counts("report targets", "targets", measure="key-enterprises", reached="0")
    walk.counts("report platforms", "platforms", sector=sector, platform=company)
    walk.counts("report platforms", "totals", target="20")

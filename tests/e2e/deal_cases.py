"""The table of deals on a real node. The statements, which the node closes against the balances, are the reference."""

import collections
import json
import re

from guarantees.play import AUDITOR, DAY, EX, IA, KA, SA, Play, cny, digest, later
from guarantees.sales import sale
from guarantees.shares import product_of
from network import Network, expect


def rows_of(network, target, reader=AUDITOR):
    rows, cursor = [], ""
    while True:
        page = json.loads(network.cli("get", target + (cursor and f"&cursor={cursor}"), "--as", reader).stdout)
        rows += page["tables"][0]["rows"]
        if not (cursor := page.get("next_cursor")):
            return rows


def agrees_with_statements(network):
    """Every party's income and cost, the money in escrow, and the market's turnover. Returns the deals."""
    found = rows_of(network, "/v1/deals?limit=5")
    expect("pages change nothing", found and found == rows_of(network, f"/v1/deals?limit={len(found) + 100}"))
    parts = rows_of(network, "/v1/deals?table=parts")
    income, cost = collections.Counter(), collections.Counter()
    for part in parts:
        income[part["payee"]] += int(part["received"]) - int(part.get("advanced", 0))
    for deal in found:
        cost[deal["buyer"]] += int(deal["paid"]) - int(deal["returned"])
        held = sum(int(part["held"]) for part in parts if part["deal"] == deal["id"])
        expect(f"the parts hold all that is held: {deal}", held == int(deal["held"]))
    for party in {*income, *cost}:
        lines = rows_of(network, f"/v1/statement?details=true&currency=CNY&party={party}")
        lines = [line for line in lines if "id" in line and line["kind"] not in ("issue", "redemption")]
        net, credit, debit = (sum(int(line.get(name, 0)) for line in lines) for name in ("net", "credit", "debit"))
        booked = [net, net - credit + debit]
        expect(f"{party} has booked {booked}, and its deals give {income[party]}, {cost[party]}", booked == [income[party], cost[party]])
    advanced = sum(int(part.get("advanced", 0)) for part in parts)
    for report, name, column, more in (("money?", "escrow", "held", advanced), ("market-day?net=true", "net", "net", 0)):
        [total] = [row for row in rows_of(network, f"/v1/reports/{report}") if row.get("currency") == "CNY"]
        expect(f"the deals add up to {total}", int(total[name]) == more + sum(int(deal[column]) for deal in found))
    return found


def shows(rows, columns, wanted):
    found = [" ".join("hidden" if name in row.get("hidden", ()) else str(row.get(name, "-")) for name in columns.split()) for row in rows]
    expect(f"{columns} are {wanted}: {found}", found == wanted)


def check_sector_authority(play: Play, source: str, seller: str, buyer: str) -> None:
    """`source` is the only asset of sector S02, and its product lies in S01."""
    network, bureau = play.network, "X-BUREAU"
    key = json.loads(play.cli("--json", "key", "new", bureau).stdout)["registration"]
    play.do(IA, "register_organisation", id=bureau, name={"en": "Bureau"}, kind="GOVERNMENT_BODY", region="530000", keys=[key], threshold=1)
    play.enact(grant_role={"organisation": bureau, "role": "SECTOR_AUTHORITY", "sector": "S02"})
    family = [deal["id"] for deal in rows_of(network, f"/v1/deals?asset={source}&products=true")]
    shows(rows_of(network, "/v1/deals?sector=S02"), "id", family[:1])

    def records_read() -> int:
        shows(rows_of(network, "/v1/deals?limit=99", bureau), "id", family)
        return int(re.findall(rf"records_read reader={bureau} .*limit=99.* records=(\d+)", network.nodes[0].log())[-1])
    before, other, count = records_read(), play.asset(seller), 40
    grant = {"asset": other, "holder": buyer, "right": "USAGE", "actions": ["USE"],
             "valid_from_ms": later(-60_000), "valid_until_ms": later(DAY)}
    play.cli("submit", "--file", "-", stdin=json.dumps({"as": seller, "operations": count * [{"grant_right": grant}]}))
    after = records_read()
    expect(f"the deals of other sectors are not read: {before} records, then {after}", after < before + count)


def deals(bin_dir):
    """A product of two sources is sold, refunded, ordered and given away, and each reader sees only its own side."""
    with Network(bin_dir, validators=1, kind="demo") as network:
        network.nodes[0].edit('level = "info"', 'level = "debug"')
        network.start()
        play = Play(network)
        owner, maker, friend, buyer = play.member("owner"), play.member("maker"), play.member("friend"), play.member("buyer", 50_000)
        rain, wind, sold = map(play.certify, [play.do(owner, "register_asset", **play.registration(owner, sector=sector))
                                              for sector in ("S01", "S02", "S01")])
        product, grant = product_of(play, maker, {one: play.operate(owner, one, maker, owners_basis_points=points)
                                                  for one, points in ((rain, 3_000), (wind, 2_000))})
        play.do(SA, "record_review", asset=product, kind="SECTOR_REVIEW", sector="S02", passed=True, evidence=digest("review"),
                valid_until_ms=later(DAY))
        listing = play.listing(owner, product, maker, grant)
        order = play.order(buyer, listing)
        play.do(maker, "deliver", order=order, delivered=digest(rain + wind))
        play.do(buyer, "accept_delivery", order=order, received=digest(rain + wind))
        unsettled = network.height()
        play.order(buyer, listing)
        play.do(maker, "cancel_order", order=play.order(buyer, listing))
        gift = play.do(maker, "grant_right", asset=product, holder=friend, right="USAGE", actions=["USE"],
                       valid_from_ms=later(-60_000), valid_until_ms=later(DAY))
        play.do(maker, "revoke_right", grant=gift, reason="a mistake")
        play.do([buyer, owner], "trade_ownership", **sale(play, sold, owner, buyer))
        play.do(EX, "settle_order", order=order)
        play.do(maker, "refund_order", reference="goodwill", order=order, money=cny(700))

        shows(agrees_with_statements(network), "way standing agreed held gross net returned editions", [
            *2 * ["operation running 0 0 0 0 0 ['1']"], "licence running 10000 0 10000 9300 700 ['1']", "licence open 10000 10000 0 0 0 -",
            "licence cancelled 10000 0 0 0 10000 -", "grant revoked 0 0 0 0 0 ['1']", "ownership done 1000 0 1000 1000 0 ['1']"])
        shows(rows_of(network, f"/v1/deals?asset={product}&at={unsettled}"), "standing held", ["open 10000"])
        family = f"/v1/deals?asset={rain}&products=true&limit=2"
        shows(rows_of(network, family, owner), "buyer agreed", [f"{maker} 0", f"{buyer} 10000", *2 * [f"{buyer} hidden"], f"{friend} 0"])
        parts = rows_of(network, family + "&table=parts", owner)
        shows([one for one in parts if one.get("source") == rain], "promised received held", ["3000 3000 0", "3000 0 3000", "3000 0 0"])
        shows([one for one in parts if one.get("payee") != owner], "payee received", 3 * ["hidden hidden"])
        shows(rows_of(network, "/v1/deals?limit=1", friend), "id", [gift])
        steps = ",".join(step["id"] for step in rows_of(network, "/v1/deals?table=steps"))
        shows(rows_of(network, f"/v1/deals?rows={steps}", friend), "id", [gift])
        shows(rows_of(network, family + "&table=sums", owner), "deals paid received expected", ["3 hidden 3000 3000"])
        expect("a filter confirms nothing hidden", not rows_of(network, f"/v1/deals?party={owner}&asset={product}", buyer))
        for query in ("table=other", "asset=rain", "cursor=1", "products=perhaps", "rows=1", "rows=1.0.0.0&table=steps"):
            done = play.cli("get", f"/v1/deals?{query}", "--as", owner, check=False)
            expect(f"{query} is refused: {done.stderr}", done.stderr.startswith("BAD_"))

        odd = play.order(buyer, play.listing(owner, product, maker, grant, price=cny(10_001)), price=cny(10_001))
        play.do(maker, "deliver", order=odd, delivered=digest(rain + wind))
        play.do(buyer, "accept_delivery", order=odd, received=digest(rain + wind))
        play.do(EX, "settle_order", order=odd)
        parts = [one for one in rows_of(network, "/v1/deals?table=parts") if one["deal"] == odd]
        expect(f"the owner is rounded up: {parts}", sum(int(one["received"]) for one in parts if one["payee"] == owner) == 5_001)
        shows(parts, "promised", [one["received"] for one in parts])

        play.do(KA, "freeze", subject=f"asset/{product}", reason="leak", evidence=digest("leak"), expires_ms=later(600_000))
        shows([one for one in rows_of(network, "/v1/deals", buyer) if one["id"] == odd], "standing blocked_by", ["running SUBJECT_FROZEN"])
        screen = play.cli("deals", "--as", buyer).stdout
        expect(f"a barred licence is not called running: {screen}", "barred: SUBJECT_FROZEN" in screen and "running" not in screen)
        check_sector_authority(play, wind, owner, buyer)


CASES = [deals]

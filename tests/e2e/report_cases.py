"""Reports on a running network: members follow the commands that wait for them, and every node tells the same past."""

import pathlib
import re

from api_cases import Api
from guarantees.play import AUDITOR, BANK, DAY, EX, KA, LEADERS, SA, Play, cny, digest, later
from network import Network, expect, wait_for
from openapi import Document

ROOT = pathlib.Path(__file__).resolve().parents[2]


def table(api, who, path, name):
    answer = api.ask("GET", path, who=who)
    expect(f"{path}: {answer.body}", answer.status == 200)
    return next(one["rows"] for one in answer.json()["tables"] if one["name"] == name)


def follow(play, api, who, kind):
    """Runs the command of the one item that waits for `who`."""
    play.network.agreed()
    items = table(api, who, "/v1/waiting?within=0", "waiting")
    expect(f"{kind} waits for {who}: {items}", [item["kind"] for item in items] == [kind])
    command = items[0]["command"].replace("DIGEST", digest("weather")).replace("TIME", "+5m")
    play.command(*command.split()[1:], "--as", who)


def commands_exist(network):
    for command in set(re.findall(r'"sanquan ([^"]+)"', (ROOT / "node/reports/duties.def").read_text(encoding="utf-8"))):
        words = command.split()
        name = [word for word in words[:2] if word[0].islower()]  # some commands have one word
        page = network.cli(*name, "--help-all").stdout
        usage = network.cli("forms", "show", words[1]).stdout if words[0] == "attest" else page
        expect(f"the help knows `{command}`", " ".join(["sanquan", *name]) in usage
               and all(word in page.split() for word in words if word.startswith("--")))


def present_answers(api, asset):
    paths = [f"/v1/reports/{name}?" for name in ("market-day", "catalogue", "platforms", "scorecard", "due", "money")]
    paths += [f"/v1/reports/descendants?asset={asset}&"]
    paths += [f"{path}format=csv&lang=zh&" for path in paths]
    paths += ["/v1/assets?", "/v1/market/listings?", "/v1/organisations?"]
    return {path: api.good("GET", path.rstrip("?&"), who=AUDITOR) for path in paths}


def strangers_learn_nothing(api, stranger, asset, height):
    expect("no trades", not table(api, stranger, "/v1/reports/market-day", "totals")
           and not table(api, stranger, f"/v1/reports/descendants?asset={asset}", "trades"))
    expect("no orders, drafts or offers", not table(api, stranger, f"/v1/reports/due?at={height}", "counts"))
    expect("no balances", table(api, stranger, "/v1/reports/money", "money")[0]["hidden"] == ["held", "escrow", "holders"])
    api.refused(401, "AUTHENTICATION_REQUIRED", "GET", "/v1/waiting")
    for query in ("descendants", "due?within=-1", "market-day?top=10001", "money?day=soon"):
        api.refused(400, "BAD_REQUEST", "GET", f"/v1/reports/{query}", who=stranger)
    for query in ("descendants?asset=A", "due?party=X-NOBODY", "market-day?sector=S99"):
        api.refused(404, "NOT_FOUND", "GET", f"/v1/reports/{query}", who=stranger)


def reports(bin_dir):
    """What waits can be done by its command; a past report equals the one of that time, on every node."""
    with Network(bin_dir, validators=1, kind="demo") as network:
        network.start()
        commands_exist(network)
        play, api = Play(network), Api(network, Document((ROOT / "docs/openapi.yaml").read_text(encoding="utf-8")))
        owner, seller, buyer = play.member("owner"), play.member("seller"), play.member("buyer", 10_500)
        asset = play.asset(owner, identifier="weather")
        listing = play.do(seller, "create_listing", **play.offer(owner, asset, seller, play.operate(owner, asset, seller)))
        follow(play, api, EX, "approve")
        play.order(buyer, listing)
        follow(play, api, seller, "deliver")
        follow(play, api, buyer, "accept")
        follow(play, api, seller, "settle")
        play.do(buyer, "negotiate", listing=listing, message="REQUEST", reference="n", price=cny(400))
        play.do(BANK, "submit_draft", reference="d", signers=[buyer], expires_ms=later(DAY),
                operations=[{"redeem_money": {"from": buyer, "money": cny(500), "reference": "r"}}])
        network.agreed()
        then, height = present_answers(api, asset), network.height()

        follow(play, api, buyer, "sign")  # erases the buyer's balance
        follow(play, api, seller, "negotiate")
        play.do(KA, "freeze", subject=f"asset/{asset}", reason="leak", evidence=digest("leak"), expires_ms=later(600_000))
        follow(play, api, LEADERS[0], "ratify")
        stranger = play.member("stranger")
        network.agreed()
        for node in network.nodes:
            api.host, api.port = node.address("client")
            for path, first in then.items():
                again = api.good("GET", f"{path}at={first.headers['X-Sanquan-Height']}", who=AUDITOR)
                expect(f"{path} is as it was:\n{first.body}\n{again.body}", again.body == first.body)
        [paid] = table(api, owner, f"/v1/reports/descendants?asset={asset}", "received")
        expect(f"the owner sees her half: {paid}", (paid["party"], paid["amount"]) == (owner, "5000"))
        [total] = table(api, AUDITOR, "/v1/reports/market-day", "totals")
        expect(f"one trade: {total}", (total["trades"], total["value"]) == ("1", "10000"))
        strangers_learn_nothing(api, stranger, asset, height)
        pages_lose_no_task(play, api)
        own_steps_wait(play, api)
        kept_tasks_follow_the_ledger(play, api)
        lost_rights_stay_lost(play, api, height)
        expect("\n".join(api.problems), not api.problems)


def kept_tasks_follow_the_ledger(play: Play, api: Api) -> None:
    """An exchange's pages come from kept tasks, and its plain list does not. A member's `due` at a past height is a scan."""
    owner, seller, buyer = play.member("owner"), play.member("seller"), play.member("buyer", 50_000)
    asset = play.asset(owner, identifier="tides")
    listing = play.listing(owner, asset, seller, play.operate(owner, asset, seller))
    orders = [play.order(buyer, listing) for _ in range(4)]

    def check(**counts: int) -> None:
        play.network.agreed()
        plain = [row["id"] for row in table(api, EX, "/v1/waiting", "waiting")]
        for query, expected in (("order=asc", plain), ("order=desc", plain[::-1]), ("q=tides", plain)):
            found, cursor = [], ""
            while cursor is not None:
                page = api.good("GET", f"/v1/waiting?limit=1&{query}&cursor={cursor}", who=EX).json()
                rows, piles = (one["rows"] for one in page["tables"])
                expect(f"every page counts {counts}: {piles}", {one["kind"]: int(one["items"]) for one in piles} == counts)
                found += [row["id"] for row in rows]
                cursor = page.get("next_cursor")
            expect(f"the pages with {query} hold the plain list: {found} and {expected}", found == expected)
    for order in orders:
        play.do(seller, "deliver", order=order, delivered=digest("tides"))
    check()
    for order in orders[1:]:
        play.do(buyer, "complain", order=order, reason="rows are missing", evidence=digest(order))
    play.do(buyer, "accept_delivery", order=orders[0], received=digest("tides"))
    check(complaint=3, settle=1)
    due = {who: api.good("GET", "/v1/reports/due?within=3650", who=who) for who in (owner, seller, buyer, EX, SA, BANK)}
    play.do(KA, "freeze", subject=f"asset/{asset}", reason="leak", evidence=digest("leak"), expires_ms=later(600_000))
    check(complaint=3)
    for who, first in due.items():
        scanned = api.good("GET", f"/v1/reports/due?within=3650&at={first.headers['X-Sanquan-Height']}", who=who)
        expect(f"{who} gets the tasks that a scan finds:\n{first.body}\n{scanned.body}", first.body == scanned.body)


def pages_lose_no_task(play, api):
    owner = play.member("bureau")
    for name in ("Rain-1", "Rain-2", "Rain-3", "雨量"):
        play.do(owner, "register_asset", **play.registration(owner, name))

    def ids(query, cursor=""):
        page = api.good("GET", f"/v1/waiting?{query}&cursor={cursor}", who=SA).json()
        return [row["id"] for row in page["tables"][0]["rows"]] + (ids(query, page["next_cursor"]) if "next_cursor" in page else [])
    wait_for("the notices end", lambda: len(ids("kind=certify")) == 4)
    whole = [row["id"] for row in table(api, SA, "/v1/waiting", "waiting")]
    expect("pages of any size hold the plain list", len(whole) == 8 and ids("limit=3") == ids("limit=4") == whole)
    expect("and so do those that begin at the end", sorted(ids("limit=3&order=desc")) == sorted(whole))
    for query, found in (("q=rain", 6), ("q=RAIN%20-2", 2), ("q=%E9%9B%A8", 2), ("q=snow", 0), ("kind=grade&limit=1", 4),
                         ("sector=S01", 8), ("sector=S02", 0)):
        expect(f"{query} finds {found} tasks", len(ids(query)) == found)
    counts = table(api, SA, "/v1/waiting?q=rain&kind=grade&limit=1", "counts")
    expect(f"the counts follow the search alone: {counts}",
           [(row["kind"], row["items"], row["shown"]) for row in counts] == [("certify", "3", "0"), ("grade", "3", "1")])
    for query in ("limit=0", "cursor=x", "kind=nap", "late=yes", "order=up", "limit=1&at=1", "q=" + "a%20" * 9):
        api.refused(400, "BAD_REQUEST", "GET", f"/v1/waiting?{query}", who=SA)


def own_steps_wait(play, api):
    owner, operator = play.member("owner"), play.member("operator")

    def turns():
        return [[row.get("title") for row in table(api, who, "/v1/waiting?kind=step", "waiting")] for who in (owner, operator)]
    asset = play.asset(owner)
    expect(f"the owner appoints an operator: {turns()}", turns() == [["Right to operate"], []])
    expect("the released rows stay as they were", not table(api, owner, "/v1/waiting", "waiting"))
    grant = play.operate(owner, asset, operator)
    expect(f"the operator lists: {turns()}", turns() == [[], ["Listing"]])
    play.listing(owner, asset, operator, grant)
    expect(f"and starts its service: {turns()}", turns() == [[], ["Delivery service"]])
    rejected = play.do(owner, "register_asset", **play.registration(owner))
    play.do(KA, "record_review", asset=rejected, kind="SECRECY", passed=False, evidence=digest("review"),
            valid_until_ms=later(365 * DAY), reason="It names people.")
    told = [[row["subject"] for row in table(api, who, "/v1/waiting?kind=rejected", "waiting")] for who in (owner, operator)]
    expect(f"the owner hears of a rejection before the certificate: {told}", told == [[rejected], []])


def lost_rights_stay_lost(play, api, height):
    def split():
        play.network.agreed()
        return api.good("GET", f"/v1/market/listings?at={height}", who=SA).json()["listings"][0]["terms"].get("split")
    expect("the sector's authority sees the split", split())
    play.enact(revoke_role={"organisation": SA, "role": "SECTOR_AUTHORITY", "sector": "S01", "reason": "replaced"})
    expect("a former authority does not, even at an earlier height", not split())


CASES = [reports]

"""The journal and statements of a running network: exact, private, and the same on every node."""

import csv
import http.client
import json
import shutil

from api_cases import Answer, Keys
from guarantees.play import AUDITOR, BANK, DAY, EX, SA, Play, cny, digest, facts, later
from guarantees.shares import product_of
from network import Network, expect, wait_for


class Reader:
    def __init__(self, network):
        self.keys, self.node = Keys(network), network.validators[0]

    def ask(self, target, who=AUDITOR, node=None, accept="*/*"):
        def answered():
            connection = http.client.HTTPSConnection(*(node or self.node).address("client"), timeout=30,
                                                     context=self.keys.context(who))
            connection.request("GET", target, headers={"Accept": accept})
            answer = Answer(connection.getresponse())
            connection.close()
            return None if answer.status in (429, 504) else answer
        return wait_for(f"{target} is answered", answered)

    def pages(self, target, *arguments, **options):
        bodies, cursor = [], ""
        while cursor is not None:
            answer = self.ask(f"{target}&cursor={cursor}", *arguments, **options)
            expect(f"{target}: {answer.body[:300]}", answer.status == 200)
            bodies.append(answer.body)
            cursor = answer.headers.get("X-Sanquan-Next-Cursor")
        return bodies

    def rows(self, target, *arguments, **options):
        return [row for page in self.pages(target, *arguments, **options) for row in json.loads(page)["tables"][0]["rows"]]

    def file(self, target, **options):
        return b"".join(self.pages(target, accept="text/csv", **options))


def trade(play, maker, supplier, buyer):
    """An order, the sale of a product, its resale by draft, and a transaction that is rolled back."""
    second = play.do(supplier, "register_asset", **play.registration(supplier))
    source = play.asset(supplier, identifier="source")
    grant = play.operate(supplier, source, maker)
    product, _ = product_of(play, maker, {source: grant, second: play.operate(supplier, play.certify(second), maker)})
    order = play.order(buyer, play.listing(supplier, source, maker, grant))
    play.do(maker, "deliver", order=order, delivered=digest("source"))
    play.do(buyer, "accept_delivery", order=order, received=digest("source"))
    play.do(EX, "settle_order", order=order)
    play.do([maker, buyer], "trade_ownership", asset=product, seller=maker, buyer=buyer, price=cny(1_001),
            client_reference="=SECRET")
    back = {"asset": product, "seller": buyer, "buyer": maker, "price": cny(70), "client_reference": "back"}
    draft = play.refused("OK", buyer, "submit_draft", reference="draft", signers=[maker], expires_ms=later(DAY),
                         operations=[{"trade_ownership": back}])
    play.do(maker, "sign_draft", draft=draft["subject"], content=facts(draft)["content"])
    twice = [{"issue_money": {"to": buyer, "money": cny(5), "reference": "twice"}}] * 2
    play.result("submit", "--file", "-", stdin=json.dumps({"as": BANK, "mode": "ATOMIC", "operations": twice}))


def check_statements(read, maker, supplier, buyer):
    for party, balances in ((maker, [0, 5_000, 5_900, 5_830, 5_830]), (supplier, [0, 5_000, 5_101, 5_108, 5_108]),
                            (buyer, [0, 20_000, 10_000, 8_999, 9_062, 9_062])):
        lines = read.rows("/v1/statement?limit=1", party)
        expect(f"the statement of {party}: {lines}", [int(line["balance"]) for line in lines] == balances)
        tail = read.rows(f"/v1/statement?from={lines[-2]['height']}", party)
        expect(f"a later start opens with the balance then: {tail}", [int(line["balance"]) for line in tail] == balances[-3:])
    expect("a statement is private", read.ask(f"/v1/statement?party={maker}", buyer).status == 403)


def check_access(read, maker, supplier):
    trades = read.rows("/v1/journal?kind=trade")
    expect(f"the auditor sees all trades: {trades}", [row["amount"] for row in trades] == ["10000", "1001", "70"])
    expect("the newest can come first", read.rows("/v1/journal?kind=trade&order=desc&limit=1") == trades[::-1])
    expect("the bank sees no trade", not read.rows("/v1/journal?kind=trade", BANK))
    expect("a stranger sees nothing", read.ask("/v1/journal", "").status == 401)
    drafted = read.rows("/v1/journal?kind=sale", SA)[1]
    expect(f"the authority sees a sale, not its draft: {drafted}", drafted["amount"] == "70" and "reference" not in drafted)
    paid, _ = read.rows("/v1/journal?kind=sale", supplier)
    expect(f"a payee sees only its own part: {paid}", "amount" in paid["hidden"] and maker not in str(paid) and
           "1001" not in paid.values() and paid["movements"] == [{"party": supplier, "amount": "101"}])
    for guess in ("reference=%3DSECRET", f"kind=sale&party={maker}&to={paid['height']}"):
        expect(f"{guess} confirms nothing", read.rows(f"/v1/journal?{guess}") and not read.rows(f"/v1/journal?{guess}", supplier))
    proofs = [read.ask(f"/v1/proofs/trade?id={row['id']}", maker) for row in trades[:2]]
    expect("old rules prove a licence alone, but no sale", proofs[0].status == 200 and proofs[1].json()["code"] == "UNSUPPORTED")
    undone = read.rows("/v1/journal?reference=twice")
    expect(f"what was rolled back moved nothing: {undone}",
           [(row["kind"], row.get("movements")) for row in undone] == [("refusal", None)] * 2)
    for wrong in ("kind=gift", "code=NO", "from=soon", "cursor=1_2_x", "limit=0", "order=up", "format=xml"):
        expect(f"{wrong} is refused", read.ask(f"/v1/journal?{wrong}").status == 400)


def check_same_bytes(network, read):
    target = f"/v1/journal?lang=zh&at={network.agreed()[0]}"
    whole = read.file(target)
    lines = list(csv.reader(whole.decode().splitlines()))
    expect(f"the file opens in a spreadsheet: {lines[:9]}", lines[0][0] == "\ufeff报表" and
           any({"'=SECRET", "10.01", "所有权转让"} <= set(line) for line in lines))
    lost, damaged = network.validators[1], network.audits[0]
    read.file(target, node=damaged)
    for node in (lost, damaged):
        node.kill()
    shutil.rmtree(lost.data / "index")
    network.start([lost, damaged])
    damaged.kill()  # its start has moved the rows from the database's log into a table
    tables = list((damaged.data / "index").glob("*.ldb"))
    expect("the index has a table", tables)
    for table in tables:
        table.write_bytes(bytes(64) + table.read_bytes()[64:])
    network.start([damaged])

    def is_repaired():
        try:
            return read.rows("/v1/journal?kind=trade", node=damaged) and read.file(f"{target}&limit=9", node=damaged)
        except (OSError, http.client.HTTPException):
            return False  # if its background check finds the damage first, the node closes its ports for the repair

    wait_for(f"{damaged.name} has repaired its index", is_repaired, 60)
    for node in network.nodes:
        expect(f"{node.name} finds the trades", len(read.rows("/v1/journal?kind=trade", node=node)) == 3)
        expect(f"{node.name} gives the same bytes", read.file(f"{target}&limit=9", node=node) == whole)


def check_late_node(network, late, height):
    """A node that joined from a snapshot before `height` answers from there on, and refuses a longer range."""
    read = Reader(network)
    party = read.rows(f"/v1/journal?kind=issue&from={height}", node=late)[0]["movements"][0]["party"]
    for path in ("/v1/journal?kind=issue", f"/v1/statement?party={party}", f"/v1/books/statement?party={party}"):
        expect(f"{path} gives no partial total", read.ask(path, node=late).json().get("code") == "HISTORY_PRUNED")
        target = f"{path}&from={height}&to={height}"
        expect(f"{target} is the same as on a full node", read.file(target, node=late) == read.file(target))


def journal(bin_dir):
    """Statements add up under rules version 1, members see only their part, and five nodes give the same bytes."""
    with Network(bin_dir, validators=4, kind="demo", flags=("--rules", "1")) as network:
        network.start()
        play, read = Play(network), Reader(network)
        maker, supplier, buyer = play.member("maker"), play.member("supplier"), play.member("buyer", 20_000)
        trade(play, maker, supplier, buyer)
        network.agreed()
        check_statements(read, maker, supplier, buyer)
        check_access(read, maker, supplier)
        check_same_bytes(network, read)


CASES = [journal]

"""Goal: what a reader is told is complete and agrees with the rules (docs/reference/queries.md).

Method: one source is sold 70 times inside a product, then frozen and withdrawn. A node of another network plays the liar.
"""

import json
import shutil
import subprocess
from xml.etree import ElementTree

from audited_network import audited_network
from guarantees.play import AUDITOR, DAY, EX, IA, Play, cny, digest, later
from guarantees.shares import product_of
from network import expect, wait_for
from trace_checks import check_trace

LICENCES = 70
TITLE = 'Rain <b>& "snow" \\'


class Market(Play):
    def __init__(self, network):
        super().__init__(network)
        self.owner, self.operator = self.member("owner"), self.member("operator")
        self.buyer = self.member("buyer", 10_000_000)
        self.source = self.asset(self.owner, identifier="rain",
                                 dataset={**self.registration(self.owner)["dataset"], "title": {"en": TITLE}})
        self.grant = self.operate(self.owner, self.source, self.operator, owners_basis_points=3_000, price_min=cny(500))
        second = self.asset(self.owner)
        grants = {self.source: self.grant, second: self.operate(self.owner, second, self.operator)}
        self.product, selling = product_of(self, self.operator, grants)
        self.offered = self.listing(self.owner, self.product, self.operator, selling, acceptance_ms_max=str(3 * DAY))
        self.orders = self.batch(self.buyer, "place_order", [
            {"client_reference": self.unique(), "listing": self.offered, "price": cny(10_000),
             "delivery_deadline_ms": later(DAY), "acceptance_deadline_ms": later(2 * DAY)} for _ in range(LICENCES)])
        data = self.delivered = digest("".join(grants))
        self.batch(self.operator, "deliver", [{"order": one, "delivered": data} for one in self.orders])
        self.batch(self.buyer, "accept_delivery", [{"order": one, "received": data} for one in self.orders])
        self.batch(EX, "settle_order", [{"order": one} for one in self.orders])

    def batch(self, sender, operation, many):
        document = json.dumps({"as": sender, "operations": [{operation: fields} for fields in many]})
        answer = json.loads(self.cli("--json", "submit", "--file", "-", "--wait", "final", stdin=document).stdout)
        return [result["subject"] for result in answer["receipt"]["results"]]

    def shows(self, words, *wanted):
        text = self.cli(*words).stdout
        expect(f"{words} shows {wanted}:\n{text}", all(one in text for one in wanted))
        return text

    def answer(self, *words):
        return json.loads(self.cli("--json", *words).stdout)


def rights(market):
    held = market.get(f"/v1/rights?asset={market.product}&holder={market.buyer}", market.buyer)
    expect("every licence is listed, newest first", [one["grant"]["order"] for one in held["grants"]] == market.orders[::-1])
    market.order(market.buyer, market.offered)
    market.shows(["right", "list", market.product, "--all", "--as", market.buyer], f"in force: {LICENCES}")
    market.shows(["right", "list", market.source, "--as", market.owner], "30.00%", "CNY 5.00")


def provenance(market):
    ask = ["asset", "provenance", market.source, "--as", market.owner]
    market.shows(ask, market.product, f"CNY 50.00 to {market.owner}", market.buyer)
    market.shows(["trade", "show", market.orders[0], "--as", market.owner], "CNY 50.00")
    for reader in ([], ["--as", market.member("stranger")]):
        text = market.shows(["--json", *ask[:3], *reader], market.product)
        expect(f"a stranger sees neither trades nor terms: {text}", market.buyer not in text and "CNY" not in text)
    picture = ElementTree.fromstring(market.shows([*ask, "--format", "svg"]))
    expect("a title stays text", TITLE in "".join(picture.itertext()))
    market.shows([*ask, "--format", "dot"], "n0 -> n1", "&#34;snow&#34; \\\\")
    prov = market.answer(*ask, "--format", "prov")
    [link] = prov["wasDerivedFrom"].values()
    expect(f"the product derives from the source: {link}",
           (link["prov:usedEntity"], link["prov:generatedEntity"]) == (f"id:{market.source}", f"id:{market.product}"))
    voucher = market.do(EX, "issue_voucher", order=market.orders[0])
    file = str(market.network.directory / "order.voucher")
    market.cli("prove", "state", f"order/{market.orders[0]}", "--as", AUDITOR, "-o", file)
    starts = dict.fromkeys((market.orders[0], voucher, file, market.delivered.upper()), market.product)
    for start, asset in {**starts, digest("rain"): market.source}.items():
        found = market.answer("asset", "provenance", start, "--as", market.buyer)["nodes"][0]["code"]
        expect(f"{start} leads to {asset}, not {found}", found == asset)


def refunds(market):
    market.do(market.operator, "refund_order", reference="goodwill", order=market.orders[0], money=cny(1_234))
    ask = ["asset", "provenance", market.product]
    market.shows([*ask, "--as", market.buyer], "refunded  CNY 12.34")
    product = market.answer(*ask, "--as", market.buyer)["nodes"][0]
    expect(f"the refund stands beside the trades: {product['refunds']}",
           (len(product["trades"]), [one["subject"] for one in product["refunds"]]) == (LICENCES, market.orders[:1]))
    stranger = market.answer(*ask, "--as", market.member("onlooker"))["nodes"][0]
    expect(f"a stranger sees no refund: {stranger}", not stranger["refunds"])


def states(market):
    market.shows(["market", "list"], "LISTED", "CNY 100.00", "3 d")
    before = str(market.network.height(market.network.validators))
    market.do(market.owner, "revoke_right", grant=market.grant, reason="over")
    market.shows(["market", "list", "--as", market.buyer], "LISTING_BLOCKED (PARENT_GRANT_ENDED)")
    expect("the stored status stays", market.answer("market", "list")["status"] == "LISTED")
    market.shows(["market", "list", "--at", before, "--as", market.buyer], "LISTED")
    market.do(IA, "freeze", subject=f"asset/{market.source}", reason="suspected leak", evidence=digest("leak"),
              expires_ms=later(600_000))
    market.shows(["asset", "show", market.source, "--as", market.owner], "ASSET_FROZEN", "suspected leak")
    expect("the reason is not public", "leak" not in market.shows(["asset", "show", market.source], "ASSET_FROZEN"))
    market.shows(["asset", "list", "--at", "today"], "ASSET_FROZEN", "ASSET_BLOCKED")


def events_ahead(network):
    log = network.directory / "events.log"
    command = [network.bin_dir / "sanquan", "--profile", network.root, "events", "--after", "999999"]
    with log.open("w") as errors, subprocess.Popen(command, stderr=errors) as follower:
        try:
            wait_for("a warning", lambda: "is only at height" in log.read_text())
            expect("it still waits", follower.poll() is None)
        finally:
            follower.kill()


def auditing(network, first_root):
    [audit], folder = network.audits, network.directory / "auditor"
    (folder / "nodes" / audit.name).mkdir(parents=True)
    shutil.copy(audit.config_file, folder / "nodes" / audit.name)
    shutil.copy(network.root / "client.toml", folder)

    def ask(*words):
        return network.cli("--json", "--profile", str(folder), *words, profile=False, check=False)

    expect("an auditor reads from its own node", json.loads(ask("get", "/v1/status").stdout)["name"] == audit.name)
    expect("honest nodes agree", ask("audit", "status").returncode == 0)
    with audited_network(network.bin_dir) as other, (folder / "client.toml").open("a") as profile:
        other.start(other.audits)
        entry = (other.root / "client.toml").read_text().split("[[nodes]]")[-1].split("[[organisations]]")[0]
        print("[[nodes]]" + entry.replace(audit.name, "liar"), file=profile, flush=True)
        done = ask("audit", "status")
    told = json.loads(done.stdout)
    expect(f"only the liar is blamed: {told}",
           done.returncode == 1 and [node["name"] for node in told["nodes"] if node["disagrees"]] == ["liar"])
    expect("roots of one height are compared", audit.name in told["disagreements"][0]["nodes_by_root"][first_root])
    audit.stop()
    expect("a validator's answer is marked", "a validator answered" in ask("org", "list").stderr)


def queries(bin_dir):
    """Rights, provenance, states and audit findings are complete and current."""
    with audited_network(bin_dir, kind="demo") as network:
        network.start(network.audits)
        first_root = network.audits[0].status()["state_root"]
        network.start(network.validators)
        market = Market(network)
        rights(market)
        provenance(market)
        check_trace(market)
        refunds(market)
        states(market)
        events_ahead(network)
        network.agreed()
        auditing(network, first_root)


CASES = [queries]

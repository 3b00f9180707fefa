"""A running network adopts the next rules version, through the command line. released_cases.py shares these steps."""

import contextlib
import json
import threading
from concurrent.futures import ThreadPoolExecutor

from epoch_cases import decide, operate
from guarantees.orders import Shop
from guarantees.play import EX, Play, digest, facts, later
from journal_cases import check_late_node
from network import Network, expect, heights_of, on_ledger, wait_for

BATCHES_MAX = 2_000


def proposal_of(rules):
    return "govern", "upgrade", "--rules", str(rules), "--as", "leading-group-1"


PROPOSE = proposal_of(2)


@contextlib.contextmanager
def under_load(network):
    """Keeps transactions flowing, all of which must be accepted; yields the growing list of answers."""
    answers, done = [], threading.Event()

    def flow():
        for _ in range(BATCHES_MAX):
            answers.extend(network.submit(10, connections=2))
            if done.is_set():
                return

    with ThreadPoolExecutor(1) as pool:
        flowing = pool.submit(flow)
        try:
            yield answers
        finally:
            done.set()
            flowing.result()


def wait_until_connected(nodes):
    wait_for("the nodes are connected to each other",
             lambda: all((node.status() or {}).get("peers_connected") == len(nodes) - 1 for node in nodes))


def wait_for_rules(nodes, rules):
    wait_for(f"rules version {rules} is in force",
             lambda: all((node.status() or {}).get("rules") == rules for node in nodes), 120)


def expect_behind(network, asked, behind, rules=2):
    """The node `asked` refuses the upgrade and names exactly the nodes `behind`."""
    done = network.cli("--node", asked.name, *proposal_of(rules), check=False)
    said = done.stdout + done.stderr
    named = [node for node in network.nodes if f"{node.name} (" in said]
    expect(f"the refusal names {[node.name for node in behind]}: {said}",
           done.returncode != 0 and "NODES_BEHIND" in said and named == behind)


def fetch_voucher(network):
    """The path of a voucher for a fresh transaction."""
    identifier = network.submit(1, wait="sealed")[0]["id"]
    network.agreed()
    path = str(network.directory / f"{identifier}.voucher")
    network.cli("prove", "receipt", identifier, "--as", "settlement-bank", "-o", path)
    return path


def stop_and_verify(nodes):
    for node in nodes:
        expect(f"{node.name} has not diverged", not node.status()["diverged"])
    for node in nodes:
        node.stop()
        code, output = node.verify_data()
        expect(f"verify-data of {node.name}: {output}", code == 0)


def rules_upgrade(bin_dir):
    """A ledger of version 1 adopts version 2 under load; late nodes cross the upgrade by blocks and by snapshot."""
    with Network(bin_dir, validators=4, kind="demo", flags=("--rules", "1")) as network:
        *early, late = network.validators
        network.start(early[:2])
        wait_until_connected(early[:2])
        expect_behind(network, early[0], [early[2], late])
        network.start(early[2:])
        wait_until_connected(early)
        voucher = fetch_voucher(network)

        decide(network, operate(network, *PROPOSE, "--at-height", "80"))
        network.agreed()
        shown = network.cli("status", check=False).stdout
        expect(f"status announces the upgrade: {shown}", "Rules version: 1; version 2 begins at height 80" in shown)
        with under_load(network) as answers:
            wait_for_rules(early, 2)

        late.append("[catch_up]\nsnapshot_blocks = 20\n")
        network.start([late, *network.audits])
        wait_for_rules(network.nodes, 2)
        expect("the late validator took a snapshot", "snapshot_installed" in late.log())
        after = network.submit(3, node=late)
        network.agreed(max(heights_of(answers + after)))
        on_ledger(network, after)
        check_late_node(network, late, max(heights_of(after)))
        network.cli("verify", voucher)
        stop_and_verify([late, *network.audits])

    with Network(bin_dir, validators=1) as network:
        network.start()
        [node] = json.loads(network.cli("--json", "status").stdout)["nodes"]
        expect(f"a new ledger starts with the newest rules: {node}", node["rules"] == node["rules_known"] > 1)


def overdue_complaints(bin_dir):
    """The proposal of rules version 2 names the complaints that would become overdue before the vote ends."""
    with Network(bin_dir, validators=1, kind="demo", flags=("--rules", "1")) as network:
        network.start()
        play = Play(network)
        orders = []
        for acceptance_ms in (60_000, 86_400_000):
            shop = Shop(play)
            order = play.order(shop.buyer, shop.listing, delivery_deadline_ms=later(30_000),
                               acceptance_deadline_ms=later(acceptance_ms))
            shop.deliver(order, shop.file)
            play.do(shop.buyer, "complain", order=order, reason="rows are missing", evidence=digest("rows"))
            orders.append(order)
        expect("a stranger sees no complaint", play.get("/v1/market/complaints", play.member("stranger"))["complaints"] == [])
        warning = network.cli(*PROPOSE).stderr
        expect(f"only the earlier complaint is named: {warning}", orders[0] in warning and orders[1] not in warning)


def open_business(bin_dir):
    """Version 3 finishes the orders, the complaint and the licence that a strict ledger of version 2 began."""
    with Network(bin_dir, validators=1, kind="demo", flags=("--rules", "2", "--strict", "--policy", "yunnan")) as network:
        network.start()
        play = Play(network)
        funded, delivered, complained, settled, unsold = (Shop(play) for _ in range(5))
        orders = {shop: play.order(shop.buyer, shop.listing) for shop in (funded, delivered, complained, settled)}
        for shop in (delivered, complained, settled):
            shop.deliver(orders[shop], shop.file)
        play.do(complained.buyer, "complain", order=orders[complained], reason="rows are missing", evidence=digest("rows"))
        settled.accept(orders[settled], settled.file)
        licence = facts(play.command("trade", "settle", "--order", orders[settled], "--as", EX))["usage_grant"]
        deadlines = play.get("/v1/market/complaints")["complaints"]
        expect("doctor names the upgrade", "govern upgrade --rules 3" in network.cli("doctor", check=False).stdout)

        decide(network, operate(network, *proposal_of(3)))
        wait_for_rules(network.nodes, 3)

        expect("the complaint keeps its deadline", deadlines and play.get("/v1/market/complaints")["complaints"] == deadlines)
        expect("the buyer cannot take the price back", play.attempt(complained.buyer, "cancel_order",
                                                                    order=orders[complained])["code"] != "OK")
        play.do(settled.buyer, "record_use", grant=licence, action="USE", purpose="research", count="1")
        orders[unsold] = play.order(unsold.buyer, unsold.listing)
        for shop in (funded, unsold):
            shop.deliver(orders[shop], shop.file)
        for shop in (funded, delivered, unsold):
            shop.accept(orders[shop], shop.file)
            play.do(EX, "settle_order", order=orders[shop])
            expect("the owner has its half", play.balance(shop.owner) == 5_000)
        stop_and_verify(network.nodes)


def missing_protections(bin_dir):
    """`network create` and `doctor` name each protection that is off, and nothing on a strict demo network."""
    for flags, count in (((), 4), (("--strict",), 0)):
        with Network(bin_dir, validators=1, kind="demo", flags=flags) as network:
            network.start()
            findings = json.loads(network.cli("--json", "doctor", check=False).stdout)["findings"]
            off = [one["subject"] for one in findings if "--parameter" in one["action_en"] and not one["serious"]]
            expect(f"doctor notes {count} protections: {findings}", len(off) == count)
            created = network.cli("network", "create", "--validators", "1", "--dir", str(network.directory / "other"), *flags,
                                  profile=False).stdout
            expect(f"create names the same: {created}",
                   all(name in created for name in off) and ("protections are off" in created) == bool(off))
    with Network(bin_dir, validators=1, kind="production", flags=("--strict",)) as network:
        network.start()
        said = network.cli("doctor", check=False).stdout
        expect(f"a recovery without warning is named: {said}", "--parameter party.recovery_notice_periods" in said)
        refusal = network.cli("meters", check=False).stderr
        expect(f"a private list says what it lacks: {refusal}", "whose meters" in refusal)


CASES = [rules_upgrade, overdue_complaints, open_business, missing_protections]

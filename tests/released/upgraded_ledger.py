"""A ledger that adopts rules version 2 in the middle of its business. record.py plays this with the modules of dc14a9b."""

import json

from cli_cases import FIRST_ASSET, Examples, order
from epoch_cases import decide, operate
from network import Network
from upgrade_cases import PROPOSE, fetch_voucher, wait_for_rules, wait_until_connected


def offer_an_asset(cli):
    cli.run("org", "grant-role")
    cli.run("org", "issue-money")
    cli.run("asset", "register")
    cli.run("asset", "grade")
    cli.when_due("asset", "certify")
    cli.ids["GRANT"] = cli.run("right", "grant")["subject"]
    cli.run("asset", "license")
    cli.run("asset", "skip-stage")
    cli.submit("process_asset")
    cli.run("asset", "review")
    cli.ids["LISTING"] = cli.run("market", "offer")["subject"]
    cli.run("market", "change")


def settle(cli, paid):
    """Returns the licence."""
    cli.run("trade", "accept", ORDER=paid)
    return {fact["name"]: fact["value"] for fact in cli.run("trade", "settle", ORDER=paid)["facts"]}["usage_grant"]


def begin_business(cli):
    """Leaves open a negotiation, a mandate, a tender, a proposal, a draft, an objection and an order in every state."""
    cli.run("market", "negotiate")
    words = cli.printed("org", "grant-mandate")
    del words[words.index("--total"):words.index("--total") + 2]  # unknown to version 1
    cli.ids["MANDATE"] = operate(cli.network, *words)["subject"]
    cli.ids["TENDER"] = cli.run("tender", "open")["subject"]
    cli.ids["PROPOSAL"] = cli.run("govern", "propose")["subject"]
    file = cli.network.directory / "ops.json"
    drafted = json.loads(cli.network.cli("submit", "--example", "grant_mandate", profile=False).stdout)
    del drafted["operations"][0]["grant_mandate"]["total"]
    drafted["operations"][0]["grant_mandate"]["reference"] = "mandate-2"
    file.write_text(json.dumps(drafted), encoding="utf-8")
    draft = cli.run("draft", "submit", **{"ops.json": str(file)})
    cli.ids["DRAFT"] = draft["subject"]
    cli.ids["CONTENT"] = {fact["name"]: fact["value"] for fact in draft["facts"]}["content"]
    objected = cli.run("asset", "register", **{"air-2024": "water-2024"})["subject"]
    cli.run("asset", "object", **{FIRST_ASSET: objected})
    paid, delivered, complained, settled, _ = (order(cli, number) for number in range(1, 6))
    for one in (delivered, complained, settled):
        cli.run("trade", "deliver", ORDER=one)
    cli.run("trade", "complain", ORDER=complained)
    return objected, paid, delivered, complained, settle(cli, settled)


def upgraded(bin_dir):
    """Version 2 finishes most of what version 1 began. One order, the negotiation and the tender stay open."""
    with Network(bin_dir, validators=4, kind="demo", flags=("--rules", "1")) as network:
        network.start()
        wait_until_connected(network.nodes)
        cli = Examples(network)
        offer_an_asset(cli)
        objected, paid, delivered, complained, licence = begin_business(cli)
        fetch_voucher(network)

        decide(network, operate(network, *PROPOSE, "--at-height", str(network.height() + 12)))
        wait_for_rules(network.nodes, 2)

        cli.run("right", "use", GRANT=licence)
        cli.run("trade", "deliver", ORDER=paid)
        settle(cli, paid)
        settle(cli, delivered)
        cli.run("trade", "voucher", ORDER=delivered)
        cli.run("trade", "resolve-complaint", ORDER=complained)
        cli.run("asset", "resolve-objection", **{FIRST_ASSET: objected})
        cli.run("draft", "sign")
        cli.run("govern", "vote")
        cli.run("org", "revoke-mandate")
        cli.run("asset", "revise")
        cli.run("trade", "shares")

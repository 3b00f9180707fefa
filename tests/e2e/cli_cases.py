"""The command line as a person follows it: what README.md shows, and the examples that its help prints, run in their order."""

import hashlib
import json
import os
import pathlib
import shlex
import subprocess
import time

from api_cases import Keys
from audited_network import audited_network
from network import Failure, Network, expect, wait_for

README = pathlib.Path(__file__).resolve().parents[2] / "README.md"
FIRST_ASSET = "530000S0100000001S"
NOT_YET = ("NOTICE_OPEN", "BIDDING_NOT_OPEN", "REVEAL_NOT_OPEN", "AWARD_TOO_EARLY")


class Examples:
    """Runs what `sanquan GROUP COMMAND --help-all` prints, with the ids of this network where the text has CAPITALS."""

    def __init__(self, network):
        self.network = network
        self.ids = {}
        self.done = set()
        self.transaction = ""  # of the last accepted example

    def printed(self, *command):
        """The words of the help's example, `sanquan` left out."""
        page = self.network.cli(*command, "--help-all", profile=False).stdout
        text = page[page.index("Example:\n") + len("Example:\n"):].strip()
        return shlex.split(text.replace("\\\n", " "))[1:]

    def filled(self, text, changes):
        for old, new in [*changes.items(), *sorted(self.ids.items(), key=lambda item: -len(item[0]))]:
            text = text.replace(old, new)
        return text

    def answer(self, words):
        done = self.network.cli("--json", *words, check=False)
        try:
            return json.loads(done.stdout)
        except ValueError:
            raise Failure(f"{words}: exit {done.returncode}\n{done.stdout}{done.stderr}") from None

    def run(self, *command, **changes):
        """The result of the one operation, which must be accepted; `changes`: words to replace by others."""
        words = [self.filled(word, changes) for word in self.printed(*command)]
        answer = self.answer([*words, "--wait", "final"])
        result = self.accepted(" ".join(words), answer)
        self.done.add(command)
        self.transaction = answer["id"]
        return result

    def shown(self, *command, **changes):
        """What a shell prints for the whole example of a command that reads."""
        page = self.network.cli(*command, "--help-all", profile=False).stdout
        text = self.filled(page[page.index("Example:\n") + len("Example:\n"):], changes)
        environment = {**os.environ, "PATH": f"{self.network.bin_dir.resolve()}:{os.environ['PATH']}",
                       "SANQUAN_PROFILE": str(self.network.root)}
        done = subprocess.run(["bash", "-euxc", text], cwd=self.network.directory, env=environment, capture_output=True,
                              text=True, timeout=60, check=False)
        expect(f"exit {done.returncode}\n{done.stdout}{done.stderr}", done.returncode == 0)
        self.done.add(command)
        return done.stdout

    def submit(self, operation, **changes):
        """As run, with the document that `sanquan submit --example` prints."""
        text = self.filled(self.network.cli("submit", "--example", operation, profile=False).stdout, changes)
        done = self.network.cli("--json", "submit", "--file", "-", stdin=text, check=False)
        return self.accepted(text, json.loads(done.stdout))

    @staticmethod
    def accepted(what, answer):
        results = answer.get("receipt", {}).get("results", [])
        expect(f"{what}\nis accepted: {json.dumps(answer, ensure_ascii=False)}",
               len(results) == 1 and results[0]["code"] == "OK")
        return results[0]

    def when_due(self, *command, seconds=60, **changes):
        """As run, again while the ledger says that it is too early."""
        end = time.monotonic() + seconds
        while True:
            try:
                return self.run(*command, **changes)
            except Failure as failure:
                if time.monotonic() > end or not any(f'"{code}"' in str(failure) for code in NOT_YET):
                    raise


def parties(cli):
    cli.run("org", "register")
    cli.run("org", "rename")
    cli.network.cli("key", "new", "X-CITY-BUREAU")
    cli.run("org", "claim")
    member_key = cli.answer(["key", "new", "X-NEW-MEMBER"])["key_id"]
    cli.network.cli("org", "register", "--id", "X-NEW-MEMBER", "--name-en", "New member", "--kind", "ENTERPRISE", "--region",
                    "530000", "--keys-of", "X-NEW-MEMBER", "--threshold", "1", "--as", "data-exchange")
    cli.run("org", "confirm", **{"KEY-ID": member_key})
    new_key(cli)
    cli.run("org", "issue-money")
    cli.run("org", "redeem-money")
    debt(cli)
    cli.ids["MANDATE"] = cli.run("org", "grant-mandate")["subject"]
    cli.run("org", "revoke-mandate")
    cli.run("govern", "pilot-sector")
    cli.ids["PROPOSAL"] = cli.run("govern", "propose")["subject"]
    cli.run("govern", "vote")
    cli.run("govern", "threshold")
    form = cli.network.directory / "form.json"
    form.write_text(json.dumps(cli.answer(["forms", "show", "inspection"])))
    for command in ("require", "code-list", "form", "policy", "holidays"):
        cli.run("govern", command, **{"form.json": str(form)})
    cli.run("attest", **{"decision.pdf": str(form)})


def debt(cli):
    """The bank corrects a credit that was partly spent, and the next deposit repays that part."""
    debtor = {"informatisation-authority": "platform-company"}
    cli.run("org", "issue-money", **debtor, **{"booking-1": "mistake"})
    cli.run("org", "redeem-money", **debtor, **{"booking-2": "spent"})
    cli.network.cli("bank", "correct", "--reference", "mistake", "--money", "500.00:CNY", "--reason", "wrong member",
                    "--as", "settlement-bank", "--also", "data-exchange")
    cli.run("org", "issue-money", **debtor, **{"booking-1": "deposit"})
    cli.run("org", "settle-debt")


def new_key(cli):
    """A second key of the exchange, in use from add-key on and not before; then the first one is revoked."""
    held = json.loads(cli.network.cli("--json", "key", "show", "data-exchange").stdout)
    fresh = json.loads(cli.network.cli("--json", "key", "new", "data-exchange").stdout)
    cli.run("org", "grant-role")
    registration = fresh["registration"]
    cli.run("org", "add-key", **{"PUBLIC-KEY": registration["key"]["key"], "POSSESSION": registration["possession"]})
    listed = json.loads(cli.network.cli("get", "/v1/organisations/X-DATA-EXCHANGE").stdout)["keys"]
    expect(f"both keys are registered: {listed}", {key["key_id"] for key in listed} == {held["key_id"], fresh["key_id"]})
    cli.run("org", "revoke-key", **{"KEY-ID": held["key_id"]})
    cli.run("org", "set-threshold")
    server = json.loads(cli.network.cli("--json", "key", "new", "data-exchange").stdout)["registration"]
    cli.run("org", "add-delivery-key", **{"PUBLIC-KEY": server["key"]["key"], "POSSESSION": server["possession"]})
    cli.run("org", "publish-service")
    read = cli.network.cli("get", "/v1/balances/X-DATA-EXCHANGE", "--as", "data-exchange", check=False)
    expect(f"requests carry the key that is left: {read.stdout}{read.stderr}", read.returncode == 0)


def node_register(cli):
    """A TLS key of the exchange's node that comes and goes, a fresh vote key, a report, and the address that it has."""
    def proven():
        fresh = json.loads(cli.network.cli("--json", "key", "new", "data-exchange").stdout)["registration"]
        return {"PUBLIC-KEY": fresh["key"]["key"], "POSSESSION": fresh["possession"]}

    [pin] = [fact["value"] for fact in cli.run("node", "add-key", **proven())["facts"] if fact["name"] == "tls_key"]
    cli.run("node", "revoke-key", **{"TLS-PIN": pin})
    cli.run("node", "replace-vote-key", **proven())
    height, state_root = cli.network.agreed(1)
    printed = dict(zip(*[iter(cli.printed("node", "ready")[2:])] * 2))
    cli.run("node", "ready", **{printed["--height"]: str(height), printed["--state-root"]: state_root})
    [node] = [node for node in cli.network.nodes if node.name == "data-exchange"]
    printed = dict(zip(*[iter(cli.printed("node", "address")[2:])] * 2))
    cli.run("node", "address", **{printed["--address"]: ":".join(map(str, node.address("peer")))})
    cli.run("node", "new-key")


def drafts(cli):
    """One that is signed, one that is taken back, and one that stays open."""
    file = cli.network.root / "ops.json"
    file.write_text(cli.network.cli("submit", "--example", "grant_mandate", profile=False).stdout, encoding="utf-8")
    for number, end in ((1, "sign"), (2, "cancel"), (3, None)):
        draft = cli.run("draft", "submit", **{"ops.json": str(file), "draft-1": f"draft-{number}"})
        cli.ids["DRAFT"] = draft["subject"]
        cli.ids["CONTENT"] = {fact["name"]: fact["value"] for fact in draft["facts"]}["content"]
        if end:
            cli.run("draft", end)


def open_tender(cli):
    """The printed tender, cancelled; then the same with periods of seconds, for the bids."""
    cli.ids["TENDER"] = cli.run("tender", "open")["subject"]
    cli.run("tender", "cancel")
    cli.ids["TENDER"] = cli.run("tender", "open", **{
        "tender-1": "tender-2", "+30d": "+6s", "+45d": "+26s", "+60d": "+40s"})["subject"]


def asset(cli):
    expect("the first asset has the code of the examples", cli.run("asset", "register")["subject"] == FIRST_ASSET)
    cli.run("asset", "object")
    cli.run("asset", "resolve-objection")
    cli.run("asset", "appeal-objection")
    cli.run("asset", "resolve-objection", **{"informatisation-authority": "leading-group-1"})
    cli.run("asset", "grade")
    cli.when_due("asset", "certify")
    cli.run("asset", "amend")
    cli.run("asset", "revise")
    cli.run("govern", "freeze")
    cli.run("govern", "ratify-freeze")
    cli.run("govern", "lift-freeze")
    cli.run("asset", "change-status")
    cli.run("asset", "change-status", SUSPEND="RESUME")
    cli.ids["GRANT"] = cli.run("right", "grant")["subject"]
    cli.run("asset", "license")
    # A second freeze needs another office and new evidence.
    cli.run("govern", "freeze", **{"secrecy-authority": "cyber-security-authority",
                                   hashlib.sha256(b"test").hexdigest(): "ab" * 32})
    cli.run("stops", "appeal")
    cli.run("stops", "decide")
    cli.run("asset", "skip-stage")
    cli.submit("process_asset")
    cli.run("asset", "review")


def derived_asset(cli):
    """A second asset, and the product of both."""
    second = cli.run("asset", "register", **{"air-2024": "water-2024"})["subject"]
    expect("the second asset has the code of the examples", second == "530000S0100000002Q")
    cli.run("asset", "grade", **{FIRST_ASSET: second})
    cli.when_due("asset", "certify", **{FIRST_ASSET: second})
    cli.ids["SECOND-GRANT"] = cli.run("right", "grant", **{FIRST_ASSET: second})["subject"]
    cli.run("asset", "license", **{FIRST_ASSET: second, "GRANT": cli.ids["SECOND-GRANT"]})
    cli.submit("aggregate_assets")


def revisions(cli):
    """An entry is corrected, closed and moved to its publisher. Only those concerned read what it said before."""
    cli.run("org", "register", **{"X-CITY-BUREAU": "X-NAMESAKE"})
    code = cli.run("asset", "register", **{"air-2024": "schools", "sector-authority:": "X-NAMESAKE:", "9f86": "0000"})["subject"]
    cli.run("asset", "revise", **{FIRST_ASSET: code})
    cli.network.agreed()
    shown = cli.answer(["asset", "show", code])
    expect(f"the title is new: {shown}", shown["dataset"]["dataset"]["title"]["en"] == "Hourly air quality 2024")
    expect(f"the public sees no earlier value: {shown}", set(shown["last_revision"]) == {"revision", "time_ms", "fields"})
    cli.network.cli("asset", "revise", "--asset", code, "--access", "NON_PUBLIC", "--gone", "--reason", "withdrawn",
                    "--as", "sector-authority")
    cli.run("asset", "separate", **{FIRST_ASSET: code})
    cli.network.agreed()
    for command in ("show", "revisions"):
        done = cli.network.cli("asset", command, code, check=False)
        expect(f"{command} is closed: {done.stdout}", "AUTHENTICATION_REQUIRED" in done.stderr)
    kept = cli.network.cli("asset", "revisions", code, "--limit", "1", "--all", "--as", "sector-authority").stdout
    expect(f"all three are kept: {kept}", all(text in kept for text in ("Air quality 2024", "withdrawn", "X-NAMESAKE")))


def faulty_files(cli):
    """A fault is named with its file, line and field, whichever form the document has."""
    file = cli.network.directory / "faulty.json"
    dated = '{"register_asset": {"dataset": {"publisher": "a \\" [{,:",\n"issued": "31/01/2024"}}}'
    for text, told in ((dated, "2: operations[0].register_asset.dataset.issued"),
                       (f'[{{"certify_asset": {{}}}},\n{dated}]', "3: operations[1].register_asset.dataset.issued"),
                       ('\ufeff{"operations": [\n{"fly": {}}]}', "2: operations[0].fly"),
                       ("[\n{},\n]", "3: syntax error")):
        file.write_text(text, encoding="utf-8")
        done = cli.network.cli("submit", str(file), "--as", "sector-authority", check=False)
        expect(f"{told} in {done.stderr}", done.returncode != 0 and f"faulty.json:{told}" in done.stderr)


def order(cli, number):
    return cli.run("trade", "order", **{"order-1": f"order-{number}"})["subject"]


def cooperation(cli):
    """The printed listing without its price, and an agreement on it."""
    words = [cli.filled(word, {"listing-1": "listing-joint", "TRADE_MODE": "COOPERATION_MODE"})
             for word in cli.printed("market", "offer")]
    del words[words.index("--price"):words.index("--price") + 2]
    listing = cli.accepted("a cooperation", cli.answer([*words, "--wait", "final"]))["subject"]
    cli.run("market", "change", LISTING=listing)
    cli.ids["AGREEMENT-ID"] = cli.run("agreement", "propose", LISTING=listing)["subject"]
    for command in ("sign", "share-revenue", "counter-entry", "change"):
        cli.run("agreement", command)


def meter(cli):
    """The printed meter, on a listing of calls, which only `sell --api` and documents can make."""
    offer = json.loads(cli.filled(cli.network.cli("submit", "--example", "create_listing").stdout, {"listing-1": "listing-calls"}))
    terms = offer["operations"][0]["create_listing"]
    terms["calls"] = {"routes": [{"name": "rain", "method": "GET"}], "price": {"currency": "CNY", "amount": "1"},
                      "per_calls": 5, "window": 20}
    sent = cli.network.cli("--json", "submit", "--file", "-", "--wait", "final", stdin=json.dumps(offer))
    listing = cli.accepted("a listing of calls", json.loads(sent.stdout))["subject"]
    cli.run("market", "change", LISTING=listing)
    cli.run("org", "issue-money", **{"booking-1": "booking-calls"})
    bought = cli.run("trade", "order", **{"order-1": "order-calls", "LISTING": listing})["subject"]
    for step in ("deliver", "accept", "settle"):
        cli.run("trade", step, ORDER=bought)
    key = cli.answer(["key", "new", "X-METER"])["registration"]["key"]["key"]
    opened = cli.run("right", "open-meter", **{"ORDER": bought, "PUBLIC-KEY": key})["subject"]
    chain = bytes.fromhex(cli.answer(["get", "/v1/status"])["chain_id"])
    signature = Keys(cli.network).sign("X-METER", b"sanquan/meter-total/v1\0" + chain + f"{opened}\n500".encode())
    cli.run("right", "claim-meter", METER=opened, SIGNATURE=signature.hex())
    cli.run("right", "close-meter", METER=opened)
    for step in ("complain", "refer-complaint", "withdraw-complaint"):
        cli.run("trade", step, ORDER=bought)


def sealed_order(cli):
    """The printed copy is not the asset's content, so the printed proof succeeds."""
    listing = cli.answer(["get", f"/v1/market/listings/{cli.ids['LISTING']}", "--as", "platform-company"])
    for form, subject, signer in (("sealed-consent", listing["listing"]["terms"]["asset"], "sector-authority"),
                                  ("sealed-offer", f"listing/{cli.ids['LISTING']}", "platform-company")):
        cli.accepted(form, cli.answer(["attest", form, "--of", subject, "--as", signer]))
    words = [cli.filled(word, {"order-1": "order-sealed"}) for word in cli.printed("trade", "order")]
    placed = cli.accepted("a sealed order", cli.answer([*words, "--sealed-content", listing["about"]["content"]]))["subject"]
    for step in ("confirm-copy", "release-key", "prove-bad-chunk"):
        cli.run("trade", step, ORDER=placed)


def market(cli):
    """Answers the transaction that settled a sale."""
    cli.shown("market", "tariff")
    cli.ids["LISTING"] = cli.run("market", "offer")["subject"]
    cli.run("market", "change")
    cli.run("market", "negotiate")
    cooperation(cli)
    cli.ids["ORDER"] = order(cli, 1)
    cli.run("trade", "collect")
    cli.run("trade", "deliver")
    cli.run("trade", "accept")
    facts = {fact["name"]: fact["value"] for fact in cli.run("trade", "settle")["facts"]}
    settlement = cli.transaction
    cli.run("right", "use", GRANT=facts["usage_grant"])
    cli.run("trade", "application")
    cli.run("trade", "voucher")
    sealed_order(cli)
    meter(cli)
    cli.ids["ORDER"] = order(cli, 2)
    cli.run("trade", "deliver")
    cli.run("trade", "complain")
    cli.run("trade", "resolve-complaint")
    for step in ("offer-hosting", "host-asset", "end-hosting"):
        cli.run("trade", step)
    cli.run("right", "revoke")
    cli.run("asset", "channel")
    cli.run("asset", "channel", CHANNEL_OPEN="CHANNEL_TRADE")
    cli.run("trade", "shares")
    cli.run("org", "issue-money", **{"booking-1": "booking-sale"})
    cli.run("trade", "cancel", **{"ORDER": cli.run("trade", "order-ownership")["subject"], "informatisation-authority": "sector-authority"})
    cli.run("trade", "ownership")
    cli.run("org", "revoke-role")
    return settlement


def bids(cli):
    """The platform lets the program keep its salt, and the exchange seals its bid by hand, as released scripts do."""
    documents = cli.network.directory / "bid.pdf"
    documents.write_text("our plan", encoding="utf-8")
    tender, paper = ["--tender", cli.ids["TENDER"]], ["--proposal", "ab" * 32]

    def refused(code, command, *words, who="platform-company"):
        answer = cli.answer(["tender", command, *tender, *words, "--as", who])
        expect(f"{command} gives {code}, and sends nothing: {answer}", answer.get("error", {}).get("code") == code)

    for price in ("900000:CNY", "0.00:CNY"):
        refused("BAD_AMOUNT", "bid", "--price", price, "--file", str(documents))
    sealed = cli.answer(["bid-commitment", *tender, "--bidder", "data-exchange", "--amount", "950000.00", *paper])
    cli.when_due("tender", "bid", **{"bid.pdf": str(documents)})
    cli.network.cli("tender", "bid", *tender, "--commitment", sealed["commitment"], "--as", "data-exchange")
    refused("BID_EXISTS", "bid", "--price", "1.00:CNY", "--file", str(documents))
    refused("REVEAL_NOT_OPEN", "reveal")
    cli.when_due("tender", "reveal")
    kept = next((cli.network.root / "bids").iterdir())
    expect("only its owner reads a bid file", kept.stat().st_mode & 0o077 == 0)
    refused("BID_MISMATCH", "reveal", "--from", str(kept), who="data-exchange")
    cli.network.cli("tender", "reveal", *tender, "--price", "950000.00:CNY", *paper, "--salt", sealed["salt"], "--as", "data-exchange")
    shown = cli.answer(["tender", "show", *tender, "--file", str(documents), "--as", "sector-authority"])
    expect(f"the lowest comes first: {shown}", [bid["price"]["amount"] for bid in shown["bids"]] == ["90000000", "95000000"])
    expect("3y are 1,095 days", shown["terms"]["franchise_term_ms"] == str(1095 * 86_400_000))
    expect("the documents are the platform's", [one["bidder"] for one in shown["documents"]] == ["X-PLATFORM-COMPANY"])
    cli.when_due("tender", "award")


def franchise_ends(cli):
    """The authority moves to revoke the awarded franchise, and the company surrenders it before the vote."""
    def attest(*words):
        answer = cli.answer(["attest", *words, "--set", "summary=no service", "--evidence", "ab" * 32, "--as", "sector-authority"])
        return cli.accepted(words[0], answer)["subject"]
    finding = attest("finding", "--answers", attest("inspection", "--of", "platform-company", "--set", "sector=S02"))
    cli.shown("tender", "revoke", STATEMENT=finding)
    cli.run("tender", "surrender")


def catalogue(cli):
    """A catalogue is imported twice: the second time nothing is left to register."""
    file = cli.network.directory / "catalogue.json"
    file.write_text(json.dumps({"dataset": [
        {"identifier": str(number), "title": f"dataset {number}", "publisher": {"name": "Office of rivers"},
         "theme": ["environment"]} for number in (1, 2)]}), encoding="utf-8")
    words = ["import", "catalogue", str(file), "--format", "dcat-us", "--mapping",
             str(README.parent / "network-config/mapping/us-energy.json"), "--as", "informatisation-authority"]
    for registered, there in (((1, 2), 0), ((0, 0), 3)):
        counts = cli.answer(words)
        expect(f"{registered} registered, {there} there: {counts}", there == counts["already_registered"] and registered == (
            counts["organisations_registered"], counts["assets_registered"]))


def reading(cli, commands, settlement):
    """What the ledger holds by now is read and proven as help shows it.

    The newest height is not proven yet; what is for sale here is of sector S01.
    """
    height, _ = cli.network.agreed()
    known = {"120": str(height - 1), "3fa9…": settlement, "S12": "S01"}
    for command in sorted(commands):
        expect(f"{command} prints something", cli.shown(*command, **known))
    for what in ("receipt", "state", "rights", "trust"):
        cli.shown("prove", what, **known)
    cli.shown("explain", **known)
    for what in ("applications", "holders"):
        expect(f"nothing is provided here, so there are no {what}", not cli.shown("asset", what, **known))


def printed_examples(bin_dir):
    """Every example of an operation that help prints is accepted by a new network, in an order that makes sense.

    The network hashes with SM3; all other cases have SHA-256.
    """
    with Network(bin_dir, validators=4, kind="demo", hashes="sm3") as network:
        network.start()
        cli = Examples(network)
        parties(cli)
        asset(cli)
        derived_asset(cli)
        open_tender(cli)
        bids(cli)
        revisions(cli)
        faulty_files(cli)
        catalogue(cli)
        checkpoint, voucher = (str(network.root / name) for name in ("before.checkpoint", "sale.voucher"))
        anchor = cli.answer(["prove", "checkpoint", "-o", checkpoint])["anchor"]
        settlement = market(cli)
        network.cli("prove", "receipt", settlement, "--as", "data-exchange", "-o", voucher)
        node_register(cli)
        drafts(cli)
        franchise_ends(cli)
        commands = set()
        for group in ("org", "govern", "node", "draft", "tender", "asset", "right", "market", "trade", "agreement"):
            page = network.cli(group, "--help-all", profile=False).stdout
            listed = page[page.index("Subcommands:"):page.index("Example:")].splitlines()
            commands |= {(group, line.split()[0]) for line in listed if line.startswith("  ") and line[2] != " "}
        reading(cli, {(group, name) for group, name in commands if name in ("show", "list", "balance", "history",
                                                                            "provenance", "revisions", "sale", "search", "deposits")}, settlement)
        # A deposit is settled when its term has passed; parts_cases.py brings a node; upgrade_cases.py upgrades;
        # key_cases.py recovers a node; first_week_cases.py renews a certificate; history_cases.py records a loss;
        # office_inspection_cases.py has a provider desensitise a file.
        left = {("trade", "settle-deposit"), ("node", "admit"), ("node", "validators"), ("node", "recover"), ("node", "renew-certificate"),
                ("govern", "upgrade"), ("govern", "record-loss"), ("asset", "desensitise")}
        expect(f"all are run but {left}: {commands - cli.done}", commands - cli.done == left)
        network.agreed()
        for node in network.nodes:
            node.stop()
        for node in (network.validators[0], network.audits[0]):
            code, output = node.verify_data()
            expect(f"every invariant holds over what they left to {node.name}: {output}", code == 0)
        network.cli("verify", voucher)
        verified = cli.answer(["verify", voucher, "--anchor", anchor, "--checkpoint", checkpoint])["assumptions"]
        expect(f"it says what it assumed: {verified}", verified["anchor"] == anchor and verified["set_changes"] == 0
               and int(verified["anchor_age_ms"]) > 0)


def start_script(bin_dir):
    """start.sh and stop.sh work without `sanquan` in the PATH; a folder that holds no network is refused."""
    with audited_network(bin_dir) as network:
        for script, running in (("start.sh", 2), ("stop.sh", 0)):
            done = subprocess.run([str(network.root / script)], env={**os.environ, "PATH": "/usr/bin:/bin"}, capture_output=True,
                                  text=True, timeout=120, check=False)
            expect(f"{script}: {done.stdout}{done.stderr}", done.returncode == 0)
            answer = json.loads(network.cli("--json", "network", "status", "--dir", str(network.root), check=False,
                                            profile=False).stdout)
            wait_for(f"{running} nodes run after {script}",
                     lambda answer=answer, running=running: sum(n["running"] for n in answer["nodes"]) == running)
        done = network.cli("network", "stop", "--dir", str(network.directory / "nothing"), check=False, profile=False)
        expect(f"DIRECTORY_MISSING: {done.stderr}", done.returncode == 1 and "DIRECTORY_MISSING" in done.stderr)
        done = network.cli("network", "create", "--dir", str(network.root), check=False, profile=False)
        expect(f"DIRECTORY_EXISTS: {done.stderr}", done.returncode == 1 and "DIRECTORY_EXISTS" in done.stderr)


CASES = [printed_examples, start_script]

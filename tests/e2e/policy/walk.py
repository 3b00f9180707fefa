"""What the story of a policy row needs beyond guarantees.play: views, statements, providers and tenders.

scripts/make_policy_doc.py reads the stories, so write operations, codes, forms and commands as literals.
"""

import collections
import itertools
import json
import shlex
import subprocess
import time

from guarantees.play import AUDITOR, BANK, DAY, EX, IA, KA, LEADERS, SA, Play, cny, digest, facts, later
from network import expect, wait_for

CA = "X-CYBER-SECURITY-AUTHORITY"
PAPER = digest("a signed paper")
STANDARD = "GBT-36344-2018"
TEST_STANDARD = "GBT-22239-2019"
MILLION = "1,000,000.00:CNY"
SCORES = dict.fromkeys(("conformity", "completeness", "accuracy", "consistency", "timeliness", "accessibility"), 90)
YEAR = time.gmtime().tm_year
MOMENT = 3000
ATTEST_FLAGS = {"answers", "to", "due", "until", "content", "also", "set"}
OPERATING = ("AGGREGATE", "PROCESS", "LIST", "PRICE", "SUBLICENSE")
ROWS = {}


def row(number, section, who, alone=False, gap=None, word=None):
    """Registers a story. Stories run side by side, unless one changes common rules or needs a quiet node (`alone`).

    The section, `who` and the story's docstring go into docs/reference/policy.md. A row with a `gap` says PARTIAL there.
    `word` says what the ledger cannot check and only records.
    """
    def register(story):
        story.alone = alone
        ROWS[number] = story
        return story
    return register


def limit(operand, operator, value):
    return {"left_operand": operand, "operator": operator, "right_operand": [value]}


def right(asset, holder, *actions, **changes):
    """The fields of a grant_right for a day."""
    return {"asset": asset, "holder": holder, "right": "USAGE" if "USE" in actions else "OPERATION_MANAGEMENT",
            "actions": actions, "valid_from_ms": later(-1000), "valid_until_ms": later(DAY), **changes}


def review(asset, kind, **changes):
    """The fields of a record_review that the asset passes."""
    return {"asset": asset, "kind": kind, "passed": True, "evidence": PAPER, "valid_until_ms": later(DAY), **changes}


class Walk(Play):
    def __init__(self, network, verbose=False):
        super().__init__(network, verbose)
        self.chain = network.nodes[0].status()["chain_id"]
        self._seconds = collections.deque([0], maxlen=100)
        self._sectors = itertools.count(1)
        for key in list((network.root / "keys").glob("*.pem")):
            self.quicken(key)

    @staticmethod
    def quicken(key):
        """Stretching the passphrase of these throwaway keys would otherwise take most of each command's time."""
        passphrase = "pass:" + (key.parent / "passphrase").read_text().strip()
        key.write_bytes(subprocess.check_output(
            ["openssl", "pkcs8", "-topk8", "-iter", "1", "-in", key, "-passin", passphrase, "-passout", passphrase]))

    def cli(self, *words, **options):
        began = time.monotonic()
        done = super().cli(*words, **options)
        self._seconds.append(time.monotonic() - began)
        return done

    def moment(self):
        """Milliseconds that are enough for a few commands, however busy the machine has been lately."""
        return max(MOMENT, int(5000 * max(self._seconds.copy())))

    def member(self, name, fen=0):
        member = super().member(name, fen)
        self.quicken(self.network.root / "keys" / f"{member}.pem")
        return member

    def height(self):
        return int(self.reads("get /v1/status", None)["height"])

    def tick(self):
        """Makes a block, since the ledger's clock moves only with blocks."""
        self.do(BANK, "issue_money", to=EX, money=cny(1), reference=self.unique())

    def wait_until(self, time_ms):
        wait_for(f"the clock passes {time_ms}", lambda: int(later(0)) > int(time_ms), 120)
        self.tick()

    def hidden(self, code, command, reader):
        done = self.cli(*shlex.split(command), *(["--as", reader] if reader else []), check=False)
        expect(f"`{command}` answers {code}: {done.stdout}{done.stderr}", done.returncode and code in done.stderr)

    def counts(self, command, table, reader=AUDITOR, **cells):
        """The line of a report's table that has these cells."""
        [lines] = [one["rows"] for one in self.reads(command, reader)["tables"] if one["name"] == table]
        found = [line for line in lines if cells.items() <= line.items()]
        expect(f"`{command}` has {cells} in {table}: {lines}", found)
        return found[0]

    def sees(self, command, *texts, reader=AUDITOR):
        """The screen of a command, which must show all `texts`. The public reads with `reader=None`."""
        if command == "waiting":
            command += " --top 1000"  # all rows share the offices, and what they left open comes first
        screen = self.cli(*shlex.split(command), *(["--as", reader] if reader else [])).stdout
        for text in texts:
            expect(f"`{command}` shows {text}:\n{screen}", text in screen)
        return screen

    def reads(self, command, reader=AUDITOR):
        return json.loads(self.sees(f"--json {command}", reader=reader))

    def replay(self):
        """Executes every block again, which must give the same receipts and state."""
        [node] = self.network.nodes
        node.stop()
        status, output = node.verify_data()
        self.network.start()
        expect(f"the ledger replays: {output}", status == 0)

    def attest(self, signers, form, subject=None, /, code="OK", negative=False, **values):
        """The id of a new statement. `values` are the form's fields, or the flags answers, to, due, until and content."""
        sender, *also = [signers] if isinstance(signers, str) else signers
        words = ["attest", form, "--as", sender, "--evidence", PAPER, *(["--of", subject] if subject else [])]
        for name, value in (values | {"also": also}).items():
            for one in value if isinstance(value, list) else [value]:
                words += [f"--{name}", one] if name in ATTEST_FLAGS else ["--set", f"{name}={one}"]
        return self.command(*words, *(["--negative"] if negative else []), code=code).get("subject")

    def stopped(self, requirement, code, signers, operation, /, **fields):
        """As `refused`, and the receipt must name the requirement."""
        result = self.refused(code, signers, operation, **fields)
        expect(f"{requirement} stops {operation}: {result}", facts(result).get("requirement") == requirement)

    def overdue(self, statement):
        """Waits until the answer to a statement is late."""
        self.wait_until(self.reads(f"statements show {statement}")["statement"]["terms"]["due_ms"])

    def decree(self, command, proposer=LEADERS[0]):
        """Proposes a rule row, approves it and waits for the block in which it begins."""
        proposal = self.command(*shlex.split(command), "--as", proposer)["subject"]
        for leader in LEADERS[:2]:
            self.do(leader, "cast_vote", proposal=proposal, approve=True)
        self.tick()

    def set_parameter(self, name, value):
        """Returns once the new value holds. Only for stories that run alone."""
        height = self.height() + 20
        self.enact(set_rule_parameter={"name": name, "value": str(value), "activation_height": str(height)})
        while self.height() < height:
            self.tick()

    def commitment(self, text):
        return self.reads(f"commitment make --text {shlex.quote(text)}", None)

    def foreigner(self, money=None):
        """A buyer that is registered in Laos."""
        buyer = self.body("ENTERPRISE", "LA")
        self.do(EX, "grant_role", organisation=buyer, role="EXCHANGE_MEMBER")
        self.do(BANK, "issue_money", to=buyer, money=money or cny(100_000), reference=self.unique())
        return buyer

    def key(self, organisation):
        return self.reads(f"key new {organisation}", None)["registration"]

    def body(self, kind="GOVERNMENT_BODY", region="530000"):
        """A new organisation without a role."""
        body = self.unique("X-BODY")
        self.do(IA, "register_organisation", id=body, name={"en": body}, kind=kind, region=region, keys=[self.key(body)],
                threshold=1)
        return body

    def office(self, role, grantor=IA, **scope):
        holder = self.member(role.replace("_", "-"))
        self.do(grantor, "grant_role", organisation=holder, role=role, **scope)
        return holder

    def provider(self, kind):
        return self.office("SERVICE_PROVIDER", provider_kind=kind, valid_until_ms=later(365 * DAY))

    def sector(self):
        """A new sector, so that a story's franchises and figures are its own."""
        code = f"P{next(self._sectors):02}"
        self.do(IA, "approve_pilot_sector", code=code, name={"zh": "试点", "en": code}, lead=SA, reason="a pilot")
        return code

    def notice(self, sector, **changes):
        """The fields of an open_tender."""
        moment = self.moment()
        return {"reference": self.unique(), "sector": sector, "title": {"en": "Operation"}, "exclusive": True,
                "bids_open_ms": later(2000 + moment), "bids_close_ms": later(2000 + 2 * moment),
                "reveal_ends_ms": later(2000 + 3 * moment), "franchise_term_ms": str(1000 * DAY), **changes}

    def seal(self, tender, bidder):
        """The fields of a submit_bid and of its reveal_bid."""
        sealed = self.reads(f"bid-commitment --tender {tender} --bidder {bidder} --amount 9 --proposal {PAPER}", None)
        return ({"tender": tender, "commitment": sealed["commitment"]},
                {"tender": tender, "price": cny(9), "proposal": PAPER, "salt": sealed["salt"]})

    def tender(self, sector, company, **changes):
        """The fields of an award_tender, once the company has bid and revealed."""
        notice = self.notice(sector, **changes)
        tender = self.do(SA, "open_tender", **notice)
        bid, opening = self.seal(tender, company)
        self.wait_until(notice["bids_open_ms"])
        self.do(company, "submit_bid", **bid)
        self.wait_until(notice["bids_close_ms"])
        self.do(company, "reveal_bid", **opening)
        self.wait_until(notice["reveal_ends_ms"])
        return {"tender": tender, "winner": company, "reason": "the best bid"}

    def franchise(self, sector, company, **changes):
        return self.do(SA, "award_tender", **self.tender(sector, company, **changes))

    def certify(self, asset, level="GENERAL"):
        notice_ends = later(2000)
        self.do(SA, "review_grading", asset=asset, level=level, evidence=PAPER)
        self.wait_until(notice_ends)
        self.when_due("NOTICE_OPEN", SA, "certify_asset", asset=asset)
        return asset

    def asset(self, owner, **changes):
        asset = self.do(owner, "register_asset", **self.registration(owner, **changes))
        return self.certify(asset, changes.get("level", "GENERAL"))

    def operate(self, owner, asset, operator, **changes):
        """As in Play, but the operator declares the stages, which also works in a franchised sector."""
        grant = self.do(owner, "grant_right", **right(asset, operator, *OPERATING, valid_until_ms=later(730 * DAY)) | changes)
        self.do(operator, "license_asset", asset=asset, grant=grant)
        for stage in ("AGGREGATED", "PROCESSED"):
            self.do(operator, "declare_stage_not_needed", asset=asset, stage=stage, reason="ready as it is")
        self.do(KA, "record_review", **review(asset, "SECRECY"))
        return grant

    def registration(self, owner, identifier=None, dataset=(), **changes):
        fields = super().registration(owner, identifier, **changes)
        fields["dataset"].update({"access": "RESTRICTED_PUBLIC", **dict(dataset)})
        return fields

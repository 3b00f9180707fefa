"""What a guarantee needs to tell its story through the command line: members, assets, listings and expected answers."""

import hashlib
import itertools
import json
import shlex
import time

from network import POLL_SECONDS, Failure, expect, wait_for

IA, SA, KA = "X-INFORMATISATION-AUTHORITY", "X-SECTOR-AUTHORITY", "X-SECRECY-AUTHORITY"
EX, BANK, AUDITOR = "X-DATA-EXCHANGE", "X-SETTLEMENT-BANK", "X-REGULATOR"
LEADERS = ["X-LEADING-GROUP-1", "X-LEADING-GROUP-2", "X-LEADING-GROUP-3"]
DAY = 86_400_000


def cny(fen):
    return {"currency": "CNY", "amount": str(fen)}


def digest(text):
    return hashlib.sha256(text.encode()).hexdigest()


def later(milliseconds):
    return str(int(time.time() * 1000) + milliseconds)


def facts(result, part="facts"):
    return {fact["name"]: fact["value"] for fact in result.get(part, [])}


class Play:
    """All guarantees share one network, so each makes its own members and assets."""

    def __init__(self, network, verbose=False):
        self.network = network
        self.verbose = verbose
        self._numbers = itertools.count(1)

    def unique(self, word="ref"):
        return f"{word}-{next(self._numbers)}"

    def cli(self, *words, stdin=None, check=True):
        if self.verbose:
            print(f"    $ sanquan {shlex.join(words)}" + (f" <<< {shlex.quote(stdin)}" if stdin else ""), flush=True)
        return self.network.cli(*words, stdin=stdin or "", check=check)

    def result(self, *words, stdin=None):
        """The result of the last operation that a command sends."""
        done = self.cli("--json", *words, "--wait", "final", stdin=stdin, check=False)
        try:
            result = json.loads(done.stdout)["receipt"]["results"][-1]
        except (ValueError, KeyError):
            raise Failure(f"{words} {stdin}: no receipt\n{done.stdout}{done.stderr}") from None
        if self.verbose:
            print(f"      {result['code']} {result.get('subject', '')} {facts(result)}", flush=True)
        return result

    def command(self, *words, code="OK"):
        result = self.result(*words)
        expect(f"{words} answers {code}: {result}", result["code"] == code)
        return result

    def attempt(self, signers, operation, /, **fields):
        """Sends one operation. `signers` is an id, or a list with the sender first."""
        sender, *also = [signers] if isinstance(signers, str) else signers
        document = {"as": sender, "also": also, "operations": [{operation: fields}]}
        return self.result("submit", "--file", "-", stdin=json.dumps(document))

    def refused(self, code, signers, operation, /, **fields):
        result = self.attempt(signers, operation, **fields)
        expect(f"{operation} {fields} answers {code}: {result}", result["code"] == code)
        return result

    def do(self, signers, operation, /, **fields):
        """The subject of an operation that must be accepted."""
        return self.refused("OK", signers, operation, **fields).get("subject")

    def when_due(self, early, signers, operation, /, **fields):
        """As `do`, but repeats the operation while the ledger answers the code `early`."""
        def due():
            result = self.attempt(signers, operation, **fields)
            return None if result["code"] == early else result
        # Each attempt costs a process and a block. Other steps have deadlines, but a certificate cannot come too late.
        poll_seconds = 1 if early == "NOTICE_OPEN" else POLL_SECONDS
        result = wait_for(f"{operation} is no longer {early}", due, 60, poll_seconds)
        expect(f"{operation} {fields} is accepted: {result}", result["code"] == "OK")
        return result.get("subject")

    def get(self, path, reader=AUDITOR):
        return json.loads(self.cli("get", path, "--as", reader).stdout)

    def balance(self, member):
        return int(self.get(f"/v1/balances/{member}")["balances"].get("CNY", 0))

    def member(self, name, fen=0):
        """A new company that may trade at the exchange."""
        member = self.unique(f"X-{name.upper()}")
        key = json.loads(self.cli("--json", "key", "new", member).stdout)["registration"]
        self.do(IA, "register_organisation", id=member, name={"en": member}, kind="ENTERPRISE", region="530000",
                keys=[key], threshold=1)
        self.do(EX, "grant_role", organisation=member, role="EXCHANGE_MEMBER")
        if fen:
            self.do(BANK, "issue_money", to=member, money=cny(fen), reference=self.unique())
        return member

    def registration(self, owner, identifier=None, **changes):
        """The fields of a register_asset."""
        identifier = identifier or self.unique("data")
        return {"dataset": {"identifier": identifier, "catalogue": "guarantees", "title": {"en": identifier},
                            "publisher": owner, "media_type": "text/csv", "access": "PUBLIC"},
                "owners": [{"organisation": owner, "basis_points": 10_000}], "sector": "S01", "region": "530000",
                "level": "GENERAL", "source_class": "ENTERPRISE_DATA", "content": digest(identifier),
                "responsible_officer": owner, **changes}

    def certify(self, asset):
        self.do(SA, "review_grading", asset=asset, level="GENERAL", evidence=digest("grading"))
        self.when_due("NOTICE_OPEN", SA, "certify_asset", asset=asset)
        return asset

    def asset(self, owner, **changes):
        """A certified asset."""
        return self.certify(self.do(owner, "register_asset", **self.registration(owner, **changes)))

    def operate(self, owner, asset, operator, **changes):
        """Grants the operation right and makes the asset ready to be listed; returns the grant."""
        grant = self.do(owner, "grant_right", **{
            "asset": asset, "holder": operator, "right": "OPERATION_MANAGEMENT",
            "actions": ["AGGREGATE", "PROCESS", "LIST", "PRICE", "SUBLICENSE"],
            "valid_from_ms": later(-60_000), "valid_until_ms": later(730 * DAY), **changes})
        self.do(operator, "license_asset", asset=asset, grant=grant)
        for stage in ("AGGREGATED", "PROCESSED"):
            self.do(owner, "declare_stage_not_needed", asset=asset, stage=stage, reason="ready as it is")
        self.do(KA, "record_review", asset=asset, kind="SECRECY", passed=True, evidence=digest("review"),
                valid_until_ms=later(365 * DAY))
        return grant

    def offer(self, owner, asset, operator, grant, **changes):
        """The fields of a create_listing: 10,000 fen, half of it for the owner."""
        return {"reference": self.unique(), "asset": asset, "grant": grant, "mode": "TRADE_MODE", "price": cny(10_000),
                "split": [{"part": "OPERATOR", "organisation": operator, "basis_points": 5_000},
                          {"part": "OWNER", "organisation": owner, "basis_points": 5_000}],
                "actions": ["USE"], "licence_term_ms": str(30 * DAY), "valid_until_ms": later(30 * DAY),
                "exchange": EX, **changes}

    def listing(self, owner, asset, operator, grant, **changes):
        listing = self.do(operator, "create_listing", **self.offer(owner, asset, operator, grant, **changes))
        self.do(EX, "change_listing", listing=listing, change="APPROVE")
        return listing

    def order(self, buyer, listing, **changes):
        return self.do(buyer, "place_order", **{
            "client_reference": self.unique(), "listing": listing, "price": cny(10_000), "purpose": "research",
            "delivery_deadline_ms": later(DAY), "acceptance_deadline_ms": later(2 * DAY), **changes})

    def enact(self, **action):
        """The leading group proposes and approves one action."""
        proposal = self.do(LEADERS[0], "submit_proposal", reference=self.unique(), reason="agreed",
                           voting_ends_ms=later(600_000), **action)
        for leader in LEADERS[:2]:
            self.do(leader, "cast_vote", proposal=proposal, approve=True)

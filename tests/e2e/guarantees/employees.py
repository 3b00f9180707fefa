"""Whoever holds an employee's key can do only what its administrator allowed."""

import json
from typing import Any

from api_cases import JSON, ROOT, Api
from network import expect, wait_for
from openapi import Document

from .orders import Shop
from .play import DAY, EX, Play, cny, facts, later

TRIAL, SUBMIT = "/v1/transactions:dry-run", "/v1/transactions?wait=final"


class Purchaser:
    """A team key of `company` that may spend 150 yuan a day, used through the API alone."""

    def __init__(self, play: Play, company: str) -> None:
        made = json.loads(play.cli("--json", "key", "new", company).stdout)
        self.company, self.key_id = company, made["key_id"]
        self.name = f"{company}.2"  # of the key's file
        self.api = Api(play.network, Document((ROOT / "docs/openapi.yaml").read_text(encoding="utf-8")))
        play.do(company, "add_team_key", key=made["registration"], label="采购 1", powers=["POWER_SPEND"], daily=[cny(15_000)])
        wait_for("the key is live", self.is_live)

    def is_live(self) -> bool:
        return bool(self.api.ask("GET", f"/v1/keys/{self.key_id}").json().get("live"))

    def get(self, target: str, who: str = "") -> Any:
        return self.api.ask("GET", target, who=who or self.name).json()

    def post(self, target: str, operations: list[dict[str, Any]]) -> Any:
        body = json.dumps({"sender": self.company, "operations": operations}).encode()
        if target == SUBMIT:
            prepared = self.api.good("POST", "/v1/transactions:prepare", body, content_type=JSON).json()
            signature = self.api.keys.sign(self.name, bytes.fromhex(prepared["message"])).hex()
            body = json.dumps({"body": prepared["body"], "signatures": [{"key_id": self.key_id, "signature": signature}]}).encode()
        return self.api.ask("POST", target, body, content_type=JSON, who=self.name).json()


def an_employee_keeps_its_limits(play: Play) -> None:
    """A purchaser cannot pass its daily sum, give a mandate or withdraw money, and is shut out when it leaves."""
    shop, company = Shop(play), play.member("employer", 50_000)
    purchaser = Purchaser(play, company)
    order = {"listing": shop.listing, "price": cny(10_000), "purpose": "research",
             "delivery_deadline_ms": later(DAY), "acceptance_deadline_ms": later(2 * DAY)}
    batch: list[dict[str, Any]] = [{"place_order": {**order, "client_reference": reference}} for reference in "ab"]
    batch += [{"grant_mandate": {"broker": EX}}, {"make_statement": {"form": "withdrawal-request"}}]
    path = f"/v1/organisations/{company}/team"
    day = purchaser.get(path)["day_ends_ms"]
    for target in (TRIAL, SUBMIT):
        results = purchaser.post(target, batch)["receipt"]["results"]
        expect(f"{target} explains each refusal: {results}", [(one["code"], facts(one, "would_pass")) for one in results] == [
            ("OK", {}), ("DAILY_SUM_EXCEEDED", {"left_today": "CNY 5000"}),
            ("KEY_LACKS_POWER", {"power": "administer"}), ("KEY_LACKS_POWER", {"power": "payout"})])

    team = purchaser.get(path)
    expect(f"the team shows the spending: {team}", team["people"][1]["spent_today"] == [cny(10_000)] or team["day_ends_ms"] != day)
    expect("it is no seller's business", purchaser.get(path, shop.seller)["code"] == "FORBIDDEN")
    expect("the register knows the key", purchaser.get(f"/v1/organisations/{company}")["team_keys"][0]["signs_alone"])

    play.do(company, "revoke_key", key_id=purchaser.key_id, reason="has left")
    wait_for("the key is removed", lambda: not purchaser.is_live())
    expect("a removed key signs nothing", purchaser.post(SUBMIT, batch)["code"] == "KEY_REVOKED")
    expect("and reads nothing", purchaser.get(path)["code"] == "AUTHENTICATION_REQUIRED")
    for reader, signer in ((company, ([purchaser.key_id], "采购 1")), (shop.seller, (None, None))):
        rows = purchaser.get(f"/v1/journal?from=1&kind=order&asset={shop.asset}&keys=true", reader)["tables"][0]["rows"]
        expect(f"only the employer sees who ordered: {rows}", [(row.get("keys"), row.get("key_label")) for row in rows] == [signer])
    expect(f"the answers are as documented: {purchaser.api.problems}", not purchaser.api.problems)


GUARANTEES = [an_employee_keeps_its_limits]

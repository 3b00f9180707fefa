"""Statements as users see them: who reads one, what waits for whom, and the reports, against hand-counted figures."""

import hashlib
import json
import shlex

from cli_cases import Examples
from network import Network, expect, wait_for

EVIDENCE = "--evidence " + "ab" * 32
SUPERVISOR = "informatisation-authority"


class Commands(Examples):
    """Commands as one line each."""

    def ask(self, line):
        return self.answer(shlex.split(line))

    def do(self, line):
        return self.accepted(line, self.ask(line))["subject"]

    def says(self, line, wanted, status=0):
        done = self.network.cli(*shlex.split(line), check=False)
        output = done.stdout + done.stderr
        expect(f"{line}: exit {done.returncode}, {wanted!r} in\n{output}", done.returncode == status and wanted in output)

    def rows(self, line, name):
        return next(table["rows"] for table in self.ask(line)["tables"] if table["name"] == name)

    def listed(self, flags):
        lines = self.network.cli("--json", "statements", "list", *shlex.split(flags)).stdout.splitlines()
        return {json.loads(line)["id"] for line in lines}

    def duties(self, line, statement):
        return {(row["party"], row["kind"]) for row in self.ask(line)["tables"][0]["rows"] if row["subject"] == statement}


def access(commands, asset):
    public = commands.do(f"attest key-enterprise --of platform-company {EVIDENCE} --as {SUPERVISOR}")
    private = commands.do("attest guidance --of platform-company --set summary=a=b --due +1d --as secrecy-authority")
    for reader, refusal in (("", "AUTHENTICATION_REQUIRED"), ("--as data-exchange", "FORBIDDEN")):
        for flags in ("", "--of platform-company"):
            expect("a stranger lists only what is public", commands.listed(f"{flags} {reader}") == {public})
        for line in (f"statements show {private}", f"record show statement/{private}"):
            commands.says(f"{line} {reader}", refusal, 3)
    for reader in ("platform-company", "secrecy-authority", "regulator"):
        commands.says(f"statements show {private} --as {reader}", "a=b")
    commands.says("record show statements/guidance/organisation/X-PLATFORM-COMPANY --as secrecy-authority", "FORBIDDEN", 3)
    for flags in ("--form guidance", "--by secrecy-authority", "--status OPEN"):
        expect(f"{flags} filters", commands.listed(f"{flags} --as regulator") == {private})
    for flags in ("--form guidence", "--by X-NOBODY", "--status LATE", "--of X-NOBODY", "--of ''"):
        expect(f"{flags} is not an empty list", "error" in commands.ask(f"statements list {flags} --as regulator"))
    commands.says(f"attest key-enterprise --of data-exchange --as {SUPERVISOR}", "--file EVIDENCE", 2)
    visit = commands.do(f"attest inspection --of {asset} --set summary=Visit {EVIDENCE} --as secrecy-authority")
    for reader, seen in (("sector-authority", {visit}), ("data-exchange", set())):
        expect("an asset's authority reads its statements", commands.listed(f"--of {asset} --as {reader}") == seen)


def requests(commands):
    request = commands.do("attest data-request --of settlement-bank --set sector=Tourism summary=Beds --due +3s --as settlement-bank")
    late = {("X-DATA-EXCHANGE", "answer"), ("X-SECTOR-AUTHORITY", "answer"), ("X-INFORMATISATION-AUTHORITY", "stand-in"),
            ("X-SETTLEMENT-BANK", "unanswered")}
    wait_for("the request escalates", lambda: commands.network.submit(1) and commands.duties("report due --as regulator", request) == late)
    for party, kind in late:
        expect(f"{party} sees its part", commands.duties(f"waiting --as {party}", request) == {(party, kind)})
    commands.says(f"statements answer {request} --as {SUPERVISOR}", "data-offer, data-unavailable", 2)
    commands.do(f"attest data-unavailable --answers {request} --set reason=None --as {SUPERVISOR}")
    expect("nothing waits any more", not commands.duties("report due --as regulator", request))
    [row] = commands.rows("report requests --as data-exchange", "requests")
    expect(f"the answer is shown: {row}", (row["status"], row["unavailable"]) == ("ANSWERED", "None"))


def plan(commands, asset):
    year = commands.do(f"attest yearly-plan --of Tourism --set year=2030 summary=Catalogue {EVIDENCE} --as leading-group-1")
    done, dropped, left = (commands.do(f"attest task --answers {year} --to data-exchange --due +9d --set summary=Task --as leading-group-1")
                           for _ in range(3))
    commands.do(f"statements answer {done} --set cites={asset} --as data-exchange")
    commands.run("statements", "end", STATEMENT=dropped, **{SUPERVISOR: "leading-group-1"})
    [row] = commands.rows("report plan --as data-exchange", "plans")
    expect(f"one of two tasks is done: {row}", [int(row[name]) for name in ("tasks", "done", "overdue")] == [2, 1, 0])
    tasks = [(task["statement"], task.get("cites")) for task in commands.rows("report plan --as data-exchange", "tasks")]
    expect(f"open tasks come first: {tasks}", tasks == [(left, None), (done, [f"asset/{asset}"])])
    commands.says("report plan --top 1 --as data-exchange", "--top NUMBER")


def salted_asset(commands):
    file = commands.network.directory / "data"
    file.write_text("yes")
    made = commands.ask(f"commitment make --file {file}")
    expect("the salt comes first", made["commitment"] == hashlib.sha256(bytes.fromhex(made["salt"]) + b"yes").hexdigest())
    commands.says(f"commitment check {made['commitment']} --salt {made['salt']} --text no", "NOT", 3)
    commands.says(f"commitment check {made['commitment']} --salt {made['salt']}79 --text es", "64", 2)
    asset = commands.do(f"asset register --file {file} --salt {made['salt']} --identifier a --title-en A --catalogue c --publisher P "
                    "--media-type text/csv --access PUBLIC --sector S01 --region 530000 --level GENERAL --real-time "
                    "--source-class ENTERPRISE_DATA --owner platform-company:10000 --officer platform-company --as platform-company")
    commands.says(f"asset show {asset}", made["commitment"])
    return asset


def targets(commands, asset):
    commands.do(f"asset certify --asset {asset} --as sector-authority")
    for day, on_time, share in (("-5d", 100, "0/1"), ("yesterday", 94, "0/1"), ("today", 95, "1/1"), ("today", 94, "0/1")):
        commands.do(f"attest collection-day --of {asset} --set day={day} expected=100 on_time={on_time} standard=GBT-38619-2020 "
                "--as platform-company")
        rows = {row["measure"]: row for row in commands.rows("report targets --as data-exchange", "targets")}
        expect(f"{on_time}% {day} gives {share}: {rows}", rows["real-time"]["fraction"] == share)
    reached = [int(rows[name]["reached"]) for name in ("datasets", "platforms", "key-enterprises")]
    expect(f"each is counted apart: {reached}", reached == [1, 0, 1])


def proposals(commands):
    def adopt(line):
        proposal = commands.do(f"govern {line} --as leading-group-1")
        for member in ("leading-group-1", "leading-group-2"):
            commands.do(f"govern vote --proposal {proposal} --approve --as {member}")

    commands.says("requirements list --gate certify", "sanquan govern policy yunnan")
    adopt("policy yunnan")
    commands.says("requirements show public-disclosed", "in force")
    ending = commands.do("attest public-disclosure --of platform-company --set year=2030 revenue=1,250.00:CNY cost=7.00:USD "
                     f"--until +9d {EVIDENCE} --as platform-company")
    expect("its end is announced", commands.duties("report due --as regulator", ending) == {("X-PLATFORM-COMPANY", "statement-ends")})
    figures = [(row["currency"], row["amount"]) for row in commands.rows("report disclosure --as data-exchange", "disclosures")]
    expect(f"each figure keeps its currency: {figures}", figures == [("CNY", "125000"), ("USD", "700")])
    file = commands.network.directory / "form.json"
    file.write_text(json.dumps(commands.ask("forms show key-enterprise")))
    adopt(f"form model-enterprise --file {file}")
    commands.do(f"attest model-enterprise --of data-exchange {EVIDENCE} --as {SUPERVISOR}")
    adopt("require later --gate list order --when 'price gteq 5,000.00:CNY' --needs valuation --at-height 900000")
    later = commands.ask("requirements show later")
    expect(f"it waits for its height: {later}", later["status"] == "pending")
    expect("its price is in minor units", later["row"]["requirement"]["when"] == "price gteq 500000 CNY")
    commands.says("record show rule/requirement/later", "price gteq 5,000.00 CNY")
    commands.says(f"record show statement/{ending}", "CNY 1,250.00")


def statement_views(bin_dir):
    """Statements reach their readers and nobody else, and the agenda and the reports follow them."""
    with Network(bin_dir, validators=1, kind="demo") as network:
        network.start(network.validators)
        commands = Commands(network)
        asset = salted_asset(commands)
        access(commands, asset)
        requests(commands)
        plan(commands, asset)
        targets(commands, asset)
        proposals(commands)


CASES = [statement_views]

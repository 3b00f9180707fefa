"""Alerts and `sanquan watch` as a regulator uses them, with a webhook and a mail server of the test's own."""

import contextlib
import email
import email.policy
import hmac
import http.server
import json
import os
import pathlib
import shlex
import socketserver
import subprocess
import threading

from audited_network import audited_network
from guarantees.play import AUDITOR, BANK, IA, KA, LEADERS, Play, cny, digest, later
from network import expect, wait_for

MAIL_SCRIPT = pathlib.Path(__file__).resolve().parents[2] / "scripts/mail_event.py"
SECRET = b"a secret of the test"
REPORT = "/v1/reports/alerts"
CASES_PATH = "/v1/alert-cases"
CYBER = "X-CYBER-SECURITY-AUTHORITY"


class Webhook(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        self.server.received.append((self.headers, body))
        self.send_response_only(self.server.status)
        self.end_headers()


class Mailbox(socketserver.StreamRequestHandler):
    def handle(self):
        self.wfile.write(b"220 ready\r\n")
        for line in self.rfile:
            verb = line[:4].upper()
            if verb == b"DATA":
                self.wfile.write(b"354 go on\r\n")
                content = b"".join(iter(self.rfile.readline, b".\r\n"))
                self.server.received.append(email.message_from_bytes(content, policy=email.policy.default))
            self.wfile.write(b"221 bye\r\n" if verb == b"QUIT" else b"250 ok\r\n")


@contextlib.contextmanager
def serving(handler):
    with socketserver.TCPServer(("127.0.0.1", 0), handler) as server:
        server.received = []
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield server, f"127.0.0.1:{server.server_address[1]}"
        finally:
            server.shutdown()


def rows(answer):
    return answer["tables"][0]["rows"]


def watch(network, *flags):
    return [json.loads(line) for line in network.cli("--json", "watch", "--once", *flags).stdout.splitlines()]


def set_jump_factor(play, factor, member):
    activation = play.network.height() + 12
    change = {"name": "alert.jump_factor", "value": str(factor), "activation_height": str(activation)}
    play.enact(set_rule_parameter=change)
    while play.network.height() < activation:
        play.do(BANK, "issue_money", to=member, money=cny(1), reference=play.unique())


def check_report(play):
    """Plants a round trip and two tenfold prices, of which only one meets a lowered threshold."""
    first, second = play.member("first", 100_000), play.member("second", 100_000)
    asset = play.asset(first)

    def sell(seller, buyer, fen):
        terms = {"asset": asset, "seller": seller, "buyer": buyer, "price": cny(fen)}
        play.do([seller, buyer], "trade_ownership", client_reference=play.unique(), **terms)
        play.network.agreed()

    sell(first, second, 100)
    sell(second, first, 1_000)
    page = play.get(f"{REPORT}?limit=1")
    set_jump_factor(play, 5, first)
    sell(first, second, 10_000)
    rest = play.get(f"{REPORT}?cursor={page['next_cursor']}")
    alerts = rows(play.get(REPORT))
    rules = [alert["rule"] for alert in alerts]
    expect(f"the planted alerts: {alerts}", rules == ["return", "mutual", "return", "to-and-fro", "price-jump"])
    expect("pages come from one height", rows(page) + rows(rest) == alerts[:2] and "next_cursor" not in rest)
    expect("filters select", rows(play.get(f"{REPORT}?rule=price-jump&party={first}&asset={asset}")) == alerts[4:])
    expect("the feed resumes", rows(play.get(f"/v1/alerts?cursor={alerts[2]['id']}")) == alerts[3:])
    for query in ("rule=none", "cursor=1", "limit=0"):
        done = play.cli("get", f"{REPORT}?{query}", "--as", AUDITOR, check=False)
        expect(f"{query} is refused", "BAD_REQUEST" in done.stdout + done.stderr)

    expect("a suspect sees nothing", play.cli("watch", "--alerts", "--as", first, check=False).returncode == 3)
    key = json.loads(play.cli("--json", "key", "new", "X-BUREAU").stdout)["registration"]
    bureau = {"id": "X-BUREAU", "name": {"en": "Bureau"}, "kind": "GOVERNMENT_BODY", "region": "530000"}
    play.do(IA, "register_organisation", keys=[key], threshold=1, **bureau)
    for sector, visible in (("S02", []), ("S01", alerts)):
        play.enact(grant_role={"organisation": "X-BUREAU", "role": "SECTOR_AUTHORITY", "sector": sector})
        play.network.agreed()
        expect(f"an authority sees its own sectors: {sector}", rows(play.get(REPORT, "X-BUREAU")) == visible)
    check_cases(play, alerts, first)
    return [f"alert/{alert['id']}" for alert in alerts]


def check_cases(play, alerts, suspect):
    """Only a signer who sees an alert can close it or hand it over, and no suspect learns of either."""
    newest = [alert["id"] for alert in reversed(alerts)]

    def listed(query="", reader=AUDITOR):
        return [case["id"] for case in rows(play.get(f"{CASES_PATH}?{query}", reader))]

    def refusal(path, reader):
        return "".join(getattr(play.cli("get", path, "--as", reader, check=False), name) for name in ("stdout", "stderr"))

    def decide(signer, alert, *addressees):
        values = [{"name": "alert", "value": alert}, {"name": "reason", "value": "looked into"}]
        made = play.do(signer, "make_statement", form="alert-referral" if addressees else "alert-closure",
                       subject="network", values=values, addressees=addressees)
        play.network.agreed()
        return made

    page = play.get(f"{CASES_PATH}?limit=2")
    expect("newest first, in pages", listed("limit=2") + listed(f"cursor={page['next_cursor']}") == newest)
    expect("a first page counts all", sum(int(row["alerts"]) for row in page["tables"][1]["rows"]) == len(newest))
    expect("filters select", listed("rule=price-jump&currency=CNY") == newest[:1] and not listed("currency=XTS"))

    decide(KA, newest[0], CYBER)
    decide(CYBER, newest[0])
    expect("a signer who may not see it changes nothing", listed("status=open") == newest and not listed("", CYBER))
    expect("a hidden case looks like none", "NOT_FOUND" in refusal(f"{CASES_PATH}/{newest[0]}", CYBER))
    referral = decide(AUDITOR, newest[0], CYBER)
    expect("the receiver sees that case alone", listed("", CYBER) == listed("handed=me", CYBER) == newest[:1])
    trades = play.get(f"{CASES_PATH}/{newest[0]}", CYBER)["tables"][2]["rows"]
    expect(f"and its trades: {trades}", [trade["amount"] for trade in trades] == ["1000", "10000"])
    marks = f"statements/alert-referral/network/{digest(newest[0])}"
    for path in (CASES_PATH, f"/v1/statements/{referral}", f"/v1/records?key={marks}", f"/v1/proofs/state?key={marks}"):
        expect(f"a suspect cannot read {path}", "FORBIDDEN" in refusal(path, suspect))
    expect("nor find it in the journal", not rows(play.get("/v1/journal?kind=attestation", suspect)))
    closure = decide(CYBER, newest[0])
    expect("the receiver closes it", listed("status=closed") == newest[:1] and not listed("handed=me", CYBER))
    for signer, statement in ((CYBER, closure), (AUDITOR, referral)):
        play.do(signer, "end_statement", statement=statement, reason="a mistake")
    play.network.agreed()
    expect("ended statements reopen it", listed("status=open") == newest and not listed("", CYBER))


def check_webhook(network, ids):
    secret = network.directory / "secret"
    secret.write_bytes(SECRET + b"\n")
    os.environ["no_proxy"] = "127.0.0.1"  # noqa: SIM112 (libcurl reads this spelling first)
    with serving(Webhook) as (server, address):
        flags = ["--as", AUDITOR, "--alerts", "--webhook", f"http://{address}/", "--secret-file", str(secret)]
        server.status = 500
        command = [network.bin_dir / "sanquan", "--profile", network.root, "watch", *flags]
        with subprocess.Popen(command, stderr=subprocess.DEVNULL) as watcher:
            try:
                wait_for("a retry", lambda: len(server.received) >= 2)
                second = network.cli("watch", "--once", *flags, check=False)
                expect("one watcher per state", "another watcher" in second.stderr)
            finally:
                watcher.kill()
        expect("a retry repeats the body", len({body for _, body in server.received}) == 1)
        server.status = 204
        watch(network, *flags)
        delivered = [headers["Sanquan-Event-Id"] for headers, _ in server.received]
        expect(f"a crash loses nothing: {delivered}", delivered[-len(ids) :] == ids)
        expect("nothing comes again", watch(network, *flags) == [])
    for headers, body in server.received:
        mac = hmac.new(SECRET, headers["Sanquan-Timestamp"].encode() + b"." + body, "sha256").hexdigest()
        expect("the signature verifies", headers["Sanquan-Signature"] == f"sha256={mac}")
    expect("the past can be skipped", watch(network, "--as", AUDITOR, "--alerts", "--skip-past") == [])


def check_mail(play):
    change = {"name": "alert.jump_factor", "value": "7", "activation_height": "100000"}
    terms = {"reference": "open", "reason": "stricter", "voting_ends_ms": later(600_000)}
    proposal = play.do(LEADERS[0], "submit_proposal", set_rule_parameter=change, **terms)
    play.network.agreed()
    with serving(Mailbox) as (server, address):
        mail = shlex.join([str(MAIL_SCRIPT), "--server", address, "--sender", "a@x.invalid", "--to", "b@x.invalid"])
        for _ in range(2):
            watch(play.network, "--as", LEADERS[1], "--waiting", "--lang", "zh", "--exec", mail)
    expect("one mail asks for the vote", [proposal in one.get_content() for one in server.received] == [True])


def check_restart(network):
    def news():
        return [(event["data"]["node"], event["data"]["condition"]) for event in watch(network, "--node-health")]

    def report_of(node):
        return network.cli("get", f"{REPORT}?at={height}", "--as", AUDITOR, "--node", node.name, check=False).stdout

    audit, height = network.audits[0], network.height()
    report = report_of(network.validators[0])
    wait_for("nodes give the same report", lambda: "to-and-fro" in report and report_of(audit) == report)
    expect("healthy nodes are no news", news() == [])
    audit.stop()
    expect("a failure is told once", news() + news() == [(audit.name, "down")])
    network.start([audit])
    expect("so is the recovery", news() == [(audit.name, "well")])
    wait_for("a restart keeps the same alerts", lambda: report_of(audit) == report)


def check_saved_memory(play: Play) -> None:
    """A pattern is found although the node stops, or is killed, after each of its trades."""
    network, audit = play.network, play.network.audits[0]
    seller, buyer = play.member("there", 1_000), play.member("back", 1_000)
    asset = play.asset(seller)

    def found_by(name: str) -> str:
        return str(network.cli("get", f"{REPORT}?at={height}&asset={asset}", "--as", AUDITOR, "--node", name, check=False).stdout)

    # A rebuild replaces the whole folder.
    witness = next(network.directory.glob(f"**/{audit.name}/**/index-alerts")) / "witness"
    witness.touch()
    for end in (audit.stop, audit.kill, audit.stop):
        play.do([seller, buyer], "trade_ownership", client_reference=play.unique(), asset=asset, seller=seller, buyer=buyer,
                price=cny(100))
        seller, buyer, height = buyer, seller, network.height()
        wait_for("the node has read the trade", lambda: "tables" in found_by(audit.name))
        end()
        network.start([audit])
    wait_for("both nodes found the return", lambda: '"return"' in found_by(audit.name) == found_by(network.validators[0].name))
    expect("the alerts were not worked out again", witness.exists())


def alerts(bin_dir):
    """Planted trades raise the same alerts on every node, and each event reaches its destination."""
    with audited_network(bin_dir, kind="demo") as network:
        network.start()
        play = Play(network)
        check_webhook(network, check_report(play))
        check_mail(play)
        check_restart(network)
        check_saved_memory(play)


CASES = [alerts]

"""Goal: nothing private reaches the ledger, a log or a visitor, and nodes record who has read what.

Method: each private input holds a marker. After the main jobs, the test searches for them as text, in hexadecimal and in base64.
A public title must turn up in the same places, which shows that the search works.
"""

import base64
import contextlib
import hashlib
import http
import itertools
import json
import pathlib
import re
import signal
import subprocess
import tomllib
import urllib.parse
from collections.abc import Iterator

from network import expect, wait_for
from portal_cases import APPLICATIONS, AUTHORITY, apply
from portal_fixture import HOST, Portal, Signer, running_portal
from ports import free_ports
from sell_inspection_cases import sell_on_terminal
from trade_fixture import BUYER, SELLER, TERMS, Trade

AUDITOR, CYBER, BANK = "regulator", "cyber-security-authority", "settlement-bank"
WORD, PERSON, MOBILE, ACCOUNT = "zqprivate", "张测一", "13912345678", "6222000011112222"
PUBLIC = "Zqpublic rainfall"
API = pathlib.Path(__file__).parents[2] / "docs/openapi.yaml"


def plant(trade: Trade, alias: str, name: str, text: str) -> str:
    """Writes a file, and returns its digest."""
    file = trade.home(alias) / name
    file.parent.mkdir(exist_ok=True)
    file.write_text(text, encoding="utf-8")
    return hashlib.sha256(text.encode()).hexdigest()


def join_at_portal(trade: Trade, portal: Portal) -> None:
    tea, joining = apply(trade, "tea", "join")
    licence = {"name": f"{WORD}-licence.pdf", "data": base64.b64encode(f"%PDF-1.4 {WORD}-licence".encode()).decode()}
    portal.signed(tea, APPLICATIONS, joining | {"contact": {"name": PERSON, "phone": MOBILE}, "licence": licence})
    trade.run(AUTHORITY, "approve", tea.home / "tea.application.json")


def trade_a_series(trade: Trade, url: str) -> list[str]:
    file = f"{WORD}-folder/rain.csv"
    plant(trade, SELLER, file, f"station,mm\n{WORD}-cell,12\n{WORD}-other,13\n")
    sale = trade.sell(file, "--title", PUBLIC, "--updates", "daily", "--host", HOST)
    order = trade.answer(BUYER, "buy", sale["listing"], "-o", f"{WORD}-bought/", "--inspect")["order"]
    evidence = plant(trade, BUYER, f"{WORD}-paper.txt", f"{WORD}-evidence")
    trade.run(BUYER, "papers", order, "--send", f"{WORD}-paper.txt", "--papers", url)
    trade.run(BUYER, "trade", "complain", "--order", order, "--reason", "blank", "--evidence", evidence)
    trade.run(HOST, "papers", order, "-o", "case", "--papers", url)
    plant(trade, SELLER, file, f"station,mm\n{WORD}-edition,14\n{WORD}-other,15\n")
    trade.run(SELLER, "publish", sale["asset"], file)
    return [sale["asset"], sale["listing"], order]


def register_private_tables(trade: Trade) -> list[str]:
    plant(trade, SELLER, f"readings/{PERSON}.csv", f"date,{WORD}_column\n2026-01-01,5\n")
    plant(trade, SELLER, f"readings/{WORD}-name.json", json.dumps([{f"{WORD}_key": MOBILE}]))
    plant(trade, SELLER, f"readings/{WORD}-unread.parquet", "PAR1\0\0\0\0PAR1")
    plant(trade, SELLER, f"{WORD}-file.csv", f"name,mobile,{WORD}_heading\n{PERSON},{MOBILE},1\n")
    plant(trade, SELLER, "bare.csv", f"{PERSON},{WORD}-first-row\n李测二,second-row\n王测三,third-row\n")
    personal = ("--source", "personal")
    sales = (("readings", "--zip", *personal), (f"{WORD}-file.csv", "--title", "Guests", *personal), ("bare.csv",))
    assets = [trade.answer(SELLER, "sell", *words, *TERMS)["asset"] for words in sales]
    for asset in assets:
        trade.run("sector-authority", "approve", asset, "--wait")
    return assets


def pay_out(trade: Trade, url: str) -> None:
    trade.run(BANK, "bank", "open", "--account", "5300000000000001", "--holder", "Custody", "--branch", "Lake",
              "--balance", "1000000.00:CNY")
    trade.run(BUYER, "bank", "account", "--number", ACCOUNT, "--branch", f"{WORD}-branch", "--papers", url)
    trade.run(BUYER, "bank", "withdraw", "200.00:CNY")
    trade.run(BANK, "bank", "payouts", "-o", "pay.csv", "--papers", url)
    expect("the bank knows the account", ACCOUNT in (trade.home(BANK) / "pay.csv").read_text())


def investigate(trade: Trade) -> str:
    opened = trade.run(AUDITOR, "--json", "case", "open", "--party", BUYER, "--reason", f"{WORD}-tip from {MOBILE}")
    expect("the auditor hears what operators can infer", "can infer" in opened.stderr and "erased" not in opened.stderr)
    case = str(json.loads(opened.stdout)["id"])
    file = trade.home(CYBER) / "reasons.json"
    trade.run(AUDITOR, "case", "refer", case, "--to", CYBER, "--reason", f"{WORD}-referral", "-o", file)
    expect("the inbox shows no digest", "salted" not in trade.run(CYBER, "waiting").stdout)
    honest = file.read_text()
    reason = json.loads(honest)["reasons"][0]
    shifted = {"salt": reason["salt"] + reason["text"][:2], "text": reason["text"][2:]}
    for forged in (honest.replace(WORD, "other"), json.dumps({"reasons": [shifted]}), "[]"):
        file.write_text(forged)
        trade.refused("PROOF_INVALID", CYBER, "case", "show", case, "--reasons", file)
    shown = trade.run(CYBER, "case", "show", case)
    expect("the receiver is told to ask", "kept by that office" in shown.stdout and "--reasons FILE" in shown.stderr)
    file.write_text(honest, encoding="utf-8-sig")
    trade.run(CYBER, "case", "show", case, "--reasons", file)
    trade.run(CYBER, "case", "close", case, "--reason", f"{WORD}-closure", "-o", file)
    trade.run(AUDITOR, "case", "save", case, "--reasons", file, "-o", "case.html")
    page = (trade.home(AUDITOR) / "case.html").read_text()
    expect("the case file has every reason", all(f"{WORD}-{step}" in page for step in ("tip", "referral", "closure")))
    return case


def refuse_private_title(trade: Trade) -> None:
    plant(trade, SELLER, "wind.csv", "day,speed\n1,2\n")
    with contextlib.suppress(subprocess.CalledProcessError):
        sell_on_terminal(trade, b"n\n", "wind.csv", "--title", f"Ask {MOBILE}", *TERMS)
    said = trade.run(SELLER, "sell", "wind.csv", "--title", "Ask desk@example.org", *TERMS).stderr
    expect(f"a script is warned once, and goes on: {said}", said.count("can never be erased") == 1)


def spellings(marker: str) -> Iterator[bytes]:
    raw = marker.encode()
    yield from (raw, raw.hex().encode(), json.dumps(marker)[1:-1].encode(), urllib.parse.quote(marker).encode())
    for start in range(3):
        yield base64.b64encode(raw[start:start + (len(raw) - start) // 3 * 3])


def find(markers: list[str], content: bytes) -> list[str]:
    pattern = b"|".join(re.escape(one) for marker in markers for one in spellings(marker))
    return sorted({content[max(hit.start() - 40, 0):hit.end() + 20].decode(errors="replace") for hit in re.finditer(pattern, content)})


def visit(trade: Trade, ids: list[str]) -> Iterator[bytes]:
    """What a visitor gets from every route of the API, for every id."""
    routes = set(re.findall(r"^  (/v1/\S+):$", API.read_text(), re.MULTILINE)) - {"/v1/events"}
    for target in {re.sub(r"\{\w+\}", one, route.replace("{number}", "1")) for route, one in itertools.product(routes, ids)}:
        status, body = trade.network.validators[0].ask(target, seconds=60)
        expect(f"{target} is not throttled", status != http.HTTPStatus.TOO_MANY_REQUESTS)
        yield body


def decoded_blocks(trade: Trade, portal: Portal) -> Iterator[bytes]:
    auditor = Signer(trade, AUDITOR)
    for height in range(1, trade.network.height() + 1):
        yield portal.ask(f"/v1/blocks/{height}", auditor.for_node(f"/v1/blocks/{height}")).body


def check_access_log(trade: Trade, portal: Portal, case: str) -> None:
    node, auditor = trade.network.validators[0], Signer(trade, AUDITOR)

    def logged() -> str:
        return "".join(file.read_text() for file in sorted(node.data.glob("access/*")))

    trade.refused("FORBIDDEN", BUYER, "get", "/v1/alert-cases")
    portal.ask("/v1/deals", auditor.for_node("/v1/journal"), status=401)
    for line in (f'read organisation={auditor.id} key={auditor.key_id} address=127.0.0.1 route="GET /v1/alert-cases/{{id}}" status=200',
                 'route="GET /v1/alert-cases" status=403 code=FORBIDDEN', f"refused claimed_key={auditor.key_id}"):
        expect(f"the log has: {line}", line in logged())
    target = f"/v1/journal?party={trade.id_of(BUYER)}"
    for secret in (target, f"/v1/alert-cases/{case}"):
        portal.signed(auditor, secret)
    logs = logged() + node.log() + (portal.folder / "log").read_text()
    expect("no log shows whom the auditor investigates", case not in logs and "party=" not in logs)
    node.append("[access_log]\ntargets = true\n")
    node.process.send_signal(signal.SIGHUP)
    wait_for("a node that is set to log targets does", lambda: trade.run(AUDITOR, "get", target, code=None) and target in logged())


def private_words(bin_dir: str) -> None:
    """Markers in applications, files, papers, accounts and cases appear in no block, log or public answer."""
    with Trade(bin_dir) as trade:
        node, [port] = trade.network.validators[0], free_ports(1)
        url = f"http://127.0.0.1:{port}"
        host = trade.serve("--host", alias=HOST)
        with running_portal(trade, "", trial_port=port) as portal:
            join_at_portal(trade, portal)
            pay_out(trade, url)
            ids = [*trade_a_series(trade, url), *register_private_tables(trade), trade.id_of(BUYER)]
            refuse_private_title(trade)
            case = investigate(trade)
            check_access_log(trade, portal, case)
            places = {"blocks": b"".join(decoded_blocks(trade, portal)), "visitors": b"".join(visit(trade, [*ids, case]))}
        node.stop()
        places["the node's files and logs"] = b"".join(one.read_bytes() for one in node.folder.rglob("*") if one.is_file())
        expect("the search finds a public title", all(find([PUBLIC], content) for content in places.values()))
        places |= {"the portal's log": (portal.folder / "log").read_bytes(), "the host's log": host.output().encode()}
        passphrase = tomllib.loads((trade.home(SELLER) / "client.toml").read_text())["passphrase_file"]
        markers = [WORD, PERSON, MOBILE, ACCOUNT, (trade.home(SELLER) / passphrase).read_text().strip()]
        leaks = {place: find(markers, content)[:10] for place, content in places.items()}
        expect(f"no marker has leaked: {leaks}", not any(leaks.values()))


CASES = [private_words]

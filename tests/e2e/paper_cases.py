"""Goal: evidence, account files and unfinished sales reach those who need them, and nobody else.

Method: each organisation has its own folder, and meets the others only at a real portal on loopback.
"""

import hashlib
import json
import shutil
import subprocess

from lost_machine_cases import administer
from network import expect, wait_for
from portal_cases import APPLICATIONS, AUTHORITY, apply
from portal_fixture import HOST, Portal, Signer, running_portal
from ports import free_ports
from trade_fixture import BUYER, SELLER, Trade

BANK = "settlement-bank"
PAPERS = "/portal/papers"
NUMBER = "6222000011112222"
PICTURE = b"\x89PNG\n" + bytes(3 << 20)


def check_evidence(trade: Trade, portal: Portal, url: str) -> str:
    (trade.home(SELLER) / "rain.csv").write_text("Monday,12 mm\n")
    listing = trade.sell("rain.csv", "--title", "Rain")["listing"]
    trade.serve()
    order = trade.answer(BUYER, "buy", listing, "-o", "rain.csv", "--inspect")["order"]
    for name, content in (("截 图+1.exe", PICTURE), ("second.png", PICTURE + b"2"), ("empty", b"")):
        (trade.home(BUYER) / name).write_bytes(content)
    [sent] = trade.answer(BUYER, "papers", order, "--send", "截 图+1.exe", "--papers", url + "/#/shop")["papers"]
    expect(f"its names fit its content: {sent}", (sent["file"], sent["name"]) == ("截 图+1.png", hashlib.sha256(PICTURE).hexdigest()))
    trade.refused("QUOTA_EXCEEDED", BUYER, "papers", order, "--send", "second.png")
    trade.refused("BAD_REQUEST", BUYER, "papers", order, "--send", "empty")
    trade.refused("FORBIDDEN", HOST, "papers", order, "--papers", url)
    trade.run(BUYER, "trade", "complain", "--order", order, "--reason", "blank", "--evidence", sent["name"])
    [counted] = trade.answer("regulator", "report", "complaints")["tables"][0]["rows"]
    expect(f"the complaint is counted as open: {counted}", (counted["complaints"], counted["open"], counted["refunded"]) == ("1", "1", "0"))
    [saved] = trade.answer(HOST, "papers", order, "-o", "case")["saved"]
    expect("after the complaint the office has the picture", (trade.home(HOST) / saved).read_bytes() == PICTURE)
    [again] = trade.answer(BUYER, "papers", order, "--send", "截 图+1.exe")["papers"]
    expect(f"the sender sees who opened it: {again}", [one["organisation"] for one in again["opened"]] == [trade.id_of(HOST)])

    buyer, seller, stranger = (Signer(trade, alias) for alias in (BUYER, SELLER, "tea"))
    paper = f"{PAPERS}/order/{order}/{buyer.id}/{sent['name']}"

    def ask(reader: Signer, vouching: Signer, target: str, body: bytes | None, status: int) -> None:
        standing = {"X-Sanquan-Standing": vouching.for_node(f"/v1/market/orders/{order}")["Authorization"]}
        portal.ask(target, reader.for_node(target, body) | standing, body, status)

    portal.ask(paper, status=401)
    ask(stranger, stranger, paper, None, 403)
    ask(stranger, buyer, paper, None, 403)
    ask(seller, seller, paper, None, 200)
    ask(seller, seller, f"{paper}/withdraw", b"", 403)
    ask(seller, seller, f"{PAPERS}/order/{order}/../{sent['name']}", None, 404)
    [stored] = portal.folder.rglob(f"{sent['name']}.paper")
    stored.write_bytes(stored.read_bytes()[:-1])
    expect("a changed file is noticed", "fingerprint" in trade.run(HOST, "papers", order, "-o", "case", code=1).stderr)
    left = trade.answer(BUYER, "papers", order, "--withdraw", sent["name"][:8], "--send", "second.png")["papers"]
    expect(f"withdrawing makes room and leaves a trace: {left}", [one["status"] for one in left] == ["withdrawn", "waiting"])
    ask(seller, seller, paper, None, 404)
    return str(order)


def check_own_console(trade: Trade, portal: Portal, order: str) -> None:
    """The seller's profile names no portal, and the buyer's does."""
    for alias, place in ((SELLER, "computer"), (BUYER, "portal")):
        member, topic = Signer(trade, alias), f"{PAPERS}/order/{order}"
        command = [str(trade.program), "console", "--json", "--port=0", f"--files={portal.folder}/pages"]
        process = subprocess.Popen(command, cwd=member.home, stdout=subprocess.PIPE)
        trade.children.append(process)
        assert process.stdout
        address = json.loads(process.stdout.readline())["url"].split("/")[2]
        console = Portal(member.home, process.pid, int(address.split(":")[1]), has_certificate=False, name=address)
        expect(f"it says {place}", json.loads(console.ask(PAPERS).body)["place"] == place)
        standing = {"X-Sanquan-Standing": member.for_node(f"/v1/market/orders/{order}")["Authorization"]}
        content = bytes(16 << 20 if place == "computer" else 9)
        console.ask(topic, member.for_node(topic, content) | standing, content)
        console.ask(topic, body=bytes(1 + (16 << 20)), status=413)
        saved = trade.answer(alias, "papers", order, "-o", "case")["saved"]
        expect("a command finds what the browser sent", (member.home / saved[-1]).read_bytes() == content)
    trade.refused("BAD_REQUEST", BUYER, "papers", order, "--papers", portal.name)


def check_payout(trade: Trade, portal: Portal, url: str) -> None:
    def fate() -> str:
        return str(trade.answer(BUYER, "bank", "withdrawals")["account_file"])

    trade.run(BANK, "bank", "open", "--account", "5300000000000001", "--holder", "Custody", "--branch", "Lake",
              "--balance", "1000000.00:CNY")
    trade.run(BUYER, "bank", "account", "--number", NUMBER, "--branch", "Harbour", "--papers", "none")
    expect("the member hears what the bank needs", "account file" in trade.run(BUYER, "bank", "withdraw", "200.00:CNY").stdout)
    expect("nothing is sent unasked", fate() == "unknown" and not list(portal.folder.rglob("account.*")))
    trade.run(BUYER, "bank", "account", "-o", "account.json", "--papers", url)
    expect("it has arrived", fate() == "waiting")
    buyer, exchange, topic = Signer(trade, BUYER), Signer(trade, HOST), f"{PAPERS}/account/{trade.id_of(BANK)}"
    file = json.loads((buyer.home / "account.json").read_text())
    paper = f"{topic}/{buyer.id}/{portal.signed(buyer, topic)['papers'][0]['name']}"
    expect("others see none", portal.signed(exchange, topic)["papers"] == [])
    portal.signed(exchange, paper, status=403)
    portal.signed(exchange, topic, file, 400)
    portal.signed(buyer, f"{paper}/take", {}, 403)
    portal.signed(buyer, f"{PAPERS}/account/{exchange.id}", file | {"bank": exchange.id}, 403)
    portal.signed(buyer, topic, file | {"account": "9999999999"})
    trade.run(BANK, "bank", "payouts", "-o", "pay.csv", "--papers", url)
    expect("the bank pays", NUMBER in (trade.home(BANK) / "pay.csv").read_text())
    taken, unsigned = portal.signed(buyer, topic)["papers"]
    expect(f"the member learns both results: {unsigned}", taken["status"] == "taken" and "has not signed" in unsigned["reason"])
    expect("a new folder gets the account too", trade.answer(BANK, "bank", "accounts", "--folder", "new")["account"] == NUMBER)


def check_sales(trade: Trade, portal: Portal) -> None:
    seller, rival = Signer(trade, SELLER), Signer(trade, BUYER)
    topic = f"{PAPERS}/sale/{seller.id}"
    for name, price in (("rain", 1), ("snow", 2), ("rain", 3)):
        portal.signed(seller, f"{topic}?name={name}", {"price": price})
    for _ in range(2):
        portal.signed(seller, f"{topic}/{seller.id}/snow/withdraw", {})
    portal.signed(seller, f"{topic}?name=..%2Fx", {}, 400)
    portal.signed(seller, f"{topic}?name=long", {"text": "x" * 17_000}, 400)
    portal.signed(rival, topic, status=403)
    key = trade.network.cli("--json", "--profile", str(seller.home), "key", "new", SELLER, profile=False).stdout
    adding = {"add_team_key": {"key": json.loads(key)["registration"], "label": "Desk 1", "powers": ["POWER_READ"]}}
    trade.run(SELLER, "submit", "--file", "-", stdin=json.dumps({"operations": [adding]}))
    reader = Signer(trade, SELLER, "2.pem")
    expect("a colleague reads the last terms", [one["terms"] for one in portal.signed(reader, topic)["papers"]] == [{"price": 3}])
    portal.signed(reader, f"{topic}?name=rain", {"price": 4}, 403)


def check_contact(trade: Trade, portal: Portal) -> None:
    authority = Signer(trade, AUTHORITY)
    tea, joining = apply(trade, "tea", "join")
    entry = f"{APPLICATIONS}/{tea.key_id}"

    def close_and_ask_for_key() -> object:
        portal.signed(authority, f"{entry}/close", {})
        portal.signed(tea, APPLICATIONS, joining | {"purpose": "new_key", "contact": {"name": "Other", "phone": "9"}})
        expect("the applicant does not see it", "known_contact" not in portal.signed(tea, entry))
        return portal.signed(authority, APPLICATIONS)["applications"][0].get("known_contact", {}).get("phone")

    portal.signed(tea, APPLICATIONS, joining | {"keep_contact": True})
    trade.run(AUTHORITY, "approve", tea.home / "tea.application.json")
    expect("the authority gets the first contact", close_and_ask_for_key() == "12345")
    portal.signed(tea, f"{PAPERS}/contact/{tea.id}", {"phone": "9"}, 403)
    portal.signed(tea, f"{PAPERS}/contact/{tea.id}/{tea.id}/contact/withdraw", {})
    portal.signed(tea, APPLICATIONS, joining | {"keep_contact": True})
    expect("a member can erase it, but not name another", close_and_ask_for_key() is None)


def papers_travel(bin_dir: str) -> None:
    """Papers reach their readers through a portal, outlast a restore, and hold up no payout while the portal is down."""
    with Trade(bin_dir) as trade:
        [port] = free_ports(1)
        url = f"http://127.0.0.1:{port}"
        settings = 'name = "湖区交易中心"\n[limits]\nmember_paper_megabytes = 4\n'
        with running_portal(trade, settings, trial_port=port) as portal:
            expect("it has a name", json.loads(portal.ask("/console/nodes.json").body)["portal"]["name"]["en"] == "湖区交易中心")
            check_contact(trade, portal)
            check_own_console(trade, portal, check_evidence(trade, portal, url))
            check_payout(trade, portal, url)
            check_sales(trade, portal)
            administer(trade, "backup", "--profile", "portal", "--to", "backups")
        trade.run(BUYER, "bank", "withdraw", "100.00:CNY")
        expect("a known account is paid without the portal", trade.answer(BANK, "bank", "payouts", "-o", "next.csv")["count"] == 1)
        shutil.rmtree(portal.folder)
        administer(trade, "restore", "backups")
        host = trade.serve("--host", alias=HOST)
        with running_portal(trade, f'host = "{HOST}"\n', trial_port=port):
            expect("the receipt is back", trade.answer(BUYER, "bank", "account")["account_file"] == "taken")
            wait_for("the portal says that it may not reach its host",
                     lambda: f"{host.address} is not a public address" in (portal.folder / "log").read_text())


CASES = [papers_travel]

"""Goal: a portal moves files and applications for its members, and lets no visitor reach or take more than its due.

Method: real programs on loopback, asked as a browser asks. Every refused address is that of this test's own listener.
"""

import base64
import contextlib
import hashlib
import http.client
import json
import os
import select
import socket
import subprocess

from guarantees.play import later
from network import TLS, expect, wait_for
from portal_fixture import HOST, NAME, PIECE_BYTES, Portal, Signer, portal_command, running_portal
from ports import free_ports
from serving import Service
from trade_fixture import BUYER, SELLER, Json, Trade

AUTHORITY = "informatisation-authority"
APPLICATIONS = "/portal/applications"
LICENCE = b"%PDF-" + bytes(3 << 20)


def check_settings(trade: Trade) -> None:
    trial = 'url = "http://localhost"\n'
    for settings, complaint in (
        ('url = "https://exchange.test/shop"', ":1: url: write the address"),
        ('url = "https://exchange.test"', "https needs tls_certificate"),
        (trial + 'private_services = ["intranet"]', ":2: private_services"),
        (trial + "[limits]\nconections = 5", ":3: limits.conections: there is no such"),
    ):
        done = subprocess.run(portal_command(trade, settings), capture_output=True, text=True, timeout=60, check=False)
        expect(f"{complaint}: {done.stdout}", done.returncode != 0 and complaint in done.stdout)


def check_pages(trade: Trade, portal: Portal) -> None:
    headers = portal.ask("/", {"Sec-Fetch-Site": "cross-site"}).headers
    expect("the page is shielded", "Strict-Transport-Security" in headers and "frame-ancestors" in headers["Content-Security-Policy"])
    about = json.loads(portal.ask("/console/nodes.json").body)["portal"]
    expect(f"it describes itself: {about}",
           (about["host"], about["email"], about["deposit"]) == (trade.id_of(HOST), False, {"bank": "湖区银行"}))
    portal.ask("/v1/status", {"Origin": about["url"]})
    portal.ask("/readyz", {"Host": "127.0.0.1"})
    for foreign in ({"Host": "other.test"}, {"Origin": "https://other.test"}, {"Sec-Fetch-Site": "same-site"}):
        portal.ask("/v1/status", foreign, status=403)
    for closed in ("/metrics", "/v1/events", "/v1/%65vents", "/portal/notices"):
        portal.ask(closed, status=404)
    portal.ask(f"/delivery/{trade.id_of(SELLER)}/start", {"Origin": about["url"]}, b"", status=400)
    portal.ask("/v1/transactions", body=LICENCE, status=413)


def check_files(trade: Trade, portal: Portal) -> None:
    seller, buyer, host = Signer(trade, SELLER), Signer(trade, BUYER), trade.id_of(HOST)
    data = os.urandom(PIECE_BYTES + 1_000)
    (seller.home / "depths.bin").write_bytes(data)
    sale = trade.sell("depths.bin", "--title", "Depths")
    trade.run(SELLER, "trade", "host-asset", "--asset", sale["asset"], "--host", HOST)
    content = hashlib.sha256(data).hexdigest()
    ready = f"/sellers/{seller.id}/readyz?asset={sale['asset']}&content={content}"
    expect("the exchange sees that the file is missing", portal.ask(ready, status=None).status != 200)
    state: Json = {"received": "0", "stored": False}
    while not state["stored"]:
        target = f"/v1/uploads/{seller.id}/files/{sale['asset']}/{content}/{len(data)}/{state['received']}"
        piece = data[int(state["received"]) :][:PIECE_BYTES]
        state = json.loads(portal.ask(f"/sellers/{host}{target}", seller.for_service(host, target), piece).body)
    portal.ask(f"/sellers/{host}{target}", buyer.for_service(host, target), data[:PIECE_BYTES], status=403)
    refusal = portal.ask(f"/sellers/{host}{target}", seller.for_service(host, target), bytes(5 << 20), status=413)
    expect("too large a piece learns the limit", b"4194304 bytes" in refusal.body)
    wait_for("the exchange sees the file", lambda: portal.ask(ready, status=None).status == 200)
    order = trade.subject(BUYER, "trade", "order", "--reference", trade.reference(), "--listing", sale["listing"],
                          "--deliver-by", "+1h", "--accept-by", "+2h", "--purpose", "research", "--price", "500.00:CNY")
    target = f"/v1/files/{sale['asset']}?order={order}"
    expect("the file arrives", portal.ask(f"/sellers/{seller.id}{target}", buyer.for_service(seller.id, target)).body == data)
    portal.ask(f"/sellers/{seller.id}/metrics", status=400)
    expect("the portal keeps none of it", sum(file.stat().st_size for file in portal.folder.rglob("*")) < PIECE_BYTES // 4)
    log = portal.folder / "log"
    wait_for("the log names the member", lambda: f'"member":"{buyer.id}","method":"GET"' in log.read_text())
    expect("the log has no query", order not in log.read_text())


def check_addresses(trade: Trade, portal: Portal, host: Service) -> None:
    def reach(address: str) -> str:
        trade.run(BUYER, "org", "publish-service", "--address", address, "--tls-key", "ab" * 32)
        return portal.ask(f"/sellers/{trade.id_of(BUYER)}/readyz", status=None).outcome

    with socket.create_server(("127.0.0.1", 0)) as listener:
        for name in ("127.0.0.1", "localhost"):
            expect(f"{name} is refused", reach(f"{name}:{listener.getsockname()[1]}") == "FORBIDDEN")
        expect("nobody has connected", not select.select([listener], [], [], 0)[0])
    expect("a listed address must hold the key, even on a kept connection", reach(host.address) == "SELLER_KEY_WRONG")


def apply(trade: Trade, alias: str, purpose: str) -> tuple[Signer, Json]:
    trade.run(alias, "join", alias)
    application = json.loads((trade.home(alias) / f"{alias}.application.json").read_text())
    return Signer(trade, alias), {"purpose": purpose, "application": application, "contact": {"name": "和丽", "phone": "12345"},
                                  "licence": {"name": "执照.exe", "data": base64.b64encode(LICENCE).decode()}}


def check_applications(trade: Trade, portal: Portal) -> None:
    authority, exchange, member = (Signer(trade, alias) for alias in (AUTHORITY, HOST, BUYER))
    (tea, joining), (rice, lost), (late, third) = apply(trade, "tea", "join"), apply(trade, "rice", "new_key"), apply(trade, "late", "join")
    portal.signed(rice, APPLICATIONS, joining, 401)
    for fault in ({"contact": {"name": "和丽"}}, {"licence": {"data": "PGI+"}}, {"application": {**joining["application"], "alias": "x"}}):
        expect(f"{fault} is refused", portal.signed(tea, APPLICATIONS, {**joining, **fault}, 400)["code"] == "BAD_APPLICATION")
    expect("the name fits the content", portal.signed(tea, APPLICATIONS, joining)["licence"]["name"] == "执照.pdf")
    portal.signed(rice, APPLICATIONS, lost)
    body = json.dumps(third).encode()
    pause = portal.ask(APPLICATIONS, late.for_node(APPLICATIONS, body), body, 429).headers["Retry-After"]
    expect(f"one too many learns the real pause: {pause}", int(pause) > 3_600)
    for office, seen in ((authority, [tea.key_id, rice.key_id]), (exchange, [tea.key_id])):
        expect(f"{office.id} sees its own", [one["id"] for one in portal.signed(office, APPLICATIONS)["applications"]] == seen)
    entry = f"{APPLICATIONS}/{rice.key_id}"
    for reader, status in ((exchange, 403), (member, 403), (tea, 401)):
        portal.signed(reader, f"{entry}/licence", status=status)
    for unproven in ({}, rice.for_node(APPLICATIONS), authority.for_node(APPLICATIONS), authority.for_node(entry, time=later(-600_000))):
        portal.ask(entry, unproven, status=401)
    expect("the authority gets the licence", portal.ask(f"{entry}/licence", authority.for_node(f"{entry}/licence")).body == LICENCE)

    def administer(operation: str, **fields: object) -> None:
        trade.run(AUTHORITY, "submit", "--file", "-", stdin=json.dumps({"operations": [{operation: fields}]}))

    made = json.loads(subprocess.check_output([trade.program, "--json", "key", "new", AUTHORITY], cwd=authority.home))
    administer("add_team_key", key=made["registration"], label="Desk 1", powers=["POWER_READ"])
    clerk = Signer(trade, AUTHORITY, "2.pem")
    portal.signed(clerk, entry, status=403)
    administer("change_team_key", key_id=clerk.key_id, label="Desk 1", powers=["POWER_DECIDE"])
    portal.signed(clerk, f"{entry}/close", {"reason": "Unreadable"})
    administer("revoke_key", key_id=clerk.key_id, reason="left")
    portal.signed(clerk, entry, status=401)
    closed = portal.signed(rice, entry)
    expect("only the reason stays", (closed["reason"], closed["contact"]) == ("Unreadable", {}))
    expect("the licence is erased", not list(portal.folder.rglob(f"{rice.key_id}.licence")))
    portal.signed(late, APPLICATIONS, third)


def check_limits(trade: Trade, portal: Portal) -> None:
    office, other, member = {"X-Forwarded-For": "192.0.2.1"}, {"X-Forwarded-For": "192.0.2.2"}, Signer(trade, BUYER)
    balance = f"/v1/balances/{member.id}"
    signed = office | member.for_node(balance)
    portal.ask(balance, signed)
    expect("a false signature spends the visitor's budget",
           any(portal.ask("/v1/nodes", signed, status=None).status == 429 for _ in range(150)))
    for _ in range(5):
        portal.ask(balance, signed)
    with contextlib.ExitStack() as held:
        for _ in range(40):
            idler = held.enter_context(socket.create_connection(("127.0.0.1", portal.port)))
            with contextlib.suppress(OSError):
                idler.sendall(f"POST /v1/transactions HTTP/1.1\r\nHost: {NAME}\r\nContent-Length: 9\r\n\r\n".encode())
        portal.ask("/v1/nodes", other)


def check_node_budgets(trade: Trade) -> None:
    """The budget for a node's metrics is small, and its refusal says whose it is."""
    def payer(source: str) -> str:
        host, port = trade.network.validators[0].address("client")
        with contextlib.closing(http.client.HTTPSConnection(host, port, source_address=(source, 0), context=TLS)) as connection:
            for _ in range(3_000):
                connection.request("GET", "/metrics", headers={"X-Forwarded-For": "192.0.2.1"})
                response = connection.getresponse()
                if (body := response.read()) and response.status == 429:
                    return str(json.loads(body)["detail"].partition(" from ")[2])
        return "nobody"

    expect("a node believes its portal", payer("127.0.0.1") == "192.0.2.1 through 127.0.0.1")
    expect("and nobody else", payer("127.0.0.2") == "127.0.0.2")


def portal_serves_members(bin_dir: str) -> None:
    """Files and applications pass a portal with a certificate. Behind a web server, each visitor has its own limits."""
    trade = Trade(bin_dir)
    trade.network.validators[0].edit("[client]", '[client]\nportals = ["127.0.0.1"]')
    with trade:
        check_settings(trade)
        host, [port] = trade.serve("--host", alias=HOST), free_ports(1)
        settings = (f'operator = "{HOST}"\nhost = "{HOST}"\nprivate_services = ["{host.address}"]\nmetrics = "127.0.0.1:{port}"\n'
                    '[deposit]\nbank = "湖区银行"\n[limits]\napplications = 2\n')
        with running_portal(trade, settings) as portal:
            wait_for("the portal finds its host", lambda: "host_reachable" in (portal.folder / "log").read_text())
            check_pages(trade, portal)
            check_files(trade, portal)
            check_addresses(trade, portal, host)
            check_applications(trade, portal)
        old, _ = portal.folder.glob("portal/applications/*.json")
        old.write_text(json.dumps(json.loads(old.read_bytes()) | {"expires_ms": "1"}))
        with running_portal(trade, settings + "visitor_requests_per_second = 1\nconnections = 16", has_certificate=False) as portal:
            expect("an expired application is deleted", not list(old.parent.glob(f"{old.stem}.*")))
            check_limits(trade, portal)
            metrics = Portal(portal.folder, portal.pid, port, has_certificate=False).ask("/metrics").body.decode()
            expect(metrics, "sanquan_portal_applications 1\n" in metrics and 'part="nodes",status="429"' in metrics)
        check_node_budgets(trade)


CASES = [portal_serves_members]

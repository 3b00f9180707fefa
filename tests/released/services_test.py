#!/usr/bin/env python3
"""Goal: today's programs finish the business that a release left open at a host, a portal, a bank and a subscriber.

Method: unpack their folders with their node, set every clock to just after the recording, move to free ports, and go on.
Usage: tests/released/services_test.py BIN_DIR
"""

import json
import os
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "e2e"))

from network import expect, wait_for
from notice_receivers import MailServer
from portal_fixture import Signer, running_portal
from ports import free_ports
from recorded_folders import resumed
from serving import Service
from simulated_bank import Line, SimulatedBank

SELLER, BUYER, HOST = "lake-weather", "lake-ferry", "data-exchange"
BANK, AUTHORITY = "settlement-bank", "informatisation-authority"
TERM_MS = 90 * 86_400_000
PAYOUT = 30_000  # fen


def finish_mail(folders, portal, mail):
    notices = wait_for("the deferred notice is sent unasked", lambda: mail.texts_for(f"desk@{SELLER}.invalid"))
    expect(f"it names the open order: {notices}", folders.recorded["order"] in notices[0])
    expect("the saved progress is not discarded", "notice_failed" not in (portal.folder / "log").read_text())
    portal.ask("/portal/notices/confirm", body=json.dumps({"token": folders.recorded["token"]}).encode())
    subscription = portal.signed(Signer(folders, BUYER), "/portal/notices")["subscription"]
    expect(f"the link in an old mail confirms its address: {subscription}", subscription["confirmed"])


def finish_application(folders, portal):
    recorded, office = folders.recorded["application"], Signer(folders, AUTHORITY)
    [waiting] = portal.signed(office, "/portal/applications")["applications"]
    expect(f"the application waits: {waiting}",
           waiting["id"] == recorded["id"] and waiting["contact"].items() >= recorded["contact"].items())
    entry, file = f"/portal/applications/{recorded['id']}", folders.root / "lake-tea.application.json"
    expect("it has its licence", portal.ask(f"{entry}/licence", office.for_node(f"{entry}/licence")).body.decode() == recorded["licence"])
    file.write_text(json.dumps(waiting["application"]))
    for alias in (AUTHORITY, HOST):
        folders.run(alias, "approve", file)
    portal.signed(office, f"{entry}/close", {"reason": "Admitted"})
    expect("closing it erases the licence", not list(portal.folder.rglob("*.licence")))


def finish_upload(folders, portal):
    upload, host = folders.recorded["upload"], folders.id_of(HOST)
    signed = Signer(folders, SELLER).for_service(host, upload["target"])
    state = json.loads(portal.ask(f"/sellers/{host}{upload['target']}", signed, b"").body)
    expect(f"the upload goes on where it was: {state}", state["received"] == upload["received"] and not state["stored"])
    folders.run(SELLER, "serve", "upload", upload["asset"])
    bought = folders.answer(BUYER, "buy", upload["listing"], "-o", "depths.csv", "--reference", "depths")
    expect(f"the order that waited for it is settled: {bought}",
           (bought["order"], bought["status"]) == (folders.recorded["order"], "SETTLED"))
    expect("the file is whole", (folders.home(BUYER) / "depths.csv").read_bytes() == (folders.home(SELLER) / "depths.csv").read_bytes())


def finish_subscription(folders, host):
    series, folder = folders.recorded["series"], folders.home(BUYER) / "rain"
    renewed = folders.answer(BUYER, "renew", series["asset"], "-o", "rain/")
    expect(f"the recorded renewal is settled: {renewed}", renewed["status"] == "SETTLED" and not renewed["ordered"])
    expect(f"no day is lost: {renewed}", int(renewed["until_ms"]) == series["until_ms"] + TERM_MS)
    folders.run(BUYER, "fetch", series["asset"], "-o", "rain/")
    held = {file.name: file.read_bytes() for file in folder.glob("*.csv")}
    expect(f"the correction replaces edition 1: {list(held)}", held == {
        f"{number}-{name}": (folders.home(SELLER) / name).read_bytes()
        for number, name in (("000001.3", "fixed.csv"), ("000002", "tuesday.csv"))})
    expect("no part is left", not list(folder.rglob("*.part*")))
    expect("the host stops in order", host.stop() == 0)
    sent = [line for line in host.log() if line.get("asset") == series["asset"] and line["status"] < 300]
    expect(f"only the correction and the rest of edition 2 are sent: {sent}", sorted(line["status"] for line in sent) == [200, 206])


def finish_payouts(folders):
    """The account numbers and the stranger's name are in the bank's folder alone."""
    deposit, stranger = lines = [Line(**line) for line in folders.recorded["bank"]["lines"]]
    bank, home = SimulatedBank(folders.recorded["bank"]["account"], stranger.balance), folders.home(BANK)
    bank.day, bank.lines = stranger.day, lines
    expect("the interrupted file is finished", folders.answer(BANK, "bank", "payouts", "-o", "payouts.csv")["unfinished"])
    folders.run(BANK, "bank", "return", "2")
    folders.run(BANK, "bank", "payouts", "-o", "returns.csv")
    paid = [(line.name, line.account, -line.amount) for file in ("payouts.csv", "returns.csv") for line in bank.pay(home / file)]
    expect(f"each is paid once: {paid}",
           paid == [(deposit.name, deposit.account, PAYOUT), (stranger.name, stranger.account, stranger.amount)])
    counts = folders.answer(BANK, "bank", "import", bank.export(home / "statement.csv"))["counts"]
    expect(f"the recorded lines are not booked again: {counts}", counts == {"earlier": 2, "payout": 2})
    sums = {row["item"]: int(row["amount"]) for row in folders.answer(BANK, "bank", "reconcile")["tables"][0]["rows"]}
    expect(f"the account reconciles: {sums}", sums.items() >= {"funds": bank.balance, "waiting_in": 0, "payouts": 0, "surplus": 0}.items())


def main():
    os.environ["no_proxy"] = "127.0.0.1"  # noqa: SIM112 (libcurl reads this spelling first)
    with resumed(Path(sys.argv[1]), "83ee3b56/folders/open_services") as folders:
        mail, address = MailServer(folders.root), f"127.0.0.1:{free_ports(1)[0]}"
        folders.replace({folders.recorded["host"]: address, folders.recorded["mail"]: mail.address})
        # The fixture writes the first three lines itself.
        settings = (folders.home("portal") / "portal.toml").read_text().split("\n", 3)[3]
        with mail.running(), Service(folders.program, folders.home(HOST), HOST, "--host", "--address", address) as host:
            expect("the host keeps its key", host.tls_pin == folders.recorded["tls_pin"])
            with running_portal(folders, settings, has_certificate=False) as portal:
                finish_mail(folders, portal, mail)
                finish_application(folders, portal)
                finish_upload(folders, portal)
            finish_subscription(folders, host)
        finish_payouts(folders)
        expect("the buyer pays for nothing again", folders.balance(BUYER) == folders.recorded["balance"])


if __name__ == "__main__":
    main()

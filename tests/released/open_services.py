"""A host, a portal, a bank and a subscriber that stop in mid-business. record.py plays this with the modules of 83ee3b56."""

import base64
import dataclasses
import hashlib
import json
import re
import shutil
import time

from bank_cases import BANK, CUSTODY, OWN, STRANGE
from buy_cases import size_of
from fast_clock import HOUR, fast_clock
from network import expect, wait_for
from notice_receivers import MailServer
from open_trades import AGE_HOURS, RAIN, ROOT, save_folders
from portal_cases import APPLICATIONS, AUTHORITY, apply
from portal_fixture import HOST, Signer, running_portal
from recorded_folders import own_clock_skewed
from simulated_bank import SimulatedBank
from subscription_cases import write_day
from trade_fixture import BUYER, SELLER, Trade

APPLICANT = "lake-tea"
NOTICES = "/portal/notices"
LICENCE = "%PDF- the business licence of lake-tea"
UPLOADED_BYTES = 100_000


def sell_hosted_series(trade, first):
    sale = trade.sell(write_day(trade, first), "--title", "Daily rainfall", "--updates", "daily", "--plan", "quarter")
    trade.run(SELLER, "trade", "host-asset", "--asset", sale["asset"], "--host", HOST)
    trade.run(SELLER, "serve", "upload", sale["asset"])
    wait_for("the offer is not marked", lambda: "undeliverable" not in trade.answer(BUYER, "market", "show", sale["listing"])["about"])
    return sale


def open_custody(trade):
    """The buyer's deposit is credited, and a stranger's transfer waits as line 2."""
    bank, account = SimulatedBank(CUSTODY, opening=100_000_000), trade.home(BUYER) / "account.json"
    bank.day = time.strftime("%Y-%m-%d", time.gmtime(time.time() + 8 * HOUR))  # in Beijing
    trade.run(BANK, "bank", "open", "--account", CUSTODY, "--holder", "Custody", "--branch", "Lake", "--balance", "1,000,000.00:CNY")
    trade.run(BUYER, "bank", "account", "--number", OWN, "--branch", "Harbour", "-o", account)
    trade.run(BANK, "bank", "accounts", account)
    bank.receive(json.loads(account.read_bytes())["holder"], OWN, 50_000, trade.answer(BUYER, "bank", "deposit")["reference"])
    bank.receive("过路商行", STRANGE, 777, "")
    report = trade.answer(BANK, "bank", "import", bank.export(trade.home(BANK) / "statement.csv"))
    expect(f"one line waits: {report}", report["counts"] == {"deposit": 1, "waiting": 1})
    return bank


def leave_a_payout_unwritten(trade):
    """A folder in the place of the temporary file stops the command between the ledger and the file."""
    bank, obstacle = open_custody(trade), trade.home(BANK) / "payouts.csv.tmp"
    trade.run(BUYER, "bank", "withdraw", "300.00:CNY")
    (obstacle / "inside").mkdir(parents=True)
    trade.refused("IO", BANK, "bank", "payouts", "-o", "payouts.csv")
    shutil.rmtree(obstacle)
    return {"account": CUSTODY, "lines": [dataclasses.asdict(line) for line in bank.lines]}


def leave_a_renewal(trade):
    """The subscriber is killed in the download of edition 2, with which it renews. Then edition 3 corrects edition 1."""
    sale, log = sell_hosted_series(trade, "monday.csv"), trade.network.directory / "renewal.log"
    asset, folder = sale["asset"], trade.home(BUYER) / "rain"
    trade.run(BUYER, "buy", sale["listing"], "-o", "rain/")
    until_ms = int(trade.answer(BUYER, "holdings")["until_ms"])
    (trade.home(SELLER) / "tuesday.csv").write_bytes(RAIN)
    trade.run(SELLER, "publish", asset, "tuesday.csv")
    buyer = trade.start(BUYER, "renew", asset, "-o", "rain/", "--limit-rate", "32K", log=log)
    wait_for(lambda: f"a third has arrived: {log.read_text()}", lambda: sum(map(size_of, folder.rglob("*.part"))) > len(RAIN) // 3)
    buyer.kill()
    buyer.wait()
    trade.run(SELLER, "publish", asset, write_day(trade, "fixed.csv"), "--replaces", "1", "--note", "Gauge 4 corrected")
    return {"asset": asset, "until_ms": until_ms}


def leave_half_an_upload(trade, portal, sale):
    seller, host, data = Signer(trade, SELLER), trade.id_of(HOST), (trade.home(SELLER) / "depths.csv").read_bytes()
    trade.run(SELLER, "trade", "host-asset", "--asset", sale["asset"], "--host", HOST)
    target = f"/v1/uploads/{seller.id}/files/{sale['asset']}/{hashlib.sha256(data).hexdigest()}/{len(data)}/0"
    state = json.loads(portal.ask(f"/sellers/{host}{target}", seller.for_service(host, target), data[:UPLOADED_BYTES]).body)
    expect(f"the host has a part: {state}", int(state["received"]) == UPLOADED_BYTES)
    return {"asset": sale["asset"], "listing": sale["listing"], "target": target, "received": state["received"]}


def leave_an_application(trade, portal):
    applicant, form = apply(trade, APPLICANT, "join")
    portal.signed(applicant, APPLICATIONS, form | {"licence": {"name": "执照.pdf", "data": base64.b64encode(LICENCE.encode()).decode()}})
    return {"id": applicant.key_id, "contact": form["contact"], "licence": LICENCE}


def leave_mail(trade, portal, mail):
    """The mail server defers the seller's notice. Returns the token of the link that the buyer has not followed yet."""
    tokens = {}
    for alias in (SELLER, BUYER):
        member, address = Signer(trade, alias), f"desk@{alias}.invalid"
        reader = portal.signed(member, NOTICES)["reader"]
        key = {"key": {"algorithm": reader["algorithm"], "key": reader["key"]}, "possession": reader["possession"]}
        allow = {"add_team_key": {"key": key, "label": "Portal notices", "powers": ["POWER_READ"]}}
        trade.run(alias, "submit", "--file", "-", stdin=json.dumps({"operations": [allow]}))
        portal.signed(member, NOTICES, {"address": address, "language": "en"})
        [tokens[alias]] = re.findall(r"confirm\?token=(\w+)", mail.texts_for(address)[-1])
    mail.is_busy = True
    portal.ask(f"{NOTICES}/confirm", body=json.dumps({"token": tokens[SELLER]}).encode())
    wait_for("a notice is deferred", lambda: mail.deferred)
    return tokens[BUYER]


def leave_all(trade, mail):
    (trade.home(SELLER) / "depths.csv").write_bytes(b"day,depth\n" + RAIN)
    sale = trade.sell("depths.csv", "--title", "Depths")
    order = trade.subject(BUYER, "trade", "order", "--reference", "depths", "--listing", sale["listing"], "--deliver-by", "+1d",
                          "--accept-by", "+2d", "--purpose", "research", "--price", "500.00:CNY")
    host = trade.serve("--host", alias=HOST)
    left = {"order": order, "series": leave_a_renewal(trade), "bank": leave_a_payout_unwritten(trade)}
    settings = (f'operator = "{HOST}"\nhost = "{HOST}"\nprivate_services = ["{host.address}"]\n[mail]\nsmtp = "smtp://{mail.address}"\n'
                f'from = "portal@exchange.invalid"\nca_file = "{mail.certificate}"\ninterval_seconds = 1\n')
    with running_portal(trade, settings, has_certificate=False) as portal:
        left |= {"upload": leave_half_an_upload(trade, portal, sale), "application": leave_an_application(trade, portal),
                 "token": leave_mail(trade, portal, mail)}
    host.kill()
    return left | {"host": host.address, "tls_pin": host.tls_pin, "mail": mail.address, "balance": trade.balance(BUYER)}


def open_services(bin_dir, folder):
    with fast_clock(bin_dir, AGE_HOURS), own_clock_skewed(), Trade(bin_dir) as trade:
        mail = MailServer(trade.network.directory)
        with mail.running():
            left = leave_all(trade, mail) | {"root": ROOT, "time_ms": int(time.time() * 1000)}
        shutil.rmtree(trade.home("portal") / "tls")
        for pattern in ("*/plain.pem", "*/message", "portal/log"):  # the fixtures made these, not the release
            for file in trade.network.directory.glob(pattern):
                file.unlink()
        save_folders(trade, folder, (SELLER, BUYER, HOST, BANK, AUTHORITY, "portal"))
    (folder / "expected.json").write_text(json.dumps(left, indent=1))

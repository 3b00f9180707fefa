"""An exchange loses its host and its portal. `restore` brings back an older backup, and its advice mends the rest."""

import json
import re
import shlex
import shutil
import subprocess
from pathlib import Path

from network import expect, wait_for
from notice_receivers import MailServer
from portal_cases import APPLICATIONS, apply
from portal_fixture import HOST, Portal, Signer, running_portal
from trade_fixture import BUYER, SELLER, Trade

NOTICES = "/portal/notices"


def administer(trade: Trade, *words: str | Path, code: int | None = 0) -> str:
    done = subprocess.run([trade.program, *words], cwd=trade.network.directory, capture_output=True, text=True, timeout=300, check=False)
    expect(f"{words} exits with {code}: {done.stdout}{done.stderr}", code in (None, done.returncode))
    return done.stdout


def follow_link(portal: Portal, mail: MailServer, alias: str, action: str) -> None:
    token = re.findall(rf"#/notices/{action}\?token=(\w+)", "".join(mail.texts_for(f"{alias}@x.invalid")))[-1]
    portal.ask(f"{NOTICES}/{action}", body=json.dumps({"token": token}).encode())


def subscribe(trade: Trade, portal: Portal, mail: MailServer, alias: str) -> None:
    signer = Signer(trade, alias)
    reader = portal.signed(signer, NOTICES)["reader"]
    key = {"key": {"algorithm": reader["algorithm"], "key": reader["key"]}, "possession": reader["possession"]}
    operation = {"add_team_key": {"key": key, "label": "Notices", "powers": ["POWER_READ"]}}
    trade.run(alias, "submit", "--file", "-", stdin=json.dumps({"operations": [operation]}))
    portal.signed(signer, NOTICES, {"address": f"{alias}@x.invalid", "language": "en"})
    follow_link(portal, mail, alias, "confirm")


def lose_and_restore(trade: Trade, mail: MailServer) -> None:
    settings = f'[mail]\nsmtp = "smtp://{mail.address}"\nfrom = "portal@x.invalid"\nca_file = "../mail.crt"\ninterval_seconds = 1\n'
    editions = {f"tide,{number}\n": trade.home(SELLER) / f"e{number}.csv" for number in (1, 2, 3)}
    for text, file in editions.items():
        file.write_text(text)
    sale = trade.sell("e1.csv", "--updates", "daily")
    asset, office = sale["asset"], Signer(trade, "informatisation-authority")
    host = trade.serve("--host", alias=HOST)
    trade.run(SELLER, "trade", "host-asset", "--asset", asset, "--host", HOST)
    trade.run(SELLER, "serve", "upload", asset)
    wait_for("the buyer subscribes", lambda: trade.run(BUYER, "buy", sale["listing"], "-o", "got/", "--yes", code=None).returncode == 0, 60)
    (early, first), (late, second) = apply(trade, "early", "join"), apply(trade, "late", "join")
    with running_portal(trade, settings) as portal:
        portal.signed(early, APPLICATIONS, first)
        subscribe(trade, portal, mail, SELLER)
        administer(trade, "backup", "--profile", HOST, "--also", "portal", "--to", "backups")
        portal.signed(office, f"{APPLICATIONS}/{early.key_id}/close", {"reason": "Unreadable"})
        portal.signed(late, APPLICATIONS, second)
        portal.signed(Signer(trade, SELLER), f"{NOTICES}/leave", {})
        subscribe(trade, portal, mail, BUYER)
        for name in ("e2.csv", "e3.csv"):
            trade.run(SELLER, "publish", asset, name)
    host.kill()
    administer(trade, "restore", "backups", code=2)
    for alias in (HOST, "portal"):
        shutil.rmtree(trade.home(alias))

    losses = {loss["kind"]: loss for loss in json.loads(administer(trade, "--json", "restore", "backups"))["losses"]}
    expect(f"each has a block: {losses}", all(losses[kind]["last_block"] < losses[kind]["ledger_block"] for kind in ("host", "portal")))
    expect(f"the lost subscriber is named: {losses}", losses["portal"]["tell"] == [trade.id_of(BUYER)])
    expect("in Chinese too", f"请通知 {trade.id_of(BUYER)}" in administer(trade, "--lang", "zh", "restore", "backups", "--report"))
    with running_portal(trade, settings) as portal:
        expect("the office is warned", portal.signed(office, f"{APPLICATIONS}/{early.key_id}")["restored"])
        expect("the applicant is told", "send it again" in str(portal.signed(late, f"{APPLICATIONS}/{late.key_id}", status=404)))
        wait_for("the subscriber who left is told", lambda: "restore_told" in (portal.folder / "log").read_text(), 60)
        trade.serve("--host", alias=HOST)
        wait_for("the advice names the gap", lambda: asset in administer(trade, *shlex.split(losses["host"]["next"][0])[1:], code=None), 60)
        trade.run(SELLER, "serve", "upload")
        wait_for("the buyer fetches", lambda: trade.run(BUYER, "fetch", asset, "-o", "got/", code=None).returncode == 0, 60)
        expect("every edition", {file.read_text() for file in (trade.home(BUYER) / "got").rglob("*.csv")} == set(editions))
        expect("one mail tells of the restore", "".join(mail.texts_for(f"{SELLER}@x.invalid")).count("was restored") == 1)
        follow_link(portal, mail, SELLER, "stop")
        expect("its link works", "subscription" not in portal.signed(Signer(trade, SELLER), NOTICES))


def restored_exchange(bin_dir: Path) -> None:
    """After a restore, everybody who lost something is told, and every paid edition is served again."""
    with Trade(bin_dir) as trade:
        mail = MailServer(trade.network.directory)
        with mail.running():
            lose_and_restore(trade, mail)
        shutil.copytree(trade.home(HOST), trade.home("office"), ignore=shutil.ignore_patterns("host"), dirs_exist_ok=True)
        administer(trade, "serve", "prepare", "server", "--host", "--address", "127.0.0.1:1", "--profile", "office", "--as", HOST)
        for more in ((), ("--also", "server")):
            said = administer(trade, "backup", "--profile", "office", "--to", "later", *more)
            expect(f"a backup says when it lacks the host: {said}", ("that you host" in said) == (not more))


CASES = [restored_exchange]

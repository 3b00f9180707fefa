"""An exchange loses its host and its portal. `restore` brings back an older, encrypted backup, and its advice mends the rest."""

import json
import os
import pty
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


def make_backup_key(file: Path) -> str:
    subprocess.run(["age-keygen", "-o", file], capture_output=True, check=True)
    return subprocess.check_output(["age-keygen", "-y", file], text=True).strip()


def check_encryption(trade: Trade) -> None:
    top = trade.network.directory
    copies = [file for file in top.glob("backups/*/files/**/*") if file.is_file()]
    expect("every copy is encrypted", copies and all(file.read_bytes().startswith(b"age-encryption.org/v1") for file in copies))
    administer(trade, "restore", "backups", "--check")
    make_backup_key(top / "other.key")
    for key in ((), ("--identity", "other.key")):
        administer(trade, "restore", "backups", *key, code=2)
    expect("nothing comes back without the key", not (top / HOST).exists())


def type_passphrase(trade: Trade, passphrase: bytes, *words: str) -> int:
    ours, theirs = pty.openpty()
    try:
        os.write(ours, passphrase)
        return subprocess.run([trade.program, "--profile", trade.home(BUYER), *words], stdin=theirs, stdout=subprocess.DEVNULL,
                              stderr=theirs, start_new_session=True, timeout=120, check=False).returncode
    finally:
        os.close(ours)
        os.close(theirs)


def keep_passphrase_apart(trade: Trade) -> None:
    file = trade.home(BUYER) / "keys/passphrase"
    passphrase = file.read_bytes()
    file.unlink()
    reading = ("waiting", "--as", BUYER)
    expect("a script is not asked", "at a terminal" in trade.run(BUYER, "waiting", code=1).stderr)
    expect("a wrong answer opens nothing", type_passphrase(trade, b"not the passphrase\n", *reading) != 0)
    for words in (reading, ("key", "new", trade.id_of(BUYER))):
        expect(f"one answer serves {words}", type_passphrase(trade, passphrase, *words) == 0 and not file.exists())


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
        (trade.home(HOST) / "backup-recipients").write_text(make_backup_key(trade.network.directory / "backup.key"))
        administer(trade, "backup", "--profile", HOST, "--also", "portal", "--to", "backups")
        portal.signed(office, f"{APPLICATIONS}/{early.key_id}/close", {"reason": "Unreadable"})
        portal.signed(late, APPLICATIONS, second)
        portal.signed(Signer(trade, SELLER), f"{NOTICES}/leave", {})
        subscribe(trade, portal, mail, BUYER)
        for name in ("e2.csv", "e3.csv"):
            trade.run(SELLER, "publish", asset, name)
    host.kill()
    expect("the dead host is named", "does not answer at its published" in administer(trade, "doctor", "--profile", HOST, code=1))
    restore = ("restore", "backups", "--identity", "backup.key")
    administer(trade, *restore, code=2)
    for alias in (HOST, "portal"):
        shutil.rmtree(trade.home(alias))
    check_encryption(trade)

    losses = {loss["kind"]: loss for loss in json.loads(administer(trade, "--json", *restore))["losses"]}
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
        keep_passphrase_apart(trade)


CASES = [restored_exchange]

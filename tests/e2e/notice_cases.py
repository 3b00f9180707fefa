"""People hear of a delivery in a chat and by e-mail, from `watch` and from a portal, through servers of the test's own."""

import base64
import contextlib
import hashlib
import hmac
import http.client
import json
import os
import re
import shutil
import subprocess
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from api_cases import Keys
from guarantees.play import DAY, Play, cny, digest, later
from network import Network, expect, wait_for
from notice_receivers import MailServer, Robot

TITLE = '雨量 {0} <a href="x">@all</a>'
CONSOLE = "https://exchange.invalid"
BOSS, CLERK = "boss@buyer.invalid", "clerk@buyer.invalid"
Json = dict[str, Any]


class Company:
    """A buyer with a delivery to accept, and a clerk whose profile holds only a key that reads."""

    def __init__(self, network: Network) -> None:
        self.network, self.folder = network, network.directory
        self.play = play = Play(network)
        owner, self.seller, self.id = play.member("owner"), "X-PLATFORM-COMPANY", play.member("buyer", 3_000_000)
        asset = play.asset(owner, dataset=play.registration(owner)["dataset"] | {"title": {"zh": TITLE}})
        self.listing = play.listing(owner, asset, self.seller, play.operate(owner, asset, self.seller))
        self.order = self.receive()
        self.home = self.folder / "clerk"
        shutil.copytree(network.root, self.home, ignore=shutil.ignore_patterns("nodes", "*.pem"))
        made = network.cli("--profile", str(self.home), "--json", "key", "new", self.id, profile=False)
        self.key_ids = {"clerk": self.let_read(json.loads(made.stdout)["registration"], "Clerk"),
                        self.id: play.get(f"/v1/organisations/{self.id}")["keys"][0]["key_id"]}
        shutil.copy(self.home / f"keys/{self.id}.pem", network.root / "keys/clerk.pem")

    def let_read(self, key: Json, label: str) -> str:
        return str(self.play.do(self.id, "add_team_key", key=key, label=label, powers=["POWER_READ"]))

    def remove(self, key_id: str) -> None:
        self.play.do(self.id, "revoke_key", organisation=self.id, key_id=key_id, reason="no longer needed")

    def receive(self) -> str:
        order: str = self.play.order(self.id, self.listing)
        self.play.do(self.seller, "deliver", order=order, delivered=digest("rain"))
        return order

    def watch(self, *flags: str | Path) -> subprocess.CompletedProcess[str]:
        words = ["--profile", self.home, "watch", "--as", self.id, "--waiting", "--once", "--console", CONSOLE, *flags]
        return subprocess.run([self.network.bin_dir / "sanquan", *words], capture_output=True, text=True, timeout=120, check=False)


def bring_reminders_forward(file: Path) -> None:
    state = json.loads(file.read_text())
    file.write_text(json.dumps(state | {"reminders": dict.fromkeys(state["reminders"], 1)}))


def check_wecom(company: Company) -> None:
    robot = Robot(45_009)
    with robot.running():
        done = company.watch("--webhook", f"http://{robot.address}/?key=private", "--format", "wecom", "--lang", "zh")
    expect(f"an error with status 200 is told: {done}", "45009" in done.stderr and "private" not in done.stderr)
    first, second = robot.posts
    expect("the message comes again, within the rate", first.text == second.text and second.seconds - first.seconds >= 3)
    for words in ("逾期视为验收", '雨量 {0} ＜a href="x">＠all', f"{CONSOLE}/#/order/{company.order}"):
        expect(f"{first.text} has {words}", words in first.text)


def check_dingtalk(company: Company) -> None:
    robot, secret = Robot(430_102), company.folder / "robot.secret"
    secret.write_text("\ufeffSEC123\r\n")
    with robot.running():
        done = company.watch("--webhook", f"http://{robot.address}/?access_token=t", "--format", "dingtalk", "--secret-file", secret)
    expect(f"a refused title blocks nothing: {done}", ["雨量" in post.text for post in robot.posts] == [True, False])
    for _, query, _ in robot.posts:
        mac = hmac.digest(b"SEC123", f"{query['timestamp']}\nSEC123".encode(), "sha256")
        expect("the signature verifies", (query["access_token"], base64.b64decode(query["sign"])) == ("t", mac))
        expect("its time is in milliseconds", abs(int(query["timestamp"]) - int(later(0))) < 3_600_000)


def check_mail(company: Company, server: MailServer) -> None:
    login, state = company.folder / "login", company.folder / "mail.json"
    login.write_text("ledger\r\npass: word\r\n")

    def watch(scheme: str, *flags: str | Path) -> subprocess.CompletedProcess[str]:
        return company.watch("--mail-to", "a@x.invalid,b@x.invalid", "--mail-from", "ledger@x.invalid", "--state", state,
                             "--smtp", f"{scheme}://{server.address}", "--smtp-login-file", login, "--lang", "zh", *flags)

    for server.tls in ("none", "starttls"):
        expect("no password leaves without trusted TLS", watch("smtp").returncode == 1 and not server.logins)
    done = watch("smtp", "--smtp-ca-file", server.certificate)
    expect(f"it logs in: {done}", server.logins == [b"\0ledger\0pass: word"])
    [(recipients, mail)] = server.mails
    expect("both get the saved event", recipients == ["a@x.invalid", "b@x.invalid"] and TITLE in mail.get_content())
    bring_reminders_forward(state)
    server.tls, server.spam = "implicit", TITLE
    for _ in range(2):
        watch("smtps", "--smtp-ca-file", server.certificate)
    subjects = [mail["Subject"] for _, mail in server.mails[1:]]
    expect(f"one reminder passes the filter: {subjects}", subjects == ["【三权 Sanquan】到期提醒：期限将至，逾期视为认可"])
    server.tls, server.spam = "starttls", ""
    bring_reminders_forward(state)
    expect("a program gets no reminder unasked", not company.watch("--state", state).stdout)
    expect("it may ask", json.loads(company.watch("--state", state, "--remind", "--json").stdout)["type"] == "reminder")


def check_mailboxes(company: Company, server: MailServer) -> None:
    sound, full, gone = "sound@x.invalid", "full@x.invalid", "gone@x.invalid"

    def watch(*words: str | Path) -> subprocess.CompletedProcess[str]:
        return company.watch("--mail-from", "ledger@x.invalid", "--state", company.folder / "boxes.json", "--smtp",
                             f"smtp://{server.address}", "--smtp-ca-file", server.certificate, "--mail-to", *words)

    def counts() -> list[int]:
        return [len(server.texts_for(address)) for address in (sound, full, gone)]

    server.refusals = {full: "452 over quota", gone: "550 no such mailbox"}
    done = watch(gone, sound, full)
    expect(f"refused mailboxes are named: {done}", done.returncode == 1 and f"{gone} (550 no such" in done.stderr)
    expect("and stop nobody else", counts() == [1, 0, 0])
    del server.refusals[full]
    expect("one that recovers gets its mail, and nobody gets it twice", watch(gone, sound, full).returncode == 1 and counts() == [1, 1, 0])
    expect("one that is taken out is forgotten", watch(sound, full).returncode == 0 and counts() == [1, 1, 0])
    expect("a test shows the answer", json.loads(watch(sound, "--test", "--json").stdout)["answer"] == "250 queued")
    expect(f"the greeting has a full name: {server.greeting}", "." in server.greeting)
    done = watch(sound, gone, "--test")
    expect(f"a test fails for one mailbox: {done}", done.returncode == 1 and f"{gone}: 550" in done.stderr)
    for server.mechanisms, said in (("GSSAPI", "no login by password"), ("GSSAPI CRAM-MD5", "250 queued")):
        done = watch(sound, "--test", "--smtp-login-file", company.folder / "login")
        expect(f"{server.mechanisms}: {done}", said in done.stdout + done.stderr)


def check_robot_refusals(company: Company) -> None:
    robot, secret = Robot(310_000, 90_030, 0, 19_002, 200), company.folder / "long.secret"
    secret.write_text("SEC" * 8)
    with robot.running():
        for form, code, said in (("json", 1, "--format dingtalk"), ("dingtalk", 1, "allowance"), ("dingtalk", 0, "as asked")):
            done = company.watch("--test", "--webhook", f"http://{robot.address}/", "--secret-file", secret, "--format", form)
            expect(f"it says {said}: {done}", done.returncode == code and said in done.stdout + done.stderr)
        for path, code in (("open-apis/bot/v2/hook/x", 1), ("hook", 0)):
            done = company.watch("--test", "--webhook", f"http://{robot.address}/{path}", "--secret-file", secret)
            expect(f"only Feishu's `code` is a refusal: {done}", done.returncode == code)


def check_complaint(company: Company, server: MailServer) -> None:
    play = company.play
    play.command("trade", "complain", "--order", company.order, "--reason", "empty", "--evidence", digest("x"), "--as", company.id)
    words = ["--json", "watch", "--as", company.seller, "--waiting", "--once"]
    expect("a program gets no new kind of task", '"complained"' not in play.cli(*words).stdout)

    def mails_to(address: str) -> str:
        play.cli(*words, "--mail-to", address, "--mail-from", address, "--smtp", f"smtp://{server.address}")
        return "".join(server.texts_for(address))

    expect("the seller's people hear of it", "The buyer complains" in mails_to("short@x.invalid"))
    terms = {"listing": company.listing, "price": cny(10_000), "purpose": "research",
             "delivery_deadline_ms": later(DAY), "acceptance_deadline_ms": later(2 * DAY)}
    for _ in range(3):
        orders = [{"place_order": terms | {"client_reference": play.unique()}} for _ in range(70)]
        play.cli("submit", "--file", "-", stdin=json.dumps({"as": company.id, "operations": orders}))
    text = mails_to("long@x.invalid")
    expect("a long inbox loses no task", "The buyer complains" in text and text.count("Deliver order") == 210)


class MailPortal:
    def __init__(self, company: Company, server: MailServer) -> None:
        self.company, self.server, self.port = company, server, 0
        self.chain = bytes.fromhex(company.play.get("/v1/status")["chain_id"])
        self.log, self.state = company.folder / "portal.log", company.folder / "portal/notices"
        (company.folder / "site").mkdir()
        (company.folder / "site/index.html").write_text("<!doctype html>")
        (company.folder / "portal.toml").write_text(
            'url = "http://localhost"\nlisten = "127.0.0.1:0"\nstate = "portal"\n[mail]\n'
            f'smtp = "smtp://{server.address}"\nfrom = "portal@x.invalid"\nca_file = "mail.crt"\ninterval_seconds = 1\n')

    @contextlib.contextmanager
    def running(self) -> Iterator[None]:
        network, folder = self.company.network, self.company.folder
        command = [network.bin_dir / "sanquan", "--profile", network.root, "--json", "console",
                   "--portal", folder / "portal.toml", "--files", folder / "site"]
        with self.log.open("w") as log, subprocess.Popen(command, stdout=log, stderr=log) as process:
            try:
                self.port = int(wait_for("the portal listens", lambda: re.search(r'"port":"?(\d+)', self.log.read_text()))[1])
                yield
            finally:
                process.kill()
        expect("the log names no address", "@buyer" not in self.log.read_text())

    def ask(self, who: str, route: str = "", status: int = 200, **fields: str) -> Json:
        method, body = ("POST", json.dumps(fields).encode()) if fields else ("GET", b"")
        target, stamp, headers = f"/portal/notices{route}", later(0), {"Host": f"localhost:{self.port}"}
        if who:
            text = "\n".join([method, target, stamp, hashlib.sha256(body).hexdigest()]).encode()
            signature = Keys(self.company.network).sign(who, b"sanquan/api-request/v1\0" + self.chain + text).hex()
            headers["Authorization"] = f"Sanquan key={self.company.key_ids[who]}, ts={stamp}, signature={signature}"
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.port, timeout=60)) as connection:
            connection.request(method, target, body, headers)
            answer = connection.getresponse()
            document: Json = json.load(answer)
        expect(f"{target} answers {status}: {document}", answer.status == status)
        return document

    def allow(self) -> str:
        reader = self.ask(self.company.id)["reader"]
        key = {"algorithm": reader["algorithm"], "key": reader["key"]}
        return self.company.let_read({"key": key, "possession": reader["possession"]}, "Portal notices")

    def follow(self, address: str, action: str) -> None:
        [token] = re.findall(rf"#/notices/{action}\?token=(\w+)", self.server.texts_for(address)[-1])
        self.ask("", f"/{action}", token=token)

    def await_notices(self, count: int) -> None:
        wait_for(f"{count} notices since the start", lambda: self.log.read_text().count("notice_sent") >= count, 60)

    def knows(self, address: str) -> bool:
        return address in (self.state / "subscribers.json").read_text()


def check_portal(company: Company, server: MailServer) -> None:
    portal = MailPortal(company, server)
    with portal.running():
        portal.ask("", status=401, address=BOSS)
        portal.ask("clerk", status=400, address=f"{CLERK}\r\nBcc: {BOSS}")
        portal.ask("", "/confirm", 404, token="0" * 32)
        first_key = portal.allow()
        portal.ask("clerk", address=CLERK, language="zh")
        portal.ask(company.id, address=BOSS, language="en")
        portal.follow(BOSS, "confirm")
        portal.await_notices(1)
        expect("the notice names the title", TITLE in server.texts_for(BOSS)[1])
        expect("an unconfirmed address gets none", len(server.texts_for(CLERK)) == 1)
        expect("the token is only in the mail", portal.ask("clerk")["subscription"] == {"address": CLERK, "confirmed": False})
        server.is_busy = True
        portal.follow(CLERK, "confirm")
        wait_for("a mail is deferred", lambda: server.deferred, 60)
    server.is_busy = False
    bring_reminders_forward(next(portal.state.glob(f"progress/{company.key_ids[company.id]}-*.json")))
    with portal.running():
        portal.await_notices(2)
        expect("a crash loses no mail", "逾期视为验收" in server.texts_for(CLERK)[1])
        expect("and repeats none", ["The deadline is near" in text for text in server.texts_for(BOSS)[2:]] == [True])
        company.remove(first_key)
        order = company.receive()
        company.remove(company.key_ids["clerk"])
        wait_for("the clerk who left is forgotten", lambda: not portal.knows(CLERK), 60)
        expect("without its key, the portal sends nothing", len(server.texts_for(BOSS)) == 3)
        portal.allow()
        portal.await_notices(3)
        expect("a new key resumes", order in server.texts_for(BOSS)[3] and len(server.texts_for(CLERK)) == 2)
        portal.follow(BOSS, "stop")
        wait_for("nothing is kept", lambda: not portal.knows(BOSS) and not any(portal.state.glob("progress/*")), 60)


def notices(bin_dir: Path) -> None:
    """A buyer hears of a delivery in WeCom, in DingTalk and by e-mail, and is reminded once."""
    os.environ["no_proxy"] = "127.0.0.1"  # noqa: SIM112 (libcurl reads this spelling first)
    with Network(bin_dir, validators=1, kind="demo") as network:
        network.start(network.validators)
        company, server = Company(network), MailServer(network.directory)
        with server.running(), ThreadPoolExecutor() as pool:
            chats = [pool.submit(check, company) for check in (check_wecom, check_dingtalk, check_robot_refusals)]
            check_mail(company, server)
            check_mailboxes(company, server)
            for chat in chats:
                chat.result()
            check_portal(company, server)
            check_complaint(company, server)


CASES = [notices]

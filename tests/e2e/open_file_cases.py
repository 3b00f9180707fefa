"""Open files as a visitor gets them: with curl through a portal, and with `fetch` from a profile without keys."""

import hashlib
import json
import subprocess

from buy_cases import EVIDENCE, with_authority
from network import expect, wait_for
from portal_fixture import HOST, NAME, Portal, Signer, running_portal
from serving import Service
from trade_fixture import BUYER, SELLER, Trade

FIRST, SECOND, CORRECTED = (f"name,visitors\n<script>,{count}\n石林,7\n".encode() for count in (10, 20, 21))


class Visit:
    """An open series at a host."""

    def __init__(self, trade: Trade, portal: Portal) -> None:
        self.trade, self.portal, self.home = trade, portal, trade.home("visitor")
        (trade.home(SELLER) / "spots.csv").write_bytes(FIRST)
        self.asset = trade.sell("spots.csv", "--title", "Spots", "--updates", "daily", "--host", HOST)["asset"]
        self.path = f"/open/{self.asset}/spots.csv"
        portal.ask(self.path, status=404)
        expect("a visitor is told what a product needs", "--as" in self.fetch("-o", "no.csv", works=False))
        with_authority(trade, "asset", "channel", "--asset", self.asset, "--channel", "CHANNEL_OPEN")

    def fetch(self, *words: str, works: bool = True) -> str:
        done = subprocess.run([self.trade.program, "fetch", "Spots", *words],
                              cwd=self.home, input="", text=True, capture_output=True, check=False)
        expect(f"fetch {words}: {done.stdout}{done.stderr}", (done.returncode == 0) == works)
        return done.stdout + done.stderr

    def curl(self, *words: str) -> str:
        address = f"http://127.0.0.1:{self.portal.port}{self.path}"
        return subprocess.check_output(["curl", "-fsS", "--noproxy", "*", "-H", f"Host: {NAME}", *words, address], cwd=self.home, text=True)

    def edition(self, number: int, status: int = 200) -> bytes:
        return self.portal.ask(f"/open/{self.asset}/editions/{number}/spots.csv", status=status).body

    def publish(self, data: bytes, *flags: str) -> None:
        (self.trade.home(SELLER) / "spots.csv").write_bytes(data)
        self.trade.run(SELLER, "publish", self.asset, "spots.csv", *flags)


def speaks_http(visit: Visit) -> None:
    ask, tag = visit.portal.ask, f'"{hashlib.sha256(FIRST).hexdigest()}"'
    expect("the ledger knows the address",
           json.loads(ask(f"/v1/open/{visit.asset}").body)["url"].startswith(f"https://{NAME}/open/{visit.asset}/"))
    visit.curl("-O")
    expect("curl saves the file", (visit.home / "spots.csv").read_bytes() == FIRST)
    head = visit.curl("-I")
    expect(f"HEAD describes it: {head}", f"Content-Length: {len(FIRST)}" in head and f"ETag: {tag}" in head)
    ask(visit.path, {"If-None-Match": tag}, status=304)
    parts = [ask(visit.path, {"Range": f"bytes={part}", "If-Range": tag}, status=206).body for part in ("0-4", "5-")]
    expect("its parts make the whole", b"".join(parts) == FIRST)
    expect("416 tells the size", ask(visit.path, {"Range": "bytes=999-"}, status=416).headers["Content-Range"] == f"bytes */{len(FIRST)}")
    linked = ask(f"/open/{visit.asset}/page.html", {"Sec-Fetch-Site": "cross-site"}).headers
    expect(f"no link makes a page of it: {linked}",
           linked["Content-Type"] == "application/octet-stream" and "sandbox" in linked["Content-Security-Policy"]
           and linked["Content-Disposition"].startswith("attachment") and "html" not in linked["Content-Disposition"])
    preview = json.loads(ask(f"{visit.path}?preview").body)
    expect(f"its first rows are shown: {preview}", (preview["columns"], preview["rows"][1]) == (["name", "visitors"], ["石林", "7"]))


def counts_downloads(visit: Visit, host: Service) -> None:
    wait_for("three downloads are counted", lambda: json.loads(visit.portal.ask(f"{visit.path}?preview").body)["downloads"] == "3")
    host.kill()
    host.start()
    seller = Signer(visit.trade, SELLER)
    target = f"/v1/downloads/{seller.id}"
    [row] = json.loads(visit.portal.ask(f"/sellers/{seller.id}{target}", seller.for_service(seller.id, target)).body)["assets"]
    expect(f"the count outlasts the host: {row}", (row["asset"], row["downloads"], row["holders"]) == (visit.asset, "3", []))
    visit.portal.ask(f"/sellers/{seller.id}{target}", Signer(visit.trade, BUYER).for_service(seller.id, target), status=403)
    visit.portal.ask(f"/sellers/{seller.id}{target}", status=401)


def follows_editions(visit: Visit) -> None:
    visit.publish(SECOND)
    expect("the lasting address moves on", (visit.portal.ask(visit.path).body, visit.edition(1)) == (SECOND, FIRST))
    expect("the first download is recognised", "edition 1" in visit.fetch("--check", "spots.csv"))
    (visit.home / "spots.csv").unlink()
    visit.fetch()
    visit.publish(CORRECTED, "--replaces", "2")
    visit.edition(2, status=410)
    visit.edition(4, status=404)
    expect("a check tells of the correction", "Edition 3 has since corrected" in visit.fetch("--check", "spots.csv"))
    expect("another file fails it", "WRONG_CONTENT" in visit.fetch("--check", "client.toml", works=False))
    visit.fetch("-o", "all/")
    expect("a folder gets what is still open", [file.read_bytes() for file in sorted(visit.home.glob("all/0*"))] == [FIRST, CORRECTED])
    visit.trade.run(SELLER, "edition", "withdraw", visit.asset, "3", "--reason", "miscounted")
    visit.edition(3, status=410)
    expect("the lasting address moves back", visit.portal.ask(visit.path).body == FIRST)


def open_files(bin_dir: str) -> None:
    """Addresses, ranges, counts, editions, a freeze and the rate limit."""
    with Trade(bin_dir) as trade:
        host = trade.serve("--host", "--portal", f"https://{NAME}/console/", alias=HOST)
        with running_portal(trade, f'private_services = ["{host.address}"]', has_certificate=False) as portal:
            visit = Visit(trade, portal)
            speaks_http(visit)
            counts_downloads(visit, host)
            follows_editions(visit)
            trade.run("secrecy-authority", "govern", "freeze", "--subject", f"asset/{visit.asset}", "--reason", "a leak",
                      "--evidence", EVIDENCE, "--until", "+30m")
            visit.edition(1, status=403)
            for target in (visit.path, f"{visit.path}?preview"):
                portal.ask(target, {"If-None-Match": "*"}, status=403)
            expect("a visitor's rate is limited", any(portal.ask("/open/", status=None).status == 429 for _ in range(2_000)))


def provide_series(trade: Trade, title: str, data: bytes, *flags: str) -> str:
    (trade.home(SELLER) / f"{title}.csv").write_bytes(data)
    words = ("provide", f"{title}.csv", "--title", title, "--sector", "Tourism", "--source", "public",
             "--updates", "daily", "--host", HOST, "--yes")
    for _ in range(5):
        [dataset] = trade.answer(SELLER, *words, *flags)["datasets"]
        if dataset["provided"]:
            return str(dataset["asset"])
        for office in ("secrecy-authority", "sector-authority"):
            trade.run(office, "approve", "--all", "--from", trade.id_of(SELLER), "--yes", code=None)
    raise AssertionError(f"it is not provided: {dataset}")


def applicant_gets_editions(trade: Trade) -> None:
    asset, home = provide_series(trade, "Hotels", SECOND, "--on-application", "--conditions", "For research"), trade.home(BUYER)
    expect("a member is told to apply", "sanquan apply" in trade.refused("ACCESS_ON_APPLICATION", BUYER, "fetch", "Hotels"))
    trade.run(BUYER, "apply", asset, "--purpose", "research", "--reason", "A study", "--yes")
    expect("and then the deadline", "deadline" in trade.refused("ACCESS_ON_APPLICATION", BUYER, "fetch", "Hotels"))
    trade.run(SELLER, "approve", "--all", "--from", trade.id_of(BUYER), "--yes")
    trade.run(BUYER, "fetch", "Hotels")
    expect("the file keeps its name", (home / "Hotels.csv").read_bytes() == SECOND)
    for number, data, flags in ((2, CORRECTED, ("--replaces", "1")), (3, SECOND + b"Hill,1\n", ())):
        (trade.home(SELLER) / "Hotels.csv").write_bytes(data)
        expect("a changed file is not passed over", "not published yet" in trade.run(SELLER, "provide", "Hotels.csv").stdout)
        trade.run(SELLER, "publish", asset, "Hotels.csv", *flags)
        trade.run("secrecy-authority", "approve", f"{asset}/{number}", "--yes")
    trade.run(BUYER, "fetch", "Hotels", "-o", "all/")
    expect("a folder gets all but the corrected one", len(list(home.glob("all/0*"))) == 2)
    trade.run(SELLER, "edition", "withdraw", asset, "3", "--reason", "miscounted")
    expect("a withdrawn edition is passed over", trade.answer(BUYER, "fetch", "Hotels", "-o", "new.csv")["edition"] == 2)


def provided_files(bin_dir: str) -> None:
    """An opening that ends, and the editions of data on application."""
    with Trade(bin_dir) as trade:
        host = trade.serve("--host", "--keep-after-leaving", "2s", alias=HOST)
        asset = provide_series(trade, "Spots", FIRST, "--open")
        [copy] = trade.home(HOST).rglob(f"editions/{asset}/{hashlib.sha256(FIRST).hexdigest()}")
        with running_portal(trade, f'private_services = ["{host.address}"]') as portal:
            expect("raw public data comes from the host", portal.ask(f"/open/{asset}/Spots.csv").body == FIRST)
            trade.run(SELLER, "provide", "--withdraw", asset, "--yes")
            portal.ask(f"/open/{asset}/Spots.csv", status=410)
        applicant_gets_editions(trade)
        wait_for("the host lets the withdrawn copy go in the end", lambda: not copy.exists())


CASES = [open_files, provided_files]

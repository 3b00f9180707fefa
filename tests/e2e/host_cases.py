"""`sanquan serve --host`: one service for two sellers, with an uploader written from docs/reference/delivery-protocol.md alone."""

import hashlib
import http.client
import json
import os
import shutil
import subprocess
import threading
from typing import Any
from urllib.parse import parse_qs, urlsplit

from guarantees.play import EX, KA
from network import TLS, expect, wait_for
from s3_cases import FaultyAnswers, FaultyStore, add_store
from serving import Service
from stall import Request, Stall, Ware, open_stall

PIECE = 4 << 20

Json = dict[str, Any]


class WritableStore(FaultyStore):
    """Its objects can be written whole or in parts, and deleted."""

    def __init__(self, stall: Stall) -> None:
        super().__init__(stall)
        self.RequestHandlerClass = WritingAnswers
        self.parts: dict[int, bytes] = {}
        self.objects: dict[str, bytes] = {}


class WritingAnswers(FaultyAnswers):
    server: WritableStore
    protocol_version = "HTTP/1.1"

    def body(self) -> bytes:
        body = self.rfile.read(int(self.headers["Content-Length"]))
        expect("the signature covers the body", self.headers["x-amz-content-sha256"] == hashlib.sha256(body).hexdigest())
        return body

    def do_HEAD(self) -> None:
        self.head(200 if self.path in self.server.objects else 404, {"Content-Length": len(self.stored())})

    def do_GET(self) -> None:
        if self.path in self.server.objects:
            super().do_GET()
        else:
            self.head(404, {})

    def stored(self) -> bytes:
        return self.server.objects.get(self.path, b"")

    def do_PUT(self) -> None:
        if query := parse_qs(urlsplit(self.path).query):
            self.server.parts[int(query["partNumber"][0])] = self.body()
        else:
            self.server.objects[self.path] = self.body()
        self.head(200, {})

    def do_POST(self) -> None:
        if parts := self.body().count(b"<Part>"):
            self.server.objects[urlsplit(self.path).path] = b"".join(self.server.parts[number + 1] for number in range(parts))
        document = b"<Result><UploadId>u/1</UploadId></Result>"
        self.head(200, {"Content-Length": len(document)})
        self.wfile.write(document)

    def do_DELETE(self) -> None:
        self.server.objects.pop(self.path, None)
        self.head(204, {})


class Hosted:
    """A seller with one file on offer, which it has not given to the host yet."""

    def __init__(self, stall: Stall, seller: str, size: int, salt: bytes = b"") -> None:
        stall.seller = seller
        self.stall, self.seller, self.salt, self.ware = stall, seller, salt, stall.offer(size, salt=salt, listed=False)
        self.name = f"{self.ware.asset}/{self.ware.fingerprint}"

    def choose_host(self) -> None:
        self.stall.play.do(self.seller, "host_asset", asset=self.ware.asset, host=EX)

    def send(self, path: str, body: bytes | None = None, signer: str = "") -> bytes:
        request = self.stall.sign_target(f"/v1/uploads/{self.seller}{path}", signer or self.seller, EX)
        connection = http.client.HTTPSConnection(self.stall.address, timeout=60, context=TLS)
        connection.request("GET" if body is None else "POST", request.target, body, {**request.headers, "X-Sanquan-Salt": self.salt.hex()})
        return connection.getresponse().read()

    def ask(self, path: str, body: bytes | None = None, signer: str = "") -> Json:
        return dict(json.loads(self.send(path, body, signer)))

    def refused(self, code: str, path: str, body: bytes | None = None, signer: str = "") -> None:
        answer = self.ask(path, body, signer)
        expect(f"{path} is refused with {code}: {answer}", answer.get("code") == code)

    def piece(self, offset: int) -> Json:
        answer = self.ask(f"/files/{self.name}/{len(self.ware.data)}/{offset}", self.ware.data[offset:offset + PIECE])
        expect(f"the piece is taken: {answer}", "received" in answer)
        return answer

    def upload(self) -> None:
        answer = self.piece(0)
        while not answer["stored"]:
            answer = self.piece(int(answer["received"]))

    def is_bought(self) -> bool:
        play, target = self.stall.play, self.stall.network.directory / f"{self.seller}.csv"
        wait_for("the offer is not marked", lambda: "undeliverable" not in play.get(f"/v1/market/listings/{self.ware.listing}")["about"])
        play.cli("buy", self.ware.listing, "-o", str(target), "--as", self.stall.buyer)
        return bool(target.read_bytes() == self.ware.data)


def keeps_sellers_apart(first: Hosted, second: Hosted) -> None:
    for path, body in (("", None), (f"/files/{first.name}", None), (f"/remove/{first.name}", b""), (f"/files/{first.name}/1/0", b"x")):
        first.refused("FORBIDDEN", path, body, signer=second.seller)
    second.refused("FILE_NOT_SERVED", f"/files/{first.name}")
    second.refused("NOT_THE_SELLER", f"/files/{first.name}/1/0", b"x")
    first.stall.refused(401, "AUTHENTICATION_REQUIRED", Request(f"/v1/uploads/{first.seller}", {}))
    account = first.ask("")
    expect(f"a seller sees only its own file: {account}", [one["content"] for one in account["files"]] == [first.ware.fingerprint])
    expect("and its use of the quota", (account["used"], account["quota"]) == ("100000", str(10 << 20)))
    second.refused("HOST_QUOTA_FULL", f"/files/{second.ware.asset}/{'0' * 64}/{2 << 20}/0", b"")
    first.refused("TOO_LONG", f"/files/{first.name}/{2 * PIECE}/0", bytes(2 * PIECE))
    play = first.stall.play
    raw = play.do(first.seller, "register_asset", **play.registration(first.seller, source_class="PUBLIC_DATA"))
    first.refused("RAW_DATA_NOT_HOSTED", f"/files/{raw}/{'0' * 64}/1/0", b"x")


def employ(stall: Stall, company: str, power: str) -> str:
    """Returns the name under which the new key signs."""
    name, folder = str(stall.play.unique("X-CLERK")), stall.network.root / "keys"
    before = set(folder.glob("*.pem"))
    key = json.loads(stall.play.cli("--json", "key", "new", company).stdout)["registration"]
    [file] = set(folder.glob("*.pem")) - before
    file.rename(stall.keys.file(name))
    stall.play.do(company, "add_team_key", key=key, label=name, powers=[power])
    return name


def knows_employees(hosted: Hosted) -> None:
    stall, path = hosted.stall, f"/files/{hosted.name}/{len(hosted.ware.data)}/0"
    publisher = employ(stall, hosted.seller, "POWER_PUBLISH")
    expect("a publisher uploads", hosted.ask(path, b"", publisher).get("stored"))
    hosted.refused("FORBIDDEN", f"/remove/{hosted.name}", b"", publisher)
    hosted.refused("FORBIDDEN", path, b"", employ(stall, hosted.seller, "POWER_READ"))
    purchaser, order = employ(stall, stall.buyer, "POWER_SPEND"), stall.order(hosted.ware)
    expect("a buyer downloads", stall.begin(hosted.ware, signer=purchaser, seller=hosted.seller, order=order).read() == hosted.ware.data)


def shows_an_office(stall: Stall, seller: str, ware: Ware) -> None:
    """Before its review, only the office gets the sample, and the file once the seller agrees."""
    sample = f"/v1/samples/{ware.asset}"
    stall.refused(403, "SAMPLE_NOT_ALLOWED", Request(sample, {}))
    stall.refused(403, "SAMPLE_NOT_ALLOWED", stall.sign_target(sample, stall.buyer, seller))
    expect("the office gets the sample", stall.send(stall.sign_target(sample, KA, seller)).read() == b"day,rain\n0,0\n")
    asked = stall.play.do(KA, "make_statement", form="file-request", subject=f"asset/{ware.asset}", addressees=[seller])
    expect("asking is not enough", stall.send(stall.sign(ware, signer=KA, seller=seller)).status == 403)
    stall.play.cli("statements", "answer", asked, "--as", seller)
    expect("then it gets the file", stall.begin(ware, signer=KA, seller=seller).read() == ware.data)


def sells_a_series(stall: Stall) -> str:
    """A seller on the command line."""
    cli, seller = stall.play.cli, stall.owner
    file, sample, bought = (stall.network.directory / name for name in ("rain.csv", "sample.csv", "bought.csv"))
    file.write_text("day,rain\n0,0\n1,12\n")
    sample.write_text("day,rain\n0,0\n")
    sell = ("--json", "sell", str(file), "--sample", str(sample), "--public", "--updates", "daily", "--sector", "Tourism",
            "--price", "5.00:CNY", "--term", "90d", "--as", seller)
    asset = json.loads(cli(*sell).stdout)["asset"]
    cli("trade", "host-asset", "--asset", asset, "--host", EX, "--as", seller)
    cli("serve", "upload", asset, "--as", seller)
    shows_an_office(stall, seller, Ware(asset, "", file.read_bytes(), file, ""))
    for office in ("secrecy-authority", "sector-authority"):
        cli("approve", asset, "--wait", "--as", office)
    listing = json.loads(cli(*sell).stdout)["listing"]
    cli("approve", listing, "--as", EX)
    expect("anybody gets the sample now", stall.get(f"/v1/samples/{asset}") == (200, sample.read_text()))
    cli("buy", listing, "-o", str(bought), "--as", stall.buyer)
    file.write_text("day,rain\n2,7\n")
    cli("publish", asset, str(file), "--as", seller)
    bought.unlink()
    cli("fetch", asset, "--edition", "2", "-o", str(bought), "--as", stall.buyer)
    expect("the subscriber gets the new edition", bought.read_text() == file.read_text())
    return str(asset)


def warns_of_an_unhosted_edition(stall: Stall, series: str) -> None:
    Hosted(stall, stall.owner, 100).choose_host()  # The seller keeps its host for another asset.
    stall.play.do(stall.owner, "end_hosting", asset=series)
    file = stall.network.directory / "late-rain.csv"
    file.write_text("day,rain\n9,3\n")
    said = stall.play.cli("publish", series, str(file), "--as", stall.owner).stderr
    expect(f"the seller hears that no buyer can get the edition: {said}", "cannot download this edition" in said)


def comes_back_from_a_backup(stall: Stall, host: Service, asset: str, in_store: Hosted) -> None:
    """The folder lacks an earlier edition, and all notes about a salted object."""
    def inbox(party: str) -> str:
        return str(stall.play.cli("waiting", "--as", party).stdout)

    def doctor(profile: object, *words: str) -> str:
        command = [host.command[0], "doctor", "--profile", str(profile), *words]
        return subprocess.run(command, capture_output=True, text=True, check=False).stdout

    host.kill()
    shutil.rmtree(stall.folder / "hosted" / in_store.seller)
    shutil.rmtree(stall.folder / "fingerprints")
    min((stall.folder / "hosted" / stall.owner / "editions" / asset).iterdir(), key=lambda file: file.stat().st_mtime).unlink()
    host.start()
    advice = f"sanquan serve upload {asset}"
    wait_for(lambda: f"the seller is told: {inbox(stall.owner)}", lambda: advice in inbox(stall.owner))
    expect("so is the host", f"Ask {stall.owner} to upload" in inbox(EX))
    expect("the server's doctor names the edition", "delivered: 1 (missing: 1," in doctor(stall.folder.parents[2], "--as", EX))
    expect("the office's doctor asks the server", "missing or damaged" in doctor(stall.network.root))
    expect("only that file is missing", "sanquan_serve_stock_missing 1\n" in stall.get("/metrics")[1])
    expect("the folder remembers a block", (stall.folder / "last-block").exists())
    stall.play.cli("serve", "upload", "--as", stall.owner)
    wait_for("the upload mends it", lambda: advice not in inbox(stall.owner))


def deletes_a_stopped_edition(stall: Stall, asset: str) -> None:
    """Only edition 2 is on the disk, since edition 1 was uploaded again into the store."""
    copies = stall.folder / "hosted" / stall.owner / "editions" / asset
    stall.play.cli("edition", "stop", asset, "2", "--reason", "secret", "--as", "secrecy-authority")
    for flag, left in (("--dry-run", 1), ("--yes", 0)):
        said = stall.play.cli("serve", "clean", flag, "--as", stall.owner).stdout
        kept = [file.name for file in copies.glob("*") if file.read_bytes().startswith(b"day,rain")]
        expect(f"{flag} leaves {left} at the host: {kept}\n{said}", "at the host" in said and len(kept) == left)


def leaves(hosted: Hosted) -> None:
    stall, ware = hosted.stall, hosted.ware
    order = stall.order(ware)
    hosted.refused("FORBIDDEN", "/remove", b"")
    stall.play.do(hosted.seller, "end_hosting")
    expect("the host stops", stall.send(stall.sign(ware, seller=hosted.seller, order=order)).status == 403)
    stall.refused(404, "FILE_NOT_SERVED", Request(f"/readyz?asset={ware.asset}", {}))
    expect("the seller gets its file back", hosted.send(f"/files/{hosted.name}") == ware.data)


def host_for_sellers(bin_dir: str) -> None:
    """Buyers get what sellers have uploaded to a folder or a store. An upload outlasts a crash, and leaving ends it all."""
    with open_stall(bin_dir) as stall, WritableStore(stall) as store:
        threading.Thread(target=store.serve_forever, daemon=True).start()
        first, second = Hosted(stall, stall.seller, 100_000), Hosted(stall, stall.play.member("second"), 9 << 20, os.urandom(32))
        server = stall.network.directory / "server"
        stall.play.cli("serve", "prepare", str(server), "--host", "--address", stall.address, "--as", EX)
        for words in (("rotate", "--address", stall.address), ("revoke",)):  # the keys of its own service are separate
            stall.play.cli("serve", *words, "--as", EX)
        stall.folder = server / "serve" / EX / "host"
        with Service(stall.network.bin_dir / "sanquan", server, EX, "--host", "--quota", "10MB") as host:
            first.refused("NOT_HOSTED", f"/files/{first.name}/1/0", b"x")
            first.choose_host()
            first.upload()
            series = sells_a_series(stall)

            second.choose_host()
            second.piece(0)
            second.piece(PIECE)
            host.kill()
            add_store(stall, f"https://127.0.0.1:{store.server_port}/bucket")
            stall.append(f'ca_file = "{store.certificate}"\n')
            host.command += ["--store", "lake"]
            host.start()
            wait_for("the host answers", lambda: stall.get("/readyz")[0] == 200)
            expect("the upload goes on where it was", second.piece(0)["received"] == str(2 * PIECE))
            second.upload()
            expect("the store has the file", second.ware.data in store.objects.values())
            comes_back_from_a_backup(stall, host, series, second)
            deletes_a_stopped_edition(stall, series)
            keeps_sellers_apart(first, second)
            expect("both files are bought", first.is_bought() and second.is_bought())
            knows_employees(first)

            leaves(first)
            expect("it can have its files deleted", first.ask("/remove", b"") == {} and first.ask("")["used"] == "0")
            leaves(second)
            host.stop()
            host.command += ["--keep-after-leaving", "1s"]
            host.start()
            wait_for("only one seller's files stay", lambda: [one.name for one in (stall.folder / "hosted").iterdir()] == [stall.owner])
            expect("the object is deleted too", not any(second.seller in name for name in store.objects))
            warns_of_an_unhosted_edition(stall, series)


CASES = [host_for_sellers]

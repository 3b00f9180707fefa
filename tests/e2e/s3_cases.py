#!/usr/bin/env python3
"""`sanquan serve` with an S3-compatible store: a made-up one that misbehaves, and SeaweedFS.

Usage: tests/e2e/s3_cases.py BIN_DIR FOLDER
This runs the case with SeaweedFS. It uses `weed` from the PATH or from FOLDER/bin, where micromamba installs it if need be.
Without either program, the case is skipped (exit code 77).
"""

import contextlib
import http.server
import json
import pathlib
import shutil
import ssl
import subprocess
import sys
import threading
from collections.abc import Iterator
from urllib.parse import quote

from network import Failure, expect, wait_for
from ports import free_ports
from stall import LARGE, Stall, expect_cut, open_stall, read_until_cut

CREDENTIALS = "lake-access:lake-secret-0123456789"
OBJECT = "雨量/2026 年+1.csv"
SKIPPED = 77


def add_store(stall: Stall, url: str) -> pathlib.Path:
    """Appends the table, and returns the file of its secret."""
    stall.append(f'[stores.lake]\nurl = "{url}"\ncredentials_file = "lake.secret"\n')
    secret = stall.folder / "lake.secret"
    secret.touch(mode=0o600)
    secret.write_text(CREDENTIALS + "\n")
    return secret


class FaultyStore(http.server.ThreadingHTTPServer):
    """Holds one object. `fault` says how it answers a GET."""

    data, fault = b"", ""

    def __init__(self, stall: Stall) -> None:
        super().__init__(("127.0.0.1", 0), FaultyAnswers)
        self.certificate, key = stall.network.directory / "store.crt", stall.network.directory / "store.key"
        stall.keys.openssl("req", "-x509", "-newkey", "ed25519", "-nodes", "-keyout", key, "-out", self.certificate,
                           "-subj", "/CN=store", "-addext", "subjectAltName=IP:127.0.0.1")
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(self.certificate, key)
        self.socket = tls.wrap_socket(self.socket, server_side=True)
        self.paths: set[str] = set()


class FaultyAnswers(http.server.BaseHTTPRequestHandler):
    server: FaultyStore

    def head(self, status: int, headers: dict[str, object]) -> None:
        self.server.paths.add(self.path)
        self.send_response(status)
        for name, value in {"ETag": '"1"', "Content-Length": 0, **headers}.items():
            self.send_header(name, str(value))
        self.end_headers()

    def stored(self) -> bytes:
        return self.server.data

    def do_HEAD(self) -> None:
        self.head(200, {"Content-Length": len(self.server.data)})

    def do_GET(self) -> None:
        data, fault = self.stored(), self.server.fault
        first, last = map(int, self.headers["Range"].removeprefix("bytes=").split("-"))
        if fault == "redirects" or self.headers["If-Match"] != '"1"':
            self.head(307, {"Location": "/elsewhere"})
            return
        if fault == "ignores the range":
            first, last = 0, len(data) - 1
        self.head(206, {"Content-Length": last - first + 1, "Content-Range": f"bytes {first}-{last}/{len(data)}",
                        "ETag": '"2"' if fault == "ignores If-Match" else '"1"'})
        with contextlib.suppress(OSError):
            self.wfile.write(data[first:min(last + 1, len(data) // 2) if fault == "ends early" else last + 1])

    def log_message(self, *_: object) -> None:
        pass


def serve_faulty_store(bin_dir: str) -> None:
    """A store that redirects, ignores a condition or breaks off gets nothing wrong delivered, and is never named."""
    with open_stall(bin_dir) as stall, FaultyStore(stall) as store:
        threading.Thread(target=store.serve_forever, daemon=True).start()
        ware = stall.offer(1 << 20, listed=False)
        store.data = ware.data
        stall.enlist(ware, store="lake", object=OBJECT)
        add_store(stall, f"https://127.0.0.1:{store.server_port}/secret-bucket")
        order = stall.order(ware)
        with stall.service() as service:
            told = [stall.refused(503, "STORE_UNAVAILABLE", stall.sign(ware, order=order))]
            expect("a store with an unknown certificate is asked nothing", not store.paths)
            stall.append(f'ca_file = "{store.certificate}"\n')
            expect("the object is hashed", stall.get(f"/readyz?asset={ware.asset}&content={ware.fingerprint}")[0] == 200)
            for store.fault, status, code in (("redirects", 503, "STORE_UNAVAILABLE"), ("ignores If-Match", 409, "FILE_CHANGED"),
                                              ("ignores the range", 503, "STORE_UNAVAILABLE")):
                told.append(stall.refused(status, code, stall.sign(ware, order=order, span="bytes=5-")))
            expect("nothing is delivered", stall.order_record(order)["status"] == "FUNDED")
            expect(f"only the object is asked for: {store.paths}", store.paths == {"/secret-bucket/" + quote(OBJECT)})
            store.fault = "ends early"
            running = stall.begin(ware, order=order)
            arrived = read_until_cut(running)
            expect_cut(service, running, ware, "STORE_UNAVAILABLE")
            store.fault = ""
            rest = stall.begin(ware, order=order, span=f"bytes={len(arrived)}-").read()
            expect("the download resumes", arrived + rest == ware.data)
            store.shutdown()
            store.server_close()
            told.append(stall.refused(503, "STORE_UNAVAILABLE", stall.sign(ware, order=order)))
            said = json.dumps(told) + service.output() + stall.get("/metrics")[1]
            expect("neither address nor secret is told", "secret" not in said and f":{store.server_port}" not in said)


@contextlib.contextmanager
def seaweed(weed: str, folder: pathlib.Path) -> Iterator[str]:
    """Runs SeaweedFS on loopback, and yields the address of its S3 gateway."""
    access, secret = CREDENTIALS.split(":")
    identity = {"name": "lake", "credentials": [{"accessKey": access, "secretKey": secret}], "actions": ["Admin", "Read", "Write"]}
    folder.mkdir()
    (folder / "s3.json").write_text(json.dumps({"identities": [identity]}))
    names = [f"{part}.port{kind}" for part in ("s3", "master", "volume", "filer") for kind in ("", ".grpc")]
    ports = free_ports(len(names))
    command = [weed, "server", "-dir=.", "-ip=127.0.0.1", "-ip.bind=127.0.0.1", "-s3", "-s3.config=s3.json", "-s3.port.iceberg=0",
               "-s3.localSocket=s3.sock", "-filer.localSocket=filer.sock", "-master.telemetry=false", "-master.volumeSizeLimitMB=128",
               *(f"-{name}={port}" for name, port in zip(names, ports, strict=True))]
    with open(folder / "log", "wb") as log, subprocess.Popen(command, cwd=folder, stdout=log, stderr=log) as process:
        try:
            yield f"http://127.0.0.1:{ports[0]}"
        except Failure:
            print((folder / "log").read_text(errors="replace")[-2000:])
            raise
        finally:
            process.kill()


def put(url: str, *body: str) -> None:
    command = ["curl", "-fsS", "--noproxy", "*", "-m", "30", "-X", "PUT", "--aws-sigv4", "aws:amz:us-east-1:s3", "-u", CREDENTIALS,
               "-H", "x-amz-content-sha256: UNSIGNED-PAYLOAD", *body, url]
    wait_for(f"the store takes {url}", lambda: subprocess.run(command, capture_output=True, check=False).returncode == 0, 120)


def serve_from_seaweedfs(bin_dir: str, weed: str) -> None:
    """Signed and ranged reads of an object with a Chinese name work; a replaced object and a wrong secret give no byte."""
    with open_stall(bin_dir) as stall, seaweed(weed, stall.network.directory / "weed") as address:
        ware = stall.offer(LARGE, listed=False)
        order = stall.order(ware)
        put(f"{address}/lake")
        secret = add_store(stall, f"{address}/lake")
        stall.enlist(ware, store="lake", object=OBJECT)
        with stall.service():
            stall.refused(404, "FILE_NOT_SERVED", stall.sign(ware, order=order))
            put(f"{address}/lake/{quote(OBJECT)}", "-T", str(ware.path))
            expect("the object arrives", stall.begin(ware, order=order).read() == ware.data)
            expect("so does a range", stall.begin(ware, order=order, span="bytes=70000-").read() == ware.data[70_000:])
            secret.write_text(CREDENTIALS + "x\n")
            stall.refused(503, "STORE_UNAVAILABLE", stall.sign(ware, order=order))
            secret.write_text(CREDENTIALS + "\n")
            ware.path.write_bytes(b"other rows")
            put(f"{address}/lake/{quote(OBJECT)}", "-T", str(ware.path))
            stall.refused(409, "FILE_CHANGED", stall.sign(ware, order=order))


def main(bin_dir: str, folder: str) -> int:
    weed = shutil.which("weed") or shutil.which(f"{folder}/bin/weed")
    if not weed and shutil.which("micromamba"):
        subprocess.run(["micromamba", "create", "-q", "-y", "-p", folder, "-c", "conda-forge", "seaweedfs"], check=True)
        weed = f"{folder}/bin/weed"
    if not weed:
        print("serve_from_seaweedfs: skipped, because neither `weed` (SeaweedFS) nor `micromamba` is installed")
        return SKIPPED
    serve_from_seaweedfs(bin_dir, str(pathlib.Path(weed).resolve()))
    print("serve_from_seaweedfs: passed")
    return 0


CASES = [serve_faulty_store]

if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]) if len(sys.argv) == 3 else __doc__)

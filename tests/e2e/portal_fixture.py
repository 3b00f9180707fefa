"""A portal under a test's control, and members that sign as a browser does. The openssl program makes their signatures."""

import contextlib
import dataclasses
import hashlib
import http.client
import json
import os
import pathlib
import subprocess
import tomllib
from collections.abc import Iterator

from guarantees.play import later
from mock_seller import make_certificate
from network import TLS, expect
from raw_caller import Answer
from trade_fixture import Json, Trade

HOST = "data-exchange"
NAME = "exchange.test"
PIECE_BYTES = 4 << 20


class Signer:
    def __init__(self, trade: Trade, alias: str, ending: str = "pem") -> None:
        self.home, self.id = trade.home(alias), trade.id_of(alias)
        profile = tomllib.loads((self.home / "client.toml").read_text())
        self.chain = bytes.fromhex(profile["chain_id"])
        key = (f"{profile['keys_dir']}/{self.id}.{ending}", "-passin", f"file:{profile['passphrase_file']}")
        self.plain = self.home / f"plain.{ending}"
        subprocess.run(["openssl", "pkey", "-in", *key, "-out", self.plain], cwd=self.home, check=True)
        self.public = b"\1" + subprocess.check_output(["openssl", "pkey", "-in", self.plain, "-pubout", "-outform", "DER"])[-32:]
        self.key_id = hashlib.sha256(self.public).hexdigest()[:32]

    def sign(self, domain: str, *lines: str) -> str:
        message = self.home / "message"
        message.write_bytes(f"sanquan/{domain}/v1\0".encode() + self.chain + "\n".join(lines).encode())
        return subprocess.check_output(["openssl", "pkeyutl", "-sign", "-rawin", "-in", message, "-inkey", self.plain]).hex()

    def for_node(self, target: str, body: bytes | None = None, time: str = "") -> dict[str, str]:
        time = time or later(0)
        signature = self.sign("api-request", "GET" if body is None else "POST", target, time, hashlib.sha256(body or b"").hexdigest())
        return {"Authorization": f"Sanquan key={self.key_id}, ts={time}, signature={signature}"}

    def for_service(self, organisation: str, target: str) -> dict[str, str]:
        time, nonce = later(0), os.urandom(16).hex()
        signature = self.sign("download", "GET", organisation, target, "", time, nonce)
        return {"Authorization": f"Sanquan-Download key={self.public.hex()}, ts={time}, nonce={nonce}, signature={signature}"}


@dataclasses.dataclass
class Portal:
    folder: pathlib.Path
    pid: int
    port: int
    has_certificate: bool
    name: str = NAME

    def connect(self) -> http.client.HTTPConnection:
        if self.has_certificate:
            return http.client.HTTPSConnection("127.0.0.1", self.port, timeout=60, context=TLS)
        return http.client.HTTPConnection("127.0.0.1", self.port, timeout=60)

    def ask(self, target: str, headers: dict[str, str] | None = None, body: bytes | None = None, status: int | None = 200) -> Answer:
        with contextlib.closing(self.connect()) as connection:
            connection.request("GET" if body is None else "POST", target, body, {"Host": self.name, **(headers or {})})
            response = connection.getresponse()
            answer = Answer(response.status, dict(response.headers), response.read())
        expect(f"{target} answers {status}, not {answer.status}: {answer.body[:400]!r}", status in (None, answer.status))
        return answer

    def signed(self, signer: Signer, target: str, sent: Json | None = None, status: int = 200) -> Json:
        body = None if sent is None else json.dumps(sent).encode()
        answer: Json = json.loads(self.ask(target, signer.for_node(target, body), body, status).body)
        return answer


def portal_command(trade: Trade, settings: str) -> list[str]:
    """For a profile without keys, and a console of one page."""
    folder = trade.home("portal")
    (folder / "pages").mkdir(exist_ok=True)
    (folder / "pages/index.html").write_text("<!doctype html>")
    (folder / "portal.toml").write_text(settings, encoding="utf-8")
    return [str(trade.program), "console", "--json", f"--profile={folder}", f"--files={folder}/pages", f"--portal={folder}/portal.toml"]


@contextlib.contextmanager
def running_portal(trade: Trade, settings: str, has_certificate: bool = True, trial_port: int = 0) -> Iterator[Portal]:
    """Without a certificate, the test plays the web server in front. Commands can reach a portal at its `trial_port`."""
    folder = trade.home("portal")
    if not (folder / "tls").exists():
        make_certificate(folder / "tls")
    front = 'tls_certificate = "tls/certificate.pem"\ntls_key = "tls/key.pem"' if has_certificate else 'web_servers = ["127.0.0.1"]'
    name = f"127.0.0.1:{trial_port}" if trial_port else NAME
    site = f'url = "http://{name}"' if trial_port else f'url = "https://{name}"\n{front}'
    command = portal_command(trade, f'{site}\nlisten = "127.0.0.1:{trial_port}"\n{settings}')
    with (folder / "log").open("ab") as log, subprocess.Popen(command, stdout=subprocess.PIPE, stderr=log) as process:
        try:
            assert process.stdout
            started = json.loads(process.stdout.readline() or "{}")
            expect(f"the portal starts: {started}", "port" in started)
            yield Portal(folder, process.pid, started["port"], has_certificate and not trial_port, name)
            process.terminate()
            expect("the portal stops in order", process.wait(60) == 0)
        finally:
            process.kill()

"""Networks whose keys are all in devices, with the commands of docs/operate/devices.md."""

import json
import re
import shlex
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from devices import SM2_SIGNER, Token
from manual import block, blocks
from network import LONG, expect, wait_for
from plan_cases import terminal
from ports import free_ports

PAGE = "operate/devices.md"
FOUNDERS = {"office": 'roles = ["informatisation-authority", "leading-group"]\nleads = ["S01"]',
            "secrecy": 'roles = ["secrecy-authority"]', "exchange": 'roles = ["exchange"]', "bank": 'roles = ["settlement-bank"]'}


class Workstation:
    """A shell in which $TOKEN and $CARD name the two devices. It remembers all that was printed."""

    def __init__(self, bin_dir: str, root: Path, shell: Any) -> None:
        self.program, self.root, self.shell, self.printed = Path(bin_dir).resolve() / "sanquan", root, shell, ""
        (root / "devices/card").mkdir(parents=True)
        self.token = Token(root / "devices")
        card = f"program:{SM2_SIGNER}?key={root}/devices/card/&pin-source={self.token.pin_file}"
        variables = {**self.token.env, "TOKEN": self.token.address(), "CARD": card, "SANQUAN_PROFILE": "mine"}
        self.exports = "".join(f"export {name}={shlex.quote(str(value))}\n" for name, value in variables.items())

    def run(self, script: str, at: str = ".", refused: str | None = None) -> str:
        (self.root / at).mkdir(exist_ok=True)
        said: str = self.shell(self.exports + "exec 2>&1\n" + script, at, refused)
        self.printed += said
        return said

    def files(self) -> dict[Path, bytes]:
        return {path: path.read_bytes() for path in self.root.rglob("*") if path.is_file() and self.root / "devices" not in path.parents}

    def refused(self, script: str, at: str, reason: str) -> str:
        """The command fails and leaves the keys as they were."""
        before = sorted(self.root.glob(f"{at}/mine/**/*.pem"))
        said = self.run(script, at, refused=reason)
        expect(f"{script} writes no key", sorted(self.root.glob(f"{at}/mine/**/*.pem")) == before)
        return said

    @contextmanager
    def serving(self, at: str, script: str) -> Iterator[None]:
        log = self.root / at / "serve.log"
        with log.open("w") as out:
            service = subprocess.Popen(["bash", "-c", f"{self.exports}exec {self.program} {script.removeprefix('sanquan ')}"],
                                       cwd=self.root / at, stdout=out, stderr=out)
        try:
            wait_for("the service answers or ends", lambda: "Serving" in log.read_text() or service.poll() is not None)
            expect(f"the service runs: {log.read_text()}", service.poll() is None)
            yield
        finally:
            service.terminate()
            service.wait(timeout=20)

    def expect_no_secret(self) -> None:
        pin = self.token.pin.encode()
        expect("no PIN is printed", pin.decode() not in self.printed)
        for path, content in self.files().items():
            expect(f"{path} holds neither a private key nor the PIN", b"PRIVATE KEY" not in content and pin not in content)
            expect(f"{path} is an address file", path.suffix != ".pem" or content.startswith((b"pkcs11:", b"program:")))


def found_in_devices(station: Workstation, suite: str, options: dict[str, str]) -> str:
    """Each founder follows the manual, with its `options` in place of the token. Returns the genesis digest."""
    peer, client = free_ports(2)
    plan = (f'name = "vault"\nkind = "demo"\nregion = "530000"\nsuite = "{suite}"\nnodes = [{{ name = "east-1", '
            f'organisation = "exchange", host = "127.0.0.1", peer_port = {peer}, client_port = {client} }}]\n'
            'parameters = { "asset.notice_periods" = 1 }\n')
    for alias, roles in FOUNDERS.items():
        plan += (f'[[organisations]]\nalias = "{alias}"\nid = "X-{alias.upper()}"\nname_zh = "机构"\nname_en = "{alias}"\n'
                 f'kind = "institution"\n{roles}\n')
    _, assemble, join, signatures, start = blocks("operate/create-a-network.md", "On several machines")[:5]
    for alias in FOUNDERS:
        (station.root / alias).mkdir(exist_ok=True)
        (station.root / alias / "plan.toml").write_text(plan)
        keys = block(PAGE, "Found a network").replace("ALIAS", alias).strip()
        if alias == "exchange" and suite == "standard":
            station.refused(f"{keys} --tls-key '{station.token.address('none')}'", alias, "DEVICE_KEY_MISSING")
        station.run(keys.replace('--device "$TOKEN"', options.get(alias, '--device "$TOKEN"')), alias)
    digest = re.findall("[0-9a-f]{64}", station.run("cp office/plan.toml .; mkdir parts; cp */mine/*.part.json parts\n" + assemble))[0]
    for alias in FOUNDERS:
        station.run("ln -s ../shared .\n" + join.replace("ALIAS", alias).replace("DIGEST", digest), alias)
    station.run("mkdir signatures; cp ../*/mine/*.signature.json signatures\n" + signatures, "bank")
    station.run(start, "exchange")
    return str(digest)


def trade_in_devices(station: Workstation, device: str, tls: str = "") -> None:
    """Two companies join with keys in `device`, and one buys a licence from the other."""
    for company in ("seller", "buyer"):
        station.run(f"sanquan join {company} --network ../shared/client.toml --device {device}", company)
    for office in ("office", "exchange"):
        station.run(f"sanquan approve ../*/*.application.json --yes --as {office}", office)
    station.run("sanquan org issue-money --to X-BUYER --money 2000.00:CNY --reference deposit --as bank", "bank")
    sell = "sanquan sell rain.csv --yes --as seller"
    station.run(f"echo 'Monday,12 mm' > rain.csv; {sell} --title Rainfall --sector S01 --price 500.00:CNY --term 90d", "seller")
    for office in ("office", "secrecy"):
        station.run(f"echo y | sanquan approve --as {office}", office)
    station.run(sell, "seller")
    station.run("echo y | sanquan approve --as exchange", "exchange")
    with station.serving("seller", block(PAGE, "Deliver from a device").replace("ALIAS", "seller").replace('"$TOKEN"', device + tls)):
        listing = json.loads(station.run("sanquan market search rainfall --json", "buyer"))["id"]
        station.run(f"sanquan buy {listing} -o bought.csv --yes --as buyer; cmp bought.csv ../seller/rain.csv", "buyer")


def device_faults(station: Workstation) -> None:
    """A wrong address, a missing token and a missing PIN are named, and change nothing."""
    for device, reason in [(f"'pkcs11:token=a?pin-value={station.token.pin}'", "pin-source"), ("pkcs11:token=a", "pin-source"),
                           ("keys/other.pem", "KEY_ADDRESS_INVALID"), ('"${TOKEN/token=/token=no}"', "DEVICE_ABSENT")]:
        station.refused(f"sanquan key new office --device {device}", "office", reason)
    station.refused('sanquan key attach office "${TOKEN/\\?/;object=none?}"', "office", "DEVICE_KEY_MISSING")
    pin_file = station.token.pin_file
    away = pin_file.rename(pin_file.with_name("away"))
    for command in ("key check office", "key show office", "waiting --as office", "org set-threshold --threshold 1 --as office"):
        said = station.run(f"sanquan {command}", "office", refused="DEVICE_LOCKED")
        expect(f"the next command is named: {said}", "sanquan key check" in said)
    away.rename(pin_file)
    station.token.unplug()
    station.run("sanquan node list", "office", refused="its TLS key is in a device")
    station.token.plug_in()
    wait_for("the node signs again", lambda: "east-1" in station.run("sanquan node list 2> /dev/null || true", "office"))
    station.run("sanquan key check office; sanquan key check mine/keys/X-OFFICE.pem", "office")


def change_device_keys(station: Workstation) -> None:
    """An organisation, a service and a node get new keys, and none falls back to a file unasked."""
    generate, attach, revoke = (text.replace("ALIAS", "secrecy") for text in blocks(PAGE, "Move an organisation's key into a device"))
    old = json.loads(station.run("sanquan key show secrecy --json", "secrecy"))["key_id"]
    address = re.findall(r"pkcs11:\S+", station.run(generate + "rm mine/keys/X-SECRECY.2.pem", "secrecy"))[0]
    said = station.run(f"KEY={shlex.quote(address)}\n{attach}{attach}", "secrecy")
    expect("attaching twice makes one file", len(list(station.root.glob("secrecy/mine/keys/*.pem"))) == 2)
    station.run(said.splitlines()[-1] + "\n" + revoke.replace("OLD", old), "secrecy")
    station.refused("sanquan serve rotate --as seller", "seller", "--device")
    station.run('sanquan serve rotate --device "$TOKEN" --as seller', "seller")
    new_key = "sanquan node new-key --kind vote --name east-1 --as exchange"
    station.refused(new_key, "exchange", "--device")
    station.run(new_key + ' --device "$TOKEN"', "exchange")


def add_and_recover_node(station: Workstation, digest: str) -> None:
    """A second node is admitted with keys in the token, is lost, and follows again with new ones."""
    peer, client = free_ports(2)
    place = f'--from shared --host 127.0.0.1 --peer-port {peer} --client-port {client} --device "$TOKEN"'
    station.run(f"sanquan network keys --dir mine --organisation X-OFFICE --node office-1 {place}", "office")
    admitted = station.run("sanquan node admit --part mine/office-1.part.json --reason r --as office", "office")
    proposal = re.findall(r"GP-[\w-]+", admitted)[0]
    station.run(f"sanquan govern vote --proposal {proposal} --approve --as office\n"
             f"sanquan network join --dir mine --from shared --organisation X-OFFICE --digest {digest}\n"
             "rm -r mine/nodes/office-1\n"
             f"sanquan node recover --name office-1 {place} --as office; sanquan network start --dir mine", "office")
    wait_for("the recovered node follows",
             lambda: int(json.loads(station.run("sanquan --json --node office-1 status || true", "office"))["nodes"][0]["height"]) > 0)


def founded_in_devices(bin_dir: str) -> None:
    """A network is founded with no signing key in a file, trades, and changes its keys."""
    with terminal(bin_dir) as (root, shell):
        station = Workstation(bin_dir, root, shell)
        digest = found_in_devices(station, "standard", {"bank": '--device "$CARD" --algorithm sm2',
                                                     "secrecy": '--device "$TOKEN" --algorithm ecdsa-p256'})
        trade_in_devices(station, '"$TOKEN"')
        device_faults(station)
        change_device_keys(station)
        add_and_recover_node(station, digest)
        station.expect_no_secret()
    if LONG:
        with terminal(bin_dir) as (root, shell):
            station = Workstation(bin_dir, root, shell)
            found_in_devices(station, "sm", dict.fromkeys(FOUNDERS, '--device "$CARD" --tls-device "$TOKEN"'))
            trade_in_devices(station, '"$CARD"', ' --tls-device "$TOKEN"')
            station.expect_no_secret()


CASES = [founded_in_devices]

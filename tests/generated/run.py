#!/usr/bin/env python3
"""Goal: the usual generators make working clients from docs/openapi.yaml. Method: generate, build, and trade on a real network.

Usage: tests/generated/run.py BIN_DIR java|python|typescript
"""

import hashlib
import json
import pathlib
import shutil
import subprocess
import sys
import tempfile
import tomllib

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent / "e2e"))

from guarantees.play import BANK, DAY, EX, IA, Play, cny, later  # noqa: E402
from guide import run_commands  # noqa: E402
from java_job import README, play_night  # noqa: E402
from manual import blocks  # noqa: E402
from network import Network, expect, wait_for  # noqa: E402
from web_proxy_cases import WebProxy  # noqa: E402

ROOT = HERE.parent.parent
DOCUMENT = ROOT / "docs/openapi.yaml"
BUYER = "X-BUS"
TYPESCRIPT = """
import type {components, operations} from './api';
type Operation = components['schemas']['Operation'];
declare const page: operations['listOrders']['responses'][200]['content']['application/json'];
export const id: string = page.orders[0].id;
export const good: Operation = {place_order: {listing: id, price: {currency: 'CNY', amount: '1'}}};
// @ts-expect-error An amount is a string.
export const bad: Operation = {place_order: {price: {amount: 1}}};
// @ts-expect-error An order has no such status.
export const listed = page.orders[0].status === 'LISTED';
"""


def run(folder, *command, code=0):
    done = subprocess.run(command, cwd=folder, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=1200, check=False)
    expect(f"{command} exits with {code}, not {done.returncode}:\n{done.stdout[-4000:]}", done.returncode == code)
    return done.stdout


def open_market(play, registration):
    """Admits the buyer with this key and 30,000 fen, and returns a listing for 10,000."""
    play.network.start()
    play.do(IA, "register_organisation", id=BUYER, name={"en": BUYER}, kind="ENTERPRISE", region="530000", keys=[registration], threshold=1)
    play.do(EX, "grant_role", organisation=BUYER, role="EXCHANGE_MEMBER")
    play.do(BANK, "issue_money", to=BUYER, money=cny(30_000), reference="deposit")
    owner, operator = play.member("owner"), play.member("operator")
    asset = play.asset(owner)
    return play.listing(owner, asset, operator, play.operate(owner, asset, operator))


def trade_in_java(network, jar):
    def example(*words, code=0):
        return run(network.directory, "java", "-jar", jar, *words, code=code)

    play, member = Play(network), (network.directory, BUYER, "key.pem")
    original = (network.root / "client.toml").read_text()
    settings, profile = tomllib.loads(original), network.directory / "client.toml"
    node = settings["nodes"][0]
    impostor = f'[[nodes]]\naddress = "{node["address"]}"\ntls_pin = "{"0" * 64}"\n'
    profile.write_text(original.replace(node["tls_pin"], "0" * 64))
    registration = json.loads(example("key", *member).splitlines()[0])
    order = ("order", *member, open_market(play, registration), "10000", "CNY", "research", "purchase-1")
    expect("a wrong pin is refused", "does not match tls_pin" in example(*order, code=2))

    profile.write_text(original.replace("[[nodes]]", impostor + "[[nodes]]", 1))
    expect("the order goes through the second node", "FUNDED" in example(*order))
    expect("a repeated reference is refused", "REFERENCE" in example(*order, code=1))
    expect("the buyer paid once", play.balance(BUYER) == 20_000)
    wait_for("the journal shows the order", lambda: "purchase-1" in example("journal", *member))
    with WebProxy() as proxy:
        port = int(node["address"].rpartition(":")[2])
        proxy.ports[port] = port
        with proxy.named_in("SANQUAN_PROXY", "li:wrong@"):
            expect("a refusing proxy is named", "web proxy in SANQUAN_PROXY" in example("journal", *member, code=2))
        with proxy.named_in("SANQUAN_PROXY"):
            expect("a signed read passes the proxy", "purchase-1" in example("journal", *member))
            profile.write_text(original.replace(node["tls_pin"], "0" * 64))
            expect("the pin holds in the tunnel", "does not match tls_pin" in example("journal", *member, code=2))
        proxy.shutdown()

    (voucher,) = network.directory.glob("*.voucher")
    network.cli("verify", str(voucher))
    example("verify", settings["chain_id"], voucher)
    expect("the voucher is bound to its network", "another network" in example("verify", "0" * 64, voucher, code=1))


def follow_readme(bin_dir: pathlib.Path, jar: pathlib.Path) -> None:
    typed = blocks(README, "Buy, publish and download") + blocks(README, "Sign without the program")
    finish = '$example buy job lake-ferry "$(basename O-*.voucher .voucher)" ordered.csv 300.00:CNY\ncmp rain.csv ordered.csv\n'
    run_commands(bin_dir, README, "".join([f"example='java -jar {jar}'\n", *typed, "cmp rain.csv rain/000002.3-*\n", finish]))


def java(bin_dir, folder):
    shutil.copytree(ROOT / "client/java", folder, dirs_exist_ok=True, ignore=shutil.ignore_patterns("target"))
    run(folder, "mvn", "-B", "-q", "package", f"-Dsanquan.root={ROOT}")
    jar = folder / "target/sanquan-example.jar"
    for hashes in ("sha256", "sm3"):
        with Network(bin_dir, validators=1, kind="demo", hashes=hashes) as network:
            trade_in_java(network, jar)
    for suite in ("standard", "sm"):
        play_night(bin_dir, jar, suite)
    follow_readme(bin_dir, jar)
    print(run(folder, sys.executable, "-B", ROOT / "tests/clients/agreement.py", bin_dir, "--java", jar))


def make_key(folder, chain):
    """Writes key.pem and cert.pem, and returns the key's id and registration."""
    def openssl(words):
        return subprocess.run(["openssl", *words.split()], cwd=folder, check=True, capture_output=True).stdout

    openssl("req -x509 -newkey ed25519 -nodes -subj /CN=buyer -keyout key.pem -out cert.pem")
    key = openssl("pkey -in key.pem -pubout -outform DER")[-32:]
    (folder / "message").write_bytes(b"sanquan/key-possession/v1\0" + bytes.fromhex(chain) + BUYER.encode() + b"\0\1" + key)
    possession = openssl("pkeyutl -sign -rawin -inkey key.pem -in message")
    return hashlib.sha256(b"\1" + key).hexdigest()[:32], {"key": {"algorithm": "ED25519", "key": key.hex()}, "possession": possession.hex()}


def trade_in_python(bin_dir, folder):
    with Network(bin_dir, validators=1, kind="demo") as network:
        play, settings = Play(network), tomllib.loads((network.root / "client.toml").read_text())
        key_id, registration = make_key(folder, settings["chain_id"])
        terms = {"listing": open_market(play, registration), "purpose": "research",
                 "delivery_deadline_ms": later(DAY), "acceptance_deadline_ms": later(2 * DAY)}
        url = f"https://{settings['nodes'][0]['address']}"
        run(folder, "venv/bin/python", HERE / "use_python.py", url, BUYER, key_id, json.dumps(terms))
        expect("the buyer paid for both orders", play.balance(BUYER) == 10_000)


def python(bin_dir, folder):
    run(folder, "mvn", "-B", "-q", "dependency:copy", "-Dartifact=org.openapitools:openapi-generator-cli:7.23.0", "-DoutputDirectory=.")
    run(folder, "java", "-jar", *folder.glob("*.jar"), "generate", "-i", DOCUMENT, "-g", "python", "-o", "first")
    run(folder, sys.executable, "-m", "venv", "venv")
    run(folder, "venv/bin/pip", "install", "--no-compile", "openapi-python-client==0.29.1")
    # A warning means that the generator left out a schema or an answer.
    run(folder, "env", f"PATH={folder}/venv/bin", "openapi-python-client", "generate", "--path", DOCUMENT, "--output-path", "second",
        "--config", HERE / "python-client.yaml", "--fail-on-warning")
    run(folder, "venv/bin/pip", "install", "--no-compile", "./first", "./second")
    trade_in_python(bin_dir, folder)


def typescript(_bin_dir, folder):
    run(folder, "npm", "install", "--prefix", ".", "--no-audit", "openapi-typescript@7.13.0", "typescript@5.8.3")
    run(folder, "node_modules/.bin/openapi-typescript", DOCUMENT, "-o", "api.ts")
    (folder / "use.ts").write_text(TYPESCRIPT)
    run(folder, "node_modules/.bin/tsc", "--strict", "--noEmit", "--lib", "es2022", "use.ts")


if __name__ == "__main__":
    cases = {case.__name__: case for case in (java, python, typescript)}
    if len(sys.argv) != 3 or sys.argv[2] not in cases:
        sys.exit(__doc__)
    print(f"Generating and testing the {sys.argv[2]} client", flush=True)
    with tempfile.TemporaryDirectory(prefix="sanquan-generated-") as temporary:
        cases[sys.argv[2]](pathlib.Path(sys.argv[1]).resolve(), pathlib.Path(temporary))

"""Networks that use SM2 and SM3 throughout. The `openssl` command is the judge of every digest."""

import json
import pathlib
import re
import subprocess
from contextlib import closing
from http.client import HTTPSConnection
from unittest import mock

import backup_cases
import bench_cases
import catalogue_import_cases
import import_cases
import key_cases
import plan_cases
from call_fixture import WeatherService, sell_api
from manual import block
from network import LONG, TLS, Network, expect
from ports import free_ports
from trade_fixture import BUYER, PRICE, SELLER, Json, Trade

RAIN = b"day,millimetres\n" + b"".join(b"%d,%d\n" % (day, day * 7 % 31) for day in range(4_000))
HEAD = RAIN[:100]


def digest(algorithm: str, content: bytes) -> str:
    return subprocess.check_output(["openssl", "dgst", f"-{algorithm}", "-r"], input=content).decode()[:64]


def write_sm_plan(bin_dir: str, folder: pathlib.Path) -> pathlib.Path:
    """The printed plan with its one choice changed. Choices that contradict it are refused."""
    program, file = pathlib.Path(bin_dir) / "sanquan", folder / "plan.toml"
    text = subprocess.check_output([program, "network", "plan", "--validators", "1"], text=True)
    text = text.replace('suite = "standard"', 'suite = "sm"').replace('kind = "production"', 'kind = "demo"')
    for line, remedy in (('rules = 3\nhash = "sha256"', "hashes with SM3"), ("rules = 2", "needs version 3")):
        file.write_text(re.sub(r"(?m)^rules = \d+", line, text))
        done = subprocess.run([program, "network", "plan", "--check", file], capture_output=True, text=True, check=False)
        expect(f"{line} is refused: {done.stderr}", done.returncode != 0 and remedy in done.stdout + done.stderr)
    file.write_text(text)
    return file


def has_only_sm2(trade: Trade) -> None:
    node = trade.network.validators[0]
    genesis = node.get("/v1/genesis")["genesis"]
    keys = [key for one in genesis["organisations"] for key in one["keys"]] + [one["vote_key"] for one in genesis["validators"]]
    expect(f"every key is SM2: {keys}", {key["algorithm"] for key in keys} == set(genesis["key_algorithms"]) == {"SM2"})
    expect("the node names its suite", (node.status()["suite"], node.status()["hash"]) == ("sm", "sm3"))
    for words in (("key", "wallet"), ("key", "new", "X-OTHER", "--algorithm", "ed25519")):
        said = trade.network.cli("--json", *words, check=False).stdout
        expect(f"{words} is refused: {said}", "NOT_IN_SUITE" in said)
    proposal = trade.run("leading-group-1", "govern", "propose", "--reference", "back", "--reason", "test", "--voting-ends", "+10m",
                         "--parameter", "suite.sm", "--value", "0", "--at-height", "100000", code=3)
    expect(f"no proposal changes the suite: {proposal}", "PARAMETER_UNKNOWN" in proposal.stdout + proposal.stderr)


def refuses_sealing(trade: Trade, sale: Json) -> None:
    for party, words in ((SELLER, ("sell", "rain.csv")), (BUYER, ("buy", sale["listing"], "-o", "sealed.csv"))):
        expect("the refusal gives its reason", "AES" in trade.refused("NOT_IN_SUITE", party, *words, "--sealed"))
    ordered = trade.run(BUYER, "trade", "order", "--listing", sale["listing"], "--reference", "sealed", "--purpose", "research",
                        "--price", "500.00:CNY", "--deliver-by", "+1d", "--accept-by", "+2d",
                        "--sealed-content", digest("sm3", RAIN), code=3)
    expect(f"the ledger refuses it too: {ordered}", "NOT_IN_SUITE" in ordered.stdout + ordered.stderr)


def buy_and_prove(trade: Trade, sale: Json) -> None:
    bought = trade.answer(BUYER, "buy", sale["listing"], "-o", "rain.csv")
    home = trade.home(BUYER)
    expect("the file came and was paid", (home / "rain.csv").read_bytes() == RAIN and trade.balance(SELLER) == PRICE)
    expect("the order names the file by SM3", trade.order(bought["order"])["delivered"] == digest("sm3", RAIN))
    chain = trade.network.validators[0].status()["chain_id"]
    proven = trade.network.cli("--json", "--profile", "nowhere", "verify", str(home / "rain.csv.voucher"), "--genesis-digest", chain,
                               profile=False)
    expect(f"the voucher proves it offline: {proven.stdout}", json.loads(proven.stdout)["trade"]["id"] == bought["order"])


def sm_trade(bin_dir: str) -> None:
    """A network from a plan sells a file and paid calls, with SM2 keys and SM3 digests alone."""
    with plan_cases.terminal(bin_dir) as (root, _), Trade(bin_dir, plan=write_sm_plan(bin_dir, root)) as trade:
        has_only_sm2(trade)
        (trade.home(SELLER) / "rain.csv").write_bytes(RAIN)
        (trade.home(SELLER) / "head.csv").write_bytes(HEAD)
        sale = trade.sell("rain.csv", "--title", "Daily rainfall", "--access", "public", "--sample", "head.csv")
        shown = json.dumps(trade.answer(SELLER, "asset", "show", sale["asset"]))
        expect(f"the fingerprint is SM3: {shown}", digest("sm3", RAIN) in shown)
        kept = list((trade.home("sector-authority") / "evidence").iterdir())
        expect(f"evidence is kept under its SM3: {kept}", kept and all(one.stem == digest("sm3", one.read_bytes()) for one in kept))
        with WeatherService() as weather:
            calls = sell_api(trade, weather, "--call-price", "0.01:CNY")
            service = trade.serve("--claim-every", "200ms")
            refuses_sealing(trade, sale)
            buy_and_prove(trade, sale)
            trade.run(BUYER, "call", calls["listing"], "rain", "--limit", "1.00:CNY")
            trade.run(BUYER, "meters", "close")
            expect("the call was paid", trade.balance(SELLER) == PRICE + 1)
        consents = json.dumps(trade.answer(SELLER, "get", f"/v1/statements?subject=asset/{sale['asset']}&form=sample-consent"))
        with closing(HTTPSConnection(service.address, context=TLS, timeout=30)) as connection:
            connection.request("GET", f"/v1/samples/{sale['asset']}")
            expect("the sample is named by SM3", connection.getresponse().read() == HEAD and digest("sm3", HEAD) in consents)
        for words, profile in (((), True), (("--suite", "sm"), False)):
            made = json.loads(trade.network.cli("--json", "commitment", "make", "--text", "staff 7", *words, profile=profile).stdout)
            expect("a commitment is SM3", made["commitment"] == digest("sm3", bytes.fromhex(made["salt"]) + b"staff 7"))
        node = trade.network.validators[0]
        node.stop()
        code, said = node.verify_data()
        expect(f"the ledger replays: {said}", code == 0)
    keeps_sha256(bin_dir)


def keeps_sha256(bin_dir: str) -> None:
    """A network that only hashes its blocks with SM3 keeps its fingerprints."""
    with Network(bin_dir, validators=1, hashes="sm3") as network:
        file = network.directory / "rain.csv"
        file.write_bytes(RAIN)
        made = json.loads(network.cli("--json", "commitment", "make", "--file", str(file)).stdout)
        expect("its digests are SHA-256", made["commitment"] == digest("sha256", bytes.fromhex(made["salt"]) + RAIN))


def sm_founding(bin_dir: str) -> None:
    """Five organisations found a network of the SM suite, each in a folder of its own."""
    ports = iter(free_ports(10))
    text = re.sub(r"[\w-]+\.example\.org", "127.0.0.1", block("reference/plan.md", "Example", "toml"))
    text = re.sub(r"_port = \d+", lambda _: f"_port = {next(ports)}", text)
    with plan_cases.terminal(bin_dir) as (root, run):
        plan_cases.found(root, run, f'suite = "sm"\n{text}')
        run("sanquan --profile mine org issue-money --to east --money 1.00:CNY --reference first --as bank", "bank")
        expect("the profile names the suite", 'suite = "sm"' in (root / "bank/mine/client.toml").read_text())


def sm_features(bin_dir: str) -> None:
    """The cases of other features pass on the SM suite as they are."""
    cases = [bench_cases.bench]
    if LONG:
        cases += [sm_founding, import_cases.import_trades, catalogue_import_cases.import_catalogue, backup_cases.backup_restore,
                  backup_cases.snapshot_after_epochs, key_cases.node_keys_rotate, key_cases.machine_lost]
    with mock.patch.object(Network, "suite", "sm"):
        for case in cases:
            case(bin_dir)


CASES = [sm_trade, sm_features]

"""Keys that members keep, rotate and lose, with the commands of docs/operate."""

import contextlib
import json
import re
import shutil
import tomllib

from manual import blocks
from network import expect, wait_for
from plan_cases import terminal
from ports import free_ports

PAGE = "operate/keys.md"
NEW_NODE = "operate/add-a-node.md"
VALIDATORS = ["sector-authority", "platform-company", "data-exchange", "informatisation-authority"]


@contextlib.contextmanager
def running_network(bin_dir):
    """A network in mine/, and a second machine in other/ that has only the public files."""
    with terminal(bin_dir) as (root, shell):
        digest = json.loads(shell("sanquan --json network create --kind demo --dir mine"))["chain_id"]
        shutil.copytree(root / "mine", root / "other/shared", ignore=shutil.ignore_patterns("*.pem", "passphrase", "data"))
        shell("sanquan network start --dir mine")

        def run(script, at=".", refused=None):
            return shell("export SANQUAN_PROFILE=mine\n" + script.replace("DIGEST", digest), at, refused)

        yield root, run


def pins(folder):
    return {node["name"]: node["tls_pin"] for node in tomllib.loads((folder / "client.toml").read_text())["nodes"]}


def approve(run, proposing):
    proposal = re.search(r"GP-[\w-]+", run(proposing))[0]
    _, _, vote = blocks(NEW_NODE, "Start a new epoch")
    for member in ("leading-group-1", "leading-group-2"):
        run(vote.replace("PROPOSAL", proposal).replace("MEMBER", member))


def exchange_status(run):
    return json.loads(run("sanquan --json --node data-exchange status || true"))["nodes"][0]


def start_epoch(root, run):
    ready, propose, _ = blocks(NEW_NODE, "Start a new epoch")
    for name in VALIDATORS:
        run(ready.replace("NODE", name).replace("ORGANISATION", name))
    approve(run, propose)
    for name in VALIDATORS:
        [log] = root.glob(f"**/mine/nodes/{name}/node.log")
        wait_for(f"{name} enters the next epoch", lambda log=log: "epoch_entered epoch=1" in log.read_text())


def expect_exchange_votes(run):
    """With another validator down, a transaction needs its vote."""
    run("sanquan network stop --dir mine --only platform-company")
    run("sanquan org register --id X-LAST --name-en Last --kind ENTERPRISE --region 530000 --source test --as informatisation-authority")


def member_keeps_its_key(bin_dir):
    """The authority registers and claims by the public part, and never gets the private key."""
    create, register = blocks(NEW_NODE, "Register a member")
    with running_network(bin_dir) as (root, run):
        run(register.replace("--key-file key.json", "--keys-of X-WEATHER"), refused="--key-file")
        run(create, "other")
        good = (root / "other/key.json").read_text()
        entry = json.loads(good)
        for text, reason in [("", "not a public key file"),
                             ((root / "other/mine/keys/X-WEATHER.pem").read_text(), "private key"),
                             (good.replace("X-WEATHER", "X-OTHER"), "X-OTHER"),
                             (good.replace(entry["key_id"], "0" * 32), "altered"),
                             (good.replace(entry["registration"]["possession"], "0" * 128), "altered")]:
            (root / "key.json").write_text(text)
            run(register, refused=reason)
        (root / "key.json").write_text(json.dumps(entry, indent=2))
        run(register)
        run(register.replace("X-WEATHER", "X-LAB").replace("--key-file key.json --threshold 1", "--source test"))
        run("sanquan key new X-LAB X-LAB --json > ../two.json", "other")
        run(f"sanquan org claim --id X-LAB --key-file two.json --threshold 2 --evidence {'1' * 64} --as informatisation-authority")
        run("sanquan org set-threshold --threshold 1 --as X-LAB", "other")
        run("sanquan key wallet")
        said = run(register.replace("--key-file key.json", "--keys-of X-KEPT").replace("X-WEATHER", "X-KEPT").strip() + " 2>&1")
        expect(f"a wallet's key is named as such: {said}", "your wallet" in said)
        said = run("sanquan submit --example restart_ledger")
        order = json.loads(said)
        order["operations"][0]["restart_ledger"]["validators"] = [{"node": name} for name in VALIDATORS]
        (root / "restart.json").write_text(json.dumps(order))
        for command in ("sign restart.json --out restart.tx", "cosign restart.tx"):
            said = run("sanquan " + command)
            expect(f"a halted ledger takes no submit: {said}", "--restart-order restart.tx" in said and "sanquan submit" not in said)


def node_keys_rotate(bin_dir):
    """Both keys of a node change, and profiles follow the register only on the word of enough validators."""
    rotate, revoke = blocks(PAGE, "Replace a TLS key")
    new_vote_key, switch = blocks(PAGE, "Replace a vote key")
    with running_network(bin_dir) as (root, run):
        before = pins(root / "mine")
        old = before["data-exchange"]
        expect("start names the remedy", "network refresh" in run(rotate))
        expect("no taken port", "in use" not in run("sanquan doctor", refused="network refresh"))
        run("sanquan network refresh --dry-run")
        expect("a dry run writes nothing", pins(root / "mine") == before)
        expect("the revoked key is named", f"revoked TLS key: {old}" in run(revoke.replace("OLD", old)))
        expect("one pin is new", [name for name, pin in pins(root / "mine").items() if pin != before[name]] == ["data-exchange"])
        run(new_vote_key)
        start_epoch(root, run)
        run(switch)
        profile = root / "other/shared/client.toml"
        stale = profile.read_text()
        audit = tomllib.loads(stale)["nodes"][-1]
        profile.write_text(re.sub(r'\[\[nodes]]\nname = "regulator-audit".*?\n\n', "", stale, flags=re.DOTALL))
        run("sanquan network refresh --dir other/shared --address nonsense", refused="NODE=HOST:PORT")
        run(f"sanquan network refresh --dir other/shared --address regulator-audit={audit['address']}")
        expect("the node is added, with the ledger's pins", pins(profile.parent) == pins(root / "mine"))
        approve(run, "sanquan govern propose --reference r --reason gone --voting-ends +30m --remove-node regulator-audit "
                "--remove-reason gone --as leading-group-1")
        wait_for("a removed node goes", lambda: "regulator-audit: removed" in run("sanquan network refresh || true"))
        expect_exchange_votes(run)
        run("sanquan network stop --dir mine --only sector-authority data-exchange")
        profile.write_text(stale)
        run("sanquan network refresh --dir other/shared", refused="fewer than 2")
        expect("one validator's word changes nothing", profile.read_text() == stale)
        config = "mine/nodes/data-exchange/node.toml"
        run(f"sed -i s/tls-2/tls/ {config}; sanquan network start --dir mine --only data-exchange", refused="NODE_NOT_LISTED")
        run("rm -r mine/nodes/data-exchange/data; sanquan doctor", refused="init --after-loss")
        run(f"sed -i s/^role/rolle/ {config}; sanquan-node --config {config}", refused="unknown key rolle; did you mean role?")


def machine_lost(bin_dir):
    """A validator is lost with its keys in the middle of a rotation, and votes again from another folder and port."""
    with running_network(bin_dir) as (root, run):
        ports = dict(zip(("20000", "20001"), map(str, free_ports(2)), strict=True))
        restore, recover, refresh = (re.sub("2000[01]", lambda port: ports[port[0]], block).replace("new.example.org", "127.0.0.1")
                                     for block in blocks("operate/replace-a-machine.md"))
        run("sanquan node new-key --name data-exchange --as data-exchange")
        run(recover, refused="exists")
        run("sanquan network stop --dir mine --only data-exchange; rm -r mine/nodes/data-exchange\n"
            "mkdir -p other/safe/keys; cp -a mine/keys/{passphrase,X-DATA-EXCHANGE.pem} other/safe/keys\n"
            "cp mine/client.toml other/safe")
        run(restore, "other")
        run("sanquan node new-key --name data-exchange --as data-exchange", "other", refused="node recover")
        run(recover.replace("--name data-exchange", "--name platform-company"), "other", refused="NOT_NODE_OWNER")
        run(recover.replace("shared", "nowhere"), "other", refused="nowhere")
        run(recover, "other")

        def sightings():
            nodes = json.loads(run("sanquan --node platform-company get /v1/status"))["health"]["nodes"]
            return [node for node in nodes if node["name"] == "data-exchange" and node["connected"]]

        wait_for("it connects", sightings)  # A node lists a connection a moment before it judges it.
        expect("the others do not count on its vote", not wait_for("it stays connected", sightings)[0]["votes"])
        run(refresh)
        listed = json.loads(run("sanquan node list --json"))
        keys = next(node["tls_pins"] for node in listed["nodes"] if node["name"] == "data-exchange")
        expect("only the new key is listed", keys == [pins(root / "other/mine")["data-exchange"]])
        wait_for("it catches up", lambda: int(exchange_status(run)["height"]) >= int(listed["height"]))
        start_epoch(root, run)
        expect_exchange_votes(run)


CASES = [member_keeps_its_key, node_keys_rotate, machine_lost]

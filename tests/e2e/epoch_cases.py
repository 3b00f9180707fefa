"""Who validates changes while the network runs: everything through the command line, as the organisations would do it."""

import json
import pathlib
import shutil
import subprocess

from network import Node, Network, expect, heights_of, on_ledger, wait_for
from ports import free_ports

NAME, OWNER = "bank-node", "X-SETTLEMENT-BANK"


def operate(network, *command):
    """The result of one operation, which must be accepted."""
    answer = json.loads(network.cli("--json", *command, "--wait", "final", check=False).stdout)
    results = answer.get("receipt", {}).get("results", [])
    expect(f"{' '.join(command)}: {answer}", len(results) == 1 and results[0]["code"] == "OK")
    return results[0]


def decide(network, proposal):
    """Two of the three members of the leading group vote for it."""
    for member in ("leading-group-1", "leading-group-2"):
        operate(network, "govern", "vote", "--proposal", proposal["subject"], "--approve", "--as", member)


def new_node(network):
    """A node that genesis does not list: its keys, its admission, its configuration."""
    folder = network.directory / "new"
    (folder / "keys").mkdir(parents=True)
    for held in (f"{OWNER}.pem", "passphrase"):
        shutil.copy2(network.root / "keys" / held, folder / "keys" / held)
    peer_port, client_port = map(str, free_ports(2))
    network.cli("network", "keys", "--dir", str(folder), "--organisation", OWNER, "--node", NAME, "--from", str(network.root),
                "--host", "127.0.0.1", "--peer-port", peer_port, "--client-port", client_port)
    [part] = folder.glob("*.part.json")
    decide(network, operate(network, "node", "admit", "--part", str(part), "--reason", "a fifth operator",
                            "--voting-ends", "+10m", "--as", "leading-group-1"))
    digest = network.validators[0].status()["chain_id"]
    network.cli("network", "join", "--dir", str(folder), "--from", str(network.root), "--organisation", OWNER, "--digest", digest)
    return Node(pathlib.Path(network.bin_dir) / "sanquan-node", folder / "nodes" / NAME)


def report_ready(network, node, owner):
    status = node.status()
    operate(network, "node", "ready", "--name", node.name, "--height", status["height"], "--state-root", status["state_root"],
            "--as", owner)


def validators_change(bin_dir):
    """A new node follows, takes a validator's place under load, and the network bears a fault as before."""
    with Network(bin_dir, validators=4, kind="demo") as network:
        network.start()
        final = network.submit(5)
        node = new_node(network)
        network.nodes.append(node)
        network.start([node])
        network.agreed(max(heights_of(final)))

        leaving, *staying = network.validators
        validators = [*staying, node]
        for one, owner in [*((one, one.config["name"]) for one in staying), (node, OWNER)]:
            report_ready(network, one, owner)
        load = network.load(400, connections=4)
        decide(network, operate(network, "govern", "propose", "--reference", "epoch-1", "--reason", "a node goes, another comes",
                                "--voting-ends", "+10m", "--validators", *(one.name for one in validators),
                                "--as", "leading-group-1"))
        wait_for("the next epoch begins", lambda: all(one.metric("sanquan_epoch") == 1 for one in network.nodes))
        answers = load.finish()
        expect(f"the load saw no gap: {answers[-3:]}", len(heights_of(answers)) == 400)
        final += answers

        leaving.stop()
        staying[0].kill()
        final += network.submit(5, node=staying[1])
        network.start([staying[0]])
        network.agreed(max(heights_of(final)))
        on_ledger(network, final[-5:])

        voucher = str(network.directory / "later.voucher")
        network.cli("prove", "receipt", final[-1]["id"], "--as", "data-exchange", "-o", voucher)
        for one in (*validators, *network.audits):
            one.stop()
            code, output = one.verify_data()
            expect(f"verify-data of {one.name}: {output}", code == 0)
        network.cli("verify", voucher)


def lost_logs(bin_dir):
    """Two of four validators lose disks and keys at once: the leading group restarts the ledger, and nothing final is lost."""
    with Network(bin_dir, validators=4, kind="demo") as network:
        network.start()
        load = network.load(80, timeout_ms=1_000)
        wait_for("some are final", lambda: network.height() > 2)
        for node in network.nodes:
            node.kill()
        told = [answer for answer in load.finish() if answer.get("accepted")]
        lost, kept = network.validators[:2], network.validators[2:]
        keys = []
        for node in lost:
            shutil.rmtree(node.data)
            for kind in ("vote", "tls"):
                made = network.cli("--json", "node", "new-key", "--kind", kind, "--print", "--name", node.name, "--as", node.name)
                file = network.directory / f"{node.name}.{kind}.json"
                file.write_text(made.stdout)
                keys += [f"--{kind}-key", f"{node.name}={file}"]
            node.edit('vote_key = "vote.pem"', 'vote_key = "vote-2.pem"')
            # Of [keys] alone: the client port keeps its pin.
            node.edit('tls_key = "tls.pem"\ntls_certificate = "tls.crt"', 'tls_key = "tls-2.pem"\ntls_certificate = "tls-2.crt"')
            subprocess.run([node.program, "init", "--config", node.config_file, "--joining"], check=True, capture_output=True)
        points = [subprocess.run([node.program, "restart", "--config", node.config_file, *keys], check=True, text=True,
                                 capture_output=True) for node in kept]
        highest = max(points, key=lambda point: int(point.stderr.split(" view ")[1].split(",")[0]))
        document, order = network.directory / "restart.json", network.directory / "restart.tx"
        document.write_text(highest.stdout)
        network.cli("sign", str(document), "--as", "leading-group-1", "--also", "leading-group-2", "--out", str(order))
        for node in network.validators:
            node.start(flags=["--restart-order", str(order)])
        for node in network.audits:
            node.start()
        for node in network.nodes:
            network.answers(node)
        after = network.submit(20)
        on_ledger(network, told + after)
        network.agreed(max(heights_of(after)))
        voucher = network.directory / "after.voucher"
        network.cli("prove", "receipt", after[0]["id"], "-o", str(voucher), "--as", "settlement-bank")
        verified = json.loads(network.cli("--json", "verify", str(voucher)).stdout)
        expect(f"the verifier says that the ledger was restarted: {verified}", verified["assumptions"]["restarts"] == 1)


def init_asks_peers(bin_dir):
    """Plain init gives a founder an empty vote log only while no peer has a block."""
    with Network(bin_dir, validators=4) as network:
        lost, witness, *others = network.validators

        def init(*flags):
            shutil.rmtree(lost.data, ignore_errors=True)
            return subprocess.run([lost.program, "init", "--config", lost.config_file, *flags], check=False, text=True,
                                  capture_output=True, timeout=60)

        network.start([witness])
        done = init()
        expect(f"before the first block: {done.stderr}", done.returncode == 0)
        network.start(others)
        network.submit(1, node=witness)
        for node in others:
            node.stop()
        done = init()
        expect(f"one peer proves a block: {done.stderr}", done.returncode != 0 and "--after-loss" in done.stderr)
        expect("the refusal leaves no directory", not lost.data.exists())
        for flag in ("--after-loss", "--first-start"):
            expect(f"init {flag}", init(flag).returncode == 0)


CASES = [validators_change, lost_logs, init_asks_peers]

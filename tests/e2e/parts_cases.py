"""A network whose organisations each have a machine of their own: here a folder, as docs/operate/create-a-network.md tells it."""

import json
import pathlib
import shutil
import subprocess
import tempfile

from network import Failure, expect, wait_for
from ports import free_ports

NODES = {"X-SECTOR-AUTHORITY": "sector-authority", "X-PLATFORM-COMPANY": "platform-company",
         "X-DATA-EXCHANGE": "data-exchange", "X-INFORMATISATION-AUTHORITY": "informatisation-authority",
         "X-REGULATOR": "regulator-audit"}
SIGNERS = ("X-SETTLEMENT-BANK", "X-SECRECY-AUTHORITY", "X-CYBER-SECURITY-AUTHORITY", "X-LEADING-GROUP-1",
           "X-LEADING-GROUP-2", "X-LEADING-GROUP-3")


class Machines:
    """A folder for each organisation, in which alone its keys are."""

    def __init__(self, bin_dir):
        self.program = pathlib.Path(bin_dir) / "sanquan"
        self.directory = pathlib.Path(tempfile.mkdtemp(prefix="sanquan-e2e-"))

    def folder(self, organisation):
        return self.directory / organisation

    def cli(self, *arguments, of=None, code=0):
        """What `sanquan` says on the machine of an organisation, as JSON."""
        profile = ["--profile", str(self.folder(of))] if of else []
        command = [str(self.program), "--json", *profile, *map(str, arguments)]
        done = subprocess.run(command, text=True, capture_output=True, check=False, timeout=120)
        if done.returncode != code:
            raise Failure(f"{' '.join(command)}: exit {done.returncode}, not {code}\n{done.stdout}{done.stderr}")
        return json.loads(done.stdout)

    def assemble(self, host):
        """Keys, parts, genesis; every organisation joins. The genesis digest."""
        ports = iter(free_ports(2 * len(NODES)))
        parts = []
        for organisation in (*NODES, *SIGNERS):
            node = ("--node", NODES[organisation], "--host", host, "--peer-port", next(ports), "--client-port",
                    next(ports)) if organisation in NODES else ()
            parts.append(self.cli("network", "keys", "--dir", self.folder(organisation), "--organisation", organisation,
                                  *node)["part"])
        shared = self.directory / "shared"
        digest = self.cli("network", "assemble", "--dir", shared, "--kind", "demo", *parts)["chain_id"]
        signatures = [self.cli("network", "join", "--dir", self.folder(organisation), "--from", shared, "--organisation",
                               organisation, "--digest", digest)["signature"] for organisation in (*NODES, *SIGNERS)]
        signed = self.cli("network", "signatures", "--dir", self.folder("X-REGULATOR"), *signatures)
        expect(f"all have signed one genesis: {signed}", signed["complete"])
        return digest

    def __enter__(self):
        return self

    def __exit__(self, kind, error, trace):
        for organisation in NODES:
            folder = self.folder(organisation)
            subprocess.run([str(self.program), "network", "stop", "--dir", str(folder)], check=False, capture_output=True)
            if kind is not None:
                for log in folder.glob("nodes/*/node.log"):
                    print(f"--- {log}\n{log.read_text(errors='replace')[-2000:]}")
        shutil.rmtree(self.directory, ignore_errors=True)


def redeem(machines):
    """Money that the bank takes back from the exchange: both must sign, and each has its own key alone."""
    money = ("--money", "5:CNY", "--as", "settlement-bank")
    issued = machines.cli("org", "issue-money", "--to", "data-exchange", "--reference", "i-1", *money, of="X-SETTLEMENT-BANK")
    expect(f"the money is issued: {issued}", issued["accepted"])
    file = machines.directory / "redeem.tx"
    written = machines.cli("org", "redeem-money", "--from", "data-exchange", "--reference", "r-1", "--also", "data-exchange",
                           "--out", file, *money, of="X-SETTLEMENT-BANK")
    expect(f"the exchange is missing: {written}", written["missing"] == ["X-DATA-EXCHANGE"])
    early = machines.cli("submit", file, of="X-SETTLEMENT-BANK", code=3)
    expect(f"nothing is sent before it has signed: {early}", early["error"]["code"] == "THRESHOLD_NOT_MET")
    signed = machines.cli("cosign", file, "--as", "data-exchange", of="X-DATA-EXCHANGE")
    expect(f"now all have signed: {signed}", signed["complete"] and "redeem_money" in signed["operations"][0])
    done = machines.cli("submit", file, of="X-SETTLEMENT-BANK")
    expect(f"the money is redeemed: {done}", done["accepted"])


def diagnose(machines):
    """One validator stops: the audit node is well all the same, and the doctor names who is down."""
    regulator = "X-REGULATOR"
    wait_for("the doctor finds nothing", lambda: subprocess.run(
        [machines.program, "--profile", machines.folder(regulator), "doctor"], check=False, capture_output=True).returncode == 0)
    machines.cli("network", "stop", "--dir", machines.folder("X-PLATFORM-COMPANY"))
    audit = machines.cli("audit", "status", of=regulator)
    expect(f"the audit node alone is asked: {audit}", [node["name"] for node in audit["nodes"]] == ["regulator-audit"])
    found = machines.cli("doctor", of=regulator, code=1)["findings"]
    expect(f"the doctor names who is down: {found}",
           [one["subject"] for one in found if one["serious"]] == ["platform-company"])


def lose_disk(machines, digest):
    """A member comes back with its keys and its part alone: joining again must not make its validator vote a second time."""
    own = "X-DATA-EXCHANGE"
    folder = machines.folder(own)
    node = folder / "nodes/data-exchange"
    machines.cli("network", "stop", "--dir", folder)
    shutil.rmtree(node / "data")
    for lost in ("node.toml", "node.log"):
        (node / lost).unlink()
    machines.cli("network", "join", "--dir", folder, "--from", machines.directory / "shared", "--organisation", own, "--digest",
                 digest)
    machines.cli("network", "start", "--dir", folder)
    log = (node / "node.log").read_text()
    expect(f"it begins by abstaining: {log}", "vote_log_lost" in log)


def after_a_trial(machines):
    """A member goes on to the real network while others' trial nodes still run: it has not voted there yet."""
    own = "X-DATA-EXCHANGE"
    folder, shared = machines.folder(own), machines.directory / "real"
    node = folder / "nodes/data-exchange"
    machines.cli("network", "stop", "--dir", folder)
    shutil.rmtree(node / "data")
    for old in (folder / "genesis.bin", folder / "client.toml", folder / f"{own}.signature.json", node / "node.toml"):
        old.unlink()
    parts = machines.directory.glob("X-*/*.part.json")
    digest = machines.cli("network", "assemble", "--dir", shared, *parts)["chain_id"]
    machines.cli("network", "join", "--dir", folder, "--from", shared, "--organisation", own, "--digest", digest)
    expect("it has no reason to abstain", not (node / "data/votes/ABSTAIN").exists())


def four_organisations(bin_dir):
    """Four organisations on four machines: keys, parts, genesis by a host's name, start, a transaction of two signers."""
    with Machines(bin_dir) as machines:
        digest = machines.assemble("localhost")
        for organisation in NODES:
            machines.cli("network", "start", "--dir", machines.folder(organisation))
        redeem(machines)
        diagnose(machines)
        lose_disk(machines, digest)
        after_a_trial(machines)


def decide(machines, *proposal):
    """A member of the leading group proposes, two of the three agree."""
    made = machines.cli("node", *proposal, "--reason", "a fifth operator", "--as", "leading-group-1", of="X-LEADING-GROUP-1")
    for member in ("1", "2"):
        voted = machines.cli("govern", "vote", "--proposal", made["receipt"]["results"][0]["subject"], "--approve", "--as",
                             f"leading-group-{member}", of=f"X-LEADING-GROUP-{member}")
        expect(f"the vote counts: {voted}", voted["accepted"])


def report(machines, organisation, node):
    """The organisation reports its node ready as soon as the ledger takes that."""
    command = [str(machines.program), "--profile", str(machines.folder(organisation)), "node", "ready", "--name", node,
               "--as", organisation]
    last = []
    def taken():
        last[:] = [subprocess.run(command, check=False, capture_output=True, text=True, timeout=60)]
        return last[0].returncode == 0
    wait_for(lambda: f"{node} is ready: {last[0].stdout}{last[0].stderr}", taken, 60)


def fifth_validator(bin_dir):
    """A node joins the running network, becomes a validator, and the network cannot do without its vote."""
    with Machines(bin_dir) as machines:
        digest = machines.assemble("localhost")
        for organisation in NODES:
            machines.cli("network", "start", "--dir", machines.folder(organisation))
        own, shared = "X-DATA-EXCHANGE", machines.directory / "shared"
        peer_port, client_port = free_ports(2)
        part = machines.cli("network", "keys", "--dir", machines.folder(own), "--from", shared, "--organisation", own, "--node",
                            "newcomer", "--host", "localhost", "--peer-port", peer_port, "--client-port", client_port)["part"]
        decide(machines, "admit", "--part", part)
        joined = machines.cli("network", "join", "--dir", machines.folder(own), "--from", shared, "--organisation", own,
                              "--digest", digest)
        expect(f"genesis does not list it: {joined}", joined["nodes"] == [{"name": "newcomer", "in_genesis": False}])
        machines.cli("network", "start", "--dir", machines.folder(own))
        validators = {name: organisation for organisation, name in NODES.items() if organisation != "X-REGULATOR"}
        for name, organisation in {**validators, "newcomer": own}.items():
            report(machines, organisation, name)
        decide(machines, "validators", *validators, "newcomer")
        wait_for("the newcomer votes", lambda: any(
            node["name"] == "newcomer" and node["validator_now"]
            for node in machines.cli("node", "list", of=own)["nodes"]))
        machines.cli("network", "stop", "--dir", machines.folder("X-PLATFORM-COMPANY"))
        redeem(machines)  # with four of five


CASES = [four_organisations, fifth_validator]

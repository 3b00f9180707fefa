"""Disks that lie or fail, under each store of one validator. Files are damaged by hand; faulty_disk.cc supplies the errors."""

import contextlib
import json
import os
import shutil

from guarantees.play import Play, cny
from journal_cases import Reader
from network import Network, expect, heights_of, on_ledger, wait_for

DAMAGED, STORAGE_FAILED = 5, 7  # exit codes of node/commands/command.h
JOURNAL, ALERTS, SEARCH = "/v1/journal?kind=issue", "/v1/reports/alerts?limit=9", "/v1/assets?q="
DERIVED = ("index", "state/tombstones")
BATCH_BLOCKS_MAX = 65


def zero(file):
    file.write_bytes(bytes(file.stat().st_size))


def halve(file):
    os.truncate(file, file.stat().st_size // 2)


class Victim:
    """The validator with the bad disk."""

    def __init__(self, network):
        self.network, self.node, self.read = network, network.validators[0], Reader(network)
        self.node.append("[scrub]\nmegabytes_per_second = 0\n")  # scrub_cases.py tests the repairs
        self.data, self.copy = self.node.data.resolve(), network.directory / "copy"
        self.env = {"LD_PRELOAD": str(network.bin_dir.resolve() / "libfaulty_disk.so"),
                    "ASAN_OPTIONS": "verify_asan_link_order=0",
                    **{f"{kind}_LINK": str(network.directory / kind) for kind in ("UNREADABLE", "UNWRITABLE")}}

    def start(self):
        self.node.log_file.unlink(missing_ok=True)
        self.node.start(env=self.env)
        self.network.answers(self.node)

    def restart(self):
        self.node.stop()
        self.start()

    def restore(self):
        shutil.rmtree(self.data)
        shutil.copytree(self.copy, self.data)

    def state_log(self):
        return [file.read_bytes() for file in sorted(self.data.glob("state/*.log"))]

    @contextlib.contextmanager
    def failing(self, kind, prefix):
        link = self.network.directory / kind
        link.symlink_to(f"{self.data}/{prefix}")
        yield
        link.unlink()

    def ends(self, code, text):
        wait_for(f"the node stops because of {text}", lambda: not self.node.running())
        expect(f"exit {self.node.process.returncode} is {code}, and the log names {text}",
               self.node.process.returncode == code and text in self.node.log())

    def reports(self, store):
        wait_for(f"the status shows {store}", lambda: store in self.node.status()["storage_faults"])
        expect(f"{store} is counted", self.node.metric(f'sanquan_storage_faults_total{{store="{store}"}}') > 0)
        wait_for(f"{store} is logged", lambda: f"storage_fault node={self.node.name} store={store} " in self.node.log())


def check_index_writes(victim, play):
    """Each index works again as soon as there is room, without a restart."""
    first, second = play.member("first", 1_000), play.member("second", 100)
    asset = play.asset(first)
    victim.network.agreed()
    victim.read.ask(ALERTS)
    with victim.failing("UNWRITABLE", "index-"):
        for seller, buyer in ((first, second), (second, first)):
            play.do([seller, buyer], "trade_ownership", client_reference=play.unique(), asset=asset, seller=seller, buyer=buyer,
                    price=cny(100))
        victim.network.agreed()
        for store, target in (("index-alerts", ALERTS), ("index-search", SEARCH + asset)):
            wait_for(f"{target} fails", lambda target=target: victim.read.ask(target).status >= 500)
            victim.reports(store)
        for target in ("/v1/waiting", "/v1/waiting?limit=5"):
            expect("an inbox answers without its index", victim.read.ask(target).status == 200)
    with victim.failing("UNWRITABLE", "index/"):
        victim.network.submit(1, node=victim.node)
        expect("the journal admits that it is behind", victim.read.ask(JOURNAL).status >= 500)
        victim.reports("index")
    victim.network.agreed()
    wait_for("search works again", lambda: asset.encode() in victim.read.ask(SEARCH + asset).body)
    for target in (JOURNAL, ALERTS):
        wait_for(f"{target} works again", lambda target=target: victim.read.ask(target).status == 200)
        own, other = (json.loads(victim.read.ask(target, node=node).body)["tables"][0]["rows"] for node in victim.network.validators[:2])
        expect(f"{target} is whole", own and own == other)
    victim.restart()
    expect("the failed writes left no damage", victim.node.status()["storage_faults"] == {})


def check_ledger_writes(victim):
    for prefix in ("blocks/", "state/state-", "votes/"):
        with victim.failing("UNWRITABLE", prefix):
            # The others may finish a block before the victim votes on it.
            wait_for(f"the node writes to {prefix}",
                     lambda: victim.network.submit(1, node=victim.network.validators[1]) and not victim.node.running())
            victim.ends(STORAGE_FAILED, "No space left")
        victim.start()
        victim.network.agreed()


def check_start(victim, store, journal):
    """A derived store is rebuilt. Any other stops the start, and the state log stays as it was."""
    if store in DERIVED:
        victim.start()
        expect("the journal is whole", victim.read.rows(JOURNAL) == journal)
        victim.reports(os.path.basename(store))
        victim.node.stop()
        return
    before = victim.state_log()
    code, output = victim.node.run_to_end()
    expect(f"{store} is refused: exit {code}: {output}", code == DAMAGED and store in output)
    expect("the state log is kept", victim.state_log() == before)


def check_stopped(victim, journal):
    faults = [(store, pattern, damage) for store in ("blocks", *DERIVED)
              for pattern, damage in (("*.log", os.remove), ("MANIFEST-*", zero), ("*.ldb", os.remove))]
    faults += [(store, "*.log", damage) for store in ("blocks", "index", "votes") for damage in (zero, halve)]
    for store, pattern, damage in faults:
        print(f"  {damage.__name__} {store}/{pattern}", flush=True)
        damage(max((victim.data / store).glob(pattern)))
        code, output = victim.node.verify_data()
        expect(f"verify-data names {store}: exit {code}: {output}", code == DAMAGED and f"/{store}" in output)
        check_start(victim, store, journal)
        victim.restore()
    for prefix, code in (("blocks/0", DAMAGED), ("state/state-", STORAGE_FAILED), ("votes/votes", STORAGE_FAILED)):
        with victim.failing("UNREADABLE", prefix):
            victim.node.start(env=victim.env)
            victim.ends(code, prefix)
    for store in DERIVED:
        with victim.failing("UNREADABLE", max((victim.data / store).glob("*.log")).relative_to(victim.data)):
            check_start(victim, store, journal)


def check_running(victim, payment, journal):
    victim.start()
    with victim.failing("UNREADABLE", "blocks/"):
        expect("an unreadable payment is an error, not unknown", victim.read.ask(f"/v1/transactions/{payment['id']}").status >= 500)
    victim.reports("blocks")
    expect("doctor tells", "store blocks" in victim.network.cli("doctor", check=False).stdout)
    on_ledger(victim.network, [payment])
    for table in victim.data.glob("index/*.ldb"):
        os.truncate(table, 0)
    expect("the journal is rebuilt", victim.read.rows(JOURNAL) == journal)
    victim.reports("index")
    victim.restart()
    zero(max(victim.data.glob("state/*.log")))
    victim.node.ask("/v1/organisations")
    victim.ends(DAMAGED, "state_damaged")
    victim.restore()


def check_recovery(victim, payments):
    """Without its witness, the state log still proves a large loss. The documented steps then bring everything back."""
    log = max(victim.data.glob("blocks/*.log"))
    (victim.data / "blocks/SYNCED").unlink()
    os.truncate(log, log.stat().st_size - 1)
    code, output = victim.node.verify_data()
    expect(f"a torn write is told, and the state is compared: {output}", code == 0 and "state_ahead" in output and "keys 0" not in output)
    zero(log)
    check_start(victim, "blocks", None)
    shutil.rmtree(victim.data / "state")
    (victim.data / "votes/ABSTAIN").touch()
    victim.network.start(victim.network.validators)
    victim.network.agreed(max(heights_of(payments)))
    on_ledger(victim.network, payments[-3:])


def disk_faults(bin_dir):
    """Every disk fault on each store: the node tells, never answers wrongly, and keeps what is intact."""
    with Network(bin_dir, validators=4, kind="demo") as network:
        victim = Victim(network)
        network.start(network.validators[1:])
        victim.start()
        check_index_writes(victim, Play(network))
        check_ledger_writes(victim)
        payments, first = [], network.height()
        while network.height() <= first + BATCH_BLOCKS_MAX + 2:
            payments += network.submit(20, connections=1, node=victim.node)
        network.agreed()
        journal = victim.read.rows(JOURNAL)
        for node in network.validators:
            node.stop()
        shutil.copytree(victim.data, victim.copy)
        check_stopped(victim, journal)
        check_running(victim, payments[len(payments) // 2], journal)
        check_recovery(victim, payments)


CASES = [disk_faults]

"""The background check finds zeroed sectors in stored files, and the node repairs them without anybody asking."""

import json
import os
import pathlib
import shutil
import subprocess
from typing import Any

from guarantees.play import Play, cny
from network import Network, Node, expect, heights_of, on_ledger, wait_for
from table_layout import FOOTER, filter_span

DAMAGED = 5  # the exit code of node/commands/command.h
SECTOR = 4096


def zero_sector(file: pathlib.Path, sector: int) -> None:
    expect(f"{file} has a sector {sector}", file.stat().st_size >= (sector + 1) * SECTOR)
    subprocess.run(["dd", "if=/dev/zero", f"of={file}", f"bs={SECTOR}", f"seek={sector}", "count=1", "conv=notrunc"],
                   check=True, capture_output=True)


def zero_end(file: pathlib.Path) -> None:
    """Without its footer, nothing of a table can be read."""
    with open(file, "r+b") as opened:
        opened.seek(-FOOTER, os.SEEK_END)
        opened.write(bytes(FOOTER))


def largest(node: Node, pattern: str) -> pathlib.Path:
    return pathlib.Path(max(node.data.glob(pattern), key=lambda file: file.stat().st_size))


def name_of(node: Node, file: pathlib.Path) -> str:
    return str(file.relative_to(node.data))


def data_check(node: Node) -> Any:
    return (node.status() or {}).get("data_check")


def restart(network: Network, node: Node) -> None:
    """A start also moves the records of each database's log into a table."""
    node.stop()
    network.start([node])


def reports_no_damage(network: Network, node: Node) -> None:
    status = network.answers(node)
    expect(f"no damage is left: {status}", not status["data_check"]["damaged"] and not status["storage_faults"])


def repairs(network: Network, node: Node, *files: pathlib.Path) -> None:
    """Starts the stopped node, which must find the files and repair them."""
    node.log_file.unlink()
    node.start()
    for file in files:
        wait_for(lambda file=file: f"{file} is repaired\n{node.log()[-3000:]}",
                 lambda file=file: f"file_repaired file={name_of(node, file)}" in node.log() or not node.running(), 90)
        expect(f"the node runs\n{node.log()[-3000:]}", node.running())
        expect(f"the log names {file}", f"file_damaged file={name_of(node, file)}" in node.log())
    reports_no_damage(network, node)


def verifies(node: Node) -> None:
    expect(f"{node.name} stops", node.stop() == 0)
    code, output = node.verify_data()
    expect(f"every byte is right: {output}", code == 0)


def back_up(network: Network, node: Node, *flags: str) -> subprocess.CompletedProcess[str]:
    """A backup checks every table in use, with the code of the background check."""
    return subprocess.run([node.program, "backup", "--config", node.config_file, "--to", network.directory / "backup", *flags],
                          capture_output=True, text=True, check=False, timeout=120)


def backup_names(network: Network, node: Node, table: pathlib.Path, *flags: str) -> None:
    done = back_up(network, node, *flags)
    expect(f"backup {flags} names the table: {done.stderr}", done.returncode == DAMAGED and name_of(node, table) in done.stderr)


def check_tools_name(network: Network, node: Node, table: pathlib.Path) -> None:
    code, output = node.verify_data()
    expect(f"verify-data names the table: {output}", code == DAMAGED and str(table) in output)
    backup_names(network, node, table)
    backup_names(network, node, table, "--no-verify")


def check_alone(network: Network, node: Node, table: pathlib.Path) -> None:
    """With no peer, the node keeps the table as it is, and everything names it."""
    name, before = name_of(node, table), table.read_bytes()
    network.start([node])
    wait_for(lambda: f"it gives up for now\n{node.log()[-2000:]}",
             lambda: any("no peer" in one["reason"] and one["file"] == name for one in data_check(node)["damaged"]))
    status = network.cli("status", check=False)
    row = next(line for line in status.stdout.splitlines() if line.startswith(node.name))
    expect(f"status: {status.stdout}", status.returncode == 1 and "damaged" in row and name in status.stdout)
    findings = json.loads(network.cli("--json", "doctor", check=False).stdout)["findings"]
    named = [one for one in findings if name in one["en"] and name in one["zh"]]
    expect(f"doctor: {findings}", named and "sanquan-node repair" in named[0]["action_en"])
    expect("the metric names it", node.metric(f'sanquan_damaged_file{{file="{name}"}}') == 1)
    node.kill()
    expect("the damage is known at once after a crash", (network.start([node]), data_check(node)["damaged"])[1])
    expect("the table is kept", table.read_bytes() == before)


def check_state_log(network: Network, node: Node) -> None:
    """A start must replay these records, so the repair comes before it."""
    log = largest(node, "state/*.log")
    before = log.read_bytes()
    for sector in (0, len(before) // SECTOR // 2):
        zero_sector(log, sector)
    repairs(network, node, log)
    expect("the log has its old bytes", log.read_bytes().startswith(before))


def zeroed_sectors(bin_dir: str) -> None:
    """A validator repairs blocks from its peer, and its state log by itself."""
    with Network(bin_dir, validators=4, kind="demo") as network:
        node, peer, *others = network.validators
        network.start(network.validators)
        told = network.submit(2_000, connections=32)
        network.agreed(max(heights_of(told)))
        restart(network, node)
        network.submit(2, connections=1, node=node)  # a start reads the newest block
        for one in network.validators:
            one.stop()
        table = largest(node, "blocks/*.ldb")
        zero_sector(table, 100)
        check_tools_name(network, node, table)
        for sector in range(12):  # the store's version and genesis
            zero_sector(table, sector)
        check_alone(network, node, table)
        network.start([peer])
        wait_for(lambda: f"the peer helps\n{node.log()[-3000:]}", lambda: "file_repaired" in node.log(), 60)
        network.start(others)
        network.agreed(max(heights_of(network.submit(1, node=node))))
        wait_for("a pass ends", lambda: int(data_check(node)["last_pass_ms"]) > 0)
        expect("status tells when", "Stored data: " in network.cli("status", check=False).stdout)
        verifies(node)
        check_state_log(network, node)
        verifies(node)


def replaces(network: Network, node: Node, table: pathlib.Path) -> None:
    """LevelDB reads on without a damaged filter, and may compact the table before the check has reached it.

    The file proves nothing: if a reader holds it during the compaction, it stays on the disk, unused, until the next one.
    """
    backup_names(network, node, table, "--no-verify")
    (node.data / "scrub").unlink(missing_ok=True)  # the next pass is a whole one
    node.log_file.unlink()
    node.start()
    wait_for(lambda: f"a pass finds no damage\n{node.log()[-3000:]}", lambda: "data_checked damaged_files=0" in node.log(), 90)
    reports_no_damage(network, node)
    done = back_up(network, node, "--no-verify")
    expect(f"no damaged table is in use: {done.stderr}", done.returncode == 0)


def check_every_part(network: Network, node: Node) -> None:
    """The first rounds hit all kinds of record: blocks, certificates, digests, history, receipts and indexes."""
    pristine = node.folder / "pristine"
    shutil.copytree(node.data, pristine)
    table = largest(node, "blocks/*.ldb")
    whole = table.read_bytes()
    sectors, bloom = len(whole) // SECTOR, filter_span(whole)
    thirds = [(sector * SECTOR, (sector + 1) * SECTOR) for sector in range(sectors // 5, sectors - 4, 3)]
    rounds = (("most records", [(2 * SECTOR, (sectors - 4) * SECTOR)], repairs),
              ("every third sector", thirds, repairs),
              ("the last records and half the filter", [(bloom.start - SECTOR // 2, bloom.start + len(bloom) // 2)], repairs),
              ("the filter", [(bloom.start, bloom.stop)], replaces),
              ("the index", [(bloom.stop, len(whole) - FOOTER)], repairs))
    for name, spans, recovers in rounds:
        shutil.rmtree(node.data)
        shutil.copytree(pristine, node.data)
        damaged = bytearray(whole)
        for start, end in spans:
            damaged[start:end] = bytes(end - start)
        table.write_bytes(damaged)
        print(f"  zeroed: {name}", flush=True)
        recovers(network, node, table)
        network.agreed(max(heights_of(network.submit(1, node=node))))
        verifies(node)


def check_running_state(network: Network, node: Node) -> None:
    """Old records lie before a checkpoint. Current values are lost with them, unless the check is quicker than a reader."""
    for is_read in (False, True):
        log = min(node.data.glob("state/*.log"))
        before = log.read_bytes()
        node.log_file.unlink()
        network.start([node])
        for sector in range(1, 12):
            zero_sector(log, sector)
        if is_read:
            node.ask("/v1/organisations")
        wait_for(lambda: f"the log is repaired\n{node.log()[-3000:]}", lambda: "file_repaired" in node.log())
        expect("the log has its old bytes", log.read_bytes() == before)
        network.answers(node)
        network.agreed(max(heights_of(network.submit(1, node=node))))
        verifies(node)


def check_compaction(network: Network, node: Node) -> None:
    """LevelDB compacts four young tables, and meets the damage. The node sets that table aside and goes on."""
    def adds_table() -> bool:
        before = set(node.data.glob("blocks/*.ldb"))
        network.start([node])
        network.submit(2, node=node)
        node.stop()
        return before < set(node.data.glob("blocks/*.ldb"))

    expect("a compaction comes", not all(adds_table() for _ in range(6)))
    expect("three young tables follow", all(adds_table() for _ in range(3)))
    table = largest(node, "blocks/*.ldb")
    zero_sector(table, table.stat().st_size // SECTOR // 2)
    network.submit(5, node=network.validators[1])
    repairs(network, node, table)
    expect("nothing stays set aside", not [*node.data.glob("blocks/*.lost"), *node.data.glob("blocks/*.damaged")])
    network.agreed(max(heights_of(network.submit(1, node=node))))
    verifies(node)


def check_index(network: Network, node: Node) -> None:
    """The check discards the index, unless the journal meets the damage first and starts over by itself."""
    table = largest(node, "index/*.ldb")
    zero_end(table)
    damaged = table.read_bytes()

    def is_gone() -> bool:
        try:
            return table.read_bytes() != damaged
        except FileNotFoundError:
            return True

    network.start([node])
    wait_for(lambda: f"the table goes\n{node.log()[-3000:]}", is_gone)
    network.answers(node)
    verifies(node)


def check_tombstones_under_journal(network: Network, node: Node) -> None:
    """A journal that is made anew reads the tombstones, and ends the process before the paced check has reached them."""
    table = largest(node, "state/tombstones/*.ldb")
    zero_end(table)
    shutil.rmtree(node.data / "index")
    (node.data / "scrub").unlink()  # the check begins with the state and the blocks
    node.append("[scrub]\nmegabytes_per_second = 1\n")
    repairs(network, node, table)
    expect("the damage had stopped it", "state_damaged" in node.log())
    verifies(node)


def zeroed_everywhere(bin_dir: str) -> None:
    """A validator repairs every kind of file, votes again each time, and loses nothing."""
    with Network(bin_dir, validators=4, kind="demo") as network:
        node = network.validators[0]
        node.append("[history]\nstate_file_bytes = 65536\n")
        network.start(network.validators)
        play = Play(network)
        seller, buyer = play.member("seller", 1), play.member("buyer", 100)
        # An empty balance is deleted, which leaves a tombstone.
        play.do([seller, buyer], "trade_ownership", client_reference=play.unique(), asset=play.asset(seller), seller=seller, buyer=buyer,
                price=cny(100))
        told = network.submit(1_000, connections=32, node=node) + network.submit(30, connections=1, node=node)
        network.agreed()
        restart(network, node)
        network.agreed(max(heights_of(network.submit(3, connections=1))))
        node.stop()
        check_every_part(network, node)
        check_running_state(network, node)
        check_compaction(network, node)
        files = [largest(node, pattern) for pattern in ("state/*.ckpt", "state/tombstones/*.ldb")]
        for file in files:
            zero_end(file)
        repairs(network, node, *files)
        on_ledger(network, told[::100])
        expect("it never had to abstain", not network.answers(node)["abstaining"])
        verifies(node)
        check_index(network, node)
        check_tombstones_under_journal(network, node)


CASES = [zeroed_sectors, zeroed_everywhere]

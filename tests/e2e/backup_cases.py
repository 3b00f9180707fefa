"""Backups, snapshots after several epochs, and the loss of all validators. The commands are read from docs/operate."""

import os
import re
import shutil
import subprocess
from unittest import mock

from clock_cases import skewed
from epoch_cases import decide, operate, report_ready
from manual import block, blocks
from network import Network, expect, heights_of, on_ledger, wait_for

PAGE = "operate/recover.md"
BACKUP = "operate/backup.md"
RESTART = "operate/restart.md"


def shell(network, commands, node, code=0):
    """Runs commands in the network's folder, with the node's name for NAME; what they printed."""
    env = {**os.environ, "PATH": f"{network.bin_dir.resolve()}:{os.environ['PATH']}", "SANQUAN_PROFILE": str(network.root)}
    done = subprocess.run(["sh", "-ec", commands.replace("NAME", node.name)], cwd=network.root, env=env, text=True,
                          capture_output=True, timeout=120, check=False)
    expect(f"{commands}: exit {done.returncode}, not {code}\n{done.stdout}{done.stderr}", done.returncode == code)
    return done.stdout + done.stderr


def refuses_bad_backups(network, restore, node):
    good, bad = network.root / "backups" / "monday", network.root / "backups" / "bad"
    restore = restore.replace("monday", "bad")
    shutil.copytree(good, bad)
    table = max((bad / "blocks").glob("*.ldb"), key=lambda file: file.stat().st_size)
    content = bytearray(table.read_bytes())
    content[len(content) // 2] ^= 1
    table.write_bytes(content)
    expect("damage is named", "backups/bad is damaged" in shell(network, restore, node, code=5))
    (bad / "identity").unlink()
    expect("an unfinished backup is refused", "has completed" in shell(network, restore, node, code=4))
    with Network(network.bin_dir, validators=1) as other:
        shutil.copy(other.validators[0].data / "identity", bad)
    expect("another ledger is refused", "WRONG_CHAIN_DIRECTORY" in shell(network, restore, node, code=4))
    expect("the refusals leave no data", {file.name for file in node.data.iterdir()} <= {"lock"})


def backup_restore(bin_dir):
    """A backup taken under load brings a validator back, which abstains before it votes again."""
    backup, verify = blocks(BACKUP, "Back up a node")
    restore = block(PAGE, "Restore a node")
    with Network(bin_dir, validators=4) as network:
        lost, *others = network.validators
        network.start()
        told = network.submit(5, node=lost)
        load = network.load(60, connections=2)
        wait_for("the load has begun", lambda: network.height() > max(heights_of(told)) + 3)
        reported = network.height([lost])
        height = int(re.search(r"at block (\d+)", shell(network, backup, lost))[1])
        expect(f"block {reported} is in the backup, which ends at {height}", height >= reported)
        told += load.finish()
        expect("the backup verifies", f"\nheight {height}\n" in shell(network, verify, lost))
        for command in (backup, restore):
            expect("nothing is overwritten", "is not empty" in shell(network, command, lost, code=4))
        for node in network.nodes:
            node.kill()

        shutil.rmtree(lost.data)
        shutil.copytree(network.root / "backups" / "monday", lost.data)
        code, output = lost.run_to_end()
        expect(f"a backup that was copied into place cannot vote: {output}", code == 4 and "VOTE_LOG_MISSING" in output)
        shutil.rmtree(lost.data)
        refuses_bad_backups(network, restore, lost)
        shell(network, restore, lost)
        network.start([lost])
        wait_for("it abstains", lambda: lost.status()["abstaining"])
        expect("it starts where the backup ends", network.height([lost]) == height)
        network.start(others)
        wait_for("it votes again", lambda: network.submit(1) and not lost.status()["abstaining"])
        others[0].kill()
        told += network.submit(2, node=lost)
        on_ledger(network, told)


def begin_epoch(network, epoch):
    network.agreed(network.height())
    for node in network.validators:
        report_ready(network, node, node.name)
    decide(network, operate(network, "govern", "propose", "--reference", f"epoch-{epoch}", "--reason", "new keys", "--voting-ends", "+10m",
                            "--validators", *(node.name for node in network.validators), "--as", "leading-group-1"))
    wait_for(f"epoch {epoch} begins", lambda: all(f"epoch_entered epoch={epoch} " in node.log() for node in network.nodes))


def start_from_snapshot(network, node):
    network.agreed(network.height())
    shutil.rmtree(node.data)
    shell(network, block(PAGE, "A validator lost its disk"), node)
    node.append("[catch_up]\nsnapshot_blocks = 20\n")
    node.start()
    wait_for(f"{node.name} installs a snapshot", lambda: "snapshot_installed" in node.log())
    network.answers(node)


def expect_voucher(network, node):
    [answer] = network.submit(1, node=node, wait="sealed")
    voucher = str(network.directory / f"{node.name}.voucher")
    network.cli("--node", node.name, "prove", "receipt", answer["id"], "--as", "settlement-bank", "-o", voucher)
    network.cli("verify", voucher)


def snapshot_after_epochs(bin_dir):
    """Two epochs and a vote key later, a node starts from a snapshot, votes, proves, and serves the next snapshot."""
    backup, _ = blocks(BACKUP, "Back up a node")
    with Network(bin_dir, validators=4, kind="demo") as network:
        late, rekeyed, third, fourth = network.validators
        network.start()
        network.submit(1)
        begin_epoch(network, 1)
        network.cli("node", "new-key", "--kind", "vote", "--name", rekeyed.name, "--as", rekeyed.name)
        begin_epoch(network, 2)
        boundary = network.height()
        rekeyed.stop()
        rekeyed.edit('vote_key = "vote.pem"', 'vote_key = "vote-2.pem"')
        network.start([rekeyed])
        while network.height() < boundary + 70:  # more than one answer about the past holds
            network.submit(10, connections=1)
        network.agreed(boundary + 70)
        for node in network.nodes:
            node.stop()
        # A snapshot comes with the blocks of one hour, so two hours later it lacks those that ended the epochs.
        with mock.patch.dict(os.environ, skewed(network, 7200)):
            network.start([rekeyed, third, fourth])
            network.submit(3, connections=1, node=third)
            recent = int(third.status()["height"]) - 5
            start_from_snapshot(network, late)
            wait_for("it serves the headers that came with the snapshot", lambda: late.get(f"/v1/headers/{recent}"))
            done = network.cli("--node", late.name, "get", f"/v1/blocks/{boundary}", "--as", "regulator", check=False)
            expect(f"it lacks the epochs' last blocks: {done}", "HISTORY_PRUNED" in done.stdout + done.stderr)
            wait_for("it votes again", lambda: network.submit(1, node=late) and not late.status()["abstaining"])
            fourth.stop()
            expect_voucher(network, late)
            rekeyed.stop()
            third.stop()
            start_from_snapshot(network, fourth)
            network.agreed(network.height())
        said = shell(network, backup, late)
        expect(f"its backup does not pass for an archive: {said}", "lacks the history" in said)


def all_validators_lost(bin_dir):
    """The ledger goes on from an audit node alone, here restored from a validator's backup. Snapshots cross the restart."""
    backup, _ = blocks(BACKUP, "Back up a node")
    new_key, order, sign, start = blocks(RESTART, "Order the restart")
    with Network(bin_dir, validators=4, kind="demo") as network:
        [audit], first = network.audits, network.validators[0]
        network.start()
        told = network.submit(10, connections=1, node=first)
        shell(network, backup, first)
        for node in network.nodes:
            node.kill()
            shutil.rmtree(node.data)
        shell(network, block(PAGE, "Restore a node"), audit)
        for node in network.validators:
            shell(network, new_key.replace("ORGANISATION", node.name) + block(RESTART, "All validators are lost"), node)
        for store in ("state", "blocks"):  # one that did not get the backup fetches the ledger
            shutil.rmtree(first.data / store)
        flag = "--vote-key OTHER=OTHER.json"
        shell(network, order.replace(flag, " ".join(flag.replace("OTHER", node.name) for node in network.validators)) + sign, audit)
        *_, option, file = start.split()
        for node in network.nodes:
            node.start(flags=[option, str(network.root / file)])
        network.agreed(max(heights_of(told)) + 1)
        told += network.submit(15, connections=1)
        on_ledger(network, told)
        audit.stop()
        start_from_snapshot(network, audit)
        expect_voucher(network, audit)
        audit.stop()
        shutil.rmtree(audit.data)
        said = shell(network, "sanquan-node repair --config nodes/NAME/node.toml", audit)
        expect(f"a repair from the peers alone crosses the restart too: {said}", "verifies from genesis" in said)


CASES = [backup_restore, snapshot_after_epochs, all_validators_lost]

"""The only archive loses sectors after its validator has pruned. It goes on, and `sanquan-node repair` uses what is left."""

import json
import os
import pathlib
import pty
import shutil
import subprocess
import tempfile
from typing import Any

from backup_cases import PAGE, begin_epoch, shell
from fast_clock import HOUR, fast_clock
from manual import block, blocks
from network import Network, Node, expect, kill, wait_for
from prune_cases import PRUNE, add_blocks, has_pruned, history, write_plan
from scrub_cases import DAMAGED, SECTOR, data_check, largest, restart, zero_end, zero_sector
from table_layout import filter_span

DIRECTORY, UNDECIDED = 4, 9


def repair(node: Node, *flags: str | pathlib.Path, code: int = 0) -> Any:
    done = subprocess.run([node.program, "repair", "--config", node.config_file, "--json", *flags],
                          capture_output=True, text=True, check=False, timeout=240)
    expect(f"repair {flags}: exit {done.returncode}, not {code}\n{done.stdout}{done.stderr}", done.returncode == code)
    return json.loads(done.stdout)


def contents(folder: pathlib.Path) -> dict[pathlib.Path, bytes]:
    return {file.relative_to(folder): file.read_bytes() for file in folder.rglob("*") if file.is_file()}


def served_blocks(node: Node, last: int) -> set[int]:
    return {height for height in range(1, last + 1) if node.ask(f"/v1/headers/{height}")[0] == 200}


def goes_on_damaged(network: Network, archive: Node, last: int) -> set[int]:
    """Returns the lost blocks. Each start adds a table, so a compaction comes even if the reads cause none."""
    table = largest(archive, "blocks/*.ldb")
    zero_sector(table, table.stat().st_size // SECTOR // 4)
    zero_sector(table, filter_span(table.read_bytes()).start // SECTOR - 1)  # the index of transactions
    network.start([archive])
    served = served_blocks(archive, last)
    for _ in range(5):
        network.submit(10)
        network.agreed(network.height())
        expect(f"the archive follows\n{archive.log()[-1500:]}", archive.running() and "stopped_for_repair" not in archive.log())
        is_set_aside = table.with_suffix(".lost").exists()
        archive.kill()
        network.start([archive])
        if is_set_aside:
            break
    expect("a compaction has met the damage", is_set_aside)
    network.submit(40)
    network.agreed(network.height(), [archive])
    expect("it serves what it served before", served_blocks(archive, last) == served)
    wait_for(lambda: f"it is still damaged: {data_check(archive)}",
             lambda: any("no peer" in one["reason"] for one in data_check(archive)["damaged"]))
    wait_for("it confirms nothing", lambda: not history(network.validators[0])["confirming"])
    expect("a running node is refused", "stop the node" in repair(archive, code=DIRECTORY)["error"]["detail"])
    archive.stop()
    return set(range(1, last + 1)) - served


def accounts_for_the_loss(network: Network, archive: Node, lost: set[int]) -> None:
    [validator] = network.validators
    before = contents(archive.data)
    report = repair(archive, code=DAMAGED)
    [span] = report["missing"]
    expect(f"exactly {lost} are gone: {report}", set(range(span["first"], span["last"] + 1)) == lost)
    expect(f"with dates and a next step: {report}", span["after"] < span["before"] and "--accept-loss" in report["next"])
    validator.stop()
    report = repair(archive, "--wait", "1", "--accept-loss", code=UNDECIDED)
    expect(f"silence is no loss: {report}", report["next"].endswith(f"--without {validator.name}"))
    repair(archive, "--without", validator.name, code=DAMAGED)
    repair(archive, "--without", "nobody", code=3)
    repair(archive, "--from", network.root / "keys", code=DIRECTORY)
    expect("nothing has changed", contents(archive.data) == before)
    network.start([validator])


def warns_of_the_gap(network: Network, archive: Node) -> None:
    restore = block(PAGE, "Restore a node")
    keyboard, terminal = pty.openpty()
    os.write(keyboard, b"n\n")
    shell(network, f"setsid --wait --ctty {restore.strip()} <> {os.ttyname(terminal)} 2>&0", archive, code=3)
    os.close(terminal)
    os.close(keyboard)
    expect("a person can refuse", not (archive.data / "blocks").exists())
    said = shell(network, restore, archive)
    expect(f"a script is warned: {said}", "leaves a gap" in said and "data.old" in said and "so run sanquan-node repair" in said)


def fills_the_gap(network: Network, archive: Node, aside: pathlib.Path) -> None:
    """The folder that was moved aside no longer opens as a database, and the first repair is killed."""
    zero_end(max(aside.glob("blocks/*.ldb"), key=lambda file: file.stat().st_size))
    (aside / "blocks" / "CURRENT").unlink()
    sources = contents(aside), contents(network.root / "backups")
    restored = contents(archive.data / "blocks")
    expect("a dry run finds everything", repair(archive, "--dry-run")["outcome"] == "repairable")
    with subprocess.Popen([archive.program, "repair", "--config", archive.config_file], stderr=subprocess.PIPE, text=True) as killed:
        expect("it shows its progress", any("executing" in line for line in killed.stderr or ()))
        kill(killed)
    said = shell(network, blocks("operate/history.md", "Repair an archive")[0], archive)
    expect(f"the ledger is whole: {said}", "verifies from genesis" in said)
    expect("no source has changed", (contents(aside), contents(network.root / "backups")) == sources)
    # As if the power had failed between the two stores.
    rebuilt, kept = archive.data / "rebuilt", archive.data / "replaced-1"
    rebuilt.mkdir()
    (archive.data / "blocks").rename(rebuilt / "blocks")
    (kept / "blocks").rename(archive.data / "blocks")
    kept.rename(rebuilt / "replaced")
    network.start([archive])
    expect("the old blocks are kept", contents(kept / "blocks") == restored)
    network.submit(1)
    wait_for("it confirms again", lambda: history(network.validators[0])["confirming"])
    archive.stop()
    expect("a second repair has nothing to do", repair(archive)["outcome"] == "sound")


def uses_a_damaged_peer(network: Network, archive: Node) -> None:
    """The pruned validator gets its history back from the damaged archive and the old backup, and then mends that archive."""
    [validator] = network.validators
    validator.stop()
    validator.edit("keep_hours = 2\n", "")
    network.start([archive])
    votes = contents(validator.data / "votes")
    report = repair(validator, "--from", network.root / "backups", "--wait", "60")
    expect(f"it begins with genesis: {report}", (report["outcome"], report["first_block"]) == ("repaired", 0))
    expect(f"it is told when to abstain: {report}", "votes/ABSTAIN" in report["next"])
    expect("its vote log is as it was", contents(validator.data / "votes") == votes)
    network.start([validator])
    network.submit(1)
    wait_for(lambda: f"the archive mends itself\n{archive.log()[-2000:]}", lambda: "file_repaired" in archive.log(), 120)
    archive.stop()
    code, output = archive.verify_data()
    expect(f"it verifies from genesis: {output}", code == 0 and "began_at 0\n" in output)


def damaged_archive(bin_dir: str) -> None:
    """A damaged archive serves and follows; repair names what is gone, or joins a backup, an old folder and a peer."""
    with (fast_clock(bin_dir, 3) as advance, tempfile.TemporaryDirectory() as folder,
          Network(bin_dir, validators=1, flags=("--plan", str(write_plan(bin_dir, pathlib.Path(folder))))) as network):
        [validator], [archive] = network.validators, network.audits
        validator.append(PRUNE)
        network.start()
        network.submit(1)
        begin_epoch(network, 1)
        network.submit(400)
        network.agreed(network.height())
        shell(network, "sanquan-node backup --config nodes/NAME/node.toml --to backups/monday --no-verify", archive)
        add_blocks(network, 12)
        old, _ = network.agreed(network.height())
        restart(network, archive)
        advance(3 * HOUR)
        add_blocks(network)
        wait_for("the validator prunes", lambda: has_pruned(validator, old - 2))
        archive.stop()
        lost = goes_on_damaged(network, archive, old)
        accounts_for_the_loss(network, archive, lost)
        damaged = shutil.copytree(archive.data, network.directory / "damaged")
        aside = archive.data.rename(archive.folder / "data.old")
        warns_of_the_gap(network, archive)
        fills_the_gap(network, archive, aside)
        shutil.rmtree(archive.data)
        damaged.rename(archive.data)
        uses_a_damaged_peer(network, archive)


CASES = [damaged_archive]

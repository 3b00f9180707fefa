"""Two archive nodes must confirm a block before it is pruned, and `status` watches their backups."""

from __future__ import annotations

import json
import pathlib
import subprocess
import tempfile

from fast_clock import HOUR, fast_clock
from network import Network, expect, wait_for
from prune_cases import add_blocks, has_pruned, history, write_plan


def warnings(network: Network) -> str:
    found = json.loads(network.cli("--json", "status", check=False).stdout)["warnings"]
    return "\n".join(f"{warning['subject']}: {warning['en']}" for warning in found)


def two_archives(bin_dir: str) -> None:
    """A printed plan with two audit nodes prunes only what both hold, and a missing or old backup is a warning."""
    with fast_clock(bin_dir, 3) as advance, tempfile.TemporaryDirectory() as folder:
        plan = write_plan(bin_dir, pathlib.Path(folder))
        plan.write_text(plan.read_text() + '[[nodes]]\nname = "second"\norganisation = "data-exchange"\nrole = "audit"\n')
        with Network(bin_dir, validators=4, flags=("--plan", str(plan))) as network:
            [validator], (first, second) = network.validators, network.audits
            validator.append("keep_hours = 2\n")
            network.start()
            wait_for("both confirm", lambda: network.submit(1) and len(history(validator)["confirming"]) == 2)
            wait_for("the archives meet", lambda: int(first.status()["peers_connected"]) == 2)
            for command in ("status", "doctor"):
                text = network.cli(command).stdout
                expect(f"{command} asks for backups: {text}", "has no recorded backup" in text and "sanquan-node backup" in text)
            subprocess.run([first.program, "backup", "--config", first.config_file, "--to", f"{folder}/backup"], check=True, timeout=120)
            expect("the backup is noted", first.metric("sanquan_history_backup_seconds") > 0 and warnings(network).startswith("second: "))
            second.stop()
            held_twice = network.height()
            add_blocks(network, 8)
            advance(3 * HOUR)
            add_blocks(network)
            wait_for("the validator waits", lambda: "fewer than 2" in history(validator)["problem"])
            expect("it keeps what only one archive has", not has_pruned(validator, held_twice))
            wait_for("status misses an archive", lambda: "needs 2 archive nodes, but hears from 1" in warnings(network))
            expect("the backup has aged", "archive: its last backup is 3 hours old" in warnings(network))
            network.start([second])
            wait_for("it prunes", lambda: has_pruned(validator, held_twice))


CASES = [two_archives]

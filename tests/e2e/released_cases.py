#!/usr/bin/env python3
"""The programs of release 1e4ed69 and today's, side by side. Part of `./check --long`.

Usage: tests/e2e/released_cases.py BIN_DIR
The release is built from git history into build/released, unless SANQUAN_RELEASED_BIN names a folder with its programs.
"""

import copy
import os
import pathlib
import subprocess
import sys

from clock_cases import correct_under_load, run_with_slow_clock
from epoch_cases import decide, operate
from network import Failure, Network, expect, heights_of, on_ledger, wait_for
from upgrade_cases import (
    PROPOSE,
    expect_behind,
    fetch_voucher,
    stop_and_verify,
    under_load,
    wait_for_rules,
    wait_until_connected,
)

RELEASE = "1e4ed69"
ROOT = pathlib.Path(__file__).resolve().parents[2]


def released_programs():
    """The folder with the release's programs; later runs reuse the build."""
    if given := os.environ.get("SANQUAN_RELEASED_BIN"):
        return pathlib.Path(given).resolve()
    source = ROOT / "build" / "released" / RELEASE
    print(f"Building {RELEASE} in {source}; the first time takes several minutes.", flush=True)
    if not source.exists():
        subprocess.run(["git", "clone", "--quiet", "--shared", "--no-checkout", ROOT, source], check=True)
    if subprocess.run(["git", "checkout", "--quiet", "--detach", RELEASE], cwd=source, check=False).returncode != 0:
        sys.exit(f"This clone lacks {RELEASE}. Run `git fetch --unshallow` and remove {source}, "
                 "or set SANQUAN_RELEASED_BIN.")
    subprocess.run(["cmake", "--preset", "ci"], cwd=source, check=True)
    subprocess.run(["cmake", "--build", "build/ci", "--target", "sanquan", "sanquan-node"], cwd=source, check=True)
    return source / "build" / "ci" / "bin"


def with_client(network, bin_dir):
    """The same network, used through another release's `sanquan`."""
    other = copy.copy(network)
    other.bin_dir = bin_dir
    return other


def wait_for_flow(network):
    height = network.height() + 5
    wait_for(f"every node reaches height {height}",
             lambda: all(network.height([node]) >= height for node in network.nodes), 60)


def rolling_upgrade(old, new):
    """A network made by the release gets new programs node by node, then new rules, under the old client's load."""
    with Network(old) as network:
        today = with_client(network, new)
        network.start()
        before = fetch_voucher(network)
        with under_load(network) as answers:
            for count, node in enumerate(network.nodes, 1):
                expect(f"{node.name} stops in order", node.stop() == 0)
                node.program = new / "sanquan-node"
                network.start([node])
                wait_until_connected(network.nodes)
                wait_for_flow(network)
                if behind := network.nodes[count:]:
                    expect_behind(today, node, behind)
                    expect_behind(today, behind[0], behind)
                print(f"  {node.name} runs the new program at height {network.height()}", flush=True)
            wait_for_rules(network.nodes, 1)
            decide(network, operate(today, *PROPOSE))
            wait_for_rules(network.nodes, 2)
            wait_for_flow(network)
        network.agreed(max(heights_of(answers)))
        on_ledger(network, answers[::10])
        for voucher in (before, fetch_voucher(network)):
            network.cli("verify", voucher)
            today.cli("verify", voucher)
        stop_and_verify(network.nodes)
        for node in network.nodes:
            node.program = old / "sanquan-node"
            code, output = node.verify_data()
            expect(f"the release refuses upgraded data: {output}", code != 0 and "another version" in output)
        print(f"  {len(answers)} transactions, all accepted", flush=True)


def missed_upgrade(old, new):
    """An idle ledger adopts new rules while an old validator is down; that node needs only the new program."""
    with Network(old, kind="demo") as network:
        late, *others = network.nodes
        for node in others:
            node.program = new / "sanquan-node"
        network.start(others)
        wait_until_connected(others)
        network.submit(1)
        height = str(network.height() + 8)
        decide(network, operate(with_client(network, new), *PROPOSE, "--at-height", height))
        wait_for_rules(others, 2)
        network.start([late])
        wait_for("the old program meets the proposal", lambda: "UNKNOWN_FIELD" in late.log(), 60)
        network.submit(3, node=others[0])
        late.stop()
        late.program = new / "sanquan-node"
        network.start([late])
        wait_for_rules([late], 2)
        network.agreed(max(heights_of(network.submit(3, node=late))))
        stop_and_verify([late])


def old_nodes_on_a_new_genesis(old, new):
    """`network create --rules 1` makes a ledger that both releases run together."""
    with Network(new, flags=("--rules", "1")) as network:
        for node in network.nodes[::2]:
            node.program = old / "sanquan-node"
        network.start()
        network.agreed(max(heights_of(network.submit(20))))
        stop_and_verify(network.nodes)


def old_client_on_new_rules(old, new):
    """The release's client submits, proves, verifies and trades on a ledger that began with the newest rules."""
    with Network(new, kind="demo") as network:
        network.start()
        released = with_client(network, old)
        released.cli("status")
        released.cli("verify", fetch_voucher(released))
        released.cli("bench", "--transactions", "40", "--batches", "2", "--batch-size", "10", "--assets", "256",
                     "--light", "5", "--connections", "2", "--batch-connections", "1")
        stop_and_verify(network.audits)


def wrong_clocks(old, new):
    """Three new validators carry an old one through corrected clocks, and a slow new one follows two old ones."""
    for steps, released in ((correct_under_load, 1), (run_with_slow_clock, 2)):
        with Network(new, flags=("--rules", "1")) as network:
            for node in network.validators[:released]:
                node.program = old / "sanquan-node"
            steps(network)


def main():
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    old, new = released_programs(), pathlib.Path(sys.argv[1]).resolve()
    failed = False
    for case in (rolling_upgrade, missed_upgrade, old_nodes_on_a_new_genesis, old_client_on_new_rules, wrong_clocks):
        print(f"{case.__name__}: {case.__doc__}", flush=True)
        try:
            case(old, new)
        except Failure as failure:
            print(f"  FAILED {failure}", flush=True)
            failed = True
    return int(failed)


if __name__ == "__main__":
    sys.exit(main())

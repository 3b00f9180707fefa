#!/usr/bin/env python3
"""The programs of a release and today's, side by side. Part of `./check --long`."""

import argparse
import copy
import os
import pathlib
import subprocess
import sys

from clock_cases import correct_under_load, run_with_slow_clock
from epoch_cases import decide, operate
from network import Failure, Network, expect, heights_of, on_ledger, wait_for
from released_trade import mixed_subscription, mixed_trade, newest_rules, subscriptions_across_upgrade, trade_across_upgrade
from upgrade_cases import (
    expect_behind,
    fetch_voucher,
    proposal_of,
    stop_and_verify,
    under_load,
    wait_for_rules,
    wait_until_connected,
)

RULES_OF_RELEASE = {"1e4ed69": 1, "dc14a9b": 2, "0985a185": 3, "83ee3b56": 4, "a6ea7f9c": 5}  # the newest rules that each knows
# What a release that knows these rules says of data, and of blocks, under the next ones.
REFUSAL_OF_RULES = {1: "another version", 2: "needs a newer program", 3: "needs a newer program", 4: "needs a newer program",
                    5: "needs a newer program"}
STOP_OF_RULES = {1: "UNKNOWN_FIELD", 2: "RULES_UNKNOWN", 3: "RULES_UNKNOWN", 4: "RULES_UNKNOWN", 5: "RULES_UNKNOWN"}
ROOT = pathlib.Path(__file__).resolve().parents[2]


def add_release_options(parser):
    parser.add_argument("--release", choices=RULES_OF_RELEASE, default=list(RULES_OF_RELEASE)[-1],
                        help="the release to compare with (default: %(default)s, the latest)")
    parser.add_argument("--released-programs", type=pathlib.Path, metavar="DIR",
                        help="a folder with that release's sanquan and sanquan-node (default: $SANQUAN_RELEASED_BIN); "
                             "without one, the release is built from git history into build/released")


def released_programs(options, *, optimised=True):
    """The folder with the release's programs; later runs reuse the build."""
    release = options.release
    if given := options.released_programs or os.environ.get("SANQUAN_RELEASED_BIN"):
        folder = pathlib.Path(given).resolve()
        if not (folder / "sanquan-node").exists():
            sys.exit(f"{folder} has no sanquan-node; name the folder with the programs of {release}.")
        version = subprocess.check_output([folder / "sanquan-node", "--version"], text=True).strip()
        if not any(other[:7] in version for other in RULES_OF_RELEASE if other != release):
            return folder
        # `./check --long` runs every release, but the variable can name only one.
        if options.released_programs:
            sys.exit(f"{folder} holds {version}, not {release}; choose its release with --release.")
    source = ROOT / "build" / "released" / release
    print(f"Building {release} in {source}; the first time takes several minutes.", flush=True)
    if not source.exists():
        subprocess.run(["git", "clone", "--quiet", "--shared", "--no-checkout", ROOT, source], check=True)
    if subprocess.run(["git", "checkout", "--quiet", "--detach", release], cwd=source, check=False).returncode != 0:
        sys.exit(f"This clone lacks {release}. Run `git fetch --unshallow` and remove {source}, "
                 "or pass --released-programs.")
    build = source / "build" / ("ci" if optimised else "unoptimised")
    flags = [] if optimised else ["-DCMAKE_CXX_FLAGS_RELWITHDEBINFO=-O0 -w"]
    subprocess.run(["cmake", "--preset", "ci", "-B", build, *flags], cwd=source, check=True)
    subprocess.run(["cmake", "--build", build, "--target", "sanquan", "sanquan-node"], cwd=source, check=True)
    return build / "bin"


def with_client(network, bin_dir):
    """The same network, used through another release's `sanquan`."""
    other = copy.copy(network)
    other.bin_dir = bin_dir
    return other


def wait_for_flow(network):
    height = network.height() + 5
    wait_for(f"every node reaches height {height}",
             lambda: all(network.height([node]) >= height for node in network.nodes), 60)


def replace_program(network, node, programs):
    expect(f"{node.name} stops in order", node.stop() == 0)
    node.program = programs / "sanquan-node"
    network.start([node])
    wait_until_connected(network.nodes)
    wait_for_flow(network)


def rolling_programs(old, new, _rules):
    """A network made by the release gets new programs node by node under load, and one node goes back to the release."""
    with Network(old, validators=4) as network:
        network.start()
        before = fetch_voucher(network)
        with under_load(network) as answers:
            for node in network.nodes:
                replace_program(network, node, new)
            replace_program(network, network.nodes[0], old)
        network.agreed(max(heights_of(answers)))
        on_ledger(network, answers[::10])
        for voucher in (before, fetch_voucher(network)):
            network.cli("verify", voucher)
            with_client(network, new).cli("verify", voucher)
        stop_and_verify(network.nodes)
        print(f"  {len(answers)} transactions, all accepted", flush=True)


def rolling_upgrade(old, new, rules):
    """A network made by the release gets new programs node by node, then new rules, under the old client's load."""
    with Network(old, validators=4) as network:
        today = with_client(network, new)
        network.start()
        before = fetch_voucher(network)
        with under_load(network) as answers:
            for count, node in enumerate(network.nodes, 1):
                replace_program(network, node, new)
                # Any node of the first release holds the proposal back. Later ones do so until three validators are ready.
                if (behind := network.nodes[count:]) and (rules == 1 or count < 3):
                    expect_behind(today, node, behind, rules + 1)
                    # A node of the second release learns only the version that it shares with a peer, so it names all.
                    expect_behind(today, behind[0], behind if rules == 1 else network.nodes, rules + 1)
                print(f"  {node.name} runs the new program at height {network.height()}", flush=True)
            wait_for_rules(network.nodes, rules)
            decide(network, operate(today, *proposal_of(rules + 1)))
            wait_for_rules(network.nodes, rules + 1)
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
            expect(f"the release refuses upgraded data: {output}", code != 0 and REFUSAL_OF_RULES[rules] in output)
        print(f"  {len(answers)} transactions, all accepted", flush=True)


def missed_upgrade(old, new, rules):
    """An idle ledger adopts new rules while an old validator is down; that node needs only the new program."""
    with Network(old, validators=4, kind="demo") as network:
        late, *others = network.nodes
        for node in others:
            node.program = new / "sanquan-node"
        network.start(others)
        wait_until_connected(others)
        network.submit(1)
        height = str(network.height() + 8)
        decide(network, operate(with_client(network, new), *proposal_of(rules + 1), "--at-height", height))
        wait_for_rules(others, rules + 1)
        late.start()
        wait_for("the old program meets the proposal", lambda: STOP_OF_RULES[rules] in late.log(), 60)
        network.submit(3, node=others[0])
        late.stop()  # the second release has exited by itself
        late.program = new / "sanquan-node"
        network.start([late])
        wait_for_rules([late], rules + 1)
        network.agreed(max(heights_of(network.submit(3, node=late))))
        stop_and_verify([late])


def old_nodes_on_a_new_genesis(old, new, rules):
    """`network create --rules` with the release's version makes a ledger that both programs run together."""
    with Network(new, validators=4, flags=("--rules", str(rules))) as network:
        for node in network.nodes[::2]:
            node.program = old / "sanquan-node"
        network.start()
        network.agreed(max(heights_of(network.submit(20))))
        stop_and_verify(network.nodes)


def old_client_on_new_rules(old, new, _rules):
    """The release's client submits, proves, verifies and trades on a ledger that began with the newest rules."""
    with Network(new, validators=4, kind="demo") as network:
        network.start()
        released = with_client(network, old)
        released.cli("status")
        released.cli("verify", fetch_voucher(released))
        released.cli("bench", "--transactions", "40", "--batches", "2", "--batch-size", "10", "--assets", "256",
                     "--light", "5", "--connections", "2", "--batch-connections", "1")
        stop_and_verify(network.audits)


def wrong_clocks(old, new, rules):
    """Three new validators carry an old one through corrected clocks, and a slow new one follows two old ones."""
    for steps, released in ((correct_under_load, 1), (run_with_slow_clock, 2)):
        with Network(new, validators=4, flags=("--rules", str(rules))) as network:
            for node in network.validators[:released]:
                node.program = old / "sanquan-node"
            steps(network)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("programs", type=pathlib.Path, help="folder of today's sanquan and sanquan-node")
    add_release_options(parser)
    parser.add_argument("--build-only", action="store_true", help="build the release, and run no case")
    options = parser.parse_args()
    # No case measures speed, and optimising a release takes longer than all its cases.
    old = released_programs(options, optimised=False)
    if options.build_only:
        return 0
    new, rules = options.programs.resolve(), RULES_OF_RELEASE[options.release]
    cases = [rolling_upgrade, missed_upgrade] if rules < newest_rules(new) else []
    # A node cannot go back to the first release, which does not read today's data directory.
    cases += [rolling_programs] if rules > 1 else []
    cases += [mixed_trade] if rules > 2 else []  # earlier releases have neither `buy` nor `serve`
    cases += [trade_across_upgrade] if rules == 3 else []  # it plays the step to version 4
    cases += [subscriptions_across_upgrade] if rules in (4, 5) else []  # and this one the next two
    cases += [mixed_subscription] if rules > 3 else []
    failed = False
    for case in (*cases, old_nodes_on_a_new_genesis, old_client_on_new_rules, wrong_clocks):
        print(f"{case.__name__}: {case.__doc__}", flush=True)
        try:
            case(old, new, rules)
        except Failure as failure:
            print(f"  FAILED {failure}", flush=True)
            failed = True
    return int(failed)


if __name__ == "__main__":
    sys.exit(main())

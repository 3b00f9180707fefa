#!/usr/bin/env python3
"""Counts the instructions that the rules take for one licence and for one sale. The counts do not depend on the host.

A strict network carries each load. Its audit node then starts again without data, under valgrind's
callgrind, and executes the same blocks. What runs inside `apply_block` counts, in the blocks of the load.
"""

import argparse
import pathlib
import re
import shutil

from harness import BATCHES, LICENCES, STRICT, bench, note, run, running, table, wait_for
from released_cases import add_release_options, released_programs, with_client

# Of two options with the same pattern, callgrind forgets one. Neither pattern matches a lambda inside the function.
COUNT_THE_RULES = ("--collect-atstart=no", "--compress-strings=no", "--toggle-collect=?anquan::contracts::apply_block(*)",
                   "--dump-after=sanquan::contracts::apply_block(*)")
# A worker hashes the block's result. Under valgrind it often comes so late that the executor does that itself.
HASHING = re.compile(r"^cfn=sanquan::node::Executor::seal\(.*\ncalls=.*\n\S+ (\d+)", re.MULTILINE)
CATCH_UP_SECONDS = 900
# The name of each load, its key in the answer of `sanquan bench`, its options, and the trades that it makes.
LOADS = (
    ("licence", LICENCES, "--phases licences --transactions 4000 --parties 600 --assets 256", 1_000),
    ("sale in a batch", BATCHES, "--phases batches --batches 20 --assets 1000", 2_000),
)
TRIAL = (("licence", LICENCES, "--phases licences --transactions 16 --parties 4 --assets 256", 4),)


def first_height_after(node, moment_ms):
    height = int(node.status()["height"])
    while int(node.get(f"/v1/headers/{height}")["header"]["time_ms"]) >= moment_ms:
        height -= 1
    return height + 1


def execute_again(network, folder):
    """Has the audit node execute every block under callgrind, which writes the profile of block N to callgrind.N."""
    node, height = network.audits[0], network.height()
    node.stop()
    shutil.rmtree(node.data)
    node.start(under=("valgrind", "--tool=callgrind", *COUNT_THE_RULES, f"--callgrind-out-file={folder}/callgrind"))
    wait_for("the audit node executes every block", lambda: (folder / f"callgrind.{height + 1}").exists(), CATCH_UP_SECONDS)
    node.kill()
    return height


def instructions_in(profile):
    text = profile.read_text()
    return int(re.search(r"^(?:summary|totals): (\d+)", text, re.MULTILINE)[1]) - sum(map(int, HASHING.findall(text)))


def count(programs, client, load, keep):
    name, key, words, trades = load
    note(f"{programs}: {name}")
    with running(programs, flags=STRICT) as network:
        found = bench(with_client(network, client), *words.split())
        first = first_height_after(network.validators[0], found[key + "_began_ms"])
        last = execute_again(network, network.directory)
        profiles = [network.directory / f"callgrind.{height}" for height in range(first, last + 1)]
        if keep:
            folder = keep / name.replace(" ", "-")
            folder.mkdir(parents=True, exist_ok=True)
            for profile in profiles:
                shutil.copy(profile, folder)
        return sum(map(instructions_in, profiles)) / trades


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("programs", type=pathlib.Path, help="folder of sanquan and sanquan-node")
    parser.add_argument("--compare", action="store_true", help="also count a release, and print the ratios")
    parser.add_argument("--keep", type=pathlib.Path, metavar="DIR", help="keep this build's profiles there, for callgrind_annotate")
    parser.add_argument("--trial", action="store_true", help="use tiny sizes, to try the script; the figures mean nothing")
    add_release_options(parser)
    options = parser.parse_args()
    if not shutil.which("valgrind"):
        parser.error("valgrind is missing; on Debian, run `apt-get install valgrind`")
    rows = []
    for load in TRIAL if options.trial else LOADS:
        new = count(options.programs, options.programs, load, options.keep)
        old = count(released_programs(options), options.programs, load, None) if options.compare else None
        rows.append((load[0], new, old, new / old) if old else (load[0], new))
    table(("instructions for each", "this build", *((options.release, "ratio") if options.compare else ())), rows)


if __name__ == "__main__":
    run(main)

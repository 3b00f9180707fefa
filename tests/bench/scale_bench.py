#!/usr/bin/env python3
"""Measures larger networks and a larger state, with the newest rules and the policy's requirements.

`networks` runs 4, 7 and 10 validators, then 4 with a delay between them, and models four machines of 16 cores.
`assets` compares a million assets with 10,000: the speed of scattered sales, and a validator's peak memory.
"""

import argparse
import asyncio
import contextlib
import pathlib
import re

from harness import BATCHES, LICENCES, SINGLES, bench, note, number, run, running, table, verdict
from machine_model import Sampler, limits
from proxy import CHUNK, Link, Mesh

DELAY_MS = 30  # in each direction
# A block holds a weight of 6,000, and by default 2,000 transactions. A sale weighs 1, and the four steps of a licence 16.
TRADES_PER_BLOCK = {BATCHES: 6_000, SINGLES: 2_000, LICENCES: 375}


class DelayedLink(Link):
    """Delivers every chunk DELAY_MS after it came. It goes on reading meanwhile, so the delay does not limit the bandwidth."""

    async def pump(self, reader, writer):
        clock, chunks = asyncio.get_running_loop().time, asyncio.Queue(1024)

        async def receive():
            with contextlib.suppress(OSError):
                while chunk := await reader.read(4 * CHUNK):
                    await chunks.put((clock() + DELAY_MS / 1000, chunk))
            await chunks.put(None)

        receiving = asyncio.create_task(receive())
        with contextlib.closing(writer), contextlib.suppress(OSError):
            while item := await chunks.get():
                due, chunk = item
                await asyncio.sleep(due - clock())
                writer.write(chunk)
                await writer.drain()
        receiving.cancel()


def networks(options):
    rows = []

    def measure(name, transactions, batches, light, *flags, **shape):
        note(name)
        sizes = (("--transactions", 40, "--batches", 2, "--light", 3, "--assets", 256) if options.trial else
                 ("--transactions", transactions, "--batches", batches, "--light", light))
        with running(options.programs, **shape) as network:
            sampler = Sampler(network.validators[0])
            found = bench(network, "--phases", "latency,singles,batches,licences", *sizes, *flags, sample=sampler)
        rows.append((name, found[BATCHES], found[SINGLES], found[SINGLES + "_ratio"], found[LICENCES], found["finality_ms_p50"]))
        note(f"  batches {number(found[BATCHES])}/s, singles {number(found[SINGLES])}/s, licences {number(found[LICENCES])}/s")
        return sampler, found

    near, near_found = measure("4 validators", 12_000, 600, 21)
    measure("7 validators", 6_000, 300, 21, validators=7)
    measure("10 validators", 4_000, 200, 21, validators=10)
    far, far_found = measure(f"4 validators, {DELAY_MS} ms apart", 6_000, 400, 15, "--batch-connections", 96,
                             prepare=lambda nodes: Mesh(nodes, DelayedLink))
    table(("network", "sales/s in batches", "single sales/s", "singles ÷ L", "licence trades/s", "final at light load, p50, ms"), rows)
    # Single sales make small blocks, so their pace shows the delay and little else.
    pace = far.blocks_per_second(far_found, SINGLES)
    table(("load", "limit", "basis", "trades/s at most"),
          [(name, limit if at else f"**{limit}**", basis, f"{float(f'{rate:.2g}'):,.0f}")
           for name, phase in (("batches", BATCHES), ("singles", SINGLES), ("licences", LICENCES))
           for at, (rate, limit, basis) in enumerate(limits(near.costs(near_found, phase), pace, TRADES_PER_BLOCK[phase]))])


def peak_megabytes(node):
    status = pathlib.Path(f"/proc/{node.process.pid}/status").read_text()
    return int(re.search(r"VmHWM:\s*(\d+)", status)[1]) * 1024 / 1e6


def assets(options):
    counts, transactions, batches = ((256, 1_000), 40, 4) if options.trial else ((10_000, options.assets), 20_000, 2_000)

    def measure(count):
        note(f"{count:,} assets: registering, certifying and selling")
        with running(options.programs, options.validators) as network:
            sampler = Sampler(network.validators[0])
            found = bench(network, "--phases", "singles,batches", "--scatter", "--assets", count,
                          "--transactions", transactions, "--batches", batches, sample=sampler)
            found |= {phase + "_read": sampler.disk_reads(found, phase) for phase in (BATCHES, SINGLES)}
            return found | {"peak": max(map(peak_megabytes, network.validators)),
                            "keys": network.validators[0].metric("sanquan_state_keys")}

    # The small state is measured on both sides of the large one, because the machine's speed drifts.
    before, large, after = map(measure, (*counts, counts[0]))
    small = {key: (before[key] + after[key]) / 2 for key in (BATCHES, SINGLES, BATCHES + "_read", SINGLES + "_read", "peak", "keys")}

    def row(name, key, goal=""):
        return name, small[key], large[key], large[key] / small[key], goal

    table(("figure", *(f"{count:,} assets" for count in counts), "ratio", "goal"),
          [row("sales/s in batches of 100", BATCHES, verdict(large[BATCHES] / small[BATCHES], 0.8)),
           row("single sales/s", SINGLES, verdict(large[SINGLES] / small[SINGLES], 0.8)),
           row("peak memory of a validator, MB", "peak", verdict(large["peak"], 450, at_most=True)),
           *((f"bytes read from the disk per {name} sale", small[phase + "_read"], large[phase + "_read"], "", "")
             for name, phase in (("batched", BATCHES), ("single", SINGLES))),
           row("keys in the state", "keys")])


def main():
    parts = {"networks": networks, "assets": assets}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("programs", help="folder of sanquan and sanquan-node")
    parser.add_argument("part", choices=parts)
    parser.add_argument("--assets", type=int, default=1_000_000, help="for `assets`: size of the large state (default 1,000,000)")
    parser.add_argument("--validators", type=int, default=1, help="for `assets`: 1 (default), or 4 and more, which take much longer")
    parser.add_argument("--trial", action="store_true", help="use tiny sizes, to try the script; the figures mean nothing")
    options = parser.parse_args()
    parts[options.part](options)


if __name__ == "__main__":
    run(main)

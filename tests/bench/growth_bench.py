#!/usr/bin/env python3
"""Measures what questions cost in a market of 2,000 parties, and in one with a tenth of its deals and assets.

Both ledgers are kept for later runs. Costs are the node's processor time, and the two nodes are asked in turn.
release_bench.py has the market's trades a second.
"""

import argparse
import concurrent.futures
import contextlib
import ctypes
import dataclasses
import functools
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import threading
import time
from collections.abc import Callable, Sequence
from statistics import median, quantiles

from harness import note, run, table, verdict

# isort: split
from guarantees.play import AUDITOR, EX
from large_market import LOT_DEALS, RARE_WORD, SMALL, KeptNetwork, LargeMarket, party
from market_questions import PATIENCE_SECONDS, READERS, Reader, questions
from network import wait_for
from postgres import Postgres

TIMES = 10
OWN_GOAL, PAGE_GOAL, WHOLE_GOAL, INBOX_GOAL = 1.5, 2, 12, 3
NOISE_MS = 1  # A route is not named for a smaller difference.
IDLE_MS = 20  # of processor time in a second
REPEAT_MS = 1_000  # A question is not repeated once it has cost so much.
INBOX, ALERTS = "/v1/waiting?limit=8", "/v1/reports/alerts?deals=true&limit=20"
# These add up a period or the whole state, so they may grow with the ledger though their answer is short.
SUMS = re.compile(r"/v1/(reports/(?!alerts|descendants)|books/(month|invoices))")
YEAR = f"report year {{year}} -o {{folder}}/year --as {AUDITOR}"
COMMANDS = {
    **{f"a small member's `{name}`": (f"{name} --as {SMALL}", OWN_GOAL) for name in ("waiting", "deals", "holdings", "statement")},
    "a small member's `trace`": (f"trace {{asset}} --as {SMALL}", OWN_GOAL),
    "a search with six hits": (f"market search {RARE_WORD}", OWN_GOAL),
    "`report due`": (f"report due --as {AUDITOR}", WHOLE_GOAL),
    "an export of all deals": (f"deals --csv --as {AUDITOR}", WHOLE_GOAL),
    "the exchange's statement": (f"statement --as {EX}", WHOLE_GOAL),
    "the year's report": (YEAR, WHOLE_GOAL),
}


@dataclasses.dataclass
class Cost:
    ms: float
    size: int  # of the answer, in bytes
    refusal: str = ""


class Side:
    """One of the two markets, and the ways to ask it."""

    def __init__(self, market: LargeMarket) -> None:
        self.market, self.network, self.node = market, market.network, market.network.nodes[0]
        self.readers = {name: Reader(self.network, who) for name, who in READERS.items()}

    def spent_ms(self) -> float:
        clock = ctypes.c_int()
        ctypes.CDLL(None).clock_getcpuclockid(self.node.process.pid, ctypes.byref(clock))
        return 1000 * time.clock_gettime(clock.value)

    def wait_until_idle(self) -> None:
        samples = [-float("inf")]

        def is_idle() -> bool:
            samples.append(self.spent_ms())
            return samples[-1] - samples[-2] < IDLE_MS
        wait_for("the node is idle", is_idle, PATIENCE_SECONDS, poll_seconds=1)

    def wait_for_indexes(self) -> None:
        note(f"Waiting for the indexes of {self.market.deals:,} deals")
        for target in ("/v1/journal?order=desc&limit=1", INBOX, ALERTS, f"/v1/shop?q={RARE_WORD}"):
            self.readers["regulator"].get(target)
        self.wait_until_idle()

    def request(self, reader: str, target: str) -> Cost:
        self.readers[reader].get("/v1/rules/label?key=sensor")  # Connecting and a spent budget must not count.
        before = self.spent_ms()
        answer = self.readers[reader].ask(target)
        return Cost(self.spent_ms() - before, len(answer.body), "" if answer.status == 200 else answer.json()["code"])

    def command(self, words: str) -> Cost:
        names = self.market.names
        with tempfile.TemporaryDirectory() as folder, tempfile.TemporaryFile() as output:
            filled = [word.format(folder=folder, year=names["day"][:4], **names) for word in words.split()]
            before = self.spent_ms()
            done = subprocess.run([self.network.bin_dir / "sanquan", "--profile", self.network.root, *filled],
                                  stdin=subprocess.DEVNULL, stdout=output, stderr=subprocess.PIPE, text=True, check=False)
            refusal = f"exit {done.returncode}: {' '.join(done.stderr.split())[-300:]}" if done.returncode else ""
            return Cost(self.spent_ms() - before, output.tell(), refusal)

    def first_alerts(self) -> Cost:
        self.node.stop(PATIENCE_SECONDS)
        self.network.start()
        self.wait_until_idle()
        return self.request("regulator", ALERTS)


def in_turn(asks: Sequence[Callable[[], Cost]], runs: int) -> list[Cost]:
    """The median cost of each. A refusal in any run is kept."""
    found: list[list[Cost]] = []
    while len(found) < runs and sum(cost.ms for turn in found for cost in turn) < REPEAT_MS:
        found.append([ask() for ask in asks])
    return [Cost(median(cost.ms for cost in own), own[-1].size, max(cost.refusal for cost in own)) for own in zip(*found, strict=True)]


def judge_route(route: str, small: Cost, large: Cost) -> str:
    """What is wrong, or nothing. Some routes rightly refuse some readers at every size."""
    if small.refusal != large.refusal or large.refusal in ("TOO_LONG", "TIMEOUT", "RATE_LIMITED"):
        return f"refused: {large.refusal or small.refusal}"
    allowed = WHOLE_GOAL if SUMS.match(route) else PAGE_GOAL * max(1, large.size / max(1, small.size))
    return "grows faster than its answer" if large.ms > allowed * small.ms + NOISE_MS else ""


def time_routes(sides: Sequence[Side], options: argparse.Namespace) -> None:
    asked, rows = [questions(side.market) for side in sides], []
    for route in filter(options.only.search, asked[0]):
        for targets in zip(*(one[route] for one in asked), strict=True):
            for reader in READERS:
                small, large = in_turn([functools.partial(side.request, reader, target)
                                        for side, target in zip(sides, targets, strict=True)], options.runs)
                problem = judge_route(route, small, large)
                note(f"  {targets[1]} as the {reader}: {small.ms:.1f} and {large.ms:.1f} ms {problem}")
                rows.append((targets[1], reader, small.ms, large.ms, large.ms / small.ms,
                             large.refusal or large.size / max(1, small.size), problem))
    heads = ("request", "reader", "ms at a tenth", "ms", "cost grew", "answer grew", "problem")
    table(heads, rows)
    named = [row for row in rows if row[-1]]
    print(f"{len(named)} of {len(rows)} requests grow faster than their answers, or are refused for their size.\n")
    if named:
        table(heads, named)


def time_goals(sides: Sequence[Side], options: argparse.Namespace) -> None:
    goals: dict[str, tuple[Sequence[Callable[[], Cost]], float]] = {
        name: ([functools.partial(side.command, words) for side in sides], goal) for name, (words, goal) in COMMANDS.items()}
    goals["the first alerts after a restart"] = ([side.first_alerts for side in sides], PAGE_GOAL)
    rows = []
    for name in filter(options.only.search, goals):
        asks, goal = goals[name]
        small, large = in_turn(asks, options.runs)
        ratio = large.ms / small.ms
        rows.append((name, small.ms, large.ms, ratio, large.refusal or small.refusal or verdict(ratio, goal, at_most=True)))
        note(f"  {name}: {small.ms:.1f} and {large.ms:.1f} ms, {rows[-1][-1]}")
    table(("question", "ms at a tenth", "ms", "ratio", "goal"), rows)


def ask_inboxes(readers: Sequence[Reader]) -> tuple[float, float, int]:
    """Each reader connects and asks once, evenly over a minute. Returns p50 and p99 on the wall clock, and the number refused."""
    began, abandoned = time.monotonic(), threading.Event()

    def ask(number: int) -> tuple[float, bool]:
        due = began + 60 * (number + 1) / len(readers)
        if abandoned.wait(due - time.monotonic()):
            raise concurrent.futures.CancelledError
        with contextlib.closing(readers[number]) as reader:
            status = reader.ask(INBOX).status
        return 1000 * (time.monotonic() - due), status != 200
    with concurrent.futures.ThreadPoolExecutor(64) as pool:
        try:
            times, refusals = zip(*pool.map(ask, range(len(readers))), strict=True)
        finally:
            abandoned.set()  # after a failure or Ctrl-C, no reader waits for its turn
    return median(times), quantiles(times, n=100, method="inclusive")[-1], sum(refusals)


def time_inboxes(sides: Sequence[Side], options: argparse.Namespace) -> None:
    side, ended = sides[-1], threading.Event()
    note(f"Making certificates for {options.members} members")
    readers = [Reader(side.network, party(number * side.market.parties // options.members)) for number in range(options.members)]

    def report() -> str:
        refusal = ""
        while not ended.is_set() and not refusal:
            refusal = side.command(YEAR).refusal
        return refusal
    note("A minute of inboxes alone")
    alone = ask_inboxes(readers)
    note("A minute of inboxes while the year's report runs")
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        reports = pool.submit(report)
        try:
            beside = ask_inboxes(readers)
        finally:
            ended.set()
    outcome = reports.result() or ("missed" if alone[2] + beside[2] else verdict(beside[1] / alone[1], INBOX_GOAL, at_most=True))
    table((f"{options.members} inboxes a minute", "p50, ms", "p99, ms", "refused", "goal"),
          [("alone", *alone[:2], str(alone[2]), ""), ("beside the year's report", *beside[:2], str(beside[2]), outcome)])


def show_sizes(sides: Sequence[Side], _: argparse.Namespace) -> None:
    def row(side: Side) -> list[float]:
        memory = side.node.memory_bytes()
        side.node.stop(PATIENCE_SECONDS)  # so that no compaction removes a file meanwhile
        disk = [sum(file.stat().st_size for file in side.node.data.glob(f"{store}*/**/*")) for store in ("blocks", "index", "state")]
        side.network.start()
        side.wait_until_idle()
        return [side.market.deals, *(size / 1e6 for size in (*disk, memory)), side.spent_ms() / 1000]
    table(("deals", "blocks, MB", "indexes, MB", "state log, MB", "memory, MB", "processor seconds to start"), list(map(row, sides)))


def time_mirror(sides: Sequence[Side], _: argparse.Namespace) -> None:
    def row(side: Side) -> list[float]:
        note(f"Mirroring {side.market.deals:,} deals")
        with Postgres(durable=True) as server:
            server.start()
            began, before = time.monotonic(), side.spent_ms()
            side.network.cli("mirror", "--as", AUDITOR, "--postgres", server.uri(), "--once", seconds=None)
            return [side.market.deals, time.monotonic() - began, (side.spent_ms() - before) / 1000,
                    int(server.run("SELECT sum(journal_rows) FROM sanquan.blocks")),
                    int(server.run("SELECT pg_database_size(current_database())")) / 1e6]
    table(("deals", "seconds to mirror", "the node's processor seconds", "rows of the journal", "database, MB"), list(map(row, sides)))


def build(options: argparse.Namespace, deals: int) -> pathlib.Path:
    """The folder of a market of this size. A new one grows from a copy of the largest smaller one."""
    folder: pathlib.Path = options.keep / str(deals)
    if folder.exists():
        return folder
    unfinished = folder.with_suffix(".building")
    shutil.rmtree(unfinished, ignore_errors=True)
    if smaller := [int(one.name) for one in options.keep.glob("*") if one.name.isdigit() and int(one.name) < deals]:
        shutil.copytree(options.keep / str(max(smaller)), unfinished)
    note(f"Building {deals:,} deals in {unfinished}")
    with KeptNetwork(options.programs, unfinished) as network:
        network.start()
        market = LargeMarket(network, options.parties)
        market.grow(deals, lambda done: note(f"  {done:,} deals"))
        Side(market).wait_for_indexes()  # Otherwise a larger market that grows from this one would repeat the work.
    return unfinished.rename(folder)


PARTS = {"routes": time_routes, "goals": time_goals, "inboxes": time_inboxes, "sizes": show_sizes, "mirror": time_mirror}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("programs", type=pathlib.Path, help="folder of sanquan and sanquan-node")
    parser.add_argument("--keep", type=pathlib.Path, default="/var/tmp/sanquan-market", help="folder of the ledgers (default %(default)s)")
    parser.add_argument("--deals", type=int, default=300_000, help="of the larger ledger, in whole thousands (default 300,000)")
    parser.add_argument("--parties", type=int, default=2_000, help="of a new market (default 2,000)")
    parser.add_argument("--members", type=int, default=500, help="who ask for their inboxes (default 500)")
    parser.add_argument("--parts", nargs="+", choices=PARTS, default=list(PARTS)[:-1], help="default: all but the mirror")
    parser.add_argument("--only", type=re.compile, default="", metavar="REGEX", help="only these routes and goals")
    parser.add_argument("--runs", type=int, default=7, help="of each question, until it has cost a second (default 7)")
    options = parser.parse_args()
    if options.deals <= 0 or options.deals % (TIMES * LOT_DEALS):
        parser.error("--deals must be a positive multiple of 1,000")
    if options.parties < 10 or options.members < 2 or options.runs < 1:
        parser.error("give at least 10 parties, 2 members and 1 run")
    os.environ["SANQUAN_TEST_KEYS"] = "1"
    folders = [build(options, deals) for deals in (options.deals // TIMES, options.deals)]
    with contextlib.ExitStack() as stack:
        sides = []
        for folder in folders:
            network = stack.enter_context(KeptNetwork(options.programs, folder))
            network.start()
            sides.append(Side(LargeMarket(network)))
        for part in options.parts:
            for side in sides:
                side.wait_for_indexes()
            PARTS[part](sides, options)


if __name__ == "__main__":
    run(main)

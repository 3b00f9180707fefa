#!/usr/bin/env python3
"""Measures an authority's desk with many open registrations, and checks that paging through it loses no task."""

import argparse
import http.client
import json
import pathlib
import statistics
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "e2e"))
from api_cases import Keys
from guarantees.play import IA, SA, Play, digest
from harness import note, run, running, table
from network import expect, wait_for

BATCH = 500
PAGE = 50
REPEATS = 5
TASKS_PER_CASE = 2  # grading and certificate


def submit(play, sender, operations):
    play.cli("submit", "--file", "-", "--wait", "final", stdin=json.dumps({"as": sender, "operations": operations}))


def register(play, cases):
    """The informatisation authority has no quota of uncertified assets."""
    for start in range(0, cases, BATCH):
        numbers = range(start, min(cases, start + BATCH))
        submit(play, IA, [{"register_asset": play.registration(IA, f"station-{number:06}")} for number in numbers])
        note(f"  {numbers.stop} registered")


class Desk:
    def __init__(self, network):
        host, port = network.validators[0].address("client")
        self.connection = http.client.HTTPSConnection(host, port, timeout=60, context=Keys(network).context(SA))

    def page(self, query):
        """(tasks, their number on all pages, the next cursor). Waits when the reader's budget is spent."""
        def ask():
            self.connection.request("GET", f"/v1/waiting?{query}")
            answer = self.connection.getresponse()
            body = json.load(answer)
            expect(f"{query}: {body}", answer.status in (200, 429))
            return answer.status == 200 and body
        body = wait_for("the desk answers", ask, 120)
        tasks, counts = (one["rows"] for one in body["tables"])
        return tasks, sum(int(kind["items"]) for kind in counts), body.get("next_cursor")

    def milliseconds(self, query):
        def once():
            began = time.monotonic()
            self.page(query)
            return (time.monotonic() - began) * 1000
        return statistics.median(once() for _ in range(REPEATS))

    def walk(self):
        """The ids of all tasks, and the cursor of the last page."""
        ids, cursor = [], ""
        while True:
            tasks, _, following = self.page(f"limit={BATCH}&cursor={cursor}")
            ids += [task["id"] for task in tasks]
            if not following:
                return ids, cursor
            cursor = following


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("bin", help="folder of the optimised programs")
    parser.add_argument("--cases", type=int, default=10_000)
    options = parser.parse_args()
    total = options.cases * TASKS_PER_CASE
    with running(options.bin, validators=1, flags=()) as network:
        play = Play(network)
        register(play, options.cases)
        desk = Desk(network)
        wait_for("every public notice ends", lambda: desk.page("limit=1")[1] == total, 120)
        ids, last = desk.walk()
        expect(f"the pages hold each of {total} tasks once, not {len(ids)}", len(ids) == len(set(ids)) == total)
        newest = f"q=station-{options.cases - 1:06}"
        expect("a search finds the newest case", len(desk.page(newest)[0]) == TASKS_PER_CASE)
        queries = {"first page": "", "last page": f"cursor={last}", "one kind": "kind=certify", "search": newest}
        table([f"{total:,} tasks", "ms"],
              [[name, desk.milliseconds(f"limit={PAGE}&{query}")] for name, query in queries.items()])

        graded = desk.page(f"limit={PAGE}&kind=grade")[0]
        submit(play, SA, [{"review_grading": {"asset": task["asset"], "level": "GENERAL", "evidence": digest("checked")}}
                          for task in graded])
        expect("a bulk decision ends exactly its tasks", desk.page("limit=1")[1] == total - len(graded))
        print(f"{total:,} tasks were counted, and the pages held each of them once.")


if __name__ == "__main__":
    run(main)

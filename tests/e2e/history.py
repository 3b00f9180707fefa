"""What clients were told while faults happened, checked afterwards against the ledger.

Each transaction pays one fen into one account, and its receipt names the new balance. That balance must equal the payment's
position in the final ledger, so a lost, repeated or reordered payment shows.
"""

import contextlib
import http.client
import json
import threading
from concurrent.futures import ThreadPoolExecutor

from network import TLS, Failure, expect, heights_of, wait_for

BATCH = 20


def ledger_entries(node, last):
    """(id, height) of every transaction up to the height `last`, in order."""
    entries = []
    with contextlib.closing(http.client.HTTPSConnection(*node.address("client"), timeout=30, context=TLS)) as connection:
        connection.request("GET", "/v1/events?after=0")
        for line in connection.getresponse():
            if line.startswith(b"data:"):
                block = json.loads(line[5:])
                entries += [(one["id"], block["height"]) for one in block["transactions"]]
                if int(block["height"]) == last:
                    return entries
    raise Failure(f"{node.name} lacks blocks below {last}")


class History:
    """All payments of one network must go through here, or have their answers added to `answers`."""

    def __init__(self, network):
        self.network = network
        self.answers = []

    def pay(self, count, **options):
        """Payments that must succeed."""
        self.answers.extend(self.network.submit(count, **options))

    @contextlib.contextmanager
    def flowing(self):
        """Keeps two clients paying; their requests may fail."""
        done = threading.Event()

        def flow():
            while not done.is_set():
                self.answers.extend(self.network.load(BATCH, connections=2, timeout_ms=5_000).finish())

        with ThreadPoolExecutor(1) as pool:
            running = pool.submit(flow)
            try:
                yield
            finally:
                done.set()
                running.result()

    def wait_for_blocks(self, count):
        height = self.network.height() + count
        wait_for(f"the ledger reaches height {height}", lambda: self.network.height() >= height, 60)

    def judge(self):
        """Nothing acknowledged is lost, nothing happened twice, and nobody voted twice."""
        self.pay(1)
        last = max(heights_of(self.answers))
        self.network.agreed(last)
        running = [node for node in self.network.nodes if node.running()]
        entries = ledger_entries(running[0], last)
        expect("no transaction is in the ledger twice", len(dict(entries)) == len(entries))
        sent = {answer.get("id") for answer in self.answers}
        payments = [entry for entry in entries if entry[0] in sent]
        positions = {entry: position for position, entry in enumerate(payments, 1)}
        final = [answer for answer in self.answers if "receipt" in answer]
        for answer in final:
            expect(f"a final payment is accepted: {answer}", answer["accepted"])
            facts = {fact["name"]: fact["value"] for fact in answer["receipt"]["results"][0]["facts"]}
            position = positions.get((answer["id"], answer["height"]))
            expect(f"the ledger has this payment at position {position}: {answer}", position == int(facts["balance"]))
        for node in running:
            expect(f"{node.name} saw no equivocation", node.metric("sanquan_evidence_total") == 0)
        print(f"  {len(final)} acknowledged, none lost or repeated; {len(self.answers) - len(final)} unanswered")

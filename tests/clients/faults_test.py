"""Goal: a node that fails or lies never makes the Python client pay twice, sign something else or miss a block.

Method: scripted TLS servers on loopback give the answers and record the requests.
"""

import itertools
import json
import pickle

import sanquan
from offline_test import CHAIN, error_of
from scripted import HANG_UP, KEY, ScriptedCase, blocks, problem
from vouchers import recordings

OPERATION = {"settle_order": {"order": "o-1"}}
SIGNED = sanquan.Transaction.build(CHAIN, "X-A", [OPERATION]).sign(KEY)
FINAL = 200, {"id": SIGNED.id, "duplicate": False, "stage": "final", "accepted": True, "height": "7", "receipt": {}}


class Faults(ScriptedCase):
    def test_retries_send_the_same_bytes(self):
        client = self.client([HANG_UP], [problem(429, "POOL_FULL"), problem(504, "TIMEOUT"), FINAL])
        self.assertEqual(client.submit(SIGNED).height, 7)
        self.assertEqual([body for _, body in self.seen], [bytes(SIGNED)] * 6)

    def test_a_lost_answer_leaves_the_outcome_unknown(self):
        expired = problem(400, "EXPIRED")
        self.assertNotIsInstance(error_of(self.client([expired]).submit, SIGNED), sanquan.OutcomeUnknown)
        for first in (HANG_UP, problem(504, "TIMEOUT"), (200, b"<html>"), (200, FINAL[1] | {"id": "00"}),
                      (202, {"id": SIGNED.id, "duplicate": False, "stage": "admitted"})):
            error = error_of(self.client([first, expired]).submit, SIGNED)
            self.assertEqual(pickle.loads(pickle.dumps(error)).transaction, SIGNED)

    def test_a_released_node_may_answer_429_after_admission(self):
        for detail, is_unknown in (("too many unread responses for 10.0.0.1", True), ("answers that 10.0.0.1 has not read", True),
                                   ("16 others wait for this transaction already", True), ("too many requests from 10.0.0.1", False)):
            script = [problem(429, "RATE_LIMITED", detail), problem(400, "EXPIRED")]
            errors = [error_of(self.client(script).submit, SIGNED), *self.client(script).submit_all([SIGNED] * 2)]
            self.assertEqual([isinstance(error, sanquan.OutcomeUnknown) for error in errors], [is_unknown] * 3)

    def test_a_bundle_retries_only_what_is_open(self):
        lines = [FINAL[1], *(problem(status, code)[1] | {"status": status} for status, code in ((403, "SIG_INVALID"), (504, "TIMEOUT")))]
        client = self.client([(200, "".join(json.dumps(line) + "\n" for line in lines).encode()), problem(400, "EXPIRED")])
        self.assertEqual(list(map(type, client.submit_all([SIGNED] * 3))), [sanquan.Outcome, sanquan.SanquanError, sanquan.OutcomeUnknown])
        self.assertEqual(len(self.seen), 2)

    def test_a_lost_bundle_leaves_every_outcome_unknown(self):
        for first in (HANG_UP, (200, b"<html>"), (200, b"{}\n{}\n")):
            errors = self.client([first, problem(400, "EXPIRED")]).submit_all([SIGNED] * 2)
            self.assertEqual(list(map(type, errors)), [sanquan.OutcomeUnknown] * 2)

    def test_an_older_node_is_offered_one_bundle(self):
        outcomes = self.client([problem(404, "NO_SUCH_RESOURCE"), FINAL]).submit_all([SIGNED] * 4, connections=2)
        self.assertEqual([one.height for one in outcomes], [7] * 4)
        self.assertEqual([":bundle" in path for path, _ in self.seen], [True] + [False] * 4)

    def test_a_lagging_node_does_not_hide_a_transaction(self):
        self.assertTrue(self.client([problem(404, "NOT_FOUND")], [FINAL]).outcome(SIGNED.id).accepted)

    def test_an_impostor_receives_nothing(self):
        for pin in ("00" * 32, ""):
            self.assertEqual(error_of(self.client([FINAL], tls_pin=pin).submit, SIGNED).code, "WRONG_SERVER")
            self.assertEqual(self.seen, [])
        self.assertTrue(self.client([FINAL], ca_file=self.certificate).submit(SIGNED).accepted)

    def test_other_prepared_bytes_are_refused(self):
        client = self.client([(200, {"id": SIGNED.id, "body": SIGNED.body.hex(), "message": SIGNED.message.hex()})])
        self.assertEqual(error_of(client.prepare, {"settle_order": {"order": "o-2"}}).code, "BAD_ANSWER")

    def test_a_dry_run_withholds_our_signature(self):
        self.client([FINAL]).dry_run(SIGNED)
        self.assertEqual(json.loads(self.seen[0][1])["signatures"], [])

    def test_one_node_cannot_postdate_a_transaction(self):
        tomorrow = sanquan.from_now(days=1)
        ahead, behind = [(200, {"time_ms": str(tomorrow)})], [(200, {"time_ms": "1"})]
        self.assertLess(int(self.client(ahead, *[behind] * 3).build(OPERATION).content["valid_until_ms"]), tomorrow)
        self.assertGreater(int(self.client(*[ahead] * 4).build(OPERATION).content["valid_until_ms"]), tomorrow)

    def test_events_resume_without_gaps(self):
        client = self.client([blocks(1, 2), blocks(4)], [blocks(3, 5)])
        self.assertEqual([event.height for event in itertools.islice(client.events(0), 4)], [1, 2, 3, 4])
        self.assertEqual([path for path, _ in self.seen], [f"/v1/events?after={height}" for height in (0, 2, 3)])

    def test_events_stop_when_the_ledger_has_lost_our_block(self):
        ours = "5-500-" + "a" * 64

        def after(*positions):
            named = "".join(f'event: position\ndata: {{"position":"{one}"}}\n\n' for one in positions)
            return next(self.client([(200, named.encode() + blocks(6)[1])]).events(ours))
        self.assertEqual(after("3-300-" + "b" * 64, ours).height, 6)
        for other in ("5-500-" + "b" * 64, "3-501-" + "b" * 64):
            self.assertEqual(error_of(after, other).code, "HISTORY_CHANGED")

    def test_a_voucher_of_something_else_is_refused(self):
        expected, files = next(recordings())
        client = self.client([(200, files["absent-at.voucher"])], chain=sanquan.Chain(expected["genesis_digest"]))
        for key in ("asset/OTHER", "organisation/X-NOBODY"):
            self.assertEqual(error_of(client.state_voucher, key).code, "BAD_ANSWER")
        self.assertEqual(error_of(client.receipt_voucher, SIGNED.id).code, "BAD_ANSWER")

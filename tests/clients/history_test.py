"""Goal: the Python client finds pruned history in an archive, and never takes the word of a node that lacks blocks.

Method: scripted nodes each state a height, and give one answer to every other question.
"""

from unittest import mock

import sanquan
from offline_test import CHAIN, error_of
from scripted import HANG_UP, ScriptedCase, blocks, problem

WHOLE, SHORT, PARTIAL = (200, {"rows": 2}), (200, {"rows": 1}), (200, b'{"history_from":"9"}')
DENIAL, PRUNED = problem(404, "NOT_FOUND"), problem(503, "HISTORY_PRUNED")
GAP = 404, DENIAL[1] | {"history_from": "9"}
PAYMENT, STATEMENT = "/v1/transactions/00", "/v1/statement"


class History(ScriptedCase):
    def setUp(self):
        super().setUp()
        self.enterContext(mock.patch("sanquan.lagging_nodes.CATCH_UP_SECONDS", 0))

    def node(self, answer, *heights, role="validator", behind=0):
        coming = iter(heights)

        def reply(request):
            if request.path != "/v1/status":
                return answer
            return 200, {"height": str(next(coming, heights[-1])), "health": {"blocks_behind": str(behind)}}
        return sanquan.Node(self.serve([reply]), self.pin, role=role)

    def reader(self, *nodes):
        return self.enterContext(sanquan.Client(sanquan.Profile(CHAIN, nodes)))

    def with_archive(self, first, second, *heights):
        return self.reader(self.node(first, 80), self.node(second, *heights, role="audit"))

    def test_pruned_history_is_asked_of_the_audit_node(self):
        for first in (GAP, PARTIAL, PRUNED):
            self.assertEqual(self.with_archive(first, WHOLE, 80).get(STATEMENT), WHOLE[1])
        self.assertEqual(error_of(self.with_archive(GAP, HANG_UP, 80).get, PAYMENT).code, "HISTORY_PRUNED")
        self.assertEqual(error_of(self.with_archive(GAP, DENIAL, 80).get, PAYMENT).code, "NOT_FOUND")
        self.assertEqual(self.with_archive(PARTIAL, HANG_UP, 80).get(STATEMENT)["history_from"], "9")
        self.assertEqual(next(self.with_archive(PRUNED, blocks(1), 80).events(after=0)).height, 1)

    def test_a_recorded_loss_is_named_unless_somebody_knows_better(self):
        lost = 503, PRUNED[1] | {"history_lost": {"first_block": "60"}, "detail": "HISTORY_LOST: blocks 1 to 59"}
        for answers in ((lost, PRUNED), (PRUNED, lost)):
            reader = self.with_archive(*answers, 80)
            for error in (error_of(reader.get, STATEMENT), error_of(next, reader.events(after=0))):
                self.assertEqual(str(error), "HISTORY_LOST: blocks 1 to 59")
        self.assertEqual(self.with_archive(lost, WHOLE, 80).get(STATEMENT), WHOLE[1])
        self.assertEqual(error_of(self.with_archive(lost, DENIAL, 80).get, PAYMENT).code, "NOT_FOUND")

    def test_an_archive_that_lags_is_not_believed(self):
        errors = [error_of(self.with_archive(PRUNED, SHORT, 79).get, STATEMENT), error_of(self.with_archive(GAP, DENIAL, 79).get, PAYMENT),
                  error_of(next, self.with_archive(PRUNED, blocks(1), 79).events(after=0)),
                  error_of(self.reader(self.node(DENIAL, 79), self.node(GAP, 80)).get, PAYMENT)]
        for error in errors:
            self.assertRegex(str(error), "^HISTORY_PRUNED: .* block 79 of 80")
        self.assertEqual(self.with_archive(PARTIAL, SHORT, 79).get(STATEMENT)["history_from"], "9")

    def test_without_both_heights_nobody_is_believed(self):
        for first, second in ((None, 80), (80, None)):
            reader = self.reader(self.node(PRUNED, first), self.node(SHORT, second))
            self.assertEqual(error_of(reader.get, STATEMENT).code, "HISTORY_PRUNED")

    def test_a_node_that_is_current_or_catches_up_answers(self):
        self.assertEqual(self.reader(self.node(PRUNED, 80), self.node(SHORT, 2), self.node(WHOLE, 81)).get(STATEMENT), WHOLE[1])
        with mock.patch("sanquan.lagging_nodes.CATCH_UP_SECONDS", 30):
            self.assertEqual(self.with_archive(PRUNED, WHOLE, 79, 80).get(STATEMENT), WHOLE[1])

    def test_a_node_that_knows_of_its_lag_answers_only_for_fixed_heights(self):
        nodes = self.node(SHORT, 2, behind=78), self.node(WHOLE, 80)
        self.assertEqual([self.reader(*nodes).get(STATEMENT, to=to)["rows"] for to in (None, "2026-12-31", 2)], [2, 2, 1])
        late = self.node(DENIAL, 2, behind=78)
        self.assertEqual(error_of(self.reader(late, self.node(DENIAL, 80)).get, PAYMENT).code, "NOT_FOUND")
        with mock.patch("sanquan.transport.is_transient", return_value=False):  # no retries
            self.assertEqual(error_of(self.reader(late).get, PAYMENT).code, "NODE_BEHIND")

"""Submitting transactions, alone or many in one request (POST /v1/transactions:bundle)."""

import asyncio
from collections.abc import Sequence

from .errors import OutcomeUnknown, SanquanError, require
from .profile import Node
from .transaction import Outcome, Stage, Transaction
from .transport import Request, Transport, is_node_specific, leaves_doubt, parse_json, problem_of

BUNDLE_SIZE = 32
_BUNDLE_BYTES_MAX = 256 << 10


class Submitter:
    """Sends alone, with the usual retries, whatever a bundle did not settle."""

    def __init__(self, transport: Transport, wait: Stage) -> None:
        self._transport, self._wait = transport, wait
        self._without_bundles: set[Node] = set()

    async def alone(self, transaction: Transaction, *, in_doubt: bool = False) -> Outcome:
        request = Request(f"/v1/transactions?wait={self._wait}", bytes(transaction), "application/x-protobuf", in_doubt=in_doubt)
        try:
            answer = await self._transport.request(request)
            request.in_doubt = True
            return self._outcome(transaction, answer)
        except SanquanError as error:
            if request.in_doubt:
                raise OutcomeUnknown(transaction, error) from error
            raise

    async def together(self, transactions: Sequence[Transaction]) -> list[Outcome | SanquanError]:
        body = b"".join(len(raw).to_bytes(4, "big") + raw for raw in map(bytes, transactions))
        request = Request(f"/v1/transactions:bundle?wait={self._wait}", body, "application/vnd.sanquan.bundle")
        node = self._transport.nodes[0]
        if len(transactions) > 1 and len(body) <= _BUNDLE_BYTES_MAX and node not in self._without_bundles:
            try:
                answer = await self._transport.ask(node, request, self._transport.timeout / 2)
                request.in_doubt = True
                require(answer.count(b"\n") == len(transactions), "BAD_ANSWER", "the response needs one line for each transaction")
                return await asyncio.gather(*map(self._settle, transactions, answer.split(b"\n")))
            except SanquanError as error:
                self._without_bundles.add(node)
                if error.status is None:
                    self._transport.demote(node)
        return await asyncio.gather(*(self._retry(one, in_doubt=request.in_doubt) for one in transactions))

    def _outcome(self, transaction: Transaction, answer: bytes) -> Outcome:
        outcome = Outcome.from_json(transaction.id, parse_json(answer))
        require(self._wait == "admitted" or outcome.stage != "admitted", "TIMEOUT", "the transaction is not final yet")
        return outcome

    async def _settle(self, transaction: Transaction, line: bytes) -> Outcome | SanquanError:
        try:
            return self._outcome(transaction, line)
        except SanquanError:
            error = problem_of(line)
        if is_node_specific(error) or leaves_doubt(error):
            return await self._retry(transaction, in_doubt=leaves_doubt(error))
        return error

    async def _retry(self, transaction: Transaction, *, in_doubt: bool) -> Outcome | SanquanError:
        try:
            return await self.alone(transaction, in_doubt=in_doubt)
        except SanquanError as error:
            return error

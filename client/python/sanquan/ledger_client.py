"""Reads, signs and submits. The typed calls of `trade` are built on this, and `AsyncClient` offers both."""

import asyncio
import copy
import json
import math
import time
from collections.abc import AsyncGenerator, Iterable, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Literal, Self, cast

from . import answers, wire
from .amounts import Currencies
from .codec import Json
from .errors import Refused, SanquanError, require
from .events import Event, Position, read_events
from .keys import Signer
from .lagging_nodes import LagGuard, name_loss
from .profile import Profile
from .proof.voucher import verify
from .references import UseReferences
from .signing import KeyRing, LedgerClock
from .submitter import BUNDLE_SIZE, Submitter
from .tables import Report, Table
from .transaction import VALIDITY_MS, Outcome, Stage, Transaction
from .transport import CONNECTIONS_MAX, Request, Transport, is_node_specific, is_transient, parse_json, target_of


class LedgerClient:
    """The connections and keys of one organisation, and the requests that know nothing of trading."""

    def __init__(self, profile: Profile | str | Path | None = None, organisation: str = "", *,
                 signers: Mapping[str, Sequence[Signer]] | None = None, timeout: float = 30) -> None:
        self.profile = profile if isinstance(profile, Profile) else Profile.load(profile)
        self.chain = self.profile.chain
        self.organisation = self.profile.organisation_id(organisation)
        self._transport = Transport(self.profile, timeout)
        self._clock = LedgerClock(self._transport)
        self._references = UseReferences(self._transport)
        self._keys = KeyRing(self.profile, signers or {}, self._transport, self._clock)
        self._currencies = Currencies(self._transport)

    def acting_as(self, organisation: str) -> Self:
        """A client for another organisation, by id or alias. It shares this one's connections and keys."""
        other = copy.copy(self)
        other.organisation = self.profile.organisation_id(organisation)
        return other

    async def close(self) -> None:
        """Closes the connections, including those shared through `acting_as`."""
        await self._transport.close()

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.close()

    async def send(self, *operations: wire.Operation, also: Sequence[str] = (), wait: Literal["final", "sealed"] = "final") -> Outcome:
        """Builds, signs and submits operations. Either all take effect, or none does and this raises `Refused`.

            bank.send({"issue_money": {"to": "X-BUYER", "money": money("125.00"), "reference": "b-1"}})

        `also` names cosigners whose keys you hold. Inside operations, write ids rather than aliases.
        After `OutcomeUnknown`, do not call this again: pass the error's `transaction` to `submit`.
        """
        outcome = await self.submit(await self.sign(await self.build(*operations, also=also), also=also), wait=wait)
        if outcome.accepted is False:
            raise Refused(outcome, self.profile.language, await self._currencies.places_in(outcome.results))
        return outcome

    async def build(self, *operations: wire.Operation, also: Sequence[str] = (), atomic: bool = True,
                    valid_until_ms: int | None = None) -> Transaction:
        """An unsigned transaction, encoded here. With `atomic=False`, each operation succeeds or fails alone.

        From rules version 3 on, a paid use without a `reference` gets a random one, which `content` shows.
        """
        sender, *cosigners = self._parties(also)
        return Transaction.build(self.chain, sender, await self._references.complete(operations), also=cosigners, atomic=atomic,
                                 valid_until_ms=valid_until_ms or await self._clock.now_ms() + VALIDITY_MS)

    async def prepare(self, *operations: wire.Operation, also: Sequence[str] = (), atomic: bool = True) -> Transaction:
        """As `build`, but a node encodes the operations too. Raises BAD_ANSWER unless its bytes equal ours."""
        built = await self.build(*operations, also=also, atomic=atomic)
        request = Request("/v1/transactions:prepare", json.dumps(built.content).encode())
        answer, told = cast(answers.PreparedTransaction, parse_json(await self._transport.request(request))), None
        with suppress(KeyError):
            told = answer["body"], answer["message"], answer["id"]
        require(told == (built.body.hex(), built.message.hex(), built.id),
                "BAD_ANSWER", "the node prepared a different transaction than you asked for; nothing was signed")
        return built

    async def sign(self, transaction: Transaction, *, also: Sequence[str] = ()) -> Transaction:
        """A copy with the signatures of this organisation and of those in `also`."""
        return transaction.sign(*[signer for party in self._parties(also) for signer in await self._keys.signers(party)])

    async def dry_run(self, transaction: Transaction) -> Outcome:
        """The outcome that your transaction would have now. Cosigners must have signed.

        Your own signatures stay here, so the node cannot submit what you only tried.
        """
        own = {signer.public_key.id for signer in await self._keys.signers(self._parties()[0])}
        signatures = [{"key_id": key, "signature": value.hex()} for key, value in sorted(transaction.signatures.items()) if key not in own]
        body = json.dumps({"body": transaction.body.hex(), "signatures": signatures}).encode()
        request = Request("/v1/transactions:dry-run", body, signer=await self._reader())
        answer = cast(answers.DryRun, parse_json(await self._transport.request(request)))
        return Outcome(transaction.id, "dry-run", answer["accepted"], None, False, dict(answer["receipt"]))

    async def submit(self, transaction: Transaction, *, wait: Stage = "final") -> Outcome:
        """Submits a signed transaction. Retries send the same bytes, so it takes effect at most once.

        A rule's refusal is returned with `accepted` false. `OutcomeUnknown` means that it may still take effect.
        Any other error means that no node admitted it during this call.
        """
        return await Submitter(self._transport, wait).alone(transaction)

    async def submit_all(self, transactions: Iterable[Transaction], *, wait: Stage = "final",
                         connections: int = 64) -> list[Outcome | SanquanError]:
        """Submits many signed transactions at once, and returns the outcome or error of each in the given order.

        The ledger may execute them in any order, so none should depend on another. At most `connections`
        transactions are under way, and up to 32 share a request.
        """
        require(1 <= connections <= CONNECTIONS_MAX, "BAD_REQUEST", f"connections must be 1 to {CONNECTIONS_MAX}")
        ready, submitter = list(transactions), Submitter(self._transport, wait)
        workers = math.ceil(connections / BUNDLE_SIZE)
        size = connections // workers
        starts = iter(range(0, len(ready), size))
        results: dict[int, Outcome | SanquanError] = {}

        async def work() -> None:
            for start in starts:
                results.update(enumerate(await submitter.together(ready[start:start + size]), start))

        async with asyncio.TaskGroup() as group:
            for _ in range(workers):
                group.create_task(work())
        return [results[index] for index in range(len(results))]

    async def outcome(self, transaction_id: str) -> Outcome:
        """What became of a transaction. After NOT_FOUND it can still take effect until it expires."""
        return Outcome.from_json(transaction_id, await self.get(f"/v1/transactions/{transaction_id}"))

    async def get(self, path: str, /, **query: object) -> Json:
        """Any JSON answer of docs/openapi.yaml, such as `get("/v1/rights", asset=code)`.

        Write `from_` for `from`. Values may be dates, times or lists, and None is left out.
        """
        return parse_json(await self.download(path, **query))

    async def download(self, path: str, /, **query: object) -> bytes:
        """As `get`, for an answer that is a file, such as /v1/proofs/checkpoint or /v1/proofs/trust."""
        return await self._transport.request(Request(target_of(path, query), signer=await self._reader()))

    async def pages(self, path: str, /, **query: object) -> AsyncGenerator[Json, None]:
        """Every page of a list, fetched as you iterate. A feed such as /v1/alerts ends when its cursor stands still."""
        while True:
            page = await self.get(path, **query)
            yield page
            if page.get("next_cursor") in (None, query.get("cursor")):
                return
            query["cursor"] = page["next_cursor"]

    async def items(self, path: str, member: str = "", /, **query: object) -> AsyncGenerator[Json, None]:
        """Every entry of a list, such as `items("/v1/market/listings", status="LISTED")`.

        `member` names the list if the path's last word does not: `items("/v1/rights", "grants", asset=code)`.
        """
        member = member or path.partition("?")[0].rpartition("/")[2]
        async for page in self.pages(path, **query):
            require(isinstance(page.get(member), list), "BAD_REQUEST", f"name the list after the path; the answer has {', '.join(page)}")
            for item in page[member]:
                yield item

    async def journal(self, /, **query: object) -> Table:
        """All matching rows, such as `journal(kind="trade", from_="2026-12-01")`. Use `pages` to stream a long journal."""
        return next(iter((await self.report("journal", **query)).values()))

    async def deals(self, /, **query: object) -> Table:
        """One row for each deal (docs/reference/deals.md), such as `deals(asset=code, products=True)`.

        `table="parts"` gives each payee's part.
        """
        return next(iter((await self.report("deals", **query)).values()))

    async def report(self, name: str, /, **query: object) -> Report:
        """A report of docs/reference/reports.md, such as "market-day", or your "statement", or what is "waiting" for you."""
        path = f"/v1/{name}" if name in ("journal", "deals", "statement", "waiting") else f"/v1/reports/{name}"
        return Report([page async for page in self.pages(path, **query)])

    async def events(self, after: int | str | None = None) -> AsyncGenerator[Event, None]:
        """Every block above the height `after`, once and in order, and alarms. The default is the height at the first read.

        A broken stream resumes on the next node. To resume after your own restart, store `event.position` and pass it as
        `after`. If the ledger has lost that block, the stream raises HISTORY_CHANGED.
        """
        own = Position.parse(cast(answers.NodeStatus, await self.get("/v1/status"))["height"] if after is None else after, "BAD_REQUEST")
        failures: list[float] = []
        heard: list[SanquanError] = []
        archives = self._transport.archives[:0]  # to be asked next
        guard = LagGuard(self._transport.load_status)
        while True:
            node = archives.pop(0) if archives else self._transport.nodes[0]
            try:
                await guard.admit(node)  # the stream of an archive that lags would stop without a word
                request = Request(f"/v1/events?after={own.height}", signer=await self._reader(),
                                  headers={"Accept": "text/event-stream; positions=1"})
                async with self._transport.open(node, request, None) as stream:
                    async for event in read_events(stream.content.iter_any()):
                        if event and event.type == "position":
                            own = own.confirmed_by(Position.parse(event.position))
                            continue
                        if event:
                            require(event.height in (None, own.height + 1), "BAD_ANSWER", "the node skipped or repeated a block")
                            own = own if event.height is None else Position.parse(event.position)
                            yield event
                        failures.clear()
                        heard.clear()
                        guard.disarm()
                raise SanquanError("UNREACHABLE", f"{node.address} closed the event stream; resume with after={own.height}")
            except SanquanError as error:
                failures.append(time.monotonic())
                heard.append(error)
                if error.code == "HISTORY_PRUNED" and node in self._transport.nodes and len(failures) <= len(self._transport.nodes):
                    archives = list(self._transport.archives)
                may_recover = bool(archives) or (is_transient(error) and failures[-1] - failures[0] < self._transport.timeout)
                if not is_node_specific(error) or (len(failures) >= len(self._transport.nodes) and not may_recover):
                    raise name_loss(error, heard) from error.__cause__
                if error.code == "HISTORY_PRUNED" and error.problem:
                    await guard.note_pruned(node)
            self._transport.demote(node)
            await asyncio.sleep(min(0.1 * len(failures), 1))

    async def receipt_voucher(self, transaction_id: str) -> bytes:
        """The verified voucher of a transaction, once it is sealed. Anybody can check it with `verify`."""
        voucher = await self.download(f"/v1/proofs/receipt/{transaction_id}")
        fact = verify(voucher, self.chain.id)
        require(fact.receipt.get("transaction_id") == transaction_id, "BAD_ANSWER", "the node proved something else")
        return voucher

    async def state_voucher(self, key: str, at: int | None = None) -> bytes:
        """The verified voucher of a record such as "asset/CODE", or of its absence, at a height or the last sealed one."""
        voucher = await self.download("/v1/proofs/state", key=key, at=at)
        fact = verify(voucher, self.chain.id)
        require(fact.key == key and fact.at == (fact.height if at is None else at), "BAD_ANSWER", "the node proved something else")
        return voucher

    def _parties(self, also: Sequence[str] = ()) -> list[str]:
        require(self.organisation, "NO_SIGNING_KEY", 'this client is anonymous; use client.acting_as("ORGANISATION")')
        return [self.organisation, *map(self.profile.organisation_id, [also] if isinstance(also, str) else also)]

    async def _reader(self) -> Signer | None:
        return (await self._keys.signers(self.organisation))[0] if self.organisation else None

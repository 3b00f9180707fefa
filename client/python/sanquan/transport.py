"""HTTPS to the nodes of a profile: request signatures, bounded answers, retries and failover."""

import asyncio
import json
import random
import re
import time
from collections.abc import AsyncIterator, Mapping
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from datetime import UTC, date, datetime
from email.utils import parsedate_to_datetime
from typing import cast
from urllib.parse import quote, urlencode

import aiohttp

from . import answers
from .codec import Json
from .base_error import SanquanError, require
from .connections import Connections, NotConnected, Outgoing
from .keys import Signer
from .lagging_nodes import LagGuard, is_open_table, name_loss
from .profile import Node, Profile
from .units import from_now

ANSWER_BYTES_MAX = 64 << 20
CONNECTIONS_MAX = 256
_UPLOAD_BYTES_PER_SECOND = 32_000
_STATUS_SECONDS = 5
_SILENCE_SECONDS = 45  # an idle event stream sends a comment every 15 s


def parse_json(data: bytes) -> Json:
    try:
        document = json.loads(data)
    except (ValueError, RecursionError):
        document = None
    if not isinstance(document, dict):
        raise SanquanError("BAD_ANSWER", "the response is not a JSON object")
    return document


def target_of(path: str, query: Mapping[str, object], *, exact: bool = False) -> str:
    def text(value: object) -> str:
        if isinstance(value, datetime):
            return value.astimezone(value.tzinfo).isoformat(timespec="milliseconds")
        if isinstance(value, date):
            return value.isoformat()
        return ",".join(map(str, value)) if isinstance(value, list | tuple) else str(value)

    require(path.startswith("/"), "BAD_REQUEST", "a path starts with a slash, such as /v1/status")
    values = {name if exact else name.rstrip("_"): text(value) for name, value in query.items() if value is not None}
    encoded = urlencode(values, quote_via=quote)
    return quote(path, safe="/:?&=%,") + (encoded and ("&" if "?" in path else "?") + encoded)


def is_transient(error: SanquanError) -> bool:
    """Whether the same node may answer otherwise in a moment."""
    return error.code in ("UNREACHABLE", "TIMEOUT", "NOT_SEALED") or (
        error.status in (429, 502, 503, 504) and error.code != "HISTORY_PRUNED")


def is_node_specific(error: SanquanError) -> bool:
    """Whether another node may answer otherwise. A lagging node's 404 must not pass for "no such transaction"."""
    return is_transient(error) or error.status == 404 or error.code in ("WRONG_SERVER", "HISTORY_PRUNED", "BAD_ANSWER")


def leaves_doubt(error: SanquanError) -> bool:
    """Whether the node may have acted on the request despite this answer."""
    if error.code == "RATE_LIMITED":
        # Released nodes also answer so when they have no room for a receipt. Only this sentence precedes admission.
        return "requests from " not in str(error.problem.get("detail"))
    return error.code in ("BAD_ANSWER", "DUPLICATE", "NOT_FOUND") or (error.status or 0) >= 500


def _weight(error: SanquanError) -> tuple[bool, ...]:
    """An answer says more than silence, a current node more than one that lags, and "not yet" more than "not here".

    Our own HISTORY_PRUNED has no `problem`, and says more than a node's because it names the node that lags.
    """
    is_pruned = error.code == "HISTORY_PRUNED"
    return error.status is not None, error.code != "NODE_BEHIND", is_transient(error), not is_pruned, is_pruned and not error.problem


@dataclass
class Request:
    target: str
    body: bytes = b""
    content_type: str = "application/json"
    signer: Signer | None = None
    in_doubt: bool = False  # set once a node may have acted on it without saying so
    headers: Mapping[str, str] = field(default_factory=dict)
    method: str = ""  # by default, the body decides
    answer_header: str = ""  # a response with this header is an answer, whatever its status
    sends: int = 0  # how often it has left; aiohttp repeats a GET by itself when its connection is cut
    receiving_seconds: float = 0

    @property
    def upload_seconds(self) -> float:
        """The system's buffers hide the progress of an upload, so its size lengthens the silence that we allow."""
        return len(self.body) / _UPLOAD_BYTES_PER_SECOND

    def clock(self) -> float:
        """Stands still while an answer arrives, so that a slow link does not use up the time for retries."""
        return time.monotonic() - self.receiving_seconds


async def read_body(response: aiohttp.ClientResponse, request: Request | None = None) -> bytes:
    body, began = bytearray(), request.clock() if request else 0
    async for chunk in response.content.iter_any():
        require(len(body) + len(chunk) <= ANSWER_BYTES_MAX, "BAD_ANSWER", "the response is longer than 64 MiB")
        body += chunk
        if request:
            request.receiving_seconds = time.monotonic() - began
    return bytes(body)


def retry_after(headers: Mapping[str, str]) -> float | None:
    """Retry-After in seconds, whether it is a number or a date (RFC 9110 section 10.2.3)."""
    text = headers.get("Retry-After", "").strip()
    if re.fullmatch("[0-9]{1,10}", text):
        return int(text)
    try:
        moment = parsedate_to_datetime(text)
        return max(moment.replace(tzinfo=moment.tzinfo or UTC).timestamp() - time.time(), 0)
    except (ValueError, OverflowError):
        return None


def problem_of(body: bytes, status: int | None = None) -> SanquanError:
    try:
        problem = parse_json(body)
        error = SanquanError(str(problem["code"]), f"{problem['title']} {problem['detail']}".strip(), status or int(problem["status"]))
        if error.code == "NOT_FOUND" and "history_from" in problem:  # the node keeps the 404 for released clients
            error = SanquanError("HISTORY_PRUNED", str(problem["detail"]), 503)
        error.problem = problem
        return error
    except (SanquanError, KeyError, TypeError, ValueError, OverflowError):
        return SanquanError("BAD_ANSWER", f"HTTP {status}", status)


class Transport:
    """Belongs to one event loop."""

    def __init__(self, profile: Profile, timeout: float) -> None:
        require(profile.nodes, "BAD_PROFILE", "the profile lists no nodes")
        self.timeout = timeout
        self.nodes = [node for node in profile.nodes if node.role != "audit"] or list(profile.nodes)
        self.archives = [node for node in profile.nodes if node not in self.nodes]  # asked only for pruned history
        self._profile = profile
        self._connections = Connections(profile.nodes, CONNECTIONS_MAX)

    async def close(self) -> None:
        await self._connections.close()

    def demote(self, node: Node) -> None:
        if node in self.nodes:
            self.nodes = [*(other for other in self.nodes if other is not node), node]

    async def request(self, request: Request) -> bytes:
        """Tries the nodes in turn, and again with growing pauses, until one answers or `timeout` has passed."""
        deadline, pause = request.clock() + self.timeout + request.upload_seconds, 0.02
        failure: SanquanError | None = None
        while True:
            answer = await self._ask_each(request, deadline)
            if isinstance(answer, bytes):
                return answer
            # The last round has little time, and its timeout must not hide what a web proxy has said.
            if not (isinstance(failure, NotConnected) and isinstance(answer, NotConnected) and answer.code == "TIMEOUT"):
                failure = answer
            if not is_transient(answer) or request.clock() + pause >= deadline:
                raise failure
            await asyncio.sleep(random.uniform(pause / 2, pause))
            pause = min(2 * pause, 1)

    async def load_status(self, node: Node) -> answers.NodeStatus:
        return cast(answers.NodeStatus, parse_json(await self.ask(node, Request("/v1/status"), _STATUS_SECONDS)))

    async def _ask_each(self, request: Request, deadline: float) -> bytes | SanquanError:
        """The first whole answer, otherwise a partial one, otherwise the error that says most."""
        errors: dict[Node, SanquanError] = {}
        waiting, guard, partial = list(self.nodes), LagGuard(self.load_status), None
        while waiting:
            node, is_admitted = waiting.pop(0), False
            try:
                await guard.admit(node)
                # A silent node gets half of the time, so that the next one still has a chance.
                is_admitted, seconds = True, max(min(deadline - request.clock(), self.timeout), 0.1) / (2 if waiting else 1)
                answer = await self._ask_current(node, request, seconds, guard)
                if b'"history_from":' not in answer:
                    return answer
                partial, errors[node] = answer, SanquanError("HISTORY_PRUNED", "a part of the answer is missing", 503)
            except SanquanError as error:
                if is_admitted and not is_node_specific(error):
                    raise
                errors[node] = error
            if errors[node].code == "HISTORY_PRUNED" and is_admitted:
                if not guard.is_armed:  # an earlier 404 may have come from a node that lags
                    waiting = [*self.archives, *waiting, *(one for one in errors if errors[one].status == 404)]
                if waiting:
                    await guard.note_pruned(node)
            elif errors[node].status not in (404, 409):
                self.demote(node)
        return partial or name_loss(max(errors.values(), key=_weight), errors.values())  # a partial answer says itself what it lacks

    async def _ask_current(self, node: Node, request: Request, seconds: float, guard: LagGuard) -> bytes:
        if is_open_table(request.target):
            await guard.check_current(node)
        try:
            return await self.ask(node, request, seconds)
        except SanquanError as error:
            if error.status == 404 and request.target.startswith(("/v1/transactions/", "/v1/proofs/receipt")):
                await guard.check_current(node)
            raise

    async def ask(self, node: Node, request: Request, seconds: float) -> bytes:
        async with self.open(node, request, seconds) as response:
            return await read_body(response, request)

    @asynccontextmanager
    async def open(self, node: Node, request: Request, seconds: float | None) -> AsyncIterator[aiohttp.ClientResponse]:
        """A successful response. Every failure, even while the caller reads it, becomes a SanquanError. `seconds` limits silence."""
        method = request.method or ("POST" if request.body else "GET")
        outgoing = Outgoing(method, request.target, self._headers(method, request), request.body,
                            (seconds or _SILENCE_SECONDS) + request.upload_seconds)
        try:
            async with await self._connections.send(node, outgoing) as response:
                if response.status not in (200, 202, 206) and request.answer_header not in response.headers:
                    refusal = problem_of(await read_body(response), response.status)
                    refusal.retry_after = retry_after(response.headers)
                    raise refusal
                yield response
        except SanquanError as error:
            request.in_doubt |= leaves_doubt(error)
            raise
        except (aiohttp.ClientError, TimeoutError) as error:
            request.in_doubt = True
            code = "TIMEOUT" if isinstance(error, TimeoutError) else "UNREACHABLE"
            raise SanquanError(code, f"{node.address} did not answer; run `sanquan doctor`") from error
        finally:
            request.sends += outgoing.sends

    def _headers(self, method: str, request: Request) -> dict[str, str]:
        headers = {"Accept-Language": self._profile.language, **request.headers}
        if request.body:
            headers["Content-Type"] = request.content_type
        if request.signer:
            now = from_now()
            text = f"{method}\n{request.target}\n{now}\n{self._profile.chain.content_digest(request.body).hex()}"
            signature = request.signer.sign(self._profile.chain.message("api-request", text.encode()))
            headers["Authorization"] = f"Sanquan key={request.signer.public_key.id}, ts={now}, signature={signature.hex()}"
        return headers

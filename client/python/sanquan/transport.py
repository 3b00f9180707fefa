"""HTTPS to the nodes of a profile: pinning, request signatures, bounded answers, retries and failover."""

import asyncio
import json
import random
import ssl
import time
from collections.abc import AsyncIterator, Mapping
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from datetime import date, datetime
from types import SimpleNamespace
from typing import Any, cast
from urllib.parse import quote, urlencode

import aiohttp
from cryptography import x509
from yarl import URL

from .codec import Json
from .base_error import SanquanError, require
from .keys import Signer
from .lagging_nodes import LagGuard, is_open_table
from .profile import Node, Profile
from .signatures import tls_pin
from .units import from_now

ANSWER_BYTES_MAX = 64 << 20
CONNECTIONS_MAX = 256
_CONNECT_SECONDS = 3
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


class _KeyPin(aiohttp.Fingerprint):
    """Pins the key rather than the certificate, which may be renewed. aiohttp checks it before sending anything."""

    def check(self, transport: asyncio.Transport) -> None:
        certificate = transport.get_extra_info("ssl_object").getpeercert(binary_form=True)
        found = tls_pin(x509.load_der_x509_certificate(certificate).public_key())
        if found != self.fingerprint:
            raise aiohttp.ServerFingerprintMismatch(self.fingerprint, found, *transport.get_extra_info("peername")[:2])


async def _count_send(_session: object, context: SimpleNamespace, _details: object) -> None:
    context.trace_request_ctx["request"].sends += 1


async def read_body(response: aiohttp.ClientResponse) -> bytes:
    body = bytearray()
    async for chunk in response.content.iter_any():
        require(len(body) + len(chunk) <= ANSWER_BYTES_MAX, "BAD_ANSWER", "the response is longer than 64 MiB")
        body += chunk
    return bytes(body)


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
        self._tls: dict[Node, _KeyPin | ssl.SSLContext] = {
            node: _KeyPin(bytes.fromhex(node.tls_pin)) if node.tls_pin else ssl.create_default_context(cafile=node.ca_file)
            for node in profile.nodes}
        self._session: aiohttp.ClientSession | None = None

    async def close(self) -> None:
        if self._session:
            await self._session.close()
            self._session = None

    def demote(self, node: Node) -> None:
        if node in self.nodes:
            self.nodes = [*(other for other in self.nodes if other is not node), node]

    async def request(self, request: Request) -> bytes:
        """Tries the nodes in turn, and again with growing pauses, until one answers or `timeout` has passed."""
        deadline, pause = time.monotonic() + self.timeout, 0.02
        while True:
            answer = await self._ask_each(request, deadline)
            if isinstance(answer, bytes):
                return answer
            if not is_transient(answer) or time.monotonic() + pause >= deadline:
                raise answer
            await asyncio.sleep(random.uniform(pause / 2, pause))
            pause = min(2 * pause, 1)

    async def load_status(self, node: Node) -> Json:
        return parse_json(await self.ask(node, Request("/v1/status"), _STATUS_SECONDS))

    async def _ask_each(self, request: Request, deadline: float) -> bytes | SanquanError:
        """The first whole answer, otherwise a partial one, otherwise the error that says most."""
        errors: dict[Node, SanquanError] = {}
        waiting, guard, partial = list(self.nodes), LagGuard(self.load_status), None
        while waiting:
            node, is_admitted = waiting.pop(0), False
            try:
                await guard.admit(node)
                # A silent node gets half of the time, so that the next one still has a chance.
                is_admitted, seconds = True, max(deadline - time.monotonic(), 0.1) / (2 if waiting else 1)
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
        return partial or max(errors.values(), key=_weight)  # a partial answer says itself what it lacks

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
            return await read_body(response)

    @asynccontextmanager
    async def open(self, node: Node, request: Request, seconds: float | None) -> AsyncIterator[aiohttp.ClientResponse]:
        """A successful response. Every failure, even while the caller reads it, becomes a SanquanError."""
        if self._session is None:
            trace = aiohttp.TraceConfig()
            cast(Any, trace.on_request_headers_sent).append(_count_send)  # its type differs between versions of aiosignal
            self._session = aiohttp.ClientSession(connector=aiohttp.TCPConnector(limit=CONNECTIONS_MAX), auto_decompress=False,
                                                  cookie_jar=aiohttp.DummyCookieJar(), skip_auto_headers=["Accept-Encoding"],
                                                  trace_configs=[trace])
        method = request.method or ("POST" if request.body else "GET")
        timeout = aiohttp.ClientTimeout(total=seconds, sock_connect=_CONNECT_SECONDS, sock_read=None if seconds else _SILENCE_SECONDS)
        try:
            async with self._session.request(method, URL(f"https://{node.address}{request.target}", encoded=True),
                                             data=request.body or None, headers=self._headers(method, request),
                                             ssl=self._tls[node], timeout=timeout, allow_redirects=False,
                                             trace_request_ctx={"request": request}) as response:
                if response.status not in (200, 202, 206) and request.answer_header not in response.headers:
                    raise problem_of(await read_body(response), response.status)
                yield response
        except SanquanError as error:
            request.in_doubt |= leaves_doubt(error)
            raise
        except (aiohttp.ServerFingerprintMismatch, aiohttp.ClientConnectorCertificateError) as error:
            raise SanquanError("WRONG_SERVER", f"{node.address} does not match the profile's tls_pin or ca_file") from error
        except (aiohttp.ClientError, TimeoutError) as error:
            request.in_doubt |= not isinstance(error, aiohttp.ClientConnectorError | aiohttp.ConnectionTimeoutError)
            code = "TIMEOUT" if isinstance(error, TimeoutError) else "UNREACHABLE"
            raise SanquanError(code, f"{node.address} did not answer; run `sanquan doctor`") from error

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

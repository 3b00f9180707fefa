"""Paid calls under one meter, as docs/reference/call-protocol.md defines them."""

import asyncio
import json as json_text
import math
import re
import secrets
import time
from collections.abc import AsyncGenerator, Mapping, Sequence
from contextlib import suppress
from typing import Self

from ..errors import CallUnanswered, SanquanError, require
from ..transport import Request, Transport, problem_of, read_body, retry_after
from .call_answer import Answer, unpacked
from .call_licence import OpenedMeter
from .call_pages import NextPage, Pager
from .call_request import CallLink, call_headers
from .call_routes import DescribedRoute, in_path_order, load_routes
from .call_window import PendingCall, CallWindow
from .listings import Listing
from .meters import AsyncMeters, Meter
from .service import find_service, seller_errors, transport_to
from .session import Session, segment
from .values import Duration, duration_ms

__all__ = ["Answer", "AsyncApi", "PathValues"]

PathValues = Sequence[object] | Mapping[str, object]
"""The values of a route's path parameters, in their order or by name."""

_ANSWER_HEADER = "X-Sanquan-Answer"
_BODY_BYTES_MAX = 256 << 10
_SILENCE_SECONDS = 40
_USED_UP = ("CALL_TOTAL_NEEDED", "METER_ENDED", "METER_CLOSED")
_NEVER_CHARGED = (*_USED_UP, "CALL_FAILED", "CALL_ROUTE_UNKNOWN", "API_NOT_SERVED", "METHOD_NOT_ALLOWED")


class AsyncApi:
    """A listing's API, with an open meter. Tasks may share it. Closing it brings back the rest of the deposit."""

    def __init__(self, session: Session, meter: OpenedMeter, listing: Listing | None = None) -> None:
        self.offer = meter.offer
        self._session, self._meter, self._window = session, meter, CallWindow(meter.calls, meter.offer.window)
        self._transports: list[Transport] = []
        self._pass, self._is_closed = "", False
        self._listing, self._methods = listing, {one.name: one.method for one in meter.offer.routes}
        self._described: list[DescribedRoute] = []

    @property
    def calls_left(self) -> int:
        """How many more calls the meter pays for."""
        return max(self._window.calls - self._window.received, 0)

    async def call(self, route: str, *, path: PathValues = (), query: Mapping[str, object] | None = None, json: object = None,
                   body: bytes | str = b"", content_type: str = "application/octet-stream", accept: str = "*/*",
                   headers: Mapping[str, str] | None = None, id: str | None = None, raw: bool = False) -> Answer:
        """Calls a route of the offer, and retries for the client's `timeout` without paying twice.

        `route` may also be a link from an answer, such as "/readings/17?page=2". A compressed answer is unpacked unless `raw` is set.
        The same `id` gets the same answer and is paid once, also in a later program. `CallUnanswered` has the id to repeat.
        A call that the service fails raises CALL_FAILED and costs nothing; the error's `retry_after` may say when to try again.
        At the limit, this raises CALL_LIMIT_REACHED.
        """
        link = await self._link(route, path, query)
        method = self._methods[link.route]
        require(not self._is_closed, "METER_CLOSED", "this API is closed; `client.api` opens it again")
        require(id is None or re.fullmatch("[!-~]{1,128}", id), "BAD_REQUEST", "an id has 1 to 128 visible ASCII characters")
        if json is not None:
            body, content_type = json_text.dumps(json), "application/json"
        content = body.encode() if isinstance(body, str) else body
        require(len(content) <= (_BODY_BYTES_MAX if method == "POST" else 0), "BAD_REQUEST",
                "only a POST route takes a body, of at most 256 KiB")
        call = id or secrets.token_hex(16)
        request = Request(f"/v1/calls/{segment(self._meter.id)}{link}", content, content_type, method=method,
                          headers=call_headers(accept, headers or {}) | {"X-Sanquan-Call": call}, answer_header=_ANSWER_HEADER)
        async with self._window.place(call, may_repeat=bool(id)) as pending:
            answer = await self._patiently(request, call, pending, raw=raw)
        if answer.status in (429, 503):  # its body is the word of `serve`, which a program must not take for data
            refusal = problem_of(answer.body, answer.status)
            refusal.retry_after = answer.retry_after
            raise refusal
        return answer

    async def pages(self, route: str, *, path: PathValues = (), query: Mapping[str, object] | None = None, json: object = None,
                    headers: Mapping[str, str] | None = None, id: str | None = None, next_page: NextPage | None = None,
                    wait: Duration = "2m") -> AsyncGenerator[Answer, None]:
        """Every page of a route. Each is a paid call, made as you iterate.

        It follows the `next` link of the Link header or of a JSON body. For cursors and page numbers, pass `next_page`.
        It will `wait` this long for each page if the service sends Retry-After. With an `id`, a second run pays only for new pages.
        """
        async def call(link: CallLink, number: int) -> Answer:
            return await self.call(str(link), json=json if self._methods[link.route] == "POST" else None, headers=headers,
                                   id=id and f"{id}-{number}")

        first = await self._link(route, path, query)
        require(json is None or self._methods[first.route] == "POST", "BAD_REQUEST", "only a POST route takes a body")
        async for page in Pager(call, self._methods, next_page, duration_ms(wait) / 1000).read(first):
            yield page

    async def meter(self) -> Meter:
        """What the ledger has recorded. The seller claims its calls every few seconds."""
        return await AsyncMeters(self._session).get(self._meter)

    async def close(self) -> Meter:
        """Waits for running calls, and closes the meter as `meters.close` does."""
        self._is_closed = True
        await self._window.drain()
        while self._transports:
            await self._transports.pop().close()
        return await AsyncMeters(self._session).close(self._meter)

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.close()

    async def _link(self, route: str, path: PathValues, query: Mapping[str, object] | None) -> CallLink:
        link = CallLink.parse(route)
        require(link.route in self._methods, "CALL_ROUTE_UNKNOWN", f"{route!r} is not a route; the offer has {', '.join(self._methods)}")
        if isinstance(path, Mapping):
            if self._listing and not self._described:
                self._described = await load_routes(self._session, self._listing)
            path = in_path_order(self._described, link.route, path)
        return link.with_values(path if isinstance(path, list | tuple) else [path]).with_query(query or {})

    async def _patiently(self, request: Request, call: str, pending: PendingCall, *, raw: bool) -> Answer:
        pause, deadline = 0.025, math.inf
        if not self._transports:
            await self._find_seller()
        while True:
            try:
                return await self._attempt(request, call, pending, raw=raw)
            except SanquanError as error:
                has_moved = error.code in ("SELLER_UNREACHABLE", "SELLER_KEY_WRONG") and await self._has_moved()
                # The seller's node may not know a new meter yet.
                may_recover = has_moved or error.code in ("SELLER_UNREACHABLE", "METER_UNKNOWN") or error.status in (429, 503)
                # Patience counts from the first failure, because one stall may last longer than all of it.
                pause, deadline = min(2 * pause, 1), min(deadline, request.clock() + self._session.timeout)
                if may_recover and request.clock() + (error.retry_after or 0) < deadline:
                    await asyncio.sleep(max(pause, error.retry_after or 0))
                elif pending.in_doubt:
                    raise CallUnanswered(call, error) from error
                elif error.code in _USED_UP and not self.calls_left:
                    raise SanquanError("CALL_LIMIT_REACHED", f"all {self._window.calls} calls are spent; open the API again") from error
                else:
                    raise

    async def _attempt(self, request: Request, call: str, pending: PendingCall, *, raw: bool) -> Answer:
        transport, was_in_doubt = self._transports[-1], pending.in_doubt
        signature = self._sign("meter-total", str(pending.total).encode())
        request.headers = {**request.headers,
                           "Authorization": f"Sanquan-Call pass={self._pass}, total={pending.total}, signature={signature}",
                           **({"X-Sanquan-Retry": str(int((time.monotonic() - pending.since) * 1000))} if was_in_doubt else {})}
        # The doubt comes first, so that it also covers a task that is cancelled.
        pending.in_doubt, request.sends = True, 0
        try:
            with seller_errors(self._meter.seller, transport.nodes[0]):
                async with transport.open(transport.nodes[0], request, _SILENCE_SECONDS) as response:
                    body, kind = await read_body(response, request), response.headers.get(_ANSWER_HEADER)
                    require(kind in ("charged", "repeated", "free"), "BAD_ANSWER", "without saying whether it charged the call")
        except SanquanError as error:
            pending.in_doubt = error.code not in _NEVER_CHARGED and (was_in_doubt or request.sends > (1 if error.problem else 0))
            raise
        answer = Answer(call, response.status, response.headers.get("Content-Type", ""), body, kind != "free", kind == "repeated",
                        response.headers.copy(), retry_after(response.headers))
        # A paid answer that cannot be unpacked stays in doubt, so that its error has the id that fetches it again.
        pending.in_doubt = answer.charged
        answer = answer if raw else unpacked(answer)
        pending.in_doubt, pending.is_paid = False, answer.charged and response.headers.get("X-Sanquan-Meter") == self._meter.id
        return answer

    async def _has_moved(self) -> bool:
        before = self._transports[-1]
        with suppress(SanquanError):
            await self._find_seller()
        return self._transports[-1] is not before

    async def _find_seller(self) -> None:
        """Calls that still run keep their old connections."""
        node = await find_service(self._session, self._meter.seller)
        if not self._transports or self._transports[-1].nodes != [node]:
            self._transports.append(transport_to(self._session, node))
            self._pass = self._sign("meter-pass", bytes.fromhex(node.tls_pin))

    def _sign(self, domain: str, what: bytes) -> str:
        return self._meter.key.sign(self._session.client.chain.message(domain, f"{self._meter.id}\n".encode() + what)).hex()

"""Paid calls under one meter, as docs/DELIVERY.md defines them."""

import asyncio
import json as json_text
import re
import secrets
import time
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any, Self

from ..errors import CallUnanswered, SanquanError, require
from ..transport import Request, Transport, read_body, target_of
from .call_licence import OpenedMeter
from .call_window import PendingCall, CallWindow
from .meters import AsyncMeters, Meter
from .service import find_service, seller_errors, transport_to
from .session import Session, segment

_ANSWER_HEADER = "X-Sanquan-Answer"
_BODY_BYTES_MAX = 256 << 10
_ANSWER_SECONDS = 40
_USED_UP = ("CALL_TOTAL_NEEDED", "METER_ENDED", "METER_CLOSED")
_NEVER_CHARGED = (*_USED_UP, "CALL_FAILED", "CALL_ROUTE_UNKNOWN", "API_NOT_SERVED", "METHOD_NOT_ALLOWED")


@dataclass(frozen=True)
class Answer:
    """What the seller's service said. A status of 2xx is `charged`, once for each `id`; a 4xx is free.

    `repeated` marks the stored answer of an earlier attempt.
    """

    id: str
    status: int
    content_type: str
    body: bytes = field(repr=False)
    charged: bool
    repeated: bool

    @property
    def text(self) -> str:
        return self.body.decode(errors="replace")

    def json(self) -> Any:
        return json_text.loads(self.body)


class AsyncApi:
    """A listing's API, with an open meter. Tasks may share it. Closing it brings back the rest of the deposit."""

    def __init__(self, session: Session, meter: OpenedMeter) -> None:
        self.offer = meter.offer
        self._session, self._meter, self._window = session, meter, CallWindow(meter.calls, meter.offer.window)
        self._transports: list[Transport] = []
        self._pass, self._is_closed = "", False

    @property
    def calls_left(self) -> int:
        """How many more calls the meter pays for."""
        return max(self._window.calls - self._window.received, 0)

    async def call(self, route: str, *, query: Mapping[str, object] | None = None, json: object = None, body: bytes | str = b"",
                   content_type: str = "application/octet-stream", accept: str = "*/*", id: str | None = None) -> Answer:
        """Calls a route of the offer, and retries for the client's `timeout` without paying twice.

        The same `id` gets the same answer and is paid once, also in a later program. `CallUnanswered` has the id to repeat.
        A call that the service fails raises CALL_FAILED and costs nothing. At the limit, this raises CALL_LIMIT_REACHED.
        """
        methods = {one.name: one.method for one in self.offer.routes}
        require(not self._is_closed, "METER_CLOSED", "this API is closed; `client.api` opens it again")
        require(route in methods, "CALL_ROUTE_UNKNOWN", f"{route!r} is not a route; the offer has {', '.join(methods)}")
        require(id is None or re.fullmatch("[!-~]{1,128}", id), "BAD_REQUEST", "an id has 1 to 128 visible ASCII characters")
        if json is not None:
            body, content_type = json_text.dumps(json), "application/json"
        content = body.encode() if isinstance(body, str) else body
        require(len(content) <= (_BODY_BYTES_MAX if methods[route] == "POST" else 0), "BAD_REQUEST",
                "only a POST route takes a body, of at most 256 KiB")
        # The service's parameters keep their names, also those that end in an underscore.
        target = target_of(f"/v1/calls/{segment(self._meter.id)}/{segment(route)}", query or {}, exact=True)
        call = id or secrets.token_hex(16)
        request = Request(target, content, content_type, headers={"Accept": accept, "X-Sanquan-Call": call},
                          method=methods[route], answer_header=_ANSWER_HEADER)
        async with self._window.place(call, may_repeat=bool(id)) as pending:
            return await self._patiently(request, call, pending)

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

    async def _patiently(self, request: Request, call: str, pending: PendingCall) -> Answer:
        pause, deadline = 0.025, time.monotonic() + self._session.timeout
        if not self._transports:
            await self._find_seller()
        while True:
            try:
                return await self._attempt(request, call, pending)
            except SanquanError as error:
                has_moved = error.code in ("SELLER_UNREACHABLE", "SELLER_KEY_WRONG") and await self._has_moved()
                # The seller's node may not know a new meter yet.
                may_recover = has_moved or error.code in ("SELLER_UNREACHABLE", "METER_UNKNOWN") or error.status in (429, 503)
                if may_recover and time.monotonic() < deadline:
                    await asyncio.sleep(pause := min(2 * pause, 1))
                elif pending.in_doubt:
                    raise CallUnanswered(call, error) from error
                elif error.code in _USED_UP and not self.calls_left:
                    raise SanquanError("CALL_LIMIT_REACHED", f"all {self._window.calls} calls are spent; open the API again") from error
                else:
                    raise

    async def _attempt(self, request: Request, call: str, pending: PendingCall) -> Answer:
        transport, was_in_doubt = self._transports[-1], pending.in_doubt
        signature = self._sign("meter-total", str(pending.total).encode())
        request.headers = {**request.headers,
                           "Authorization": f"Sanquan-Call pass={self._pass}, total={pending.total}, signature={signature}",
                           **({"X-Sanquan-Retry": str(int((time.monotonic() - pending.since) * 1000))} if was_in_doubt else {})}
        # The doubt comes first, so that it also covers a task that is cancelled.
        pending.in_doubt, request.sends = True, 0
        try:
            with seller_errors(self._meter.seller, transport.nodes[0]):
                async with transport.open(transport.nodes[0], request, _ANSWER_SECONDS) as response:
                    body, kind = await read_body(response), response.headers.get(_ANSWER_HEADER)
                    require(kind in ("charged", "repeated", "free"), "BAD_ANSWER", "without saying whether it charged the call")
        except SanquanError as error:
            pending.in_doubt = error.code not in _NEVER_CHARGED and (was_in_doubt or request.sends > (1 if error.problem else 0))
            raise
        pending.in_doubt, pending.is_paid = False, kind != "free" and response.headers.get("X-Sanquan-Meter") == self._meter.id
        return Answer(call, response.status, response.headers.get("Content-Type", ""), body, kind != "free", kind == "repeated")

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

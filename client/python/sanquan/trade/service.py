"""A seller's delivery service, as docs/reference/delivery-protocol.md defines it: only the published address, and only with the
published TLS key."""

import asyncio
import math
import os
import re
import secrets
import time
from collections.abc import Awaitable, Callable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from typing import BinaryIO, TypeVar

from .. import answers
from ..codec import Json
from ..connections import SELLER_ROLE, NotConnected
from ..errors import SanquanError, require
from ..profile import Node, Profile
from ..transport import Request, Transport, parse_json, target_of
from ..units import from_now
from .destination import Destination
from .session import Session, segment

T = TypeVar("T")

Progress = Callable[[int, int], object]
"""Hears how many bytes have arrived, and how many the file has."""

_CLOCK_ROUNDS = 3


@dataclass(frozen=True)
class Source:
    """A file, and what entitles us to it. The open channel and a new owner need neither an order nor a grant."""

    seller: str
    asset: str
    content: str
    order: str | None = None
    grant: str | None = None
    use: str | None = None
    is_owner: bool = False
    edition: int | None = None  # instead of what the order delivered


async def find_service(session: Session, seller: str) -> Node:
    service = (await session.get(answers.ServiceAnswer, f"/v1/services/{segment(seller)}"))["service"]
    # SECURITY: without a pin, the transport would trust the system's certificate authorities.
    if not service or not service["tls_key"]:
        raise SanquanError("NO_SERVICE", f"{seller} has published no delivery service; ask it to run `sanquan serve`")
    return Node(service["address"], service["tls_key"], role=SELLER_ROLE)


def transport_to(session: Session, node: Node) -> Transport:
    return Transport(Profile(session.client.chain, [node], language=session.language), session.timeout)


@contextmanager
def seller_errors(seller: str, node: Node) -> Iterator[None]:
    """The transport's own errors speak of the ledger's nodes."""
    try:
        yield
    except SanquanError as error:
        note = f"; {error.proxy_note}" if isinstance(error, NotConnected) and error.proxy_note else ""
        if error.code == "WRONG_SERVER" and error.status is None:
            raise SanquanError("SELLER_KEY_WRONG",
                               f"{node.address} lacks the TLS key that {seller} published; nothing was sent{note}") from error
        if error.code == "BAD_ANSWER":
            raise SanquanError("SELLER_ANSWER_INVALID", f"{node.address} answered {error.detail}", error.status) from error
        if error.code in ("UNREACHABLE", "TIMEOUT") and error.status is None:
            raise SanquanError("SELLER_UNREACHABLE",
                               f"{seller} does not answer at {node.address}{note}; repeat the call to continue") from error
        raise


def _read_head(headers: Mapping[str, str], first: int, last: int | None) -> tuple[int, str]:
    """The file's size and salt, provided that the body is exactly the range that we asked for."""
    size, salt = headers.get("X-Sanquan-Size", ""), headers.get("X-Sanquan-Salt", "")
    require(re.fullmatch("[0-9]{1,19}", size) and re.fullmatch("([0-9a-f]{64})?", salt)
            and headers.get("Content-Length") == str((int(size) if last is None else last + 1) - first),
            "SELLER_ANSWER_INVALID", "the seller's answer is not the range that we asked for")
    return int(size), salt


class SellerRequests:
    """Signed requests to a seller. It keeps trying until nothing new has arrived for the client's `timeout`."""

    def __init__(self, session: Session, source: Source) -> None:
        self._session, self._source = session, source
        self._clock_offset_ms = 0
        self._deadline = 0.0

    async def probe(self) -> None:
        """Raises unless the seller offers the asset now. We ask before we pay."""
        request = Request(target_of("/readyz", {"asset": self._source.asset, "content": self._source.content or None}))
        await self._patiently(lambda transport: transport.ask(transport.nodes[0], request, self._session.timeout))

    async def ask_for_calls(self) -> None:
        """Has the seller record the delivery of an order of calls."""
        async def ask(transport: Transport) -> None:
            await transport.ask(transport.nodes[0], await self._request("", calls=1), self._session.timeout)

        await self._patiently(ask)

    async def load_routes(self, listing: str, *, is_signed: bool = False) -> Json:
        """Empty for a service that is too old to describe them. We say who we are only if the listing is not public."""
        async def ask(transport: Transport) -> Json:
            target = target_of(f"/v1/routes/{segment(self._source.asset)}", {"listing": listing})
            request = Request(target, headers=await self._signature(target, "") if is_signed else {})
            return parse_json(await transport.ask(transport.nodes[0], request, self._session.timeout))

        try:
            return await self._patiently(ask)
        except SanquanError as error:
            if error.code == "FORBIDDEN" and not is_signed:
                return await self.load_routes(listing, is_signed=True)
            if error.code != "NO_SUCH_RESOURCE":
                raise
            return {}

    async def _find_service(self) -> Node:
        return await find_service(self._session, self._source.seller)

    async def _patiently(self, attempt: Callable[[Transport], Awaitable[T]]) -> T:
        pause, clock_rounds, self._deadline = 0.05, 0, time.monotonic() + self._session.timeout
        while True:
            try:
                node = await self._find_service()
                with seller_errors(self._source.seller, node):
                    transport = transport_to(self._session, node)
                    try:
                        return await attempt(transport)
                    finally:
                        await transport.close()
            except SanquanError as error:
                self._deadline = min(self._deadline, time.monotonic() + self._session.timeout)
                server_ms = str(error.problem.get("time_ms"))
                clock_rounds = clock_rounds + 1 if error.code == "REQUEST_STALE" else 0
                if 0 < clock_rounds <= _CLOCK_ROUNDS and re.fullmatch("[0-9]{1,19}", server_ms):
                    self._clock_offset_ms = int(server_ms) - from_now()
                elif (error.code == "SELLER_UNREACHABLE" or error.status in (429, 503)) and time.monotonic() < self._deadline:
                    await asyncio.sleep(pause := min(2 * pause, 1))
                else:
                    raise

    async def _request(self, span: str, calls: int | None = None) -> Request:
        source = self._source
        query = {"order": source.order, "grant": source.grant, "use": source.use, "edition": source.edition, "calls": calls}
        target = target_of(f"/v1/files/{segment(source.asset)}", query)
        headers = {"Range": span} if span else {}
        if source.order or source.grant or source.is_owner:
            headers |= await self._signature(target, span)
        return Request(target, headers=headers)

    async def _signature(self, target: str, span: str) -> dict[str, str]:
        if not (signer := await self._session.signer()):
            return {}
        now, nonce = from_now() + self._clock_offset_ms, secrets.token_hex(16)
        text = f"GET\n{self._source.seller}\n{target}\n{span}\n{now}\n{nonce}"
        signature = signer.sign(self._session.client.chain.message("download", text.encode())).hex()
        return {"Authorization": f"Sanquan-Download key={signer.public_key.tagged.hex()}, ts={now}, nonce={nonce}, signature={signature}"}


class Download(SellerRequests):
    def __init__(self, session: Session, source: Source, destination: Destination, progress: Progress | None) -> None:
        super().__init__(session, source)
        self._destination, self._progress = destination, progress
        self._furthest = 0

    async def run(self) -> None:
        await self._destination.receive(self._source.content, self._source.order, self._complete)

    async def _complete(self, part: BinaryIO) -> None:
        try:
            # A use covers less than twice the file. With one byte safe, all the rest can be lost once and still be fetched again.
            if self._source.use and part.seek(0, os.SEEK_END) == 0:
                await self._patiently(lambda transport: self._append(transport, part, last=0))
                part.flush()
            if self._destination.size != part.seek(0, os.SEEK_END) or not self._source.use:
                await self._patiently(lambda transport: self._append(transport, part))
        except SanquanError as error:
            if error.status != 416:  # the file is empty, or shorter than the partial one
                raise
            part.truncate(0)
            await self._patiently(lambda transport: self._append(transport, part))

    async def _append(self, transport: Transport, part: BinaryIO, last: int | None = None) -> None:
        first = part.seek(0, os.SEEK_END)
        if first >= (self._destination.size or 0):  # asking for the last byte again has the delivery recorded
            first = max(first - 1, 0)
        span = f"bytes={first}-{'' if last is None else last}" if first or last is not None else ""
        async with transport.open(transport.nodes[0], await self._request(span), None) as response:
            size, salt = _read_head(response.headers, first, last)
            self._destination.announce(size, salt, size - first)
            part.truncate(part.seek(first))
            async for chunk in response.content.iter_any():
                part.write(chunk)
                if part.tell() > self._furthest:
                    self._furthest, self._deadline = part.tell(), math.inf  # it counts from the next failure, even if that is a stall
                if self._progress:
                    self._progress(part.tell(), size)


# Released programs may import this name.
Errand = SellerRequests

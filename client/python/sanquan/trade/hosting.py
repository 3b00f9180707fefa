"""Puts a seller's files where its buyers ask for them (docs/reference/delivery-protocol.md#uploads-to-a-host)."""

import asyncio
import re
import time
from pathlib import Path

from .. import answers
from ..connections import SELLER_ROLE
from ..errors import SanquanError, require
from ..profile import Node
from ..transport import Request, Transport, parse_json
from .destination import file_errors
from .file_checks import size_of
from .listings import AsyncListings
from .served_files import ServedFiles
from .service import SellerRequests, Source
from .session import Session, segment

_PIECE_BYTES_MIN, _PIECE_BYTES_FIRST, _PIECE_BYTES_MAX = 1 << 10, 256 << 10, 4 << 20
_QUICK_SECONDS = 4
_POLL_SECONDS = 0.2
_CHECKED_BYTES_PER_SECOND = 1 << 20


async def load_service(session: Session, organisation: str) -> answers.ServiceAnswer:
    return await session.get(answers.ServiceAnswer, f"/v1/services/{segment(organisation)}")


async def find_host(session: Session, host: str) -> Node:
    offer = (await load_service(session, host)).get("hosting")
    if not offer or not offer["service"]["tls_key"]:
        raise SanquanError("NOT_A_HOST", f"{host} does not deliver for others; ask your exchange who does")
    return Node(offer["service"]["address"], offer["service"]["tls_key"], role=SELLER_ROLE)


async def host_of(session: Session, own: answers.ServiceAnswer, asset: str) -> str | None:
    """A seller has one address. Once that is a host's, buyers ask the host for every asset of that seller."""
    host = own.get("host")
    if not host or asset in own.get("hosted_assets", []):
        return host
    is_sold = any(one.seller == session.organisation and one.status == "LISTED" for one in await AsyncListings(session).list(asset))
    require(not is_sold, "NOT_HOSTED", f"your buyers ask {host}, which may not keep {asset}; repeat `sell` with host={host!r} first")
    return None


class Upload(SellerRequests):
    """The source's `seller` is the host. It says how much it has, so an interrupted upload continues."""

    def __init__(self, session: Session, source: Source, file: Path, salt: str) -> None:
        super().__init__(session, source)
        self._file, self._salt, self._size = file, salt, size_of(file)
        self._piece_bytes, self._furthest = _PIECE_BYTES_FIRST, 0

    async def run(self) -> None:
        await self._patiently(self._send)

    async def _find_service(self) -> Node:
        return await find_host(self._session, self._source.seller)

    async def _send(self, transport: Transport) -> None:
        offset, piece = 0, b""
        while (received := await self._send_piece(transport, offset, piece)) is not None:
            checking_seconds = self._size / _CHECKED_BYTES_PER_SECOND if received == self._size else 0
            if received > self._furthest:
                self._furthest, self._deadline = received, time.monotonic() + self._session.timeout
            require(time.monotonic() < self._deadline + checking_seconds, "TIMEOUT", "the host takes nothing more")
            offset = received
            with file_errors(), self._file.open("rb") as file:
                file.seek(offset)
                piece = file.read(min(self._piece_bytes, self._size - offset))
            if not piece:
                await asyncio.sleep(_POLL_SECONDS)

    async def _send_piece(self, transport: Transport, offset: int, piece: bytes) -> int | None:
        """How many bytes the host has, or None once it has checked and stored all."""
        source, began = self._source, time.monotonic()
        target = f"/v1/uploads/{segment(self._session.organisation)}/files/{segment(source.asset)}/{source.content}/{self._size}/{offset}"
        headers = {"X-Sanquan-Salt": self._salt} | await self._signature(target, "")
        request = Request(target, piece, "application/octet-stream", headers=headers, method="POST")
        try:
            answer = parse_json(await transport.ask(transport.nodes[0], request, self._session.timeout))
        except SanquanError:
            self._piece_bytes = max(self._piece_bytes // 4, _PIECE_BYTES_MIN)
            raise
        if time.monotonic() - began < _QUICK_SECONDS:
            self._piece_bytes = min(max(self._piece_bytes, 4 * len(piece)), _PIECE_BYTES_MAX)
        if answer.get("stored") is True:
            return None
        require(re.fullmatch("[0-9]{1,19}", str(answer.get("received"))), "BAD_ANSWER", "without a count of bytes")
        return min(int(answer["received"]), self._size)


async def hand_to_host(session: Session, source: Source, file: Path, served: ServedFiles | None) -> None:
    """Names the host of a listed asset, and uploads the registered file and every kept edition."""
    host, asset = source.seller, source.asset
    own = await load_service(session, session.organisation)
    if own.get("host") != host or asset not in own.get("hosted_assets", []):
        await session.client.send({"host_asset": {"asset": asset, "host": host}}, wait="sealed")
    if program := session.program():
        await program.run("serve", "upload", asset)
        return
    kept = {one.name: one for one in (served.folder / "editions" / asset).glob("[0-9a-f]" * 64)} if served else {}
    for content, path in ({source.content: file} | kept).items():
        await Upload(session, Source(host, asset, content), path, served.salt_of(asset) if served else "").run()

"""Takes one request to a server whose TLS key is pinned, directly or through a web proxy. Only silence makes it time out."""

import asyncio
import os
import ssl
import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from types import SimpleNamespace
from typing import Any, cast

import aiohttp
from cryptography import x509
from yarl import URL

from .base_error import SanquanError, require
from .profile import Node
from .signatures import tls_pin
from .web_proxy import LOGIN_STATUSES, WebProxy, ways_to

SELLER_ROLE = "seller"

_QUICK_CONNECT_SECONDS = 3  # where another node or another way can be tried
_CONNECT_SECONDS = 10
_HEADER_BYTES_MAX = 64 << 10
_REFUSAL_SECONDS = 60
# SECURITY: earlier versions skip the check of the pin inside a tunnel.
_PINS_TUNNELS = tuple(map(int, aiohttp.__version__.split(".")[:2])) >= (3, 11)

# The whole process shares these, because each download makes its own connections.
_last_way: dict[str, WebProxy | None] = {}
# Until when, and with which status. Retries with a wrong password would lock the user's account.
_refused: dict[tuple[str, WebProxy | None], tuple[float, int]] = {}


class NotConnected(SanquanError):
    """No way led to the server. `proxy_note` says what each way met, and is empty unless a web proxy is set."""

    proxy_note = ""


@dataclass
class Outgoing:
    method: str
    target: str
    headers: Mapping[str, str]
    body: bytes
    silence_seconds: float
    sends: int = 0  # aiohttp repeats a GET by itself when its connection is cut
    is_under_way: bool = False


class _KeyPin(aiohttp.Fingerprint):
    """Pins the key rather than the certificate, which may be renewed. aiohttp checks it before sending anything."""

    def check(self, transport: asyncio.Transport) -> None:
        certificate = transport.get_extra_info("ssl_object").getpeercert(binary_form=True)
        found = tls_pin(x509.load_der_x509_certificate(certificate).public_key())
        if found != self.fingerprint:
            raise aiohttp.ServerFingerprintMismatch(self.fingerprint, found, *transport.get_extra_info("peername")[:2])


def _make_session(connections: int) -> aiohttp.ClientSession:
    def calling(name: str) -> Callable[..., object]:
        async def call(_session: object, context: SimpleNamespace, _details: object) -> None:
            context.trace_request_ctx[name]()
        return call

    trace = aiohttp.TraceConfig()
    # The signals' types differ between versions of aiosignal.
    cast(Any, trace.on_connection_create_start).append(calling("on_connect"))
    cast(Any, trace.on_request_headers_sent).append(calling("on_send"))
    return aiohttp.ClientSession(connector=aiohttp.TCPConnector(limit=connections), auto_decompress=False,
                                 cookie_jar=aiohttp.DummyCookieJar(), skip_auto_headers=["Accept-Encoding"],
                                 max_field_size=_HEADER_BYTES_MAX, trace_configs=[trace])


def _explain(proxy: WebProxy | None, error: Exception) -> tuple[str, str]:
    """The code and the sentence for one way that failed."""
    if isinstance(error, aiohttp.ServerFingerprintMismatch | aiohttp.ClientConnectorCertificateError):
        return "WRONG_SERVER", (f"{proxy} led to another TLS key; if it inspects TLS, ask its administrator to exempt this address"
                                if proxy else "the direct connection led to another TLS key")
    if isinstance(error, TimeoutError):
        return "TIMEOUT", f"the connection through {proxy} timed out" if proxy else "the direct connection timed out"
    if proxy and isinstance(error, aiohttp.ClientHttpProxyError):
        return "UNREACHABLE", proxy.explain(error.status)
    if proxy and isinstance(error, aiohttp.ClientProxyConnectionError | aiohttp.ClientConnectorDNSError):
        return "UNREACHABLE", f"{proxy} does not answer"
    return "UNREACHABLE", f"the connection through {proxy} failed" if proxy else "the direct connection failed"


class Connections:
    """Belongs to one event loop."""

    def __init__(self, nodes: Sequence[Node], connections: int) -> None:
        self._tls: dict[Node, _KeyPin | ssl.SSLContext] = {
            node: _KeyPin(bytes.fromhex(node.tls_pin)) if node.tls_pin else ssl.create_default_context(cafile=node.ca_file)
            for node in nodes}
        self._ways = {node: ways_to(node.address, os.environ, is_seller=node.role == SELLER_ROLE) for node in nodes}
        self._connections = connections
        self._session: aiohttp.ClientSession | None = None

    async def close(self) -> None:
        if self._session:
            await self._session.close()
            self._session = None

    async def send(self, node: Node, outgoing: Outgoing) -> aiohttp.ClientResponse:
        """The head of the answer. Raises `NotConnected`, or aiohttp's own errors once the request has left."""
        failures: list[tuple[str, str]] = []
        for proxy in sorted(self._ways[node].order, key=lambda way: way != _last_way.get(node.address)):
            refused_until, status = _refused.get((node.address, proxy), (0, 0))
            if proxy and time.monotonic() < refused_until:
                failures.append(("UNREACHABLE", proxy.explain(status)))
                continue
            try:
                return await self._send_through(proxy, node, outgoing)
            except (aiohttp.ClientError, TimeoutError) as error:
                if outgoing.is_under_way:
                    raise
                if proxy and isinstance(error, aiohttp.ClientHttpProxyError) and error.status in LOGIN_STATUSES:
                    _refused[node.address, proxy] = time.monotonic() + _REFUSAL_SECONDS, error.status
                failures.append(_explain(proxy, error))  # aiohttp's error is dropped, because it holds the proxy's password
        raise self._not_connected(node, failures)

    async def _send_through(self, proxy: WebProxy | None, node: Node, outgoing: Outgoing) -> aiohttp.ClientResponse:
        require(_PINS_TUNNELS or not proxy, "UNREACHABLE", f"{proxy} needs a newer aiohttp; run `pip install 'aiohttp>=3.11'`")
        is_quick = not proxy and (node.role != SELLER_ROLE or len(self._ways[node].order) > 1)
        connect_seconds = min(_QUICK_CONNECT_SECONDS if is_quick else _CONNECT_SECONDS, outgoing.silence_seconds)

        def allow(seconds: float) -> None:
            if not timer.expired():
                timer.reschedule(asyncio.get_running_loop().time() + seconds)

        def on_connect() -> None:
            outgoing.is_under_way = False
            allow(connect_seconds)

        def on_send() -> None:
            outgoing.is_under_way, outgoing.sends = True, outgoing.sends + 1
            _last_way[node.address] = proxy
            allow(outgoing.silence_seconds)

        self._session = self._session or _make_session(self._connections)
        # aiohttp's limits on silence miss a name lookup, a proxy's answer and a server that does not read.
        async with asyncio.timeout(None) as timer:
            return await self._session.request(
                outgoing.method, URL(f"https://{node.address}{outgoing.target}", encoded=True), data=outgoing.body or None,
                headers=outgoing.headers, ssl=self._tls[node], allow_redirects=False,
                timeout=aiohttp.ClientTimeout(sock_read=outgoing.silence_seconds), proxy=f"http://{proxy.address}" if proxy else None,
                proxy_headers={"Proxy-Authorization": proxy.authorization} if proxy and proxy.authorization else None,
                trace_request_ctx={"on_connect": on_connect, "on_send": on_send})

    def _not_connected(self, node: Node, failures: Sequence[tuple[str, str]]) -> NotConnected:
        codes, sentences = zip(*failures, strict=True)
        note = "; ".join(sentences) if any(self._ways[node].order) else self._ways[node].unused
        if "WRONG_SERVER" in codes:
            error = NotConnected("WRONG_SERVER", f"{node.address} does not match the profile's tls_pin or ca_file{note and '; '}{note}")
        else:
            error = NotConnected(codes[-1], f"{node.address} did not answer; {note}{note and '; '}run `sanquan doctor`")
        error.proxy_note = note
        return error

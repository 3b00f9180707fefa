"""Reads from the environment which ways lead to a server: direct, through a web proxy, or one after the other.

`sanquan` follows the same rule (docs/reference/configuration.md).
"""

import base64
import ipaddress
import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from urllib.parse import unquote_to_bytes

from .base_error import require

LOGIN_STATUSES = (401, 407)  # Tinyproxy answers a wrong password with 401

_OWN_VARIABLE = "SANQUAN_PROXY"
_URL = re.compile(r"(?:http://)?(?:([^/]*)@)?([\w.-]+|\[[0-9a-f:.]+\])(?::([0-9]{1,5}))?/?", re.IGNORECASE | re.ASCII)
_FORM = "http://[USER:PASSWORD@]HOST:PORT"


@dataclass(frozen=True)
class WebProxy:
    address: str
    variable: str
    authorization: str = field(repr=False)

    def __str__(self) -> str:
        return f"the web proxy {self.address} ({self.variable})"

    def explain(self, status: int) -> str:
        """What its answer to CONNECT means."""
        if status in LOGIN_STATUSES and self.authorization:
            return f"{self} refused the user and password (HTTP {status})"
        if status in LOGIN_STATUSES:
            return f"{self} wants a user and password (HTTP {status}); write them as http://USER:PASSWORD@HOST:PORT"
        if status == 403:
            return f"{self} forbids this connection (HTTP 403); ask its administrator to allow CONNECT to this host and port"
        return f"{self} did not reach the server (HTTP {status})"


@dataclass(frozen=True)
class Ways:
    """In `order`, None is the direct connection. `unused` says why a proxy that is set is not among them."""

    order: tuple[WebProxy | None, ...] = (None,)
    unused: str = ""


def ways_to(address: str, environment: Mapping[str, str], *, is_seller: bool) -> Ways:
    """Raises BAD_PROFILE if SANQUAN_PROXY is malformed. Other programs share the other variables, so those never raise."""
    def first_set(*names: str) -> tuple[str, str]:
        return next(((name, text) for name in names if (text := environment.get(name, "").strip())), ("", ""))

    def unused(reason: str) -> Ways:
        return Ways(unused=variable and f"the web proxy in {variable} was not used, because {reason}")

    own = first_set(_OWN_VARIABLE)[1]
    variable, url = first_set("https_proxy", "HTTPS_PROXY", "all_proxy", "ALL_PROXY", "http_proxy", "HTTP_PROXY")
    if own.lower() == "none":
        return unused(f"{_OWN_VARIABLE} is none")
    if own:
        variable, url = _OWN_VARIABLE, own
    if variable.lower() == "http_proxy":
        return unused("that variable is for plain HTTP; set https_proxy too")
    proxy = _parse(variable, url)
    require(proxy or not own, "BAD_PROFILE", f"{_OWN_VARIABLE} must be none or {_FORM}")
    if not proxy:
        return unused(f"it does not have the form {_FORM}")
    list_name, exceptions = first_set("no_proxy", "NO_PROXY")
    if _is_listed(address, exceptions):
        return unused(f"{list_name} exempts this address")
    if own:
        return Ways((proxy,))
    if not is_seller and _is_listed(address, "localhost 127.0.0.0/8 ::1"):
        return unused(f"the node is on this machine; set {_OWN_VARIABLE} to use it all the same")
    return Ways((None, proxy))


def _parse(variable: str, url: str) -> WebProxy | None:
    parts = _URL.fullmatch(url)
    if not parts or not 0 < int(parts[3] or 80) < 1 << 16 or (parts[2].startswith("[") and not _is_within(parts[2][1:-1], "::/0")):
        return None
    user, _, password = (parts[1] or "").partition(":")
    secret = base64.b64encode(unquote_to_bytes(f"{user}:{password}".encode(errors="surrogateescape"))).decode()
    return WebProxy(f"{parts[2]}:{parts[3] or 80}", variable, f"Basic {secret}" if parts[1] else "")


def _split(address: str) -> tuple[str, str]:
    """The host, and the port if there is one. Only brackets let a port follow an IPv6 address."""
    parts = re.fullmatch(r"(\[.*\]|[^:]*):([0-9]+)", address)
    host, port = parts.groups() if parts else (address, "")
    return re.sub(r"^\*?\.|[\[\]]|\.$", "", host.lower()), port


def _is_listed(address: str, entries: str) -> bool:
    host, port = _split(address)
    is_name = not re.fullmatch("[0-9.]+|.*:.*", host)
    return any(name == "*" or (f".{host}".endswith(f".{name}") if is_name else _is_within(host, name))
               for name, only_port in map(_split, entries.replace(",", " ").split()) if only_port in ("", port))


def _is_within(host: str, network: str) -> bool:
    try:
        return ipaddress.ip_address(host) in ipaddress.ip_network(network, strict=False)
    except ValueError:
        return False

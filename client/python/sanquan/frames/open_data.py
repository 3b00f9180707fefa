"""`open_table`: reads open data from a portal's address, without a profile or a key (docs/reference/delivery-protocol.md#open-files)."""

from __future__ import annotations

import http.client
import io
import json
import re
import ssl
import string
import urllib.error
import urllib.parse
import urllib.request
from contextlib import suppress
from email.message import Message
from typing import TYPE_CHECKING

from .. import answers
from ..chain import Chain
from ..errors import SanquanError, require
from ..trade.file_layout import load_layout, signed_result

if TYPE_CHECKING:
    import pandas

_ADDRESS = re.compile(r"(?P<portal>https?://[^?#]+?)(?:/v1)?/open/(?P<asset>\w+)/[^?#]*")
_ANSWER_BYTES_MAX = _PIECE_BYTES = 1 << 20
_SUITES = (Chain("00" * 32), Chain("00" * 32, "sm3", "sm"))  # a visitor does not know which hash the ledger uses


def _refusal(url: str, answer: urllib.error.HTTPError) -> SanquanError:
    error = SanquanError("BAD_ANSWER", f"{url} answered HTTP {answer.code}", answer.code)
    with answer, suppress(ValueError, KeyError, TypeError, OSError):
        problem = json.loads(answer.read(_ANSWER_BYTES_MAX))
        error = SanquanError(str(problem["code"]), f"{url}: {problem.get('detail') or problem.get('title')}", answer.code)
        error.retry_after = float(answer.headers["Retry-After"])
    return error


def _get(url: str, size_max: int, timeout: float) -> tuple[bytes, Message]:
    body = io.BytesIO()
    try:
        with urllib.request.urlopen(urllib.parse.quote(url, safe=string.punctuation), timeout=timeout) as answer:
            while body.write(answer.read(_PIECE_BYTES)):
                require(body.tell() <= size_max, "DOWNLOAD_TOO_LARGE", f"{url} has more than {size_max:,} bytes; raise `max_size`")
            require(not answer.length, "UNREACHABLE", f"the download of {url} was cut off; try again")
            return body.getvalue(), answer.headers
    except urllib.error.HTTPError as refusal:
        raise _refusal(url, refusal) from None
    except (OSError, ValueError, http.client.HTTPException) as error:
        reason = getattr(error, "reason", error)
        require(not isinstance(reason, ssl.SSLCertVerificationError), "WRONG_SERVER",
                f"this machine does not trust the certificate of {url}; use a portal's address, or name its CA in SSL_CERT_FILE")
        raise SanquanError("UNREACHABLE", f"{url} did not answer: {reason}") from error


def _load_inspections(url: str, timeout: float) -> answers.FileInspections | None:
    try:
        answer: answers.InspectionsAnswer = json.loads(_get(url, _ANSWER_BYTES_MAX, timeout)[0])
        return answer.get("inspections") or answer.get("inspections_v2")
    except (ValueError, AttributeError) as error:
        raise SanquanError("BAD_ANSWER", f"{url} did not answer as a portal does") from error
    except SanquanError as error:
        if error.status not in (401, 403, 404):  # a passing failure must not change the types
            raise
        return None


def open_table(url: str, *, max_size: int = 1 << 30, timeout: float = 30) -> pandas.DataFrame:
    """The open file at an address such as https://PORTAL/open/CODE/spots.csv, read with the signed layout and types.

    It must have the fingerprint that the portal names. `timeout` is the longest silence in seconds.
    """
    from .reading import TableFile, read_table

    if not (address := _ADDRESS.match(url.strip())):
        raise SanquanError("BAD_REQUEST", f"{url} is not of the form https://PORTAL/open/CODE/NAME; copy the dataset's download address")
    data, headers = _get(address[0], max_size, timeout)
    content = headers.get("ETag", "").removeprefix("W/").strip('"')
    salt = re.fullmatch("[0-9a-f]{64}", headers.get("X-Sanquan-Salt", ""))
    require(any(suite.content_digest(bytes.fromhex(salt[0] if salt else "") + data).hex() == content for suite in _SUITES),
            "WRONG_CONTENT", f"{url} did not send the registered file; try again, or use `sanquan fetch {address['asset']}`")
    told = _load_inspections(f"{address['portal']}/v1/assets/{address['asset']}/inspections?file={content}", timeout)
    signed = signed_result(told)
    return read_table([TableFile(url, load_layout(io.BytesIO(data), told), signed["rows"] if signed else None, lambda: data)])

"""The answer to a paid call: its headers, its links, and its body once it is unpacked."""

import gzip
import io
import json
import re
import zlib
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import Any

from multidict import CIMultiDict

from ..errors import SanquanError, require
from ..transport import ANSWER_BYTES_MAX

_LINK = re.compile(r'<([^<>]*)>((?:"(?:[^"\\]|\\.)*"|[^",<])*)')
_LINK_PARAMETER = re.compile(r';\s*([\w*-]+)\s*=\s*("(?:[^"\\]|\\.)*"|[^;\s]*)')
_ADVICE = "`raw=True` gives its bytes as they are"


@dataclass(frozen=True)
class Answer:
    """What the seller's service said. A status of 2xx is `charged`, once for each `id`; a 3xx or 4xx is free.

    `repeated` marks the stored answer of an earlier attempt. The names of `headers` ignore case.
    `retry_after` is how many seconds the service asks you to wait.
    """

    id: str
    status: int
    content_type: str
    body: bytes = field(repr=False)
    charged: bool
    repeated: bool
    headers: Mapping[str, str] = field(default_factory=dict, repr=False, compare=False)
    retry_after: float | None = field(default=None, repr=False, compare=False)

    @property
    def text(self) -> str:
        return self.body.decode(errors="replace")

    @property
    def links(self) -> dict[str, str]:
        """The Link header by relation, such as "next" (RFC 8288). `call` takes a link that begins with a slash."""
        found: dict[str, str] = {}
        for target, parameters in _LINK.findall(self.headers.get("Link", "")):
            relations = next((value for name, value in _LINK_PARAMETER.findall(parameters.lower()) if name == "rel"), "")
            for relation in relations.strip('"').split():
                found.setdefault(relation, target)
        return found

    def json(self) -> Any:
        return json.loads(self.body)


def unpacked(answer: Answer) -> Answer:
    """Undoes gzip and deflate. Any other encoding, and a range of bytes, stay as they came and keep their header."""
    encoding = answer.headers.get("Content-Encoding", "").strip().lower()
    if encoding not in ("gzip", "x-gzip", "deflate") or not answer.body or answer.headers.get("Content-Range", "").startswith("bytes"):
        return answer
    try:
        body = _inflate(answer.body) if encoding == "deflate" else gzip.GzipFile(fileobj=io.BytesIO(answer.body)).read(ANSWER_BYTES_MAX + 1)
    except (OSError, EOFError, zlib.error) as error:
        raise SanquanError("SELLER_ANSWER_INVALID", f"the answer is not valid {encoding}; {_ADVICE}") from error
    require(len(body) <= ANSWER_BYTES_MAX, "SELLER_ANSWER_INVALID", f"the answer unpacks to more than 64 MiB; {_ADVICE}")
    headers = CIMultiDict(answer.headers)
    del headers["Content-Encoding"]
    headers["Content-Length"] = str(len(body))
    return replace(answer, body=body, headers=headers)


def _inflate(packed: bytes) -> bytes:
    has_wrapper = packed[0] & 0x0f == zlib.DEFLATED  # some servers leave it out (RFC 9110 section 8.4.1.2)
    stream = zlib.decompressobj(zlib.MAX_WBITS if has_wrapper else -zlib.MAX_WBITS)
    body = stream.decompress(packed, ANSWER_BYTES_MAX + 1)
    if not stream.eof and len(body) <= ANSWER_BYTES_MAX:
        raise EOFError
    return body

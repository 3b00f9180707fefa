"""A chain's identity. Every digest and signature covers it, so that none can be replayed on another chain."""

import hashlib
import re
from dataclasses import dataclass, field
from typing import Literal

from cryptography.hazmat.primitives import hashes

from .base_error import require


def sha256(*parts: bytes) -> bytes:
    return hashlib.sha256(b"".join(parts)).digest()


def sm3(*parts: bytes) -> bytes:
    state = hashes.Hash(hashes.SM3())
    state.update(b"".join(parts))
    return state.finalize()


@dataclass(frozen=True)
class Chain:
    """`id` is the genesis digest in hexadecimal, and `hash` is "sha256" or "sm3".

    `suite` is "sm" where every key is SM2 and fingerprints are SM3 too. Vouchers do not state it, so comparisons ignore it.
    """

    id: str
    hash: str = "sha256"
    suite: str = field(default="standard", compare=False)

    def __post_init__(self) -> None:
        require(re.fullmatch("[0-9a-f]{64}", self.id), "BAD_HEX", "a genesis digest has 64 lower-case hexadecimal digits")
        require(self.hash in ("sha256", "sm3"), "BAD_PROFILE", 'the hash must be "sha256" or "sm3"')
        require(self.suite == "standard" or (self.suite, self.hash) == ("sm", "sm3"), "BAD_PROFILE",
                'the suite must be "standard", or "sm" with the hash "sm3"')

    @property
    def key_algorithm(self) -> Literal["ED25519", "SM2"]:
        """The algorithm of new keys."""
        return "SM2" if self.suite == "sm" else "ED25519"

    def content_digest(self, *parts: bytes) -> bytes:
        """The digest of evidence, drafts and requests' bodies, by the same hash as files' fingerprints."""
        return sm3(*parts) if self.suite == "sm" else sha256(*parts)

    def digest(self, *parts: bytes) -> bytes:
        return sm3(*parts) if self.hash == "sm3" else sha256(*parts)

    def message(self, domain: str, body: bytes) -> bytes:
        """What a signature over `body` covers."""
        return f"sanquan/{domain}/v1\0".encode() + bytes.fromhex(self.id) + body

    def domain_digest(self, domain: str, body: bytes) -> bytes:
        return self.digest(self.message(domain, body))

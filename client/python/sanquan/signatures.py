"""Public keys, and signature checks that accept what a node accepts. libsodium follows the ledger's Ed25519 rule."""

from dataclasses import dataclass
from functools import cached_property
from typing import Any, Self

import nacl.bindings
import nacl.exceptions
import nacl.signing
from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec, ed25519, utils
from cryptography.hazmat.primitives.asymmetric.types import PublicKeyTypes
from ecdsa.ellipticcurve import INFINITY, CurveFp, PointJacobi

from . import wire
from .chain import sha256, sm3
from .codec import Message
from .base_error import require

_ALGORITHMS: tuple[wire.KeyAlgorithm, ...] = ("ED25519", "SM2", "ECDSA_P256")  # tags 1 to 3

# GB/T 32918.5-2017
_SM2_P = 0xFFFFFFFEFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFF00000000FFFFFFFFFFFFFFFF
_SM2_B = 0x28E9FA9E9D9F5E344D5A9E4BCF6509A7F39789F515AB8F92DDBCBD414D940E93
_SM2_N = 0xFFFFFFFEFFFFFFFFFFFFFFFFFFFFFFFF7203DF6B21C6052B53BBF40939D54123
_SM2_G = (0x32C4AE2C1F1981195F9904466A39C9948FE30BBFF2660BE1715A4589334C74C7,
          0xBC3736A2F4F6779C59BDCEE36B692153D0A9877CC62A474002DF32E52139F0A0)
_SM2 = CurveFp(_SM2_P, -3, _SM2_B, 1)
SM2_SIGNER_ID = b"1234567812345678"  # the default of GM/T 0009
_SM2_IDENTITY = b"\x00\x80" + SM2_SIGNER_ID + b"".join(number.to_bytes(32) for number in (_SM2_P - 3, _SM2_B, *_SM2_G))


def tls_pin(key: PublicKeyTypes) -> bytes:
    """SHA-256 of the SubjectPublicKeyInfo, by which profiles and the ledger know a node."""
    return sha256(key.public_bytes(serialization.Encoding.DER, serialization.PublicFormat.SubjectPublicKeyInfo))


@dataclass(frozen=True)
class PublicKey:
    """`key` has 32 bytes for ED25519. For ECDSA_P256 and SM2 it is an uncompressed point of 65 bytes."""

    algorithm: wire.KeyAlgorithm
    key: bytes

    def __post_init__(self) -> None:
        require(self.algorithm in _ALGORITHMS, "KEY_INVALID", "the algorithm must be ED25519, SM2 or ECDSA_P256")
        require(len(self.key) == (32 if self.algorithm == "ED25519" else 65), "KEY_INVALID", "the key has the wrong length")

    @classmethod
    def from_wire(cls, message: Message) -> Self:
        require(1 <= message.algorithm <= len(_ALGORITHMS), "KEY_INVALID", "unknown algorithm")
        return cls(_ALGORITHMS[message.algorithm - 1], message.key)

    @property
    def tagged(self) -> bytes:
        return bytes([_ALGORITHMS.index(self.algorithm) + 1]) + self.key

    @cached_property
    def id(self) -> str:
        """The name of this key on the ledger."""
        return sha256(self.tagged)[:16].hex()

    def tls_pin(self) -> str:
        require(self.algorithm != "SM2", "KEY_INVALID", "an SM2 key is not a TLS key")
        return tls_pin(ed25519.Ed25519PublicKey.from_public_bytes(self.key) if self.algorithm == "ED25519" else self._p256()).hex()

    def is_admissible(self) -> bool:
        """Whether the ledger would register this key: a canonical point of prime order."""
        if self.algorithm == "ED25519":
            return nacl.bindings.crypto_core_ed25519_is_valid_point(self.key)
        try:
            (self._sm2 if self.algorithm == "SM2" else self._p256)()
        except ValueError:
            return False
        return True

    def verifies(self, message: bytes, signature: bytes) -> bool:
        try:
            if self.algorithm == "SM2":
                return self._verifies_sm2(message, signature)
            if self.algorithm == "ED25519":
                nacl.signing.VerifyKey(self.key).verify(message, signature)
            else:
                self._p256().verify(signature, message, ec.ECDSA(hashes.SHA256()))
        except (ValueError, InvalidSignature, nacl.exceptions.BadSignatureError):
            return False
        return True

    def _p256(self) -> ec.EllipticCurvePublicKey:
        return ec.EllipticCurvePublicKey.from_encoded_point(ec.SECP256R1(), self.key)

    def _sm2(self) -> Any:
        x, y = int.from_bytes(self.key[1:33]), int.from_bytes(self.key[33:])
        if self.key[0] != 4 or max(x, y) >= _SM2_P or not _SM2.contains_point(x, y):
            raise ValueError("not a point of the SM2 curve")
        return PointJacobi(_SM2, x, y, 1, _SM2_N)

    def _verifies_sm2(self, message: bytes, signature: bytes) -> bool:
        """GB/T 32918.2-2016, section 7. This arithmetic is not constant-time, so it must never see a private key."""
        r, s = utils.decode_dss_signature(signature)
        if not (0 < r < _SM2_N and 0 < s < _SM2_N) or r + s == _SM2_N:
            return False
        point = PointJacobi(_SM2, *_SM2_G, 1, _SM2_N).mul_add(s, self._sm2(), (r + s) % _SM2_N)
        digest = int.from_bytes(sm3(sm3(_SM2_IDENTITY, self.key[1:]), message))
        return bool(point != INFINITY and (digest + point.x()) % _SM2_N == r)

"""Private keys, the key files of `sanquan key new`, and the interface for keys that live elsewhere."""

import os
from pathlib import Path
from typing import Literal, Protocol, Self

from cryptography.exceptions import UnsupportedAlgorithm
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from . import wire
from .chain import Chain, sha256
from .base_error import SanquanError, require
from .signatures import PublicKey
from .sm2 import Sm2Key

_FILE_BYTES_MAX = 64 << 10


class Signer(Protocol):
    """Implement this for a hardware module or a key service."""

    @property
    def public_key(self) -> PublicKey: ...

    def sign(self, message: bytes, /) -> bytes:
        """Signs the whole message, not a digest. Returns 64 bytes for Ed25519, and DER for P-256 and SM2."""


def load_secret(path: str | Path) -> bytes:
    try:
        with open(path, "rb") as file:
            exposed = os.name == "posix" and os.fstat(file.fileno()).st_mode & 0o077
            require(not exposed, "KEY_FILE_MODE", f"other users can access {path}; run `chmod 600 {path}`")
            return file.read(_FILE_BYTES_MAX)
    except OSError as error:
        raise SanquanError("IO", f"cannot read {path}: {error.strerror}") from error


class PrivateKey:
    """An Ed25519, P-256 or SM2 key in this process."""

    def __init__(self, key: Ed25519PrivateKey | ec.EllipticCurvePrivateKey | Sm2Key) -> None:
        self._key = key
        if isinstance(key, Ed25519PrivateKey):
            self.public_key = PublicKey("ED25519", key.public_key().public_bytes_raw())
        elif isinstance(key, Sm2Key):
            self.public_key = PublicKey("SM2", key.point)
        else:
            require(isinstance(key.curve, ec.SECP256R1), "KEY_INVALID", "the curve must be P-256")
            point = key.public_key().public_bytes(serialization.Encoding.X962, serialization.PublicFormat.UncompressedPoint)
            self.public_key = PublicKey("ECDSA_P256", point)

    @classmethod
    def generate(cls, algorithm: Literal["ED25519", "ECDSA_P256", "SM2"] = "ED25519") -> Self:
        """A new key, usually of `chain.key_algorithm`. It can sign once the ledger has accepted its `key_registration`."""
        require(algorithm in ("ED25519", "ECDSA_P256", "SM2"), "KEY_INVALID", "the algorithm must be ED25519, ECDSA_P256 or SM2")
        if algorithm == "SM2":
            return cls(Sm2Key.generate())
        return cls(Ed25519PrivateKey.generate() if algorithm == "ED25519" else ec.generate_private_key(ec.SECP256R1()))

    @classmethod
    def load(cls, path: str | Path, passphrase: str | bytes) -> Self:
        """Opens an encrypted PKCS#8 file, such as `sanquan key new` writes."""
        pem, secret = load_secret(path), os.fsencode(passphrase)
        require(not pem.lower().startswith((b"pkcs11:", b"program:")), "KEY_INVALID",
                f"{path} names a key in a device, which this client does not open; pass your own Signer")
        try:
            key = serialization.load_pem_private_key(pem, secret)
        except UnsupportedAlgorithm:  # the passphrase was right
            return cls(Sm2Key.from_pem(pem, secret))
        except (ValueError, TypeError):
            is_marked = isinstance(passphrase, bytes) and (passphrase.endswith(b"\r") or passphrase.startswith(b"\xef\xbb\xbf"))
            hint = "; a Windows line end or a byte order mark counts as part of the passphrase" if is_marked else ""
            raise SanquanError("BAD_PASSPHRASE", f"the passphrase is wrong, or {path} is not an encrypted key{hint}") from None
        if not isinstance(key, Ed25519PrivateKey | ec.EllipticCurvePrivateKey):
            raise SanquanError("KEY_INVALID", f"{path} is not an Ed25519, P-256 or SM2 key")
        return cls(key)

    def sign(self, message: bytes, /) -> bytes:
        if isinstance(self._key, Ed25519PrivateKey | Sm2Key):
            return self._key.sign(message)
        return self._key.sign(message, ec.ECDSA(hashes.SHA256()))

    def derive(self, organisation: str) -> Self:
        """The key that this wallet key holds for an organisation."""
        require(self.public_key.algorithm == "ED25519", "KEY_INVALID", "a wallet key must be an Ed25519 key")
        return type(self)(Ed25519PrivateKey.from_private_bytes(sha256(self.sign(f"sanquan/wallet-key/v1\0{organisation}".encode()))))


def key_registration(chain: Chain, organisation: str, signer: Signer) -> wire.KeyRegistration:
    """The public key with its proof of possession, for `register_organisation` or `add_key`. It holds no secret."""
    key = signer.public_key
    require(chain.suite != "sm" or key.algorithm == "SM2", "NOT_IN_SUITE", 'this network takes only SM2; use PrivateKey.generate("SM2")')
    possession = signer.sign(chain.message("key-possession", organisation.encode() + b"\0" + key.tagged))
    return {"key": {"algorithm": key.algorithm, "key": key.key.hex()}, "possession": possession.hex()}

"""SM2 private keys in the machine's OpenSSL 3, as the command line has them.

The package `cryptography` has no SM2, and arithmetic in Python would leak a secret through its timing.
"""

import ctypes
import importlib.util
import weakref
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from ctypes import byref, c_char_p, c_int, c_size_t, c_void_p
from functools import cache
from typing import Self

from .base_error import SanquanError, require
from .signatures import SM2_SIGNER_ID

_POINT_BYTES = 65
_SIGNATURE_BYTES_MAX = 72
# Each name has a version, because macOS ends a process that loads its unversioned libcrypto.
_LIBRARIES = ("libcrypto.so.3", "libcrypto.3.dylib", "/opt/homebrew/lib/libcrypto.3.dylib", "/usr/local/lib/libcrypto.3.dylib",
              "libcrypto-3.dll", "libcrypto-3-x64.dll", "libcrypto-3-arm64.dll")
_FUNCTIONS = {  # the result, then the arguments
    "BIO_new_mem_buf": (c_void_p, c_char_p, c_int),
    "BIO_free": (c_int, c_void_p),
    "ERR_clear_error": (None,),
    "PEM_read_bio_PrivateKey": (c_void_p, c_void_p, c_void_p, c_void_p, c_char_p),
    "EVP_PKEY_free": (None, c_void_p),
    "EVP_PKEY_is_a": (c_int, c_void_p, c_char_p),
    "EVP_PKEY_get_octet_string_param": (c_int, c_void_p, c_char_p, c_void_p, c_size_t, c_void_p),
    "EVP_PKEY_CTX_new_from_name": (c_void_p, c_void_p, c_char_p, c_char_p),
    "EVP_PKEY_CTX_new_from_pkey": (c_void_p, c_void_p, c_void_p, c_char_p),
    "EVP_PKEY_CTX_free": (None, c_void_p),
    "EVP_PKEY_CTX_set1_id": (c_int, c_void_p, c_char_p, c_int),
    "EVP_PKEY_keygen_init": (c_int, c_void_p),
    "EVP_PKEY_generate": (c_int, c_void_p, c_void_p),
    "EVP_PKEY_pairwise_check": (c_int, c_void_p),
    "EVP_MD_CTX_new": (c_void_p,),
    "EVP_MD_CTX_free": (None, c_void_p),
    "EVP_DigestSignInit_ex": (c_int, c_void_p, c_void_p, c_char_p, c_void_p, c_char_p, c_void_p, c_void_p),
    "EVP_DigestSign": (c_int, c_void_p, c_void_p, c_void_p, c_char_p, c_size_t),
}
_UNAVAILABLE = "SM2 keys need OpenSSL 3 with SM2; install it (on Debian, libssl3; with Homebrew, openssl@3), or pass your own Signer"


@cache
def _openssl() -> ctypes.CDLL:
    """The library behind `hashlib` if it is new enough, or otherwise the system's."""
    own = importlib.util.find_spec("_hashlib")
    for name in (*([own.origin] if own and own.has_location else []), *_LIBRARIES):
        with suppress(OSError, AttributeError):
            library = ctypes.CDLL(name)
            for function, (result, *arguments) in _FUNCTIONS.items():
                getattr(library, function).restype, getattr(library, function).argtypes = result, arguments
            return library
    raise SanquanError("KEY_INVALID", _UNAVAILABLE)


@contextmanager
def _owned(pointer: int | None, free: str) -> Iterator[int | None]:
    try:
        require(pointer, "KEY_INVALID", _UNAVAILABLE)
        yield pointer
    finally:
        getattr(_openssl(), free)(pointer)
        _openssl().ERR_clear_error()  # `ssl` shares this thread's errors, and would take ours for its own


class Sm2Key:
    """The secret stays in OpenSSL's memory. `point` is the uncompressed public key."""

    def __init__(self, key: int | None) -> None:
        openssl, self._key = _openssl(), key
        # At exit, another thread may still be signing.
        weakref.finalize(self, openssl.EVP_PKEY_free, key).atexit = False
        point, size = ctypes.create_string_buffer(_POINT_BYTES), c_size_t()
        with _owned(openssl.EVP_PKEY_CTX_new_from_pkey(None, key, None), "EVP_PKEY_CTX_free") as context:
            require(openssl.EVP_PKEY_is_a(key, b"SM2") == 1, "KEY_INVALID", "the key is not an Ed25519, P-256 or SM2 key")
            require(openssl.EVP_PKEY_pairwise_check(context) == 1, "KEY_INVALID", "the private and the public key do not belong together")
            openssl.EVP_PKEY_get_octet_string_param(key, b"pub", point, len(point), byref(size))
        self.point = point.raw[:size.value]

    def __reduce__(self) -> str:
        """A copy of the pointer would outlive the key."""
        raise TypeError("an SM2 key cannot be copied or pickled")

    @classmethod
    def generate(cls) -> Self:
        openssl, key = _openssl(), c_void_p()
        with _owned(openssl.EVP_PKEY_CTX_new_from_name(None, b"SM2", None), "EVP_PKEY_CTX_free") as context:
            is_made = openssl.EVP_PKEY_keygen_init(context) == 1 and openssl.EVP_PKEY_generate(context, byref(key)) == 1
            require(is_made, "KEY_INVALID", _UNAVAILABLE)
        return cls(key.value)

    @classmethod
    def from_pem(cls, pem: bytes, passphrase: bytes) -> Self:
        openssl = _openssl()
        with _owned(openssl.BIO_new_mem_buf(pem, len(pem)), "BIO_free") as source:
            key = openssl.PEM_read_bio_PrivateKey(source, None, None, passphrase)
            require(key, "KEY_INVALID", "OpenSSL cannot read this key; it may lack SM2")
        return cls(key)

    def sign(self, message: bytes) -> bytes:
        openssl, key_context = _openssl(), c_void_p()
        signature, size = ctypes.create_string_buffer(_SIGNATURE_BYTES_MAX), c_size_t(_SIGNATURE_BYTES_MAX)
        with _owned(openssl.EVP_MD_CTX_new(), "EVP_MD_CTX_free") as context:
            require(openssl.EVP_DigestSignInit_ex(context, byref(key_context), b"SM3", None, None, self._key, None) == 1
                    and openssl.EVP_PKEY_CTX_set1_id(key_context, SM2_SIGNER_ID, len(SM2_SIGNER_ID)) == 1
                    and openssl.EVP_DigestSign(context, signature, byref(size), message, len(message)) == 1, "KEY_INVALID", _UNAVAILABLE)
        return signature.raw[:size.value]

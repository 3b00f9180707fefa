"""Builds X.509 certificates field by field, so that a test can break one rule at a time. openssl(1) signs them."""

import functools
import hashlib
import subprocess
import tempfile
from dataclasses import dataclass, field
from pathlib import Path

from tests.vectors.der import NULL, TRUE, bits, integer, octets, oid, pem, sequence, tagged

HOST = "node.tea.test"
SUBJECT_KEY, KEY_USAGE, NAMES, BASIC, CONSTRAINTS, AUTHORITY_KEY, POLICY, PURPOSES = (
    f"2.5.29.{arc}" for arc in (14, 15, 17, 19, 30, 35, 36, 37))
ED25519 = sequence(oid("1.3.101.112"))


def openssl(*arguments, data=b""):
    return subprocess.run(["openssl", *arguments], input=data, capture_output=True, check=True).stdout


def seeded_key(seed):
    """An Ed25519 key in PKCS #8 DER."""
    return sequence(integer(0), ED25519, octets(octets(hashlib.sha256(seed.encode()).digest())))


def rsa_public_key(size, exponent=65537):
    """A key that never signs needs no real modulus."""
    numbers = sequence(integer(2**size - 1), integer(exponent))
    return sequence(sequence(oid("1.2.840.113549.1.1.1"), NULL), bits(numbers))


@functools.cache
def public_key(key):
    return openssl("pkey", "-pubout", "-outform", "DER", data=key)


@functools.cache
def sign(key, message, options):
    with tempfile.TemporaryDirectory() as folder:
        key_file, message_file = Path(folder, "key"), Path(folder, "message")
        key_file.write_bytes(key)
        message_file.write_bytes(message)
        return openssl("pkeyutl", "-sign", "-rawin", "-inkey", key_file, "-in", message_file, *options.split())


def name(common_name):
    attribute = sequence(oid("2.5.4.3"), tagged(0x0C, common_name.encode()))
    return sequence(tagged(0x31, attribute)) if common_name else sequence()


def dns(host):
    return tagged(0x82, host.encode())


def plain(value):
    return [octets(value)]


def critical(value):
    return [TRUE + octets(value)]


@dataclass
class Certificate:
    """The defaults meet the profile. `extensions` replaces defaults by OID: [] removes one, and a sum repeats it."""

    subject: str
    issuer: "Certificate | None" = None
    is_ca: bool = True
    extensions: dict = field(default_factory=dict)
    version: int = 3
    serial: int = 1
    dates: tuple = ("290101000000Z", "310101000000Z")
    key: bytes = b""
    public: bytes = b""
    algorithm: bytes = ED25519
    inner_algorithm: bytes = b""
    sign_options: str = ""

    def __post_init__(self):
        self.key = self.key or pem("PRIVATE KEY", seeded_key(self.subject)).encode()
        self.key_id = hashlib.sha256(self.key).digest()[:20]

    def der(self):
        issuer = self.issuer or self
        extensions = {
            SUBJECT_KEY: plain(octets(self.key_id)),
            AUTHORITY_KEY: plain(sequence(tagged(0x80, issuer.key_id))),
            BASIC: critical(sequence(TRUE) if self.is_ca else sequence()),
            KEY_USAGE: critical(bits(b"\x04", 2) if self.is_ca else bits(b"\x80", 7)),
            NAMES: [] if self.is_ca else plain(sequence(dns(HOST))),
        } | self.extensions
        body = sequence(
            tagged(0xA0, integer(self.version - 1)), integer(self.serial), self.inner_algorithm or self.algorithm,
            name(issuer.subject), sequence(*(tagged(0x17, date.encode()) for date in self.dates)),
            name(self.subject), self.public or public_key(self.key),
            tagged(0xA3, sequence(*(sequence(oid(kind), value) for kind, values in extensions.items() for value in values))))
        return sequence(body, self.algorithm, bits(sign(issuer.key, body, self.sign_options)))

    def pem(self):
        return pem("CERTIFICATE", self.der())

"""Writes seeded inputs for the fuzz targets: well-formed ones from our own encoders, and damaged copies of each.

ctest runs `python3 -m tests.fuzz.generate_inputs FOLDER` before the targets. Every run writes the same bytes.
"""

import random
import sys
from pathlib import Path

from tests.vectors import certificates as x509
from tests.vectors.curves import P256
from tests.vectors.der import bits, integer, octets, oid, pem, sequence, tagged
from tests.vectors.documents import make_document
from tests.vectors.support import mutate

CORPUS = Path(__file__).parent / "corpus"
DAMAGED_COPIES = 12
P256_ALGORITHM = sequence(oid("1.2.840.10045.2.1"), oid("1.2.840.10045.3.1.7"))
PUBLIC_KEYS = [sequence(P256_ALGORITHM, bits(P256.encode(P256.base))), x509.rsa_public_key(2048)]


def committed(*targets):
    return [path.read_bytes() for target in targets for path in sorted((CORPUS / target).iterdir())]


def with_damage(rng, inputs):
    return inputs + [mutate(rng, data) for data in inputs * DAMAGED_COPIES if data]


def der_and_pem(rng, label, values):
    """Damages the DER inside a valid PEM frame too, since most damage to the text stops at the base64 decoder."""
    framed = [pem(label, value).encode() for value in with_damage(rng, values)]
    return with_damage(rng, values + framed[:1]) + framed


def keys(rng):
    p256 = sequence(integer(0), P256_ALGORITHM, octets(sequence(integer(1), octets(rng.randbytes(32)))))
    return der_and_pem(rng, "PRIVATE KEY", [x509.seeded_key("fuzz"), p256]) + der_and_pem(rng, "PUBLIC KEY", PUBLIC_KEYS)


def certificates(rng):
    # The names are those that x509_fuzz.cc trusts, so only the signatures give these certificates away.
    host = x509.dns("example.com")
    root = x509.Certificate("Unknown Root")
    middle = x509.Certificate("middle", root, extensions={x509.CONSTRAINTS: x509.critical(sequence(tagged(0xA0, sequence(host))))})
    names = {x509.NAMES: x509.plain(sequence(host, tagged(0x81, b"a@example.com"), tagged(0x87, bytes(16))))}
    peers = [x509.Certificate("peer", middle, is_ca=False, extensions=names, public=key) for key in [b"", *PUBLIC_KEYS]]
    chains = [(peer.pem() + middle.pem() + root.pem()).encode() for peer in peers]
    return der_and_pem(rng, "CERTIFICATE", [c.der() for c in [root, middle, *peers]]) + with_damage(rng, chains)


def json(rng):
    return with_damage(rng, committed("json", "catalogue", "answer", "event", "part") + [make_document(rng) for _ in range(30)])


def messages(rng):
    return with_damage(rng, committed("transaction", "block", "genesis", "peer", "voucher"))


def workbooks(rng):
    return with_damage(rng, committed("xls"))


def statements(rng):
    return with_damage(rng, committed("statement"))


def requests(rng):
    return with_damage(rng, committed("request", "connection"))


def main():
    for generate in (keys, certificates, json, messages, workbooks, statements, requests):
        folder = Path(sys.argv[1], generate.__name__)
        folder.mkdir(parents=True, exist_ok=True)
        for stale in folder.glob("*.input"):
            stale.unlink()
        for number, data in enumerate(generate(random.Random(1))):
            (folder / f"{number:04}.input").write_bytes(data)


if __name__ == "__main__":
    main()

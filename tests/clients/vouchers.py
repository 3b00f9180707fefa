"""Vouchers to judge: those of the recorded ledgers, those of a chain whose keys we hold, and changed copies of both."""

import json
import tarfile
from pathlib import Path

from cryptography.hazmat.primitives.asymmetric import ec, ed25519, utils
from ecdsa.ellipticcurve import PointJacobi
from environment import ROOT
from sanquan import Chain, PrivateKey, PublicKey, signatures
from sanquan.chain import sha256, sm3
from sanquan.codec import encode, message_class

# Fields of type bytes that hold an encoded message.
NESTED = {"Voucher.trust": "TrustFile", "Voucher.headers": "BlockHeader", "TrustFile.genesis_head": "GenesisHead",
          "SetChange.header": "BlockHeader", "SetChange.validator_set": "ValidatorSet", "SetChange.restart": "SignedTransaction",
          "SignedTransaction.body": "TransactionBody", "Certificate.vote": "Vote", "ReceiptClaim.receipt": "Receipt"}


def recordings():
    """(the release's answers, its vouchers by name) for each recorded ledger. They span set changes and a restart."""
    for path in sorted(ROOT.glob("tests/released/*/*.tar.xz")):
        if path.name == "sm_suite.tar.xz":  # `sealed` below computes SHA-256; suite_test.py has the vouchers of that suite
            continue
        with tarfile.open(path) as archive:
            files = {Path(one.name).name: archive.extractfile(one).read() for one in archive if one.name.endswith((".voucher", ".json"))}
        yield json.loads(files.pop("expected.json")), files


def sealed(data):
    """The voucher with a fitting checksum. A forger would compute one too, and a wrong one hides every other check."""
    voucher = message_class("Voucher").FromString(data)
    voucher.checksum = b""
    voucher.checksum = sha256(b"sanquan/voucher/v1\0", voucher.SerializeToString())
    return voucher.SerializeToString()


def changed_value(rng, value):
    if isinstance(value, int):
        return rng.choice([0, 1, value + 1, abs(value - 1), 128, 2**31 - 1])
    if isinstance(value, str):
        return rng.choice(["", value + "x", value + " ", value + "\u202e", "\ufeff" + value, "审" * 21, "审" * 22, "😀"])
    at = rng.randrange(len(value) or 1)
    flipped = value[:at] + bytes(octet ^ 1 << rng.randrange(8) for octet in value[at:at + 1]) + value[at + 1:]
    return rng.choice([flipped] * 4 + [b"", value[:-1], value + b"\0", value + b"\xf8\x01\x01", value + value])


def changed(rng, name, data):
    """The encoded message with one field changed, at any depth."""
    message = message_class(name).FromString(data)
    present = [field for field, _ in message.ListFields() if field.name not in ("checksum", "format")]
    field = rng.choice(present if present and rng.random() < 0.8 else list(message.DESCRIPTOR.fields))
    value, inner = getattr(message, field.name), NESTED.get(f"{name}.{field.name}")

    def other(one):
        if field.message_type:
            return type(one).FromString(changed(rng, field.message_type.name, one.SerializeToString()))
        if isinstance(one, bool):
            return not one
        return changed(rng, inner, one) if inner and rng.random() < 0.85 else changed_value(rng, one)

    if not field.is_repeated:
        value = other(value) if rng.random() < 0.95 else None
    elif value := list(value):
        at = rng.randrange(len(value))
        before, one, after = value[:at], value[at], value[at + 1:]
        value = rng.choice([[*before, other(one), *after]] * 6 + [before + after, [*before, one, one, *after], value[::-1]])
    kept = {one.name: content for one, content in message.ListFields()}
    return type(message)(**kept | {field.name: value}).SerializeToString()


def changed_copy(rng, voucher):
    """A damaged file, a changed trust file or, most often, a forgery."""
    chance = rng.random()
    if chance < 0.05:
        return changed_value(rng, voucher)
    if chance < 0.15:
        return changed(rng, "TrustFile", message_class("Voucher").FromString(voucher).trust)
    return sealed(changed(rng, "Voucher", voucher))


class Sm2Key:
    """Textbook SM2, not for real keys. `sanquan verify` confirms its signatures through OpenSSL."""

    ORDER = signatures._SM2_N
    BASE = PointJacobi(signatures._SM2, *signatures._SM2_G, 1, ORDER, generator=True)

    def __init__(self, secret):
        self.secret = secret
        self.public_key = PublicKey("SM2", (self.BASE * secret).to_bytes("uncompressed"))

    def sign(self, message):
        nonce = int.from_bytes(sha256(message))
        digest = sm3(sm3(signatures._SM2_IDENTITY, self.public_key.key[1:]), message)
        r = (int.from_bytes(digest) + (self.BASE * nonce).x()) % self.ORDER
        return utils.encode_dss_signature(r, pow(1 + self.secret, -1, self.ORDER) * (nonce - r * self.secret) % self.ORDER)


class OwnChain:
    """An SM3 chain with SM2, P-256 and Ed25519 validators who sign anything, so that checks behind a signature run too."""

    PARTS = 7

    def __init__(self):
        self.keys = [Sm2Key(7), PrivateKey(ec.derive_private_key(7, ec.SECP256R1())),
                     *(PrivateKey(ed25519.Ed25519PrivateKey.from_private_bytes(bytes([seed]) * 32)) for seed in (1, 2))]
        self.validators = [{"organisation": f"X-{index}", "name": f"node-{index}", "tls_key": bytes([index]) * 32,
                            "vote_key": {"algorithm": key.public_key.algorithm, "key": key.public_key.key}}
                           for index, key in enumerate(self.keys)]
        self.head = encode("GenesisHead", {"network": "own", "profile": "DEMO", "hash": "SM3", "time_ms": 1,
                                           "validators": self.validators, "file": bytes(32)})
        self.chain = Chain(sm3(b"sanquan/genesis/v1\0", self.head).hex(), "sm3")

    def voucher(self, rng=None):
        """A receipt after one set change. With `rng`, one part is changed before it is hashed and signed."""
        digest, wrong = self.chain.domain_digest, iter(rng.sample(range(self.PARTS), self.PARTS) if rng else [])

        def part(name, **fields):
            return changed(rng, name, encode(name, fields)) if next(wrong, None) == 0 else encode(name, fields)

        def header(epoch, height, parent):
            return part("BlockHeader", chain_id=self.chain.id, epoch=epoch, height=height, view=height, time_ms=height + 1,
                        parent=digest("block", parent), history_size=height, validator_set=digest("validator-set", sets[epoch]),
                        next_validator_set=digest("validator-set", sets[1]), receipts_root=sm3(b"\1", bytes(32), sm3(b"\0", receipt)),
                        transactions_root=bytes(32), history_root=bytes(32), state_root=bytes(32))

        def certificate(epoch, block):
            vote = part("Vote", epoch=epoch, view=1 + 2 * epoch, kind="FINALIZE", digest=digest("block", block))
            return {"vote": vote, "signatures": [{"index": index, "signature": key.sign(self.chain.message("vote", vote))}
                                                 for index, key in enumerate(self.keys[:3])]}

        sets = [encode("ValidatorSet", {"validators": self.validators}), part("ValidatorSet", epoch=1, validators=self.validators)]
        receipt = part("Receipt", transaction_id=bytes(32), height=2, results=[{"rule": "money.issue", "subject": "X-0"}])
        boundary = header(0, 1, b"")
        first = header(1, 2, boundary)
        second = header(1, 3, first)
        change = {"header": boundary, "certificate": certificate(0, boundary), "validator_set": sets[1]}
        return sealed(encode("Voucher", {
            "format": 1, "trust": encode("TrustFile", {"format": 1, "genesis_head": self.head, "changes": [change]}),
            "receipt": {"receipt": receipt, "path": {"siblings": [bytes(32)], "sides": b"\1"}},
            "headers": [first, second], "certificate": certificate(1, second)}))

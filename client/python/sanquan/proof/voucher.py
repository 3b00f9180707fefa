"""Vouchers and checkpoints: fact -> root in the next header -> certificate -> validator set -> what you trust."""

import re
from dataclasses import dataclass, field, replace
from typing import Literal

from ..chain import Chain, sha256
from ..codec import Json, Message, decode_record, is_name, parse, receipt_json
from ..base_error import require
from ..signatures import PublicKey
from ..transaction import is_ascending
from .blocks import check_headers, parse_header
from .state import StateKind, verify_state
from .trust import Trust, TrustFile, verify_trust

BYTES_MAX = 16 << 20


@dataclass(frozen=True)
class Anchor:
    """A later block to trust instead of genesis, because the keys of old validators may have been stolen by now.

    `block` is "HEIGHT:DIGEST" from a source that you trust. `checkpoint` is that block's file, from anybody.
    """

    block: str
    checkpoint: bytes = field(repr=False)


@dataclass(frozen=True)
class Fact:
    """What a voucher proves about the block `height`, if the assumptions of `trust` hold.

    - "receipt": the ledger holds `receipt`. Refusals have receipts too, so read `receipt["done"]`.
    - "held", "held-at": at the height `at`, `key` had had `value` ever `since`. `record` is the decoded value.
    - "absent", "absent-at": at the height `at`, `key` had no value.
    - "checkpoint": `block` is final. `audits` maps the cosigners' names to their TLS pins. Nobody signs those names, so
      compare the pins with your profile.
    """

    kind: StateKind | Literal["receipt", "checkpoint"]
    height: int
    time_ms: int
    block: str
    signers: list[str]
    epoch: int
    trust: Trust = field(repr=False, compare=False)
    receipt: Json = field(default_factory=dict)
    key: str = ""
    at: int | None = None
    since: int | None = None
    value: bytes | None = field(default=None, repr=False)
    record: Json | None = None
    audits: dict[str, str] = field(default_factory=dict)


def verify(data: bytes, trusted: str | Anchor) -> Fact:
    """Verifies a voucher or checkpoint offline. Returns what it proves, or raises `SanquanError`.

        fact = verify(Path("sale.voucher").read_bytes(), genesis_digest)

    `trusted` is the genesis digest or an `Anchor`. Never take it from whoever sent the voucher. Then check that the fact
    is the one you expect, by its `key` or the receipt's `transaction_id`.
    """
    voucher = _parse_voucher(data)
    trust = _verify_from_anchor(voucher, trusted) if isinstance(trusted, Anchor) else verify_trust(voucher.trust, trusted)
    chain = trust.chain
    headers = check_headers(chain, voucher.headers)
    first, following, last = headers[0], headers[1], headers[-1]
    require(last.epoch >= min(trust.sets), "CERTIFICATE_INVALID", "the voucher predates the anchor's epoch; verify from genesis")
    require(last.epoch in trust.sets and trust.sets[last.epoch].digest == last.validator_set,
            "CERTIFICATE_INVALID", f"the trust file does not lead to the validators of epoch {last.epoch}")
    signers = trust.sets[last.epoch].verify_finalization(voucher.certificate, voucher.headers[-1])
    digest = chain.domain_digest("block", voucher.headers[0])
    fact = Fact("checkpoint", first.height, first.time_ms, f"{first.height}:{digest.hex()}", signers, last.epoch, trust)
    if voucher.HasField("receipt"):
        return replace(fact, kind="receipt", receipt=_verify_receipt(chain, following.receipts_root, first.height, voucher.receipt))
    if voucher.HasField("state"):
        kind, entry = verify_state(chain, following.state_root, first.height, voucher.state)
        fact = replace(fact, kind=kind, key=voucher.state.key.decode(), at=voucher.state.at if kind.endswith("-at") else first.height)
        return replace(fact, since=entry.since, value=entry.value, record=decode_record(fact.key, entry.value)) if entry else fact
    require(voucher.HasField("checkpoint"), "MISSING_FIELD", "the voucher makes no claim")
    return replace(fact, audits=_verify_audits(voucher.checkpoint, chain.message("checkpoint", first.height.to_bytes(8) + digest)))


def is_trade_voucher(data: bytes) -> bool:
    """Whether the file claims format 2, which `verify_trade` reads."""
    return data.startswith(b"\x08\x02")


def check_known_format(data: bytes) -> None:
    """Comes before the strict decoder, to which the fields of a newer format look like damage."""
    require(data[:1] != b"\x08" or data[1:2] <= b"\x03", "UNSUPPORTED", "this voucher has a newer format; upgrade this package")


def _parse_voucher(data: bytes) -> Message:
    check_known_format(data)
    require(not is_trade_voucher(data), "UNSUPPORTED", "this is the voucher of a trade; call verify_trade")
    require(not data.startswith(b"\x08\x03"), "UNSUPPORTED", "this is the voucher of an edition; call verify_edition")
    voucher = parse("Voucher", data, BYTES_MAX)
    require(voucher.format == 1, "UNSUPPORTED", f"voucher format {voucher.format}")
    checksum, voucher.checksum = voucher.checksum, b""
    require(checksum == sha256(b"sanquan/voucher/v1\0", voucher.SerializeToString()),
            "PROOF_INVALID", "the file is not a voucher, or was changed after it was made")
    return voucher


def _verify_from_anchor(voucher: Message, anchor: Anchor) -> Trust:
    require(re.fullmatch("[1-9][0-9]*:[0-9a-f]{64}", anchor.block), "BAD_REQUEST", "an anchor is written HEIGHT:DIGEST")
    checkpoint = _parse_voucher(anchor.checkpoint)
    require(checkpoint.headers and checkpoint.HasField("checkpoint"), "PROOF_INVALID", "the anchor's file is not a checkpoint")
    encoded = checkpoint.headers[0]
    header = parse_header(encoded)
    file = TrustFile(checkpoint.trust, header.chain_id.hex())
    require(anchor.block == f"{header.height}:{file.chain.domain_digest('block', encoded).hex()}",
            "PROOF_INVALID", "the checkpoint shows a different block than the anchor")
    start = file.claimed_set(header.epoch)
    require((start.epoch, start.digest) == (header.epoch, header.validator_set),
            "PROOF_INVALID", "the checkpoint shows a different validator set than its header names")
    require(all(other == encoded or parse_header(other).height != header.height for other in voucher.headers),
            "PROOF_INVALID", "the voucher shows a different block at the anchor's height")
    return TrustFile(voucher.trust, file.chain.id).verify_from(start)


def follow_path(chain: Chain, leaf: bytes, path: Message) -> bytes:
    """The Merkle root that the path leads to from the leaf."""
    require(len(path.sides) == len(path.siblings) <= 64, "PROOF_INVALID", "a path has one side for each of at most 64 siblings")
    digest = chain.digest(b"\0", leaf)
    for sibling, side in zip(path.siblings, path.sides, strict=True):
        require(len(sibling) == 32 and side <= 1, "PROOF_INVALID", "the path is malformed")
        digest = chain.digest(b"\1", sibling, digest) if side else chain.digest(b"\1", digest, sibling)
    return digest


def _verify_receipt(chain: Chain, root: bytes, height: int, claim: Message) -> Json:
    receipt = parse("Receipt", claim.receipt, BYTES_MAX)
    require(follow_path(chain, claim.receipt, claim.path) == root and receipt.height == height,
            "PROOF_INVALID", "the receipt is not in the block")
    return receipt_json(receipt)


def _verify_audits(claim: Message, message: bytes) -> dict[str, str]:
    require(len(claim.audits) <= 64, "TOO_LONG", "a checkpoint has at most 64 audit signatures")
    require(is_ascending(audit.node for audit in claim.audits), "PROOF_INVALID", "the audit nodes are not in ascending order")
    pins = {}
    for audit in claim.audits:
        require(is_name(audit.node, 64), "BAD_TEXT", "an audit node's name must be 1 to 64 bytes of visible text")
        key = PublicKey.from_wire(audit.key)
        require(key.verifies(message, audit.signature), "PROOF_INVALID", f"the signature of audit node {audit.node} does not verify")
        pins[audit.node] = key.tls_pin()
    require(len(set(pins.values())) == len(pins), "PROOF_INVALID", "two audit nodes sign with the same key")
    return pins

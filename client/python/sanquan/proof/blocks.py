"""Block headers, validator sets and the certificates by which a set finalizes a block."""

from collections.abc import Sequence
from itertools import pairwise

from ..chain import Chain
from ..codec import Message, parse
from ..base_error import require
from ..signatures import PublicKey
from ..transaction import is_ascending

_VALIDATORS_MAX = 128
_HEADERS_MAX = 130
_FINALIZE = 3


def parse_header(data: bytes) -> Message:
    header = parse("BlockHeader", data, 1024)
    digests = (header.chain_id, header.parent, header.transactions_root, header.validator_set, header.next_validator_set,
               header.history_root, header.state_root, header.receipts_root)
    require(all(len(digest) == 32 for digest in digests), "BAD_LENGTH", "a header's digests have 32 bytes")
    require(header.proposer < _VALIDATORS_MAX, "BAD_ENCODING", "the proposer is out of range")
    return header


def ends_epoch(header: Message) -> bool:
    return bool(header.validator_set != header.next_validator_set)


def check_headers(chain: Chain, encoded: Sequence[bytes]) -> list[Message]:
    """The headers, provided that each is the child of the one before."""
    require(2 <= len(encoded) <= _HEADERS_MAX, "PROOF_INVALID", f"a voucher has 2 to {_HEADERS_MAX} headers")
    headers = [parse_header(data) for data in encoded]
    require(all(header.chain_id.hex() == chain.id for header in headers), "WRONG_CHAIN", "a header belongs to a different chain")
    for (parent, child), parent_bytes in zip(pairwise(headers), encoded, strict=False):
        epoch, view = (parent.epoch + 1, 0) if ends_epoch(parent) else (parent.epoch, parent.view)
        require(child.parent == chain.domain_digest("block", parent_bytes)
                and child.height == parent.height + 1 and child.history_size == parent.history_size + 1
                and child.time_ms > parent.time_ms and child.validator_set == parent.next_validator_set
                and child.epoch == epoch and child.view > view, "BLOCK_INVALID", "a header does not follow its parent")
    return headers


class ValidatorSet:
    """The validators of one epoch, and the leading group that may restart the ledger during it."""

    def __init__(self, chain: Chain, data: bytes) -> None:
        message = parse("ValidatorSet", data, _VALIDATORS_MAX << 10)
        validators, group = message.validators, message.leading_group
        require(1 <= len(validators) <= _VALIDATORS_MAX, "BAD_REQUEST", "a validator set has 1 to 128 members")
        require(all(len(one.organisation.encode()) <= 64 and 0 < len(one.name.encode()) <= 64 and len(one.tls_key) == 32
                    for one in validators), "BAD_LENGTH", "a validator's name, organisation or TLS key has the wrong length")
        require(group.members or not message.HasField("leading_group"), "NOT_CANONICAL", "the leading group is empty")
        self.epoch: int = message.epoch
        self.names: list[str] = [one.name for one in validators]
        self.digest = chain.domain_digest("validator-set", data)
        self.group_quorum: int = group.quorum
        self.group = [(member.threshold, [PublicKey.from_wire(key) for key in member.keys]) for member in group.members]
        self._chain = chain
        self._keys = [PublicKey.from_wire(one.vote_key) for one in validators]
        require(len(set(self._keys)) == len(set(self.names)) == len({one.tls_key for one in validators}) == len(validators),
                "BAD_REQUEST", "two validators share a key or name")
        require(all(key.is_admissible() for key in self._keys), "KEY_INVALID", "a validator's key is not admissible")

    def verify_finalization(self, certificate: Message, header: bytes) -> list[str]:
        """The names of the signers, provided that a quorum finalized the block."""
        vote, size = parse("Vote", certificate.vote, 256), len(self._keys)
        require((vote.kind, vote.epoch, vote.digest) == (_FINALIZE, self.epoch, self._chain.domain_digest("block", header)),
                "CERTIFICATE_INVALID", "the certificate does not finalize the block")
        indexes = [one.index for one in certificate.signatures]
        require(len(indexes) >= size - (size - 1) // 3 and is_ascending([*indexes, size]),
                "CERTIFICATE_INVALID", "the signers are not a quorum in ascending order")
        message = self._chain.message("vote", certificate.vote)
        for one in certificate.signatures:
            require(self._keys[one.index].verifies(message, one.signature),
                    "CERTIFICATE_INVALID", f"the signature of {self.names[one.index]} does not verify")
        return [self.names[index] for index in indexes]

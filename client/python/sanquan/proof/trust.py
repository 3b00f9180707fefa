"""Trust files: each validator set names the next, starting from genesis or from an anchor."""

from dataclasses import dataclass

from ..chain import Chain
from ..codec import Message, message_class, parse
from ..base_error import require
from ..transaction import BYTES_MAX, Transaction, is_ascending
from .blocks import ValidatorSet, ends_epoch, parse_header


@dataclass(frozen=True)
class Trust:
    """The validator `sets` by epoch. They hold unless a quorum of one set's keys was stolen.

    Each of the `restarts` also rests on an honest majority of the leading group. A `demo` chain counts periods in seconds.
    """

    chain: Chain
    network: str
    demo: bool
    sets: dict[int, ValidatorSet]
    restarts: int


def verify_trust(data: bytes, genesis_digest: str) -> Trust:
    """Verifies a file from /v1/proofs/trust against the genesis digest that you trust, or raises `SanquanError`."""
    file = TrustFile(data, genesis_digest)
    return file.verify_from(file.genesis_set)


class TrustFile:
    """A trust file whose genesis is verified, but whose set changes are not yet."""

    def __init__(self, data: bytes, genesis_digest: str) -> None:
        file = parse("TrustFile", data, 15 << 20)
        require(file.format == 1, "UNSUPPORTED", f"trust file format {file.format}")
        head = parse("GenesisHead", file.genesis_head, 256 << 10)
        self.chain = Chain(genesis_digest, "sm3" if _enum_name(head, "hash") == "SM3" else "sha256")
        require(self.chain.digest(b"sanquan/genesis/v1\0", file.genesis_head).hex() == genesis_digest,
                "WRONG_CHAIN", f"the file belongs to a different chain than {genesis_digest}")
        group = head.leading_group if head.HasField("leading_group") else None
        first = message_class("ValidatorSet")(validators=head.validators, leading_group=group)
        self.genesis_set = ValidatorSet(self.chain, first.SerializeToString())
        self._head, self._changes = head, file.changes

    def claimed_set(self, epoch: int) -> ValidatorSet:
        require(epoch <= len(self._changes), "CERTIFICATE_INVALID", f"the trust file does not reach epoch {epoch}")
        return ValidatorSet(self.chain, self._changes[epoch - 1].validator_set) if epoch else self.genesis_set

    def verify_from(self, current: ValidatorSet) -> Trust:
        sets, restarts, last_order = {current.epoch: current}, 0, b""
        for change in self._changes[current.epoch:]:
            header = parse_header(change.header)
            require((header.chain_id.hex(), header.epoch, header.validator_set) == (self.chain.id, current.epoch, current.digest)
                    and ends_epoch(header), "BLOCK_INVALID", "a set change does not follow from the previous set")
            if change.restart:
                _verify_restart(self.chain, current, change, header)
                restarts += change.restart != last_order  # one order ends two epochs if it follows an epoch's last block
            else:
                current.verify_finalization(change.certificate, change.header)
            current, last_order = ValidatorSet(self.chain, change.validator_set), change.restart
            require(current.epoch == header.epoch + 1 and current.digest == header.next_validator_set,
                    "BLOCK_INVALID", "a set change shows a different set than its block names")
            sets[current.epoch] = current
        return Trust(self.chain, self._head.network, _enum_name(self._head, "profile") == "DEMO", sets, restarts)


def _enum_name(message: Message, field: str) -> str:
    value = message.DESCRIPTOR.fields_by_name[field].enum_type.values_by_number.get(getattr(message, field))
    return str(value.name) if value else ""


def _verify_restart(chain: Chain, before: ValidatorSet, change: Message, header: Message) -> None:
    order = Transaction.from_bytes(chain, change.restart)
    body = parse("TransactionBody", order.body, BYTES_MAX)
    require(len(body.operations) == 1 and len(body.nonce) == 16 and _enum_name(body, "mode") in ("ATOMIC", "INDEPENDENT")
            and len(body.cosigners) < 64 and is_ascending(body.cosigners) and body.sender not in body.cosigners
            and all(0 < len(name.encode()) <= 64 for name in (body.sender, *body.cosigners)),
            "CERTIFICATE_INVALID", "the restart order is malformed")
    restart = body.operations[0].restart_ledger
    follows_block = restart.parent == chain.domain_digest("block", change.header)
    fills_block = (chain.digest(b"\0", change.restart) == header.transactions_root
                   and (restart.parent, restart.next_validator_set) == (header.parent, header.next_validator_set))
    require(follows_block or fills_block, "CERTIFICATE_INVALID", "the restart order names a different block or set")
    members = sum(sum(key.verifies(order.message, order.signatures.get(key.id, b"")) for key in keys) >= max(threshold, 1)
                  for threshold, keys in before.group)
    require(members >= max(before.group_quorum, 1), "CERTIFICATE_INVALID",
            "too few of the leading group signed the restart; if their keys had changed, verify from a later Anchor")

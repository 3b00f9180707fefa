"""Transactions, which are built and signed without a node, and their outcomes."""

import secrets
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from itertools import pairwise
from typing import Any, Literal, Self, cast

from . import answers, wire
from .chain import Chain
from .codec import Json, encode, message_class, parse, to_json
from .base_error import SanquanError, require
from .keys import Signer
from .units import from_now

Stage = Literal["admitted", "final", "sealed"]
BYTES_MAX = 1 << 20
VALIDITY_MS = 300_000


def is_ascending(values: Iterable[Any]) -> bool:
    return all(first < second for first, second in pairwise(values))


@dataclass(frozen=True)
class Transaction:
    """The bytes to sign, and the signatures so far by key id.

    The ledger executes each id at most once. To survive a crash, store `bytes(transaction)` before you submit it, and
    submit `Transaction.from_bytes(...)` afterwards. The same bytes carry it to a cosigner.
    """

    chain: Chain
    body: bytes
    signatures: Mapping[str, bytes] = field(default_factory=dict)

    @classmethod
    def build(cls, chain: Chain, sender: str, operations: Sequence[wire.Operation], *, also: Iterable[str] = (),
              atomic: bool = True, valid_until_ms: int | None = None) -> Self:
        """An unsigned transaction. `also` lists the cosigners' ids. It expires in five minutes; the limit is an hour."""
        require(operations and all(operations), "MISSING_FIELD", "a transaction needs operations, and none may be empty")
        body = encode("TransactionBody", {
            "chain_id": chain.id, "sender": sender, "nonce": secrets.token_bytes(16), "operations": operations,
            "valid_until_ms": valid_until_ms or from_now() + VALIDITY_MS, "mode": "ATOMIC" if atomic else "INDEPENDENT",
            "cosigners": sorted(set(also) - {sender})})
        require(len(operations) <= 1000 and len(body) < BYTES_MAX, "TRANSACTION_TOO_LARGE", "send at most 1,000 operations and 1 MiB")
        return cls(chain, body)

    @classmethod
    def from_bytes(cls, chain: Chain, data: bytes) -> Self:
        """The inverse of `bytes(transaction)`. Read `content` before you sign what somebody else built."""
        envelope = parse("SignedTransaction", data, BYTES_MAX)
        require(len(envelope.signatures) <= 64, "TRANSACTION_TOO_LARGE", "a transaction has at most 64 signatures")
        require(all(len(one.key_id) == 16 and 0 < len(one.signature) <= 128 for one in envelope.signatures),
                "BAD_LENGTH", "a key id has 16 bytes, and a signature 1 to 128")
        require(is_ascending(one.key_id for one in envelope.signatures), "DUPLICATE_SIGNER", "the key ids are not ascending")
        require(parse("TransactionBody", envelope.body, BYTES_MAX).chain_id.hex() == chain.id,
                "WRONG_CHAIN", "the transaction belongs to a different chain")
        return cls(chain, envelope.body, {one.key_id.hex(): one.signature for one in envelope.signatures})

    @property
    def message(self) -> bytes:
        """What each signature covers."""
        return self.chain.message("transaction", self.body)

    @property
    def id(self) -> str:
        return self.chain.digest(self.message).hex()

    @property
    def content(self) -> Json:
        """Sender, operations and expiry, decoded from the very bytes that are signed."""
        return to_json(parse("TransactionBody", self.body, BYTES_MAX))

    def sign(self, *signers: Signer) -> Self:
        """A copy with these signatures added."""
        return replace(self, signatures={**self.signatures, **{one.public_key.id: one.sign(self.message) for one in signers}})

    def __bytes__(self) -> bytes:
        signatures = [{"key_id": bytes.fromhex(key), "signature": value} for key, value in sorted(self.signatures.items())]
        return bytes(message_class("SignedTransaction")(body=self.body, signatures=signatures).SerializeToString())


@dataclass(frozen=True)
class Outcome:
    """What a node says became of a transaction. Its voucher proves it.

    `accepted` means that every operation took effect; it is None until the transaction is final. `duplicate` means that
    the node had it already. A dry run has the stage "dry-run".
    """

    id: str
    stage: str
    accepted: bool | None
    height: int | None
    duplicate: bool
    receipt: Json

    @classmethod
    def from_json(cls, transaction_id: str, answer: Json) -> Self:
        told = cast(answers.Outcome, answer)
        with suppress(KeyError):
            match told["id"] == transaction_id and told["stage"], told.get("accepted"), told.get("height"), told.get("receipt"):
                case "admitted", _, _, _:
                    return cls(transaction_id, "admitted", None, None, told["duplicate"], {})
                case "final" | "sealed", bool(accepted), str(height), receipt if height.isdecimal() and isinstance(receipt, dict):
                    return cls(transaction_id, told["stage"], accepted, int(height), told["duplicate"], dict(receipt))
        raise SanquanError("BAD_ANSWER", "the response does not state this transaction's outcome")

    @property
    def results(self) -> list[answers.OperationResult]:
        """One result for each operation that was tried, with `done`, `code`, `subject` and `facts`."""
        return list(cast(answers.Receipt, self.receipt)["results"]) if self.receipt else []

    @property
    def subject(self) -> str:
        """What the first operation created or changed, such as the new asset's code or the order's id."""
        require(self.results, "NOT_FOUND", "the outcome has no results; wait until the transaction is final")
        return self.results[0]["subject"]

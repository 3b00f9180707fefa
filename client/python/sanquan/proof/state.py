"""Proofs that a state key has a value or none, now or in the past. ledger/proof/state_proof.h defines the format."""

import re
from dataclasses import dataclass
from typing import Literal

from ..chain import Chain
from ..codec import Message
from ..base_error import require

StateKind = Literal["held", "absent", "held-at", "absent-at"]
_KINDS: tuple[StateKind, ...] = ("held", "absent", "held-at", "absent-at")
_LEAF, _NODE, _TWIG, _UPPER, _ROOT, _VALUE = (bytes([tag]) for tag in range(6))
_TWIG_DEPTH = 11
_TWIG_ENTRIES = 1 << _TWIG_DEPTH
_NO_POSITION = 2**64 - 1


@dataclass(frozen=True)
class Entry:
    """An entry of the state log. `previous` is the position of the entry that it replaced."""

    position: int
    is_tombstone: bool
    height: int
    since: int
    previous: int
    key: bytes
    next_key: bytes
    value: bytes
    is_current: bool


class _Proof:
    """Reads a proof from front to back, and returns only entries that lead to the root."""

    def __init__(self, chain: Chain, root: bytes, data: bytes) -> None:
        self._hash, self._root, self._data, self.offset = chain.digest, root, data, 0
        version, kind = self.take(2)
        require(version == 1 and 1 <= kind <= len(_KINDS), "BAD_ENCODING", "this is not a state proof of version 1")
        self.kind = _KINDS[kind - 1]
        self._entries, self._floor = self.number(8), self.take(8)
        require(self._entries <= 1 << 48, "TOO_LONG", "no state has so many entries")

    def take(self, count: int) -> bytes:
        self.offset += count
        require(self.offset <= len(self._data), "BAD_ENCODING", "the state proof ends early")
        return self._data[self.offset - count:self.offset]

    def number(self, size: int) -> int:
        return int.from_bytes(self.take(size))

    def entry(self, with_value: bool) -> Entry:
        position, start = self.number(8), self.offset
        kind, height, since, previous = map(self.number, (1, 8, 8, 8))
        key, next_key = self.take(self.number(1)), self.take(self.number(1))
        head = self._data[start:self.offset]
        is_value = kind == 1 and since <= height and (not next_key or next_key > key)
        is_tombstone = kind == 2 and since == height and bool(key) and not next_key and previous != _NO_POSITION
        require(position < self._entries and (is_value or is_tombstone), "BAD_ENCODING", "a state entry contradicts itself")
        value = self.take(self.number(4)) if with_value else b""
        require(len(value) <= 64 << 10, "TOO_LONG", "a state value has at most 64 KiB")
        leaf = self._hash(_LEAF, head, self._hash(_VALUE, value) if with_value else self.take(32))
        bitmap = self.take(_TWIG_ENTRIES // 8)
        twig, slot = divmod(position, _TWIG_ENTRIES)
        digest = self._hash(_TWIG, self._climb(_NODE, leaf, slot, _TWIG_DEPTH), bitmap)
        digest = self._climb(_UPPER, digest, twig, ((self._entries - 1) // _TWIG_ENTRIES).bit_length())
        require(self._hash(_ROOT, self._entries.to_bytes(8), self._floor, digest) == self._root,
                "PROOF_INVALID", "the proof does not lead to the state root")
        return Entry(position, is_tombstone, height, since, previous, key, next_key, value, bool(bitmap[slot // 8] >> slot % 8 & 1))

    def _climb(self, tag: bytes, digest: bytes, index: int, levels: int) -> bytes:
        for level in range(levels):
            sibling = self.take(32)
            digest = self._hash(tag, sibling, digest) if index >> level & 1 else self._hash(tag, digest, sibling)
        return digest


def verify_state(chain: Chain, root: bytes, height: int, claim: Message) -> tuple[StateKind, Entry | None]:
    """The kind of claim, and the key's entry unless it is absent. `root` is the state after the block `height`."""
    require(re.fullmatch(b"[!-~]{1,255}", claim.key), "BAD_TEXT", "a state key has 1 to 255 visible ASCII characters")
    proof = _Proof(chain, root, claim.proof)
    held, past = proof.kind.startswith("held"), proof.kind.endswith("-at")
    entry = proof.entry(with_value=held)
    followers = proof.number(1) if past else 0
    if followers:
        follower = proof.entry(with_value=False)
        require((follower.previous, follower.key) == (entry.position, entry.key) and follower.height > claim.at,
                "PROOF_INVALID", "the proof does not show that the entry lasted until that height")
    require(followers <= 1 and proof.offset == len(claim.proof), "BAD_ENCODING", "the state proof has a malformed end")
    require(not entry.is_tombstone and (followers or entry.is_current), "PROOF_INVALID", "the entry is no longer current")
    require(entry.height <= claim.at <= height if past else claim.at == 0, "PROOF_INVALID", "the proof does not cover that height")
    skips_key = entry.key < claim.key and (not entry.next_key or claim.key < entry.next_key)
    require(entry.key == claim.key if held else skips_key, "PROOF_INVALID", "the proof is for a different key")
    return proof.kind, entry if held else None

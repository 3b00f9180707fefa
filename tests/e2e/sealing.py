"""The sealed copy, written from docs/reference/delivery-protocol.md alone.

It shares no code with the product, and is slow: 0.4 MB a second.
"""

import hashlib
import math
import struct
import subprocess

CHUNK = 16_384
STATE = 32
PIECE = CHUNK + STATE
WORD = 0xFFFF_FFFF


def cube_root(number: int) -> int:
    root = 0
    for bit in reversed(range(number.bit_length() // 3 + 1)):
        if (root | 1 << bit) ** 3 <= number:
            root |= 1 << bit
    return root


PRIMES = [number for number in range(2, 312) if all(number % factor for factor in range(2, number))]
FIRST_STATE = struct.pack(">8I", *(math.isqrt(prime << 64) & WORD for prime in PRIMES[:8]))
ROUNDS = [cube_root(prime << 96) & WORD for prime in PRIMES]


def state_after(state: bytes, blocks: bytes) -> bytes:
    """SHA-256's compression (FIPS 180-4), which hashlib does not expose. A word times `twice` rotates when it is shifted."""
    words = struct.unpack(">8I", state)
    twice = 1 + (1 << 32)
    for block in struct.iter_unpack(">16I", blocks):
        w = list(block)
        for at in range(16, 64):
            x, y = w[at - 15] * twice, w[at - 2] * twice
            w.append((w[at - 16] + (x >> 7 ^ x >> 18 ^ x >> 35) + w[at - 7] + (y >> 17 ^ y >> 19 ^ y >> 42)) & WORD)
        a, b, c, d, e, f, g, h = words
        for constant, word in zip(ROUNDS, w, strict=True):
            x, y = e * twice, a * twice
            first = h + (x >> 6 ^ x >> 11 ^ x >> 25) + (e & f ^ ~e & g) + constant + word
            second = (y >> 2 ^ y >> 13 ^ y >> 22) + (a & b ^ a & c ^ b & c)
            a, b, c, d, e, f, g, h = (first + second) & WORD, a, b, c, (d + first) & WORD, e, f, g
        words = tuple((old + new) & WORD for old, new in zip(words, (a, b, c, d, e, f, g, h), strict=True))
    return struct.pack(">8I", *words)


def cut(data: bytes, size: int) -> list[bytes]:
    return [data[at:at + size] for at in range(0, len(data) or 1, size)]


def with_states(message: bytes) -> bytes:
    """Each chunk but the last is followed by the state after it."""
    *chunks, last = cut(message, CHUNK)
    state, pieces = FIRST_STATE, []
    for chunk in chunks:
        state = state_after(state, chunk)
        pieces += [chunk, state]
    return b"".join([*pieces, last])


def encrypt(key: bytes, data: bytes) -> bytes:
    """It decrypts too."""
    return subprocess.check_output(["openssl", "enc", "-aes-256-ctr", "-K", key.hex(), "-iv", "00" * 16], input=data)


def length_of(copy: bytes) -> int:
    return len(copy) - STATE * (len(cut(copy, PIECE)) - 1)


def leaves_of(copy: bytes) -> list[bytes]:
    return [struct.pack(">Q", index) + hashlib.sha256(piece[:CHUNK]).digest() + piece[CHUNK:]
            for index, piece in enumerate(cut(copy, PIECE))]


def split(count: int) -> int:
    return 1 << (count - 1).bit_length() - 1


def root_of(leaves: list[bytes]) -> bytes:
    """RFC 6962."""
    if len(leaves) == 1:
        return hashlib.sha256(b"\0" + leaves[0]).digest()
    half = split(len(leaves))
    return hashlib.sha256(b"\1" + root_of(leaves[:half]) + root_of(leaves[half:])).digest()


def path_of(leaves: list[bytes], index: int) -> list[bytes]:
    if len(leaves) == 1:
        return []
    half = split(len(leaves))
    if index < half:
        return [*path_of(leaves[:half], index), root_of(leaves[half:])]
    return [*path_of(leaves[half:], index - half), root_of(leaves[:half])]

"""Goal: ECDSA on P-256 accepts valid signatures, in strict DER or as r||s, and nothing else.

Method: we choose r and s, extreme values included, and compute the key under which they are valid.
"""

import hashlib
import itertools

from tests.vectors.curves import P256
from tests.vectors.der import NULL, integer, sequence, tagged
from tests.vectors.support import VectorTest, mutate

CURVE = P256()
N = CURVE.order
OP = "ecdsa_p256.verify"


def digest(message):
    return int.from_bytes(hashlib.sha256(message).digest())


def both_forms(question, r, s, valid):
    yield question | {"sig": sequence(integer(r), integer(s)), "form": "der"}, valid
    if 0 <= r < 2**256 and 0 <= s < 2**256:
        yield question | {"sig": r.to_bytes(32) + s.to_bytes(32), "form": "p1363"}, valid


class Ecdsa(VectorTest):
    def signed(self, x, s):
        """An r close to x, and a key and message for which (r, s) is valid."""
        point, message = CURVE.point_from(x), self.rng.randbytes(self.rng.randint(1, 99))
        inverse = pow(point[0], -1, N)
        key = CURVE.add(CURVE.times(s * inverse % N, point), CURVE.times(-digest(message) * inverse % N, CURVE.base))
        return point[0] % N, {"key": CURVE.encode(key), "msg": message}

    def test_numbers(self):
        cases = []
        seeded = self.rng.randrange(1, N)
        for x, s in itertools.product((1, 2**128, 2**255, N - 99, N + 1, seeded), (1, 128, N // 2, seeded)):
            r, question = self.signed(x, s)
            for pair in itertools.product((r, 0, -r, N, r + N, N - r), (s, 0, -s, N, s + N, N - s)):
                cases += both_forms(question, *pair, pair in ((r, s), (r, N - s)))
        self.expect(OP, cases)

    def test_sum_that_doubles_or_cancels(self):
        nonce, z = self.rng.randrange(1, N), digest(b"")
        r, s = CURVE.times(nonce, CURVE.base)[0] % N, 2 * z * pow(nonce, -1, N) % N
        for sign in (1, -1):
            key = CURVE.times(sign * z * pow(r, -1, N) % N, CURVE.base)
            self.expect(OP, list(both_forms({"key": CURVE.encode(key), "msg": b""}, r, s, sign == 1)))

    def test_only_strict_der_passes(self):
        s = self.rng.randrange(1, N)
        r, question = self.signed(2**255, s)
        body = integer(r) + integer(s)
        good = sequence(body)
        loose = [b"\x30\x81" + good[1:], b"\x30\x82\0" + good[1:], b"\x30\x80" + body + b"\0\0", good + b"\0",
                 b"\x30\x84\xff\xff\xff\xff" + body, tagged(0x31, body), sequence(body, NULL), sequence(good),
                 sequence(b"\x02\x81", body[1:]), sequence(integer(r)), r.to_bytes(32) + s.to_bytes(32)]
        loose += [sequence(tagged(0x02, r.to_bytes(size)), integer(s)) for size in (32, 34)]
        loose += [good[:size] for size in range(len(good))] + [mutate(self.rng, good) for _ in range(300)]
        self.expect(OP, [(question | {"sig": sig}, sig == good) for sig in [good, *loose]])
        self.expect(OP, [(question | {"sig": good, "form": "p1363"}, False)])

    def test_keys_and_messages(self):
        r, question = self.signed(2**200, 7)
        key = question["key"]
        cases = list(both_forms(question | {"msg": mutate(self.rng, question["msg"])}, r, 7, False))
        for parity in (0, 1):
            cases += both_forms(question | {"key": bytes([2 + parity]) + key[1:33]}, r, 7, parity == key[-1] % 2)
        for bad in (b"", b"\0", CURVE.encode((0, 0)), key[:-1], key + b"\0", key[:-1] + bytes([key[-1] ^ 1])):
            cases += both_forms(question | {"key": bad}, r, 7, False)
        self.expect(OP, cases)

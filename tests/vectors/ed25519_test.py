"""Goal: the node follows the one Ed25519 rule (D2): canonical A, R and S, no small order, no cofactor in the equation.

Method: we build signatures from every pair of torsion components, so the algebra gives the verdict. libsodium judges
the same cases, and signs seeded messages that the node must sign alike.
"""

import ctypes
import ctypes.util
import hashlib
import itertools
import unittest

from tests.vectors.curves import Edwards25519
from tests.vectors.support import VectorTest, mutate

CURVE = Edwards25519()
TORSION = CURVE.torsion()
SODIUM_PATH = ctypes.util.find_library("sodium")


def points(rng):
    """(scalar, torsion index, bytes) for every encoding of [scalar]B + TORSION[index]. Scalar 0 means small order."""
    for scalar in (0, rng.randrange(1, CURVE.order)):
        prime_part = CURVE.times(scalar, CURVE.base)
        for index, small in enumerate(TORSION):
            for encoding in CURVE.encodings(CURVE.add(prime_part, small)):
                yield scalar, index, encoding


def edge_cases(rng):
    """Every signature here satisfies the equation with the cofactor, so a lax verifier accepts all of them."""
    for (a, a_torsion, key), (r, r_torsion, commitment) in itertools.product(points(rng), points(rng)):
        by_outcome = {}
        for _ in range(48):
            message = rng.randbytes(8)
            k = int.from_bytes(hashlib.sha512(commitment + key + message).digest(), "little") % CURVE.order
            by_outcome[(r_torsion + k * a_torsion) % 8 == 0] = message, (r + k * a) % CURVE.order
        for torsion_cancels, (message, s) in by_outcome.items():
            valid = torsion_cancels and a != 0 and r != 0
            for excess in (0, CURVE.order, 8 * CURVE.order) if valid else (0,):
                signature = commitment + (s + excess).to_bytes(32, "little")
                yield {"key": key, "msg": message, "sig": signature}, valid and excess == 0


class Rule(VectorTest):
    def test_edge_cases(self):
        cases = list(edge_cases(self.rng))
        self.assertGreater(sum(valid for _, valid in cases), 30)
        self.expect("ed25519.verify", cases)

    def test_only_keys_of_prime_order_are_registered(self):
        cases = [({"key": key}, scalar != 0 and index == 0) for scalar, index, key in points(self.rng)]
        off_curve = [y for y in range(40) if CURVE.lift(y) is None]
        cases += [({"key": y.to_bytes(32, "little")}, False) for y in [*off_curve, *range(CURVE.p, 2**255)]]
        self.expect("ed25519.key_admissible", cases)


@unittest.skipUnless(SODIUM_PATH, "libsodium is missing: run scripts/install_deps.sh --test")
class Libsodium(VectorTest):
    def setUp(self):
        super().setUp()
        self.sodium = ctypes.CDLL(SODIUM_PATH)
        self.assertGreaterEqual(self.sodium.sodium_init(), 0)

    def sign(self, seed, message):
        key, secret, signature = (ctypes.create_string_buffer(size) for size in (32, 64, 64))
        self.sodium.crypto_sign_seed_keypair(key, secret, seed)
        self.sodium.crypto_sign_detached(signature, None, message, ctypes.c_ulonglong(len(message)), secret)
        return {"seed": seed, "key": key.raw, "msg": message, "sig": signature.raw}

    def verifies(self, key, msg, sig):
        return self.sodium.crypto_sign_verify_detached(sig, msg, ctypes.c_ulonglong(len(msg)), key) == 0

    def test_it_follows_the_same_rule(self):
        for question, valid in edge_cases(self.rng):
            self.assertEqual(self.verifies(**question), valid, question)

    def test_signatures_are_equal_byte_for_byte(self):
        signed = [self.sign(self.rng.randbytes(32), self.rng.randbytes(size)) for size in [*range(130), 5000]]
        self.expect_outputs("ed25519.sign", [(case, case["sig"].hex()) for case in signed])
        self.expect("ed25519.verify", [(case, True) for case in signed])
        self.expect("ed25519.key_admissible", [(case, True) for case in signed])
        self.expect("ed25519.verify", [(case | {field: mutate(self.rng, case[field])}, False)
                                       for case in signed[1:] for field in ("key", "msg", "sig")])

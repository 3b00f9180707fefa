"""Goal: roots and proofs are those of RFC 6962.

Method: the recursive definitions, written with hashlib, make every proof of every small tree. Each proof must pass,
and must fail after any one change.
"""

import hashlib

from tests.vectors.support import VectorTest, mutate


def split(leaves):
    middle = 1 << (len(leaves) - 1).bit_length() - 1
    return leaves[:middle], leaves[middle:]


def root(leaves):
    if len(leaves) < 2:
        return hashlib.sha256(b"\0" + leaves[0] if leaves else b"").digest()
    left, right = split(leaves)
    return hashlib.sha256(b"\1" + root(left) + root(right)).digest()


def inclusion(index, leaves):
    if len(leaves) == 1:
        return []
    left, right = split(leaves)
    if index < len(left):
        return [*inclusion(index, left), root(right)]
    return [*inclusion(index - len(left), right), root(left)]


def consistency(size, leaves, root_known=True):
    if size == len(leaves):
        return [] if root_known else [root(leaves)]
    left, right = split(leaves)
    if size <= len(left):
        return [*consistency(size, left, root_known), root(right)]
    return [*consistency(size - len(left), right, root_known=False), root(left)]


class Merkle(VectorTest):
    def trees(self):
        return [[self.rng.randbytes(8) for _ in range(size)] for size in [*range(1, 18), 33]]

    def with_changes(self, question, hashes, numbers):
        """The honest question, then one refused question for each changed hash, number or proof."""
        yield question, True
        proof = question["proof"]
        changes = [(field, value) for field in hashes for value in (b"", root([]), mutate(self.rng, question[field]))]
        changes += [(field, value) for field, values in numbers.items() for value in values]
        changes += [("proof", other) for other in ([], proof[::-1], [*proof, root([])], [question[hashes[0]], *proof])]
        changes += [("proof", proof[:at] + middle + proof[at + 1:])
                    for at, node in enumerate(proof) for middle in ([], [self.rng.randbytes(32)], [node[1:]])]
        yield from ((question | {field: value}, "PROOF_INVALID") for field, value in changes if value != question[field])

    def test_roots(self):
        trees = [[], [b""], [b""] * 3, *self.trees()]
        self.expect_outputs("merkle.root", [({"leaves": leaves}, root(leaves).hex()) for leaves in trees])

    def test_inclusion(self):
        cases = []
        for leaves in self.trees():
            size = len(leaves)
            for index, leaf in enumerate(leaves):
                question = {"leaf_index": index, "tree_size": size, "root": root(leaves), "leaf_hash": root([leaf]),
                            "proof": inclusion(index, leaves)}
                cases += self.with_changes(question, ["root", "leaf_hash"], {
                    "leaf_index": (index ^ 1, index ^ 2, size, 2**64 - 1), "tree_size": (0, index, 2 * size, 2**64 - 1)})
        self.expect("merkle.inclusion", cases)

    def test_consistency(self):
        cases = []
        for leaves in self.trees():
            size = len(leaves)
            for earlier in range(1, size + 1):
                question = {"size1": earlier, "size2": size, "root1": root(leaves[:earlier]), "root2": root(leaves),
                            "proof": consistency(earlier, leaves)}
                cases += self.with_changes(question, ["root1", "root2"], {
                    "size1": (0, size, size + 1), "size2": (0, earlier, 2 * size, 2**64 - 1)})
        empty = {"size1": 0, "size2": 0, "root1": root([]), "root2": root([]), "proof": []}
        cases += self.with_changes(empty, ["root1", "root2"], {"size1": [1], "size2": [1]})
        cases.append((empty | {"root1": root([b""]), "root2": root([b""])}, "PROOF_INVALID"))
        self.expect("merkle.consistency", cases)

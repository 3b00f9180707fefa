"""Asks `sanquan-node vectors` for verdicts, and damages bytes from a seed. Shared by the Python tests of this folder."""

import json
import os
import random
import subprocess
import unittest
from pathlib import Path


def ask(op, questions):
    """The node's answers, from one run. Bytes travel as hex."""
    lines = "".join(json.dumps({"id": 0, "op": op, **fields}, default=bytes.hex) + "\n" for fields in questions)
    node = Path(os.environ["SANQUAN_BIN_DIR"]) / "sanquan-node"
    output = subprocess.check_output([node, "vectors", "--in", "-"], input=lines.encode())
    return [json.loads(line) for line in output.splitlines()[1:]]


def mutate(rng, data):
    """Flips a bit, or inserts, removes or repeats a few bytes. The result always differs from `data`."""
    at = rng.randrange(len(data))
    end = at + rng.randint(1, 4)
    return data[:at] + rng.choice([
        bytes([data[at] ^ 1 << rng.randrange(8)]) + data[at + 1:],
        rng.randbytes(1) + data[at:],
        data[end:],
        data[at:end] + data[at:],
    ])


class VectorTest(unittest.TestCase):
    def setUp(self):
        self.rng = random.Random(os.environ.get("SANQUAN_VECTORS_SEED", "1"))

    def expect(self, op, cases):
        """Checks (question, verdict) pairs. A verdict is True, False or the code of the refusal."""
        self.assertTrue(cases)
        wrong = []
        for (question, verdict), answer in zip(cases, ask(op, [case[0] for case in cases]), strict=True):
            # A question that the node did not understand must not count as a refusal.
            understood = answer.get("code") not in ("BAD_REQUEST", "UNSUPPORTED")
            if not understood or verdict not in (answer["ok"], answer.get("code")):
                wrong.append(f"expected {verdict}, got {answer}: {question!r:.600}")
        if wrong:
            self.fail(f"{len(wrong)} of {len(cases)} verdicts differ:\n" + "\n".join(wrong[:10]))

    def expect_outputs(self, op, cases):
        """Checks (question, output) pairs."""
        self.assertTrue(cases)
        for (question, output), answer in zip(cases, ask(op, [case[0] for case in cases]), strict=True):
            self.assertEqual(answer.get("out"), output, question)

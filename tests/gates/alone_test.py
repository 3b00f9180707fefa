"""scripts/check_alone.py must notice a missing include, whatever it has precompiled or remembered."""

import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

GATE = Path(__file__).resolve().parents[2] / "scripts/check_alone.py"


class Alone(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        (self.root / "build/clang").mkdir(parents=True)
        (self.root / "own.h").write_text("#include <cstddef>\n#include <set>\n")
        paths = [self.root / f"{name}.cc" for name in "abcde"]
        for path in paths:
            path.write_text('#include <cstdint>\n#include <map>\n#include "own.h"\nstd::map<int, std::set<int>> table;\n')
        (self.root / "build/clang/compile_commands.json").write_text(json.dumps(
            [{"file": str(path), "command": f"clang++-19 -std=c++20 -O1 -o unused.o -c {path}"} for path in paths]))

    def gate(self, *finds):
        done = subprocess.run([sys.executable, "-B", GATE, "--root", self.root], capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, int(bool(finds)), done.stdout + done.stderr)
        for text in finds:
            self.assertIn(text, done.stdout)
        return done.stdout

    def test_a_file_gets_no_header_that_only_its_neighbours_include(self):
        (self.root / "c.cc").write_text('#include "own.h"\nstd::map<int, int> table;\n')
        self.gate("c.cc:2", "1 violation")

    def test_a_clean_file_is_read_again_only_when_a_header_changes(self):
        self.gate()
        self.assertNotIn("to go", self.gate())
        (self.root / "own.h").write_text("#include <cstddef>\n")
        self.gate("a.cc:4", "5 violation")


if __name__ == "__main__":
    unittest.main()

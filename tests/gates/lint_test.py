#!/usr/bin/env python3
"""Goal: each linter refuses a violation in a new file, and only there. Method: plant violations in a tiny tree without git.

Usage: tests/gates/lint_test.py [Lint.test_NAME]
"""

import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
UNSET = "inline int unset() { int y; y = 1; return y; }\n"


class Lint(unittest.TestCase):
    def setUp(self):
        self.tree = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name in (".clang-tidy", "ruff.toml", "mypy.ini", "tests/gates/mypy_members.py"):
            self.write(name, (ROOT / name).read_text(encoding="utf-8"))
        unity = "build/Unity/unity.cxx"
        self.write(unity, f'#include "{self.tree}/node/a.cc"\n')
        self.write("build/compile_commands.json", json.dumps(
            [{"file": str(self.tree / unity), "command": "g++ -DANSWER=42 -Werror -Wlogical-op -c unity.cxx"}]))
        self.write("scripts/lint/exempt.txt", "")

    def write(self, name, text):
        (self.tree / name).parent.mkdir(parents=True, exist_ok=True)
        (self.tree / name).write_text(text, encoding="utf-8")

    def lint(self, tool, *paths, finds=()):
        """Demands a red gate that prints all of `finds`, or a green one if there are none. Returns the output."""
        done = subprocess.run([sys.executable, "-B", ROOT / "scripts/check_lint.py", "--root", ".", "--build", "build",
                               "--only", tool, *paths], cwd=self.tree, text=True, capture_output=True, check=False)
        output = done.stdout + done.stderr
        self.assertEqual(done.returncode, 1 if finds else 0, output)
        for text in finds:
            self.assertIn(text, output)
        return output

    def test_ruff_and_named_files(self):
        self.write("tests/bad.py", "import os\n")
        self.write("good.py", "print()\n")
        self.lint("ruff", finds=["tests/bad.py:1", "F401"])
        self.lint("ruff", "tests", finds=["F401"])
        self.lint("ruff", "good.py")
        self.lint("ruff", "typo.py", finds=["typo.py is not a file"])

    def test_mypy(self):
        for name in ("client/old.py", "tests/free.py"):
            self.write(name, "def f(x): return x\n")
        self.write("scripts/lint/exempt.txt", "client/old.py\n")
        self.write("client/new.py", "import old\nold.f(1)\n")
        self.lint("mypy")
        self.write("client/new.py", "x: int = ''\ndef f(x): return x\n")
        self.write("client/python/sanquan/linux.py", "import os\nos.sched_getaffinity(0)\n")
        self.lint("mypy", finds=["client/new.py:1", "[assignment]", "[no-untyped-def]", "On win32", "On darwin", "linux.py:2"])

    def test_eslint(self):
        self.write("tests/a.js", "missing();\n")
        self.write("client/b.ts", "export const x: any = 1;\n")
        self.write("client/BadPage.vue", '<template><p v-html="title" /></template>\n')
        self.lint("eslint", finds=["tests/a.js", "no-undef", "client/b.ts", "no-explicit-any", "vue/no-v-html"])

    def test_prettier_refuses_and_fixes(self):
        for name in ("client/typescript/a.ts", "client/console/b.mjs", "client/console/old.js", "tests/free.js"):
            self.write(name, "export const x   = 1\n")
        self.write("client/console/BadPage.vue", "<template><p   /></template>\n")
        self.write("scripts/lint/exempt.txt", "client/console/old.js\n")
        output = self.lint("prettier", finds=["client/typescript/a.ts", "client/console/b.mjs", "BadPage.vue", "--fix"])
        self.assertNotRegex(output, "old.js|free.js")
        self.lint("prettier", "--fix")
        self.lint("prettier")

    def test_tsc(self):
        self.write("client/a.js", "document.title = 1;\n")
        self.write("client/b.ts", "export const f = (x) => x;\n")
        self.write("client/good.mjs", 'import { EOL } from "node:os";\nconsole.log(EOL);\n')
        self.write("tests/free.js", "document.title = 1;\n")
        output = self.lint("tsc", finds=["client/a.js(1", "TS2322", "client/b.ts(1", "TS7006"])
        self.assertEqual(output.count("error TS"), 2, output)

    def test_tsc_reads_all_files_of_a_workspace_package(self):
        self.write("client/web/tsconfig.json", '{"include": ["src"], "compilerOptions": {"types": [], "lib": ["es5"]}}')
        self.write("client/web/src/BadPage.vue", '<script setup lang="ts">\nconst x: number = "";\n</script>\n')
        self.write("client/web/left-out.mjs", "export const f = (x) => x;\n")
        self.lint("tsc", finds=["BadPage.vue(2", "TS2322", "left-out.mjs(1", "TS7006"])

    def test_tidy_reads_sources_tests_and_lone_headers(self):
        self.write("node/a.cc", "int f() { int* p = nullptr; return *p; }\n")
        self.write("tests/b.cc", "int _Reserved = 0;\n")
        self.write("client/c.h", UNSET)
        for _ in range(2):  # a finding is never cached as clean
            self.lint("clang-tidy", finds=["node/a.cc:1", "NullDereference", "tests/b.cc:1", "reserved-identifier",
                                           "client/c.h:1", "init-variables"])

    def test_tidy_allows_the_chained_comparisons_of_catch_only_in_tests(self):
        for name in ("node/a.cc", "tests/a.cc"):
            self.write(name, "bool f(int a, int b, bool c) { return a <= b == c; }\n")
        self.lint("clang-tidy", "tests")
        self.lint("clang-tidy", "node", finds=["chained-comparison"])

    def test_tidy_separates_files_that_clash(self):
        self.write("node/a.cc", "int main() { return ANSWER; }\n")
        self.write("node/b.cc", "int main() {}\n")
        self.lint("clang-tidy")
        self.write("node/b.cc", "int main(int count, char** /*words*/) { return count; }\n")
        self.lint("clang-tidy")
        self.write("node/b.cc", UNSET + "int main() {}\n")
        self.lint("clang-tidy", finds=["node/b.cc:1", "init-variables"])

    def test_tidy_reads_folders_together_unless_their_names_meet(self):
        for other, runs in (("constexpr int kOther = 2;", 1), ("constexpr int kSame = 2;", 2), ("enum { kSame };", 3)):
            self.write("node/one/a.cc", f"constexpr int kSame = 1;\n{UNSET}")
            self.write("node/two/b.cc", other + "\nint f() { int* p = nullptr; return *p; }\n")
            output = self.lint("clang-tidy", finds=["one/a.cc:2", "two/b.cc:2", "NullDereference"])
            self.assertEqual(output.count("reading"), runs, output)
            self.assertNotIn("redefinition", output)

    def test_tidy_skips_an_exempt_header_but_notices_its_change(self):
        self.write("scripts/lint/exempt.txt", "node/old.h\n")
        self.write("node/old.h", UNSET + "constexpr int kParts = 1;\n")
        self.write("node/a.cc", '#include "node/old.h"\nint f(int x) { return x / kParts; }\n')
        self.lint("clang-tidy")
        self.assertNotIn("reading", self.lint("clang-tidy"))
        self.write("node/old.h", "constexpr int kParts = 0;\n")
        self.lint("clang-tidy", finds=["node/a.cc:2", "DivideZero"])

    def test_an_exempt_file_must_exist(self):
        self.write("scripts/lint/exempt.txt", "node/gone.cc\n")
        self.lint("exempt", finds=["exempt.txt:1", "node/gone.cc is gone"])


if __name__ == "__main__":
    unittest.main()

"""Goal: measuring a test changes neither its words nor its verdict, and counts its daemons.

Method: ctest runs a tiny project with cmake/time_tests.cmake.
"""

import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PROJECT = f"""cmake_minimum_required(VERSION 3.25)
project(tiny NONE)
enable_testing()
set_property(DIRECTORY PROPERTY TEST_INCLUDE_FILES "{ROOT}/cmake/time_tests.cmake")
add_subdirectory(inner)
"""
TESTS = """add_test(NAME words COMMAND sh -c [[test "$0|$1" = 'a;b|c "d"' -a -f daemon.py]] "a;b" [[c "d"]])
add_test(NAME fails COMMAND false)
add_test(NAME absent COMMAND ./absent)
add_test(NAME killed COMMAND sh -c "kill -9 $$")
add_test(NAME skips COMMAND sh -c "exit 77")
set_tests_properties(skips PROPERTIES SKIP_RETURN_CODE 77)
add_test(NAME daemon COMMAND sh -c "tail -s 0.05 -f /dev/null --pid $(python3 daemon.py >&2 & echo $!)")
"""


class Times(unittest.TestCase):
    def setUp(self):
        self.tree = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.times = self.tree / "times.tsv"

    def output(self, *command):
        return subprocess.run(command, cwd=self.tree, env={**os.environ, "SANQUAN_TIMES": str(self.times)}, text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False).stdout

    def test_verdicts_stay_and_daemons_count(self):
        (self.tree / "inner").mkdir()
        (self.tree / "CMakeLists.txt").write_text(PROJECT)
        (self.tree / "inner/CMakeLists.txt").write_text(TESTS)
        (self.tree / "inner/daemon.py").write_text("import time\nwhile time.process_time() < 0.6: pass\n")
        said = self.output("sh", "-c", "cmake -G Ninja . && ctest")
        for verdict in ("words .*Passed", "fails .*Failed", "absent .*Failed", "killed .*Exception", "skips .*Skipped", "daemon .*Passed"):
            self.assertRegex(said, verdict)
        _, processor, _, name = self.times.read_text().splitlines()[-1].split("\t")
        self.assertEqual(name, "daemon")
        self.assertGreater(float(processor), 0.5)

    def test_the_report_names_the_steps_and_the_twenty_dearest_tests(self):
        self.times.write_text("step\t7\t9\tbuild\n" + "".join(f"test\t{number}\t1\tt{number}\n" for number in range(30)))
        said = self.output(sys.executable, ROOT / "scripts/processor_time.py", "report")
        self.assertEqual([line.split()[-1] for line in said.splitlines() if line.startswith(" ")],
                         ["build", *(f"t{number}" for number in range(29, 9, -1))])


if __name__ == "__main__":
    unittest.main()

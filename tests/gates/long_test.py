"""`./check --long` must report every failure, also one in the background, and leave no build running.

The real script runs in a small repository, in which one stand-in plays ctest and the builds.
"""

import os
import select
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2]
STAND_IN = """#!/bin/sh
call="${0##*/} $*"
echo "$call" >>build/calls
case $call in
    *"${FAILS:-nothing}"*) echo "planted failure"; exit 1 ;;
    *"${HANGS:-nothing}"*) exec >build/alive; echo started; exec sleep 30 ;;
esac
"""
PARTS = {"all": "-LE long|bench", "long-tests": "-L long", "release-1e4ed69": "1e4ed69 /", "release-dc14a9b": "dc14a9b /",
         "release-0985a185": "0985a185 /", "release-83ee3b56": "83ee3b56 /", "release-a6ea7f9c": "a6ea7f9c /",
         "arm64": "-L released", "fuzz": "-L fuzz", "rebuilds": "-R ^install_"}


class Long(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for folder in ("scripts", "build"):
            (self.root / folder).mkdir()
        for name in ("check", "scripts/check_long.sh", ".gitignore"):
            shutil.copy(SOURCE / name, self.root / name)
        for name in ("install_deps.sh", "build.sh", "fetch_arm64.sh", "ctest", "python3"):
            (self.root / "scripts" / name).write_text(STAND_IN)
            (self.root / "scripts" / name).chmod(0o755)
        self.env = {"PATH": f"{self.root}/scripts:{os.environ['PATH']}"}
        for words in ("init -q", "add .", "-c user.name=test -c user.email=test@sanquan.invalid commit -qm first"):
            subprocess.run(["git", *words.split()], cwd=self.root, env=self.env, check=True)

    def check(self, fails=""):
        """Returns the output, and the parts that ran."""
        calls = self.root / "build/calls"
        calls.write_text("")
        done = subprocess.run([self.root / "check", "--long"], env={**self.env, "FAILS": fails}, capture_output=True, text=True,
                              check=False, timeout=60)
        self.assertEqual(done.returncode, int(bool(fails)), done.stdout + done.stderr)
        self.assertEqual("planted failure" in done.stdout, bool(fails), done.stdout)
        return done.stdout, {part for part, call in PARTS.items() if call in calls.read_text()}

    def test_a_failed_part_hides_no_other_and_is_repeated_alone(self):
        for part, call in PARTS.items():
            output, ran = self.check(fails=call)
            self.assertIn(f"these parts failed: {part}.", output)
            self.assertEqual(ran, set(PARTS))
            self.assertEqual(self.check()[1], {part})

    def test_a_change_starts_afresh(self):
        self.check(fails=PARTS["fuzz"])
        (self.root / "new.cc").touch()
        self.assertEqual(self.check()[1], set(PARTS))

    def test_no_test_runs_on_the_programs_of_an_earlier_build(self):
        self.check(fails=PARTS["fuzz"])
        for build in ("fetch_arm64.sh", "--build-only", "build.sh arm64", "build.sh fuzz"):
            output, ran = self.check(fails=build)
            self.assertIn("a build failed", output)
            self.assertEqual(ran, set())

    def test_the_builds_end_with_the_check(self):
        os.mkfifo(self.root / "build/alive")
        with subprocess.Popen([self.root / "check", "--long"], env={**self.env, "HANGS": "build.sh arm64"},
                              stdout=subprocess.DEVNULL) as check, (self.root / "build/alive").open() as alive:
            self.assertEqual(alive.readline(), "started\n")
            check.terminate()
            self.assertTrue(select.select([alive], [], [], 20)[0], "the build still holds its pipe open")


if __name__ == "__main__":
    unittest.main()

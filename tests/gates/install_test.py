#!/usr/bin/env python3
"""Goal: any system gets what it lacks, or one complete list of it.

Method: a copy of `scripts/install_deps.sh` reads a list of invented things. Its PATH holds the basic commands, and stand-ins for
`apt-get`, `apt-cache`, `id` (not root) and `sudo`. Nothing is installed.
"""

import pathlib
import shutil
import subprocess
import tempfile
import unittest

SCRIPTS = pathlib.Path(__file__).resolve().parents[2] / "scripts"
NEEDS = """# A comment.
build command:$SAW|saw|saw-12>=12 saw saw-12
build cmake:Oak>=1.81 liboak1.81-dev liboak-dev
build pkg-config:elm++|elmpp>=3.9 libelm-dev
build header:ash/ash.h libash-dev
optional command:oil oil
test library:libyew.so.* libyew1
test python:no_such_fir python3-fir
"""
OFFERS = {"saw": "14:11.2.0-1", "saw-12": "12.3.0-1", "liboak1.81-dev": "(none)", "liboak-dev": "1.83.0.1", "libelm-dev": "3.21",
          "libash-dev": "1"}
CHOSEN = "saw-12 liboak-dev libelm-dev libash-dev"


class Install(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name in ("install_deps.sh", "find_deps.sh", "elapsed.sh"):
            shutil.copy(SCRIPTS / name, self.root)
        self.write("packages.txt", NEEDS)
        self.write("asked", "")
        self.program("bin/id", "echo 1000")
        self.program("bin/sudo", 'test "$1" = -n && shift && exec "$@"')
        self.program("bin/saw", "echo 'saw (Vendor 11.4.0-1~22.04) 11.4.0'")
        for name in ("bash", "env", "dirname", "grep", "awk", "mktemp", "rm", "mv", "cat", "tail", "true", "pkg-config"):
            (self.root / "bin" / name).symlink_to(shutil.which(name))
        self.program("offered/bin/saw-12", "echo 'saw-12 12.3.0'")
        self.write("offered/lib64/cmake/Oak-1.83.0/OakConfig.cmake", "")
        self.write("offered/lib64/cmake/Oak-1.83.0/OakConfigVersion.cmake", 'set(PACKAGE_VERSION "1.83.0")')
        self.write("offered/lib/pkgconfig/elmpp.pc", "Name: elm\nDescription: elm\nVersion: 3.21\n")
        self.write("offered/include/ash/ash.h", "")

    def write(self, name, text):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(text, encoding="utf-8")

    def program(self, name, text):
        self.write(name, f"#!/bin/sh\n{text}\n")
        (self.root / name).chmod(0o755)

    def add_apt(self, offers, index="index"):
        self.write(index, "".join(f"{name}:\n  Candidate: {version}\n  Version table:\n" for name, version in offers.items()))
        self.program("bin/apt-cache", "cat index")
        self.program("bin/apt-get", 'echo "$@" >>asked; case "$*" in *update) mv fresh index ;; *) mv offered prefix ;; esac')

    def install(self, code, *options, **variables):
        """(what was said, what `apt-get` was asked)"""
        variables |= {"PATH": f"{self.root}/bin:{self.root}/prefix/bin", "CMAKE_PREFIX_PATH": f"{self.root}/prefix"}
        done = subprocess.run(["./install_deps.sh", *options], cwd=self.root, env=variables, text=True,
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
        self.assertEqual(done.returncode, code, done.stdout)
        return done.stdout, (self.root / "asked").read_text(encoding="utf-8")

    def test_apt_installs_under_the_names_that_it_has_and_only_once(self):
        self.add_apt(OFFERS, index="fresh")
        _, asked = self.install(0)
        self.assertRegex(asked, f"update\n.* --no-install-recommends {CHOSEN}\n$")
        self.assertEqual(self.install(0), ("", asked))

    def test_what_is_optional_comes_too(self):
        self.add_apt(OFFERS | {"oil": "1"})
        self.assertIn(f"{CHOSEN} oil", self.install(0)[1])

    def test_a_user_without_rights_gets_the_command(self):
        self.add_apt(OFFERS)
        self.program("bin/sudo", "exit 1")
        said, asked = self.install(1)
        self.assertIn(f"apt-get install {CHOSEN}\n", said)
        self.assertEqual(asked, "")

    def test_an_old_system_is_left_alone(self):
        self.add_apt(OFFERS | {"liboak-dev": "1.9.0"}, index="fresh")
        said, asked = self.install(1)
        self.assertRegex(said, "(?s)apt has saw-12.*Oak, 1.81 or later +Debian 12 calls it liboak1.81-dev.*tarball")
        self.assertNotIn("install", asked)

    def test_without_apt_everything_is_listed(self):
        self.assertRegex(self.install(1, "--test")[0], "(?s)saw, 12 or later.*Oak.*elm.*ash.h.*libyew.*no_such_fir.*tarball")
        self.install(0, SANQUAN_SKIP_INSTALL="1")

    def test_without_apt_a_complete_system_passes_unless_it_is_too_old(self):
        (self.root / "offered").rename(self.root / "prefix")
        self.assertEqual(self.install(0), ("", ""))
        self.write("prefix/lib64/cmake/Oak-1.83.0/OakConfigVersion.cmake", "set(PACKAGE_VERSION 1.74.0)")
        self.assertRegex(self.install(1, SAW="saw")[0], "command saw, 12 .*\n  CMake package Oak.*\nInstall them")

    def test_the_real_list_is_well_formed(self):
        for line in (SCRIPTS / "packages.txt").read_text(encoding="utf-8").splitlines():
            self.assertRegex(line, r"^#|^(build|optional|test|all|sanitize|long) +(command|cmake|pkg-config|header|library|python):\S+ +\S")
        self.assertEqual(self.install(0, "--list")[0].split(), ["saw", "liboak1.81-dev", "libelm-dev", "libash-dev", "oil"])


if __name__ == "__main__":
    unittest.main()

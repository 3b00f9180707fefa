#!/usr/bin/env python3
"""Runs the Python client's tests.

Usage: tests/clients/run.py BIN_DIR [--trade | --suite | --files | --tables] [--as win32|darwin] [-k PATTERN]
"""

import os
import sys
import unittest

import environment
import other_systems

if not sys.argv[1:] or sys.argv[1].startswith("-"):
    sys.exit(__doc__)
environment.enter(*["table-requirements.txt"] if "--tables" in sys.argv else [])
os.environ["SANQUAN_BIN"] = os.path.abspath(sys.argv[1])
os.environ.setdefault("SANQUAN_PROGRAM", "none")  # a program on the PATH must not decide what is tested
if "--as" in sys.argv:
    other_systems.simulate(sys.argv.pop(sys.argv.index("--as") + 1))
    sys.argv.remove("--as")
GROUPS = {"--trade": ["trade_test", "calls_test", "series_test", "calendar_test"], "--suite": ["suite_test"],
          "--files": ["systems_test.Files", "editions_test"], "--tables": ["frames_test", "nights_test"]}
USUAL = ["offline_test", "faults_test", "history_test", "totals_test", "links_test", "rest_test", "editions_test", "ledger_test",
         "examples_test", "program_test", "systems_test"]
modules = next((GROUPS[word] for word in sys.argv if word in GROUPS), USUAL)
unittest.main(None, argv=[sys.argv[0], *modules, *(word for word in sys.argv[2:] if word not in GROUPS)])

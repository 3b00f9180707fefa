#!/usr/bin/env python3
"""End-to-end tests with real processes: what nodes agree on, survive and refuse.

Usage: tests/e2e/run.py BIN_DIR [CASE…]     Without CASE: all. Method: one function a case; each makes its own network.
SANQUAN_LONG=1 lengthens the loops; KEEP_E2E=1 leaves the directories of the networks. Cases that mount run in a user
namespace where this user may not mount; where that is not to be had either, they are skipped (exit code 77).
"""

import os
import subprocess
import sys
import tempfile
import time

import alert_cases
import api_cases
import approve_cases
import backup_cases
import bench_cases
import books_cases
import buy_cases
import buy_fault_cases
import call_cases
import call_fault_cases
import catalogue_import_cases
import cli_cases
import clock_cases
import console_cases
import crash_cases
import desk_cases
import device_founding_cases
import device_cases
import disk_cases
import edition_desk_cases
import epoch_cases
import escrow_cases
import fault_cases
import first_week_cases
import follower_cases
import guarantee
import health_cases
import hostile_cases
import http_cases
import import_cases
import inventory_cases
import journal_cases
import key_cases
import notation_cases
import mirror_cases
import outcome_cases
import parts_cases
import plan_cases
import policy_walk
import process_cases
import prune_cases
import publish_cases
import query_cases
import refusal_cases
import report_cases
import s3_cases
import scrub_cases
import sealed_cases
import sealed_kill_cases
import search_cases
import sell_cases
import serve_cases
import serve_call_cases
import service_cases
import sheet_cases
import start_check_cases
import statement_cases
import subscription_cases
import suite_cases
import trade_doubt_cases
import trade_upgrade
import upgrade_cases
import year_cases
from network import Failure

CASES = [*process_cases.CASES, *refusal_cases.CASES, *outcome_cases.CASES, *fault_cases.CASES, *hostile_cases.CASES, *api_cases.CASES, *mirror_cases.CASES,
         *first_week_cases.CASES, *follower_cases.CASES, *start_check_cases.CASES, trade_upgrade.open_trades_upgrade,
         *notation_cases.CASES, *journal_cases.CASES, *books_cases.CASES, *alert_cases.CASES, *approve_cases.CASES, *report_cases.CASES, *desk_cases.CASES,
         *import_cases.CASES, *sheet_cases.CASES, *trade_doubt_cases.CASES, *catalogue_import_cases.CASES, *inventory_cases.CASES, *search_cases.CASES, *statement_cases.CASES, *console_cases.CASES, *health_cases.CASES,
         *plan_cases.CASES, *device_founding_cases.CASES, *key_cases.CASES, *service_cases.CASES, *sell_cases.CASES, *serve_cases.CASES, *publish_cases.CASES, *serve_call_cases.CASES, *s3_cases.CASES,
         *cli_cases.CASES, *edition_desk_cases.CASES, *year_cases.CASES, *parts_cases.CASES, *epoch_cases.CASES, *upgrade_cases.CASES, *query_cases.CASES, guarantee.guarantees,
         *backup_cases.CASES, *scrub_cases.CASES, *prune_cases.CASES, *buy_cases.CASES, *buy_fault_cases.CASES, *subscription_cases.CASES, *call_cases.CASES, *call_fault_cases.CASES, *sealed_cases.CASES, *sealed_kill_cases.CASES, escrow_cases.one_escrow, *bench_cases.CASES, *suite_cases.CASES,
         *device_cases.CASES, *disk_cases.CASES, *clock_cases.CASES, *crash_cases.CASES, *http_cases.CASES, policy_walk.policy]
MOUNTING = (*fault_cases.MOUNTING, *http_cases.MOUNTING)

SKIPPED = 77  # SKIP_RETURN_CODE in CMakeLists.txt
UNSHARED = "SANQUAN_E2E_UNSHARED"


def may_mount():
    with tempfile.TemporaryDirectory() as folder:
        done = subprocess.run(["mount", "-t", "tmpfs", "tmpfs", folder], check=False, capture_output=True)
        if done.returncode == 0:
            subprocess.run(["umount", folder], check=True)
        return done.returncode == 0


def without_mounts():
    """The cases that cannot run here. May begin the program again in a namespace where it is root."""
    if may_mount():
        return []
    if not os.environ.get(UNSHARED) and subprocess.run(["unshare", "-Urm", "true"], check=False,
                                                       capture_output=True).returncode == 0:
        os.environ[UNSHARED] = "1"
        os.execvp("unshare", ["unshare", "-Urm", sys.executable, *sys.argv])
    return list(MOUNTING)


def main():
    bin_dir, wanted = sys.argv[1], sys.argv[2:]
    unknown = set(wanted) - {case.__name__ for case in CASES}
    if unknown:
        sys.exit(f"no such case: {', '.join(sorted(unknown))}; there are: {', '.join(c.__name__ for c in CASES)}")
    chosen = [case for case in CASES if not wanted or case.__name__ in wanted]
    skipped = without_mounts() if any(case in MOUNTING for case in chosen) else []
    failed = []
    for case in chosen:
        if case in skipped:
            print(f"{case.__name__}: skipped, no right to mount", flush=True)
            continue
        print(f"{case.__name__}: {case.__doc__.splitlines()[0]}", flush=True)
        began = time.monotonic()
        try:
            case(bin_dir)
        except Failure as failure:
            print(f"  FAILED {failure}", flush=True)
            failed.append(case.__name__)
        print(f"  {time.monotonic() - began:.1f} s", flush=True)
    print("failed:", ", ".join(failed) if failed else "none")
    return 1 if failed else SKIPPED if all(case in skipped for case in chosen) else 0


if __name__ == "__main__":
    sys.exit(main())

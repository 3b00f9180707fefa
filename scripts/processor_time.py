#!/usr/bin/env python3
"""Measures the processor time of the steps and tests of a run. SANQUAN_TIMES names the file that collects it.

    processor_time.py step|test NAME COMMAND...   runs COMMAND, adds a line to that file, and ends as COMMAND did
    processor_time.py report                      prints the steps and the dearest tests

It starts once for each test, so it imports little.
"""

import contextlib
import ctypes
import os
import signal
import sys
import time

DEAREST = 20
PR_SET_CHILD_SUBREAPER = 36


def run(command: list[str]) -> int:
    """Returns the exit code, or minus the signal. We adopt orphans, because nobody else would count a daemon's time."""
    ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, *map(ctypes.c_ulong, (1, 0, 0, 0)))
    try:
        # Python ignores these two signals, and the command would inherit that.
        child = os.posix_spawnp(command[0], command, os.environ, setsigdef=(signal.SIGPIPE, signal.SIGXFSZ))
    except OSError as error:
        sys.exit(f"cannot run {command[0]}: {error.strerror}")
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # the terminal sends it to the command too
    signal.signal(signal.SIGTERM, lambda number, _: os.kill(child, number))
    ended = 0
    while ended != child:
        ended, status = os.wait()
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGPIPE, signal.SIGXFSZ):
        signal.signal(number, signal.SIG_DFL)
    with contextlib.suppress(ChildProcessError):
        while os.waitpid(-1, os.WNOHANG)[0]:
            pass
    return os.waitstatus_to_exitcode(status)


def measure(file: str, kind: str, name: str, command: list[str]) -> None:
    began = time.monotonic()
    code = run(command)
    used = os.times()
    with open(file, "a", encoding="utf-8") as stream:
        stream.write(f"{kind}\t{used.children_user + used.children_system:.2f}\t{time.monotonic() - began:.2f}\t{name}\n")
    if code < 0:
        os.kill(os.getpid(), -code)  # ctest tells a crash from a failure
    sys.exit(code)


def print_table(title: str, rows: list[tuple[float, float, str]]) -> None:
    print(f"\nprocessor   elapsed  {title}")
    for processor, elapsed, name in rows:
        print(f"{processor:7.1f} s {elapsed:7.1f} s  {name}")


def report(file: str) -> None:
    rows: dict[str, list[tuple[float, float, str]]] = {"step": [], "test": []}
    with open(file, encoding="utf-8") as stream:
        for line in stream:
            kind, processor, elapsed, name = line.rstrip("\n").split("\t")
            rows[kind].append((float(processor), float(elapsed), name))
    steps, tests = rows["step"], sorted(rows["test"], reverse=True)
    print_table(f"the steps, which used {sum(row[0] for row in steps):.0f} s together", steps)
    print_table(f"the dearest of {len(tests)} tests, which used {sum(row[0] for row in tests):.0f} s together", tests[:DEAREST])


if __name__ == "__main__":
    match os.environ.get("SANQUAN_TIMES"), sys.argv[1:]:
        case str(times), ["report"]:
            report(times)
        case str(times), ["step" | "test" as what, title, program, *words]:
            measure(times, what, title, [program, *words])
        case _:
            sys.exit(__doc__)

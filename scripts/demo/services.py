"""The programs that run beside the nodes: the sellers' `sanquan serve`, one HTTP service, and the portal of `./demo --keep`."""

import contextlib
import json
import os
import signal
import subprocess
import sys
import time
from collections.abc import Iterable
from pathlib import Path
from typing import IO, Any

from . import ports

DEADLINE_SECONDS = 60
STOP_SECONDS = 10
POLL_SECONDS = 0.02
FORECAST_SERVICE = Path(__file__).resolve().with_name("forecast_service.py")


def profile_option(directory: str) -> str:
    return f"--profile={os.path.realpath(directory)}"


def spawn(sanquan: str, directory: str, words: list[str], output: IO[bytes] | int, errors: IO[bytes] | int) -> "subprocess.Popen[bytes]":
    """Starts a program that may outlive the demo, with the arguments by which `running` finds it."""
    command = [sanquan, words[0], "--json", *words[1:], profile_option(directory)]
    return subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=output, stderr=errors, start_new_session=True)


def forecast_log(directory: str) -> Path:
    return Path(directory).resolve() / "forecast-service.log"


def start_forecasts(directory: str) -> str:
    """Returns the address of the HTTP service whose calls are sold."""
    child = subprocess.Popen([sys.executable, FORECAST_SERVICE, forecast_log(directory)], stdin=subprocess.DEVNULL,
                             stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, start_new_session=True)  # fmt: skip
    assert child.stdout
    with child.stdout:
        if url := child.stdout.readline().decode().strip():
            return url
    raise AssertionError(f"the forecast service did not start; see {forecast_log(directory)}")


def forecasts_given(directory: str) -> int:
    return forecast_log(directory).read_text().count('" 200 ')


def log_of(directory: str, seller: str) -> Path:
    return Path(directory, f"serve-{seller}.log")


def events(directory: str, seller: str, kind: str) -> list[dict[str, Any]]:
    """The complete lines of one kind in a seller's log, which also holds messages for people."""
    lines = log_of(directory, seller).read_text(errors="replace").split("\n")[:-1]
    return [event for line in lines if line.startswith("{") and (event := json.loads(line)).get("event") == kind]


def serve(sanquan: str, directory: str, sellers: Iterable[str], *options: str, moves: int = 0) -> dict[str, dict[str, Any]]:
    """Starts each seller's service. Returns what each of them printed once it was ready.

    A service whose port is taken starts again and publishes another; `moves` counts those tries.
    """
    children, earlier, logged = {}, {}, {}
    for seller in sellers:
        with log_of(directory, seller).open("ab") as log:
            earlier[seller] = len(events(directory, seller, "serving"))
            logged[seller] = log.tell()
            address = ["--address", ports.free_address()] if moves else []
            children[seller] = spawn(sanquan, directory, ["serve", "--as", seller, *options, *address], log, log)
    ready = {}
    deadline = time.monotonic() + DEADLINE_SECONDS
    for seller, child in children.items():
        while not (started := events(directory, seller, "serving")[earlier[seller] :]):
            has_ended = child.poll() is not None
            if has_ended and moves < ports.TRIES and ports.TAKEN.encode() in log_of(directory, seller).read_bytes()[logged[seller] :]:
                serve(sanquan, directory, [seller], *options, moves=moves + 1)
            elif has_ended or time.monotonic() > deadline:
                raise AssertionError(f"the service of {seller} did not start; see {log_of(directory, seller)}")
            time.sleep(POLL_SECONDS)
        ready[seller] = started[0]
    return ready


def running(directory: str) -> list[int]:
    """The programs that were started here for this network. They are known by their arguments, since process ids are reused."""
    profile, found = os.fsencode(profile_option(directory)), []
    forecasts = [bytes(FORECAST_SERVICE), bytes(forecast_log(directory))]
    for process in filter(str.isdigit, os.listdir("/proc")):
        with contextlib.suppress(OSError):
            words = Path("/proc", process, "cmdline").read_bytes().split(b"\0")[1:-1]
            if words == forecasts or (words[:2] in ([b"console", b"--json"], [b"serve", b"--json"]) and words[-1] == profile):
                found.append(int(process))
    return found


def stop(directory: str) -> None:
    for number in (signal.SIGTERM, signal.SIGKILL):
        for process in running(directory):
            with contextlib.suppress(ProcessLookupError):
                os.kill(process, number)
        deadline = time.monotonic() + STOP_SECONDS
        while running(directory) and time.monotonic() < deadline:
            time.sleep(POLL_SECONDS)

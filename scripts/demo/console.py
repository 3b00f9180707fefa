"""The `sanquan console` that `./demo --keep` leaves running beside the network."""

import contextlib
import json
import os
import signal
import subprocess
from pathlib import Path


def arguments(directory: str) -> list[str]:
    return ["console", "--json", "--port=0", f"--profile={os.path.realpath(directory)}"]


def start(sanquan: str, directory: str) -> str:
    """Returns the console's address, or an empty text if this build has no console."""
    child = subprocess.Popen([sanquan, *arguments(directory)], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                             stderr=subprocess.DEVNULL, start_new_session=True)
    assert child.stdout
    with child.stdout:
        return str(json.loads(child.stdout.readline() or "{}").get("url", ""))


def stop(directory: str) -> None:
    """Ends the console that `start` left for this network. It is known by its arguments, since process ids are reused."""
    wanted = [os.fsencode(word) for word in arguments(directory)]
    for process in filter(str.isdigit, os.listdir("/proc")):
        with contextlib.suppress(OSError):
            if Path("/proc", process, "cmdline").read_bytes().split(b"\0")[1:-1] == wanted:
                os.kill(int(process), signal.SIGTERM)

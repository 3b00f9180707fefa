#!/usr/bin/env python3
"""Plays a page of the manual as its reader would: in one shell and an empty folder, but on free ports.

Usage: guide.py BIN_DIR PAGE...    such as: guide.py build/ci/bin trade/buy.md
"""

import contextlib
import os
import pathlib
import re
import signal
import subprocess
import sys
import tempfile

from manual import DOCS, as_reader, blocks
from network import Failure, expect, wait_for
from ports import free_ports

SHOWS = "# shows: "
MARK = "--- next command ---"
# Every process that a script starts inherits this variable, even one that leaves the shell's session.
OWNER = "SANQUAN_GUIDE_FOLDER"
CONSOLE_PORT = "7380"
EXAMPLE_PORTS = (CONSOLE_PORT, "7390", "8080", "8443")
PRACTICE = re.compile(r"^([ \t]*sanquan practice)(?![ \t]+(?:stop|offices)\b)((?:\\\n|[^\n#;|&])*)", re.MULTILINE)


def on_free_ports(script):
    """Gives each practice network its own ports, and replaces the ports that the script names."""
    bases, moved = {}, {}

    def place(command):
        options = dict(re.findall(r"--(dir|validators|base-port)[ =](\S+)", command[2]))
        folder, named = options.get("dir", "net"), options.get("base-port")
        if folder not in bases:
            # Two for each validator, two for an audit node, and one each for the console and the delivery.
            ports = free_ports(2 * int(options.get("validators", 1)) + 4)
            bases[folder] = ports[0]
            if named:
                moved.update({str(int(named) + offset): port for offset, port in enumerate(ports)})
            else:
                moved.setdefault(CONSOLE_PORT, ports[0])
        return command[0] if named else f"{command[1]} --base-port {bases[folder]}{command[2]}"

    script = PRACTICE.sub(place, script)
    moved |= {port: free_ports(1)[0] for port in EXAMPLE_PORTS if port not in moved}
    return re.sub(rf"\b(?:{'|'.join(moved)})\b", lambda port: str(moved[port[0]]), script)


def processes_of(folder):
    """The living processes that the script in this folder has started."""
    found = []
    for process in filter(str.isdigit, os.listdir("/proc")):
        with contextlib.suppress(OSError):
            if f"{OWNER}={folder}\0".encode() in pathlib.Path("/proc", process, "environ").read_bytes():
                found.append(int(process))
    return found


def _end_processes(folder, environment):
    for network in {file.parents[2] for file in pathlib.Path(folder).glob("**/nodes/*/node.pid")}:
        subprocess.run(["sanquan", "network", "stop", "--dir", network], env=environment, capture_output=True, check=False)

    def none_is_left():
        left = processes_of(folder)
        for process in left:
            with contextlib.suppress(ProcessLookupError):
                os.kill(process, signal.SIGKILL)
        return not left
    wait_for("the script's processes end", none_is_left)


def _play(bin_dir, name, script):
    # Files instead of pipes, which a forgotten background job would keep open.
    with (tempfile.TemporaryDirectory(prefix="sanquan-e2e-") as folder,
          tempfile.TemporaryFile() as output, tempfile.TemporaryFile() as errors):
        environment = {**os.environ, "PATH": f"{pathlib.Path(bin_dir).resolve()}:{os.environ['PATH']}", "LC_ALL": "C.UTF-8",
                       "SOURCES": str(DOCS.parent), "no_proxy": "127.0.0.1", OWNER: folder}
        environment.pop("SANQUAN_PROFILE", None)
        typed = as_reader(script)
        try:
            code = subprocess.run(["bash", "-euxo", "pipefail", "-c", typed], cwd=folder, env=environment,
                                  stdin=subprocess.DEVNULL, stdout=output, stderr=errors, timeout=150, check=False).returncode
        except subprocess.TimeoutExpired:
            code = "by timeout"
        finally:
            _end_processes(folder, environment)
        output.seek(0)
        errors.seek(0)
        printed, traced = (file.read().decode(errors="replace").replace("\r\n", "\n") for file in (output, errors))
    expect(f"{name}: exit {code}\n{printed[-2000:]}\n{traced[-2000:]}", code == 0)
    return printed


def run_commands(bin_dir, name, script):
    """Runs a script, ends whatever it has left running, and returns what it printed."""
    return _play(bin_dir, name, on_free_ports(script))


def follow_guide(bin_dir, name):
    """Runs all `sh` blocks of a page. A line `# shows: TEXT` must hold for the standard output of the command above it."""
    script, promised = [], []
    for line in re.split(r"(?<!\\)\n", on_free_ports("".join(blocks(name)))):
        if line.startswith(SHOWS):
            if MARK not in script[-1]:
                script[-1] = f"echo '{MARK}'\n{script[-1]}\necho '{MARK}'"
                promised.append([])
            promised[-1].append(line.removeprefix(SHOWS))
        else:
            script.append(line)
    expect(f"{name} promises some output", promised)
    printed = _play(bin_dir, name, "\n".join(script))
    for texts, output in zip(promised, printed.split(MARK)[1::2], strict=True):
        expect(f"{name} promises {texts}:\n{output}", all(text in output for text in texts))


def main():
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    # An exception lets the clean-up run.
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    for page in sys.argv[2:]:
        try:
            follow_guide(sys.argv[1], page)
        except Failure as failure:
            sys.exit(f"FAILED {failure}")
        print(f"{page} works as it is written", flush=True)


if __name__ == "__main__":
    main()

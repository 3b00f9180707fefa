"""`sanquan serve` as a process under a test's control."""

import json
import os
import pathlib
import signal
import subprocess
import tempfile
from typing import Any, Self

from network import Failure, kill, wait_for


class Service:
    """It starts with `with`, and is killed at the end of the block."""

    def __init__(self, program: pathlib.Path | str, profile: pathlib.Path | str, seller: str, *options: str) -> None:
        self.command = [str(program), "--profile", str(profile), "--json", "serve", "--as", seller, *options]
        self.address = ""
        self.tls_pin = ""
        self.process: subprocess.Popen[bytes] | None = None
        self._folder = tempfile.TemporaryDirectory(prefix="sanquan-serve-")
        self._output = pathlib.Path(self._folder.name) / "output"

    def output(self) -> str:
        return self._output.read_text(encoding="utf-8", errors="replace") if self._output.exists() else ""

    def log(self, event: str = "request") -> list[dict[str, Any]]:
        """The complete lines of one kind, from all runs."""
        lines = [json.loads(line) for line in self.output().split("\n")[:-1] if line.startswith("{")]
        return [line for line in lines if line.get("event") == event]

    def start(self, env: dict[str, str] | None = None, event: str = "serving") -> None:
        before = len(self.log(event))
        with open(self._output, "ab") as output:
            self.process = process = subprocess.Popen(self.command, stdin=subprocess.DEVNULL, stdout=output, stderr=output,
                                                      env={**os.environ, **(env or {})})

        def announced() -> list[dict[str, Any]]:
            if process.poll() is not None:
                raise Failure(f"serve ended with {process.returncode}:\n{self.output()[-2000:]}")
            return self.log(event)[before:]
        [line] = wait_for("serve announces itself", announced)
        self.address, self.tls_pin = line["address"], line.get("tls_pin", self.tls_pin)

    def _end(self, how: signal.Signals) -> int:
        if self.process is None:
            return 0
        self.process.send_signal(how)
        return self.process.wait(timeout=30)

    def kill(self) -> None:
        assert self.process
        kill(self.process)

    def stop(self) -> int:
        """SIGTERM; the exit code."""
        return self._end(signal.SIGTERM)

    def __enter__(self) -> Self:
        try:
            self.start()
        except BaseException:
            self._end(signal.SIGKILL)
            raise
        return self

    def __exit__(self, kind: object, error: object, trace: object) -> None:
        self._end(signal.SIGKILL)
        if kind is not None:
            print(f"--- serve\n{self.output()[-3000:]}")
        self._folder.cleanup()

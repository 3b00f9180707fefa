"""The four programs that buy, each behind a process that takes wishes and gives answers in lines of JSON."""

import json
import os
import select
import subprocess
import sys
from pathlib import Path

from network import expect

HERE = Path(__file__).resolve().parent
COMMANDS = {
    "cli": [sys.executable, HERE / "cli_player.py"],
    "python": [sys.executable, HERE / "python_player.py"],
    "typescript": ["node", HERE / "typescript_player.mjs"],
    "console": ["node", HERE.parents[1] / "client/console/tests/player.mjs"],
}
ANSWER_SECONDS = 100


class Player:
    """It acts for one company, and runs inside `with`."""

    def __init__(self, trade, name, alias):
        self.name, self.alias = name, alias
        self.id, self.home = trade.id_of(self.alias), trade.home(self.alias)
        self.environment = {**os.environ, "SANQUAN_BIN": str(trade.network.bin_dir), "SANQUAN_PROFILE": str(self.home),
                            "SANQUAN_MEMBER": self.alias, "SANQUAN_MEMBER_ID": self.id, "SANQUAN_PROGRAM": str(trade.program)}

    def __enter__(self):
        self._process = subprocess.Popen(COMMANDS[self.name], env=self.environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                         encoding="utf-8")
        return self

    def ask(self, wish):
        expect("the player still runs", self._process.poll() is None)
        print(json.dumps(wish), file=self._process.stdin, flush=True)
        if not select.select([self._process.stdout], [], [], ANSWER_SECONDS)[0]:
            self._end()  # its late answer would pass for that of the next wish
        line = "" if self._process.stdout.closed else self._process.stdout.readline()
        expect("the player answers", line)
        return json.loads(line)

    def _end(self):
        try:
            self._process.communicate(timeout=30)
        except subprocess.TimeoutExpired:
            self._process.kill()
            self._process.wait()
            self._process.stdout.close()

    def __exit__(self, kind, *_):
        if self._process.poll() is None:
            self._end()
        expect(f"the player {self.name} ends with 0, not {self._process.returncode}", kind or self._process.returncode == 0)

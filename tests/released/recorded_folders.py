"""Unpacks the folders that a release left behind, and runs their node with today's program, a minute after the recording."""

import contextlib
import json
import os
import subprocess
import tarfile
import tempfile
import time
import tomllib
from collections.abc import Iterator
from pathlib import Path
from typing import Any
from unittest import mock

from network import Node, expect, wait_for
from ports import free_ports
from trade_fixture import SELLER

HERE = Path(__file__).resolve().parent
PAUSE_SECONDS = 60


class Folders:
    """Commands run in the folder of the organisation that they name, with `--as` added."""

    def __init__(self, programs: Path, archive_file: Path, root: Path) -> None:
        self.program, self.root = programs / "sanquan", root
        with tarfile.open(archive_file) as archive:
            archive.extractall(root)
        for path in (root, *root.rglob("*")):
            path.chmod(0o700 if path.is_dir() else 0o600)  # newer versions of tarfile drop the modes of folders
        self.recorded = json.loads((root / "expected.json").read_text())

    def node(self) -> Node:
        return Node(self.program.with_name("sanquan-node"), self.root / "node")

    def home(self, alias: str) -> Path:
        return self.root / alias

    def id_of(self, alias: str) -> str:
        known = tomllib.loads((self.home(alias) / "client.toml").read_text())["organisations"]
        return next(str(one["id"]) for one in known if one["alias"] == alias)

    def replace(self, moves: dict[str, str]) -> None:
        """Edits only what an operator edits after a move: the paths and addresses in the configuration."""
        for file in self.root.rglob("*.toml"):
            text = file.read_text()
            for old, new in moves.items():
                text = text.replace(old, new)
            file.write_text(text)

    def move_here(self) -> None:
        config = self.node().config
        places = [config[table]["listen"] for table in ("peer", "client") if table in config]
        taken = (*places, *self.recorded.values())  # a later replacement must not hit the node's new address
        ports = [port for port in free_ports(3 * len(places)) if f"127.0.0.1:{port}" not in taken]
        self.replace({self.recorded["root"]: str(self.root), config["genesis"]: f"../{SELLER}/genesis.bin",
                      **{place: f"127.0.0.1:{ports.pop()}" for place in places}})

    def run(self, alias: str, *words: str | Path) -> str:
        done = subprocess.run([self.program, *words, "--as", alias], cwd=self.home(alias), stdin=subprocess.DEVNULL,
                              capture_output=True, text=True, check=False, timeout=90)
        expect(f"{words} succeeds: {done.stdout}{done.stderr}", done.returncode == 0)
        return done.stdout

    def answer(self, alias: str, *words: str | Path) -> Any:
        return json.loads(self.run(alias, "--json", *words))

    def balance(self, alias: str) -> int:
        return int(self.answer(alias, "org", "balance", alias)["balances"].get("CNY", 0))


@contextlib.contextmanager
def own_clock_skewed() -> Iterator[None]:
    """Gives this script the time of the programs that it starts, because the requests that it signs are dated."""
    # Under scripts/on_date.sh this script has the library too, which adds the skew itself.
    real, skew = time.time, 0 if "SKEW_ALL_SECONDS" in os.environ else int(os.environ["SKEW_SECONDS"])
    with mock.patch("time.time", lambda: real() + skew):
        yield


@contextlib.contextmanager
def resumed(programs: Path, archive: str) -> Iterator[Folders]:
    """At the end of the block, the whole ledger is executed again."""
    with tempfile.TemporaryDirectory(prefix="sanquan-folders-") as root, mock.patch.dict(os.environ):
        folders = Folders(programs.resolve(), HERE / f"{archive}.tar.xz", Path(root))
        folders.move_here()
        os.environ.pop("SANQUAN_PROFILE", None)
        os.environ.update(LD_PRELOAD=str((programs / "libskewed_clock.so").resolve(strict=True)),
                          SKEW_SECONDS=str(folders.recorded["time_ms"] // 1000 + PAUSE_SECONDS - int(time.time())))
        node = folders.node()
        node.start()
        try:
            wait_for(lambda: f"the node answers\n{node.log()}", node.status)
            with own_clock_skewed():
                yield folders
        finally:
            node.kill()
        code, output = node.verify_data()
        expect(f"every invariant holds: {output}", code == 0)

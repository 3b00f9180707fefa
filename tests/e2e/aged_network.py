"""A network with a long, quiet past, made in seconds (age_ledger.cc). Its audit node has no blocks yet."""

import os
import pathlib
import shutil
import subprocess

from fast_clock import fast_clock
from network import Network, Node, expect

BLOCKS_AN_HOUR = 360


def slow_disk(tools: pathlib.Path, microseconds: int = 0) -> dict[str, str]:
    """The environment in which each sync takes this long."""
    library = tools.resolve() / "libslow_disk.so"
    expect(f"{library} is built", library.exists())
    return {"LD_PRELOAD": str(library), **({"SYNC_MICROSECONDS": str(microseconds)} if microseconds else {})}


def found_long_ago(tools: pathlib.Path, programs: pathlib.Path, blocks: int) -> Network:
    """`programs` create it early enough for so many blocks."""
    with fast_clock(str(tools), blocks // BLOCKS_AN_HOUR + 1):
        return Network(programs, validators=4, kind="demo", flags=("--policy", "yunnan"))


def age(tools: pathlib.Path, network: Network, height: int) -> list[Node]:
    """Returns two validators that now have this height. They lack a quorum, so the ledger stays there."""
    first, second = network.validators[:2]
    keys = network.root / "keys"
    done = subprocess.run([tools / "age_ledger", first.folder, str(height), keys / "X-SETTLEMENT-BANK.pem", keys / "passphrase"],
                          env={**os.environ, **slow_disk(tools)}, capture_output=True, text=True, check=False)
    expect(f"the ledger reaches height {height}: {done.stdout}{done.stderr}", done.returncode == 0)
    for store in ("state", "blocks"):
        shutil.rmtree(second.data / store, ignore_errors=True)
        shutil.copytree(first.data / store, second.data / store)
    return [first, second]


def height_of(node: Node) -> int:
    """0 while the node does not answer."""
    return int((node.status() or {}).get("height", 0))

"""Moves nodes to other ports. Any program may take a port between its choice and the node's start, or while the node is down."""

import random
import re
import socket
import tomllib
from collections.abc import Collection, Iterable
from pathlib import Path

HOST = "127.0.0.1"
PORTS = range(20_000, 32_000)  # below those of outgoing connections
TRIES = 5
TAKEN = "ADDRESS_IN_USE"


def is_free(address: str) -> bool:
    with socket.socket() as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)  # as the servers do
        try:
            probe.bind((HOST, int(address.rpartition(":")[2])))
        except OSError:
            return False
        return True


def free_address(reserved: Collection[str] = ()) -> str:
    for port in random.sample(PORTS, len(PORTS)):
        if (address := f"{HOST}:{port}") not in reserved and is_free(address):
            return address
    raise OSError(f"no port from {PORTS[0]} to {PORTS[-1]} is free")


def listeners(configurations: Iterable[Path]) -> list[str]:
    nodes = [tomllib.loads(file.read_text(encoding="utf-8")) for file in configurations]
    return [node[table]["listen"] for node in nodes for table in ("peer", "client")]


def move_taken(directory: str, only: str = "") -> None:
    """Replaces each taken address of the stopped node `only`, or of all nodes, in their files and in the profile.

    Nodes that are running keep the old address of their peer. They need no restart, because the moved node dials them.
    """
    root = Path(directory)
    stopped = list(root.glob(f"nodes/{only or '*'}/node.toml"))
    for old in listeners(stopped):
        if not is_free(old):
            new = free_address(reserved=listeners(root.glob("nodes/*/node.toml")))
            for file in (root / "client.toml", *stopped):
                file.write_text(re.sub(rf"{re.escape(old)}\b", new, file.read_text(encoding="utf-8")), encoding="utf-8")

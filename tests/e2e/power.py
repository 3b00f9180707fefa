"""A power cut for a whole network: every process ends, and every file shrinks to what was synced (power_supply.cc).

Directory entries survive.
"""

import os
import struct

SYNC = struct.Struct("=QQ")  # inode, size


class Power:
    """Supplies the nodes that start with `env`."""

    def __init__(self, network, nodes=None):
        self._nodes = nodes or network.nodes
        self._folder = network.directory / "power"
        self._folder.mkdir()
        self._syncs, self._fuse = self._folder / "syncs", self._folder / "fuse"
        self.env = {"LD_PRELOAD": network.library("power_supply"), "POWER_FOLDER": str(self._folder)}
        with self._syncs.open("wb") as syncs:
            for path, status in self._files():
                os.link(path, self._folder / str(status.st_ino))
                syncs.write(SYNC.pack(status.st_ino, status.st_size))

    def _files(self):
        return [(path, path.stat()) for node in self._nodes for path in node.data.rglob("*") if path.is_file()]

    def syncs(self):
        """How many syncs all nodes have made together."""
        return self._syncs.stat().st_size // SYNC.size

    def fail_after(self, syncs):
        """After this many more syncs, each node dies at its next one."""
        draft = self._folder / "draft"
        draft.write_bytes(bytes((self.syncs() + syncs) * SYNC.size))
        draft.rename(self._fuse)

    def cut(self):
        """Ends the nodes that still run; returns the number of bytes lost."""
        for node in self._nodes:
            node.process.kill()
            node.process.wait()
        self._fuse.unlink(missing_ok=True)
        synced, lost = dict(SYNC.iter_unpack(self._syncs.read_bytes())), 0
        for path, status in self._files():
            kept = min(status.st_size, synced.get(status.st_ino, 0))
            os.truncate(path, kept)
            lost += status.st_size - kept
        return lost

#!/usr/bin/env python3
"""A dishonest seller's service on loopback, for the tests and the demo. It sends a sealed copy of a small file, and cheats."""

import argparse
import contextlib
import json
import os
import pathlib
import signal
import subprocess
import tempfile
import threading
import urllib.parse
from collections.abc import Iterator

import sealing
from mock_seller import MockSeller, Request, mock_seller

CHEATS = {
    "bytes": "one wrong byte in the middle of the file, under the right file's states",
    "other": "another file of the same length, with its own states",
    "length": "the file without its last byte",
    "longer": "the file and one more byte",
    "key": "the right copy, and another key",
    "silence": "the right copy, and no key",
    "nothing": "not even a copy",
    "none": "the right copy and its key",
}


def copy_of(data: bytes, cheat: str, key: bytes) -> bytes:
    messages = {"other": bytes(byte ^ 1 for byte in data), "length": data[:-1], "longer": data + b"\n"}
    plain = bytearray(sealing.with_states(messages.get(cheat, data)))
    if cheat == "bytes":
        chunk, offset = divmod(len(data) // 2, sealing.CHUNK)
        plain[chunk * sealing.PIECE + offset] ^= 1
    return sealing.encrypt(key, bytes(plain))


class CheatingSeller:
    """Set `data` and `cheat` before each order. `command` is the program with its profile."""

    def __init__(self, server: MockSeller, command: list[str], seller: str) -> None:
        self.data = b""
        self.cheat = "none"
        self.releasing = threading.Event()  # clear it to hold the keys back for a while
        self.releasing.set()
        self.address = server.address
        self._server = server
        self._command = command
        self._seller = seller
        self.copies: dict[str, bytes] = {}
        self._releases: list[threading.Thread] = []
        server.behaviour = self._answer
        self._run("org", "publish-service", "--address", server.address, "--tls-key", server.pin).check_returncode()

    def _run(self, *words: str) -> subprocess.CompletedProcess[bytes]:
        return subprocess.run([*self._command, "--json", *words, "--as", self._seller], capture_output=True, check=False)

    def _answer(self, request: Request) -> None:
        order = urllib.parse.parse_qs(urllib.parse.urlsplit(request.path).query)["order"][0]
        if self.cheat == "nothing":
            return
        if order not in self.copies:
            key = os.urandom(32)
            self.copies[order] = copy_of(self.data, self.cheat, key)
            if self.cheat != "silence":
                released = os.urandom(32) if self.cheat == "key" else key
                self._releases.append(threading.Thread(target=self._release, args=(order, released)))
                self._releases[-1].start()
        request.send_file(self.copies[order])

    def _release(self, order: str, key: bytes) -> None:
        copy = self.copies[order]
        root = sealing.root_of(sealing.leaves_of(copy)).hex()
        while not self._server.closing.wait(0.05):
            if not self.releasing.is_set():
                continue
            shown = json.loads(self._run("trade", "show", order).stdout or "{}")
            if shown.get("order", {}).get("status", "FUNDED") != "FUNDED":
                return
            if shown.get("sealed", {}).get("step") == "CONFIRMED":
                self._run("trade", "release-key", "--order", order, "--root", root,
                          "--length", str(sealing.length_of(copy)), "--copy-key", key.hex())

    def close(self) -> None:
        self._server.closing.set()
        for release in self._releases:
            release.join()


@contextlib.contextmanager
def cheating_seller(program: pathlib.Path, profile: pathlib.Path, seller: str) -> Iterator[CheatingSeller]:
    """It replaces the seller's published service."""
    with (tempfile.TemporaryDirectory(prefix="sanquan-cheat-") as folder, mock_seller(pathlib.Path(folder) / "tls") as server,
          contextlib.closing(CheatingSeller(server, [str(program), "--profile", str(profile)], seller)) as cheat):
        yield cheat


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--sanquan", type=pathlib.Path, required=True, help="the program")
    parser.add_argument("--profile", type=pathlib.Path, required=True)
    parser.add_argument("--as", dest="seller", required=True)
    parser.add_argument("--file", type=pathlib.Path, required=True, help="the registered file, without a salt")
    parser.add_argument("--cheat", choices=CHEATS, default="bytes", help="; ".join(map(": ".join, CHEATS.items())))
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    never = threading.Event()
    with contextlib.suppress(KeyboardInterrupt), cheating_seller(options.sanquan, options.profile, options.seller) as seller:
        seller.data, seller.cheat = options.file.read_bytes(), options.cheat
        print(json.dumps({"event": "serving", "address": seller.address}), flush=True)
        while True:
            never.wait(0.1)  # signal.pause() would sleep through a signal that reaches another thread


if __name__ == "__main__":
    main()

"""Goal: the package keeps its files on Windows and macOS as it does on Linux.

Method: `Files` runs here, and again with the tests of editions under each system that other_systems.py simulates.
"""

import asyncio
import fcntl
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import sanquan
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from other_systems import full_flushes, system
from sanquan.trade.destination import Destination, replace_file
from sanquan.trade.disk import try_lock
from sanquan.trade.kept_editions import keep_edition
from sanquan.trade.served_files import ServedFiles

CHAIN = sanquan.Chain("ab" * 32)
BYTES = "雨量\r\n1\n\x1a2".encode()
CONTENT = CHAIN.content_digest(BYTES).hex()


class Files(unittest.IsolatedAsyncioTestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def destination(self, name="雨.csv"):
        return Destination(self.folder / name, CHAIN, overwrite=True, max_size=None)

    async def download(self, sent, name="雨.csv", *, breaks=False):
        async def complete(part):
            destination.announce(len(BYTES), "", len(sent))
            part.write(sent)
            if breaks:
                raise EOFError

        async with self.destination(name) as destination:
            await destination.receive(CONTENT, None, complete)

    def held(self):
        return {file.name: file.read_bytes() for file in self.folder.iterdir()}

    async def test_a_download_is_rejected_or_resumed_and_leaves_nothing_else(self):
        (self.folder / "雨.csv").write_bytes(b"old")
        with self.assertRaises(sanquan.WrongContent):
            await self.download(b"wrong")
        with self.assertRaises(EOFError):
            await self.download(BYTES[:4], breaks=True)
        await self.download(BYTES[4:])
        self.assertEqual(self.held(), {"雨.csv": BYTES, "雨.csv.rejected": b"wrong"})
        self.assertEqual(bool(full_flushes), system == "darwin")

    async def test_a_download_excludes_another_and_the_command_line(self):
        async with self.destination() as first:
            second = asyncio.create_task(self.download(BYTES))
            _, waiting = await asyncio.wait([second], timeout=0)
            self.assertEqual(waiting, {second})
            self.assertIsNone(try_lock(first.beside("part.json")))
            self.assertFalse(first.beside("part").exists())
            with first.beside("part.json").open("rb") as note, self.assertRaises(BlockingIOError):
                fcntl.flock(note, fcntl.LOCK_EX | fcntl.LOCK_NB)
        await second
        self.assertEqual(self.held(), {"雨.csv": BYTES})

    async def test_only_windows_refuses_its_forbidden_names(self):
        for name in ("12:30.csv", "Nul.csv", "why?", "end."):
            if system == "win32":
                self.assertRaisesRegex(sanquan.SanquanError, "Windows does not allow", self.destination, name)
            else:
                await self.download(BYTES, name)
        await self.download(BYTES, "console.csv")

    def test_a_file_is_replaced_once_a_scanner_lets_go(self):
        with (self.folder / "state").open("wb") as scanner, mock.patch("time.sleep", lambda _: scanner.close()):
            replace_file(self.folder / "state", BYTES)
        self.assertEqual(self.held(), {"state": BYTES})

    async def test_a_seller_lists_a_file_and_keeps_an_edition(self):
        served, file = ServedFiles(self.folder, "X-S"), self.folder / "雨.csv"
        file.write_bytes(BYTES)
        await served.add("A", file)
        self.assertEqual(served.find(file)["asset"], "A")
        self.assertEqual(keep_edition(served, CHAIN, "A", file).path.read_bytes(), BYTES)

    def test_a_key_opens_after_an_editor_saved_its_files(self):
        for secret, line in ((b"long enough", b"\xef\xbb\xbflong enough\r\n"), (b"as it stood\r", b"as it stood\r\n")):
            pem = Ed25519PrivateKey.generate().private_bytes(serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8,
                                                             serialization.BestAvailableEncryption(secret))
            replace_file(self.folder / "X-A.pem", pem.replace(b"\n", b"\r\n"), 0o600)
            replace_file(self.folder / "passphrase", line, 0o600)
            profile = sanquan.Profile(CHAIN, [], keys_dir=self.folder, passphrase_file=self.folder / "passphrase")
            self.assertEqual(len(profile.load_keys("X-A")), 1)


class Elsewhere(unittest.TestCase):
    def test_windows_and_macos(self):
        for name in ("win32", "darwin"):
            subprocess.run([sys.executable, Path(__file__).with_name("run.py"), os.environ["SANQUAN_BIN"], "--files", "--as", name],
                           check=True)

"""Devices for the tests: SoftHSM tokens in a folder of their own, and the example of a signing program."""

import os
import pathlib
import subprocess

from network import Node

MODULE = "/usr/lib/softhsm/libsofthsm2.so"
SM2_SIGNER = pathlib.Path(__file__).resolve().parents[2] / "scripts" / "sm2_signer.py"


def write_secret(path: pathlib.Path, text: str) -> None:
    path.touch(mode=0o600)
    path.write_text(text + "\n")


def plain_key(node: Node, name: str) -> bytes:
    """One of the node's key files, decrypted."""
    return subprocess.check_output(["openssl", "pkey", "-in", node.folder / name, "-passin", f"file:{node.folder / 'passphrase'}"])


class Token:
    """Only a process that has `env` in its environment sees it."""

    pin = "pin-of-the-test"

    def __init__(self, folder: pathlib.Path) -> None:
        self.folder = folder
        self.tokens = folder / "tokens"
        self.tokens.mkdir(parents=True)
        settings = folder / "softhsm2.conf"
        settings.write_text(f"directories.tokendir = {self.tokens}\nlog.level = ERROR\n")
        self.env = {"SOFTHSM2_CONF": str(settings)}
        self.pin_file = folder / "pin"
        write_secret(self.pin_file, self.pin)
        self.util("--init-token", "--free", "--label", "sanquan", "--so-pin", "officer-of-the-test")
        self.store = next(self.tokens.iterdir())

    def util(self, *words: str) -> None:
        subprocess.run(["softhsm2-util", *words, "--pin", self.pin], env={**os.environ, **self.env}, check=True, capture_output=True)

    def address(self, label: str | None = None) -> str:
        return f"pkcs11:token=sanquan{f';object={label}' if label else ''}?module-path={MODULE}&pin-source={self.pin_file}"

    def take(self, node: Node, stem: str) -> None:
        """Moves the node's key STEM.pem into the token, and names it in node.toml."""
        plain = self.folder / "plain.pem"
        plain.write_bytes(plain_key(node, f"{stem}.pem"))
        self.util("--import", str(plain), "--token", "sanquan", "--label", stem, "--id", stem.encode().hex())
        plain.unlink()
        (node.folder / f"{stem}.pem").unlink()
        node.edit(f'"{stem}.pem"', f'"{self.address(stem)}"')

    def unplug(self) -> None:
        self.store.rename(self.folder / "unplugged")

    def plug_in(self) -> None:
        (self.folder / "unplugged").rename(self.store)

#!/usr/bin/env python3
"""An example of a signing program (docs/reference/key-devices.md): it signs with SM2 through the openssl command.

An encrypted key file stands for the card. The key's name is that file's absolute path, and the PIN is its passphrase.
For a real card, replace the class Card with calls into its maker's library.
"""

import os
import subprocess
import sys
from collections.abc import Callable

SIGNER_ID = "1234567812345678"  # GM/T 0009-2012
POINT_BYTES = 65


class RefusalError(Exception):
    """Its text is the answer."""


class Card:
    def __init__(self, path: str, pin: bytes) -> None:
        self.path = path
        self.pin = pin

    def openssl(self, *words: str, pin_option: str = "-passin", message: bytes = b"") -> bytes | None:
        """The output, or None if the command fails. The PIN goes through a pipe, since anybody can read a command line."""
        reader, writer = os.pipe()
        os.write(writer, self.pin + b"\n")
        os.close(writer)
        try:
            done = subprocess.run(["openssl", *words, pin_option, f"fd:{reader}"], input=message, pass_fds=[reader],
                                  capture_output=True, check=False, umask=0o077)
        finally:
            os.close(reader)
        return done.stdout if done.returncode == 0 else None

    def generate(self) -> None:
        if os.path.exists(self.path):
            raise RefusalError("exists")
        if self.openssl("genpkey", "-algorithm", "SM2", "-aes-256-cbc", "-out", self.path, pin_option="-pass") is None:
            raise RefusalError("failed cannot write the key")

    def check_present(self) -> None:
        if not os.access(self.path, os.R_OK):
            raise RefusalError("absent the key's file cannot be read")

    def public_key(self) -> bytes:
        self.check_present()
        info = self.openssl("pkey", "-in", self.path, "-pubout", "-outform", "DER")
        if info is None:
            raise RefusalError("wrong-pin")
        return info[-POINT_BYTES:]

    def sign(self, message: bytes) -> bytes:
        self.check_present()
        signature = self.openssl("dgst", "-sm3", "-sign", self.path, "-sigopt", f"distid:{SIGNER_ID}", message=message)
        if signature is None:
            raise RefusalError("failed openssl did not sign")
        return signature


class Signer:
    def __init__(self) -> None:
        self.card: Card | None = None

    def answer(self, request: str) -> str:
        match request.split():
            case ["open", "1", name, pin] if name.startswith("/"):
                self.card = Card(name, bytes.fromhex(pin))
            case ["create", "1", name, pin, "sm2"] if name.startswith("/"):
                self.card = Card(name, bytes.fromhex(pin))
                self.card.generate()
            case ["sign", message] if self.card:
                return f"signature {self.card.sign(bytes.fromhex(message)).hex()}"
            case _:
                raise RefusalError("unsupported only sm2 keys, named by an absolute path")
        return f"key sm2 {self.card.public_key().hex()}"


def serve(answer: Callable[[str], str]) -> None:
    for request in sys.stdin:
        try:
            print(answer(request), flush=True)
        except RefusalError as refusal:
            print(refusal, flush=True)


if __name__ == "__main__":
    serve(Signer().answer)

"""The client.toml that this package shares with `sanquan`: the chain, its nodes, and where your keys are."""

import codecs
import os
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from pathlib import Path
from typing import Self

from .chain import Chain
from .base_error import SanquanError, require
from .config_file import parse_config
from .keys import PrivateKey, load_secret


def _load_key(file: Path, passphrase_file: Path) -> PrivateKey:
    """The command line takes the first line as it is. An editor on Windows may have added a byte order mark or a carriage return since."""
    line = load_secret(passphrase_file).partition(b"\n")[0]
    typed = line.removeprefix(codecs.BOM_UTF8).removesuffix(b"\r")
    try:
        return PrivateKey.load(file, line)
    except SanquanError:
        if typed == line:
            raise
    return PrivateKey.load(file, typed)


@dataclass(frozen=True)
class Node:
    """A node at HOST:PORT. It must match `tls_pin`, or otherwise a certificate authority from `ca_file` or the system."""

    address: str
    tls_pin: str = ""
    ca_file: Path | None = None
    name: str = ""
    role: str = "validator"

    def __post_init__(self) -> None:
        require(re.fullmatch(r"[\w.:\[\]-]+:[0-9]{1,5}", self.address), "BAD_PROFILE", f"{self.address!a} is not HOST:PORT")
        require(re.fullmatch("([0-9a-f]{64})?", self.tls_pin), "BAD_PROFILE", f"tls_pin {self.tls_pin!a} is not 64 lower-case hex digits")


@dataclass(frozen=True)
class Profile:
    """Load one from a file, or write `Profile(Chain(genesis_digest), [Node("host:20001", tls_pin)])`."""

    chain: Chain
    nodes: Sequence[Node]
    aliases: Mapping[str, str] = field(default_factory=dict)
    keys_dir: Path | None = None
    passphrase_file: Path | None = None
    language: str = "en"
    folder: Path | None = None

    @classmethod
    def load(cls, path: str | Path | None = None) -> Self:
        """Reads a client.toml or the folder that holds it. The default is $SANQUAN_PROFILE."""
        file = Path(path or os.environ.get("SANQUAN_PROFILE") or ".").absolute()
        file = file / "client.toml" if file.is_dir() else file

        def beside(name: str | None) -> Path | None:
            return file.parent / name if name else None

        try:
            table = parse_config(file, file.read_bytes())
            return cls(Chain(table["chain_id"], table["hash"], table.get("suite", "standard")),
                       [Node(**node | {"ca_file": beside(node.get("ca_file"))}) for node in table["nodes"]],
                       {entry["alias"]: entry["id"] for entry in table.get("organisations", [])},
                       beside(table.get("keys_dir")), beside(table.get("passphrase_file")), table.get("language", "en"), file.parent)
        except OSError as error:
            raise SanquanError("BAD_PROFILE", f"cannot open {file}; pass the network's folder or set SANQUAN_PROFILE") from error
        except (ValueError, KeyError, TypeError, AttributeError) as error:
            raise SanquanError("BAD_PROFILE", f"{file} is malformed or incomplete: {error}") from error

    def organisation_id(self, alias_or_id: str) -> str:
        return self.aliases.get(alias_or_id, alias_or_id)

    def load_keys(self, organisation: str) -> list[PrivateKey]:
        """The keys in ID.pem, ID.2.pem and so on, then the one that wallet.pem derives."""
        require(re.fullmatch(r"[\w-]{1,64}", organisation), "NO_SIGNING_KEY", f"{organisation!r} is not an organisation id")
        keys = self._open(f"{organisation}.pem") + self._open(f"{organisation}.[0-9]*.pem")
        if self.chain.suite == "sm":
            require(keys or not self._wallets, "NOT_IN_SUITE",
                    f"a wallet holds Ed25519 keys, and this network takes only SM2; run `sanquan key new {organisation}`")
        else:
            keys += [wallet.derive(organisation) for wallet in self._wallets]
        require(keys, "NO_SIGNING_KEY", f"the profile has no key for {organisation}; pass signers or run `sanquan key new {organisation}`")
        return keys

    @cached_property
    def _wallets(self) -> list[PrivateKey]:
        return self._open("wallet.pem")

    def _open(self, pattern: str) -> list[PrivateKey]:
        if not self.keys_dir or not self.passphrase_file:
            return []
        return [_load_key(file, self.passphrase_file) for file in sorted(self.keys_dir.glob(pattern))]

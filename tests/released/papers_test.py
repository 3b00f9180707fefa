#!/usr/bin/env python3
"""Goal: a proof of a right, a case file, a signed inspection and a backup of a6ea7f9c still serve their owners.

Method: verify the papers, restore the seller from its backup, and go on with its series (kept_papers.py).
Usage: tests/released/papers_test.py BIN_DIR
"""

import json
import subprocess
import sys
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "e2e"))

from ledgers_test import NOT_VERIFIED, check_kept
from network import expect
from ports import free_ports
from recorded_folders import Folders, resumed
from serving import Service
from trade_fixture import BUYER, SELLER


def answers(folders: Folders, alias: str, *words: str | Path, code: int = 0) -> list[Any]:
    done = subprocess.run([folders.program, "--json", *words], cwd=folders.home(alias), capture_output=True, text=True, check=False)
    expect(f"{words} exits with {code}: {done.stdout}{done.stderr}", done.returncode == code)
    return [json.loads(line) for line in done.stdout.splitlines()]


def verify_papers(folders: Folders) -> None:
    for name, verdicts in folders.recorded["verdicts"].items():
        check_kept(verdicts, answers(folders, BUYER, "verify", name), name)
        answers(folders, BUYER, "verify", name, "--genesis-digest", "ab" * 32, code=NOT_VERIFIED)


def restore_seller(folders: Folders) -> None:
    """The backup is an archive of its own, so that moving the folders here leaves its bytes alone."""
    subprocess.run(["tar", "-xmf", "backups.tar"], cwd=folders.root, check=True)
    answers(folders, BUYER, "restore", folders.root / "backups", "--to", folders.root / "restored")
    [profile] = (folders.root / "restored").rglob("client.toml")
    (folders.home(SELLER) / "genesis.bin").unlink()
    profile.parent.rename(folders.home(SELLER))
    folders.replace({folders.recorded["node"]: folders.node().config["client"]["listen"],
                     folders.recorded["seller"]: str(folders.home(SELLER))})


def go_on_selling(folders: Folders) -> None:
    asset = folders.recorded["asset"]
    signed = folders.answer(BUYER, "get", f"/v1/assets/{asset}/inspections")["inspections"]
    check_kept(folders.recorded["inspections"], signed, "inspections")
    with Service(folders.program, folders.home(SELLER), SELLER, "--address", f"127.0.0.1:{free_ports(1)[0]}"):
        counted = folders.answer("lake-hotel", "buy", folders.recorded["listing"], "-o", "shops/")
        statement = folders.recorded["inspections"]["seller"]["statement"]
        expect(f"a new buyer checks the file against the old inspection: {counted}", statement in json.dumps(counted))
    (folders.home(SELLER) / "next.csv").write_text("shop,visits\nNorth,5\n")
    [held] = answers(folders, SELLER, "publish", asset, "next.csv", "--as", SELLER, code=3)
    expect(f"the promise still holds: {held}", held["code"] == "COLUMNS_PROMISED")


def main() -> None:
    with resumed(Path(sys.argv[1]), "a6ea7f9c/folders/kept_papers") as folders:
        verify_papers(folders)
        restore_seller(folders)
        go_on_selling(folders)


if __name__ == "__main__":
    main()

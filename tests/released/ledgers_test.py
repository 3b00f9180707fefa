#!/usr/bin/env python3
"""Goal: ledgers of a release re-execute to the same roots, and their vouchers verify.

Method: run today's programs on the recorded ledgers and compare their answers with those of the release.
Usage: tests/released/ledgers_test.py BIN_DIR [EMULATOR...]
"""

import json
import subprocess
import sys
import tarfile
import tempfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
NOT_VERIFIED = 3
EMULATOR = sys.argv[2:]


def answer(*command, status=0):
    done = subprocess.run([*EMULATOR, *command, "--json"], capture_output=True, text=True, check=False)
    assert done.returncode == status, done
    return json.loads(done.stdout)


def check_kept(was, now, where):
    """An answer may gain fields. Those that it had must keep their values."""
    if isinstance(was, dict) and isinstance(now, dict):
        for name, value in was.items():
            check_kept(value, now.get(name), f"{where}.{name}")
    elif isinstance(was, list) and isinstance(now, list) and len(was) == len(now):
        for index, value in enumerate(was):
            check_kept(value, now[index], f"{where}[{index}]")
    else:
        assert was == now, f"{where} was {was!r} and is now {now!r}"


def check_ledger(programs, folder):
    for file in folder.rglob("*"):
        assert file.is_dir() or b"PRIVATE KEY" not in file.read_bytes(), f"{file} holds a private key"
    expected = json.loads((folder / "expected.json").read_text())
    check_kept(expected["data"], answer(programs / "sanquan-node", "verify-data", folder / "data"), "verify-data")
    verify = [programs / "sanquan", "verify", "--genesis-digest", expected["genesis_digest"]]
    for name, verdict in (expected["vouchers"] | expected.get("trades", {})).items():
        check_kept(verdict, answer(*verify, folder / name), name)
    forged = bytearray((folder / "receipt.voucher").read_bytes())
    forged[len(forged) // 2] ^= 1
    (folder / "forged").write_bytes(forged)
    answer(*verify, folder / "forged", status=NOT_VERIFIED)
    print(f"  {expected['data']['transactions']} transactions, {len(expected['vouchers'])} vouchers")


def main():
    archives = sorted(HERE.glob("*/*.tar.xz"))
    assert archives, "the recording is missing"
    for path in archives:
        print(path.relative_to(HERE), flush=True)
        with tempfile.TemporaryDirectory() as folder, tarfile.open(path) as archive:
            archive.extractall(folder)
            check_ledger(Path(sys.argv[1]), Path(folder))


if __name__ == "__main__":
    main()

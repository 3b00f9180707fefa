#!/usr/bin/env python3
"""Makes the recording of a release with the code of that release. See README.md before you run it."""

import argparse
import dataclasses
import importlib
import json
import lzma
import os
import shutil
import subprocess
import sys
import tarfile
import tempfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
TABLES = "tests/unit/contracts"
LIBRARY_FOLDERS = ["node/reports", "contracts", "ledger"]


@dataclasses.dataclass
class Recipe:
    units: dict  # the recorder's translation units and their files; table tests that share names stand apart
    tables: list  # played besides the release's own
    ledgers: dict  # end-to-end cases and their modules
    folders: tuple = ()  # modules that leave business open in the folders beside a ledger


RECIPES = {
    "1e4ed69": Recipe(
        {"parties": ["../../support/sample_genesis", "world", "script", "node_words", "party_table_test"],
         "assets": ["../../support/catch_main", "asset_table_test", "market_table_test"]},
        ["harms.table"],
        {"printed_examples": "cli_cases", "validators_change": "epoch_cases", "lost_logs": "epoch_cases"}),
    "dc14a9b": Recipe(
        {"tables": ["../../support/catch_main", "../../support/sample_genesis", "world", "world_run", "script", "asset_words",
                    "market_words", "node_words", "party_words", "party_table_test", "asset_table_test", "market_table_test",
                    "agreement_test", "statements_test", "policy_set_test", "guarantees_test"]},
        [],
        {"upgraded": "upgraded_ledger"}),
    "0985a185": Recipe(
        {"tables": ["../../support/catch_main", "../../support/sample_genesis", "world", "world_run", "script", "asset_words",
                    "market_words", "meter_words", "node_words", "party_words", "sealed_words", "server_words", "party_table_test",
                    "asset_table_test", "market_table_test", "agreement_test", "statements_test", "policy_set_test",
                    "guarantees_test"]},
        [],
        {"upgraded": "trading_ledgers", "sm_suite": "trading_ledgers"},
        folders=("open_trades",)),
    "83ee3b56": Recipe(
        {"tables": ["../../support/catch_main", "../../support/sample_genesis", "world", "world_run", "script", "asset_words",
                    "bank_words", "edition_words", "market_words", "meter_words", "node_words", "party_words", "sealed_words",
                    "server_words", "party_table_test", "asset_table_test", "market_table_test", "agreement_test",
                    "statements_test", "policy_set_test", "guarantees_test", "books_test"]},
        [],
        {"upgraded": "subscription_ledger"},
        folders=("open_services",)),
}
RECIPES["a6ea7f9c"] = Recipe(RECIPES["83ee3b56"].units, [], {"upgraded": "kept_papers"}, folders=("kept_papers",))


def build_recorder(release, out, work):
    """Links the patched table tests with the unchanged libraries of the release."""
    build = release / "build/ci"
    shutil.copytree(release / TABLES, work / TABLES)
    subprocess.run(["git", "apply", out / "recorder.patch"], cwd=work, check=True)
    units = RECIPES[out.name].units
    for unit, names in units.items():
        (work / f"{unit}.cc").write_text("".join(f'#include "{TABLES}/{name}.cc"\n' for name in names))
    subprocess.run([os.environ.get("CXX", "g++"), "-std=c++20", "-I.", f"-I{release}", f"-I{build}/generated",
                    '-DSANQUAN_SOURCE_DIR="."', *(f"{unit}.cc" for unit in units), "-o", "recorder",
                    "-Wl,--start-group", *(file for folder in LIBRARY_FOLDERS for file in (build / folder).rglob("*.a")),
                    "-Wl,--end-group", "-lp11-kit", "-lprotobuf", "-lcrypto", "-lcrypto++", "-lnettle"], cwd=work, check=True)


def record_stories(release, out, work):
    for folder in release.iterdir():  # some tests read files of the tree
        if folder.is_dir() and not (work / folder.name).exists():
            (work / folder.name).symlink_to(folder)
    for table in RECIPES[out.name].tables:
        shutil.copy(HERE / table, work / TABLES)
    done = subprocess.run(["./recorder", "--out", "report"], cwd=work, stdout=subprocess.PIPE, check=False)
    if done.returncode:
        sys.exit((work / "report").read_text())
    (out / "stories.txt.xz").write_bytes(lzma.compress(done.stdout))


def save_vouchers(network, folder):
    """Writes a voucher of every kind. Returns what the release says about each."""
    first, last = network.submit(1, wait="sealed") + network.submit(1, wait="sealed")
    network.agreed(int(last["height"]))
    held, absent, past = "balance/X-DATA-EXCHANGE/CNY", "organisation/X-NOBODY", ["--at", str(first["height"])]
    for name, words in {"receipt": ["receipt", last["id"]], "held": ["state", held], "absent": ["state", absent],
                        "held-at": ["state", held, *past], "absent-at": ["state", absent, *past],
                        "checkpoint": ["checkpoint"]}.items():
        network.cli("prove", *words, "--as", "settlement-bank" if name == "receipt" else "data-exchange",
                    "-o", str(folder / f"{name}.voucher"))
    for earlier in network.directory.rglob("*.voucher"):
        shutil.copy(earlier, folder)
    digest = network.audits[0].status()["chain_id"]
    verdicts, trades = {}, {}
    for file in sorted(folder.glob("*.voucher")):
        verdict = json.loads(network.cli("--json", "verify", str(file), "--genesis-digest", digest, profile=False).stdout)
        if "trade" in verdict:  # another format, which the libraries verify with another function
            trades[file.rename(file.with_suffix(".trade")).name] = {part: verdict[part] for part in ("trade", "edition") if part in verdict}
            continue
        del verdict["file"], verdict["assumptions"]["sentence"]  # a temporary path, and wording that may improve
        verdicts[file.name] = verdict
    return {"genesis_digest": digest, "vouchers": verdicts, "trades": trades}


def pack(folder, out):
    """The archive says nothing about who made it, or when."""
    def anonymous(entry):
        entry.uid, entry.gid, entry.uname, entry.gname, entry.mtime = 0, 0, "", "", 0
        return entry

    out.mkdir(exist_ok=True)
    with tarfile.open(out / f"{folder.name}.tar.xz", "w:xz") as archive:
        archive.add(folder, ".", filter=anonymous)


def save_ledger(network, out, folder):
    """Keeps the audit node's data directory, which holds no private key, and what the release reports about it."""
    folder.mkdir(parents=True)
    if stopped := [node for node in network.nodes if not node.running()]:
        network.start(stopped)
    expected = save_vouchers(network, folder)
    audit = network.audits[0]
    audit.stop()
    code, report = audit.verify_data("--json")
    if code:
        sys.exit(report)
    shutil.copytree(audit.data, folder / "data", ignore=shutil.ignore_patterns("LOG", "LOG.old"))
    (folder / "expected.json").write_text(json.dumps(expected | {"data": json.loads(report)}, indent=1))
    pack(folder, out)


def record_ledger(release, out, work, case):
    """Plays an end-to-end case with the release and saves its ledger before the case deletes it."""
    module = importlib.import_module(RECIPES[out.name].ledgers[case])

    class RecordedNetwork(importlib.import_module("network").Network):
        def __exit__(self, kind, error, trace):
            try:
                if kind is None:
                    save_ledger(self, out, work / case)
            finally:
                super().__exit__(kind, error, trace)

    module.Network = RecordedNetwork
    getattr(module, case)(str(release / "build/ci/bin"))


def record_folders(release, out, work, case):
    getattr(importlib.import_module(case), case)(str(release / "build/ci/bin"), work / case)
    pack(work / case, out / "folders")


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("release", type=Path, help="a checkout of a release whose programs are built in build/ci")
    parser.add_argument("parts", nargs="+", help="what to record: stories, or the name of an archive")
    options = parser.parse_args()
    release = options.release.resolve()
    commit = subprocess.check_output(["git", "rev-parse", "HEAD"], cwd=release, text=True)
    out = HERE / next((name for name in RECIPES if commit.startswith(name)), commit[:8])
    if out.name not in RECIPES:
        parser.error(f"{release} is at {out.name}; check out one of {', '.join(RECIPES)}")
    known = ["stories", *RECIPES[out.name].ledgers, *RECIPES[out.name].folders]
    if not set(options.parts) <= set(known):
        parser.error(f"the parts of {out.name} are {', '.join(known)}")
    sys.dont_write_bytecode = True
    sys.path.insert(0, str(release / "tests/e2e"))
    for part in options.parts:
        print(f"Recording {part}; this takes a few minutes", flush=True)
        with tempfile.TemporaryDirectory() as work:
            if part == "stories":
                build_recorder(release, out, Path(work))
                record_stories(release, out, Path(work))
            elif part in RECIPES[out.name].folders:
                record_folders(release, out, Path(work), part)
            else:
                record_ledger(release, out, Path(work), part)


if __name__ == "__main__":
    main()

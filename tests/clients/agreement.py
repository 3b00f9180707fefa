#!/usr/bin/env python3
"""Goal: `sanquan verify` and the clients accept and refuse the same files.

Method: all judge the same seeded, distinct changed vouchers. Some changes leave a true claim, which all must accept.
"""

import argparse
import contextlib
import json
import random
import shutil
import subprocess
import sys
import tempfile
from functools import partial
from pathlib import Path

import environment

environment.enter()

import sanquan  # noqa: E402
from vouchers import OwnChain, changed_copy, recordings  # noqa: E402


def by_cli(program, genesis, folder):
    names = [file.name for file in folder.iterdir()]
    done = subprocess.run([program, "--json", "verify", "--genesis-digest", genesis, *names], cwd=folder, capture_output=True, check=False)
    answers = [json.loads(line) for line in done.stdout.splitlines()]
    return {name: "ok" if answer.get("verified") else "refused" for name, answer in zip(names, answers, strict=True)}


def by_python(genesis, folder):
    def verdict(data):
        for verify in (sanquan.verify, sanquan.verify_trust):
            with contextlib.suppress(sanquan.SanquanError):
                verify(data, genesis)
                return "ok"
        return "refused"
    return {file.name: verdict(file.read_bytes()) for file in folder.iterdir()}


def by_program(command, genesis, folder):
    done = subprocess.run([*command, genesis, folder], capture_output=True, text=True, check=False)
    assert done.stdout, done.stderr
    return dict(line.split() for line in done.stdout.splitlines())


def chains(rng):
    """(genesis digest, genuine vouchers, a maker of changed ones)"""
    for expected, files in recordings():
        genuine = list(files.values())
        yield expected["genesis_digest"], genuine, lambda genuine=genuine: changed_copy(rng, rng.choice(genuine))
    own = OwnChain()
    voucher = own.voucher()
    yield own.chain.id, [voucher], lambda: own.voucher(rng) if rng.random() < 0.5 else changed_copy(rng, voucher)


def compare(judges, count, genesis, genuine, make):
    folder = Path(tempfile.mkdtemp(prefix="sanquan-vouchers-"))
    files = dict.fromkeys(genuine)
    originals = len(files)
    while len(files) < originals + count:
        files[make()] = None
    for number, data in enumerate(files):
        (folder / str(number)).write_bytes(data)
    verdicts = {name: judge(genesis, folder) for name, judge in judges.items()}
    rows = [{name: found.get(str(number)) for name, found in verdicts.items()} for number in range(len(files))]
    disputed = [f"  {folder}/{number}: {row}" for number, row in enumerate(rows)
                if set(row.values()) != {"ok" if number < originals else row["sanquan"]}]
    accepted = sum(row["sanquan"] == "ok" for row in rows[originals:])
    print(f"{genesis}: {count} changed, {accepted} still valid, {len(disputed)} disputed", *disputed[:10], sep="\n", flush=True)
    assert accepted < count / 2, "most changes must break a voucher"
    if not disputed:
        shutil.rmtree(folder)
    return len(disputed)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("bin_dir", type=Path)
    parser.add_argument("--count", type=int, default=10_000)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--typescript", help="the built index.js of @sanquan/client")
    parser.add_argument("--java", help="the jar of client/java")
    options = parser.parse_args()
    judges = {"sanquan": partial(by_cli, options.bin_dir.resolve() / "sanquan"), "python": by_python}
    if options.typescript:
        judges["typescript"] = partial(by_program, ["node", environment.HERE / "judge.mjs", options.typescript])
    if options.java:
        judges["java"] = partial(by_program, ["java", "-jar", options.java, "verify"])
    print("Comparing", ", ".join(judges), flush=True)
    samples = list(chains(random.Random(options.seed)))
    if sum(compare(judges, -(-options.count // len(samples)), *sample) for sample in samples):
        sys.exit("The verifiers disagree. The disputed files are kept.")


if __name__ == "__main__":
    main()

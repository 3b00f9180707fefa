"""`sanquan inspect` on files, without a ledger: counts, a Table Schema, and the evidence of a copy."""

import hashlib
import json
import subprocess
import tempfile
from pathlib import Path

from network import expect


def inspect_files(bin_dir):
    """A table is counted, described and compared, and no cell's value is printed."""
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)

        def inspect(*arguments, code=0):
            command = [Path(bin_dir).resolve() / "sanquan", "inspect", *arguments]
            done = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
            expect(f"exit code {code}, and no cell: {done}", done.returncode == code and "1391234" not in done.stdout + done.stderr)
            return done.stdout

        (folder / "mine.csv").write_text("room,phone\n" + "".join(f"R{i},1391234{i:04}\n" for i in range(1200)))
        (folder / "theirs.csv").write_text("tel;place\n" + "".join(f"1391234{i:04};R{i}\n" for i in range(1249, 1099, -1)))
        expect("it counts in English", "1,200 mobile numbers" in inspect("mine.csv", "--write-schema", "schema.json"))
        expect("and in Chinese", "1,200 个手机号" in inspect("mine.csv", "--lang", "zh"))
        schema = json.loads((folder / "schema.json").read_text())
        schema["fields"][0]["description"] = "as on the door"
        (folder / "schema.json").write_text(json.dumps(schema))
        inspect("mine.csv", "--write-schema", "schema.json", code=1)
        expect("the description is kept", "as on the door" in inspect("mine.csv", "--schema", "schema.json"))
        expect("other columns are named", "room is missing" in inspect("theirs.csv", "--schema", "schema.json", code=3))
        inspect("absent.csv", code=1)

        result = json.loads(inspect("theirs.csv", "--against", "mine.csv", "--evidence", "first.json", "--json"))
        expect(f"two thirds are mine: {result}", (result["shared_rows"], result["rows"]) == (100, 150))
        for member, file in (("fingerprint", "theirs.csv"), ("against_fingerprint", "mine.csv"), ("evidence", "first.json")):
            expect(f"{member} is that of {file}", result[member] == hashlib.sha256((folder / file).read_bytes()).hexdigest())
        again = inspect("./theirs.csv", "--against", "mine.csv", "--evidence", "again.json")
        expect("an office gets the same evidence", result["evidence"] in again)


CASES = [inspect_files]

"""Goal: the Java example does a company's night under either suite. Method: it trades a series on a practice network, with team keys."""

import json
import os
import pathlib
import shutil
import subprocess
import tomllib
from typing import Any

from json_output_cases import BUYER, FILES, Script, day, series_on_sale
from manual import block
from network import expect

README = "../client/java/README.md"
JOB, WEATHER = ("job", "lake-ferry"), ("net", "lake-weather")


class Example:
    def __init__(self, jar: pathlib.Path, script: Script) -> None:
        self.jar, self.script, self.folder = jar, script, script.folder

    def run(self, *words: str, code: int = 0, says: str = "", env: dict[str, str] | None = None) -> str:
        environment = {**os.environ, "LC_ALL": "C.UTF-8", "SANQUAN_PROGRAM": str(self.script.program), **(env or {})}
        done = subprocess.run(["java", "-XX:TieredStopAtLevel=1", "-jar", self.jar, *words], cwd=self.folder, env=environment,
                              capture_output=True, text=True, timeout=120, check=False)
        expect(f"{words} exits with {code} and says {says!r}; it gave {done.returncode}:\n{done.stdout}{done.stderr}",
               done.returncode == code and says in done.stderr and "\tat " not in done.stderr)
        return done.stdout

    def ask(self, *words: str, says: str = "") -> Any:
        return json.loads(self.run(*words, says=says))


def join(example: Example) -> None:
    """The example's own key becomes a team key, and then the key of the profile `job`."""
    (example.folder / "job").mkdir()
    shutil.copy(example.folder / "net/client.toml", example.folder / "job")
    example.run("journal", *JOB, code=2, says="sanquan team join")
    (example.folder / "key.json").write_text(example.run("key", *JOB, "own.pem", says="has the id"))
    example.run("journal", *JOB, "own.pem", code=2, says="is not registered")
    example.script.run("team", "add", "key.json", "--label", "Java", "--may", "spend", "--daily", "10.00:CNY", *BUYER)
    subprocess.run(["bash", "-ec", block(README, "Give that key to the command line")], cwd=example.folder, check=True)


def trade(example: Example, asset: str, listing: str) -> str:
    """Returns the path of the purchase's voucher."""
    expect("the search finds the listing", example.ask("search", *JOB, "rain")["id"] == listing)
    buy = ("buy", *JOB, listing, "my rain/")
    example.run(*buy, "2.99:CNY", code=1, says="PRICE_ABOVE_LIMIT")
    first, again = example.ask(*buy, "3.00:CNY", "--inspect", says="still open"), example.ask(*buy, "3.00:CNY")
    expect("the repeat finishes the same order", (again["order"], again["status"]) == (first["order"], "SETTLED"))

    publish, today = ("publish", *WEATHER, asset), day(0)
    example.run(*publish, "other.csv", today, code=1, says="The column mm is missing")
    expect("the night is recorded", example.ask(*publish, "second.csv", today)["outcome"] == "recorded")
    (example.folder / "fixed.csv").rename(example.folder / "-更正 1.csv")
    example.run(*publish, "-更正 1.csv", today, "--replaces", "2", "--note", "更正 $HOME")
    expect("the old night adds nothing", example.ask(*publish, "second.csv", today, says="was corrected")["outcome"] == "repeated")
    editions = example.run("editions", *WEATHER, asset, env={"LC_ALL": "C"}).splitlines()
    notes = [json.loads(line)["note"] for line in editions]
    expect(f"the note arrives as it was typed: {notes}", notes == ["", "", "更正 $HOME"])
    example.run("fetch", *JOB, asset, "my rain/")
    held = [file.read_text() for file in sorted(example.folder.glob("my rain/*.csv"))]
    expect(f"the buyer holds the corrected series: {held}", held == [FILES["first.csv"], FILES["fixed.csv"]])
    expect("Java signs an order itself", "FUNDED" in example.run("order", *JOB, "own.pem", listing, "300", "CNY", "research", "own-1"))
    return str(again["voucher"])


def make_mistakes(example: Example, asset: str, listing: str, voucher: str) -> None:
    publish = ("publish", *WEATHER, asset, "more.csv", day(0))
    example.run(*publish, "--replaces", "9", code=1, says="no edition with this number")
    example.run(*publish, "--note", "更正", code=2, says="LC_ALL=C.UTF-8", env={"LC_ALL": "C"})
    example.run(*publish, code=2, says="Install sanquan", env={"SANQUAN_PROGRAM": "./absent"})
    example.run(*publish, code=2, says="gave no answer", env={"SANQUAN_PROGRAM": "true"})
    example.run("publish", *WEATHER, asset, "empty.csv", day(0), code=2, says="is empty")
    example.run("buy", *JOB, listing, "free/", "", code=2, says="price limit is missing")
    example.run("key", "job", "lake-fery", "other.pem", code=2, says="does not know lake-fery")
    example.run("journal", *JOB, "net/keys/X-LAKE-FERRY.pem", code=2, says="does not open")

    genesis = tomllib.loads((example.folder / "job/client.toml").read_text())["chain_id"]
    example.run("verify", genesis, voucher, code=1, says="newer format (2)")
    example.script.run("verify", voucher)
    (example.folder / "future").write_bytes(b"\x08\x04\x7a\x01x")
    example.run("verify", genesis, "future", code=1, says="of a later release")


def replace_key(example: Example) -> None:
    subprocess.run([example.script.program, "--profile", "job", "team", "join", "lake-ferry", "--algorithm", "ecdsa-p256"],
                   cwd=example.folder, check=True, capture_output=True)
    expect("the old key signs until the new one is added", "own-1" in example.run("journal", *JOB))
    example.script.run("team", "add", "employee.json", "--label", "Java 2", "--may", "read", *BUYER)
    (example.folder / "job/keys/X-LAKE-FERRY.pem").unlink()
    expect("the new key signs after the old file is gone", "own-1" in example.run("journal", *JOB))


def play_night(bin_dir: pathlib.Path, jar: pathlib.Path, suite: str) -> None:
    with series_on_sale(bin_dir, suite) as (script, asset, listing):
        example = Example(jar, script)
        join(example)
        voucher = trade(example, asset, listing)
        if suite == "standard":
            make_mistakes(example, asset, listing, voucher)
            replace_key(example)

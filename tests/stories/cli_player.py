"""The command line's player: one run of `sanquan` for each wish. README.md describes what a player is."""

import json
import os
import re
import subprocess
import sys
from pathlib import Path
from typing import Any

OPTIONS = ("as", "title", "sector", "price", "term", "updates", "history", "plan", "date", "vat", "host", "promise_columns", "replaces",
           "rows", "new_columns", "max_price", "accept_anyway")


def words_for(wish):
    patience = ("--patience", f"{wish['patience_ms']}ms")
    match wish["job"]:
        case "buy":
            return wish["listing"], "-o", wish["out"], *patience
        case "renew":
            return wish["asset"], *patience
        case "call":
            return wish["listing"], "rain", "--limit", "2,000.00:CNY"
        case "refund":
            return (wish["order"],)


def ask_as_text(environment: dict[str, str], wish: dict[str, Any]) -> dict[str, object]:
    """Some warnings stand only in the terms that a person reads."""
    job, asset, listing = wish["job"], wish.get("asset"), wish.get("listing")
    words = {"sell": ["sell", wish.get("file")], "publish": ["publish", asset, wish.get("file")], "renew": ["renew", asset],
             "buy": ["buy", listing, "-o", wish.get("out")], "sync": ["fetch", asset, "-o", wish.get("out")],
             "add_plan": ["sell", "--asset", asset]}.get(job, ["sell", "--asset", asset, "--plan", "month"])
    words += [f"--{name.replace('_', '-')}" + ("" if wish[name] is True else f"={wish[name]}") for name in OPTIONS if wish.get(name)]
    words += [f"--not-personal={column}={reason}" for column, reason in wish.get("not_personal", {}).items()]
    done = subprocess.run([Path(environment["SANQUAN_BIN"]) / "sanquan", *map(str, words)], env=environment, stdin=subprocess.DEVNULL,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False, timeout=90)
    codes = re.findall(r"\b[A-Z]+(?:_[A-Z]+)+\b", done.stdout) if done.returncode else ["OK"]
    return {"code": codes[-1] if codes else "", "text": done.stdout, "warnings": done.stdout.splitlines()}


def ask(environment, wish, *options):
    if wish.get("as_text"):
        return ask_as_text(environment, wish)
    programs = Path(environment["SANQUAN_BIN"])
    command = [programs / "sanquan", "--json", wish["job"], *words_for(wish), "--as", environment["SANQUAN_MEMBER"], *options]
    for option, value in (("--max-price", wish["max_price"]), ("--reference", wish["anew"]), ("--money", wish.get("money"))):
        command += [option, value] if value else []
    if wish["clock_ms"]:
        environment = {**environment, "LD_PRELOAD": str((programs / "libskewed_clock.so").resolve(strict=True)),
                       "SKEW_SECONDS": str(wish["clock_ms"] // 1000)}
    done = subprocess.run(command, env=environment, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True, check=False, timeout=90)
    if done.returncode == 0:
        if wish["job"] == "call":  # its meter would keep the rest of the package from the other programs
            subprocess.run([programs / "sanquan", "meters", "close", wish["listing"], "--as", environment["SANQUAN_MEMBER"]],
                           env=environment, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, check=True, timeout=90)
        return {"code": "OK", "text": done.stdout}
    error = json.loads(done.stdout)["error"]
    return {"code": error["code"], "text": error["detail"]}


if __name__ == "__main__":
    for line in sys.stdin:
        print(json.dumps(ask(os.environ, json.loads(line))), flush=True)

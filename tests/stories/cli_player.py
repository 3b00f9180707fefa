"""The command line's player: one run of `sanquan buy` for each wish. README.md describes what a player is."""

import json
import os
import subprocess
import sys
from pathlib import Path


def buy(environment, wish, *options):
    programs = Path(environment["SANQUAN_BIN"])
    command = [programs / "sanquan", "--json", "buy", wish["listing"], "-o", wish["out"], "--as", environment["SANQUAN_BUYER"],
               "--patience", f"{wish['patience_ms']}ms", *options]
    for option, value in (("--max-price", wish["max_price"]), ("--reference", wish["anew"])):
        command += [option, value] if value else []
    if wish["clock_ms"]:
        environment = {**environment, "LD_PRELOAD": str((programs / "libskewed_clock.so").resolve(strict=True)),
                       "SKEW_SECONDS": str(wish["clock_ms"] // 1000)}
    done = subprocess.run(command, env=environment, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True, check=False, timeout=90)
    if done.returncode == 0:
        return {"code": "OK", "text": done.stdout}
    error = json.loads(done.stdout)["error"]
    return {"code": error["code"], "text": error["detail"]}


if __name__ == "__main__":
    for line in sys.stdin:
        print(json.dumps(buy(os.environ, json.loads(line))), flush=True)

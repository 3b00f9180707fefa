"""An office checks a seller's word about its file. Everybody holds only its own key."""

import hashlib
import json

from edition_decision_cases import SECRECY, says
from network import expect
from trade_fixture import BUYER, SELLER, TERMS, Trade

HOTLINES = "shop,phone\n" + "".join(f"shop {number},139871{number * 137:05}\n" for number in range(39)) + ",13987199887\n"


def signed(trade, asset):
    return trade.answer(BUYER, "inspect", asset)["inspections"]


def answer_request(trade, asset, *flags):
    listed = trade.run(SELLER, "--json", "statements", "list", "--of", asset, "--form", "file-request", "--status", "OPEN").stdout
    [request] = listed.splitlines()
    trade.run(SELLER, "statements", "answer", json.loads(request)["id"], *flags)


def state(trade, asset, details):
    values = {"file": signed(trade, asset)["file"], "rows": "40", "identifiers": "0", "unexplained": "0", "details": details}
    trade.run(SELLER, "attest", "data-inspection", "--of", asset, *(f"--set={name}={value}" for name, value in values.items()))


def proves_a_lie(trade):
    (trade.home(SELLER) / "shops.csv").write_text(HOTLINES)
    asset = trade.answer(SELLER, "sell", "shops.csv", *TERMS, "--title", "Shops", "--not-personal", "phone=shop hotlines")["asset"]
    trade.serve()
    says(trade, SECRECY, ("approve",), "40 rows", "shop hotlines", f"sanquan inspect {asset}", stdin="s\n")
    for _ in range(2):
        says(trade, SECRECY, ("inspect", asset), "has been asked")
    answer_request(trade, asset)
    says(trade, SECRECY, ("inspect", asset, "--no-sign", "--keep", "seen.csv"), "counts are right")
    expect("the file is kept, and nothing is signed",
           (trade.home(SECRECY) / "seen.csv").read_text() == HOTLINES and "office" not in signed(trade, asset))

    for garbled in ("no JSON", '{"columns":[7,["a","b",-1,{}]],"sheets":[1],"explanations":{"a":[]},"bytes":1e99}'):
        state(trade, asset, garbled)
        says(trade, SECRECY, ("approve",), "40 rows", stdin="s\n")
    state(trade, asset, json.dumps({"version": 2, "bytes": len(HOTLINES), "columns": [["shop", "string"], ["phone", "integer"]]}))
    says(trade, SECRECY, ("inspect", asset), "COUNTS ARE WRONG", "phone", code=3)
    says(trade, BUYER, ("--lang", "zh", "inspect", asset), "声明不实")
    expect("members get the office's count", signed(trade, asset)["office"]["result"]["identifiers"] == 40)

    trade.run("sector-authority", "inspect", asset)
    answer_request(trade, asset, "--negative")
    says(trade, "sector-authority", ("inspect", asset), "DECLINED", code=3)


def keeps_awkward_columns(trade):
    """The names need escapes and fill many values. The column with identifiers is the last, and must not be cut off."""
    names = [f"雨 量\u200d a\\b \U000e0041 c{number}" for number in range(700)]
    rows = [[*names, "phone"], *([*["1"] * 700, f"1398710{number * 137:04}"] for number in range(20))]
    (trade.home(SELLER) / "wide.csv").write_text("".join(",".join(row) + "\n" for row in rows))
    counted = trade.answer(SELLER, "inspect", "wide.csv")["columns"]
    asset = trade.answer(SELLER, "sell", "wide.csv", *TERMS, "--title", "Wide", "--not-personal", "phone=gauges' modems")["asset"]
    stated = signed(trade, asset)["seller"]
    *first, last = stated["result"]["columns"]
    expect("the columns come back as counted", len(first) > 100 and first == counted[:len(first)] and last["identifiers"] == 20)
    expect("the others are counted", stated["omitted_columns"] == 700 - len(first) > 0)


def shows_before_and_after(trade):
    """The identifiers in the raw file must not block the way to the file that replaces it."""
    proposal = trade.subject("leading-group-1", "govern", "require", "inspected", "--gate", "list order", "--title-en", "Inspected",
                             "--needs", "data-inspection of asset where file eq $content and unexplained eq 0")
    for leader in ("leading-group-1", "leading-group-2"):
        trade.run(leader, "govern", "vote", "--proposal", proposal, "--approve")
    home, provider = trade.home(SELLER), trade.id_of(BUYER)
    (home / "guests.csv").write_text(HOTLINES.replace("shop", "guest"))
    (home / "half.csv").write_text(HOTLINES.replace("shop", "g"))
    (home / "masked.csv").write_text(HOTLINES.replace("139871", "******"))
    sell = ("sell", "guests.csv", *TERMS, "--title", "Guests", "--source", "personal", "--updates", "daily")
    asset = trade.answer(SELLER, *sell)["asset"]
    trade.run("sector-authority", "approve", asset, "--wait")
    trade.run(SELLER, *sell)
    (home / "mailed.csv").write_text("guest,phone\nli@example.org,13987199887\n")
    held = trade.run(SELLER, "publish", asset, "mailed.csv", code=3)
    said = held.stdout + held.stderr
    expect(f"only new identifiers hold a personal series back: {said}", "UNDECLARED_IDENTIFIERS" in said and "phone holds" not in said)
    trade.run("informatisation-authority", "org", "grant-role", "--organisation", provider, "--role", "SERVICE_PROVIDER",
              "--provider-kind", "DESENSITISING", "--until", "+365d")
    paper = ("--evidence", "ab" * 32, "--set", "staff=" + "ab" * 32)
    trade.run("informatisation-authority", "attest", "staff-credential", "--of", provider, *paper)
    trade.run(BUYER, "attest", "staff-assignment", "--of", asset, *paper)
    step = ("--provider", provider, "--tool", "sieve", "--tool-version", "2", "--standard", "GBT-37964-2019", "--out", home / "step.json")
    trade.refused("NOT_AS_REGISTERED", SELLER, "asset", "desensitise", asset, "half.csv", "masked.csv", *step)
    trade.refused("UNDECLARED_IDENTIFIERS", SELLER, "asset", "desensitise", asset, "guests.csv", "half.csv", *step)
    says(trade, SELLER, ("asset", "desensitise", asset, "guests.csv", "masked.csv", *step), "people: 40", "people: 0")
    trade.run(BUYER, "cosign", home / "step.json")
    trade.run(SELLER, "submit", home / "step.json")
    says(trade, SECRECY, ("approve", asset), "Before desensitising", "people: 40")
    held = trade.run(SELLER, "publish", asset, "half.csv", code=3)
    expect(f"a desensitised series takes no raw edition: {held}", "UNDECLARED_IDENTIFIERS" in held.stdout + held.stderr)
    content = trade.answer(SELLER, "asset", "show", asset)["asset"]["content"]
    expect("the masked file is salted too", content != hashlib.sha256((home / "masked.csv").read_bytes()).hexdigest())
    trade.refused("UNDECLARED_IDENTIFIERS", SELLER, "asset", "desensitise", asset, "masked.csv", "half.csv", *step)
    (home / "masked.csv").rename(home / "moved.csv")
    trade.run(SELLER, "sell", "moved.csv", "--asset", asset, "--price", "9.00:CNY", "--term", "30d")
    held = trade.run(SELLER, "publish", asset, "half.csv", code=3)
    expect(f"that salt lets no raw edition pass: {held}", "UNDECLARED_IDENTIFIERS" in held.stdout + held.stderr)


def office_inspects(bin_dir: str) -> None:
    """An office reads the seller's inspection, counts for itself, and sees what desensitising removed."""
    with Trade(bin_dir) as trade:
        proves_a_lie(trade)
        keeps_awkward_columns(trade)
        shows_before_and_after(trade)


CASES = [office_inspects]

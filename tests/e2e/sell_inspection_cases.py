"""`sell` and `publish` look inside the data: one series from its first refusal to a subscriber who is told of new columns."""

import json
import os
import pty
import subprocess

from network import expect
from ports import free_ports
from trade_fixture import BUYER, SELLER, TERMS, Json, Trade

HEADINGS = "shop,电话,visits\n"


def sell_on_terminal(trade: Trade, answer: bytes, *words: str) -> None:
    ours, theirs = pty.openpty()
    try:
        os.write(ours, answer)
        subprocess.run([trade.program, "sell", *words, "--as", SELLER], cwd=trade.home(SELLER), stdin=theirs, stderr=theirs,
                       stdout=subprocess.DEVNULL, timeout=120, check=True)
    finally:
        os.close(ours)
        os.close(theirs)


def sell_looks_inside(bin_dir: str) -> None:
    """Identifiers need an explanation, a promise holds back a broken edition, and a subscriber hears of new columns."""
    with Trade(bin_dir) as trade:
        file, server = trade.home(SELLER) / "shops.csv", trade.network.directory / "server"
        file.write_text(HEADINGS + "North,13887214509,4\nSouth,15912473068,7\n")
        said = trade.refused("UNDECLARED_IDENTIFIERS", SELLER, "sell", file, *TERMS)
        expect(f"it names the column, and no value: {said}", "电话 holds 2" in said and "13887214509" not in said)
        file.with_name("offers.csv").write_text("file,updates,not_personal\nshops.csv,daily,电话=shop hotlines\n")
        sell_on_terminal(trade, b"p\n", "--table", "offers.csv", *TERMS)
        sale = trade.sell(file)
        trade.serve("--address", f"127.0.0.1:{free_ports(1)[0]}")
        trade.run(BUYER, "buy", sale["listing"], "-o", "got/")

        def publish(code: str, text: str, *flags: str) -> Json:
            file.write_text(text)
            done = trade.run(SELLER, "--json", "publish", sale["asset"], file, *flags, code=0 if code == "OK" else 3)
            answer: Json = json.loads(done.stdout)
            expect(f"{code}: {answer}", answer["code"] == code)
            return answer

        publish("COLUMNS_PROMISED", "shop,visits\nNorth,5\n")
        publish("UNDECLARED_IDENTIFIERS", HEADINGS + "li@example.org,13887214509,5\n")
        sound = publish("OK", HEADINGS + "North,13887214509,5\n")
        expect(f"a sound edition is signed: {sound}", sound["edition"]["number"] == 2 and sound["inspection_signed"])
        publish("OK", "shop,电话\nNorth,13887214509\n", "--new-columns")
        told = trade.run(BUYER, "fetch", sale["asset"], "-o", "got/")
        expect(f"the subscriber is told: {told}", "The column visits is missing." in told.stdout + told.stderr)

        trade.run(SELLER, "edition", "allow", sale["asset"], SELLER, "--server")
        trade.run(SELLER, "serve", "prepare", server)
        publish("COLUMNS_PROMISED", HEADINGS + "North,13887214509,6\n", "--profile", str(server))
        unsigned = publish("OK", "shop,电话\nSouth,15912473068\n", "--profile", str(server))
        expect("a server knows the promise and the explanation, but signs no inspection", not unsigned["inspection_signed"])
        expect("the owner signs it later", trade.answer(SELLER, "sell", file, "--asset", sale["asset"])["inspection_signed"])


def read_as_signed(trade: Trade) -> None:
    """A doubtful first row is withheld until its seller corrects the layout, by which buyers and later editions then read."""
    file = trade.home(SELLER) / "clinic.csv"
    file.write_text("张测一,肺结核,未检\n钱测乙,高血压,20\n孙测丙,高血压,21\n")
    sale = trade.sell(file, "--updates", "daily")
    told = trade.answer(BUYER, "get", f"/v1/assets/{sale['asset']}/inspections")
    expect(f"older buyers see no inspection: {told}", "inspections" not in told and told["inspections_v2"]["seller"]["result"]["rows"] == 2)
    expect("a correction is signed", trade.answer(SELLER, "sell", file, "--header-rows", "none")["inspection_signed"])
    file.write_text("张测一,肺结核,未检\n李测二,高血压,22\n")
    later = trade.answer(SELLER, "publish", sale["asset"], file)
    expect(f"the next edition has no headings either: {later}", later["inspection"]["rows"] == 2 and not later["warnings"])
    trade.serve("--address", f"127.0.0.1:{free_ports(1)[0]}")
    checked = trade.answer(BUYER, "buy", sale["listing"], "-o", "got/")["checked"]
    expect(f"the buyer counts alike: {checked}", checked["inspection"] and not checked["differences"])


def names_stay_private(bin_dir: str) -> None:
    """No node learns a doubtful first row, or the names of the files and columns of personal data."""
    with Trade(bin_dir) as trade:
        read_as_signed(trade)
        folder = trade.home(SELLER) / "张测一等"
        folder.mkdir()
        for number, person in enumerate(("张测一", "李测二")):
            (folder / f"{person}.csv").write_text(f"shop,电话,张测一\nNorth,13887214509,{number}\n")
        personal = ("--source", "personal", *TERMS)
        trade.run(SELLER, "sell", folder, *personal)
        words = ("sell", folder, "--zip", "--updates", "daily", "--promise-columns", *personal)
        first, again = (trade.answer(SELLER, *words) for _ in range(2))
        expect(f"the counts are signed once: {first}", first["inspection_signed"] and not again["signed"])
        trade.run("sector-authority", "approve", first["asset"], "--wait")
        trade.run(SELLER, *words)
        later = json.loads(trade.run(SELLER, "--json", "publish", first["asset"], folder / "张测一.csv", code=3).stdout)
        expect(f"another file with the same columns lacks only the offices' approval: {later}",
               (later["code"], later["edition"]["name"], later["warnings"]) == ("SERIES_NOT_APPROVED", "data.csv", []))
        node = trade.network.validators[0]
        node.stop()
        expect("the node's disk names nobody",
               not any("张测一".encode() in one.read_bytes() for one in node.data.rglob("*") if one.is_file()))


CASES = [sell_looks_inside, names_stay_private]

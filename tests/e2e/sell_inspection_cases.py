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


def names_stay_private(bin_dir: str) -> None:
    """No node learns the names of the files inside personal data, with or without identifiers in them."""
    with Trade(bin_dir) as trade:
        for name, text, is_signed in (("readings", "day,level\n2026-01-01,5.1\n", True),
                                      ("calls", HEADINGS + "North,13887214509,4\n", False)):
            folder = trade.home(SELLER) / name
            folder.mkdir()
            for person in ("张测一", "李测二"):
                (folder / f"{person}.csv").write_text(text)
            words = ("sell", name, "--zip", "--source", "personal", "--updates", "daily", "--promise-columns", *TERMS)
            first, again = (trade.answer(SELLER, *words) for _ in range(2))
            expect(f"totals are signed at most once: {first}", (first["inspection_signed"], again["signed"]) == (is_signed, []))
        made = json.dumps(trade.answer(SELLER, "get", "/v1/statements"), ensure_ascii=False)
        expect(f"the totals name nobody: {made}", "omitted_columns" in made and "张测一" not in made)
        node = trade.network.validators[0]
        node.stop()
        expect("nor does the node's disk", not any("张测一".encode() in one.read_bytes() for one in node.data.rglob("*") if one.is_file()))


CASES = [sell_looks_inside, names_stay_private]

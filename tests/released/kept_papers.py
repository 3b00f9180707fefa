"""A ledger that adopts rules version 5, and the files that its members keep. record.py plays this with the modules of a6ea7f9c."""

import contextlib
import json
import shutil
import time
from pathlib import Path
from unittest import mock

from fast_clock import fast_clock
from lost_machine_cases import administer
from network import Network
from open_trades import AGE_HOURS, ROOT, save_folders
from recorded_folders import own_clock_skewed
from subscription_upgrade import upgrade_while_subscribed
from trade_fixture import BUYER, SELLER, Json, Trade

AUDITOR = "regulator"
SHOPS = "shop,电话,visits\nNorth,13887214509,4\nSouth,15912473068,\n"
PAPERS = ("right.html", "case.html")


def sell_and_investigate(trade: Trade) -> Json:
    """Sells an inspected series with a promise of columns. Its proof of a right and a case file go into the buyer's folder."""
    (trade.home(SELLER) / "shops.csv").write_text(SHOPS)
    sale = trade.sell("shops.csv", "--updates", "daily", "--promise-columns", "--not-personal", "电话=shop hotlines")
    trade.run(BUYER, "buy", sale["listing"], "-o", "shops/")
    trade.run(BUYER, "trace", sale["asset"], "--holder", BUYER, "-o", PAPERS[0])
    case = trade.answer(AUDITOR, "case", "open", "--party", trade.id_of(SELLER), "--reason", "A routine check")
    trade.network.agreed()
    trade.run(AUDITOR, "case", "save", case["id"], "-o", trade.home(BUYER) / PAPERS[1])
    return sale


def upgraded(bin_dir: str) -> None:
    """Its network is this module's `Network`, which record.py replaces with one that saves the ledger."""
    with mock.patch("trade_fixture.Network", Network), Trade(bin_dir, validators=4, rules=4) as trade:
        # The release's own play of the upgrade runs on this network, and leaves it running.
        with (mock.patch("subscription_upgrade.Trade", return_value=contextlib.nullcontext(trade)),
              mock.patch("subscription_upgrade.stop_and_verify")):
            upgrade_while_subscribed(bin_dir, traders=bin_dir)
        sell_and_investigate(trade)


def verdicts_of(trade: Trade, name: str) -> list[Json]:
    """What `verify` says, without the temporary path and the wording that may improve."""
    def lasting(members: Json) -> Json:
        return {key: value for key, value in members.items() if key not in ("file", "sentence", "proven", "unproven")}

    said = trade.network.cli("--json", "verify", str(trade.home(BUYER) / name)).stdout
    return [json.loads(line, object_hook=lasting) for line in said.splitlines()]


def kept_papers(bin_dir: str, folder: Path) -> None:
    """The seller's folder is kept only as a backup."""
    with fast_clock(bin_dir, AGE_HOURS), own_clock_skewed(), Trade(bin_dir) as trade:
        trade.serve()
        sale = sell_and_investigate(trade)
        trade.join("lake-hotel", deposit="1,000.00:CNY")
        trade.services[0].stop()
        administer(trade, "--profile", trade.home(SELLER), "backup", "--to", "backups")
        kept = {"verdicts": {name: verdicts_of(trade, name) for name in PAPERS}, "asset": sale["asset"], "listing": sale["listing"],
                "inspections": trade.answer(BUYER, "get", f"/v1/assets/{sale['asset']}/inspections")["inspections"],
                "node": trade.network.validators[0].config["client"]["listen"], "seller": str(trade.home(SELLER)),
                "root": ROOT, "time_ms": int(time.time() * 1000)}
        save_folders(trade, folder, (BUYER, "lake-hotel"))
        shutil.make_archive(str(folder / "backups"), "tar", trade.network.directory, "backups")
        (folder / SELLER).mkdir()
        shutil.copy(trade.home(SELLER) / "genesis.bin", folder / SELLER)  # the node reads it there
    (folder / "expected.json").write_text(json.dumps(kept, indent=1))

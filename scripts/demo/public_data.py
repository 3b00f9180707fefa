"""An office without a server provides three imported entries, one in each way. Their files are invented."""

import csv
import json
import subprocess
from collections import defaultdict
from pathlib import Path
from typing import Any

from . import cast, services, stages
from .progress import Step

Json = dict[str, Any]

HOST = "data-exchange"
# The file, its opening, its conditions, and with whom it is shared.
WAYS = (("open.csv", "无条件开放", "", ""), ("applied.csv", "有条件开放", "For research only", ""),
        ("shared.csv", "不予开放", "", cast.TAX_OFFICE))


def choose_entries(stage: Any) -> tuple[str, list[str]]:
    """The first owner outside the story that has enough public entries, and their codes."""
    entries = defaultdict(list)
    for record in stage.imported.values():
        if record["owner_id"] not in stage.story.owners and record["sector"] != stage.story.plot.sector:
            entries[record["owner_id"]].append(record["asset"])
    for owner, codes in entries.items():
        if len(codes) >= len(WAYS):
            answers = stage.network.get_many([f"/v1/assets/{code}" for code in codes[: len(WAYS)]], cast.REGULATOR)
            if all((one["asset"]["access"], one["asset"]["level"]) == ("PUBLIC", "GENERAL") for one in answers):
                return owner, codes[: len(WAYS)]
    raise LookupError("no owner has enough public entries")


class PublicData:
    def __init__(self, stage: Any) -> None:
        self.network = stage.network
        self.folder: Path = stage.licences.folder / "public"
        self.office, self.assets = choose_entries(stage)

    def write_table(self) -> Path:
        self.folder.mkdir(parents=True, exist_ok=True)
        table = self.folder / "inventory.csv"
        with table.open("w", encoding="utf-8", newline="") as file:
            rows = csv.writer(file)
            rows.writerow(("asset", "文件", "开放属性", "开放条件", "共享对象"))
            for number, (asset, way) in enumerate(zip(self.assets, WAYS, strict=True), 1):
                (self.folder / way[0]).write_text("month,invented_count\n" + "".join(f"{i},{i * number * 17}\n" for i in range(1, 13)))
                rows.writerow((asset, *way))
        return table

    def provide(self, step: Step) -> None:
        network = self.network
        step.doing("providing")
        stages.claim(network, [self.office])
        services.serve(network.sanquan, network.directory, [HOST], "--host")
        table = str(self.write_table())
        for authorities in ((cast.SECTOR_AUTHORITY,), (cast.SECRECY, cast.SECTOR_AUTHORITY)):
            network.raw("provide", "--table", table, "--host", HOST, "--terms-of-use", "Invented for the demo",
                        "--yes", "--as", self.office)
            for authority in authorities:
                network.raw("approve", *self.assets, "--wait", "--as", authority)
        step.note("sanquan provide   an office uploads invented files for three of its entries to the exchange's host 开放与共享")
        step.note("sanquan approve   each authority answers the whole table at once 批量审批")

    def download(self, step: Step) -> None:
        provision = self.network.get(f"/v1/assets/{self.assets[0]}/provision")["provision"]
        # A build may lack the console's pages, which a download does not need.
        pages = self.folder / "pages"
        pages.mkdir(exist_ok=True)
        (pages / "index.html").touch()
        command = self.network.command(["console", "--json", "--port", "0", "--files", str(pages)])
        with self.network.started(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as console:
            address = json.loads(console.stdout.readline())["url"].rstrip("/") + provision["path"]
            subprocess.run(["curl", "-fsS", "--noproxy", "*", "-o", self.folder / "got-open.csv", address], check=True)
        step.note(f"curl              a visitor without a key downloads {provision['title']['en']} 无条件开放")
        step.note(f"  {address}")

    def fetch(self, number: int, party: str, *, is_allowed: bool) -> None:
        copy = self.folder / f"got-{WAYS[number][0]}"
        self.network.raw("fetch", self.assets[number], "-o", str(copy), "--as", party, check=is_allowed)
        if not is_allowed and copy.exists():
            raise AssertionError(f"{party} got {self.assets[number]} without its owner's consent")

    def play(self, step: Step, figures: Json) -> None:
        self.provide(step)
        step.doing("downloading")
        self.download(step)
        applicant = cast.BUYER
        self.network.raw("apply", self.assets[1], "--purpose", "research", "--reason", "A study of the seasons", "--as", applicant)
        self.fetch(1, applicant, is_allowed=False)
        self.network.raw("approve", self.assets[1], "--as", self.office)
        self.fetch(1, applicant, is_allowed=True)
        step.note("sanquan apply     a company gets the second file only after the office has approved 有条件开放")
        self.fetch(2, applicant, is_allowed=False)
        self.fetch(2, cast.TAX_OFFICE, is_allowed=True)
        step.note("sanquan fetch     the tax office gets the third file, and the company does not 共享")
        figures["datasets_provided"] = sum((self.folder / name).read_bytes() == (self.folder / f"got-{name}").read_bytes()
                                           for name, *_ in WAYS)

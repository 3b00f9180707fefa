"""A subscription: the offices have approved a daily series once, and each new file reaches the subscriber's folder."""

from typing import Any

from . import amounts, datasets
from .licences import Licences
from .progress import Step

Json = dict[str, Any]

DAYS = (1, 2, 3)
FAULTY_DAY = 2  # also the number of its edition


class Subscription:
    def __init__(self, licences: Licences) -> None:
        self.licences = licences
        self.network = licences.network
        self.series = licences.series
        self.seller, self.buyer = self.series.seller, datasets.BUYERS[4]
        self.offer = licences.offers[self.series.file]
        self.folder = licences.folder / self.buyer.alias / "rain"

    def publish(self, name: str, content: bytes, *options: str) -> None:
        file = self.licences.folder / self.seller.alias / name
        file.write_bytes(content)
        self.network.raw("publish", self.offer["asset"], str(file), *options, "--as", self.seller.alias)

    def receive(self, *command: str) -> list[bytes]:
        """Runs `buy` or `fetch`. Returns the files that the folder then offers for use, in the order of their names."""
        self.network.raw(*command, "-o", f"{self.folder}/", "--as", self.buyer.alias)
        return [file.read_bytes() for file in sorted(self.folder.glob("*.csv"))]

    def subscribe(self, step: Step) -> None:
        faulty = datasets.rain_edition(FAULTY_DAY, broken_gauge=True)
        step.doing("publishing")
        self.publish(*faulty)
        step.note(f"sanquan publish   {self.seller.name.en} adds the second day to {self.series.title.en} {self.series.title.zh}")
        step.note("  The offices approved the series once, and need not act again. 一次审批，持续发布")
        step.doing("subscribing")
        buyer, seller = self.licences.balances(self.buyer, self.seller)
        if self.receive("buy", self.offer["listing"]) != [self.series.content, faulty[1]]:
            raise AssertionError(f"{self.folder} does not hold the first two days")
        self.network.tally.add(1, 1)
        if self.licences.balances(self.buyer, self.seller) != [buyer - self.series.price, seller]:
            raise AssertionError("the subscription's price is not in escrow")
        step.note(f"sanquan buy       {self.buyer.name.en} subscribes for three months, and gets both days in a folder 订阅")
        step.note(f"  Its {amounts.shown('CNY', self.series.price)} stay in escrow. "
                  "The seller is paid month by month, while editions come. 按月结算")  # fmt: skip

    def publish_error_page(self, step: Step) -> None:
        file = self.licences.folder / self.seller.alias / datasets.rain_edition(DAYS[-1])[0]
        file.write_text("<html><body>502 Bad Gateway</body></html>\n")
        held = self.network.json("publish", self.offer["asset"], str(file), "--as", self.seller.alias, check=False)
        if held.get("code") != "COLUMNS_PROMISED":
            raise AssertionError(f"an error page was not held back: {held}")
        step.note("sanquan publish   a failed export is held back, because it lacks the promised columns 表结构不符，不予发布")

    def play(self, step: Step, figures: Json) -> None:
        self.subscribe(step)
        step.doing("publishing")
        self.publish_error_page(step)
        self.publish(*datasets.rain_edition(DAYS[-1]))
        self.publish(*datasets.rain_edition(FAULTY_DAY), "--replaces", str(FAULTY_DAY), "--note", "Gauge at 1,600 m corrected")
        step.note("sanquan publish   the seller adds the third day, and corrects the second, on which a gauge had failed 发布与更正")
        step.doing("fetching")
        if self.receive("fetch", self.offer["asset"]) != [datasets.rain_edition(day)[1] for day in DAYS]:
            raise AssertionError(f"{self.folder} does not hold the three days as corrected")
        step.note("sanquan fetch     brings only what is new, checks each fingerprint, and sets the faulty file aside 增量获取")
        received = sorted(self.folder.rglob("*.csv"))
        for file in received:
            step.note(f"  {file.relative_to(self.folder.parent)}")
        published = self.network.get(f"/v1/assets/{self.offer['asset']}/editions", self.buyer.alias)["count"]
        figures.update(editions_published=published, editions_received=len(received), subscription_value=str(self.series.price))

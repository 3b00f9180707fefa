"""A market of any size on a demo network, for the tests and the benchmark that ask how a question's cost grows.

It grows in lots of ten assets and a hundred deals. One small member keeps the same business at every size.
"""

import collections
import dataclasses
import json
import pathlib
import random
import time
from collections.abc import Callable, Iterable, Sequence
from typing import Any

from guarantees.play import BANK, DAY, EX, IA, KA, SA, Play, cny, digest, later
from network import Failure, Network, Node, expect, wait_for
from ports import free_ports

SMALL, RARE_WORD = "X-SMALL", "zircon"
LOT_DEALS = 100
LOT_SOURCES = 8  # The first is a series. A lot also has a product, and an asset that is sold outright.
ROUND_LOTS = 100  # These take each step together.
# Opening a key costs as much as several deals, so only some of the parties take part in each round.
SELLER_LOTS, BASKET = 5, 80  # what one seller offers at once, and what one buyer orders
BATCH = 90  # The heaviest operation weighs 32, and a transaction may weigh 3,000.
NOTICE_SECONDS = 2
SUBJECTS = ("rainfall", "traffic", "tea prices", "hotel stays", "freight", "power load", "air quality")
# What becomes of a hundred orders.
FATES = {"settled": 94.5, "refunded": 2, "cancelled": 1, "placed": 1, "delivered": 1, "disputed": 0.5}

Fields = dict[str, Any]
Step = tuple[tuple[str, ...], Fields]  # the signers, with the sender first, and one operation


def party(number: int) -> str:
    """The first fifth of the parties sell, the second fifth own the data, and the others buy."""
    return f"X-FIRM-{number:04}"


def step(sender: str, operation: str, /, *also: str, **fields: object) -> Step:
    return (sender, *also), {operation: fields}


@dataclasses.dataclass
class Dataset:
    title: str
    owner: str
    seller: str
    sector: str = "S01"
    fen: int = 10_000
    is_series: bool = False
    inputs: list[Fields] = dataclasses.field(default_factory=list)  # of a product, whose `owner` owns these
    code: str = ""
    grant: str = ""
    listing: str = ""

    @property
    def holder(self) -> str:
        return self.seller if self.inputs else self.owner


class KeptNetwork(Network):
    """One validator in a folder that outlasts the run. It takes free ports each time, so a copy can run beside its original."""

    def __init__(self, bin_dir: pathlib.Path | str, directory: pathlib.Path | str) -> None:
        self.bin_dir, self.directory = pathlib.Path(bin_dir), pathlib.Path(directory)
        self.root = self.directory / "net"
        ports = free_ports(2)
        if not self.root.exists():
            self.directory.mkdir(parents=True, exist_ok=True)
            self.cli("network", "create", "--dir", str(self.root), "--validators", "1", "--kind", "demo", "--policy", "yunnan",
                     "--base-port", str(ports[0]), profile=False)
        [folder] = (self.root / "nodes").iterdir()
        before = Node(self.bin_dir / "sanquan-node", folder)
        if "scrub" not in before.config:
            before.append("[scrub]\nmegabytes_per_second = 0\n")  # Its work would count towards every question.
        for file in (before.config_file, self.root / "client.toml"):
            text = file.read_text()
            for table, port in zip(("peer", "client"), ports, strict=True):
                text = text.replace(before.config[table]["listen"], f"127.0.0.1:{port}")
            file.write_text(text)
        self.nodes = self.validators = [Node(before.program, folder)]
        self.audits, self.issued = [], 0

    def answers(self, node: Node, seconds: int = 600) -> object:
        return super().answers(node, seconds)

    def close(self) -> None:
        if self.nodes[0].running():
            self.nodes[0].stop(seconds=600)


class LargeMarket:
    """Founds the market on a running network, or continues the one that market.json in the network's directory describes."""

    def __init__(self, network: Network, parties: int = 2_000) -> None:
        self.network, self.play = network, Play(network)
        self._file = network.directory / "market.json"
        self.parties, self.deals = parties, 0
        self.names: dict[str, str] = {}  # ids that questions can name
        self._bestseller = Dataset("weather of the province", party(1), party(0))
        self._last_answer: Fields = {}
        if not self._file.exists():
            self._save(is_whole=False)
            self._register_parties()
            self._found_small_member()
            self._save(is_whole=True)
        kept = json.loads(self._file.read_text())
        expect(f"the market's building was interrupted; remove {network.directory} and run this again", kept["is_whole"])
        self.parties, self.deals, self.names = kept["parties"], kept["deals"], kept["names"]
        self._bestseller = Dataset(**kept["bestseller"])

    def grow(self, deals: int, progress: Callable[[int], None] = lambda _: None) -> None:
        """Trades until there are so many deals besides the small member's, rounded down to whole lots."""
        for first in range(self.deals // LOT_DEALS, deals // LOT_DEALS, ROUND_LOTS):
            lots = range(first, min(first + ROUND_LOTS, deals // LOT_DEALS))
            self._save(is_whole=False)
            self._play_round(lots)
            self.deals = lots.stop * LOT_DEALS
            self._save(is_whole=True)
            progress(self.deals)

    def send(self, steps: Iterable[Step]) -> list[str]:
        """Sends independent steps in batches, and returns their subjects. The ledger must accept all."""
        by_signers = collections.defaultdict(list)
        for number, (signers, operation) in enumerate(steps):
            by_signers[signers].append((number, operation))
        batches = [(signers, dict(own[at:at + BATCH])) for signers, own in by_signers.items() for at in range(0, len(own), BATCH)]
        lines = "".join(json.dumps({"as": sender, "also": also, "operations": list(batch.values())}) + "\n"
                        for (sender, *also), batch in batches)
        done = self.network.cli("--json", "submit", "--jsonl", "-", "--wait", "final", "--any-order", "--connections", "32",
                                stdin=lines, check=False, seconds=None)
        subjects: dict[int, str] = {}
        for answer in map(json.loads, done.stdout.splitlines()):
            results = answer.get("receipt", {}).get("results", [])
            if not answer.get("accepted"):
                raise Failure(f"the market's step was refused: {[one for one in results if one['code'] != 'OK'] or answer}")
            subjects.update(zip(batches[int(answer["line"]) - 1][1], (one.get("subject", "") for one in results), strict=True))
            self._last_answer = answer
        expect(f"every step is sent: {done.stderr}", done.returncode == 0)
        return [subjects[number] for number in range(len(subjects))]

    def _save(self, *, is_whole: bool) -> None:
        self._file.write_text(json.dumps({"is_whole": is_whole, "parties": self.parties, "deals": self.deals, "names": self.names,
                                          "bestseller": dataclasses.asdict(self._bestseller)}))

    def _new_keys(self, *holders: str) -> list[Fields]:
        return [json.loads(line) for line in self.network.cli("--json", "key", "new", *holders, seconds=None).stdout.splitlines()]

    def _register_parties(self) -> None:
        members = [SMALL, *map(party, range(self.parties))]
        keys = self._new_keys(*members)
        self.names["key"] = keys[0]["key_id"]
        self.send(step(IA, "register_organisation", id=member, name={"en": member}, kind="ENTERPRISE", region="530000",
                       keys=[key["registration"]], threshold=1) for member, key in zip(members, keys, strict=True))
        self.send([*(step(EX, "grant_role", organisation=member, role="EXCHANGE_MEMBER") for member in members),
                   *(step(BANK, "issue_money", to=member, money=cny(10**9), reference=member) for member in members)])

    def _found_small_member(self) -> None:
        """Six assets, ten deals, and one record of each kind that a route needs an id of."""
        own = [Dataset(f"{RARE_WORD} survey {number}", SMALL, SMALL, is_series=number == 1) for number in range(5)]
        self._register([*own, self._bestseller])
        self._offer([*own, self._bestseller])
        product = self._product_of(own[0], own[2])
        self._register([product])
        self._offer([product])
        buyers = [party(self.parties - number) for number in range(1, 5)]
        orders = self._trade("small", [
            *zip(buyers, [own[0]] * 4, ("settled", "refunded", "placed", "disputed"), strict=True),
            *((buyers[0], one, "settled") for one in (own[1], own[2], product)),
            (SMALL, self._bestseller, "settled"), (SMALL, self._bestseller, "delivered")])
        meter = self._open_meter(own[4], buyers[0])
        draft, statement = self.send([
            step(SMALL, "submit_draft", reference="draft", signers=[buyers[0]], expires_ms=later(DAY // 2),
                 operations=[{"set_threshold": {"threshold": 1}}]),
            step(IA, "make_statement", form="key-enterprise", subject=f"organisation/{SMALL}", evidence=digest("decision"))])
        self.send([step(SMALL, "record_collection", asset=own[1].code, content=digest("a later edition"), edition={"size": "9"})])
        self.names |= {"asset": own[0].code, "content": digest(own[0].title), "listing": own[0].listing, "series": own[1].code,
                       "product": product.code, "bestseller": self._bestseller.code, "order": orders[0], "meter": meter,
                       "draft": draft, "statement": statement, "transaction": self._last_answer["id"],
                       "height": self._last_answer["height"], "day": time.strftime("%Y-%m-%d", time.gmtime())}

    def _open_meter(self, api: Dataset, buyer: str) -> str:
        play = self.play
        listing = play.do(api.seller, "create_listing", reference="calls", asset=api.code, grant=api.grant, mode="AUTHORISE_MODE",
                          actions=["USE"], licence_term_ms=str(365 * DAY), valid_until_ms=later(300 * DAY), exchange=EX,
                          calls={"routes": [{"name": "rain", "method": "GET"}], "price": cny(1), "per_calls": 5, "window": 10})
        play.do(EX, "change_listing", listing=listing, change="APPROVE")
        order = play.do(buyer, "place_order", client_reference="calls", listing=listing, purpose="research",
                        delivery_deadline_ms=later(DAY), acceptance_deadline_ms=later(2 * DAY))
        play.do(api.seller, "deliver", order=order, delivered=digest(api.title))
        play.do(buyer, "settle_order", order=order)
        return str(play.do(buyer, "open_meter", reference="meter", order=order, calls="1000", deposit=cny(200),
                           key=self._new_keys("X-METER")[0]["registration"]["key"], until_ms=later(30 * DAY)))

    def _play_round(self, lots: range) -> None:
        chance, fifth = random.Random(lots.start), self.parties // 5
        buyers = [party(number) for number in range(2 * fifth, self.parties)]

        def dataset(lot: int, number: int) -> Dataset:
            seller = lot // SELLER_LOTS % fifth
            return Dataset(f"{chance.choice(SUBJECTS)} {lot}-{number}", party(fifth + seller), party(seller),
                           sector=f"S0{1 + lot % 8}", fen=chance.randrange(5_000, 50_000, 100), is_series=number == 0)
        sources = [dataset(lot, number) for lot in lots for number in range(LOT_SOURCES)]
        sold = [dataset(lot, LOT_SOURCES) for lot in lots]
        self._register(sources + sold)
        self._offer(sources)
        products = [self._product_of(*sources[at + 1:at + 3]) for at in range(0, len(sources), LOT_SOURCES)]
        self._register(products)
        self._offer(products)
        buyer = chance.choice(buyers)
        self.send(step(one.owner, "trade_ownership", buyer, asset=one.code, seller=one.owner, buyer=buyer, price=cny(10 * one.fen),
                       client_reference=one.code) for one in sold)

        offered, count = sources + products, len(lots) * (LOT_DEALS - 2)
        wishes: list[tuple[str, Dataset]] = []
        while len(wishes) < count:
            buyer = chance.choice(buyers)
            wishes += [(buyer, one) for one in chance.sample(offered, min(BASKET, len(offered), count - len(wishes)))]
        wishes += [(buyer, self._bestseller) for buyer, _ in chance.sample(wishes, len(lots))]
        fates = chance.choices(list(FATES), list(FATES.values()), k=len(wishes))
        self._trade(f"lot-{lots.start}", [(*wish, fate) for wish, fate in zip(wishes, fates, strict=True)])
        self.send(step(one.owner, "record_collection", asset=one.code, content=digest(one.code), edition={"size": "9"})
                  for one in sources if one.is_series)

    @staticmethod
    def _product_of(*sources: Dataset) -> Dataset:
        inputs = [{"asset": one.code, "grant": one.grant} for one in sorted(sources, key=lambda one: one.code)]
        return dataclasses.replace(sources[0], title=f"index of {sources[0].title}", inputs=inputs)

    def _registration(self, one: Dataset) -> Step:
        fields = self.play.registration(one.holder, one.title, sector=one.sector)
        if one.is_series:
            fields["dataset"] |= {"real_time": True, "accrual_periodicity": "R/P1M"}
        if one.inputs:
            return step(one.seller, "aggregate_assets", inputs=one.inputs, output=fields)
        return step(one.owner, "register_asset", **fields)

    def _register(self, datasets: Sequence[Dataset]) -> None:
        for one, code in zip(datasets, self.send(map(self._registration, datasets)), strict=True):
            one.code = code
        notice_ends = time.time() + NOTICE_SECONDS
        self.send(step(SA, "review_grading", asset=one.code, level="GENERAL", evidence=digest("grading")) for one in datasets)
        wait_for("the public notice ends", lambda: time.time() > notice_ends)
        self.send(step(SA, "certify_asset", asset=one.code) for one in datasets)

    def _offer(self, datasets: Sequence[Dataset]) -> None:
        grants = self.send(step(one.holder, "grant_right", asset=one.code, holder=one.seller, right="OPERATION_MANAGEMENT",
                                actions=["AGGREGATE", "PROCESS", "LIST", "PRICE", "SUBLICENSE"], valid_from_ms=later(-60_000),
                                valid_until_ms=later((700 if one.inputs else 730) * DAY)) for one in datasets)
        for one, grant in zip(datasets, grants, strict=True):
            one.grant = grant
        sources = [one for one in datasets if not one.inputs]
        self.send(step(one.seller, "license_asset", asset=one.code, grant=one.grant) for one in sources)
        for stage, ready in (("AGGREGATED", sources), ("PROCESSED", datasets)):
            self.send(step(one.holder, "declare_stage_not_needed", asset=one.code, stage=stage, reason="ready") for one in ready)
        self.send(step(KA, "record_review", asset=one.code, kind="SECRECY", passed=True, evidence=digest("review"),
                       valid_until_ms=later(700 * DAY)) for one in datasets)
        for one, listing in zip(datasets, self.send(map(self._listing, datasets)), strict=True):
            one.listing = listing
        self.send(step(EX, "change_listing", listing=one.listing, change="APPROVE") for one in datasets)

    def _listing(self, one: Dataset) -> Step:
        shares = (("EXCHANGE_FEE", EX, 200), ("OPERATOR", one.seller, 3_800), ("OWNER", one.owner, 6_000))
        return step(one.seller, "create_listing", **self.play.offer(
            one.owner, one.code, one.seller, one.grant, reference=one.code, price=cny(one.fen),
            split=[{"part": part, "organisation": payee, "basis_points": points} for part, payee, points in shares],
            licence_term_ms=str(360 * DAY), valid_until_ms=later(300 * DAY), **({"plan": {"subscription": True}} if one.is_series else {})))

    def _trade(self, name: str, deals: Sequence[tuple[str, Dataset, str]]) -> list[str]:
        """Takes each (buyer, dataset, fate) as far as its fate says. Returns the orders."""
        deadlines = {"delivery_deadline_ms": later(20 * DAY), "acceptance_deadline_ms": later(28 * DAY)}
        orders = self.send(step(buyer, "place_order", client_reference=f"{name}-{number}", listing=one.listing, price=cny(one.fen),
                                purpose="research", **deadlines) for number, (buyer, one, _) in enumerate(deals))

        def those(*fates: str) -> list[tuple[str, str, Dataset]]:
            return [(order, buyer, one) for order, (buyer, one, fate) in zip(orders, deals, strict=True) if fate in fates]
        paid = those("settled", "refunded")
        self.send([*(step(one.seller, "deliver", order=order, delivered=digest(one.title))
                     for order, _, one in paid + those("delivered", "disputed")),
                   *(step(one.seller, "cancel_order", order=order, reason="not available") for order, _, one in those("cancelled"))])
        self.send([*(step(buyer, "accept_delivery", order=order, received=digest(one.title)) for order, buyer, one in paid),
                   *(step(buyer, "complain", order=order, reason="rows are missing", evidence=digest(order))
                     for order, buyer, _ in those("disputed"))])
        self.send(step(EX, "settle_order", order=order) for order, _, _ in paid)
        self.send(step(one.seller, "refund_order", reference=order, order=order, money=cny(one.fen // 4), reason="goodwill")
                  for order, _, one in those("refunded"))
        return orders

"""The invented sales of ownership: a few ordinary ones, some clerical errors, and just enough for each suspicious pattern."""

from dataclasses import replace
from itertools import pairwise
from random import Random

from .market import Asset, Sale

FEN_PER_YUAN = 100
USUAL_YUAN = {"S01": 18_000, "S06": 26_000, "S02": 12_000}
CORNERED_SECTOR = "S02"
BURST = 5
OTHER_ASSETS = 2  # ordinary ones outside the cornered sector

PATTERNS = {
    "return": "an asset returns to a former owner 资产回流",
    "to-and-fro": "two companies trade one asset back and forth 对倒交易",
    "circle": "three companies sell an asset in a circle 循环交易",
    "price-jump": "a price jumps 120-fold 价格异常",
    "concentration": "one buyer dominates forestry 交易过度集中",
    "dormant": "a dormant company suddenly trades heavily 沉寂后频繁交易",
}


def resales(random: Random, asset: Asset, owners: list[str], pattern: str = "") -> list[Sale]:
    """Passes an asset from each owner to the next, at prices that are usual for its sector."""
    yuan = USUAL_YUAN[asset.sector] * random.randint(70, 130) // 100
    sales = []
    for seller, buyer in pairwise(owners):
        sales.append(Sale(asset, seller, buyer, round(yuan, -1) * FEN_PER_YUAN, pattern))
        yuan = yuan * random.randint(95, 115) // 100
    return sales


def interleave(random: Random, histories: list[list[Sale]]) -> list[Sale]:
    """Mixes the histories and keeps the order within each."""
    turns = [turn for history in histories for turn in [iter(history)] * len(history)]
    random.shuffle(turns)
    return [next(turn) for turn in turns]


def make_sales(random: Random, producers: dict[Asset, str], buyers: list[str], suspects: list[str]) -> list[Sale]:
    """Sales that all settle when they are sent in this order."""
    unsold = random.sample(list(producers), len(producers))

    def plant(pattern: str, *owners: str, sector: str = "S01") -> list[Sale]:
        asset = next(asset for asset in unsold if asset.sector == sector)
        unsold.remove(asset)
        return resales(random, asset, [producers[asset], *owners], pattern)

    a, b, c, d, e, f, g, overpayer, hoarder, sleeper = suspects
    usual, inflated = plant("price-jump", buyers[0], overpayer, sector="S06")
    histories = [
        plant("return", a, b, a),
        plant("to-and-fro", c, d, c, d),
        plant("circle", e, f, g, e, sector="S06"),
        [usual, replace(inflated, price=120 * usual.price)],
    ]
    cornered = sum(asset.sector == CORNERED_SECTOR for asset in unsold) * 7 // 8
    histories += [plant("concentration", hoarder, sector=CORNERED_SECTOR) for _ in range(cornered)]
    first, *burst = [sale for _ in range(1 + BURST) for sale in plant("dormant", sleeper)]
    others = [asset for asset in unsold if asset.sector != CORNERED_SECTOR][:OTHER_ASSETS]
    for asset in [asset for asset in unsold if asset.sector == CORNERED_SECTOR] + others:
        # Ordinary assets move one way along the sorted buyers, so no return or circle arises by chance.
        owners = sorted(random.sample(buyers, random.randint(1, 2)))
        histories.append(resales(random, asset, [producers[asset], *owners]))
    return [first, *interleave(random, histories), *burst]


def with_errors(random: Random, sales: list[Sale], count: int) -> list[Sale]:
    """Adds `count` sales that the ledger must refuse: some are entered twice, and some lack their buyer."""
    ordinary = [at for at, sale in enumerate(sales) if not sale.pattern]
    entered = list(sales)
    for number, at in enumerate(sorted(random.sample(ordinary, count), reverse=True)):
        entered.insert(at, sales[at] if number % 3 else replace(sales[at], buyer=""))
    return entered

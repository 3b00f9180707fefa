"""Invents the files that companies license in the demo, and who buys which. Every row of every file says that it is invented."""

import math
from dataclasses import dataclass
from datetime import date, timedelta
from itertools import product
from random import Random
from typing import NamedTuple

from .market import Name
from .yunnan_names import BRANDS, PLACES, invented, slug

YEAR = 2025
SEED = 530100


class Topic(NamedTuple):
    sector: str  # one that no tender of the demo covers, because an exclusive franchise would shut the sellers out
    title: Name
    description: Name
    columns: str
    usual: dict[str, float]  # the usual value of each thing that is measured
    yuan: int


class Company(NamedTuple):
    alias: str
    name: Name


@dataclass(frozen=True)
class Dataset:
    seller: Company
    file: str
    sector: str
    title: Name
    description: Name
    price: int  # in fen
    content: bytes


TOPICS = (
    Topic("Agriculture", Name("鲜切花批发价格", "cut flower prices"),
          Name("批发市场玫瑰、康乃馨和百合的每日每枝成交均价。", "Daily wholesale prices per stem of roses, carnations and lilies."),
          "flower,yuan_per_stem", {"rose": 1.6, "carnation": 0.7, "lily": 5.2}, 2_400),
    Topic("Agriculture", Name("大棚土壤墒情", "greenhouse soil moisture"),
          Name("蔬菜和蓝莓大棚二十厘米深处的每日土壤含水率。", "Daily soil moisture 20 cm deep in vegetable and berry greenhouses."),
          "crop,moisture_percent", {"tomato": 27, "lettuce": 31, "blueberry": 23}, 1_200),
    Topic("Services", Name("商圈客流", "shopping street footfall"),
          Name("各商圈入口的每日人次，不含个人信息。", "Daily counts at the entrances of shopping districts, with no personal data."),
          "district,thousand_visits", {"old town": 24, "station": 17, "night market": 9}, 3_600),
    Topic("Services", Name("餐饮人均消费", "restaurant spending"),
          Name("米线店、火锅店和咖啡馆的每日人均消费。", "Daily spending per guest in noodle shops, hotpot restaurants and cafés."),
          "kind,yuan_per_guest", {"rice noodles": 16, "hotpot": 88, "cafe": 32}, 1_800),
    Topic("Services", Name("快递柜使用率", "parcel locker usage"),
          Name("住宅区、写字楼和校园快递柜的每日占用率。", "Daily occupancy of parcel lockers at homes, offices and campuses."),
          "site,occupied_percent", {"homes": 62, "offices": 48, "campus": 66}, 900),
    Topic("Industry", Name("屋顶光伏发电量", "rooftop solar output"),
          Name("厂房、仓库和学校屋顶每千瓦装机的每日发电量。", "Daily yield per kilowatt on factory, warehouse and school roofs."),
          "roof,kwh_per_kw", {"factory": 3.7, "warehouse": 3.9, "school": 3.4}, 1_500),
    Topic("Industry", Name("工业园区用电量", "industrial park power use"),
          Name("园区食品、建材和金属加工行业的每日用电量。", "Daily power use of the food, building material and metal trades."),
          "trade,mwh", {"food": 140, "building materials": 420, "metals": 960}, 4_200),
    Topic("Industry", Name("建材出厂价格", "building material prices"),
          Name("水泥、螺纹钢和砂石的每日每吨出厂价。", "Daily factory prices per tonne of cement, steel bars and gravel."),
          "material,yuan_per_tonne", {"cement": 340, "steel bars": 3500, "gravel": 72}, 2_800),
)  # fmt: skip

SELLERS = {
    place: Company(slug(f"{place.en} data"), invented(f"{place.zh}数据服务有限公司", f"{place.en} Data Services Ltd"))
    for place in PLACES[:6]
}
BUYERS = [
    Company(slug(f"{brand.en} {line.en}"), invented(f"云南{brand.zh}{line.zh}有限公司", f"{brand.en} {line.en} Ltd"))
    for brand, line in product(BRANDS[:4], (Name("连锁超市", "Supermarkets"), Name("财产保险", "Insurance")))
]


def daily_table(random: Random, place: str, columns: str, usual: dict[str, float]) -> bytes:
    """A year of values that follow the seasons, with some noise."""
    lines = [f"date,place,{columns},source"]
    phase = random.uniform(0, math.tau)
    for day in range(365):
        season = 1 + 0.2 * math.sin(phase + day * math.tau / 365)
        today = date(YEAR, 1, 1) + timedelta(days=day)
        lines += [f"{today},{place},{thing},{value * season * random.uniform(0.93, 1.07):.2f},invented" for thing, value in usual.items()]
    return "\n".join([*lines, ""]).encode()


def labelled(description: Name) -> Name:
    return Name(f"{description.zh}数据为演示而虚构。", f"{description.en} Invented for the demo.")


def make_datasets(random: Random) -> list[Dataset]:
    datasets = []
    for (place, seller), topic in product(SELLERS.items(), TOPICS):
        title = Name(f"{YEAR}年{place.zh}{topic.title.zh}", f"{place.en}: {topic.title.en}, {YEAR}")
        price = round(topic.yuan * random.uniform(0.8, 1.2) / 50) * 50_00
        content = daily_table(random, place.en, topic.columns, topic.usual)
        datasets.append(Dataset(seller, f"{slug(title.en)}.csv", topic.sector, title, labelled(topic.description), price, content))
    return datasets


def make_large_dataset(random: Random) -> Dataset:
    """A file of 24 MB, whose download lasts long enough to be stopped."""
    place, seller = next(iter(SELLERS.items()))
    hour = "".join(f"HOUR:{second // 60:02}:{second % 60:02},{random.gauss(50, 0.02):.3f},invented\n" for second in range(3600))
    hours = (hour.replace("HOUR", f"{YEAR}-06-{day:02}T{at:02}") for day in range(1, 9) for at in range(24))
    title = Name(f"{place.zh}电网频率逐秒记录", f"{place.en}: grid frequency by the second")
    description = labelled(Name("某变电站连续八天的逐秒电网频率。", "Eight days of grid frequency at one substation, every second."))
    content = "".join(["time,hertz,source\n", *hours]).encode()
    return Dataset(seller, f"{slug(title.en)}.csv", "Industry", title, description, 3_000_00, content)


def rain_edition(day: int, broken_gauge: bool = False) -> tuple[str, bytes]:
    """The name and the content of the series' file for a day of July. A broken gauge reads -99."""
    random, today = Random(SEED + day), date(YEAR, 7, day)
    readings = {altitude: f"{random.uniform(2, 18):.1f}" for altitude in (1200, 1600, 2000)} | ({1600: "-99"} if broken_gauge else {})
    lines = [f"{today},{altitude},{rain},invented\n" for altitude, rain in readings.items()]
    return f"rain-{today}.csv", "".join(["date,altitude_m,rain_mm,source\n", *lines]).encode()


def make_series() -> Dataset:
    """The daily series, with its first edition."""
    place, seller = list(SELLERS.items())[1]
    title = Name(f"{place.zh}茶园每日降雨量", f"{place.en}: daily rainfall in tea gardens")
    description = labelled(Name("三个海拔高度的茶园雨量计读数，每天一期。", "Readings of rain gauges at three altitudes, one file a day."))
    file, content = rain_edition(1)
    return Dataset(seller, file, "Agriculture", title, description, 900_00, content)


def choose_purchases(random: Random, datasets: list[Dataset], per_buyer: int) -> list[tuple[Company, Dataset]]:
    purchases = [(buyer, dataset) for buyer in BUYERS for dataset in random.sample(datasets, per_buyer)]
    random.shuffle(purchases)
    return purchases


def product_file() -> bytes:
    """What the platform company makes from two public datasets."""
    return daily_table(Random(SEED), "Yunnan", "area,index", {"north": 96, "west": 112, "south": 104})

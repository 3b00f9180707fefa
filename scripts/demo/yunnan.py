"""Invents the Yunnan catalogue, tenders and sales of ownership that `./demo` plays by default. The same seed gives the same market."""

import json
from itertools import product
from random import Random

from . import cast, yunnan_sales
from .market import Asset, Catalogue, Market, Name, Plot, Tender
from .yunnan_names import BRANDS, BUSINESSES, COMPANY_DATA, PLACES, PUBLIC_DATA, SUSPECTS, THEMES, invented, slug

SEED = 530000
YEAR = 2025
PRODUCING_PLACES = PLACES[:7]
ERRORS = 3
SECTORS = {"tourism": "S01", "transport": "S06", "forestry": "S02"}
PLATFORMS = {"tourism": cast.PLATFORM, "transport": "X-TRANSPORT-PLATFORM", "forestry": "X-FORESTRY-PLATFORM"}

PLOT = Plot(
    sector=SECTORS["tourism"],
    sources=("dali-live-visitor-counts-at-scenic-sites", "lijiang-star-rated-hotel-occupancy"),
    identifier="northwest-yunnan-visitor-flows",
    title=Name("滇西北旅游客流综合数据", "Northwest Yunnan visitor flows"),
    purpose="visitor-forecasting",
    application=Name("节假日客流预测服务", "Holiday visitor forecasts"),
)


def company_id(name: str) -> str:
    return "X-" + slug(name).upper()


def make_catalogue(random: Random) -> Catalogue:
    """The public datasets of all prefectures, in DCAT-US with names in both languages."""
    entries = []
    for place, (theme, name) in product(PLACES, THEMES.items()):
        publisher = invented(f"{place.zh}{name.zh}数据中心", f"{place.en} {name.en} Data Centre")
        for topic, periodicity in PUBLIC_DATA[theme]:
            title = f"{place.en}: {topic.en}"
            entries.append(
                {
                    "identifier": slug(title),
                    "title": {"zh": place.zh + topic.zh, "en": title},
                    "description": "This dataset was invented for the Sanquan demo.",
                    "publisher": {"name": {"zh": publisher.zh, "en": publisher.en}},
                    "theme": [theme],
                    "keyword": [theme, "invented"],
                    "spatial": f"{place.en}, Yunnan",
                    "accessLevel": "public",
                    "license": "https://creativecommons.org/licenses/by/4.0/",
                    "accrualPeriodicity": periodicity,
                    "modified": f"{YEAR}-{random.randint(1, 12):02}-{random.randint(1, 28):02}",
                    "distribution": [{"mediaType": "text/csv"}],
                }
            )
    content = json.dumps({"dataset": entries}, indent=1).encode()
    return Catalogue("invented-yunnan.data.json", content, "dcat-us", "yunnan.json")


def make_producers() -> tuple[dict[str, Name], dict[Asset, str]]:
    """One company for each producing place and sector, and the first owner of each dataset that is for sale."""
    companies = {}
    owners = {}
    for place, (theme, sector) in product(PRODUCING_PLACES, SECTORS.items()):
        name = THEMES[theme]
        company = company_id(f"{place.en} {theme}")
        companies[company] = invented(f"{place.zh}{name.zh}信息服务有限公司", f"{place.en} {name.en} Information Ltd")
        for topic in COMPANY_DATA[theme]:
            title = Name(f"{YEAR}年{place.zh}{topic.zh}", f"{place.en}: {topic.en}, {YEAR}")
            owners[Asset(slug(title.en), title, sector, "invented-yunnan-market", "text/csv")] = company
    return companies, owners


def make_tender(theme: str) -> Tender:
    title = Name(f"云南省{THEMES[theme].zh}公共数据特许经营项目", f"Franchise to operate Yunnan's public {theme} data")
    return Tender(SECTORS[theme], title, "invented", PLATFORMS[theme])


def make_market(seed: int = SEED) -> Market:
    random = Random(seed)
    producers, owners = make_producers()
    platforms = {
        company: invented(f"云南{THEMES[theme].zh}数据平台有限公司", f"Yunnan {THEMES[theme].en} Data Platform Ltd")
        for theme, company in PLATFORMS.items()
    }
    buyers = {
        company_id(f"{brand.en} {line.en}"): invented(f"云南{brand.zh}{line.zh}有限公司", f"{brand.en} {line.en} Ltd")
        for brand, line in product(BRANDS, BUSINESSES)
    }
    suspects = {
        company_id(f"trader {name.en}"): invented(f"{name.zh}商贸公司", f"Trading Company {name.en}")
        for name in SUSPECTS
    }
    valid = yunnan_sales.make_sales(random, owners, list(buyers), list(suspects))
    return Market(
        kind="invented",
        label=Name("云南模拟市场：机构、数据和价格均为虚构。", "An invented Yunnan market: no company, dataset or price is real."),
        credits=[],
        catalogues=[make_catalogue(random)],
        tenders=[make_tender(theme) for theme in SECTORS],
        plot=PLOT,
        companies=platforms | producers | buyers | suspects,
        currency="CNY",
        sales=yunnan_sales.with_errors(random, valid, ERRORS),
        expected={
            "datasets_imported": len(PLACES) * sum(map(len, PUBLIC_DATA.values())),
            "replay_settled": len(valid),
            "replay_refused": ERRORS,
            "replay_value": str(sum(sale.price for sale in valid)),
            "replay_signed_by_both": (len(valid) + ERRORS - yunnan_sales.BURST) // 2,
        },
    )

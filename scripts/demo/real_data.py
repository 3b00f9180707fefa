"""Reads the real catalogues, sales and tender for `./demo --data DIR`. README.md says where they are published."""

import csv
import hashlib
import json
from pathlib import Path

from . import cast
from .market import Asset, Catalogue, Market, Name, Plot, Sale, Tender

ENERGY = "catalogues/us-energy.data.json"
FIRSTDATA = "catalogues/cn-firstdata-all-sources.json"
SALES = "trades/punks-sales-2017-2019.csv"
TENDER = "tenders/uk-contracts-finder.json"
CREDITS = {
    ENERGY: "US Department of Energy, via laurelkorwin/gov-datajson-diff (US Government work)",
    FIRSTDATA: "MLT-OSS/FirstData (MIT licence)",
    SALES: "cryptopunksnotdead/punks.market (CC0 1.0); the test currency XTS stands for ether",
    TENDER: "Met Office on UK Contracts Finder, via open-contracting/sample-data "
    "(Crown copyright, Open Government Licence v3.0)",
}
COLUMNS = ("id", "from", "to", "price_wei")
ZERO_ADDRESS = "0x" + "0" * 40
CULTURE = "S08"

PLOT = Plot(
    sector=cast.SECTOR,
    sources=("china-ncc", "china-mee"),
    identifier="yn-climate-risk-2026",
    title=Name("气候与环境风险综合数据", "Combined climate and environmental risk data"),
    purpose="climate-risk-service",
    application=Name("县域气候风险服务", "County climate risk service"),
)


def pseudonym(address: str, salt: bytes) -> str:
    """An id that cannot be traced to the address without the salt. The zero address means an unrecorded buyer."""
    if address == ZERO_ADDRESS:
        return ""
    return "X-P" + hashlib.sha256(salt + address.encode()).hexdigest()[:20].upper()


def read_sales(path: Path, salt: bytes) -> list[Sale]:
    sales = []
    with path.open(newline="", encoding="utf-8") as file:
        rows = csv.DictReader(file)
        for row in rows:
            number, seller, buyer, price = (row.get(column) or "" for column in COLUMNS)
            if not (number and seller and buyer and price.isdecimal()):
                raise ValueError(f"{path}, line {rows.line_num}: a sale needs id, from, to and a whole price_wei")
            title = Name(f"收藏品 {number} 号", f"Collectible {number}")
            asset = Asset(f"punk-{number}", title, CULTURE, "punks-sales", "image/png")
            sales.append(Sale(asset, pseudonym(seller, salt), pseudonym(buyer, salt), int(price)))
    return sales


def read_tender(path: Path) -> Tender:
    try:
        release = json.loads(path.read_bytes())
        title = Name("气候数据服务合作（公开招标）", release["tender"]["title"].strip())
        return Tender(PLOT.sector, title, release["ocid"], cast.PLATFORM)
    except (ValueError, LookupError, TypeError, AttributeError) as problem:
        raise ValueError(f"{path} is not an OCDS release with an ocid and a tender title") from problem


def read_market(directory: Path, salt: bytes) -> Market:
    """Raises ValueError if a file is missing, or if the sales or the tender are malformed."""
    missing = [name for name in CREDITS if not (directory / name).is_file()]
    if missing:
        raise ValueError(f"{directory} does not contain {', '.join(missing)}")
    return Market(
        kind="real",
        label=Name("目录与所有权成交记录为真实数据，其余均为虚构。", "Real catalogues and sales of ownership; all else is invented."),
        credits=[f"{name}: {credit}" for name, credit in CREDITS.items()],
        catalogues=[
            Catalogue(Path(name).name, (directory / name).read_bytes(), layout, mapping)
            for name, layout, mapping in (
                (ENERGY, "dcat-us", "us-energy.json"),
                (FIRSTDATA, "firstdata", "firstdata.json"),
            )
        ],
        tenders=[read_tender(directory / TENDER)],
        plot=PLOT,
        companies={},
        currency="XTS",
        sales=read_sales(directory / SALES, salt),
        expected={
            "datasets_imported": 1250,
            "replay_settled": 2189,
            "replay_refused": 1064,
            "replay_value": "823815404262026330926",
            "replay_signed_by_both": 400,
            "alerts_return": 2,
            "alerts_mutual": 15,
            "alerts_price_jump": 7,
        },
    )

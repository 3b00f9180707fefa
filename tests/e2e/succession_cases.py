"""A series changes hands while somebody subscribes to it."""

from network import expect
from subscription_cases import top_level, write_day
from trade_fixture import BUYER, SELLER, Trade

HEIR = "hill-weather"


def sold_series(bin_dir: str) -> None:
    """A subscriber gets each edition from the owner that published it, without being told of the sale."""
    with Trade(bin_dir) as trade:
        trade.join(HEIR, deposit="100.00:CNY")
        sale = trade.sell(write_day(trade, "2026-12-27.csv"), "--title", "Daily rainfall", "--updates", "daily")
        asset, deed = sale["asset"], trade.network.directory / "sale.tx"
        trade.serve()
        trade.run(BUYER, "buy", sale["listing"], "-o", "rain/")
        trade.run(SELLER, "publish", asset, write_day(trade, "2026-12-28.csv"))
        expect("the heir is told of its duty", "subscribers" in trade.run(HEIR, "asset", "sale", asset).stdout)
        trade.run(SELLER, "trade", "ownership", "--asset", asset, "--seller", SELLER, "--buyer", trade.id_of(HEIR),
                  "--price", "100.00:CNY", "--reference", "sale", "--also", trade.id_of(HEIR), "--out", deed)
        trade.run(HEIR, "cosign", deed, stdin="y\n")
        trade.run(HEIR, "submit", deed)
        (trade.home(HEIR) / "2026-12-29.csv").write_text("2026-12-29,7 mm\n")
        trade.run(HEIR, "publish", asset, "2026-12-29.csv")
        trade.serve(alias=HEIR)
        trade.run(BUYER, "fetch", asset, "-o", "rain/")
        expect("the folder has the editions of both", len(top_level(trade.home(BUYER) / "rain")) == 3)


CASES = [sold_series]

"""Every way to buy passes the one escrow, with the real `sell`, `serve`, `buy` and `call` on one network."""

from call_fixture import WeatherService, sell_api
from network import expect, wait_for
from trade_fixture import BUYER, SELLER, Trade

RAIN = "Monday,12 mm\n"


def sealed_unasked(trade, listing):
    done = trade.run(BUYER, "buy", listing, "-o", "sealed.csv")
    expect(f"the buyer learns why the order is sealed: {done.stderr}",
           "requires sealed delivery" in done.stderr and "Confirmed the sealed copy" in done.stderr)


def first_fee(trade, sale):
    listing = trade.offer(sale, "--constraint", "payAmount:eq:5.00:CNY", free=True)
    buy = ("buy", listing, "-o", "fee.csv", "--reference", "fee")
    before = trade.balance(SELLER)
    trade.run(BUYER, *buy, "--inspect")
    expect("the fee waits while the buyer inspects", trade.balance(SELLER) == before)
    trade.run(BUYER, *buy)
    expect("the first download is paid", trade.balance(SELLER) == before + 500)


def whole_asset(trade, asset):
    expect("the preview warns", "carries no data" in trade.run(BUYER, "asset", "sale", asset).stdout)
    signed = trade.network.directory / "sale.tx"
    trade.run(SELLER, "trade", "order-ownership", "--asset", asset, "--seller", SELLER, "--buyer", trade.id_of(BUYER),
              "--price", "9,000.00:CNY",
              "--exchange", "data-exchange", "--reference", "whole", "--also", trade.id_of(BUYER), "--out", signed)
    trade.run(BUYER, "cosign", signed)
    before = trade.balance(SELLER)
    order = trade.subject(BUYER, "submit", signed)
    buy = ("buy", order, "-o", "whole.csv")
    trade.run(BUYER, *buy, "--inspect")
    told = trade.run(BUYER, *buy, "--complain", "Tuesday is missing").stdout
    expect(f"the buyer sees its remedies: {told}", f"withdraw-complaint --order {order}" in told)
    expect("the seller sees its own", f"refer-complaint --order {order}" in trade.run(SELLER, "trade", "show", order).stdout)
    trade.run(SELLER, "trade", "refer-complaint", "--order", order, "--reason", "it did not rain")
    trade.run(BUYER, "fetch", order, "-o", "meanwhile.csv")
    expect("the price waits", trade.balance(SELLER) == before)
    trade.run(BUYER, "trade", "withdraw-complaint", "--order", order)
    expect("the voucher shows a sale", "bought the ownership" in trade.run(BUYER, *buy).stdout)
    expect("the seller is paid", trade.balance(SELLER) == before + 900_000)
    fetched = trade.answer(BUYER, "fetch", asset, "-o", "owned.csv")
    expect(f"the new owner needs no licence: {fetched}", not fetched["grant"] and (trade.home(BUYER) / "owned.csv").read_text() == RAIN)


def start_package(trade, listing):
    """Makes one of its four calls, and returns the order."""
    order = trade.answer(BUYER, "call", listing, "rain", "--limit", "40.00:CNY")["order"]
    told = trade.run(BUYER, "meters", "close", listing).stderr
    expect(f"one call has drawn a quarter: {told}", "CNY 30.00 is still in escrow" in told)
    return order


def failing_package(trade, listing):
    before = trade.balance(BUYER)
    order = start_package(trade, listing)
    expect("a failed call offers the complaint",
           f"call {order} --complain" in trade.refused("CALL_FAILED", BUYER, "call", listing, "trouble?status=500"))
    trade.run(BUYER, "call", listing, "--complain", "it fails")
    trade.refused("CALLS_DISPUTED", BUYER, "call", listing, "rain")
    expect("the deposit is listed", order in trade.run(BUYER, "meters").stdout and order in trade.run(SELLER, "trade", "deposits").stdout)
    signed = trade.network.directory / "refund.tx"
    trade.run("data-exchange", "trade", "resolve-complaint", "--order", order, "--refund", "--reason", "it fails",
              "--also", trade.id_of(SELLER), "--out", signed)
    trade.run(SELLER, "cosign", signed)
    trade.run(SELLER, "submit", signed)
    expect("only the answered call is paid", trade.balance(BUYER) == before - 1_000)


def collect_rest(trade, service, order):
    """A service looks for deposits when it starts, and then only once a minute."""
    def deposit():
        return trade.answer(SELLER, "trade", "show", order)["deposit"]
    wait_for("the term ends", lambda: deposit().get("ripe", True))
    service.stop()
    service.start()
    wait_for("the service collects the rest", lambda: service.log("deposit-settled"))
    expect(f"all is paid out: {deposit()}", deposit()["drawn"]["amount"] == "4000")


def one_escrow(bin_dir):
    """Required sealing, the first fee, a sale with delivery, and packages that end by a complaint and by their term."""
    with Trade(bin_dir) as trade, WeatherService() as weather:
        package = ("--price", "40.00:CNY", "--uses", "4")
        (trade.home(SELLER) / "rain.csv").write_text(RAIN)
        service = trade.serve()
        sale = trade.sell("rain.csv", "--sealed-only")
        sealed_unasked(trade, sale["listing"])
        first_fee(trade, sale)
        whole_asset(trade, sale["asset"])
        brief = start_package(trade, sell_api(trade, weather, *package, "--term", "15s", name="brief")["listing"])
        failing_package(trade, sell_api(trade, weather, *package)["listing"])
        collect_rest(trade, service, brief)

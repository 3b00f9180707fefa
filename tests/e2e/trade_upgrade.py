"""A market adopts rules version 4 in the middle of its business. released_trade.py plays this with the release's programs too."""

import pathlib

from buy_cases import RAIN, has_rain
from call_fixture import WeatherService, sell_api
from epoch_cases import decide, operate
from network import expect
from sealed_cases import SMALL, buying, download_a_part, sell_sealed
from trade_fixture import BUYER, PRICE, SELLER, Trade
from upgrade_cases import proposal_of, stop_and_verify, wait_for_rules

PACKAGE = 400  # fen, for four calls
LIMIT = ("--limit", "10.00:CNY")


def call(trade, listing, times, *flags):
    for _ in range(times):
        trade.run(BUYER, "call", listing, "rain", *LIMIT, *flags)


def expect_books(trade, paid, escrow):
    """The seller's balance, the market's turnover and the money in escrow agree. A statement closes only if it adds up."""
    def first_row(report, name):
        tables = trade.answer("informatisation-authority", "get", f"/v1/reports/{report}")["tables"]
        return next(row for table in tables if table["name"] == name for row in table["rows"] if row.get("currency") == "CNY")

    money, market = first_row("money", "money"), first_row("market-day", "totals")
    expect(f"the seller has {paid} fen, which is the turnover: {market}", trade.balance(SELLER) == int(market["value"]) == paid)
    expect(f"{escrow} fen are in escrow: {money}", int(money["escrow"]) == int(money["outstanding"]) - int(money["held"]) == escrow)
    for party in (BUYER, SELLER):
        trade.run(party, "statement", "--currency", "CNY")


def upgrade_while_trading(bin_dir, traders):
    """`traders` is the folder of the program with which seller and buyer trade. Its `serve` runs throughout."""
    with Trade(bin_dir, rules=3) as trade, WeatherService() as weather:
        trade.program = pathlib.Path(traders).resolve() / "sanquan"
        files = sell_sealed(trade, {"rain": RAIN, "wind": SMALL})
        calls = sell_api(trade, weather, "--call-price", "0.01:CNY")["listing"]
        package = sell_api(trade, weather, "--price", "4.00:CNY", "--uses", "4", name="package")["listing"]
        trade.serve("--claim-every", "1h")
        for name in ("funded", "delivered"):
            order = trade.subject(BUYER, "trade", "order", "--listing", files["rain"], "--price", "500.00:CNY", "--reference", name,
                                  "--deliver-by", "+1h", "--accept-by", "+2h", "--purpose", "research")
        trade.run(BUYER, "fetch", order, "-o", "delivered")
        download_a_part(trade, files["wind"], "sealed")
        call(trade, calls, 3)
        call(trade, package, 2)
        expect("only the package is paid, and in full", trade.balance(SELLER) == PACKAGE)

        decide(trade.network, operate(trade.network, *proposal_of(4)))
        wait_for_rules(trade.network.nodes, 4)

        for name in ("funded", "delivered", "new"):
            trade.run(BUYER, "buy", files["rain"], "-o", name, "--reference", name)
            has_rain(trade, name)
        trade.run(BUYER, *buying(files["wind"], "sealed"))
        call(trade, calls, 2)
        call(trade, package, 2)
        trade.refused("USE_COUNT_EXCEEDED", BUYER, "call", package, "rain")
        trade.run(BUYER, "meters", "close")
        paid = 4 * PRICE + PACKAGE + 5
        expect_books(trade, paid, escrow=0)

        call(trade, calls, 1)
        call(trade, package, 1, "--reference", "deposit")
        trade.run(BUYER, "meters", "close")
        expect_books(trade, paid + 1 + PACKAGE // 4, escrow=PACKAGE * 3 // 4)
        for row in trade.answer(BUYER, "get", "/v1/journal?kind=trade")["tables"][0]["rows"]:
            trade.run(BUYER, "prove", "trade", row["id"], "-o", f"{row['id']}.voucher")
        stop_and_verify(trade.network.nodes)


def open_trades_upgrade(bin_dir):
    """Version 4 finishes the orders, the meter and the package that version 3 began. A new package is a deposit."""
    upgrade_while_trading(bin_dir, traders=bin_dir)

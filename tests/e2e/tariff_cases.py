"""An exchange's tariff, and what offices see before they approve."""

from network import expect
from ports import free_ports
from trade_fixture import BUYER, PRICE, SELLER, TERMS, Json, Trade

EXCHANGE = "data-exchange"
SECRECY = "secrecy-authority"


def publishes(trade: Trade) -> None:
    expect("there is none at first", trade.answer(SELLER, "market", "tariff")["tariffs"] == {})
    for typed in ("51%", "2.5", "three"):
        trade.refused("BAD_REQUEST", EXCHANGE, "market", "tariff", "--files", typed)
    expect("only an exchange has one", "STATEMENT_SIGNER" in trade.run(SELLER, "--json", "market", "tariff", "--files", "1", code=3).stdout)
    trade.run(EXCHANGE, "market", "tariff", "--files", "1%", "--calls", "500")
    trade.run(EXCHANGE, "market", "tariff", "--files", "3%")
    expect("an untyped fee stays", "3% for files and 5% for calls" in trade.run(SELLER, "market", "tariff").stdout)


def checks(trade: Trade) -> Json:
    found: Json = trade.answer(EXCHANGE, "approve")["cases"][0]["checks"]
    return found


def calls_pay_their_own(trade: Trade, address: str) -> None:
    selling = ("sell", "--api", "weather", "--url", f"http://{address}", "--route", "GET /rain", "--no-probe", "--sector", "Tourism",
               "--term", "90d", "--call-price", "0.20:CNY")
    asset = trade.answer(SELLER, *selling)["asset"]
    for office in (SECRECY, "sector-authority"):
        trade.run(office, "approve", asset, "--wait")
    trade.run(SELLER, *selling)
    found = checks(trade)
    expect(f"calls pay 5%, and are offered: {found}", (found["fee"], found["tariff"], found["reach"]) == (500, 500, "OK"))


def tariff(bin_dir: str) -> None:
    """A sale pays the tariff. The exchange sees a lower fee and data out of reach, and may approve all the same."""
    with Trade(bin_dir) as trade:
        publishes(trade)
        (trade.home(SELLER) / "rain.csv").write_text("Monday,12 mm\n")
        asset = trade.answer(SELLER, "sell", "rain.csv", *TERMS)["asset"]
        expect("the review waits from the registration on", asset in trade.run(SECRECY, "waiting").stdout)
        for office in (SECRECY, "sector-authority"):
            trade.run(office, "approve", asset, "--wait")
        listing = trade.answer(SELLER, "sell", "rain.csv")["listing"]
        expect("nothing delivers yet", checks(trade) == {
            "fee": 300, "tariff": 300, "below_tariff": False, "reach": "NO_SERVICE", "address": "", "loopback": False})
        service = trade.serve()
        request = trade.subject(EXCHANGE, "attest", "file-request", "--of", asset, "--to", trade.id_of(SELLER),
                                "--set", f"listing=listing/{listing}")
        trade.run(SELLER, "statements", "answer", request)
        trade.run(EXCHANGE, "fetch", asset, "--out", "seen.csv")
        shown = trade.run(EXCHANGE, "approve", listing).stdout
        expect(f"it is reached, but only from here: {shown}", "ready at" in shown and "LOOPBACK" in shown)
        before = trade.balance(EXCHANGE)
        trade.run(BUYER, "buy", listing, "--out", "rain.csv")
        expect("the exchange earns 3%", trade.balance(EXCHANGE) - before == PRICE * 3 // 100)
        calls_pay_their_own(trade, f"127.0.0.1:{free_ports(1)[0]}")
        service.stop()
        cheaper = trade.answer(SELLER, "sell", "rain.csv", "--fee", "1%")["listing"]
        shown = trade.run(EXCHANGE, "approve", cheaper).stdout
        expect(f"both are flagged: {shown}", "1%, BELOW THE TARIFF of 3%" in shown and "CANNOT BE REACHED" in shown)


CASES = [tariff]

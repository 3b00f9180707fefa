"""An API over raw public data is reviewed, sold and changed, with each party holding only its own key."""

import datetime
import functools
import http.server
import threading

from network import expect, wait_for
from trade_fixture import BUYER, SELLER, Json, Trade

OFFICE = "secrecy-authority"
SELL = ("sell", "--api", "hotels")
CHECK = ("--route", "check=GET /hotels/{name}.json")


def open_sale(trade: Trade, url: str) -> Json:
    paper = trade.network.directory / "paper.txt"
    paper.write_text("invented")
    year = datetime.datetime.now(datetime.timezone(datetime.timedelta(hours=8))).year - 1
    trade.run(SELLER, "attest", "public-disclosure", "--of", f"organisation/{trade.id_of(SELLER)}", "--set", f"year={year}",
              "--set", "revenue=1.00:CNY", "--set", "cost=1.00:CNY", "--file", paper)
    trade.run("informatisation-authority", "attest", "fee-ceiling", "--of", "sector/S01", "--set", "amount=0.50:CNY", "--file", paper)
    asset = trade.answer(SELLER, *SELL, *CHECK, "--url", url, "--source", "public", "--sector", "Tourism", "--term", "30d",
                         "--call-price", "0.10:CNY", "--example", "check/known", "--success", "code=200")["asset"]
    shown = trade.run(OFFICE, "approve").stdout
    expect(f"the office sees the route, and the ledger no data: {shown}",
           "GET check, new or changed" in shown and '"hotel": "***"' in shown and "Lakeview" not in shown)
    for office in (OFFICE, "sector-authority"):
        trade.run(office, "approve", asset, "--wait")
    sale = trade.answer(SELLER, *SELL)
    trade.run("data-exchange", "approve", sale["listing"])
    return sale


def only_success_is_paid(trade: Trade, sale: Json) -> None:
    call = ("call", sale["listing"], "--limit", "1.00:CNY", "--yes")
    good, bad = (trade.answer(BUYER, *call, target) for target in ("check/known", "check/unknown"))
    expect(f"success is charged: {good}", good["charged"] and "Lakeview" in good["body"])
    expect(f"a failure is free: {bad}", (bad["status"], bad["charged"], bad["body"]) == (422, False, '{"code": 500}'))
    trade.refused("CALL_FAILED", BUYER, *call, "check/plain")
    expect("buyers see the mark", "code=200" in trade.run(BUYER, "call", sale["listing"]).stdout)
    expect("there is no file to fetch", trade.run(BUYER, "fetch", good["order"], code=None).returncode != 0)
    trade.run(BUYER, "meters", "close", sale["listing"])
    wait_for("one call is paid", lambda: trade.balance(SELLER) == 10)


def changes_are_reviewed(trade: Trade, sale: Json) -> None:
    [file] = trade.home(SELLER).glob("**/apis/*.toml")
    file.write_text(file.read_text().replace("/hotels/", "/guests/"))
    trade.refused("CALL_ROUTE_UNKNOWN", BUYER, "call", sale["listing"], "check/known", "--yes")
    expect("the reviewed route needs no signature", trade.answer(SELLER, *SELL, *CHECK)["signed"] == [])
    (trade.home(SELLER) / "long.txt").write_text("an invented 应答 " * 200)
    many = [word for number in range(31) for word in ("--route", f"r{number}=POST /r{number}", "--example-answer", f"r{number}=long.txt")]
    for routes in (many, ["--route", "top=GET /hotels/known.json"]):
        changed = trade.answer(SELLER, *SELL, *CHECK, *routes)
        expect(f"new routes are not listed before their review: {changed}", changed["signed"] == ["routes"])
    shown = trade.run(OFFICE, "approve").stdout
    expect(f"the office sees what has changed: {shown}", "check, reviewed" in shown and "top, new" in shown and "POST" not in shown)
    trade.run(OFFICE, "approve", sale["asset"])
    listing = trade.answer(SELLER, *SELL)["listing"]
    trade.run("data-exchange", "approve", listing)
    expect("the new route sells", trade.answer(BUYER, "call", listing, "top", "--limit", "1.00:CNY", "--yes")["charged"])


def sell_answers(bin_dir: str) -> None:
    """Offices review the routes and every change of them, and a failure inside HTTP 200 is free."""
    with Trade(bin_dir) as trade:
        hotels = trade.network.directory / "api" / "hotels"
        hotels.mkdir(parents=True)
        for name, body in {"known": '{"code": 200, "hotel": "Lakeview"}', "unknown": '{"code": 500}', "plain": "Lakeview"}.items():
            (hotels / f"{name}.json").write_text(body)
        handler = functools.partial(http.server.SimpleHTTPRequestHandler, directory=str(hotels.parent))
        server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), handler)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        sale = open_sale(trade, f"http://127.0.0.1:{server.server_port}")
        trade.serve()
        only_success_is_paid(trade, sale)
        changes_are_reviewed(trade, sale)
        server.shutdown()


CASES = [sell_answers]

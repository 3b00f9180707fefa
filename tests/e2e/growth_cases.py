"""How the work of every GET route grows with the ledger. It counts records, so a busy machine changes nothing."""

import dataclasses
import pathlib
import re
from typing import Any

from large_market import SMALL, LargeMarket, party
from market_questions import READERS, Reader, questions
from network import Network, expect

PARTIES, FEW_DEALS, MANY_DEALS = 40, 300, 2_400
# A request may read this much more for each byte of its answer, and a few records besides.
GROWTH_MAX, RECORDS_BESIDES = 2, 100

# These may grow as the ledger does, and no faster.
TOTALS = (
    r"\w+ /v1/reports/(catalogue|targets|scorecard|disclosure|year)$",  # They count all assets or listings.
    r"(exchange|regulator) /v1/(reports/(market-day|market-trend|complaints)$|books/(month|invoices)\?)",  # They add up a period.
    r"regulator /v1/reports/pairs$",  # It compares a period's deals, and stops at 20,000.
    r"regulator /v1/reports/money$",  # It adds up the open orders.
    r"(exchange|regulator) /v1/reports/due$",  # It reads all open tasks, and shows those that the reader may see.
)
UNCOUNTED = ("/readyz", "/healthz", "/metrics")  # They answer from memory.


@dataclasses.dataclass
class Cost:
    records: int
    answer_bytes: int


def measure(network: Network, targets: list[str]) -> dict[str, Cost]:
    readers = {name: Reader(network, who) for name, who in READERS.items()}
    sizes = {}
    for target in targets:
        readers["regulator"].get(target)  # The first request may bring an index up to date.
        for name, reader in readers.items():
            if target.startswith("/v1/waiting"):
                reader.get(target)  # An office's first page works out the tasks that the node keeps.
            answer = reader.get(target)
            expect(f"{target} answers the {name}, or refuses it: {answer.body[:300]!r}", answer.status in (200, 403, 404))
            sizes[name, target] = len(answer.body)
    lines = re.findall(r'records_read reader=(\S+) target="?([^"\s]+)"? records=(\d+)', network.nodes[0].log())
    read = {(who, target): int(records) for who, target, records in lines}
    return {f"{name} {target}": Cost(read[READERS[name], target], size) for (name, target), size in sizes.items()}


def grows_too_fast(before: Cost, after: Cost, *, is_total: bool = False) -> bool:
    answer_growth = MANY_DEALS / FEW_DEALS if is_total else max(1, after.answer_bytes / max(1, before.answer_bytes))
    return after.records > GROWTH_MAX * answer_growth * before.records + RECORDS_BESIDES


def whole_list(reader: Reader, target: str, *members: str) -> list[Any]:
    """These members of every page."""
    pages = [reader.get(target).json()]
    while cursor := pages[-1].get("next_cursor"):
        pages.append(reader.get(f"{target}&cursor={cursor}").json())
    return [page[member] for page in pages for member in members]


def check_sorted_offers(market: LargeMarket) -> None:
    """A search that matches everything makes the node visit every offer. That must change no page."""
    reader = Reader(market.network, READERS["member"])
    common = "x"  # Every publisher's id has this word, and no title does.
    for query in ("order=newest", "order=cheapest", "order=dearest&sector=S01", "order=dearest&currency=USD&frequency=once",
                  "min_price=10000&max_price=12000", "order=cheapest&min_price=9000", "order=dearest&max_price=20000"):
        kept, visited = (whole_list(reader, f"/v1/shop?way=all&limit=30&{query}{more}",
                                    "sequence", "total", "ways", "sectors", "frequencies")
                         for more in ("", "&q="))
        expect(f"the shop's pages agree for {query}: {kept} and {visited}", kept == visited)
    for query in ("for_sale=true", "for_sale=true&sector=S01", "for_sale=true&facets=true", "facets=true"):
        members = ("assets", "total", *(["facets"] if "facets" in query else []))
        kept, visited = (whole_list(reader, f"/v1/assets?{query}&limit=20{more}", *members) for more in ("", f"&q={common}"))
        expect(f"the pages of assets agree for {query}", kept == visited)


def check_own_lists(market: LargeMarket) -> None:
    """A member's lists, which start from an index, hold its part of the regulator's."""
    def items(who: str, target: str, member: str) -> list[Any]:
        return [item for page in whole_list(Reader(market.network, who), target, member) for item in page]
    auditor, bestseller = READERS["regulator"], market.names["bestseller"]
    seen, everybody = (items(who, f"/v1/assets/{bestseller}/customers?limit=5", "customers") for who in (party(0), auditor))
    expect("the bestseller's only seller sees all its customers", len(seen) > 5 and seen == everybody)
    for target, member in (("/v1/records?key=grant/&limit=500", "records"), (f"/v1/rights?asset={bestseller}", "grants")):
        seen, everybody = (items(who, target, member) for who in (SMALL, auditor))
        expect(f"the small member finds its grants in {target}", seen and seen == [one for one in everybody if SMALL in str(one)])


def check_cases_without_counts(reader: Reader) -> None:
    counted, plain = (reader.get(f"/v1/alert-cases?limit=1{more}").json() for more in ("", "&counts=false"))
    expect("a page without counts has the same cases", plain["tables"][0]["rows"] and plain["tables"] == counted["tables"][:1])
    expect("and the same cursor", len(counted["tables"]) > 1 and plain.get("next_cursor") == counted.get("next_cursor"))


def check_earlier_money(market: LargeMarket, reader: Reader) -> None:
    """The index lists the orders that are open now. A report of an earlier block also needs those that have ended since."""
    before = reader.get("/v1/reports/money").json()
    order = reader.get("/v1/market/orders?status=FUNDED&limit=1").json()["orders"][0]
    market.play.do(order["seller"], "cancel_order", order=order["id"], reason="out of stock")
    expect("the refund changes the report", reader.get("/v1/reports/money").json()["tables"] != before["tables"])
    expect("the earlier report stays", reader.get(f"/v1/reports/money?at={before['height']}").json()["tables"] == before["tables"])


def records_read(bin_dir: pathlib.Path) -> None:
    """With eight times the deals, no GET route reads many more records, unless its answer has grown too."""
    with Network(bin_dir, kind="demo", flags=("--policy", "yunnan")) as network:
        network.nodes[0].edit('level = "info"', 'level = "debug"')
        network.start()
        market = LargeMarket(network, parties=PARTIES)
        market.grow(FEW_DEALS)
        targets = [target for route, own in questions(market).items() if route not in UNCOUNTED for target in own]
        few = measure(network, targets)
        market.grow(MANY_DEALS)
        many = measure(network, targets)
        market.play.do(READERS["member"], "change_listing", listing=market.names["listing"], change="PAUSE")
        check_sorted_offers(market)
        check_own_lists(market)
        check_cases_without_counts(regulator := Reader(network, READERS["regulator"]))
        check_earlier_money(market, regulator)
    census = "regulator /v1/reports/catalogue"
    expect("the count notices a route that reads every asset", grows_too_fast(few[census], many[census]))
    growing = [f"{request}: {few[request]}, then {many[request]}" for request in few
               if grows_too_fast(few[request], many[request], is_total=any(re.match(one, request) for one in TOTALS))]
    expect("no request grows faster than its answer, but these do:\n" + "\n".join(growing), not growing)


CASES = [records_read]

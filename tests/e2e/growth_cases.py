"""How the work of every GET route grows with the ledger. It counts records, so a busy machine changes nothing."""

import dataclasses
import pathlib
import re

from large_market import LargeMarket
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
    r"\w+ /v1/reports/due$",  # It reads all open tasks, and shows those that the reader may see.
    r"\w+ /v1/assets/\w+/customers\?",  # It reads the licences of this asset's holders.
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
            answer = reader.get(target)
            expect(f"{target} answers the {name}, or refuses it: {answer.body[:300]!r}", answer.status in (200, 403, 404))
            sizes[name, target] = len(answer.body)
    lines = re.findall(r'records_read reader=(\S+) target="?([^"\s]+)"? records=(\d+)', network.nodes[0].log())
    read = {(who, target): int(records) for who, target, records in lines}
    return {f"{name} {target}": Cost(read[READERS[name], target], size) for (name, target), size in sizes.items()}


def grows_too_fast(before: Cost, after: Cost, *, is_total: bool = False) -> bool:
    answer_growth = MANY_DEALS / FEW_DEALS if is_total else max(1, after.answer_bytes / max(1, before.answer_bytes))
    return after.records > GROWTH_MAX * answer_growth * before.records + RECORDS_BESIDES


def whole_list(reader: Reader, target: str, *members: str) -> list[object]:
    """These members of every page."""
    pages = [reader.get(target).json()]
    while cursor := pages[-1].get("next_cursor"):
        pages.append(reader.get(f"{target}&cursor={cursor}").json())
    return [page[member] for page in pages for member in members]


def check_sorted_offers(network: Network) -> None:
    """An empty search, or asking for facets, makes the node visit every offer. That must change no page."""
    reader = Reader(network, READERS["member"])
    for query in ("order=newest", "order=cheapest", "order=dearest&sector=S01", "order=dearest&currency=USD&frequency=once"):
        kept, visited = (whole_list(reader, f"/v1/shop?way=all&limit=30&{query}{more}",
                                    "sequence", "total", "ways", "sectors", "frequencies")
                         for more in ("", "&q="))
        expect(f"the shop's pages agree for {query}: {kept} and {visited}", kept == visited)
    kept, visited = (whole_list(reader, f"/v1/assets?for_sale=true&limit=30{more}", "assets", "total") for more in ("", "&facets=true"))
    expect("the pages of assets for sale agree", kept == visited)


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
        check_sorted_offers(network)
    census = "regulator /v1/reports/catalogue"
    expect("the count notices a route that reads every asset", grows_too_fast(few[census], many[census]))
    growing = [f"{request}: {few[request]}, then {many[request]}" for request in few
               if grows_too_fast(few[request], many[request], is_total=any(re.match(one, request) for one in TOTALS))]
    expect("no request grows faster than its answer, but these do:\n" + "\n".join(growing), not growing)


CASES = [records_read]

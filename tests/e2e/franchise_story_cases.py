"""A platform company's business on a strict production network, from the tender to its successor's first sale.

Each party has only its own key, and nobody types an id. All clocks jump over the periods. The test keeps its own account
of what each office must have earned.
"""

import collections
import contextlib
import functools
import http.server
import pathlib
import threading
from collections.abc import Callable, Iterator

from fast_clock import HOUR, fast_clock, hours_since
from network import expect, wait_for
from trade_fixture import BUYER, Json, Trade
from year_players import BANK, EXCHANGE, SECRECY, SECTOR, money

TOURISM, TRANSPORT = "tourism-bureau", "transport-bureau"
FIRST, SUCCESSOR, MASKER = "lake-data", "hill-data", "masker"
SUPERVISOR, REGULATOR = "informatisation-authority", "regulator"
PERCENT = {TOURISM: 30, TRANSPORT: 15}
TITLES = {TOURISM: ["Guests", "Hotels", *(f"Scenic spot {number:02}" for number in range(28))],
          TRANSPORT: ["Buses", *(f"Ferry line {number:02}" for number in range(19))]}
# In fen. No share of the first two is a whole number.
OCCUPANCY_PRICE, STAYS_PRICE, ENTRY_PRICE, CALL_PRICE = 50_033, 20_001, 10_000, 20
FIRST_YEAR = 2023
NOTICE_DAYS = 45
SCREEN_LINES = 24
PAPER = "paper.pdf"
OCCUPANCY, STAYS = "month,occupancy\nMay,0.81\n", "age,nights\n30 to 39,2\n"


def content_of(title: str, edition: int = 1) -> str:
    return f"subject,edition\n{title},{edition}\n"


@contextlib.contextmanager
def hotel_service(folder: pathlib.Path) -> Iterator[str]:
    """The platform's own service, which reports a failure inside HTTP 200. Yields its address."""
    (folder / "lakeside").write_text('{"code": 200, "licensed": true}')
    (folder / "nowhere").write_text('{"code": 404}')
    handler = functools.partial(http.server.SimpleHTTPRequestHandler, directory=str(folder))
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}"
        finally:
            server.shutdown()


class Franchise:
    def __init__(self, trade: Trade, advance: Callable[[int], None]) -> None:
        self.trade, self.advance = trade, advance
        self.earned: collections.Counter[str] = collections.Counter()

    def says(self, wanted: str, alias: str, *words: str, code: int = 0) -> str:
        done = self.trade.run(alias, *words, code=code)
        expect(f"{words} says {wanted!r}:\n{done.stdout}{done.stderr}", wanted in done.stdout + done.stderr)
        return done.stdout + done.stderr

    def write(self, alias: str, name: str, text: str) -> str:
        (self.trade.home(alias) / name).write_text(text)
        return name

    def fetch(self, alias: str, title: str, *flags: str) -> str:
        file = self.trade.home(alias) / f"{self.trade.reference()}.csv"
        self.trade.run(alias, "fetch", title, "-o", file, *flags)
        return file.read_text()

    def cannot_fetch(self, alias: str, title: str) -> None:
        done = self.trade.run(alias, "fetch", title, "-o", "refused.csv", code=None)
        expect(f"{alias} does not get {title}", done.returncode != 0 and not (self.trade.home(alias) / "refused.csv").exists())

    def rows(self, alias: str, table: str, *words: str) -> list[Json]:
        return [row for one in self.trade.answer(alias, *words)["tables"] if one["name"] == table for row in one["rows"]]

    def tasks(self, alias: str) -> list[str]:
        return [row["kind"] for row in self.rows(alias, "waiting", "waiting", "--top", "100")]

    def pass_days(self, days: int) -> None:
        """A deposit makes a block, which brings the ledger's time forward."""
        self.advance(days * 24 * HOUR)
        self.trade.run(BANK, "org", "issue-money", "--to", EXCHANGE, "--money", "1.00:CNY", "--reference", self.trade.reference())

    def approve(self, office: str, applicant: str) -> str:
        return self.says("Approved", office, "approve", "--all", "--from", applicant, "--yes")

    def attest(self, alias: str, form: str, subject: str, *flags: str) -> None:
        self.trade.run(alias, "attest", form, "--of", subject, "--file", self.write(alias, PAPER, form), *flags)

    def disclose(self, platform: str, year: int, revenue: int = 0) -> None:
        self.attest(platform, "public-disclosure", platform, "--set", f"year={year}", "--set", f"revenue={money(revenue)}",
                    "--set", "cost=0.00:CNY")

    def owe(self, fen: int, *offices: str) -> None:
        """Each office gets its share once. The seller bears the rounding."""
        for office in offices:
            self.earned[office] += -(-fen * PERCENT[office] // 100)

    def check_income(self) -> None:
        def balances() -> dict[str, int]:
            return {office: self.trade.balance(office) for office in PERCENT}
        wait_for(lambda: f"the offices have {self.earned}, not {balances()}", lambda: balances() == self.earned, 90, poll_seconds=1)

    def buy(self, alias: str, title: str, content: str) -> None:
        file = self.trade.home(alias) / f"{self.trade.reference()}.csv"
        self.trade.run(alias, "buy", title, "-o", file, "--yes")
        expect(f"{alias} gets {title}", file.read_text() == content)

    def join(self) -> None:
        for office in PERCENT:
            self.trade.join(office, kind="GOVERNMENT_BODY")
        for company in (FIRST, SUCCESSOR, MASKER):
            self.trade.join(company)
        self.trade.serve("--host", alias=EXCHANGE)
        for alias in (TRANSPORT, FIRST, SUCCESSOR):
            self.trade.serve(alias=alias)

    def tender(self, title: str, winner: str, loser: str) -> None:
        bids = {winner: "900,000.00", loser: "850,000.50"}
        self.trade.run(SECTOR, "tender", "open", "--reference", self.trade.reference(), "--sector", "Tourism", "--title-en", title,
                       "--bids-open", "+40d", "--bids-close", "+55d", "--reveal-ends", "+70d", "--term", "2y", "--exclusive")
        self.pass_days(41)
        for bidder, price in bids.items():
            self.says(price, bidder, "tender", "bid", title, "--price", f"{price}:CNY", "--file", self.write(bidder, PAPER, bidder))
        expect("the bids are sealed", bids[winner] not in self.says(title, SECTOR, "tender", "show", title))
        self.pass_days(15)
        for bidder in bids:
            expect(f"{bidder} is reminded", "reveal" in self.tasks(bidder))
            self.trade.run(bidder, "tender", "reveal", title)
        self.pass_days(15)
        expect("one table has both bids", bids[loser] in self.says(bids[winner], SECTOR, "tender", "show", title))
        self.trade.run(SECTOR, "tender", "award", title, "--winner", winner, "--reason", "The best offer")
        expect("both bidders are told", "tender-won" in self.tasks(winner) and "tender-lost" in self.tasks(loser))

    def provide(self, office: str) -> None:
        """One office has no server, and updates its data. The other serves single files."""
        flags = ("--host", EXCHANGE, "--updates", "yearly", "--minimum-price", money(ENTRY_PRICE)) if office == TOURISM else ()
        said = self.trade.run(office, "provide", "--table", "inventory.csv", "--entrust", "--share", f"{PERCENT[office]}%",
                              "--term", "3y", "--sector", "Tourism", "--yes", *flags).stdout
        expect(f"provide prints one screen:\n{said}", len(said.splitlines()) <= SCREEN_LINES)

    def check_entrusted(self, platform: str) -> None:
        for office, titles in TITLES.items():
            states = [(one["entrusting"]["status"], one["entrusting"]["platform"])
                      for one in self.trade.answer(office, "provide", "--list")["datasets"]]
            expect(f"{office} has entrusted everything: {states}", states == [("entrusted", self.trade.id_of(platform))] * len(titles))

    def entrust(self) -> None:
        for office, titles in TITLES.items():
            rows = [f"{self.write(office, f'{title}.csv', content_of(title))},{title}\n" for title in titles]
            self.write(office, "inventory.csv", "".join(["file,title\n", *rows]))
            self.provide(office)
        self.cannot_fetch(FIRST, "Buses")
        self.pass_days(NOTICE_DAYS)
        for office in TITLES:
            self.approve(SECTOR, office)
            self.provide(office)
        self.check_entrusted(FIRST)

    def fetch_sources(self) -> None:
        for title in ("Guests", "Buses"):
            expect(f"the platform gets {title}", self.fetch(FIRST, title) == content_of(title))
            self.cannot_fetch(SUCCESSOR, title)
        self.trade.run(TOURISM, "publish", "Guests", self.write(TOURISM, "next.csv", content_of("Guests", 2)), "--yes")
        self.trade.run(SECRECY, "edition", "approve", "Guests", "2", "--yes")
        expect("the platform gets the update", self.fetch(FIRST, "Guests", "--edition", "2") == content_of("Guests", 2))
        holders = self.trade.answer(TOURISM, "trace", "Guests.csv")["asset"]["holders"]
        expect(f"the trace shows both downloads: {holders}", [one["fetched_editions"] for one in holders] == [[1, 2]])

    def occupancy_sale(self, platform: str) -> tuple[str, ...]:
        return ("sell", self.write(platform, "occupancy.csv", OCCUPANCY), "--from", "Guests", "--from", "Hotels", "--from", "Buses",
                "--title", "Occupancy", "--price", money(OCCUPANCY_PRICE), "--term", "90d", "--yes")

    def file_papers(self) -> None:
        preview = self.says("Nothing was signed", FIRST, *self.occupancy_sale(FIRST), "--dry-run")
        expect(f"the preview has every share and missing paper:\n{preview}",
               all(text in preview for text in ("30.00%", "15.00%", "fee-ceiling", "public-disclosure")))
        self.attest(SUPERVISOR, "fee-ceiling", "sector/S01", "--set", "amount=1,000.00:CNY")
        self.disclose(FIRST, FIRST_YEAR - 1)
        self.trade.run(SUPERVISOR, "org", "grant-role", "--organisation", MASKER, "--role", "SERVICE_PROVIDER",
                       "--provider-kind", "DESENSITISING", "--until", "+365d")
        self.attest(SUPERVISOR, "staff-credential", MASKER, "--person", "badge 17")

    def put_on_sale(self, platform: str, sales: list[tuple[str, ...]], reviewers: tuple[str, ...] = (SECTOR, SECRECY)) -> None:
        def carry_on() -> None:
            for words in sales:
                self.trade.run(platform, *words)

        carry_on()
        self.pass_days(NOTICE_DAYS)
        for reviewer in reviewers:
            self.approve(reviewer, platform)
            if reviewer != MASKER:
                carry_on()
        self.approve(EXCHANGE, platform)

    def make_products(self, url: str) -> None:
        stays = ("sell", self.write(FIRST, "stays.csv", STAYS), "--from", "Guests", "--title", "Stays", "--provider", MASKER,
                 "--tool", "sieve", "--tool-version", "2.1", "--contract", PAPER, "--price", money(STAYS_PRICE), "--term", "90d", "--yes")
        check = ("sell", "--api", "hotel-check", "--from", "Hotels", "--title", "Licence check", "--url", url,
                 "--route", "check=GET /{hotel}", "--example", "check/lakeside", "--success", "code=200",
                 "--price", money(ENTRY_PRICE), "--call-price", money(CALL_PRICE), "--term", "30d", "--yes")
        self.put_on_sale(FIRST, [self.occupancy_sale(FIRST), stays, check], (SECTOR, MASKER, SECRECY))

    def sell_products(self) -> None:
        self.buy(BUYER, "Occupancy", OCCUPANCY)
        self.owe(OCCUPANCY_PRICE, TOURISM, TRANSPORT)
        self.buy(BUYER, "Stays", STAYS)
        self.owe(STAYS_PRICE, TOURISM)
        self.check_income()
        for _ in range(3):
            self.says('"licensed": true', BUYER, "call", "Licence check", "check/lakeside", "--limit", "110.00:CNY", "--yes")
            self.owe(CALL_PRICE, TOURISM)
        self.says("404", BUYER, "call", "Licence check", "check/nowhere")
        self.says("after 3 calls", BUYER, "meters", "close", "Licence check", "--yes")
        for title in ("Guests", "Hotels", "Buses", "Licence check"):
            self.cannot_fetch(BUYER, title)
        expect("the source keeps its content", self.fetch(FIRST, "Guests", "--edition", "1") == content_of("Guests"))

    def assess_year(self) -> None:
        self.pass_days(365)
        self.owe(ENTRY_PRICE, TOURISM)
        self.check_income()
        revenue = OCCUPANCY_PRICE + STAYS_PRICE + ENTRY_PRICE + 3 * CALL_PRICE
        self.disclose(FIRST, FIRST_YEAR, revenue)
        self.says(money(revenue).removesuffix(":CNY"), REGULATOR, "report", "disclosure")
        self.check_scorecard()
        self.trade.run(REGULATOR, "report", "year", str(FIRST_YEAR))

    def check_scorecard(self) -> None:
        rows = self.rows(REGULATOR, "platforms", "report", "scorecard", "--from", f"{FIRST_YEAR}-01-01", "--to", f"{FIRST_YEAR}-12-31")
        expect(f"the first year counts three orders: {rows}",
               [row["settled"] for row in rows if row["platform"] == self.trade.id_of(FIRST)] == ["3"])

    def hand_over(self) -> None:
        self.tender("Second franchise", SUCCESSOR, FIRST)
        self.check_entrusted(FIRST)
        self.cannot_fetch(SUCCESSOR, "Buses")
        self.pass_days(210)
        for office in TITLES:
            tasks = self.tasks(office)
            expect(f"{office} has one task: {tasks}", tasks.count("entrust-again") == 1)
            self.trade.run(office, "provide", "--entrust", "--again", "--yes")
            expect(f"{office} has done it", "entrust-again" not in self.tasks(office))
        self.check_entrusted(SUCCESSOR)
        self.cannot_fetch(FIRST, "Buses")
        expect("the successor gets earlier editions", self.fetch(SUCCESSOR, "Guests", "--edition", "1") == content_of("Guests"))

    def sell_as_successor(self) -> None:
        self.disclose(SUCCESSOR, FIRST_YEAR + 1)
        self.put_on_sale(SUCCESSOR, [self.occupancy_sale(SUCCESSOR)])
        before = self.trade.balance(FIRST)
        self.buy(BUYER, "Occupancy", OCCUPANCY)
        self.owe(OCCUPANCY_PRICE, TOURISM, TRANSPORT)
        self.check_income()
        expect("only the successor earns", self.trade.balance(FIRST) == before and self.trade.balance(SUCCESSOR) > 0)
        [total] = self.trade.answer(TRANSPORT, "trace", "Buses.csv")["totals"]
        expect(f"the trace has the income from both platforms: {total}", int(total["received"]["amount"]) == self.earned[TRANSPORT])
        former = self.rows(REGULATOR, "former", "report", "platforms")
        expect(f"the report remembers the first platform: {former}", [row["platform"] for row in former] == [self.trade.id_of(FIRST)])
        self.check_scorecard()


def franchise_story(bin_dir: str) -> None:
    """Two offices entrust 50 datasets to a tender's winner and then to its successor, and get their shares to the fen."""
    with (fast_clock(bin_dir, hours_since(f"{FIRST_YEAR}-03-01")) as advance, Trade(bin_dir, kind="production") as trade,
          hotel_service(trade.home("service")) as url):
        story = Franchise(trade, advance)
        story.join()
        story.tender("First franchise", FIRST, SUCCESSOR)
        story.entrust()
        story.fetch_sources()
        story.file_papers()
        story.make_products(url)
        story.sell_products()
        story.assess_year()
        story.hand_over()
        story.sell_as_successor()


CASES = [franchise_story]

"""`sanquan sell`, and the node's steps from a registration to a sale. tests/unit/trade has the branches that need no process."""

import json
import subprocess
import time
import zipfile
from collections.abc import Iterator
from contextlib import closing, contextmanager
from http.client import HTTPSConnection
from pathlib import Path
from typing import Any

from kills import reach, try_kill
from network import TLS, Network, expect, wait_for
from serving import Service

Json = dict[str, Any]
OWNER, PARTNER = "X-WEATHER", "X-PARTNER"
TERMS = ("--sector", "Tourism", "--price", "500.00:CNY", "--term", "90d")
EVIDENCE = "ab" * 32
OFFICE_STEPS = {"sector-authority": ("grade", "certify"), "secrecy-authority": ("secrecy-review",),
                "data-exchange": ("approve",)}


def states(way: Json) -> dict[str, str]:
    return {step["step"]: step["state"] for step in way["steps"] if step["state"] != "done"}


class Market:
    """A network of one validator with two companies."""

    def __init__(self, network: Network) -> None:
        self.network = network
        for company in (OWNER, PARTNER):
            self.run("key", "new", company)
            self.run("org", "register", "--id", company, "--name-en", company.title(), "--kind", "ENTERPRISE",
                     "--region", "530000", "--keys-of", company, "--threshold", "1", "--as", "informatisation-authority")

    def run(self, *arguments: str, code: int = 0, stdin: str = "") -> str:
        done = self.network.cli(*arguments, check=False, stdin=stdin)
        expect(f"{arguments}: exit {done.returncode}, not {code}\n{done.stdout}{done.stderr}", done.returncode == code)
        return str(done.stdout + done.stderr)

    def answer(self, *arguments: str, code: int = 0) -> Json:
        found: Json = json.loads(self.run("--json", *arguments, code=code).splitlines()[0])
        return found

    def file(self, name: str, content: str = "") -> str:
        path = self.network.directory / name
        path.parent.mkdir(exist_ok=True)
        path.write_text(content or f"Monday,{name}\n", encoding="utf-8")
        return str(path)

    def sell(self, *arguments: str, who: str = OWNER, code: int = 0) -> Json:
        return self.answer("sell", *arguments, "--as", who, code=code)

    def refused(self, code: str, remedy: str, *arguments: str, who: str = OWNER) -> None:
        told = self.run("sell", *arguments, "--as", who, code=3)
        expect(f"{arguments} is refused with {code} and {remedy}: {told}", code in told and remedy in told)

    def sign_draft(self, draft: str) -> None:
        self.run("draft", "sign", "--draft", draft, "--content", self.get(f"/v1/drafts/{draft}")["draft"]["content"], "--as", PARTNER)

    def start_selling(self, *arguments: str) -> "subprocess.Popen[str]":
        program = [str(self.network.bin_dir / "sanquan"), "--profile", str(self.network.root), "--json"]
        return subprocess.Popen([*program, "sell", *arguments, "--as", OWNER], text=True, stdout=subprocess.PIPE)

    def get(self, target: str, who: str = OWNER) -> Json:
        return self.answer("get", target, *(("--as", who) if who else ()))

    def way(self, asset: str, who: str = OWNER) -> Json:
        return self.get(f"/v1/assets/{asset}/steps", who)

    def queue(self, office: str) -> list[Json]:
        steps: list[Json] = []
        page = self.get("/v1/steps?limit=5", office)
        while True:
            steps += [step for case in page["cases"] for step in case["steps"]]
            if "next_cursor" not in page:
                return steps
            page = self.get(f"/v1/steps?limit=5&cursor={page['next_cursor']}", office)

    def decide(self, *offices: str) -> None:
        """Signs the very operations that the queue names."""
        for office in offices:
            wait_for(f"the cases of {office} are ripe",
                     lambda office=office: {step["state"] for step in self.queue(office)} == {"ready"})
            steps = self.queue(office)
            expect(f"{office} gets only its own steps: {steps}", {step["step"] for step in steps} <= set(OFFICE_STEPS[office]))
            filled = {"evidence": EVIDENCE, "valid_until_ms": str(int(time.time() + 300 * 86_400) * 1000)}
            operations = [{kind: {**fields, **{name: filled[name] for name in step["needs"]}}}
                          for step in steps for kind, fields in step["operation"].items()]
            self.run("submit", "--file", "-", stdin=json.dumps({"as": office, "operations": operations}))

    def listings(self) -> list[Json]:
        return list(self.get("/v1/market/listings", "regulator")["listings"])

    def split(self, listing: str) -> list[tuple[str, str, int]]:
        terms = self.get(f"/v1/market/listings/{listing}", "regulator")["listing"]["terms"]
        return [(share["part"], share["organisation"], share["basis_points"]) for share in terms["split"]]


@contextmanager
def open_market(bin_dir: str, *flags: str) -> Iterator[Market]:
    with Network(bin_dir, validators=1, kind="demo", flags=flags or ("--strict", "--policy", "yunnan")) as network:
        network.start()
        yield Market(network)


def sell(bin_dir: str) -> None:
    """Two runs of `sell` and one round of each office open a listing, and every screen names the steps that are left."""
    with open_market(bin_dir) as market:
        rain = market.file("rain.csv")
        shown = market.run("sell", rain, "--title", "Rain\u4e2d", *TERMS, "--dry-run", "--as", OWNER)
        expect(f"the assumptions are shown: {shown}", "without personal information" in shown and "CNY 500.00" in shown)
        expect("a dry run registers nothing", not market.get("/v1/assets")["assets"])
        first = market.sell(rain, "--title", "Daily rainfall", *TERMS)
        asset = first["asset"]
        expect(f"two offices can act at once: {first}", first["signed"] == ["register"]
               and states(first)["grade"] == states(first)["secrecy-review"] == "ready" and states(first)["offer"] == "later")
        for screen in (market.run("waiting", "--as", OWNER), market.run("asset", "show", asset)):
            expect(f"the next step is named: {screen}", "sanquan approve" in screen and "Nothing is waiting" not in screen)
        expect("a repeat signs nothing", market.sell(rain)["signed"] == [])
        market.decide("secrecy-authority", "sector-authority")
        second = market.sell(rain)
        expect(f"the seller signs all that is left: {second}",
               second["signed"] == ["grant", "license", "aggregate", "process", "offer"])
        market.decide("data-exchange")
        last = market.sell(rain, *TERMS)
        expect(f"only the service is missing: {last}", last["on_sale"] and states(last) == {"serve": "ready"})
        expect("it is listed once", [one["effective_status"] for one in market.listings()] == ["LISTED"])
        served = (market.network.root / "serve" / OWNER / "files.toml").read_text(encoding="utf-8")
        expect(f"`serve` knows the file: {served}", served.count(asset) == 1 and rain in served)
        for stranger in (PARTNER, ""):
            expect("a stranger learns no grant", "G-" not in json.dumps(market.way(asset, stranger)))
        publicity(market, rain, last)


def publicity(market: Market, rain: str, sale: Json) -> None:
    head = market.file("head.csv", "day,rain\nMonday,1\n")
    for signed in (["sample", "public"], []):
        expect("each is signed once", market.sell(rain, "--sample", head, "--public")["signed"] == signed)
    expect("visitors see the offer", market.get(f"/v1/market/listings/{sale['listing']}", "")["about"]["public"])
    with Service(market.network.bin_dir / "sanquan", market.network.root, OWNER) as service:
        def sample(asset: str = sale["asset"]) -> str:
            with closing(HTTPSConnection(service.address, context=TLS, timeout=30)) as connection:
                connection.request("GET", f"/v1/samples/{asset}")
                return connection.getresponse().read().decode()

        expect("anybody gets the sample", sample() == Path(head).read_text(encoding="utf-8"))
        expect("a path is not a code", "BAD_REQUEST" in sample("../keys"))
        [consent] = market.get(f"/v1/statements?subject=asset/{sale['asset']}&form=sample-consent")["statements"]
        market.run("statements", "end", "--statement", consent["id"], "--reason", "second thoughts", "--as", OWNER)
        expect("a later run does not consent again", market.sell(rain)["signed"] == [])
        expect("the withdrawal counts at once", "SAMPLE_NOT_ALLOWED" in sample())


def listed(market: Market, name: str, *terms: str) -> tuple[str, Json]:
    path = market.file(name)
    market.sell(path, *TERMS, *terms)
    market.decide("secrecy-authority", "sector-authority")
    market.sell(path)
    market.decide("data-exchange")
    return path, market.sell(path)


def second_thoughts(market: Market) -> None:
    path, sale = listed(market, "rain.csv", "--fee", "300", "--tax", "regulator:600", "--description", "Daily")
    expect("the split is in order", market.split(sale["listing"]) == [
        ("TAX", "X-REGULATOR", 600), ("EXCHANGE_FEE", "X-DATA-EXCHANGE", 300), ("OWNER", OWNER, 9100)])
    yearly = market.answer("market", "offer", "--reference", "yearly", "--asset", sale["asset"], "--mode", "TRADE_MODE",
                           "--grant", market.way(sale["asset"])["grant"], "--price", "2,000.00:CNY", "--action", "USE",
                           "--split", f"OWNER:{OWNER}:10000", "--licence-ms", "365d", "--until", "+30d",
                           "--exchange", "data-exchange", "--as", OWNER)["receipt"]["results"][0]["subject"]
    market.decide("data-exchange")
    told = market.run("sell", path, "--price", "600.00:CNY", "--description", "Daily", "--as", OWNER)
    expect(f"its own listing is shown, and who approves the next: {told}", f"{sale['listing']} at" in told and "sanquan approve" in told)
    refused = market.sell(path, "--price", "200,000.00:CNY", code=3)
    expect(f"a refused price leaves the listing: {refused}", refused["error"]["code"] == "STATEMENT_MISSING")
    market.sell(path, "--listing", yearly, "--price", "2,100.00:CNY")
    market.decide("data-exchange")
    prices = sorted(int(one["terms"]["price"]["amount"]) for one in market.listings() if one["status"] == "LISTED")
    expect(f"each plan has its own price: {prices}", prices == [60_000, 210_000])
    market.refused("NOT_AS_REGISTERED", "asset revise", path, "--description", "Hourly", "--dry-run")
    market.run("serve", "prepare", str(market.network.directory / "server"), "--address", "127.0.0.1:27099", "--as", OWNER)
    expect("a server's list must follow", "your server 127.0.0.1:27099" in market.run("sell", path, "--as", OWNER))


def other_parties(market: Market) -> None:
    path = market.file("wind.csv")
    asset = market.sell(path, *TERMS, "--operator", "platform-company")["asset"]
    shared = market.file("snow.csv")
    draft = market.sell(shared, *TERMS, "--owner", f"{OWNER}:7000", "--owner", f"{PARTNER}:3000")["draft"]
    market.sign_draft(draft)
    market.decide("secrecy-authority", "sector-authority")
    told = market.run("sell", path, "--as", OWNER)
    expect(f"the owner learns the operator's command: {told}", f"--asset {asset} --as platform-company" in told)
    operated = market.sell(path, "--asset", asset, "--price", "500.00:CNY", "--term", "90d", who="platform-company")
    expect("the owner gets its share", market.split(operated["listing"]) == [
        ("OPERATOR", "X-PLATFORM-COMPANY", 4000), ("OWNER", OWNER, 6000)])
    co_owners(market, shared)


def co_owners(market: Market, shared: str) -> None:
    shown = market.run("sell", shared, "--fee", "250", "--dry-run", "--as", OWNER)
    expect(f"the shares are right before anybody signs: {shown}", "29.25%" in shown and "68.25%" in shown)
    told = market.run("waiting", "--as", PARTNER)
    expect(f"the co-owner is not taken for the seller: {told}", f"--as {PARTNER}" not in told)
    together = market.sell(shared, "--also", PARTNER)
    expect("co-owners share alike", market.split(together["listing"]) == [("OWNER", PARTNER, 3000), ("OWNER", OWNER, 7000)])
    market.decide("data-exchange")
    cheaper = market.sell(shared, "--price", "100.01:CNY", "--fee", "250")
    expect(f"a lower price waits for the co-owner: {cheaper}", cheaper["signed"] == ["draft"] and cheaper["listing"] == together["listing"])
    expect("who sees it", "100.01" in market.run("draft", "show", cheaper["draft"], "--as", PARTNER))
    market.sign_draft(cheaper["draft"])
    expect("and then it is listed", market.split(market.sell(shared)["listing"])[1:] == [("OWNER", PARTNER, 2925), ("OWNER", OWNER, 6825)])
    shown = market.run("approve", "--as", "data-exchange")
    expect(f"the exchange is not promised a rounding: {shown}", "about CNY 29.2" in shown)
    market.decide("data-exchange")


def raw_public_data(market: Market) -> None:
    path = market.file("lanes.csv")
    asset = market.sell(path, *TERMS, "--source", "public", code=3)["asset"]
    market.decide("secrecy-authority", "sector-authority")
    market.refused("ACCESS_RAW_PUBLIC_DATA", "sanquan provide", path)
    market.refused("ACCESS_RAW_PUBLIC_DATA", f"--from {asset}", path, "--wait")
    way = market.way(asset)
    expect(f"it is ready for either way out, and not listed: {way}", states(way)["offer"] == "ready" and "listing" not in way)


def faulty_files(market: Market) -> None:
    market.file("folder/a.csv")
    market.file("folder/子/b.csv")
    told = market.run("sell", str(market.network.directory / "folder"), *TERMS, "--dry-run", "--as", OWNER)
    expect(f"a subfolder is named: {told}", "子 is left out" in told)
    for price, advice in (('"1,200"', "1200.00:CNY"), ("0", "above zero")):
        table = market.file("prices.csv", f"file,price\nfolder/a.csv,{price}\n")
        told = market.run("sell", "--table", table, *TERMS, "--as", OWNER, code=2)
        expect(f"the advice fits `sell`: {told}", advice in told and "--decimal" not in told)


def requirements(market: Market) -> None:
    def needed(name: str, *choices: str, code: int = 0) -> tuple[Json, set[str]]:
        sale = market.sell(market.file(name), *TERMS, *choices, code=code)
        return sale, {step["command"].split()[2] for step in sale["steps"] if step["step"] == "statement"}

    sale, forms = needed("people.csv", "--source", "personal")
    expect(f"personal data needs consent and desensitising: {sale}",
           forms == {"consent"} and states(sale)["desensitise"] == states(sale)["secrecy-review"] == "later")
    expect("its salt is kept", market.sell(market.file("people.csv"))["asset"] == sale["asset"])
    sale, forms = needed("roads.csv", "--source", "public", code=3)
    expect(f"all that public data needs is named at once: {forms}", forms == {"fee-ceiling", "public-disclosure"})
    market.decide("secrecy-authority", "sector-authority")
    told = market.run("sell", market.file("roads.csv"), "--as", OWNER, code=3)
    expect(f"and only once: {told}", told.count("attest fee-ceiling") == 1)
    sale, forms = needed("dams.csv", "--level", "important")
    expect(f"so is all for important data: {sale}", forms == {"risk-assessment", "security-test"} and "security-review" in states(sale))
    market.run("asset", "object", "--asset", sale["asset"], "--reason", "ours", "--evidence", EVIDENCE, "--as", PARTNER)
    expect("an objection comes first", next(iter(states(market.way(sale["asset"])))) == "objection")
    market.run("asset", "review", "--asset", (sale := needed("maps.csv")[0])["asset"], "--kind", "SECRECY", "--reason", "secret",
               "--until", "+1d", "--evidence", EVIDENCE, "--as", "secrecy-authority")
    blocked = market.sell(market.file("maps.csv"), "--wait", code=3)
    expect(f"waiting ends at a negative review: {blocked}", blocked["steps"][0]["refusal"]["code"] == "REVIEW_NEGATIVE")
    told = market.run("sell", market.file("maps.csv"), "--as", OWNER, code=3)
    expect(f"only the reason is left to look up: {told}", "asset history" in told and "sanquan sell" not in told)


def unpayable_product(market: Market) -> None:
    sources = [market.file(name) for name in ("north.csv", "south.csv")]
    market.sell(*sources, *TERMS, "--operator", "platform-company")
    market.decide("secrecy-authority", "sector-authority")
    inputs = [{"asset": sale["asset"], "grant": market.way(sale["asset"])["grant"]} for sale in market.sell(*sources)["sales"]]
    for one in inputs:
        market.run("asset", "license", "--asset", one["asset"], "--grant", one["grant"], "--as", "platform-company")
    output = market.sell(market.file("product.csv"), *TERMS, "--dry-run")["registration"]
    aggregation = {"aggregate_assets": {"inputs": inputs, "output": output}}
    sent = market.run("--json", "submit", "--file", "-",
                      stdin=json.dumps({"as": "platform-company", "also": [OWNER], "operations": [aggregation]}))
    product = json.loads(sent)["receipt"]["results"][0]["subject"]
    market.decide("secrecy-authority", "sector-authority")
    market.run("right", "grant", "--asset", product, "--holder", "platform-company", "--right", "OPERATION_MANAGEMENT", "--action",
               "PROCESS", "LIST", "PRICE", "SUBLICENSE", "--owners-share", "6000", "--until", "+300d", "--as", OWNER)
    way = market.way(product, "platform-company")
    expect(f"shares beyond the price are named as such: {way}",
           [step["refusal"]["code"] for step in way["steps"] if "refusal" in step] == ["SHARES_EXCEED_PRICE"])


def private_affairs(market: Market) -> None:
    path = market.file("tides.csv")
    for term in ("9000d", "3650d"):
        market.refused("TERM_WIDENED", "shorter --term", path, "--sector", "Tourism", "--price", "5.00:CNY", "--term", term)
    expect("nothing is registered for a term that no right can have", not market.sell(path, *TERMS, "--dry-run").get("asset"))
    sale = market.sell(path, "--sector", "Tourism", "--price", "5.00:CNY", "--term", "3649d")
    target = f"/v1/assets/{sale['asset']}/steps?price=200000000:CNY&seller="
    expect("a seller learns that it needs insurance", "liability-cover" in json.dumps(market.get(target + OWNER)))
    expect("but cannot probe another's", "liability-cover" not in json.dumps(market.get(target + PARTNER)))


def unsellable_listing(market: Market) -> None:
    asset = market.sell(market.file("rain.csv"), *TERMS)["asset"]
    market.decide("secrecy-authority", "sector-authority")
    early = market.run("asset", "skip-stage", "--asset", asset, "--stage", "PROCESSED", "--reason", "raw", "--as", OWNER, code=3)
    expect(f"STAGE_ORDER names its remedy: {early}", "sanquan asset skip-stage" in early)
    grant = market.answer("right", "grant", "--asset", asset, "--holder", OWNER, "--right", "OPERATION_MANAGEMENT",
                          "--action", "PRICE", "LIST", "--until", "+365d", "--as", OWNER)["receipt"]["results"][0]["subject"]
    market.run("asset", "license", "--asset", asset, "--grant", grant, "--as", OWNER)
    for stage in ("AGGREGATED", "PROCESSED"):
        market.run("asset", "skip-stage", "--asset", asset, "--stage", stage, "--reason", "raw", "--as", OWNER)
    offered = market.run("market", "offer", "--reference", "1", "--asset", asset, "--grant", grant, "--mode", "TRADE_MODE",
                         "--price", "5.00:CNY", "--split", f"OWNER:{OWNER}:10000", "--action", "USE", "--licence-ms", "30d",
                         "--until", "+30d", "--exchange", "data-exchange", "--as", OWNER)
    expect(f"the seller is warned: {offered}", "nobody can buy" in offered and "SUBLICENSE" in offered)
    expect("and `sell` mends it", market.sell(market.file("rain.csv"))["signed"] == ["grant", "withdraw", "offer"])


def waiting_and_freeze(market: Market) -> None:
    path = market.file("fog.csv")
    with market.start_selling(path, *TERMS, "--wait") as waiting:
        market.decide("secrecy-authority", "sector-authority", "data-exchange")
        sale = json.loads(waiting.communicate(timeout=120)[0])
    expect(f"one run with --wait signs everything: {sale}", sale["on_sale"] and sale["signed"][0] == "register")
    market.run("govern", "freeze", "--subject", f"asset/{sale['asset']}", "--reason", "a leak", "--evidence", EVIDENCE,
               "--until", "+30m", "--as", "cyber-security-authority")
    frozen = market.sell(path, code=3)
    expect(f"a freeze blocks the sale: {frozen}", not frozen["on_sale"] and frozen["steps"][0]["refusal"]["code"] == "SUBJECT_FROZEN")
    expect("an anonymous reader learns no cause", "FROZEN" not in json.dumps(market.way(sale["asset"], "")))


def folders(market: Market) -> None:
    for name in ("shore.shp", "shore.dbf", "Thumbs.db", "北岸/说明.txt"):
        market.file(f"shore/{name}")
    shore = str(market.network.directory / "shore")
    told = market.run("sell", shore, "--title", "Shore", *TERMS, "--dry-run", "--as", OWNER)
    expect(f"the litter and the option are named: {told}", "Thumbs.db is left out" in told and "--zip" in told)
    asset = market.sell(shore, "--zip", *TERMS)["asset"]
    expect("a later run remembers --zip", market.sell(shore + "/")["asset"] == asset)
    (packed,) = market.network.root.rglob("shore.zip")
    market.file("shore/shore.prj")
    market.refused("NOT_AS_REGISTERED", asset, shore)
    with zipfile.ZipFile(packed) as archive:
        expect("the registered ZIP file stays whole",
               archive.testzip() is None and archive.namelist() == ["shore.dbf", "shore.shp", "北岸/说明.txt"])
    for number in range(260):
        market.file(f"many/{number}.csv")
    told = market.run("sell", str(market.network.directory / "many"), *TERMS, "--dry-run", "--as", PARTNER, code=3)
    expect(f"the quota is foreseen: {told[-900:]}", "4 of 260" in told and "certifies" in told)


def sell_variations(bin_dir: str) -> None:
    """Changed terms, operators, co-owners, and what the policy asks of special data."""
    with open_market(bin_dir) as market:
        second_thoughts(market)
        waiting_and_freeze(market)
        other_parties(market)
        faulty_files(market)
        unpayable_product(market)
        requirements(market)
        private_affairs(market)
    with open_market(bin_dir, "--strict") as market:
        raw_public_data(market)
    with open_market(bin_dir, "--rules", "2") as market:
        unsellable_listing(market)


def sell_series(bin_dir: str) -> None:
    """A series gets two plans from one approval of the offices, and stays on sale through a new price and an extension."""
    with open_market(bin_dir) as market:
        def on_sale() -> dict[str, str]:
            listings = market.get("/v1/market/listings?open=true&details=true")["listings"]
            return {one["about"]["plan"]["name"]: one["terms"]["price"]["amount"] for one in listings}

        first = market.file("rain/2026-12-27.csv")
        asset = market.sell(first, *TERMS, "--updates", "daily", "--history", "all", "--plan", "quarter")["asset"]
        market.sell(first, "--plan", "year", "--price", "1,500.00:CNY", "--term", "365d")
        market.decide("secrecy-authority", "sector-authority")
        market.sell(first)
        market.decide("data-exchange")
        expect(f"both plans are open: {on_sale()}", on_sale() == {"quarter": "50000", "year": "150000"})
        [edition] = market.get(f"/v1/assets/{asset}/editions")["editions"]
        expect(f"the file is edition 1: {edition}", edition["date"] == "2026-12-27" and edition["state"] == "OK")
        told = market.run("sell", "--asset", asset, "--plan", "year", "--price", "1,600.00:CNY", "--as", OWNER)
        expect(f"the seller is told what the change means: {told}", "stay on sale" in told and "Nobody holds" in told)
        expect("the old price holds meanwhile", on_sale() == {"quarter": "50000", "year": "150000"})
        longer = market.sell("--asset", asset, "--plan", "quarter", "--until", "+1500d")
        expect(f"a later end brings a longer right: {longer}", longer["signed"] == ["grant", "offer"])
        market.decide("data-exchange")
        expect("only one plan has a new price", on_sale() == {"quarter": "50000", "year": "160000"})
        market.refused("NOT_AS_REGISTERED", f"sanquan publish {asset}", market.file("rain/2026-12-28.csv"), "--asset", asset)


def sell_many(bin_dir: str) -> None:
    """Runs that are killed or race each other register and list every file of a table once."""
    with open_market(bin_dir) as market:
        names = [f"day-{number}.csv" for number in range(20)]
        for name in names:
            market.file(f"data/{name}")
        table = market.file("offers.csv", "文件;名称;价格（元）\n" + "".join(f"data/{name};雨量 {name};12,50\n" for name in names))
        arguments = ("--table", table, "--sector", "Tourism", "--term", "30d")
        hits = []  # a run that finds nothing left to sign ends by itself

        def kill_and_race() -> None:
            for _ in range(3):
                before = market.network.height()
                with market.start_selling(*arguments) as run:
                    reach(lambda before=before: market.network.height() > before, run)
                    hits.append(try_kill(run))
            for run in [market.start_selling(*arguments) for _ in range(2)]:
                output = run.communicate(timeout=120)[0]
                expect(f"a racing run succeeds: {output}", run.returncode == 0)

        kill_and_race()
        expect("each is registered once", len(market.get("/v1/assets")["assets"]) == len(names))
        market.decide("secrecy-authority", "sector-authority")
        kill_and_race()
        expect("a run was killed", any(hits))
        with market.start_selling(str(market.network.directory / "data"), "--wait") as waiting:
            market.decide("data-exchange")
            sales = json.loads(waiting.communicate(timeout=120)[0])["sales"]
        expect(f"--wait ends when all are open: {sales}", all(sale["on_sale"] for sale in sales))
        expect("each is listed once", [one["terms"]["price"]["amount"] for one in market.listings()] == ["1250"] * len(names))
        folders(market)


CASES = [sell, sell_series, sell_variations, sell_many]

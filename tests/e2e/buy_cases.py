"""The buyer's side with an honest seller: search, buy and fetch."""

import contextlib
import json
import os
import pathlib
import pty
import shlex
import shutil
import subprocess
from collections.abc import Iterator
from datetime import date, timedelta

from account_requests import decide_account_requests
from network import expect, kill, wait_for
from trade_fixture import BUYER, PRICE, SELLER, TERMS, Json, Trade

RAIN = b"day,millimetres\n" + b"".join(b"%d,%d\n" % (day, day * 7 % 31) for day in range(40_000))
EVIDENCE = "9f" * 32


@contextlib.contextmanager
def rain_on_sale(bin_dir: str, *flags: str, strict: bool = True) -> Iterator[tuple[Trade, Json]]:
    with Trade(bin_dir, strict=strict) as trade:
        (trade.home(SELLER) / "rain.csv").write_bytes(RAIN)
        yield trade, trade.sell("rain.csv", "--title", "Daily rainfall", *flags)


def files_named(trade: Trade, name: str) -> list[str]:
    return sorted(path.name for path in trade.home(BUYER).glob(name + "*"))


def has_rain(trade: Trade, name: str) -> None:
    expect(f"{name} is the seller's file", (trade.home(BUYER) / name).read_bytes() == RAIN)


def size_of(path: pathlib.Path) -> int:
    with contextlib.suppress(FileNotFoundError):
        return path.stat().st_size
    return 0


def start_slowly(trade: Trade, name: str, *words: str) -> subprocess.Popen[bytes]:
    """Returns in the middle of the download."""
    log = trade.network.directory / "slow.log"
    child = trade.start(BUYER, *words, "-o", name, "--limit-rate", "64K", log=log)
    wait_for(lambda: f"the download begins: {log.read_text()}", lambda: size_of(trade.home(BUYER) / f"{name}.part") > 1)
    return child


def search(trade: Trade, *words: str) -> list[Json]:
    return [json.loads(line) for line in trade.run(BUYER, "--json", "market", "search", *words).stdout.splitlines()]


def sell_through_operator(trade: Trade, asset: str) -> str:
    for office in ("secrecy-authority", "sector-authority"):
        trade.run(office, "approve", asset, "--wait")
    trade.run(SELLER, "sell", "wind.csv")
    listing = str(trade.answer("platform-company", "sell", trade.home(SELLER) / "wind.csv", "--asset", asset, *TERMS)["listing"])
    trade.run("data-exchange", "approve", listing)
    return listing


def whole_trade(bin_dir: str) -> None:
    """A file is sold, found, bought and paid for; each party holds only its own key."""
    with Trade(bin_dir) as trade:
        (trade.home(SELLER) / "rain.csv").write_bytes(RAIN)
        (trade.home(SELLER) / "wind.csv").write_bytes(b"day,knots\n1,12\n")
        wind = trade.answer(SELLER, "sell", "wind.csv", "--title", "Wind", *TERMS, "--operator", "platform-company",
                            "--owners-share", "6000")["asset"]
        sale = trade.sell("rain.csv", "--title", "Daily rainfall", "--description", "湖区逐日降雨量")
        before = trade.balance(BUYER)
        trade.refused("NO_SERVICE", BUYER, "buy", sale["listing"], "-o", "rain.csv", "--patience", "1ms")
        trade.serve()

        table = trade.run(BUYER, "market", "search", "rain").stdout
        expect(f"the search shows the offer: {table}", all(
            text in table for text in (sale["listing"], "Daily rainfall", "Lake Weather", "CNY 500.00", "90 d", "降雨量")))
        found = search(trade, "降雨")
        expect(f"it hides the split: {found}", len(found) == 1 and not found[0]["terms"]["split"])
        expect("other words find nothing", not search(trade, "rain", "snow"))

        done = trade.run(BUYER, "buy", sale["listing"], "-o", "rain.csv")
        expect(f"the warning comes first: {done.stderr}", done.stderr.startswith("Accepting ends your right to complain"))
        expect(f"the terms follow: {done.stderr}", all(
            text in done.stderr for text in ("Daily rainfall", "Lake Weather", "CNY 500.00", "90 d")))
        has_rain(trade, "rain.csv")
        expect("only the file and its voucher remain", files_named(trade, "rain") == ["rain.csv", "rain.csv.voucher"])
        again = trade.answer(BUYER, "buy", sale["listing"], "-o", "rain.csv")
        expect(f"the same command orders nothing: {again}", again["status"] == "SETTLED" and not again["ordered"])
        expect("the price was paid once", (trade.balance(BUYER), trade.balance(SELLER)) == (before - PRICE, PRICE))
        proven = json.loads(trade.network.cli("--json", "verify", str(trade.home(BUYER) / "rain.csv.voucher")).stdout)
        printed = shlex.split(done.stdout.splitlines()[-1])
        subprocess.run([trade.program, *printed[1:]], cwd=shutil.copytree(
            trade.home(BUYER), trade.network.directory / "outsider", ignore=shutil.ignore_patterns("client.toml")),
            stdout=subprocess.DEVNULL, check=True, timeout=60)
        expect(f"the voucher proves this trade: {proven}", proven["trade"]["id"] == again["order"])
        trade.run(BUYER, "fetch", sale["asset"], "-o", "copy.csv")
        has_rain(trade, "copy.csv")
        trade.refused("ACCESS_UNKNOWN", "platform-company", "fetch", again["grant"], "-o", "taken.csv")

        listing = sell_through_operator(trade, wind)
        trade.serve(alias="platform-company")
        trade.run(BUYER, "buy", listing, "-o", "wind.csv")
        shares = (trade.balance(SELLER) - PRICE, trade.balance("platform-company"))
        expect(f"the owner gets 60% of the operator's sale: {shares}", shares == (30_000, 20_000))
        decide_account_requests(trade)


def on_terminal(trade: Trade, typed: str, *words: str) -> tuple[int, str]:
    outer, inner = pty.openpty()
    os.write(outer, typed.encode())
    done = subprocess.run([trade.program, *words, "--as", BUYER], cwd=trade.home(BUYER), stdin=inner, stderr=inner,
                          stdout=subprocess.DEVNULL, check=False, timeout=60)
    shown = os.read(outer, 65_536).decode()
    os.close(inner)
    os.close(outer)
    return done.returncode, shown


def orders_nothing(trade: Trade, listing: str) -> None:
    before = trade.balance(BUYER)
    buy = ("buy", listing, "-o", "rain.csv")
    trade.refused("PRICE_ABOVE_LIMIT", BUYER, *buy, "--max-price", "499.99:CNY")
    trade.refused("IO", BUYER, *buy, "--voucher", "missing/rain.voucher")
    code, shown = on_terminal(trade, "n\n", *buy)
    expect(f"a person is asked: {shown}", code == 3 and "[y/N]" in shown and "NOT_CONFIRMED" in shown)
    expect("nothing was paid or written", trade.balance(BUYER) == before and not files_named(trade, "rain"))


def refunds_when_overdue(trade: Trade, listing: str) -> None:
    before = trade.balance(BUYER)
    buy = ("buy", listing, "-o", "late.csv", "--reference", "late", "--patience", "200ms")
    expect("no order", "Nothing was ordered" in trade.refused("SELLER_UNREACHABLE", BUYER, *buy))
    advice = trade.refused("SELLER_UNREACHABLE", BUYER, *buy, "--order-anyway", "--deliver-within", "2s")
    expect(f"the money is in escrow: {advice}", "money back" in advice and trade.balance(BUYER) == before - PRICE)
    wait_for("the refund", lambda: "ORDER_REFUNDED" in trade.run(BUYER, *buy, code=None).stderr)
    trade.refused("ORDER_REFUNDED", BUYER, *buy)
    expect("the money is back, and stays", trade.balance(BUYER) == before)


def hidden_from_strangers(trade: Trade, listing: str) -> None:
    node = trade.network.validators[0]
    for query in ("q=rain", "details=true", "open=true"):
        page = wait_for(f"an answer to {query}", lambda query=query: node.get("/v1/market/listings?" + query))
        expect(f"a stranger finds no restricted asset: {page}", page["listings"] == [])
    for query in ("q=rain&at=1", "open=yes", "q=" + "a" * 513, "q=%FF"):
        expect(f"{query} is malformed", node.ask("/v1/market/listings?" + query)[0] == 400)
    expect("a member finds it", [one["id"] for one in search(trade, "rain")] == [listing])


def buy_choices(bin_dir: str) -> None:
    """What keeps `buy` from ordering; inspection, complaint, refund, and two copies at once."""
    with rain_on_sale(bin_dir, "--access", "RESTRICTED_PUBLIC") as (trade, sale):
        listing = sale["listing"]
        hidden_from_strangers(trade, listing)
        service = trade.serve()
        orders_nothing(trade, listing)
        before = trade.balance(BUYER)

        seen = trade.answer(BUYER, "buy", listing, "-o", "rain.csv", "--inspect", "--max-price", "500.00:CNY")
        expect(f"it stops before accepting: {seen}", seen["status"] == "DELIVERED" and "complaint_deadline_ms" in seen)
        has_rain(trade, "rain.csv")
        service.stop()
        expect("a person accepts, and needs no service", on_terminal(trade, "y\n", "buy", listing, "-o", "rain.csv")[0] == 0)
        expect("it is settled", trade.order(seen["order"])["status"] == "SETTLED")
        refunds_when_overdue(trade, listing)
        service.start()

        second = ("buy", listing, "-o", "second.csv", "--reference", "second")
        trade.run(BUYER, *second, "--inspect")
        expect("it complains", trade.answer(BUYER, *second, "--complain", "half is missing")["status"] == "COMPLAINED")
        trade.refused("ORDER_DISPUTED", BUYER, *second)
        trade.refused("REFERENCE_USED", BUYER, "buy", trade.offer(sale), "-o", "other.csv", "--reference", "second")

        logs = [trade.network.directory / f"copy-{number}.log" for number in range(4)]
        copies = [trade.start(BUYER, "buy", listing, "-o", f"twin-{number % 2}.csv", "--reference", "twins", log=log)
                  for number, log in enumerate(logs)]
        for copy, log in zip(copies, logs, strict=True):
            code = copy.wait(timeout=60)
            expect(f"each copy ends well: {log.read_text()}", code == 0)
        has_rain(trade, "twin-0.csv")
        has_rain(trade, "twin-1.csv")
        expect("three purchases cost three prices", trade.balance(BUYER) == before - 3 * PRICE)

        trade.run(SELLER, "market", "change", "--listing", listing, "--change", "PAUSE")
        expect("a paused listing is not found", listing not in [one["id"] for one in search(trade)])
        trade.refused("LISTING_STATUS", BUYER, "buy", listing, "-o", "paused.csv", "--reference", "paused")


def counted_licence(trade: Trade, sale: Json) -> None:
    listing = trade.offer(sale, "--constraint", "count:lteq:2", "--purpose", "research", "tourism")
    expect("the search uses plain words", "uses at most 2" in trade.run(BUYER, "market", "search").stdout)
    trade.refused("PURPOSE_NOT_OFFERED", BUYER, "buy", listing, "-o", "counted.csv")
    trade.run(BUYER, "buy", listing, "-o", "counted.csv", "--purpose", "research")
    trade.refused("ACCESS_USE_NEEDED", BUYER, "buy", listing, "-o", "elsewhere.csv")
    for name in ("first.csv", "last.csv"):
        child = start_slowly(trade, name, "fetch", listing)
        kill(child)
        expect("resuming names the use", trade.answer(BUYER, "fetch", listing, "-o", name)["use"])
        has_rain(trade, name)
    trade.refused("USE_COUNT_EXCEEDED", BUYER, "fetch", listing, "-o", "third.csv")


def paid_grant(trade: Trade, asset: str) -> None:
    grant = trade.subject(SELLER, "right", "grant", "--asset", asset, "--holder", trade.id_of(BUYER), "--right", "USAGE",
                          "--action", "USE", "--until", "+30d", "--constraint", "payAmount:eq:5.00:CNY")
    before = trade.balance(BUYER)
    trade.refused("PRICE_ABOVE_LIMIT", BUYER, "fetch", grant, "-o", "paid.csv", "--max-price", "4.99:CNY")
    trade.refused("DOWNLOAD_TOO_LARGE", BUYER, "fetch", grant, "-o", "paid.csv", "--max-size", "1K")
    for _ in range(2):
        trade.run(BUYER, "fetch", grant, "-o", "paid.csv")
    has_rain(trade, "paid.csv")
    expect("one download is paid once", trade.balance(BUYER) == before - 500)
    trade.run(SELLER, "right", "revoke", "--grant", grant, "--reason", "ended")
    trade.refused("GRANT_REVOKED", BUYER, "fetch", grant, "-o", "revoked.csv")


def with_authority(trade: Trade, *words: str) -> None:
    file = str(trade.network.directory / f"{trade.reference()}.tx")
    trade.run(SELLER, *words, "--also", "sector-authority", "--out", file)
    trade.run("sector-authority", "cosign", file)
    trade.network.cli("submit", file)


def open_channel(trade: Trade) -> None:
    (trade.home(SELLER) / "open.csv").write_bytes(b"1")
    asset = trade.sell("open.csv", "--title", "One byte")["asset"]
    trade.refused("ACCESS_NOT_OPEN", BUYER, "fetch", asset, "-o", "open.csv")
    with_authority(trade, "asset", "channel", "--asset", asset, "--channel", "CHANNEL_OPEN")
    expect("anybody gets it", trade.answer(BUYER, "fetch", asset, "-o", "open.csv")["bytes"] == 1)


def licence_kinds(bin_dir: str) -> None:
    """A salted file under counted, paid, free and ended licences; the open channel; a freeze."""
    with rain_on_sale(bin_dir, "--salt", "5a" * 32) as (trade, sale):
        trade.serve()
        counted_licence(trade, sale)
        paid_grant(trade, sale["asset"])
        open_channel(trade)

        # It comes first, because it would continue the free licence.
        short = trade.offer(sale, term="1s")
        ending = trade.answer(BUYER, "buy", short, "-o", "short.csv", "--reference", "short")["order"]

        def has_ended() -> bool:
            trade.network.submit(1)  # block time moves only with a block
            return trade.run(BUYER, "fetch", ending, "-o", "short.csv", code=None).returncode != 0

        wait_for("the licence ends", has_ended)
        trade.refused("GRANT_EXPIRED", BUYER, "fetch", ending, "-o", "ended.csv")

        before = trade.balance(BUYER)
        free = trade.offer(sale, free=True)
        buy = ("buy", free, "-o", "free.csv", "--reference", "free")
        trade.run(BUYER, *buy, "--max-price", "0.00:CNY", "--inspect")
        grant = trade.answer(BUYER, *buy)["grant"]
        expect("a free licence costs nothing", trade.balance(BUYER) == before)
        expect("the salt is kept", files_named(trade, "free") == ["free.csv", "free.csv.salt", "free.csv.voucher"])
        expect("fetch prefers it to one that counts", trade.answer(BUYER, "fetch", sale["asset"], "-o", "a.csv")["grant"] == grant)

        trade.run("secrecy-authority", "govern", "freeze", "--subject", f"asset/{sale['asset']}", "--reason", "a leak",
                  "--evidence", EVIDENCE, "--until", "+30m")
        for alias, what in ((BUYER, grant), ("platform-company", sale["asset"])):
            advice = trade.refused("SUBJECT_FROZEN", alias, "fetch", what, "-o", "frozen.csv")
            expect(f"no licence would help: {advice}", "search" not in advice)
        expect("no byte came", not files_named(trade, "ended") and not files_named(trade, "frozen"))


def printed_command(advice: str, number: int) -> list[str]:
    """Its words after `sanquan`, without the `--as` that the fixture adds."""
    line = [line for line in advice.splitlines() if line.startswith("    sanquan ")][number]
    return shlex.split(line.replace(f" --as {BUYER}", ""))[1:]


def relisted(trade: Trade, sale: Json) -> None:
    before, first, second = trade.balance(BUYER), sale["listing"], trade.offer(sale)
    child = start_slowly(trade, "rain.csv", "buy", first)
    kill(child)
    done = trade.answer(BUYER, "buy", second, "-o", "rain.csv")
    expect(f"it continues the first order: {done}", (done["listing"], done["status"], done["ordered"]) == (first, "SETTLED", False))
    advice = trade.refused("ALREADY_BOUGHT", BUYER, "buy", second, "-o", "rain.csv")
    expect(f"it names the earlier purchase: {advice}", trade.answer(BUYER, *printed_command(advice, 0))["order"] == done["order"])
    expect("one price was paid", trade.balance(BUYER) == before - PRICE)

    voucher = (trade.home(BUYER) / "rain.csv.voucher").read_bytes()
    for _ in range(2):
        again = trade.answer(BUYER, *printed_command(advice, 1))
        expect(f"the second voucher has its own name: {again}", again["voucher"] == f"rain.csv.{again['order']}.voucher")
    expect("the first voucher stays", (trade.home(BUYER) / "rain.csv.voucher").read_bytes() == voucher)
    expect("buying again on purpose pays again", trade.balance(BUYER) == before - 2 * PRICE)


def other_holdings(trade: Trade, sale: Json) -> None:
    listing, second = sale["listing"], trade.offer(sale, term="30d")
    buy = ("buy", listing, "-o", "wind.csv")
    grant = trade.subject(SELLER, "right", "grant", "--asset", sale["asset"], "--holder", trade.id_of(BUYER), "--right", "USAGE",
                          "--action", "USE", "--until", "+30d")
    trade.run(BUYER, *printed_command(trade.refused("ALREADY_BOUGHT", BUYER, *buy), 0))
    trade.run(SELLER, "right", "revoke", "--grant", grant, "--reason", "ended")

    order = trade.subject(BUYER, "trade", "order", "--listing", second, "--price", "500.00:CNY", "--reference", "own",
                          "--deliver-by", "+1h", "--accept-by", "+7d", "--purpose", "research")
    expect("an order under its own reference is named", "--reference own" in trade.refused("ALREADY_BOUGHT", BUYER, *buy))
    trade.run(SELLER, "trade", "cancel", "--order", order, "--reason", "not today")

    before = trade.balance(BUYER)
    copies = [trade.start(BUYER, "buy", one, "-o", f"{one}.csv", log=trade.network.directory / f"{one}.log") for one in (listing, second)]
    codes = [copy.wait(timeout=60) for copy in copies]
    expect(f"two listings at once cost one price: {codes}", 0 in codes and trade.balance(BUYER) == before - PRICE)


def without_download(trade: Trade, listing: str, code: str) -> None:
    before = trade.balance(BUYER)
    rows = trade.run(BUYER, "market", "search").stdout.splitlines()
    marked = [row.split()[0] for row in rows if "(no download)" in row]
    expect(f"the search marks it, but not all: {rows}", listing in marked and len(marked) < len(rows) - 1)
    advice = trade.refused(code, BUYER, "buy", listing, "-o", "never.csv", "--reference", "never", "--order-anyway")
    expect(f"nothing is ordered: {advice}", "no download" in advice and trade.balance(BUYER) == before)


def silent_buyer(trade: Trade, listing: str) -> None:
    buy = ("buy", listing, "-o", "silent.csv", "--reference", "silent", "--inspect")
    order = trade.answer(BUYER, *buy, "--deliver-within", "3s", "--accept-within", "6s")["order"]
    wait_for("the time to complain ends", lambda: "--complain" not in trade.run(BUYER, *buy).stdout)
    advice = trade.run(BUYER, "fetch", order, "-o", "silent.csv").stdout
    expect(f"no deadline is named: {advice}", "has ended" in advice and "Accept or complain" not in advice)
    trade.run(BUYER, *printed_command(advice, 0))


def bought_once(bin_dir: str) -> None:
    """One asset is paid for once, whichever listing is named; nothing is ordered that cannot be downloaded."""
    with rain_on_sale(bin_dir, strict=False) as (trade, sale):
        (trade.home(SELLER) / "wind.csv").write_bytes(b"day,knots\n1,12\n")
        wind = trade.sell("wind.csv", "--title", "Wind")
        trade.serve()
        relisted(trade, sale)
        other_holdings(trade, wind)
        later = trade.offer(sale, "--constraint", f"dateTime:gteq:{date.today() + timedelta(days=9)}")
        without_download(trade, later, "USE_OUTSIDE_TIME")
        with_authority(trade, "asset", "revise", "--asset", wind["asset"], "--source-class", "PUBLIC_DATA", "--reason", "it is public")
        trade.run("secrecy-authority", "approve", wind["asset"])
        without_download(trade, wind["listing"], "ACCESS_RAW_PUBLIC_DATA")
        silent_buyer(trade, sale["listing"])
        advice = trade.run(BUYER, "buy", sale["listing"], "-o", "rain.csv", "--reference", "订单-1", code=None).stderr
        expect(f"it says what a reference may hold: {advice}", "outside ASCII" in advice)
        trade.refused("OWNER_HAS_NO_DOWNLOAD", SELLER, "fetch", sale["asset"], "-o", "own.csv")


CASES = [whole_trade, buy_choices, licence_kinds, bought_once]

"""`sanquan mirror` against three real PostgreSQL servers. The node's own journal, records and reports are the reference."""

import contextlib
import datetime
import json
import pathlib
import subprocess

from deal_cases import rows_of
from guarantees.play import AUDITOR, BANK, DAY, EX, Play, cny, digest
from guarantees.sales import sale
from guarantees.shares import product_of
from network import Network, expect, wait_for
from postgres import Postgres

AWKWARD = "\\N \\u0000 ');-- \"三权\" %s"
YEAR_10000 = 253_402_300_800_000
EPOCH = datetime.datetime(1970, 1, 1, tzinfo=datetime.UTC)
KEPT_REPORTS = ("catalogue", "platforms", "scorecard", "due", "targets", "plan", "requests", "disclosure")
NOT_IN_SQL = {("market_day_refusals", "reason"), ("descendants_totals", "shown")}


def command(main, *shards, reader=AUDITOR):
    return ["mirror", "--as", reader, "--postgres", main, *(word for shard in shards for word in ("--shard", shard))]


@contextlib.contextmanager
def following(network, words):
    """Runs the mirror in the background, yields its log, and ends it with SIGKILL."""
    log = network.directory / "mirror.log"
    with open(log, "wb") as output:
        process = subprocess.Popen([network.bin_dir / "sanquan", "--profile", network.root, *words], stdout=output, stderr=output)
    try:
        wait_for(lambda: f"the mirror starts: {log.read_text()}", lambda: "Mirrored" in log.read_text())
        yield log
    finally:
        process.kill()
        process.wait()


def cursor(main):
    return int(main.run("SELECT height FROM sanquan.cursor"))


def trade(play):
    """Sales beyond 64 bits, a product's settled and open orders, an emptied balance and a refusal. Returns the source."""
    owner, maker, buyer = play.member("owner"), play.member("maker"), play.member("buyer", 10**25)
    source, other, sold = (play.do(owner, "register_asset", **play.registration(owner, name, sector=sector))
                           for name, sector in ((AWKWARD, "S01"), ("other", "S01"), ("sold", "S09")))
    product, grant = product_of(play, maker, {play.certify(one): play.operate(owner, one, maker) for one in (source, other)})
    play.certify(sold)
    for seller, payer, fen in ((owner, buyer, 10**24 + 1), (buyer, owner, 7), (owner, buyer, 300)):
        play.do([payer, seller], "trade_ownership", **sale(play, sold, seller, payer, fen))
    listing = play.listing(owner, product, maker, grant)
    order = play.order(buyer, listing)
    play.do(maker, "deliver", order=order, delivered=digest(source + other))
    play.do(buyer, "accept_delivery", order=order, received=digest(source + other))
    play.do(EX, "settle_order", order=order)
    play.order(play.member("spender", 10_000), listing)
    play.attempt(BANK, "issue_money", to=buyer, money=cny(1), reference=AWKWARD)
    play.attempt(buyer, "issue_money", to=buyer, money=cny(1), reference="refused")
    return source


def subscribe(play):
    """A series with a correction, and a subscription that is renewed and partly refunded from its deposit."""
    owner, seller, buyer = play.member("weather"), play.member("shop"), play.member("ferry", 20_000)
    entry = play.registration(owner, "rain")
    entry["dataset"] |= {"real_time": True, "accrual_periodicity": "R/P1D"}
    asset = play.certify(play.do(owner, "register_asset", **entry))
    listing = play.listing(owner, asset, seller, play.operate(owner, asset, seller), plan={"subscription": True})
    for content, note in (("monday", {"note": AWKWARD}), ("fixed", {"replaces": 2})):
        play.do(owner, "record_collection", asset=asset, content=digest(content), edition={"size": "9", **note})
    order = ""
    for _ in range(2):
        order = play.order(buyer, listing, renews=order)
        play.do(seller, "deliver", order=order, delivered=digest("fixed"))
        play.do(buyer, "accept_delivery", order=order, received=digest("fixed"))
        play.do(buyer, "settle_order", order=order)
    play.do(seller, "refund_order", reference="goodwill", order=order, money=cny(2_000))


def shows_subscription(main):
    for query, wanted in (
            ("editions, on_time, late, period_ms FROM sanquan.series", f"3|1|0|{DAY}"),
            ("number, size, replaces, status FROM sanquan.editions WHERE number = 3", "3|9|2|EDITION_PUBLISHED"),
            ("drawn, rest FROM sanquan.deposits JOIN sanquan.renewals USING (id)", "2000|8000"),
            ("sum(rest) FROM sanquan.deposits", "18000"),
            ("amount FROM sanquan.refunds", "2000"),
            ("amount FROM sanquan.journal WHERE detail = 'BY_SELLER'", "2000"),
            ("outstanding - held - escrow FROM sanquan.money WHERE currency = 'CNY'", "0")):
        found = main.run(f"SELECT {query}")
        expect(f"{query} gives {wanted}: {found}", found == wanted)


def same_table(view, table, found):
    def cell(row, column):
        value = row[column["name"]]
        if value and column["type"] == "time":
            return value if value == "infinity" else str(round((datetime.datetime.fromisoformat(value) - EPOCH).total_seconds() * 1000))
        return value

    def wanted(row, column):
        value = row.get(column["name"])
        return "infinity" if value and column["type"] == "time" and int(value) >= YEAR_10000 else value
    columns = [one for one in table["columns"] if (view, one["name"]) not in NOT_IN_SQL]
    ours = sorted(json.dumps([cell(row, one) for one in columns], sort_keys=True) for row in found)
    theirs = sorted(json.dumps([wanted(row, one) for one in columns], sort_keys=True) for row in table["rows"])
    expect(f"{view} has {len(ours)} of {len(theirs)} rows, and these differ: {set(ours) ^ set(theirs)}", ours == theirs)


def same_journal(play, main):
    table = json.loads(play.cli("--json", "journal", "--as", AUDITOR, "--at", str(cursor(main))).stdout)["tables"][0]
    same_table("journal", table, main.rows("TABLE sanquan.journal"))
    expect("the movements add up to the balances", not main.rows(
        "SELECT party FROM (SELECT party, currency, amount FROM sanquan.movements UNION ALL "
        "SELECT party, currency, -amount FROM sanquan.balances) sides GROUP BY party, currency HAVING sum(amount) <> 0"))


def same_records(play, main):
    for kind in ("asset", "organisation", "grant", "order", "balance"):
        records = json.loads(play.cli("get", f"/v1/records?key={kind}/&limit=500", "--as", AUDITOR).stdout, parse_int=str)["records"]
        records = [{"key": one["key"], "record": one["record"]} for one in records]
        expect(f"the {kind} records are equal", records and records == main.rows(
            f"SELECT type || '/' || id AS key, record FROM sanquan.records WHERE type = '{kind}' ORDER BY id"))
        expect(f"the view shows every {kind}", len(main.rows(f"TABLE sanquan.{kind}s")) == len(records))


def same_reports(play, main, source, **login):
    height = main.run("SELECT height FROM sanquan.cursor", **login)
    day = main.run("SELECT max(day) FROM sanquan.trades", **login)
    for name, query, condition in (("market-day", f"&day={day}&top=1000", f"day = '{day}'"), ("money", "", "true"),
                                   ("descendants", f"&asset={source}", f"source = '{source}'"),
                                   *((name, "", f"height = {height}") for name in KEPT_REPORTS)):
        report = play.get(f"/v1/reports/{name}?at={height}{query}")
        expect(f"{name} has rows", name in ("plan", "requests", "disclosure") or any(table["rows"] for table in report["tables"]))
        for table in report["tables"]:
            view = name if table["name"] == name else f"{name}_{table['name']}".replace("-", "_")
            same_table(view, table, main.rows(f"SELECT * FROM sanquan.{view} WHERE {condition}", **login))


def same_deals(play, main, **login):
    [table] = play.get("/v1/deals?limit=5000")["tables"]
    table["columns"] = [one for one in table["columns"] if one["name"] not in ("grant", "from", "until", "revoked", "editions")]
    same_table("deals", table, main.rows("TABLE sanquan.deals", **login))
    parts = {"columns": [{"name": name, "type": "text"} for name in ("deal", "payee", "source", "received")],
             "rows": [part for part in rows_of(play.network, "/v1/deals?table=parts") if part["received"] != "0"]}
    same_table("deal_parts", parts, main.rows(
        "SELECT deal, payee, source, sum(received) AS received FROM sanquan.deal_parts GROUP BY 1, 2, 3 HAVING sum(received) <> 0",
        **login))
    net = main.run("SELECT sum(net) FROM sanquan.deal_turnover", **login)
    expect(f"the turnover {net} is that of the deals", int(net) == sum(int(deal["net"]) for deal in table["rows"]))


def migrates(play, main):
    """A database with the schema of release a6ea7f9c has copied every block, and fetches the deals of those blocks again."""
    main.run("CREATE DATABASE earlier")
    files = sorted((pathlib.Path(__file__).parents[2] / "client/mirror/sql").glob("00[1-6]_*.sql"))
    tables = {name: main.run(f"SELECT json_agg(one) FROM sanquan_store.{name} one", database="plain") for name in ("mirror", "blocks")}
    days = main.run("SELECT DISTINCT day FROM sanquan.blocks", database="plain").split()
    for sql in ("CREATE SCHEMA sanquan_store; CREATE TABLE sanquan_store.migrations AS SELECT generate_series(1, 6) AS version",
                *(file.read_text() for file in files), *(f"CALL add_month('{day}')" for day in days),
                *(f"INSERT INTO sanquan_store.{name} SELECT * FROM json_populate_recordset(NULL::sanquan_store.{name}, '{rows}')"
                  for name, rows in tables.items())):
        main.run("SET search_path = sanquan, sanquan_store; " + sql, database="earlier")
    for flags in ((), ("--rebuild",)):
        play.cli(*command(main.uri("earlier")), "--once", *flags)
        same_deals(play, main, database="earlier")


def outages(play, main, shard, words):
    network = play.network
    with following(network, words) as log:
        for server in (shard, main):
            load = network.load(30, connections=2)
            server.kill()
            expect("a view fails instead of leaving rows out", main.attempt("TABLE sanquan.market_day_totals").returncode != 0)
            load.finish()
            server.start()
            wait_for(lambda: f"the mirror catches up: {log.read_text()}", lambda: cursor(main) == network.height())
        expect("a second writer is refused", "another `sanquan mirror`" in play.cli(*words, "--once", check=False).stderr)
    same_journal(play, main)


def unconfirmed_rows(play, main, shards, words):
    """The mirror stops between a shard's commit and the main database's."""
    main.run("ALTER TABLE sanquan_store.blocks ADD CONSTRAINT stop CHECK (shard = 0) NOT VALID")
    play.network.submit(3)
    expect("the mirror stops", play.cli(*words, "--once", check=False).returncode == 1)
    expect("a shard is ahead", any(one.run(f"SELECT id FROM sanquan_store.journal WHERE height > {cursor(main)}") for one in shards))
    same_journal(play, main)
    main.run("ALTER TABLE sanquan_store.blocks DROP CONSTRAINT stop")


def mistakes(play, main, first, second):
    def refused(text, words):
        done = play.cli(*words, "--once", check=False)
        expect(f"{words} says {text}: {done.stderr}", done.returncode != 0 and text in done.stderr and "s3cret" not in done.stderr)
    refused("FORBIDDEN", command(main.uri(), first, second, reader=EX))
    refused("not a connection URI", command("postgresql://admin:s3cret@[/"))
    refused("does not exist", command(main.uri("missing", "admin:s3cret")))
    refused("has 2 shard", command(main.uri()))
    refused("original order", command(main.uri(), second, first))
    refused("pass it with --shard", command(first))
    refused("another mirror", command(main.uri("plain"), first))
    main.run("UPDATE sanquan_store.mirror SET chain = 'other'")
    refused("another ledger", command(main.uri()))
    main.run("INSERT INTO sanquan_store.migrations SELECT max(version) + 1 FROM sanquan_store.migrations")
    refused("newer release", command(main.uri()))


def mirror(bin_dir):
    """The SQL views equal the node's answers, on one server and on three, after crashes and the loss of a shard."""
    with Postgres() as main, Postgres() as first, Postgres() as second, Network(bin_dir, validators=1, kind="demo") as network:
        network.start()
        for server in (main, first, second):
            server.start()
        play = Play(network)
        for shards in ((), (first.uri(),)):
            network.submit(2)
            play.cli(*command(main.uri(), *shards), "--once")
        words = command(main.uri(), first.uri(), second.uri())
        with following(network, words):
            subscribe(play)
            source = trade(play)
        outages(play, main, first, words)
        unconfirmed_rows(play, main, (first, second), words)

        second.run("CREATE DATABASE replacement")
        shards = first.uri(), second.uri("replacement")
        second.run("DROP SCHEMA sanquan, sanquan_store CASCADE")
        expect("the mirror refills a lost shard", "lost rows" in play.cli(*command(main.uri(), *shards), "--once").stderr)
        same_journal(play, main)
        same_records(play, main)
        shows_subscription(main)
        same_deals(play, main)
        main.run("CREATE USER analyst; GRANT USAGE ON SCHEMA sanquan TO analyst; GRANT SELECT ON ALL TABLES IN SCHEMA sanquan TO analyst")
        same_reports(play, main, source, user="analyst")
        for view in ("totals", "sectors", "sellers", "buyers", "refusals"):
            plan = main.run(f"EXPLAIN VERBOSE SELECT * FROM sanquan.market_day_{view} WHERE day = '2027-01-31'")
            expect(f"both shards filter and aggregate:\n{plan}",
                   sum(all(word in line for word in ("Remote SQL", "2027", "GROUP BY")) for line in plan.splitlines()) == 2)

        main.run("CREATE DATABASE plain OWNER analyst")
        play.cli(*command(main.uri("plain", "analyst")), "--once")
        same_reports(play, main, source, database="plain")
        migrates(play, main)
        mistakes(play, main, *shards)


def refusals_at_the_limits(play):
    """Sends operations whose fields fill every column that a member can choose. Returns their number."""
    owner = play.member("owner", 100)
    asset = play.asset(owner)
    ends = (1, 2**31 * 1000, YEAR_10000 - DAY - 1, YEAR_10000 - DAY, YEAR_10000 - 1, YEAR_10000, 2**63 - 1, 2**63, 2**64 - 1)
    operations = [{"grant_right": {"asset": asset, "holder": EX, "right": "USAGE", "actions": ["USE"], "valid_until_ms": str(end)}}
                  for end in ends]
    noise = "".join(digest(str(number)) for number in range(200))  # an index could compress repeated text
    for text in ("", " ", AWKWARD, "\\N", "\\.", "\0", "\t\r\n\\.\n", "\x1b[2J\x7f\u202e\uffff\U0010fffd", "=1+1",
                 "\\" * 129, "权" * 43, noise):
        money = {"currency": text, "amount": str(2**127 - 1)}
        operations += [
            {"trade_ownership": {"asset": text, "seller": text, "buyer": text, "price": money, "client_reference": text}},
            {"grant_right": {"asset": text, "holder": text}}, {"revoke_right": {"grant": text}},
            {"grant_role": {"organisation": text, "role": "AUDITOR", "sector": text}}]
    signers = [f"X-{number:062}" for number in range(200)]
    operations.append({"submit_draft": {"reference": noise, "signers": signers, "expires_ms": str(ends[-1]), "operations": operations[:1]}})
    for start in range(0, len(operations), 20):
        document = {"as": BANK, "operations": operations[start:start + 20]}
        play.result("submit", "--file", "-", stdin=json.dumps(document))
    play.cli("right", "grant", "--asset", asset, "--holder", EX, "--right", "USAGE", "--action", "USE", "--until", "9999-12-31",
             "--as", BANK, check=False)
    return len(operations) + 1


def mirror_limits(bin_dir):
    """No rule bounds the fields of a refused operation, yet none stops the mirror, the journal or `sanquan watch`."""
    with Postgres() as main, Network(bin_dir, validators=1, kind="demo") as network:
        network.start()
        main.start()
        play = Play(network)
        count = refusals_at_the_limits(play)
        network.agreed()
        play.cli(*command(main.uri()), "--once")
        found = int(main.run("SELECT count(*) FROM sanquan.journal WHERE kind = 'refusal' AND sender = 'X-SETTLEMENT-BANK'"))
        expect(f"the mirror holds {found} of {count} refusals", found == count)
        same_journal(play, main)
        for view in main.run("SELECT viewname FROM pg_views WHERE schemaname = 'sanquan'").split():
            main.rows(f"TABLE sanquan.{view}")
        for language in ("en", "zh"):
            for words in (["journal"], ["journal", "--csv"], ["journal", "--to", "9999-12-31"], ["journal", "--day", "9999-12-31"],
                          ["report", "market-day"], ["watch", "--once", "--alerts"], ["watch", "--once", "--waiting"]):
                shown = play.cli("--lang", language, *words, "--as", AUDITOR).stdout
                expect(f"{words} passes on no control character", not {"\0", "\x1b"} & set(shown))


CASES = [mirror, mirror_limits]

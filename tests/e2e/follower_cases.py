"""A copy of the ledger is right, or says that it is not: the mirror, `watch` and `events`, and what they wait for."""

import contextlib
import functools
import json
import pathlib
import shutil
import signal
import subprocess
from collections.abc import Iterator

from guarantees.play import AUDITOR, BANK, EX, Play, cny
from mirror_cases import command, cursor, same_journal, same_table, trade
from network import Network, expect, pause, wait_for
from postgres import Postgres, program

SCHEMA = pathlib.Path(__file__).resolve().parents[2] / "client/mirror/sql"


class Background:
    """A command whose output goes to a file. Its standard input stays open."""

    def __init__(self, network: Network, name: str, words: list[str]) -> None:
        self.log = network.directory / f"{name}.log"
        with open(self.log, "wb") as output:
            self.process = subprocess.Popen([network.bin_dir / "sanquan", "--profile", network.root, *words],
                                            stdin=subprocess.PIPE, stdout=output, stderr=output)

    def says(self, text: str) -> None:
        wait_for(lambda: f"{self.log.stem} says {text}: {self.log.read_text()}", lambda: text in self.log.read_text())

    def stops_for_the_restore(self) -> None:
        self.says("HISTORY_CHANGED")
        expect(f"{self.log.stem} exits with 1", self.process.wait(timeout=30) == 1)


@contextlib.contextmanager
def running(network: Network, name: str, *words: str) -> Iterator[Background]:
    started = Background(network, name, list(words))
    try:
        yield started
    finally:
        started.process.kill()
        started.process.communicate()


def swap_data(network: Network, *, keep: str = "", restore: str = "") -> None:
    """Restarts the only validator. It copies its data directory to `keep`, and then replaces it with `restore`."""
    [node] = network.validators
    node.stop()
    if keep:
        shutil.copytree(node.data, network.directory / keep)
    if restore:
        shutil.rmtree(node.data)
        shutil.copytree(network.directory / restore, node.data)
    network.start([node])


def pay(play: Play, word: str, count: int = 1) -> None:
    for _ in range(count):
        play.do(BANK, "issue_money", to=EX, money=cny(100), reference=play.unique(word))


def watched(play: Play, *flags: str) -> list[dict]:
    done = play.cli("--json", "watch", "--as", EX, "--payments", "--once", *flags)
    return [json.loads(line) for line in done.stdout.splitlines()]


def refused(play: Play, words: list[str], *texts: str) -> None:
    done = play.cli(*words, check=False)
    expect(f"{words} says {texts}: {done.stdout}{done.stderr}", done.returncode != 0 and all(text in done.stderr for text in texts))


def sources(network: Network) -> list[list[str]]:
    """One `watch` command for each kind of cursor."""
    return [["watch", "--as", reader, f"--{source}", "--state", str(network.directory / f"{source}.json")]
            for reader, source in ((EX, "orders"), (EX, "waiting"), (AUDITOR, "alerts"), (AUDITOR, "combinations"))]


def restored_ledger(bin_dir: str) -> None:
    """Followers that start after a restore stop while the ledger is shorter and once it is longer, and their advice works."""
    with Postgres() as main, Network(bin_dir, validators=1, kind="demo") as network:
        network.start(network.validators)
        main.start()
        main.run("CREATE DATABASE shard")
        play, mirror = Play(network), [*command(main.uri(), main.uri("shard")), "--once"]
        pay(play, "kept")
        swap_data(network, keep="backup")
        pay(play, "lost", 5)
        lost = watched(play)
        position = json.loads(play.cli("--json", "events", "--after", str(network.height() - 1), "--count", "1").stdout)["data"]["position"]
        others = [[*words, "--once"] for words in sources(network)]
        for words in (mirror, *others):
            play.cli(*words)
        ahead = cursor(main)

        swap_data(network, restore="backup")
        for count, is_shorter in ((1, True), (8, False)):
            pay(play, "new", count)
            expect(f"the ledger is at {network.height()}, the mirror at {ahead}", (network.height() < ahead) == is_shorter)
            refused(play, mirror, "HISTORY_CHANGED", "--rebuild --once")
            refused(play, ["events", "--after", position, "--count", "1"], "HISTORY_CHANGED")
            for words in others:
                refused(play, words, "HISTORY_CHANGED")
            kept = int(main.run("SELECT lost_from FROM sanquan.cursor")) - 1
            refused(play, ["watch", "--as", EX, "--payments", "--once"], f"--resume-after {kept} --once")
        references = main.run(f"SELECT reference FROM sanquan.journal WHERE height > {kept}").split()
        expect(f"the mirror keeps what was lost: {references}", len(references) == 5 and cursor(main) == ahead)

        play.cli(*mirror, "--rebuild")
        same_journal(play, main)
        expect("the copy is right again", not main.run("SELECT lost_from FROM sanquan.cursor"))
        notice, *new = watched(play, "--resume-after", str(kept))
        expect(f"the receiver hears of the loss: {notice}", notice["type"] == "restore" and notice["data"]["kept_height"] == str(kept))
        expect(f"and of each new payment: {new}", [one["data"]["reference"][:3] for one in new] == ["new"] * 9)
        expect("under ids that it has not seen", not {one["id"] for one in new} & {one["id"] for one in lost})
        expect("and only once", not watched(play))
        for words in others:
            play.cli(*words, "--resume-after", str(kept))


def as_released(state: pathlib.Path, copy: pathlib.Path) -> None:
    """Copies a state file of `watch` without its position, as earlier releases wrote it."""
    saved = json.loads(state.read_text())
    copy.write_text(json.dumps({name: value for name, value in saved.items() if name not in ("position", "restores")}))


def restored_while_following(bin_dir: str) -> None:
    """Running followers wait for a node that lags, and stop at a restore, whether the ledger is shorter or longer by then."""
    with Postgres() as main, Network(bin_dir, validators=1, kind="demo") as network:
        network.start(network.validators)
        main.start()
        play = Play(network)
        pay(play, "kept")
        swap_data(network, keep="backup")
        for database, count in (("shorter", 1), ("longer", 12)):
            main.run(f"CREATE DATABASE {database}")
            pay(play, "lost", 4)
            watch = ["watch", "--as", EX, "--payments", "--interval", "1", "--state", str(network.directory / database)]
            with running(network, "mirror", *command(main.uri(database))) as mirror, running(network, "watch", *watch) as watcher:
                mirror.says("Mirrored")
                watcher.says("lost")
                if database == "shorter":
                    as_released(pathlib.Path(watch[-1]), pathlib.Path(watch[-1] + "-old"))
                    swap_data(network, keep="newest", restore="backup")
                    for one in (mirror, watcher):
                        one.says("waiting for the node to reach block")
                    refused(play, [*watch[:-1], watch[-1] + "-old", "--once"], "NODE_BEHIND")
                    swap_data(network, restore="newest")
                    pay(play, "caught-up")
                    watcher.says("caught-up")
                    heard = watched(play, "--state", watch[-1] + "-old")
                    expect(f"an old state file goes on: {heard}", heard[-1]["data"]["reference"].startswith("caught-up"))
                    caught_up = "SELECT id FROM sanquan.journal WHERE reference LIKE 'caught%'"
                    wait_for("the mirror goes on", functools.partial(main.run, caught_up, database=database))
                pause(mirror.process, watcher.process)
                swap_data(network, restore="backup")
                pay(play, f"now-{database}", count)
                for one in (mirror, watcher):
                    one.process.send_signal(signal.SIGCONT)
                    one.stops_for_the_restore()
                expect("the watcher told nothing of the other history", f"now-{database}" not in watcher.log.read_text())


def waits_are_named(bin_dir: str) -> None:
    """A command that waits says for what, also without a terminal."""
    with Network(bin_dir, validators=4, kind="demo") as network, contextlib.ExitStack() as stack:
        network.start(network.validators[:1])
        issue = ["org", "issue-money", "--to", EX, "--money", "1.00:CNY", "--reference", "late", "--as", BANK]
        waits = {"confirm the transaction": issue, "waiting for standard input": ["submit", "-", "--as", BANK],
                 "waiting for the next line": ["submit", "--jsonl", "-", "--as", BANK],
                 "正在等待下一区块": ["--lang", "zh", "events"], "waiting for blocks after 99": ["events", "--after", "99"]}
        started = {text: stack.enter_context(running(network, str(number), *words)) for number, (text, words) in enumerate(waits.items())}
        for text, one in started.items():
            one.says(text)


class Session:
    """One connection to PostgreSQL that stays open between statements."""

    def __init__(self, uri: str) -> None:
        self.process = subprocess.Popen([program("psql"), "-XqAt", uri], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                        stderr=subprocess.STDOUT, encoding="utf-8")

    def ask(self, sql: str) -> str:
        assert self.process.stdin and self.process.stdout
        print(f"{sql};\n\\echo END", file=self.process.stdin, flush=True)
        return "".join(iter(self.process.stdout.readline, "END\n")).strip()


def one_moment(play: Play, main: Postgres, words: list[str]) -> None:
    query = (f"SELECT (SELECT sum(amount) FROM sanquan.balances WHERE party = '{EX}'), "
             f"(SELECT sum(amount) FROM sanquan.movements WHERE party = '{EX}')")
    usual, insisting = Session(main.uri()), Session(main.uri())
    with usual.process, insisting.process:
        first = usual.ask(f"BEGIN; {query}")
        insisting.ask(f"BEGIN ISOLATION LEVEL READ COMMITTED; {query}")
        pay(play, "between")
        play.cli(*words)
        expect("a driver's transaction sees one moment", usual.ask(query) == first)
        expect("a mixed view fails", "does not show the same moment" in insisting.ask(query))
        balance, movements = usual.ask(f"COMMIT; {query}").split("|")
        expect("the next transaction sees the payment", balance == movements == str(int(first.split("|")[0]) + 100))


def copy_as_released(main: Postgres) -> None:
    """Copies the mirror in new and new_shard to postgres and shard, with the schema and the routines of dc14a9b."""
    def run(database: str, sql: str) -> None:
        done = subprocess.run([program("psql"), "-Xq", "-v", "ON_ERROR_STOP=1", main.uri(database)], capture_output=True,
                              input="SET search_path = sanquan, sanquan_store;\n" + sql, encoding="utf-8", check=False)
        expect(done.stderr, done.returncode == 0)
    day = main.run("SELECT max(day) FROM sanquan.blocks", database="new")
    for source, target in (("new_shard", "shard"), ("new", "postgres")):
        run(target, "CREATE SCHEMA sanquan_store; CREATE TABLE sanquan_store.migrations (version integer PRIMARY KEY, applied timestamptz);"
            "INSERT INTO migrations VALUES (1), (2), (3);" + "".join(file.read_text() for file in sorted(SCHEMA.glob("00[123]_*")))
            + f"CALL add_month('{day}'); CALL add_month(date '{day}' - 1);")
        for table in ("mirror", "blocks", "journal", "records"):
            rows = main.run(f"SELECT json_agg(one) FROM sanquan_store.{table} one", database=source) or "[]"
            run(target, f"INSERT INTO sanquan_store.{table} SELECT * FROM "
                        f"json_populate_recordset(NULL::sanquan_store.{table}, $j${rows}$j$)")
    address = json.dumps({"host": str(main.folder), "port": "5432", "dbname": "shard", "user": "admin"})
    height = main.run("SELECT height FROM sanquan_store.shards", database="new")
    run("postgres", f"SELECT link_shard(1, '{address}'); UPDATE shards SET first_height = 0, height = {height}")


def mirror_upgrade(bin_dir: str) -> None:
    """A sharded mirror of dc14a9b is migrated under a reader's own view. Its readers then see one moment."""
    with Postgres() as main, Network(bin_dir, validators=1, kind="demo") as network:
        network.start(network.validators)
        main.start()
        for database in ("new", "new_shard", "shard"):
            main.run(f"CREATE DATABASE {database}")
        play = Play(network)
        pay(play, "old", 2)
        play.cli(*command(main.uri("new"), main.uri("new_shard")), "--once")
        copy_as_released(main)
        main.run("CREATE VIEW public.theirs AS SELECT * FROM sanquan.journal WHERE kind = 'issue'")
        pay(play, "new")
        words = [*command(main.uri(), main.uri("shard")), "--once"]
        expect("only the new row is copied", json.loads(play.cli("--json", *words).stdout.splitlines()[-1])["rows"] == "1")
        same_journal(play, main)
        expect("the reader's view goes on", len(main.rows("TABLE theirs")) == 3)
        refused(play, [*command(main.uri(), main.uri("shard"), reader=EX), "--once"], "FORBIDDEN", "all members")
        one_moment(play, main, words)


def member_mirror(bin_dir: str) -> None:
    """A member's mirror holds its own rows as the journal shows them, and only records that the member may read."""
    with Postgres() as main, Network(bin_dir, validators=1, kind="demo") as network:
        network.start(network.validators)
        main.start()
        play = Play(network)
        trade(play)
        play.cli(*command(main.uri()), "--once")
        members = main.run("SELECT id FROM sanquan.organisations WHERE id ~* 'owner|maker|buyer|spender'").split()
        expect(f"there are four members: {members}", len(members) == 4)
        for number, member in enumerate(members):
            name = f"own{number}"
            main.run(f"CREATE DATABASE {name}")
            play.cli(*command(main.uri(name), reader=member), "--once")
            height = main.run(f"SELECT height FROM sanquan.cursor WHERE reader = '{member}'", database=name)
            table = json.loads(play.cli("--json", "journal", "--as", member, "--party", member, "--at", height).stdout)["tables"][0]
            found = main.rows("TABLE sanquan.journal ORDER BY height, number", database=name)
            same_table("journal", table, found)
            expect("what is hidden is named", [row["hidden"] for row in found] == [row.get("hidden") for row in table["rows"]])
            keys = main.run("SELECT '/v1/records?key=' || type || '/' || id FROM sanquan.records "
                            "WHERE type NOT IN ('parameter', 'region', id)", database=name)
            play.cli("get", "-", "--as", member, stdin=keys)
            for view, parties in (("balances", "party"), ("orders", "buyer, seller"), ("grants", "holder, grantor")):
                expect(f"{member} has its {view}, and no others", main.rows(f"TABLE sanquan.{view} ORDER BY 1", database=name) ==
                       main.rows(f"SELECT * FROM sanquan.{view} WHERE '{member}' IN ({parties}) ORDER BY 1"))
        expect("no view poses as the whole market", main.attempt("TABLE sanquan.money", database="own0").returncode != 0)
        for other in (members[1], AUDITOR):
            refused(play, [*command(main.uri("own0"), reader=other), "--once", "--rebuild"], "FORBIDDEN", members[0])


CASES = [restored_ledger, restored_while_following, waits_are_named, mirror_upgrade, member_mirror]

"""`sanquan provide` for an office without a server. tests/unit/import/offer_table_test.cc has the spellings of an inventory."""

import pathlib
import tempfile
from typing import Any

from network import expect, wait_for
from prune_cases import write_plan
from trade_fixture import Trade

OFFICE, NEIGHBOUR, HOST = "tourism-bureau", "transport-bureau", "data-exchange"
INVENTORY = ("provide", "--table", "inventory.csv", "--sector", "Tourism", "--host", HOST)


def enter_parties(trade: Trade) -> None:
    for bureau in (OFFICE, NEIGHBOUR):
        trade.run(bureau, "join", bureau, "--kind", "GOVERNMENT_BODY")
        for office in ("informatisation-authority", HOST):
            trade.run(office, "approve", trade.home(bureau) / f"{bureau}.application.json")
    trade.serve("--host", alias=HOST)


def write_inventory(trade: Trade, name: str, count: int) -> None:
    """The rows take turns in the three ways."""
    ways = ("无条件开放,,", f"有条件开放,{'仅限科研；' * 40},", f"不予开放,,{NEIGHBOUR}")
    rows = ["文件,名称,开放属性,开放条件,共享对象"]
    for number in range(count):
        (trade.home(OFFICE) / f"{name}{number}.csv").write_text(f"spot,visitors\n{name},{number}\n")
        rows.append(f"{name}{number}.csv,{name}{number},{ways[number % 3]}")
    (trade.home(OFFICE) / "inventory.csv").write_text("\n".join(rows) + "\n")


def approve_all(trade: Trade) -> None:
    for office in ("secrecy-authority", "sector-authority"):
        done = trade.run(office, "approve", "--all", "--from", OFFICE, "--yes", code=None)
        told = done.stdout + done.stderr
        # A waiting provider may sign its inspection while the office looks.
        expect(f"{office} approves: {told}", done.returncode == 0 or "CASE_CHANGED" in told)


def settle(trade: Trade, *command: str) -> list[dict[str, Any]]:
    """Repeats a command and the offices' answers until every dataset is provided."""
    def attempt() -> list[dict[str, Any]]:
        approve_all(trade)
        datasets: list[dict[str, Any]] = trade.answer(OFFICE, *command)["datasets"]
        return datasets if all(one["provided"] for one in datasets) else []
    return list(wait_for("every dataset is provided", attempt, seconds=120, poll_seconds=1))


def close_rows(trade: Trade, datasets: list[dict[str, Any]]) -> None:
    """Closed rows are found by file or by title. Sharing agrees with a closed row."""
    (trade.home(OFFICE) / "closed.csv").write_text(
        "文件,名称,开放属性\nspots0.csv,,不予开放\n,spots1,不予开放\nspots2.csv,spots2,不予开放\n"
        "spots4.csv,spots4,有条件开放\nspots3.csv,spots3,无条件开放\n")
    said = trade.run(OFFICE, "provide", "--table", "closed.csv", "--dry-run").stderr
    named = [f"--withdraw {one['asset']}" in said for one in datasets]
    expect(f"what the public still gets is named: {said}", named == [True, True] + [False] * 4)
    expect("an open row does not seem to have the conditions above it", "as above" not in said)


def provide_inventory(bin_dir: str) -> None:
    """A repeated table signs nothing, and undoes no withdrawal. An imported entry is not registered twice."""
    with Trade(bin_dir) as trade:
        enter_parties(trade)
        home = trade.home(OFFICE)
        write_inventory(trade, "spots", 6)
        (home / "catalogue.csv").write_text("名称,提供单位,开放属性\nspots0,文旅局,无条件开放\n")
        trade.run(OFFICE, "import", "catalogue", "catalogue.csv", "--owner", OFFICE, "--sector", "Tourism")
        first = trade.answer(OFFICE, *INVENTORY)["datasets"]
        expect(f"only new rows are registered: {first}", ["register" in one["signed"] for one in first] == [False] + [True] * 5)
        datasets = settle(trade, *INVENTORY)
        expect(f"only open data has an address: {datasets}", ["address" in one for one in datasets] == [True, False, False] * 2)
        expect("a repeat signs nothing", not any(one["signed"] for one in trade.answer(OFFICE, *INVENTORY)["datasets"]))

        def fetched(number: int) -> str:
            copy = trade.home(NEIGHBOUR) / f"{trade.reference()}.csv"
            trade.run(NEIGHBOUR, "fetch", datasets[number]["asset"], "-o", copy, code=None)
            return copy.read_text() if copy.exists() else ""

        wait_for("the neighbour has the shared file", lambda: fetched(2) == (home / "spots2.csv").read_text())
        trade.run(OFFICE, "provide", "--asset", "spots1", "--terms-of-use", "CC BY 4.0")
        listed = trade.answer(OFFICE, "provide", "--list")["datasets"]
        expect(f"the host reports the download: {listed}", [one["downloads"] for one in listed] == list("001000"))
        expect("new terms keep the long conditions", (listed[1]["terms"], listed[1]["conditions"].count("仅限科研")) == ("CC BY 4.0", 40))

        (home / "spots0.csv").write_text("spot,visitors\nLake,11\n")
        expect("a changed file leads to publish", "sanquan publish" in trade.run(OFFICE, "provide", "spots0.csv", code=3).stdout)
        trade.run(OFFICE, "publish", "spots0", "spots0.csv")
        approve_all(trade)
        wait_for("the correction is delivered", lambda: "Lake,11" in fetched(0))
        (home / "first.csv").write_text("spot,visitors\nspots,0\n")
        expect("a check names no empty publisher", "from ." not in trade.run(OFFICE, "fetch", "spots0", "--check", "first.csv").stdout)
        expect("a company learns whom sharing is for", "Only government" in trade.refused("ACCESS_ON_APPLICATION", HOST, "fetch", "spots2"))
        close_rows(trade, datasets)

        for words in (("spots3",), ("spots2", "--party", NEIGHBOUR)):
            outcomes = [trade.answer(OFFICE, "provide", "--withdraw", *words)["outcome"] for _ in range(2)]
            expect(f"a withdrawal is safe to repeat: {outcomes}", outcomes == ["withdrawn", "repeated"])
        shown = trade.run(OFFICE, "asset", "show", "spots3").stdout
        expect(f"a withdrawal is no blocked sale: {shown}", "PROVISION_ENDED" in shown and "ACCESS_RAW_PUBLIC_DATA" not in shown)
        expect("the table does not undo them", trade.run(OFFICE, *INVENTORY, code=3).stdout.count("--again") == 2)
        expect("neither is delivered", not fetched(2) and not fetched(3))
        settle(trade, *INVENTORY, "--again")
        wait_for("--again restores both", lambda: fetched(2) and fetched(3))


def provide_in_rounds(bin_dir: str) -> None:
    """One waiting command takes a table through a quota that is smaller than it."""
    with tempfile.TemporaryDirectory() as folder:
        plan = write_plan(bin_dir, pathlib.Path(folder))
        plan.write_text('parameters = { "quota.uncertified_assets_max" = 2 }\n' + plan.read_text())
        with Trade(bin_dir, plan=plan) as trade:
            enter_parties(trade)
            write_inventory(trade, "spots", 5)
            log = pathlib.Path(folder) / "provide.log"
            waiting = trade.start(OFFICE, *INVENTORY, "--wait", log=log)

            def has_ended() -> bool:
                approve_all(trade)
                return waiting.poll() is not None

            wait_for("the command ends", has_ended, seconds=120, poll_seconds=1)
            told = log.read_text()
            expect(f"three rows follow later: {told}", "3  wait for a later round" in told and "5 of 5 datasets are provided" in told)
            expect(f"it fits one screen: {told}", waiting.returncode == 0 and told.count("\n") <= 24)


def provide_entrusted(bin_dir: str) -> None:
    """A table is entrusted, fetched, changed, renewed and withdrawn. tests/unit/gateway/entrusted.table has the end of a franchise."""
    with Trade(bin_dir) as trade:
        enter_parties(trade)
        home, platform = trade.home(OFFICE), "platform-company"
        write_inventory(trade, "spots", 4)
        (home / "inventory.csv").write_text(
            "文件,开放属性,分成比例（%）,最低价格（元）,授权期限,更新频率\nspots0.csv,无条件开放,,,,\n"
            "spots1.csv,授权运营,25,100,2年,\nspots2.csv,有条件开放,,,,不定期\nspots3.csv,不予开放,,,,\n")
        table = (*INVENTORY, "--entrust", "--platform", trade.id_of(platform))
        for faulty in ((), ("--share", "30"), ("--share", "101%")):
            expect("a share is a percentage", "30%" in trade.run(OFFICE, *table, *faulty, code=2).stderr)
        settle(trade, *table, "--share", "30%")

        def terms() -> list[dict[str, Any]]:
            return [one["entrusting"] for one in trade.answer(OFFICE, "provide", "--list")["datasets"]]

        stated = [(one["status"], one["basis_points"], one.get("price_min", {}).get("amount")) for one in terms()]
        expect(f"cells count, and no row is opened: {stated}",
               stated == [("entrusted", 3000, None), ("entrusted", 2500, "10000"), ("entrusted", 3000, None)])
        expect("a repeat signs nothing", not any(one["signed"] for one in trade.answer(OFFICE, *table)["datasets"]))
        expect("the platform finds them", len(trade.answer(platform, "provide", "--list", "--received")["datasets"]) == 3)
        (home / "later.csv").write_text("spot,visitors\nLake,11\n")
        trade.run(OFFICE, "publish", "spots2", "later.csv")
        approve_all(trade)
        for name, words in (("spots0.csv", ("spots0",)), ("later.csv", ("spots2",)), ("spots2.csv", ("spots2", "--edition", "1"))):
            trade.run(platform, "fetch", *words, "-o", name)
            expect(f"the platform has {name}", (trade.home(platform) / name).read_text() == (home / name).read_text())
        expect("the owner sees that", trade.run(OFFICE, "trace", "spots2").stdout.count("delivered: ") == 2)

        trade.run(OFFICE, "provide", "--asset", "spots1", "--share", "20%")
        expect("a new share keeps the minimum", (terms()[1]["basis_points"], "price_min" in terms()[1]) == (2000, True))
        expect("another way needs a withdrawal",
               "--withdraw" in trade.run(OFFICE, "provide", "--asset", "spots1", "--on-application", code=3).stdout)
        trade.run(OFFICE, "right", "revoke", "--grant", terms()[0]["grant"], "--reason", "by hand")
        expect("a repeat renews nothing", "--again" in trade.run(OFFICE, *table, code=3).stdout)
        for answer, status in (("", "lapsed"), ("y\n", "entrusted")):
            trade.run(OFFICE, "approve", stdin=answer)
            expect(f"the answer {answer!r} leaves it {status}", terms()[0]["status"] == status)

        expect("the effect comes first", "No paid licence" in trade.run(OFFICE, "provide", "--withdraw", "spots0", "--dry-run").stdout)
        expect("all end at once", len(trade.answer(OFFICE, "provide", "--entrust", "--withdraw-all")["assets"]) == 3)
        trade.refused("PROVISION_ENDED", platform, "fetch", "spots1", "-o", "late.csv")
        expect("its copies stay in the trace", trade.run(OFFICE, "trace", "later.csv").stdout.count("delivered: ") == 1)


CASES = [provide_entrusted, provide_inventory, provide_in_rounds]

"""Validators prune on a fast clock, and an archive node answers for what they have dropped."""

from __future__ import annotations

import json
import pathlib
import shutil
import subprocess
import tempfile
import time
from typing import Any

from backup_cases import begin_epoch, expect_voucher, start_from_snapshot
from console_cases import ask, running_console
from fast_clock import HOUR, fast_clock
from network import LONG, Network, Node, expect, on_ledger, wait_for
from trade_fixture import BUYER, SELLER, Trade

PRUNE = "[history]\nkeep_hours = 2\nstate_file_bytes = 65536\n"
BLOCKS_KEPT = 64  # however old they are
Json = dict[str, Any]


def history(node: Node) -> Json:
    found: Json = wait_for(f"{node.name} answers", node.status)["history"]
    return found


def has_pruned(node: Node, height: int) -> bool:
    return int(history(node)["first_height"]) > height


def add_blocks(network: Network, count: int = BLOCKS_KEPT + 8, node: Node | None = None) -> list[Json]:
    asked = [node] if node else network.validators
    answers, end = [], network.height(asked) + count
    while network.height(asked) < end:
        answers += network.submit(12, connections=1, node=node, wait="sealed")
    return answers


def write_plan(bin_dir: str, folder: pathlib.Path) -> pathlib.Path:
    """One validator and one audit node."""
    text = subprocess.check_output([pathlib.Path(bin_dir) / "sanquan", "network", "plan", "--validators", "1"], text=True)
    audit = '\n[[nodes]]\nname = "archive"\norganisation = "regulator"\nrole = "audit"\n'
    (folder / "plan.toml").write_text(text.replace('kind = "production"', 'kind = "demo"') + audit)
    return folder / "plan.toml"


def refuses_bad_settings(node: Node) -> None:
    text = node.config_file.read_text()
    for table, refusal in (("keep_hours = 1", "must be at least 2"), ("keep_hours = 2\narchive = true", "keep every block")):
        node.append(f"[history]\n{table}\n")
        code, output = node.run_to_end()
        expect(f"{table} is refused: {output}", code == 3 and refusal in output)
        node.config_file.write_text(text)


def waits_for_the_archive(network: Network, validator: Node, archived: int) -> None:
    wait_for("the validator says that it waits", lambda: history(validator)["problem"])
    expect(f"it keeps what the archive lacks: {history(validator)}", not has_pruned(validator, archived))
    expect("a metric says so", validator.metric("sanquan_history_unconfirmed_blocks") > 0)
    for command in ("status", "doctor"):
        text = network.cli(command, check=False).stdout
        expect(f"{command} says so: {text}", "no archive node has confirmed" in text and "rests on one archive node" in text)


def old_questions(trade: Trade, sale: Json, transaction: str, signed: str) -> list[tuple[str, ...]]:
    """Commands that need the pruned blocks."""
    voucher = str(trade.network.directory / "old.voucher")
    return [("get", f"/v1/transactions/{transaction}"), ("get", "/v1/blocks/2"), ("get", "/v1/journal?kind=issue"),
            ("get", f"/v1/statement?party={trade.id_of(BUYER)}"), ("get", "/v1/alerts"),
            ("get", f"/v1/books/invoices?months=2&party={trade.id_of(BUYER)}"),
            ("prove", "state", f"asset/{sale['asset']}", "--at", "3", "-o", voucher + "1"),
            ("prove", "receipt", transaction, "-o", voucher + "2"), ("submit", signed)]


def asks_the_archive(trade: Trade, questions: list[tuple[str, ...]], asset: str) -> None:
    network = trade.network
    validator = network.validators[0]
    network.cli("report", "alerts", "--as", "regulator")  # Unlike `get`, it waits for the indexes of the restarted archive.
    for words in questions:
        signer = () if words[0] == "submit" else ("--as", "regulator")
        alone = network.cli("--json", "--node", validator.name, *words, *signer, check=False)
        expect(f"{words} is refused by the validator: {alone}", alone.returncode and "HISTORY_PRUNED" in alone.stdout + alone.stderr)
        network.cli(*words, *signer)
        if words[0] == "prove":
            network.cli("verify", words[-1])
    status, body = validator.ask(questions[0][1])
    expect(f"released clients still get their 404: {body}", status == 404 and "history_from" in json.loads(body))
    for path in (f"/v1/assets/{asset}/history", f"/v1/assets/{asset}/provenance"):
        part, whole = (json.loads(network.cli(*flags, "get", path, "--as", "regulator").stdout)
                       for flags in (("--node", validator.name), ()))
        expect(f"{path} says what it lacks, and the archive lacks nothing", "history_from" in part and "history_from" not in whole)


def serves_the_present(trade: Trade, sale: Json, order: str) -> None:
    network = trade.network
    alone = ("--node", network.validators[0].name)
    trade.run(BUYER, *alone, "waiting")
    pruned, whole = (json.loads(network.cli("--node", node.name, "get", "/v1/reports/due?within=3650", "--as", "regulator").stdout)
                     for node in (network.validators[0], network.audits[0]))
    expect("the old dataset has tasks", sale["asset"] in str(pruned["tables"]))
    expect("the tasks that were indexed after pruning are those of the archive", pruned["tables"] == whole["tables"])
    expect("the search finds the old dataset", sale["listing"] in trade.run(BUYER, *alone, "market", "search", "rain").stdout)
    recent = network.height() - 10
    network.cli(*alone, "get", f"/v1/journal?from={recent}", "--as", "regulator")
    network.cli(*alone, "get", "/v1/journal?order=desc&limit=2", "--as", "regulator")
    for name, words in (("trade", (order,)), ("state", (f"asset/{sale['asset']}", "--at", str(recent)))):
        voucher = trade.home(BUYER) / f"{name}.voucher"
        trade.run(BUYER, *alone, "prove", name, *words, "-o", voucher)
        network.cli("verify", str(voucher))


def restores_a_backup(network: Network, node: Node) -> None:
    backup = str(network.directory / "backup")
    def run(*words: str) -> None:
        done = subprocess.run([node.program, *words, "--config", node.config_file], capture_output=True, text=True, check=False,
                              timeout=120)
        expect(f"{words}: {done.stdout}{done.stderr}", done.returncode == 0)
    run("backup", "--to", backup)
    node.stop()
    shutil.rmtree(node.data)
    run("restore", "--from", backup)
    network.start([node])
    expect("the restored node is pruned", has_pruned(node, 1))


def refuses_a_lagging_archive(trade: Trade, early_data: pathlib.Path, transaction: str) -> None:
    """The archive goes back to a copy that ends below the validator's first block, so it cannot catch up."""
    network = trade.network
    [archive] = network.audits
    shutil.rmtree(archive.data)
    early_data.rename(archive.data)
    network.start([archive])
    for words in (("statement", "--from", "2020-01-01"), ("get", f"/v1/transactions/{transaction}")):
        detail = trade.refused("HISTORY_PRUNED", "regulator", *words)
        expect(f"{words} names the archive that lags: {detail}", f"{archive.name} has only reached block" in detail)
    advice = network.cli("doctor", check=False).stdout
    expect(f"doctor names the gap at once: {advice}", "needs blocks" in advice and "catching up" not in advice)
    trade.run("regulator", "get", "/v1/blocks/2")
    wait_for("the archive knows that it lags", lambda: int(archive.status()["health"]["blocks_behind"]) > BLOCKS_KEPT)
    trade.refused("NODE_BEHIND", BUYER, "--node", archive.name, "statement")
    pages = network.directory / "pages"
    pages.mkdir()
    (pages / "index.html").write_text("<!doctype html>")
    with running_console(network, "--files", pages) as port:
        problem = json.load(ask(port, f"/v1/headers/{int(archive.status()['height']) + 1}", status=503))
        expect(f"the console relays no false 404: {problem}", "has only reached block" in problem["detail"])


def keeps_the_last_copy(network: Network, archive: Node) -> None:
    [manifest] = (archive.data / "blocks").glob("MANIFEST-*")
    sound = manifest.read_bytes()
    manifest.write_bytes(bytes(len(sound)))
    network.cli("network", "start", "--dir", str(network.root), "--only", archive.name, check=False)
    advice = network.cli("doctor", check=False).stdout
    expect(f"doctor does not set the only history aside: {advice}", "only copy" in advice and "mv -t" not in advice)
    manifest.write_bytes(sound)


def pruning(bin_dir: str) -> None:
    """A validator prunes only what the archive has confirmed; old questions go there, and all else works as before."""
    with fast_clock(bin_dir, 3) as advance, tempfile.TemporaryDirectory() as folder:
        trade = Trade(bin_dir, plan=write_plan(bin_dir, pathlib.Path(folder)))
        network = trade.network
        validator, archive = network.validators[0], network.audits[0]
        refuses_bad_settings(validator)
        validator.append(PRUNE)
        with trade:
            (trade.home(SELLER) / "rain.csv").write_bytes(b"day,mm\n1,12\n")
            sale = trade.sell("rain.csv", "--title", "Daily rain")
            trade.serve()
            order = trade.answer(BUYER, "buy", sale["listing"], "-o", "rain.csv")["order"]
            signed = str(network.directory / "issue.tx")
            trade.run("settlement-bank", "org", "issue-money", "--to", trade.id_of(BUYER), "--money", "1.00:CNY", "--reference", "once",
                      "--out", signed)
            issued = json.loads(network.cli("--json", "submit", signed).stdout)
            balance = trade.balance(BUYER)
            # Sales to and fro leave most of the state log dead.
            network.cli("bench", "--phases", "batches", "--assets", "256", "--batches", "120", "--batch-connections", "1")
            archive.stop()
            archived = network.height()
            early_data = shutil.copytree(archive.data, network.directory / "early-data")
            later = add_blocks(network, 8)[0]["id"]
            old = network.height()
            advance(3 * HOUR)
            add_blocks(network)
            waits_for_the_archive(network, validator, archived)
            network.start([archive])
            wait_for("the validator prunes", lambda: has_pruned(validator, old - 2) and not history(validator)["problem"])
            first = validator.data / "state" / f"state-{0:020}.log"
            wait_for("it removes the dead part of its state", lambda: network.submit(12, connections=1) and not first.exists())
            validator.kill()
            shutil.rmtree(validator.data / "index-subjects")
            network.start([validator])
            expect("status names the archive", f"{archive.name} is an archive node" in network.cli("status").stdout)
            asks_the_archive(trade, old_questions(trade, sale, issued["id"], signed), sale["asset"])
            expect("the replayed transaction has paid nothing", trade.balance(BUYER) == balance)
            serves_the_present(trade, sale, order)
            archive.stop()
            keeps_the_last_copy(network, archive)
            network.start([archive])
            restores_a_backup(network, validator)
            archive.stop()
            code, output = archive.verify_data()
            expect(f"the archive is audited from genesis: {output}", code == 0 and "began_at 0\n" in output)
            refuses_a_lagging_archive(trade, early_data, later)


def pruned_rejoin(bin_dir: str) -> None:
    """A validator is killed while it prunes, stays away longer than the others keep, and loses nothing; a new one joins."""
    rounds = 8 if LONG else 1
    with fast_clock(bin_dir, 3 * rounds + 3) as advance, Network(bin_dir, validators=4, kind="demo") as network:
        victim, steady, _, fresh = network.validators
        [archive] = network.audits
        for node in network.validators:
            node.append(PRUNE)
        network.start()
        answers = network.submit(400, connections=64)
        begin_epoch(network, 1)
        for number in range(rounds):
            before = network.height()
            advance(3 * HOUR)
            answers += add_blocks(network, node=steady)
            load = network.load(200, node=steady)
            wait_for("it begins to prune", lambda before=before: has_pruned(victim, before - 2))
            time.sleep(number % 4 * 0.3)  # to die at another step each time
            victim.kill()
            answers += load.finish()
            code, output = victim.verify_data()
            expect(f"the crash leaves sound data: {output}", code == 0)
            network.start([victim])
            network.agreed(network.height())
        victim.kill()
        away = network.height()
        answers += add_blocks(network, 8, steady)
        advance(3 * HOUR)
        answers += (recent := add_blocks(network, node=steady))
        wait_for("no validator has what it lacks", lambda: all(has_pruned(node, away + 2) for node in network.validators[1:]))
        network.start([victim])
        network.agreed(network.height())
        on_ledger(network, recent[-3:])
        balances = {node.name: network.cli("--node", node.name, "get", "/v1/balances/X-DATA-EXCHANGE", "--as", "data-exchange").stdout
                    for node in (victim, archive)}
        expect(f"every acknowledged payment counts once: {balances}", all(answer.get("accepted") for answer in answers) and all(
            json.loads(text)["balances"] == {"CNY": str(len(answers))} for text in balances.values()))
        fresh.stop()
        expect_voucher(network, victim)  # it needs its own vote, and the end of the first epoch
        archive.stop()
        shutil.rmtree(fresh.data / "state")
        code, output = fresh.run_to_end()
        expect(f"a pruned node without its state names the remedy: {output}", code == 5 and "sanquan-node repair" in output)
        start_from_snapshot(network, fresh)
        network.agreed(network.height())


CASES = [pruning, pruned_rejoin]

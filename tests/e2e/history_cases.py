"""The only archive is damaged after pruning, and an administrator follows docs/operate/history.md."""

from __future__ import annotations

import json
import pathlib
import re
import shutil
import tempfile

from backup_cases import shell
from fast_clock import HOUR, fast_clock
from manual import blocks
from network import Network, expect, wait_for
from prune_cases import PRUNE, add_blocks, has_pruned, history, write_plan
from scrub_cases import largest, restart, zero_sector

PAGE = "operate/history.md"
READER = ("--as", "regulator")
RECORD = ("govern", "record-loss", "--as", "leading-group-1")


def refuses(network: Network, words: tuple[str, ...], *reasons: str) -> None:
    done = network.cli(*words, check=False, seconds=60)
    expect(f"{words} is refused with {reasons}: {done}", done.returncode and all(one in done.stdout + done.stderr for one in reasons))


def records(network: Network, meaning: str) -> None:
    [archive] = network.audits
    *_, propose, vote = blocks(PAGE, "Record a loss")
    proposal = re.findall(r"GP-\w+", shell(network, propose, archive))[0]
    shown = " ".join(shell(network, vote.replace("PROPOSAL", proposal), archive).split())
    expect(f"the voters read what it means: {shown}", meaning in shown)
    wait_for("it takes effect", lambda: network.submit(1) and history(archive)["lost_before"] == history(archive)["whole_from"])


def names_the_gap(network: Network, first: int, transaction: str) -> None:
    lost = f"blocks 1 to {first - 1}, made before 20"
    periods = ["/v1/journal?kind=issue", "/v1/statement?party=X-DATA-EXCHANGE", "/v1/reports/market-day?zone=Z", "/v1/alerts?zone=Z",
               "/v1/alert-cases?zone=Z", "/v1/changes?limit=1"]
    for path in (*(f"{path}&from=1" for path in periods), f"/v1/blocks/{first - 1}", f"/v1/transactions/{transaction}",
                 f"/v1/proofs/receipt/{transaction}", f"/v1/proofs/trade?id={transaction}", "/v1/proofs/state?key=network&at=1",
                 "/v1/books/invoices?months=2&party=X-DATA-EXCHANGE"):
        refuses(network, ("get", path, *READER), "HISTORY_LOST", lost)
    refuses(network, ("mirror", "--postgres", f"host={network.directory}", "--rebuild", "--once", *READER), "HISTORY_LOST")
    for words in (("events", "--after", "0"), ("watch", "--payments", "--as", "data-exchange"), ("statement", "--as", "data-exchange")):
        refuses(network, words, "HISTORY_LOST", lost)
    for path in (*(f"{path}&from={first + 1}" for path in periods), f"/v1/blocks/{first}", "/v1/journal?order=desc&limit=2"):
        network.cli("--node", network.audits[0].name, "get", path, *READER)
    network.cli("watch", "--alerts", "--payments", "--skip-past", "--once", *READER)
    status, body = network.audits[0].ask("/v1/headers/1")
    expect(f"released clients know the code: {body}", status == 503 and json.loads(body)["code"] == "HISTORY_PRUNED")


def starts_from_nothing(network: Network, accept: str, aside: str) -> None:
    [validator], [archive] = network.validators, network.audits
    shutil.move(archive.data, aside)
    said = shell(network, accept, archive)
    begins = re.search(r"from block (\d+) to", said)
    expect(f"an empty disk gets all that the validator holds: {said}", begins and int(begins[1]) <= int(history(validator)["first_height"]))
    shutil.rmtree(archive.data)
    shutil.move(aside, archive.data)


def lost_history(bin_dir: str) -> None:
    """A zeroed sector costs only the blocks up to it, pruning resumes, and a copy that turns up brings everything back."""
    repair, verify = blocks(PAGE, "Repair an archive")
    back_up, accept, *_ = blocks(PAGE, "Record a loss")
    with (fast_clock(bin_dir, 6) as advance, tempfile.TemporaryDirectory() as folder,
          Network(bin_dir, validators=4, flags=("--plan", str(write_plan(bin_dir, pathlib.Path(folder))))) as network):
        [validator], [archive] = network.validators, network.audits
        validator.append(PRUNE)
        network.start()
        transaction = add_blocks(network)[0]["id"]
        old = network.height()
        network.agreed(old)
        # A restart moves the blocks into a table. Otherwise pruning may leave their bytes behind, and the repair would find them.
        restart(network, validator)
        restart(network, archive)
        table = largest(archive, "blocks/*.ldb")
        shell(network, f"sanquan-node backup --config nodes/NAME/node.toml --to {folder}/forgotten", archive)
        advance(3 * HOUR)
        add_blocks(network)
        wait_for("the validator prunes", lambda: has_pruned(validator, old - 1))
        expect("nothing is lost yet", "nothing was proposed" in network.cli(*RECORD).stdout)
        refuses(network, (*RECORD, "--first-block", "9"), "archive still holds blocks 1 to 8", "--anyway")
        refuses(network, (*RECORD, "--first-block", "999999"), "PARAMETER_OUT_OF_BOUNDS")

        archive.stop()
        zero_sector(table, 3)
        refuses(network, RECORD, "archive does not answer")
        expect("the repair says what is gone", "Missing: block" in shell(network, repair.replace(" --from backups", ""), archive, code=5))
        shell(network, back_up.replace("VALIDATOR", validator.name), archive)
        starts_from_nothing(network, accept, f"{folder}/aside")
        shell(network, accept, archive)
        network.start([archive])
        first = int(history(archive)["whole_from"])
        expect(f"it begins at {first}, before the validator", first > 1 and has_pruned(validator, first))
        expect("it is no archive before the vote", not history(archive)["archive"])
        records(network, f"records blocks 1 to {first - 1} as lost")
        pruned_to = int(history(validator)["first_height"])
        advance(3 * HOUR)
        wait_for("pruning resumes", lambda: network.submit(1) and has_pruned(validator, pruned_to))
        names_the_gap(network, first, transaction)

        archive.stop()
        shutil.move(f"{folder}/forgotten", network.root / "backups")
        expect("the ledger verifies from genesis", "began_at 0\n" in shell(network, repair + verify, archive))
        network.start([archive])
        network.cli("get", f"/v1/transactions/{transaction}", *READER)
        records(network, "no history is lost")
        network.cli("statement", "--as", "data-exchange")


CASES = [lost_history]

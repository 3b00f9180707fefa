"""Processes that die, pause or have just started. The clients' own history (history.py) is the judge."""

import json
import os
import random
import signal
import socket
import time

from epoch_cases import operate, report_ready
from history import History
from network import LONG, TLS, Network, expect, pause, wait_for
from power import Power
from upgrade_cases import stop_and_verify, wait_until_connected


def seeded_dice():
    seed = int(os.environ.get("E2E_SEED", random.randrange(1 << 32)))
    print(f"  E2E_SEED={seed}", flush=True)
    return random.Random(seed)


def kill_loop(bin_dir):
    """kill -9 of one, two or all nodes under load, again and again: nothing acknowledged is lost, nothing happens twice.

    E2E_KILLS sets the number of killed processes. Without it, a long run lasts ten minutes.
    """
    dice, kills, turns = seeded_dice(), 0, 0
    wanted = int(os.environ.get("E2E_KILLS", "14"))
    end = time.monotonic() + (600 if LONG and "E2E_KILLS" not in os.environ else 0)
    with Network(bin_dir, validators=4) as network:
        network.start()
        history = History(network)
        with history.flowing():
            while kills < wanted or time.monotonic() < end:
                history.wait_for_blocks(dice.randrange(1, 5))
                victims = dice.sample(network.nodes, (1, len(network.nodes), 1, 2)[turns % 4])
                for victim in victims:
                    victim.kill()
                if turns % 8 == 0:
                    history.wait_for_blocks(3)  # the others go on without it
                network.start(victims)
                kills, turns = kills + len(victims), turns + 1
                if turns % 20 == 0:
                    print(f"  {kills} kills, height {network.height()}", flush=True)
        print(f"  {kills} kills in {turns} turns")
        history.judge()
        stop_and_verify(network.validators[:1] + network.audits)


def sign_deciding_vote(network, epoch):
    """The file of a transaction that ends the epoch before `epoch`; the validators change their order."""
    for node in network.validators:
        report_ready(network, node, node.name)
    names = sorted((node.name for node in network.validators), reverse=epoch % 2 == 0)
    proposal = operate(network, "govern", "propose", "--reference", f"epoch-{epoch}", "--reason", "a new order",
                       "--voting-ends", "+10m", "--validators", *names, "--as", "leading-group-1")
    vote = ("govern", "vote", "--proposal", proposal["subject"], "--approve", "--as")
    operate(network, *vote, "leading-group-1")
    file = str(network.directory / f"epoch-{epoch}.tx")
    network.cli(*vote, "leading-group-2", "--out", file)
    return file


def has_begun(nodes, epoch):
    return all((node.status() or {}).get("epoch") == str(epoch) for node in nodes)


def watch_until_dark(network):
    """The state roots by height that nodes reported until the first of them died."""
    roots = {}

    def is_dark():
        roots.update({int(status["height"]): status["state_root"] for node in network.nodes if (status := node.status())})
        return not all(node.running() for node in network.nodes)

    wait_for("the power fails", is_dark, 60)
    return roots


def power_cut(bin_dir):
    """All nodes lose power while an epoch ends, and keep only what they had synced: the next epoch begins, nothing is lost.

    An undisturbed change counts the syncs from the deciding vote to the new epoch. The cuts are spread over those.
    """
    dice, cuts = seeded_dice(), 20 if LONG else 2
    with Network(bin_dir, validators=4, kind="demo") as network:
        power, history = Power(network), History(network)
        network.start(env=power.env)
        history.pay(1)
        network.agreed(1)
        vote, before = sign_deciding_vote(network, 1), power.syncs()
        network.cli("submit", vote, "--wait", "admitted")
        wait_for("epoch 1 begins", lambda: has_begun(network.nodes, 1))
        syncs = power.syncs() - before
        for cut, epoch in enumerate(range(2, cuts + 2)):
            vote, moment = sign_deciding_vote(network, epoch), int(syncs * (cut + dice.random()) / cuts)
            history.pay(3)
            network.agreed()
            power.fail_after(moment)
            network.cli("submit", vote, "--wait", "admitted", "--timeout-ms", "2000", check=False)
            roots, lost = watch_until_dark(network), power.cut()
            print(f"  cut at sync {moment} of {syncs}: {lost} bytes lost", flush=True)
            expect("the cut takes something", lost > 0)
            # A bare quorum must suffice, so none of the three may abstain.
            late, *quorum = dice.sample(network.validators, 4)
            network.start(quorum, env=power.env)
            network.cli("submit", vote, "--wait", "final")
            wait_for(f"epoch {epoch} begins", lambda quorum=quorum, epoch=epoch: has_begun(quorum, epoch), 60)
            history.pay(1)
            network.start([late, *network.audits], env=power.env)
            network.agreed(max(roots, default=0) + 1)
            for height, root in roots.items():
                expect(f"the state at height {height} is unchanged",
                       late.get(f"/v1/headers/{height + 1}")["header"]["state_root"] == root)
        history.judge()
        stop_and_verify(network.nodes)


def times_out(node, seconds):
    try:
        with socket.create_connection(node.address("client"), timeout=seconds) as plain, TLS.wrap_socket(plain):
            return False
    except TimeoutError:
        return True


def common_pause(bin_dir):
    """All validators stand still for longer than a view's timeout, as when their host pauses: they do not blame the leader."""
    with Network(bin_dir, validators=4) as network:
        nodes, history, costly = network.validators, History(network), []
        network.start(nodes)
        wait_until_connected(nodes)
        with history.flowing():
            history.wait_for_blocks(3)
            for _ in range(4):
                before = nodes[0].log().count("view_failed")
                pause(*(node.process for node in nodes))
                expect("a client gives up on the paused node", times_out(nodes[0], seconds=1.2))
                for node in nodes:
                    node.process.send_signal(signal.SIGCONT)
                history.wait_for_blocks(3)
                costly.append(nodes[0].log().count("view_failed") > before)
        # A busy machine may lose one view by itself.
        expect(f"pauses cost no views: {costly}", sum(costly) <= 1)
        history.judge()


def early_transaction(bin_dir):
    """A validator that has no peers yet takes a transaction, and hands it to the first one that connects.

    The transaction expires before the periodic gossip would repeat it, and two validators cannot put it into a block.
    """
    with Network(bin_dir, validators=4) as network:
        first, second, third, _ = network.validators
        network.start([first])
        payment = {"to": "X-DATA-EXCHANGE", "money": {"currency": "CNY", "amount": "1"}, "reference": "early"}
        document = {"valid_until_ms": int(1000 * time.time()) + 19_000, "operations": [{"issue_money": payment}]}
        sent = json.loads(network.cli("--json", "--node", first.name, "submit", "--as", "settlement-bank", "--wait", "admitted",
                                      "-", stdin=json.dumps(document)).stdout)
        network.start([second])
        wait_for(f"{second.name} gets the transaction", lambda: second.status()["pool_transactions"] == 1, 19)
        network.start([third])
        wait_for("it becomes final", lambda: third.get(f"/v1/transactions/{sent['id']}"))


CASES = [kill_loop, power_cut, common_pause, early_transaction]

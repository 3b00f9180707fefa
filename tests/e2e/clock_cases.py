"""Wrong clocks under running nodes (consensus/SPEC.md, section 12). released_cases.py repeats the steps on mixed networks."""

import json
import time

from history import History
from network import Network, expect, heights_of
from upgrade_cases import wait_until_connected

HOUR_MS = 3_600_000


def skewed(network, seconds):
    return {"LD_PRELOAD": network.library("skewed_clock"), "SKEW_SECONDS": str(seconds)}


def start_an_hour_ahead(history):
    """Starts all nodes and makes a block in the future; returns the function that corrects all clocks at once."""
    network = history.network
    switch = network.directory / "clocks-are-wrong"
    switch.touch()
    network.start(env={**skewed(network, HOUR_MS // 1000), "SKEW_WHILE": str(switch)})
    wait_until_connected(network.nodes)
    future = int(1000 * time.time()) + HOUR_MS
    payment = {"to": "X-DATA-EXCHANGE", "money": {"currency": "CNY", "amount": "1"}, "reference": "ahead"}
    document = {"valid_until_ms": future + 300_000, "operations": [{"issue_money": payment}]}
    done = network.cli("--json", "submit", "--as", "settlement-bank", "-", stdin=json.dumps(document))
    history.answers.append(json.loads(done.stdout))
    network.agreed(1)
    expect("block time is an hour ahead", int(network.nodes[0].status()["time_ms"]) >= future)
    return switch.unlink


def expect_few_views(before, after):
    """Counts views rather than seconds, so that a busy machine does not matter. One leader in four may be down."""
    views, blocks = (int(after[name]) - int(before[name]) for name in ("view", "height"))
    print(f"  {blocks} blocks in {views} views")
    expect("nearly every running leader makes a block", views <= blocks * 4 / 3 + 5)


def correct_under_load(network):
    history, node = History(network), network.validators[-1]
    correct = start_an_hour_ahead(history)
    with history.flowing():
        history.wait_for_blocks(4)
        before = node.status()
        correct()
        history.wait_for_blocks(12)
    history.pay(4, connections=1, node=node)
    expect_few_views(before, node.status())
    last = max(heights_of(history.answers))
    times = [int(node.get(f"/v1/headers/{height}")["header"]["time_ms"]) for height in (last - 3, last)]
    expect(f"block time rises by 1 ms a block: {times}", times[1] - times[0] == 3)
    history.judge()


def run_with_slow_clock(network):
    """The last validator stays down, so every block needs the vote of the one before it, whose clock is slow."""
    *true, slow, _ = network.validators
    network.start(true)
    network.start([slow], env=skewed(network, -1))
    wait_until_connected([*true, slow])
    history, before = History(network), slow.status()
    history.pay(12, connections=1, node=slow, timeout_ms=10_000)
    expect_few_views(before, slow.status())
    expect(f"{slow.name} doubted the others' time", "proposal_doubted" in slow.log())
    history.judge()


def clocks_step_back(bin_dir):
    """All clocks are an hour ahead and are corrected under load, without a restart: blocks go on and views do not spin."""
    with Network(bin_dir, validators=4) as network:
        correct_under_load(network)


def slow_clock(bin_dir):
    """One clock is a second behind and another validator is down: every running leader still makes its block."""
    with Network(bin_dir, validators=4) as network:
        run_with_slow_clock(network)


CASES = [clocks_step_back, slow_clock]

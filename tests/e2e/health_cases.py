"""Dangerous states look dangerous. Method: cause each on real nodes, and read what an operator would read."""

import json
import os
import pathlib
import re
import shutil
import subprocess
import urllib.parse
import urllib.request

from clock_cases import skewed
from epoch_cases import decide, operate, report_ready
from manual import blocks, section
from network import Network, Node, expect, pause, wait_for
from ports import free_ports

SOURCE = pathlib.Path(__file__).resolve().parents[2]
MONITORING = SOURCE / "network-config/monitoring"


def hurry(network):
    for node in network.nodes:
        node.append("[consensus]\nheartbeat_ms = 500\nview_timeout_ms = 500\n")


def says(network, command, *texts, code=1):
    """Waits until the command prints all `texts` at once and exits with `code`; returns its output."""
    last = [None]

    def said():
        last[0] = network.cli(*command.split(), check=False)
        return all(text in last[0].stdout for text in texts) and last[0].returncode == code
    wait_for(lambda: f"{command} says {texts}: {last[0]}", said)
    return last[0].stdout


def logs(node, pattern):
    wait_for(f"{node.name} logs {pattern}", lambda: re.search(pattern, node.log()))


def becomes(node, state):
    def reached():
        code, body = node.ask("/readyz") or (0, "{}")
        return (code, json.loads(body).get("status")) == (200 if state == "ready" else 503, state)
    wait_for(lambda: f"{node.name} is {state}: {node.ask('/readyz')}", reached)


def forget(network, node):
    """Takes a node out of the profile, as if it had joined later."""
    file = network.root / "client.toml"
    text, count = re.subn(rf'\[\[nodes\]\]\nname = "{node.name}"\n(.+\n)+', "", file.read_text())
    expect("the profile listed the node", count == 1)
    file.write_text(text)


def quorum_margin(bin_dir):
    """Frozen and stopped validators show in /readyz, the log, status and doctor, even if the profile lacks them."""
    with Network(bin_dir, validators=5) as network:
        hurry(network)
        network.start()
        node, *_, second, first = network.validators
        forget(network, first)
        forget(network, second)
        says(network, "status", "5 of 5 connected, 4 needed: the ledger survives 1 failure", code=0)

        first.stop()
        for command in ("status", "doctor"):
            says(network, command, f"{first.name}: is listed on the ledger, but is not connected",
                 "4 of 5 connected, 4 needed: one more failure stops the ledger")
        becomes(node, "ready")

        pause(second.process)
        becomes(node, "stalled")
        says(network, "status", f"{node.name}: stalled: no block for")
        second.kill()
        for one in filter(Node.running, network.nodes):
            becomes(one, "no_quorum")
            logs(one, "error not_ready .*no quorum: 3 of 5 connected, 4 needed")
        text = says(network, "status", "no quorum: 3 of 5 connected, 4 needed")
        expect(text, "well" not in text)
        says(network, "--lang zh doctor", "不足法定数：共 5 个，已连接 3 个，需要 4 个")
        expect("/healthz keeps its meaning", node.ask("/healthz")[0] == 200)
        expect("the margin is negative", node.metric("sanquan_quorum_margin") == -1)

        network.start([first, second])
        says(network, "status", "survives 1 failure", code=0)
        logs(node, "(?s)no quorum: 3 of 5.*info ready")


def old_vote_key(bin_dir):
    """A validator that kept its old vote key says so, and the others notice without asking it."""
    with Network(bin_dir, validators=4, kind="demo") as network:
        hurry(network)
        network.start()
        node, other, *_ = network.validators
        network.cli("node", "new-key", "--kind", "vote", "--name", node.name, "--as", node.name)
        network.agreed(1)
        for one in network.validators:
            report_ready(network, one, one.name)
        decide(network, operate(network, "govern", "propose", "--reference", "epoch-1", "--reason", "a new key", "--voting-ends", "+10m",
                                "--validators", *(one.name for one in network.validators), "--as", "leading-group-1"))
        for command in ("status", "doctor"):
            says(network, command, f"{node.name}: does not vote: vote_key is not the one that the ledger lists",
                 "3 voting, 3 needed: one more failure stops the ledger")
        logs(node, f"error not_voting node={node.name}")
        expect("the metric tells", (node.metric("sanquan_votes"), other.metric("sanquan_votes")) == (0, 1))
        forget(network, node)
        says(network, "status", f"{node.name}: is connected, but its votes do not arrive")
        node.stop()
        node.edit('"vote.pem"', '"vote-2.pem"')
        network.start([node])
        says(network, "status", "survives 1 failure", code=0)


def key_used_twice(bin_dir):
    """A copy of a validator's folder is named when it signs again, and when it runs beside the original."""
    with Network(bin_dir, validators=4) as network:
        for node in network.nodes:  # a leader that times out first would never propose
            node.append("[consensus]\nheartbeat_ms = 500\nview_timeout_ms = 10000\n")
        nodes = {node.name: node for node in network.nodes}
        leader, witness = nodes["platform-company"], nodes["sector-authority"]
        folder = shutil.copytree(leader.folder, network.root / "copies" / leader.name)
        for table, port in zip(("peer", "client"), free_ports(2), strict=True):
            Node(leader.program, folder).edit(leader.config[table]["listen"], f"127.0.0.1:{port}")
        twin = Node(leader.program, folder)
        network.nodes.append(twin)
        # Without a quorum the first view lasts, so both copies of its leader propose in it.
        # Their clocks differ, because two empty blocks of the same millisecond are one block.
        # They take turns, because a displaced connection may lose a proposal.
        network.start([witness])
        network.start([twin], env=skewed(network, 600))
        logs(witness, "proposal_(doubted|refused)")
        twin.kill()
        network.start([leader])
        logs(witness, f"error evidence .*validator={leader.name} what=two_proposals")
        network.start([twin])
        logs(witness, f"error key_used_twice names={leader.name}")
        says(network, "doctor", f"{leader.name}: two processes may run with this key", f"{leader.name}: signed conflicting messages")
        found = json.loads(says(network, "--json audit evidence", "two_proposals"))["evidence"]
        expect(f"both halves are there: {found}", all(one["validator"] == leader.name and one["first"] != one["second"] for one in found))
        expect("a metric counts it", witness.metric("sanquan_validator_evidence_total") >= 1)


def clock_majority(bin_dir):
    """The doctor blames the one wrong clock, whether it is the first node's or its own."""
    with Network(bin_dir, validators=4) as network:
        def blamed(env):
            done = subprocess.run([network.bin_dir / "sanquan", "--profile", network.root, "--json", "doctor"],
                                  env={**os.environ, **env}, capture_output=True, check=False, timeout=60)
            return {one["subject"] for one in json.loads(done.stdout)["findings"] if "most other clocks" in one["en"]}

        for node in network.nodes:
            network.start([node], env=skewed(network, 10) if node.name == "sector-authority" else None)
        expect("only the first node is blamed", blamed({}) == {"sector-authority"})
        expect("this machine is blamed too", blamed(skewed(network, -20)) == {"sector-authority", "this machine"})


def check_scrape(network, port):
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))

    def query(expression):
        try:
            with opener.open(f"http://127.0.0.1:{port}/api/v1/query?query={urllib.parse.quote(expression)}", timeout=5) as answer:
                return json.load(answer)["data"]["result"]
        except OSError:
            return []

    wait_for("Prometheus finds every node ready", lambda: len(query("sanquan_ready == 1")) == len(network.nodes), 60)
    for panel in json.loads((MONITORING / "dashboard.json").read_text())["panels"]:
        expression = panel["targets"][0]["expr"].replace("$job", "sanquan")
        if "services-" not in expression:  # tests/install/first_sale.py finds those at a real portal and host
            wait_for(f"{expression} has data", lambda expression=expression: query(expression))
    named = set(re.findall(r"sanquan_(?!serve_|portal_|job_)\w+", (MONITORING / "alerts.yml").read_text()))
    named -= {"sanquan_validator_evidence_total"}
    for expression in (*named, "sum(sanquan_submit_seconds_count) >= 4", 'sanquan_refusals_total{stage="rule"} == 1',
                       "sanquan_certificate_end_seconds - time() > 9 * 365 * 86400"):
        wait_for(f"{expression} has data", lambda expression=expression: query(expression))


def monitoring(bin_dir):
    """The guide's commands work, the alerts fire when they should, and a real Prometheus fills every panel."""
    subprocess.run(["promtool", "test", "rules", SOURCE / "tests/e2e/alert_rules.yml"], check=True)
    incidents = section("reference/incidents.md", "Incidents")
    for alert in re.findall(r"alert: (\w+)", (MONITORING / "alerts.yml").read_text()):
        expect(f"the table of incidents explains {alert}", alert in incidents)
    with Network(bin_dir, validators=4, kind="demo") as network:
        network.start()
        network.submit(3)
        refused = {"issue_money": {"to": "X-NOBODY", "money": {"currency": "CNY", "amount": "1"}, "reference": "r"}}
        network.cli("submit", "--as", "settlement-bank", "--jsonl", "-", stdin=json.dumps(refused), check=False)
        says(network, "status", "survives 1 failure", code=0)
        (network.directory / "mine").symlink_to(network.root)
        (network.directory / "network-config").symlink_to(MONITORING.parent)
        commands = "".join(blocks("operate/monitor.md"))
        done = subprocess.run(["bash", "-exc", commands], cwd=network.directory, text=True, capture_output=True,
                              env={**os.environ, "PATH": f"{network.bin_dir.resolve()}:{os.environ['PATH']}", "no_proxy": "*"},
                              check=False, timeout=120)
        expect(done.stdout + done.stderr, done.returncode == 0)
        config, [port] = network.directory / "monitoring/prometheus.yml", free_ports(1)
        config.write_text(config.read_text().replace("15s", "1s"))
        with subprocess.Popen(["prometheus", f"--config.file={config}", f"--storage.tsdb.path={network.directory}/series",
                               f"--web.listen-address=127.0.0.1:{port}", "--log.level=error"]) as prometheus:
            try:
                check_scrape(network, port)
            finally:
                prometheus.kill()


CASES = [quorum_margin, old_vote_key, key_used_twice, clock_majority, monitoring]

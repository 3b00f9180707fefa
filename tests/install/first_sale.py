"""Goal: docs/operate/go-live.md leads to a paid sale on a production network, in as many commands as it says.

Method: six parties follow the page in folders of their own, under the systemd of systemd_root.sh. All clocks skip the notice together.
"""

import datetime
import json
import os
import re
import subprocess
import tomllib
from pathlib import Path

from manual import DOCS, block, blocks
from network import wait_for

PAGE = "operate/go-live.md"
FOUNDERS = ["exchange", "data-office", "audit-office", "bank"]
CLOCK = {"LD_PRELOAD": "/usr/lib/libskewed_clock.so", "SKEW_FILE": "/etc/skew"}
HOME = Path("/root")
typed = []


def begin(script, who):
    environment = {**os.environ, **CLOCK, "SANQUAN_TEST_KEYS": "1", "SANQUAN_PROFILE": "mine"}
    print(f"{who}$ {script}")
    return subprocess.Popen(["bash", "-ec", f"exec < <(yes 2> /dev/null)\n{script}"], cwd=HOME / who, env=environment, text=True,
                            stdout=subprocess.PIPE)


def end(process):
    said = process.communicate(timeout=120)[0]
    print(said[:2000])
    assert process.returncode == 0, process.args
    return said


def run(script, who="exchange"):
    return end(begin(script, who))


def type_line(line):
    command, who = line.strip().split("    # ")
    parties = FOUNDERS if who == "each founder" else [who]
    typed.extend(parties)
    return [begin(command.replace("ALIAS", party), party) for party in parties]


def follow(lines):
    return "".join(end(process) for line in lines.splitlines() for process in type_line(line))


def found():
    plan = block(PAGE, "1. Write the plan", "toml").replace("192.0.2.10", "127.0.0.1")
    for number, name in enumerate(("files", "office", "audit", "exchange", "bank"), 1):
        plan = plan.replace(f"{name}.example.org", f"127.0.0.{number}")
    run(block(PAGE, "1. Write the plan"), ".")
    plan = plan.replace("age1...", run("age-keygen -y backup.key", ".").strip())
    for party in (*FOUNDERS, "weather", "ferry"):
        (HOME / party).mkdir()
        (HOME / party / "plan.toml").write_text(plan)
    keys, assemble, join, signatures = blocks(PAGE, "2. Found the network")
    follow(keys)
    run("mkdir parts; cp ../*/mine/*.part.json parts")
    join = join.replace("DIGEST", re.search("[0-9a-f]{64}", follow(assemble))[0])
    run("for party in ../*/; do test -e $party/shared || cp -r shared $party; done")
    # The exchange comes first, and must wait. The others share its machine here, so they take turns.
    [exchange] = type_line(join.replace("each founder", "exchange"))
    wait_for("the exchange's node runs", Path("/etc/sanquan/backup-folders").exists, 60)
    for party in FOUNDERS[1:]:
        follow(join.replace("each founder", party))
    end(exchange)
    run("mkdir signatures; cp ../*/mine/*.signature.json signatures")
    follow(signatures)
    return join.split("    # ")[0].replace("ALIAS", "exchange")


def trade():
    apply, admit, deposit, credit = blocks(PAGE, "4. Admit a seller and a buyer")
    follow(apply)
    run("cp ../{weather,ferry}/*.application.json .; cp *.application.json ../data-office")
    follow(admit)
    reference = re.search(r"SQ\d+", follow(deposit))[0]
    today = datetime.datetime.now(datetime.UTC).date()
    (HOME / "bank/statement.csv").write_text(
        f"交易日期,交易金额,余额,对方户名,对方账号,附言\n{today},2000.00,2000.00,Lake Ferry,6222000011112222,{reference}\n")
    follow(credit)
    sell, approve, buy = blocks(PAGE, "5. Sell and buy")
    (HOME / "weather/rain.csv").write_text("day,mm\nMonday,12\n")
    [selling] = type_line(sell)
    wait_for("the file is registered", lambda: "510100J01" in run("cat mine/serve/*/files.toml || true; sleep 1", "weather"), 60)
    os.truncate(CLOCK["SKEW_FILE"], 16 * 86400)
    follow(approve)
    listing = re.search(r"listing (\S+), on sale", end(selling))[1]
    follow(buy.replace("LISTING", listing))
    assert (HOME / "ferry/rain.csv").read_text() == "day,mm\nMonday,12\n"
    assert "CNY 500.00" in run("sanquan org balance weather --as weather", "weather")
    assert f"they run {len(typed)} Sanquan commands" in (DOCS / PAGE).read_text(), len(typed)


def check_services(join):
    portals = [tomllib.loads(file.read_text())["client"]["portals"] for file in Path("/var/lib/sanquan/nodes").glob("*/node.toml")]
    assert portals == [["127.0.0.1"]] * 5, portals
    run("curl -fsS -H 'Host: data.example.org' http://127.0.0.1:7380/v1/status")
    metrics = run("curl -fsS http://127.0.0.1:{9380,9443}/metrics")
    for file in (DOCS.parent / "network-config/monitoring").iterdir():
        for name in re.findall(r"sanquan_(?:serve|portal)_\w+", file.read_text()):
            assert re.search(rf"^{name}\b", metrics, re.MULTILINE), name
    keys = "ls /var/lib/sanquan-serve/exchange/serve/*/host/keys"
    before = run(keys)
    units = json.loads(run(join + " --json"))["units"]
    assert units == ["sanquan-node@exchange-1.service", "sanquan-backup.timer", "sanquan-serve@exchange.service", "sanquan-portal.service"]
    assert run(keys) == before


def check_further_units():
    old = "/var/backups/sanquan-nodes/archive-1/20200101T000000Z"
    run(f"""systemctl is-active sanquan-node-backup@archive-1.timer
        systemctl start sanquan-backup sanquan-node-backup@archive-1
        test -z "$(grep -rlF -e Monday,12 -f mine/keys/passphrase /var/backups/sanquan)"
        sanquan restore /var/backups/sanquan --identity ../backup.key --to /tmp/trial; grep -rl Monday,12 /tmp/trial
        find /var/backups/sanquan -name 915101000000000351.pem | grep .
        install -d -o sanquan {old}; sleep 1
        systemctl start sanquan-node-backup@archive-1
        test ! -e {old}; test $(ls /var/backups/sanquan-nodes/archive-1 | wc -l) = 2
        cp -r ../weather/mine /var/lib/sanquan-watch
        echo "WATCH_OPTIONS=--as weather --payments --exec 'cat >> events'" > /etc/default/sanquan-watch
        systemctl enable --now sanquan-watch""")
    wait_for("the payment is reported", Path("/var/lib/sanquan-watch/events").exists, 60)


def check_jobs() -> None:
    def problems() -> set[str]:
        findings = json.loads(run("sanquan doctor --json --profile /var/lib/sanquan || true"))["findings"]
        return {one["subject"] for one in findings if one["serious"] and one["subject"].startswith("sanquan-")}

    wait_for("watch records its success", Path("/var/cache/sanquan-watch/last-success").exists, 60)
    exporter = "/var/lib/prometheus/node-exporter"
    page = run(f"systemctl is-active sanquan-jobs.timer; mkdir -p {exporter}; systemctl start sanquan-jobs; cat {exporter}/sanquan.prom")
    assert re.findall(r'timestamp_seconds{name="sanquan-(.*)"} [1-9]', page) == ["backup", "node-backup@archive-1", "watch", "jobs"], page
    for name in re.findall(r"sanquan_job_\w+", (DOCS.parent / "network-config/monitoring/alerts.yml").read_text()):
        assert name + "{" in page, name
    # The records have the kernel's time, which has not skipped the notice.
    run("touch -d tomorrow /var/cache/sanquan-*backup*/last-success; systemctl disable --now sanquan-watch")
    assert not problems()
    run("systemctl stop sanquan-portal; systemctl disable --now sanquan-backup.timer; rm /var/cache/sanquan-backup/last-success")
    assert problems() == {"sanquan-portal.service", "sanquan-backup.timer", "sanquan-backup"}


def lose_the_exchange(join):
    """Its folders come back from the backup before the sale, one by one because the other founders share the machine."""
    lost = ["/var/lib/private/sanquan-serve", "/var/lib/private/sanquan-portal", "/etc/default/sanquan-serve@exchange"]
    run(f"""systemctl disable --now sanquan-serve@exchange sanquan-portal
        rm -r /var/lib/sanquan-serve /var/lib/sanquan-portal {" ".join(lost)}
        {join} 2>&1 | grep 'sanquan restore'
        rm -r mine shared plan.toml""")
    node = "/var/lib/sanquan/nodes/exchange-1"
    run(f"systemctl disable --now sanquan-node@exchange-1; rm -r {node}")
    restore = f"sanquan --json restore {min(Path('/var/backups/sanquan').glob('2*'))} --identity ../backup.key --only"
    losses = [loss for path in (node, HOME / "exchange/mine", *lost) for loss in json.loads(run(f"{restore} {path}"))["losses"]]
    prepare, install = (loss["next"][0] for loss in losses if loss["kind"] in ("node", "services"))
    run(f"{prepare}\n{install}")
    wait_for("the seller is told", lambda: "Daily rainfall" in run("sleep 1; sanquan waiting --as weather", "weather"), 60)
    advice, asset = re.search(r"(sanquan .* (510100\w+) .*)", run("sanquan waiting --as weather", "weather")).groups()
    run(advice.replace("FILE", "rain.csv"), "weather")
    run(f"sanquan fetch {asset} -o again.csv --as ferry; grep Monday,12 again.csv", "ferry")
    run("curl -fsS http://127.0.0.1:7380/readyz -H 'Host: data.example.org'")


Path(CLOCK["SKEW_FILE"]).touch()
Path("/etc/default/sanquan").write_text("".join(f"{name}={value}\n" for name, value in CLOCK.items()))
joining = found()
run("systemctl start sanquan-backup")
trade()
check_services(joining)
check_further_units()
check_jobs()
lose_the_exchange(joining)

"""Networks founded from a written plan, with the commands of docs/operate."""

import contextlib
import datetime
import json
import os
import pathlib
import re
import shutil
import socket
import subprocess
import tempfile
import tomllib

from manual import block, blocks
from network import expect
from ports import free_ports

PAGE = "operate/create-a-network.md"
CHINA = datetime.timezone(datetime.timedelta(hours=8))
MISTAKES = [  # a piece of the example, what replaces it, and the remedy
    ('name = "example"', 'name = "My Net"', "a-z"),
    ("quorum = 2", "quorum = 3", "write 2"),
    ("quorum = 2", 'quorum = "2"', "write a number"),
    ("quorum = 2", "qorum = 2", "quorum"),
    ("quorum = 2", "rules = 1", "strict = false"),
    ("quorum = 2", 'strict = "no"', "true or false"),
    ("quorum = 2", 'codes = "nowhere"', "sectors.csv"),
    ('"2027-01-01"', '"2027-02-30"', "use a date"),
    ('"2027-01-01"', "2027-01-01", "write it as"),
    ('code = "J01"', 'code = "JR"', "two digits"),
    ('code = "J01"', 'code = "W01"', "twice"),
    ('"XPO"', '"CNY"', "already known"),
    ('"510700"', '"519900"', "add it to `regions`"),
    ('id = "91510700', 'id = "91510701', "social credit code"),
    ('alias = "west"', 'alias = "east"', "choose another"),
    ('["J01", "W01"]', '["S01"]', "no such sector"),
    ('["exchange"]', '["exchang"]', "use one of"),
    ('["exchange"]', '["platform-company"]', "tender"),
    ('["exchange"]', '["informatisation-authority"]', "only one"),
    ('organisation = "west"', 'organisation = "north"', "alias or id"),
    ('"order.complaint_periods" = 20', '"order.complaint_days" = 20', "use one of: order."),
    ('"order.complaint_periods" = 20', "order.complaint_periods = 0", "from 1 to 100000"),
    ('"order.complaint_periods" = 20', '"order.complaint_periods" = "20"', "write a number"),
    ('"order.complaint_periods" = 20', '"governance.quorum_members" = 3', "`quorum` decides"),
    ('"order.complaint_periods" = 20', '"mandate.limits_required" = 0', "`strict` decides"),
    ('"order.complaint_periods" = 20', 'kind = "demo"', "above [parameters]"),
    ("west-1.example.org", "east-1.example.org", "another port"),
]


@contextlib.contextmanager
def terminal(bin_dir):
    """A folder, and a function that runs shell commands below it."""
    environment = {**os.environ, "PATH": f"{pathlib.Path(bin_dir).resolve()}:{os.environ['PATH']}"}
    with tempfile.TemporaryDirectory(prefix="sanquan-e2e-") as name:
        root = pathlib.Path(name)

        def run(script, at=".", refused=None):
            done = subprocess.run(["bash", "-ec", script], cwd=root / at, env=environment, text=True, capture_output=True,
                                  check=False, timeout=120)
            said = done.stdout + done.stderr
            expect(f"{script}: {said}", done.returncode != 0 and refused in said if refused else done.returncode == 0)
            return said if refused else done.stdout

        try:
            yield root, run
        finally:
            for folder in {pid.parents[2] for pid in root.rglob("node.pid")}:
                run(f"sanquan network stop --dir '{folder}'")


def plan_on_one_machine(bin_dir):
    """The printed plan and the example both work, and a wrong plan is refused with line and remedy."""
    example = block("reference/plan.md", "Example", "toml")
    write, rehearse = blocks(PAGE, "Write the plan")
    with terminal(bin_dir) as (root, run):
        run(write + "sanquan network create --plan plan.toml --dir printed")
        genesis = (root / "printed/genesis.bin").read_bytes()
        expect("policy and duties are on", b"policy.yunnan" in genesis and b"mandate.limits_required" in genesis)
        for right, wrong, remedy in MISTAKES:
            (root / "plan.toml").write_text(example.replace(right, wrong, 1))
            line = example[:example.index(right)].count("\n") + 1
            said = run("sanquan network plan --check plan.toml", refused=remedy)
            expect(f"line {line}: {said}", f"plan.toml:{line}:" in said)
        check = "sanquan network plan --check plan.toml"
        (root / "plan.toml").write_text("rules = 2\n" + example.replace("order.complaint_periods", "order.hold_periods"))
        run(check, refused="needs rules = 3")
        (root / "plan.toml").write_text(example.replace('"settlement-bank", ', "").replace('"J01", "W01"', '"J01"'))
        bank, sector = json.loads(run(check + " --json"))["warnings"]
        expect(f"what a trade needs is missed: {bank} {sector}", "settlement-bank" in bank and ": W01." in sector)
        (root / "plan.toml").write_text(example)
        said = run(check)
        expect(f"the parameters are shown: {said}", "order.complaint_periods = 20 (default 30)" in said and "Warning" not in said)
        run("sanquan network create --plan plan.toml --dir no", refused="several machines")
        run("sanquan network create --plan plan.toml --dir no --kind demo", refused="--kind")
        with socket.create_server(("127.0.0.1", 0)) as taken:
            run(f"sanquan network create --dir no --base-port {taken.getsockname()[1]}", refused="is in use")
        run(rehearse)
        expect("--only answers", "east-1 is running" in run("sanquan network start --dir trial --only east-1"))
        run(block(PAGE, "On one machine"))


def found(root, run, text):
    """Every founder follows the manual in a folder of its own."""
    keys, assemble, join, signatures, start = blocks(PAGE, "On several machines")
    plan = tomllib.loads(text)
    nodes = {one["alias"]: [node["name"] for node in plan["nodes"] if node["organisation"] == one["alias"]]
             for one in plan["organisations"]}
    for alias in nodes:
        (root / alias).mkdir()
        (root / alias / "plan.toml").write_text(text)
        for option in [f" --node {nodes[alias][0]}", ""] if len(nodes[alias]) > 1 else [""]:
            run(keys.replace("ALIAS", alias).strip() + option, alias)
    digest = re.search("[0-9a-f]{64}", run("mkdir parts; cp ../*/mine/*.part.json parts\n" + assemble, "bank"))[0]
    expect("no start script without keys", not (root / "bank/shared/start.sh").exists())
    join = join.replace("DIGEST", digest)
    joining = join.replace("ALIAS", "bank")
    (root / "bank/other.toml").write_text(text.replace(', "auditor"', ""))
    run(joining.replace("plan.toml", "other.toml"), "bank", refused="AUDITOR")
    (root / "bank/other.toml").write_text(text.replace('periods" = 20', 'periods" = 21'))
    run(joining.replace("plan.toml", "other.toml"), "bank", refused='"21"')
    run(joining.replace(digest, "0" * 64), "bank", refused="Do not sign")
    run(join.replace("ALIAS", "NONSENSE"), "bank", refused="BAD_ORGANISATION_ID")
    for alias in nodes:
        if alias != "bank":
            shutil.copytree(root / "bank/shared", root / alias / "shared")
        run(join.replace("ALIAS", alias), alias)
    run("mkdir signatures; cp ../*/mine/*.signature.json signatures\n" + signatures, "bank")
    for alias in ("data-office", "transport", "east"):
        run(start.splitlines()[0], alias)
    run(start, "west")
    return digest


def first_day(run, plan, digest):
    """The founders test their network as the manual says, and leave no business on it."""
    key, write, payment, stop, start, doctor = blocks("operate/first-day.md", "Test the first day")
    operators = [(node["organisation"], node["name"]) for node in plan["nodes"]]

    def follow(step, alias, name=""):
        for placeholder, value in {"ALIAS": alias, "NAME": name, "DIGEST": digest, '"ID"': f'"{plan["organisations"][0]["id"]}"'}.items():
            step = step.replace(placeholder, value)
        return run("export SANQUAN_PROFILE=mine\n" + step, alias)

    for founder in plan["organisations"]:
        follow(key, founder["alias"])
    for operator in operators:
        follow(write, *operator)
    follow(payment, "bank")
    follow(stop, *operators[-1])
    follow(write, *operators[0])
    follow(start, *operators[-1])
    for operator in dict(operators):
        follow(doctor, operator)
    expect("no money was issued", "No money has been issued" in follow("sanquan report money --as ALIAS", "data-office"))
    expect("the plan's parameter is in force", "value: 20" in follow("sanquan record show parameter/order.complaint_periods", "bank"))


def plan_on_several_machines(bin_dir):
    """Five organisations found their own ledger and test it; its notices follow the calendar."""
    today = datetime.datetime.now(CHINA).date()
    monday = today + datetime.timedelta(days=14 - today.weekday())

    def day(offset):
        return monday + datetime.timedelta(days=offset)

    ports = iter(free_ports(10))
    text = re.sub(r"[\w-]+\.example\.org", "127.0.0.1", block("reference/plan.md", "Example", "toml"))
    text = re.sub(r"_port = \d+", lambda _: f"_port = {next(ports)}", text)
    text = re.sub("holidays = .*\nworkdays = .*", f'holidays = ["{today}..{day(-1)}"]\nworkdays = ["{day(5)}"]', text)
    with terminal(bin_dir) as (root, run):
        first_day(run, tomllib.loads(text), found(root, run, text))

        def act(alias, command, refused=None):
            return run(f"sanquan --json --profile mine {command} --as {alias}", alias, refused)

        def enact(row):
            proposal = re.search(r"GP-[\w-]+", act("bank", f"govern {row}"))[0]
            for leader in ("data-office", "transport"):
                act(leader, f"govern vote --proposal {proposal} --approve")

        def expect_notice(number, last_day):
            receipt = act("transport", f"asset register --identifier a{number} --catalogue c --title-en T --publisher P "
                          "--media-type text/csv --access PUBLIC --owner transport:10000 --sector J01 --region 510100 "
                          f"--level GENERAL --source-class PUBLIC_DATA --content {number:064} --officer transport")
            expect(f"ten working days end with {last_day}: {json.loads(receipt)}", f"{last_day}T16:00:00" in receipt)

        expect_notice(1, day(10))
        enact(f"holidays {day(7)} {day(8)}")
        expect_notice(2, day(14))
        enact(f"code-list workday {day(5)} --retire")
        expect_notice(3, day(15))
        act("bank", f"govern code-list holiday {today}", refused="after today")
        act("bank", f"govern holidays {day(20)} --workday spring", refused="'spring'")
        act("bank", "govern code-list holiday spring", refused="use a date")
        act("bank", f"govern code-list holiday {day(1)} --sector J01", refused="one calendar")
        act("bank", f"govern code-list holiday {day(1)} --at-height 9999", refused="at once")


SERVICE_MISTAKES = [
    ('operator = "exchange"\nurl', 'operator = "nobody"\nurl', "alias or id"),
    ('operator = "exchange"\naddress', 'operator = "bank"\naddress', "role exchange"),
    ("https://data.example.org", "http://data.example.org", "https://"),
    ("https://data.example.org", "https://data.example.org/shop", "without a path"),
    ('["192.0.2.10"]', '["data.example.org"]', "IP address"),
    ('["192.0.2.10"]', "[]", "list 1 to 16"),
    ("files.example.org:8443", "files.example.org", "HOST:PORT"),
    ("files.example.org:8443", "exchange.example.org:20000", "a node uses it"),
    ('["age1', '["AGE-SECRET-KEY-1', "public key"),
    ('"10GB"', '"plenty"', "a size"),
    ("email =", "mail =", "use one of"),
    ("[host]", "[[host]]", "one table"),
    ('name = "example"', "rules = 3\nname = 'old'", "version 4"),
]


def plan_with_services(bin_dir):
    """A wrong portal or host is refused with its line, nodes learn of the portal, and advice names the plan's offices."""
    example = block("operate/go-live.md", "1. Write the plan", "toml").replace("age1...", "age1" + "q" * 58)
    with terminal(bin_dir) as (root, run):
        for right, wrong, remedy in SERVICE_MISTAKES:
            (root / "plan.toml").write_text(example.replace(right, wrong, 1))
            line = example[:example.index(right)].count("\n") + 1
            said = run("sanquan network plan --check plan.toml", refused=remedy)
            expect(f"line {line}: {said}", f"plan.toml:{line}:" in said)
        run("sanquan network plan | sed '/^# .portal/,$s/^# //' > plan.toml; sanquan network plan --check plan.toml | grep 'the portal'")
        (root / "plan.toml").write_text(example)
        run("sanquan network create --plan plan.toml --dir net --host 127.0.0.1; sanquan network start --dir net")
        portals = [tomllib.loads(file.read_text())["client"]["portals"] for file in root.glob("net/nodes/*/node.toml")]
        expect(f"all nodes know the portal: {portals}", portals == [["192.0.2.10"]] * 5)
        for language in ("en", "zh"):
            advice = re.findall(r"^  (sanquan .*)", run(f"sanquan join ferry --profile net --lang {language}"), re.MULTILINE)
            expect(f"the real offices: {advice}", [line.split()[-1] for line in advice] == ["data-office", "exchange", "bank"])
        run("export SANQUAN_PROFILE=net\n" + "\n".join(line + " --yes" for line in advice[:2]))
        run("echo a > a.csv; sanquan sell a.csv --sector J01 --price 1.00:CNY --term 9d --host bank --as ferry --profile net",
            refused="NOT_A_HOST")


CASES = [plan_with_services, plan_on_one_machine, plan_on_several_machines]

"""A certificate that ends and a node that is down: `doctor` says why, and the command that it names helps."""

import json
import os
import re
import signal
import socket
import ssl
import tomllib
from collections.abc import Callable
from pathlib import Path

from devices import Token, write_secret
from manual import block
from network import expect, wait_for
from plan_cases import terminal
from ports import free_ports

NAME = "informatisation-authority"
FOLDER = f"mine/nodes/{NAME}"
START = f"sanquan network start --dir mine --only {NAME}"
STOP = f"sanquan network stop --dir mine --only {NAME}"
Shell = Callable[..., str]


def advice(run: Shell, cause: str, profile: str = "mine") -> str:
    """What `doctor` says to do about the finding that names `cause`."""
    findings = json.loads(run(f"sanquan --json --profile {profile} doctor || true"))["findings"]
    actions = [str(finding["action_en"]) for finding in findings if cause in finding["en"]]
    expect(f"doctor says {cause!r}: {findings}", actions)
    return actions[0]


def start_says(root: Path, run: Shell, cause: str, settings: str = "") -> None:
    """`network start` names a cause that may pass, while it goes on waiting."""
    said = root / "said"
    said.write_text("")
    pid = int(run(f"{settings}{START} --timeout 100 &> said & echo $!"))
    try:
        wait_for(lambda: f"the start says {cause}: {said.read_text()}", lambda: cause in said.read_text())
    finally:
        os.kill(pid, signal.SIGKILL)


def client_address(root: Path) -> tuple[str, int]:
    host, port = tomllib.loads((root / FOLDER / "node.toml").read_text())["client"]["listen"].rsplit(":", 1)
    return host, int(port)


def expect_served(root: Path, file: str = "tls.crt") -> None:
    expect(f"the node shows {file}", ssl.get_server_certificate(client_address(root)) == (root / FOLDER / file).read_text())


def renewal(bin_dir: str) -> None:
    """An expired certificate is renewed while the node runs, with a key in a file or a token; an authority's is kept."""
    renew = "export SANQUAN_PROFILE=mine\n" + block("reference/configuration.md", "Renew a certificate").replace("NAME", NAME).strip()
    with terminal(bin_dir) as (root, run):
        run("sanquan network create --validators 1 --kind demo --strict --dir mine")
        run("openssl x509 -in tls.crt -key tls.pem -passin file:passphrase -days -1 -out tls.crt", FOLDER)
        run(START)
        run(advice(run, "has expired"))
        expect_served(root)
        run(f"openssl x509 -in {FOLDER}/tls.crt -noout -checkip 127.0.0.1 | grep 'does match'; sanquan --profile mine doctor")
        run(renew.replace(NAME, "nobody"), refused=f"one of: {NAME}")
        run(STOP)
        expect("a stopped node is left alone", not json.loads(run(renew + " --days 5 --json"))["loaded"])
        advice(run, "the certificate expires in")

        run("openssl req -x509 -newkey ed25519 -noenc -keyout ca.key -out ca.crt -subj /CN=authority\n"
            "openssl x509 -in tls.crt -CA ca.crt -CAkey ca.key -out issued.crt; mv issued.crt tls.crt", FOLDER)
        run(renew, refused="issuing authority")
    with terminal(bin_dir) as (root, shell):
        token = Token(root / "token")
        settings = "".join(f"export {name}='{value}'\n" for name, value in token.env.items())
        shell(f"{settings}sanquan network create --validators 1 --kind demo --dir mine --device '{token.address()}'\n{START}")
        before = (root / FOLDER / "tls.crt").read_text()
        shell(settings + renew)
        expect("the token has signed another certificate", (root / FOLDER / "tls.crt").read_text() != before)
        expect_served(root)

        shell(STOP)
        write_secret(token.pin_file, "wrong")
        shell(settings + renew, refused="DEVICE_LOCKED")
        shell(settings + START, refused=f"DEVICE_LOCKED: {NAME} is running but")
        check = advice(shell, "DEVICE_LOCKED").partition("the key: ")[2]
        write_secret(token.pin_file, token.pin)
        shell(settings + check)
        wait_for("the node resumes", lambda: "problems: 0" in shell("sanquan --profile mine doctor || true"))

        shell(STOP)
        token.unplug()
        start_says(root, shell, "DEVICE_ABSENT", settings)
        token.plug_in()
        shell(START)


def node_down(bin_dir: str) -> None:
    """`doctor` tells a stop from a kill, a port in use, a locked key and a wrong setting, and forgets an old cause."""
    with terminal(bin_dir) as (root, run):
        run(f"sanquan network create --validators 1 --kind demo --dir mine; flock lock {START}")
        expect("the node keeps no descriptor of its caller", "free" in run("flock --nonblock lock echo free || true"))
        os.kill(int((root / FOLDER / "node.pid").read_text()), signal.SIGKILL)
        wait_for("the node is gone", lambda: "killed" in run("sanquan --profile mine doctor || true"))
        expect("a killed node is started", advice(run, "was killed").endswith(START))

        with socket.create_server(client_address(root)) as taken:
            run(START, refused="ADDRESS_IN_USE")
            expect("ss finds the port's user", f"sport = :{taken.getsockname()[1]}" in advice(run, "in use by another program"))
        for file, right, wrong, cause, remedy in [("passphrase", "", "x", "cannot unlock its key", f"{FOLDER}/passphrase"),
                                                  ("node.toml", "level =", "levle =", "levle", "configuration.md")]:
            text = (root / FOLDER / file).read_text()
            (root / FOLDER / file).write_text(text.replace(right, wrong, 1))
            run(START, refused="has exited")
            expect(f"the remedy names {remedy}", remedy in advice(run, cause))
            (root / FOLDER / file).write_text(text)
        text, port = (root / FOLDER / "node.toml").read_text(), client_address(root)[1]
        for address, cause in [(f"192.0.2.1:{port}", "waits for the address 192.0.2.1"),
                               (f"127.0.0.1:{free_ports(1)[0]}", f"does not listen on port {port}")]:
            (root / FOLDER / "node.toml").write_text(text.replace(f"127.0.0.1:{port}", address))
            start_says(root, run, cause)
            run(STOP)
        (root / FOLDER / "node.toml").write_text(text)
        run(f"{START}; {STOP}")
        expect("a stopped node is only started", advice(run, "is not running") == START)

        run(f"rm {FOLDER}/data/blocks/CURRENT")
        run(START, refused="CORRUPT")
        expect("the only copy of a ledger is not moved", "verify-data" in advice(run, "data is damaged"))


def damaged_node(bin_dir: str) -> None:
    """The command that `doctor` names brings back a validator whose block store or vote log is damaged."""
    with terminal(bin_dir) as (root, run):
        run("sanquan network create --kind demo --dir mine; sanquan network start --dir mine")
        for number, pattern in enumerate(["blocks/*.log", "votes/votes.log"]):
            payment = ("sanquan --profile mine org issue-money --as settlement-bank --to data-exchange --money 1.00:CNY "
                       f"--node {NAME} --reference r{number}")
            run(f"{payment}a; {STOP}")
            for file in (root / FOLDER / "data").glob(pattern):
                file.write_bytes(bytes(file.stat().st_size))
            run(START, refused="has exited")
            run(advice(run, "data is damaged").partition("other nodes: ")[2])
            run(f"{payment}b")
            wait_for("it votes again", lambda: "survives 1 failure" in run("sanquan --profile mine status || true"), 60)
        expect("the damaged stores are kept", len(list((root / FOLDER).glob("data.damaged-*/blocks"))) == 1)


def service_down(bin_dir: str) -> None:
    """For a service, `doctor` reads the journal and the exit, and names systemctl. Two scripts stand in for systemd."""
    full = "sanquan-node: IO: cannot write data/blocks/000003.log: No space left on device\n"
    started = f"Starting sanquan-node@{NAME}.service - Sanquan node {NAME}...\n"
    with terminal(bin_dir) as (root, shell):
        shell("sanquan network create --validators 1 --kind demo --dir var/lib/sanquan; mkdir mocks")
        for program in ("systemctl", "journalctl"):
            (root / "mocks" / program).write_text(f'#!/bin/sh\ncase "$*" in *sanquan-node@{NAME}*) cat {root}/{program}.said;; esac\n')
            (root / "mocks" / program).chmod(0o755)

        def run(script: str) -> str:
            return str(shell(f"PATH=$PWD/mocks:$PATH; {script}"))

        restart = f"systemctl restart sanquan-node@{NAME}$"
        for journal, result, status, cause, remedy in [
                (started + full, "exit-code", 7, "disk was full", "df -h .*" + restart),
                (full + started, "signal", 9, "was killed", restart),
                (started, "oom-kill", 9, "memory ran out", restart),
                (started, "signal", 11, "crashed: signal 11", "report the bug"),
                (started + "sanquan-node: DEVICE_LOCKED: the PIN is wrong\n", "exit-code", 3, "cannot unlock", "PIN file first"),
                (started + "sanquan-node: RULES_UNKNOWN: version 9\n", "exit-code", 3, "RULES_UNKNOWN", "newer release"),
                ("", "exit-code", 5, "data is damaged", "runuser -u sanquan -- sanquan-node verify-data"),
                ("", "success", 0, "is not running", "^" + restart)]:
            (root / "journalctl.said").write_text(journal)
            (root / "systemctl.said").write_text(f"Result={result}\nExecMainStatus={status}\n")
            action = advice(run, cause, "var/lib/sanquan")
            expect(f"{cause}: {action}", re.search(remedy, action))


CASES = [renewal, node_down, damaged_node, service_down]

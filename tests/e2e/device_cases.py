"""A node's keys in SoftHSM and behind a program: it abstains while the device fails, says why, and never votes twice."""

import contextlib
import fcntl
import os
import pathlib
import shutil
import signal
import subprocess
from collections.abc import Iterator

from devices import SM2_SIGNER, Token, plain_key, write_secret
from health_cases import hurry, says
from network import LONG, Network, Node, expect, heights_of, wait_for

CARD_PIN = "pin-of-the-card"


def fault_is(node: Node, code: str) -> None:
    wait_for(lambda: f"{node.name} reports '{code}': {node.status()}", lambda: (node.status() or {}).get("device_fault") == code)


def nothing_signed_twice(network: Network) -> None:
    for node in network.nodes:
        expect(f"{node.name} saw no contradiction", '"evidence"' not in node.log() and "vote_log_lost" not in node.log())


def node_command(node: Node, token: Token, *words: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run([node.program, *words, "--config", node.config_file], env={**os.environ, **token.env},
                          capture_output=True, text=True, timeout=60, check=False)


@contextlib.contextmanager
def hanging(token: Token) -> Iterator[None]:
    """SoftHSM locks a key's file before it uses the key, and waits for as long as somebody else has the lock."""
    with contextlib.ExitStack() as stack:
        for path in token.store.glob("*.object"):
            fcntl.lockf(stack.enter_context(path.open("r+b")), fcntl.LOCK_EX)
        yield


def vote_key_in_token(bin_dir: str) -> None:
    """The only validator's token hangs, goes and refuses its PIN. Each time, the votes that waited are cast when it is back."""
    with Network(bin_dir, validators=1) as network:
        node, token = network.validators[0], Token(network.directory / "token")
        hurry(network)
        token.take(node, "vote")
        shutil.rmtree(node.data)
        done = node_command(node, token, "init")
        expect(f"init: {done.stderr}", done.returncode == 0)
        network.start([node], env=token.env)
        network.submit(2)

        with hanging(token):
            load = network.load(1)
            fault_is(node, "DEVICE_SLOW")
        expect("what waited for the slow token is final", len(heights_of(load.finish())) == 1)

        token.unplug()
        fault_is(node, "DEVICE_ABSENT")
        expect("the metric", node.metric("sanquan_vote_device_failing") == 1)
        expect(f"the public learns no path: {node.status()}", str(token.folder) not in str(node.status()))
        says(network, "status", "abstains", "DEVICE_ABSENT")
        says(network, "doctor", "DEVICE_ABSENT", "Connect it")
        says(network, "--lang zh doctor", "请接入设备")
        done = node_command(node, token, "backup", "--to", str(network.directory / "backup"))
        expect(f"a backup needs no device: {done.stderr}", done.returncode == 0)
        node.kill()
        network.start([node], env=token.env)
        fault_is(node, "DEVICE_ABSENT")

        write_secret(token.pin_file, "another-pin")
        token.plug_in()
        fault_is(node, "DEVICE_LOCKED")
        write_secret(token.pin_file, token.pin)
        network.submit(2)
        fault_is(node, "")
        expect("the metric", node.metric("sanquan_vote_device_failing") == 0)

        with hanging(token):
            fault_is(node, "DEVICE_SLOW")
            expect("it stops in order while the token hangs", node.stop() == 0)
        log = node.log()
        expect("the log says why, and when it is over", "no such token is present" in log and "vote_device_back" in log)
        expect("the log holds no PIN", token.pin not in log and "another-pin" not in log)

        node.edit("pin-source=", f"pin-value={token.pin}&pin-source=")
        code, output = node.run_to_end()
        expect(f"pin-value is refused and not shown: {output}", code == 3 and "pin-value" in output and token.pin not in output)


def tls_key_in_token(bin_dir: str) -> None:
    """Both ports of a validator and of an audit node shake hands through a token, and again after it was away."""
    with Network(bin_dir, validators=4) as network:
        node, audit = network.validators[0], network.audits[0]
        tokens = {one: Token(network.directory / one.name) for one in (node, audit)}
        for one, token in tokens.items():
            token.take(one, "tls")
            network.start([one], env=token.env)
        network.start(network.validators[1:])
        network.agreed(max(heights_of(network.submit(1, wait="sealed"))))
        proven = network.cli("--json", "prove", "checkpoint", "--out", str(network.directory / "checkpoint")).stdout
        expect(f"the audit node cosigns through its token: {proven}", audit.name in proven)

        tokens[node].unplug()
        told = network.cli("status", check=False).stdout
        expect(f"status promises no margin that it cannot know: {told}", "no answer from 1" in told and "survives" not in told)
        expect(f"without the node's log, the code is the general one: {told}", "DEVICE_FAILED" in told and "down" not in told)
        (node.folder / "node.log").unlink()
        (node.folder / "node.log").symlink_to(node.log_file)
        says(network, "status", "DEVICE_ABSENT", "Connect it")
        says(network, "--lang zh status", "DEVICE_ABSENT", "请接入设备")
        says(network, f"--json network status --dir {network.root}", '"device_fault":"DEVICE_ABSENT"')
        network.validators[1].stop()
        network.start([network.validators[1]])
        wait_for("the log says why nobody can connect", lambda: "tls_device_failed" in node.log())
        tokens[node].plug_in()
        wait_for("the peers meet again", lambda: node.status()["peers_connected"] == 4)
        network.agreed(max(heights_of(network.submit(1))))

        node.stop()
        tokens[node].take(node, "vote")
        node.edit("object=tls", "object=vote")
        done = node_command(node, tokens[node])
        expect(f"an Ed25519 key in a token is refused for TLS: {done.stderr}", done.returncode == 3 and "DEVICE_UNSUPPORTED" in done.stderr)


def move_to_card(node: Node) -> pathlib.Path:
    card, pin = node.folder / "card.pem", node.folder / "pin"
    write_secret(pin, CARD_PIN)
    subprocess.run(["openssl", "pkey", "-aes-256-cbc", "-passout", f"file:{pin}", "-out", card],
                   input=plain_key(node, "vote.pem"), check=True)
    (node.folder / "vote.pem").unlink()
    node.edit('"vote.pem"', f'"program:{SM2_SIGNER}?key={card}&pin-source={pin}&x-timeout-ms=4000"')
    return card


def signer_of(node: Node) -> int:
    tasks = pathlib.Path(f"/proc/{node.process.pid}/task")
    return int(next(child for task in tasks.glob("*/children") for child in task.read_text().split()))


def hears_more(node: Node) -> None:
    """A validator without a quorum repeats its votes, so they are among the next frames."""
    before = node.metric("sanquan_peer_frames_total")
    wait_for(f"{node.name} hears its peer", lambda: node.metric("sanquan_peer_frames_total") >= before + 4)


def vote_key_behind_program(bin_dir: str) -> None:
    """An SM2 card goes and hangs while its node follows the others. After a crash it signs the same votes with other bytes."""
    with Network(bin_dir, validators=4, flags=("--suite", "sm")) as network:
        node, witness, *others = network.validators
        hurry(network)
        card = move_to_card(node)
        network.start(network.validators)
        network.submit(1)

        card.rename(node.folder / "away")
        fault_is(node, "DEVICE_ABSENT")
        network.agreed(max(heights_of(network.submit(1, node=node))))
        (node.folder / "away").rename(card)
        fault_is(node, "")

        others[0].kill()  # from here on, no block is final without the card
        signer = signer_of(node)
        expect("no PIN in the command line", CARD_PIN not in pathlib.Path(f"/proc/{signer}/cmdline").read_text())
        os.kill(signer, signal.SIGSTOP)
        fault_is(node, "DEVICE_SLOW")
        network.submit(1, node=witness)  # the node replaces the program that hangs

        others[1].kill()
        load = network.load(1, node=witness, timeout_ms=60_000)
        for _ in range(5 if LONG else 1):
            hears_more(witness)
            node.kill()
            network.start([node])
        hears_more(witness)
        network.start(others)
        answers = load.finish()
        expect(f"the ledger goes on: {answers}", len(heights_of(answers)) == 1)
        network.agreed()
        nothing_signed_twice(network)
        expect("the log holds no PIN", CARD_PIN not in node.log() and CARD_PIN.encode().hex() not in node.log())


def refused_pin_is_remembered(bin_dir: str) -> None:
    """Several commands with a wrong PIN cost the card one try, and another once the PIN's file has been written."""
    with Network(bin_dir, validators=1) as network:
        card, pin, tries = (network.directory / name for name in ("card", "pin", "card.tries"))
        card.write_text('#!/bin/sh\nread -r request\necho >> "$0.tries"\necho wrong-pin\n')
        card.chmod(0o700)
        for count in (1, 2):
            write_secret(pin, "mistyped")
            for _ in range(2):
                said = network.cli("key", "new", "newcomer", "--device", f"program:{card}?pin-source={pin}", check=False).stderr
                expect(f"the refusal is named: {said}", "not tried again" in said)
            expect(f"the card has seen {count} tries", len(tries.read_text()) == count)


CASES = [vote_key_in_token, tls_key_in_token, vote_key_behind_program, refused_pin_is_remembered]

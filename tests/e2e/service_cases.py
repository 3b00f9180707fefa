"""What a service manager needs from a node: readiness, reloading and a clean stop."""

import signal
import socket
import ssl
import subprocess

from network import Network, expect, heights_of, wait_for


def hang_up(node, log, event):
    def count():
        return log.read_text().count(event) if log.exists() else 0

    before = count()
    node.process.send_signal(signal.SIGHUP)
    wait_for(lambda: f"{log} shows {event}\n{node.log()[-2000:]}", lambda: count() > before)


def check_log(network, node, log):
    node.edit('level = "info"', f'level = "debug"\nfile = "{log.name}"')
    hang_up(node, log, "reloaded reopens=no")
    log.rename(log.with_suffix(".1"))
    hang_up(node, log, "reloaded reopens=no")
    node.edit('"debug"', '"loud"')
    log.rename(log.with_suffix(".2"))
    hang_up(node, log, "reload_refused")
    network.submit(1)
    node.edit('"loud"', '"info"')
    hang_up(node, log, "reloaded reopens=no")
    wait_for("the last valid level stayed in force", lambda: " debug step " in log.read_text())


def issue_certificate(node, *key):
    subprocess.run(["openssl", "req", "-x509", "-subj", "/CN=renewed", "-out", "tls.crt", *key], cwd=node.folder, check=True,
                   capture_output=True)
    return (node.folder / "tls.crt").read_text()


def reloading(bin_dir):
    """SIGHUP changes the log, the certificate and the limits, a mistake changes nothing, and systemd hears of each state."""
    with Network(bin_dir, validators=1, kind="demo") as network, socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as manager:
        def hear(*states):
            heard = tuple(manager.recv(100).decode() for _ in states)
            expect(f"the manager hears {states}: {heard}", heard == states)

        node = network.validators[0]
        log = node.folder / "own.log"
        manager.bind(str(network.directory / "notify"))
        manager.settimeout(60)
        node.start(env={"NOTIFY_SOCKET": manager.getsockname()})
        hear("READY=1")
        expect("a ready node answers", node.status())
        check_log(network, node, log)

        issue_certificate(node, "-newkey", "ed25519", "-nodes", "-keyout", "other.pem")
        hang_up(node, log, "is not a certificate for")
        renewed = issue_certificate(node, "-key", "tls.pem", "-passin", "file:passphrase")
        hang_up(node, log, "reloaded reopens=yes")
        hear("RELOADING=1", "READY=1")
        expect("the new certificate is served", ssl.get_server_certificate(node.address("client")) == renewed)

        node.append("[limits]\nblock_transactions = 1\n")
        hang_up(node, log, "reloaded reopens=yes")
        hear("RELOADING=1", "READY=1")
        heights = set(heights_of(network.submit(8)))
        expect(f"each transaction has its own block: {heights}", len(heights) == 8)
        network.agreed(max(heights))

        node.edit("block_transactions = 1", "block_transactions = 2")
        node.process.send_signal(signal.SIGHUP)
        expect("a stop wins over a reload", node.stop() == 0)
        wait_for("the manager hears of the stop", lambda: manager.recv(100) == b"STOPPING=1")


CASES = [reloading]

"""A node distrusts its own signature tables, and waits for its address.

Method: a preloaded library spoils the tables of real nodes; an address comes late in a network namespace of the test's own.
"""

import pathlib
import re
import subprocess

from audited_network import audited_network
from health_cases import logs, says
from network import Network, Node, expect


def expect_tables(node: Node, *, in_use: bool, alarm: str = "") -> None:
    health = node.status()["health"]
    expect(f"{node.name} uses tables: {in_use}: {health}", health["signature_tables"] is in_use)
    expect(f"{node.name} reports '{alarm}': {health}", alarm in health["table_alarm"] if alarm else not health["table_alarm"])


def wrong_tables(bin_dir: pathlib.Path) -> None:
    """A wrong table refuses nobody, raises the alarm and is not used again. Audit nodes and verify-data use none."""
    with audited_network(bin_dir) as network:
        [validator] = network.validators
        auditor = network.audits[0]
        fault = network.root / "wrong"
        spoiled = {"LD_PRELOAD": network.library("wrong_arithmetic"), "WRONG_WHILE": str(fault)}

        def restart() -> None:
            validator.stop()
            network.start([validator], env=spoiled)

        network.start([validator, auditor], env=spoiled)
        network.submit(100, node=validator)
        expect_tables(validator, in_use=True)
        fault.touch()
        network.submit(10, node=validator)
        network.agreed(network.height())
        expect_tables(validator, in_use=False, alarm="refused a signature that the library accepts")
        expect_tables(auditor, in_use=False)
        logs(validator, "signature_table_wrong")
        expect("the metric shows the alarm", validator.metric("sanquan_signature_table_alarm") == 1)
        for command in ("status", "doctor"):
            says(network, command, f"{validator.name}: found a signature table wrong")

        restart()
        expect_tables(validator, in_use=False, alarm="a table refused TEST 1 of RFC 8032")
        network.submit(1, node=validator)

        original = validator.config_file.read_text()
        validator.append("[signatures]\ntables = false\n")
        restart()
        expect_tables(validator, in_use=False)

        as_auditor = re.sub(r"(?m)^vote_key = .*\n", "", original).replace('role = "validator"', 'role = "audit"')
        validator.config_file.write_text(as_auditor)
        restart()
        expect_tables(validator, in_use=False)
        validator.stop()
        validator.append("[signatures]\ntables = true\n")
        code, said = validator.run_to_end()
        expect(f"an audit node cannot be given tables: {said}", code == 3 and "signatures.tables" in said)

        checked = subprocess.run([validator.program, "verify-data", validator.data], env=spoiled, capture_output=True,
                                 text=True, timeout=60, check=False)
        expect(f"verify-data does without tables: {checked}", checked.returncode == 0)


def wrong_sm2_tables(bin_dir: pathlib.Path) -> None:
    """A wrong SM2 table refuses nobody either, and the self-test finds it at the next start."""
    with Network(bin_dir, flags=("--suite", "sm")) as network:
        [validator] = network.validators
        fault = network.root / "wrong"
        spoiled = {"LD_PRELOAD": network.library("wrong_arithmetic"), "WRONG_SM2_WHILE": str(fault)}
        network.start(env=spoiled)
        expect_tables(validator, in_use=True)
        fault.touch()
        network.submit(10, connections=1)
        expect_tables(validator, in_use=False, alarm="refused a signature that the library accepts")

        validator.stop()
        network.start(env=spoiled)
        expect_tables(validator, in_use=False, alarm="a table refused the example of GM/T 0003.5")
        network.submit(1)


def late_address(bin_dir: pathlib.Path) -> None:
    """A node waits for each address that its machine lacks, says so, and starts when the last has come."""
    if subprocess.run(["unshare", "-Urn", "true"], check=False, capture_output=True).returncode != 0:
        print("skipped: this machine allows no network namespace")
        return
    with Network(bin_dir, validators=1) as network:
        node = network.validators[0]
        late = {"peer": "192.0.2.1", "client": "192.0.2.2"}
        for table, address in late.items():
            host, port = node.address(table)
            node.edit(f'listen = "{host}:{port}"', f'listen = "{address}:{port}"')

        def start_waiting() -> subprocess.Popen[bytes]:
            with node.log_file.open("wb") as log:
                process = subprocess.Popen(["unshare", "-Urn", "sh", "-c", 'ip link set lo up && exec "$@"', "sh", node.program,
                                            "--config", node.config_file], stdout=log, stderr=log)
            node.process = process
            logs(node, "waiting_for_address")
            return process

        start_waiting()
        expect("a node that waits can be stopped", node.stop() == 0)

        process = start_waiting()
        for address in late.values():
            logs(node, f"waiting_for_address address=.*{address}")
            expect("it has not started", "node_started" not in node.log())
            subprocess.run(["nsenter", f"--target={process.pid}", "--user", "--net", "--preserve-credentials",
                            "ip", "address", "add", f"{address}/32", "dev", "lo"], check=True)
        logs(node, "node_started")
        expect("it listened on both addresses, and stops in order", node.stop() == 0)


CASES = [wrong_tables, wrong_sm2_tables, late_address]

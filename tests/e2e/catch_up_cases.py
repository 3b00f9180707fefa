"""A new audit node fetches a long past, and loses power again and again on its way."""

import pathlib

from aged_network import age, found_long_ago, height_of
from network import expect, wait_for
from power import Power
from upgrade_cases import stop_and_verify

BLOCKS = 4_000
SECTOR_BYTES = 512


def tear_group(node, written):
    """Lets the unsynced group reach the disk without its first sector; returns whether there was one."""
    log = max((node.data / "state").glob("state-*.log"))
    synced = log.stat().st_size
    if len(written) - synced < 2 * SECTOR_BYTES or not any((node.data / "state").glob("group-*")):
        return False
    lost = SECTOR_BYTES - synced % SECTOR_BYTES
    log.write_bytes(written[:synced] + bytes(lost) + written[synced + lost:])
    return True


def power_cut_in_catch_up(bin_dir):
    """The power fails at successive syncs, also within a group: the node needs no repair, and reaches the same root."""
    tools = pathlib.Path(bin_dir)
    with found_long_ago(tools, tools, BLOCKS) as network:
        servers, audit = age(tools, network, BLOCKS), network.audits[0]
        network.start([audit])
        audit.stop()
        network.start(servers)
        power, torn, cuts = Power(network, [audit]), 0, 0
        while cuts < 4 or not torn:
            expect("a cut falls into a group", cuts < 12)
            power.fail_after(18 + cuts)
            audit.start(env=power.env)
            audit.process.wait(60)
            written = max((audit.data / "state").glob("state-*.log")).read_bytes()
            power.cut()
            torn, cuts = torn + tear_group(audit, written), cuts + 1
            code, output = audit.verify_data()
            expect(f"a power cut is no damage: {output}", code == 0)
        before = power.syncs()
        network.start([audit], env=power.env)
        left = BLOCKS - height_of(audit)
        wait_for("the audit node catches up", lambda: height_of(audit) == BLOCKS, 120)
        syncs = power.syncs() - before
        print(f"  {cuts} cuts, {torn} of them in a group; {syncs} syncs for the last {left} blocks")
        expect("blocks share their syncs", syncs < BLOCKS / 16)
        expect("it needed no repair", "checking_state_log" not in audit.log())
        network.agreed(BLOCKS)
        stop_and_verify([audit])


CASES = [power_cut_in_catch_up]

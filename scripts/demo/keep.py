"""What `./demo --keep` leaves running: the market's nodes and sellers, and the exchange's host and portal."""

import json
import subprocess
from pathlib import Path
from typing import Any

from . import cast, services, stages

EXCHANGE = "data-exchange"
PORTAL_SETTINGS = f"""\
url = "http://127.0.0.1"
listen = "127.0.0.1:0"
private_services = ["127.0.0.1"]
operator = "{cast.EXCHANGE}"
host = "{cast.EXCHANGE}"

[contact]
name = "演示交易中心 Demo exchange"
email = "members@exchange.example"

[deposit]
bank = "演示结算银行 Demo settlement bank"
account_name = "演示交易中心 Demo exchange"
account_number = "0000 0000 0000 0000"
note = "仅供演示，请勿转账。This is a demo, so send no money."
"""


def open_exchange(network: Any) -> str:
    """Returns the portal's address, or an empty text if this build has no console."""
    network.raw("market", "tariff", "--files", "3%", "--calls", "3%", "--as", EXCHANGE)
    services.serve(network.sanquan, network.directory, [EXCHANGE], "--host")
    settings = Path(network.directory, "portal.toml")
    settings.write_text(PORTAL_SETTINGS, encoding="utf-8")
    with settings.with_suffix(".log").open("ab") as log:
        child = services.spawn(network.sanquan, network.directory, ["console", f"--portal={settings}"], subprocess.PIPE, log)
        assert child.stdout
        with child.stdout:
            line = child.stdout.readline()
        log.write(line)
    return str(json.loads(line or "{}").get("url", ""))


def reopen_market(stage: Any) -> str:
    """Starts afresh, because a chapter that failed may have left anything running. Returns the portal's address."""
    stage.backstage.end(stage.networks)
    for one in stage.networks:
        one.stop()
    network = stage.network
    network.start()
    network.for_each("adding samples", stage.licences.small[stage.loads.samples :], stage.licences.show_sample)
    stage.calls.start_service()
    services.serve(network.sanquan, network.directory, [*(seller.alias for seller in stage.licences.sellers), stages.PLATFORM_ALIAS,
                                                        *stage.story.owners])
    return open_exchange(network)

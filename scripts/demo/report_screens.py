"""The end of the transcript: a search, the market report, alerts and a statement, as the command line shows them to their readers."""

import contextlib
import os
import pty
import shutil
import subprocess
import termios
from typing import Any

from . import cast, datasets, language
from .progress import TERMINAL

Screen = tuple[str, str, str]  # title, command, output


def on_terminal(network: Any, command: str) -> str:
    """The output of a command on a terminal of our width, because tables wrap only there."""
    reader, writer = pty.openpty()
    termios.tcsetwinsize(writer, (24, shutil.get_terminal_size((120, 24)).columns - 2))
    environment = os.environ | ({} if TERMINAL else {"NO_COLOR": "1"})
    output = b""
    with open(reader, "rb", buffering=0) as screen, network.started(
            network.command([*command.split(), "--lang", language.current]),
            stdout=writer, stderr=subprocess.PIPE, env=environment) as child:
        os.close(writer)
        with contextlib.suppress(OSError):  # Linux reports the end of a terminal's output as EIO
            while piece := screen.read(65536):
                output += piece
        if child.wait() != 0:
            raise AssertionError(f"sanquan {command}: {child.stderr.read()}")
    return output.decode()


def check_reports(network: Any, money: dict[str, Any]) -> None:
    """The reports must agree with what the demo counted from receipts and balances. It does not count the claims for calls."""
    def rows(name: str) -> list[dict[str, str]]:
        return list(network.json("report", name, "--as", cast.REGULATOR)["tables"][0]["rows"])

    trades = sum(int(row["trades"]) - int(row["paid_uses"]) for row in rows("market-day"))
    held = {row["currency"]: str(int(row["held"]) + int(row["escrow"])) for row in rows("money")}
    if (trades, held) != (network.tally.settled, money["money_accounted_for"]):
        raise AssertionError(f"the reports count {trades} trades and balances of {held}, unlike the receipts")


def read_screens(network: Any, figures: dict[str, Any]) -> list[Screen]:
    counts = ", ".join(f"{count} {rule}" for rule, count in figures["alerts"].items())
    return [(title, command, on_terminal(network, command)) for title, command in (
        ("What is for sale 在售数据", "market search flower --limit 2"),
        ("The regulator's market report 市场日报", "report market-day --as regulator --top 2"),
        (f"Alerts 交易预警: {counts}", "report alerts --as regulator --rule price-jump --limit 1"),
        ("A buyer's statement 对账单", f"statement --as {datasets.BUYERS[0].alias}"))]

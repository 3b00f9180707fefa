"""Has the `sanquan` program compare received files with their signed inspection, promised columns and sample."""

from collections.abc import Sequence
from pathlib import Path

from ..errors import SanquanError, require
from ..program import warn
from .file_checks import why_no_program
from .listings import AsyncListings
from .orders import Order
from .session import Session

_FILES_PER_RUN = 200  # a command line has a limited length


async def _is_described(session: Session, order: Order) -> bool:
    if not order.listing:
        return False
    listing = await AsyncListings(session).get(order.listing)
    told = listing.inspections
    return bool((told and (told.counted or told.promised_columns)) or listing.raw["about"].get("has_sample"))


async def check_delivery(session: Session, order: Order, file: Path, *, only_warns: bool = False) -> None:
    """Comes before the acceptance. The caller must have left the file's `Destination`, because the program takes the same lock."""
    if order.status != "DELIVERED":
        return
    if not (program := session.program()):
        if await _is_described(session, order):
            warn(f"{file.name} has the registered fingerprint, but was not inspected for the described columns: {why_no_program()}")
        return
    answer = await program.run("buy", order.id, out=file.absolute(), inspect=True, yes=True,
                               patience=f"{max(round(session.timeout), 1)}s")
    differences = answer.get("checked", {}).get("differences", [])
    require(only_warns or not differences, "NOT_AS_DESCRIBED",
            f"{file} was not accepted. {' '.join(differences)} Unless you call orders.complain({order.id!r}, reason=…) before the "
            f"deadline, the seller is paid. To keep it, call buy({order.id!r}, to=…, accept_anyway=True).")


async def warn_of_misdescribed(session: Session, asset: str, files: Sequence[Path]) -> None:
    """The files are in their folder already, so a failed comparison must not hide their arrival from the caller."""
    try:
        if files and (program := session.program()):
            for first in range(0, len(files), _FILES_PER_RUN):
                await program.run("fetch", asset, check=[file.absolute() for file in files[first:first + _FILES_PER_RUN]])
        elif files:
            warn(f"what is new of {asset} has the registered fingerprints, but was not inspected: {why_no_program()}")
    except SanquanError as error:
        warn(f"what is new of {asset} has the registered fingerprints, but was not inspected: {error}")

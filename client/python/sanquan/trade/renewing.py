"""A renewal is an order like any other, so its buyer receives a delivery, accepts it and settles."""

import shutil
import tempfile
from contextlib import nullcontext
from pathlib import Path

from ..errors import SanquanError
from .call_licence import have_calls_delivered
from .delivery_checks import check_delivery
from .destination import file_errors
from .edition_folder import EditionFolder
from .holdings import AsyncHoldings
from .listings import AsyncListings
from .orders import Order, place_order
from .purchase import Buyer, probe_listing, settle
from .renewals import NewRenewal, Renewal, RenewalWish, next_renewal
from .session import Session
from .subscribing import take_into_folder
from .syncing import Downloads


async def _receive_and_discard(session: Session, order: Order, downloads: Downloads) -> Order:
    with file_errors():
        scratch, is_evidence = Path(tempfile.mkdtemp(prefix="sanquan-")), False
    try:
        async with downloads.to(session, scratch / "delivery") as destination:
            order = (await Buyer(session, destination, downloads.progress).receive(order)).order
        await check_delivery(session, order, destination.file)
        return order
    except SanquanError as error:
        is_evidence = error.code in ("WRONG_CONTENT", "NOT_AS_DESCRIBED")
        raise
    finally:
        if not is_evidence:
            shutil.rmtree(scratch, ignore_errors=True)


async def _complete(session: Session, order: Order, downloads: Downloads, folder: EditionFolder | None) -> Order:
    if folder and order.edition:
        return (await take_into_folder(session, folder, order, downloads)).order
    if order.status == "SETTLED":
        return order
    if (await AsyncListings(session).get(order.listing)).calls:
        return await settle(session, await have_calls_delivered(session, order))
    return await settle(session, await _receive_and_discard(session, order, downloads))


async def renew(session: Session, asset: str, wish: RenewalWish, downloads: Downloads, folder: EditionFolder | None) -> Renewal:
    order = await next_renewal(session, asset, wish)
    async with folder or nullcontext():  # the folder of another asset is refused before anything is paid
        if isinstance(order, NewRenewal):
            await probe_listing(session, order.quote.listing)
            order = await place_order(session, order.quote, order.reference, order.purpose, must_renew=True)
        order = await _complete(session, order, downloads, folder)
    holding = await AsyncHoldings(session).get(asset)
    if not holding:
        raise SanquanError("BAD_ANSWER", f"order {order.id} is settled, but the node shows no licence")
    return Renewal(order, holding)

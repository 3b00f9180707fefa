"""Buying a series into a folder: the order's own edition first, and after the settlement all others that the licence includes."""

from dataclasses import replace

from .delivery_checks import check_delivery
from .edition_folder import EditionFolder
from .editions import AsyncEditions
from .listings import AsyncListings
from .orders import AsyncOrders, Order
from .purchase import Buyer, OrderWish, Purchase, close_purchase, order_file, sells_editions
from .session import Session
from .syncing import Downloads, FolderPass


async def series_sold(session: Session, listing: str) -> str | None:
    """The series that a listing or an order sells, if any."""
    if listing.startswith("O-"):
        order = await AsyncOrders(session).get(listing)
        return order.asset if order.edition else None
    offer = await AsyncListings(session).get(listing)
    return offer.asset if await sells_editions(session, offer) else None


async def take_into_folder(session: Session, folder: EditionFolder, order: Order, downloads: Downloads, *,
                           inspect: bool = False, accept_anyway: bool = False) -> Purchase:
    """Receives an order's edition. It is not noted in the folder, so the next pass reports it among the new ones."""
    edition = await AsyncEditions(session).get(order.asset, order.edition or 1)
    purchase = Purchase(order, folder.file_of(edition), edition.content)
    if order.status != "SETTLED":  # a repeat must not bring back a file that was stopped or moved away since
        async with downloads.to(session, purchase.file) as destination:
            purchase = await Buyer(session, destination, downloads.progress).receive(order)
        await check_delivery(session, purchase.order, purchase.file, only_warns=inspect or accept_anyway)
    return purchase if inspect else await close_purchase(session, purchase, folder.voucher_file(order.id))


async def buy_into_folder(session: Session, folder: EditionFolder, listing: str, wish: OrderWish, downloads: Downloads, *,
                          inspect: bool, accept_anyway: bool = False) -> Purchase:
    order, _ = await order_file(session, listing, wish)
    purchase = await take_into_folder(session, folder, order, downloads, inspect=inspect, accept_anyway=accept_anyway)
    if inspect:
        return purchase
    received = (await FolderPass(session, folder, downloads).run_or_raise()).received
    file = next((one.file for one in received if one.edition.number == order.edition), purchase.file)
    return replace(purchase, file=file, editions=received)

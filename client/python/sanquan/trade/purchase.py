"""A whole purchase. The order's status says what is left to do, so a program can continue where another one stopped."""

import shlex
from contextlib import suppress
from dataclasses import dataclass, field, replace
from pathlib import Path

from .. import answers, wire
from ..amounts import Price
from ..errors import Refused, SanquanError, WrongContent, require
from ..proof.trade import Trade, verify_trade
from .destination import Destination, replace_file
from .edition_folder import HeldEdition
from .editions import AsyncEditions
from .listings import Listing
from .orders import AsyncOrders, Order, default_reference, place_order
from .quotes import check_quote
from .service import Download, Progress, SellerRequests, Source
from .session import Session, segment
from .values import Duration, time_of


@dataclass(frozen=True)
class Purchase:
    """A file that has the fingerprint `content`. `trade` is what the voucher proves; after `inspect=True`, there is none yet."""

    order: Order
    file: Path
    content: str = field(repr=False)
    voucher: Path | None = None
    trade: Trade | None = field(default=None, repr=False)
    editions: tuple[HeldEdition, ...] = field(default=(), repr=False)  # what a series' folder has received


@dataclass(frozen=True)
class OrderWish:
    reference: str | None
    purpose: str | None
    max_price: Price | None
    deliver_within: Duration


async def sells_editions(session: Session, listing: Listing) -> bool:
    """A seller whose programs know neither plans nor editions goes on delivering the registered file of its live data."""
    series = listing.series
    if not series or not series.live or not series.newest or listing.calls:
        return False
    return bool(listing.plan or (await AsyncEditions(session).get(listing.asset, series.editions)).size)


async def probe_listing(session: Session, listing: Listing, destination: Destination | None = None) -> None:
    """Raises unless the seller can deliver what a new order would get, and the destination can take it."""
    content = "" if listing.calls else listing.content
    require(listing.calls or listing.download == "OK", listing.download,
            f"{listing.id} gives no download; if its seller delivers in another way, use orders.create")
    if listing.series and await sells_editions(session, listing):
        # The probe asks for one edition only, and the seller's own report covers the others.
        require(not listing.undeliverable, "NOT_DELIVERABLE",
                f"the seller's service lacks an edition of {listing.asset}; nothing was ordered, so try again later")
        require(listing.series.on_sale, "NO_EDITION_ON_SALE", f"no edition of {listing.asset} is on sale; wait for the next one")
        content = (await AsyncEditions(session).get(listing.asset, listing.series.on_sale)).content
    if destination:
        await destination.holds(content)
    await SellerRequests(session, Source(listing.seller, listing.asset, content)).probe()


async def order_file(session: Session, listing: str, wish: OrderWish, destination: Destination | None = None) -> tuple[Order, str]:
    """Pays only if the file can arrive. Returns the order and its reference, which is empty if the caller named the order."""
    orders = AsyncOrders(session)
    if listing.startswith("O-"):
        return await orders.get(listing), ""
    reference = wish.reference or await default_reference(session, listing)
    if not await session.referenced("order", reference):
        quote = await orders.quote(listing)
        await check_quote(session, quote, wish.max_price)
        require(not quote.listing.calls, "ACCESS_CALLS_ONLY", f"{listing} sells calls and no file; use `client.api`")
        await probe_listing(session, quote.listing, destination)
        placed = await place_order(session, quote, reference, wish.purpose, wish.deliver_within)
        if placed.listing == quote.listing.id:  # otherwise another of our programs has used the reference meanwhile
            return placed, reference
    return await orders.create(listing, reference=wish.reference, purpose=wish.purpose, max_price=wish.max_price), reference


async def _refunded_if_late(session: Session, order: Order) -> Order:
    """Once the buyer has confirmed a sealed copy, the deadline for its key counts instead."""
    seal = order.raw.get("sealed")
    deadline = time_of(seal["release_deadline_ms"]) if seal and seal["root"] else order.delivery_deadline
    block_ms = int(order.raw["stamp"]["time_ms"])
    if order.status != "FUNDED" or time_of(str(max(await session.now_ms(), block_ms))) <= deadline:
        return order
    try:
        return await AsyncOrders(session).cancel(order, reason="not delivered in time")
    except Refused as refusal:
        # The ledger has the last word: our clock may be fast, or somebody else may have moved the order on.
        if refusal.code not in ("ORDER_TOO_EARLY", "ORDER_STATUS"):
            raise
        return await AsyncOrders(session).get(order)


async def still_running(session: Session, order: Order) -> Order:
    """Refunds an order that is late, and raises for one that cannot go on."""
    order = await _refunded_if_late(session, order)
    require(order.status != "REFUNDED", "ORDER_REFUNDED", f"order {order.id} was refunded; pass a new `reference` to buy again")
    require(order.status != "COMPLAINED", "ORDER_DISPUTED", f"the complaint about order {order.id} waits for its decision")
    return order


async def awaited_delivery(session: Session, order: Order) -> Order:
    path = f"/v1/market/orders/{segment(order.id)}"
    await session.get_when(answers.OrderAnswer, lambda answer: answer["order"]["status"] != "FUNDED", path)
    return await AsyncOrders(session).get(order)


def settling_operations(order: Order) -> list[wire.Operation]:
    """The steps that a delivered order still lacks. The caller has checked that it got what it ordered."""
    operations: list[wire.Operation] = []
    if order.status == "DELIVERED":
        operations.append({"accept_delivery": {"order": order.id, "received": order.content or ""}})
    if order.status != "SETTLED":
        operations.append({"settle_order": {"order": order.id}})
    return operations


async def settle(session: Session, order: Order) -> Order:
    """Accepts and settles an order whose delivery the caller has checked."""
    if order.status == "SETTLED":
        return order
    client = session.client
    # An objection may delay the settlement, and the acceptance still stands.
    outcome = await client.submit(await client.sign(await client.build(*settling_operations(order), atomic=False)))
    await session.get_from(answers.OrderAnswer, outcome.height, f"/v1/market/orders/{segment(order.id)}")
    order = await AsyncOrders(session).get(order)
    if order.status != "SETTLED":  # a refusal does not matter if somebody else settled first
        raise await session.refusal(outcome)
    return order


async def close_purchase(session: Session, purchase: Purchase, voucher_file: Path) -> Purchase:
    """Settles a purchase and saves its voucher."""
    order = await settle(session, purchase.order)
    voucher = await AsyncOrders(session).voucher(order)
    replace_file(voucher_file, voucher)
    return replace(purchase, order=order, voucher=voucher_file, trade=verify_trade(voucher, session.client.chain.id))


class Buyer:
    def __init__(self, session: Session, destination: Destination, progress: Progress | None) -> None:
        self._session, self._destination, self._progress = session, destination, progress
        self._reference = ""

    async def order(self, listing: str, reference: str | None, purpose: str | None, max_price: Price | None,
                    deliver_within: Duration) -> Order:
        placed, self._reference = await order_file(self._session, listing, OrderWish(reference, purpose, max_price, deliver_within),
                                                   self._destination)
        return placed

    async def receive(self, order: Order) -> Purchase:
        return await (self._receive_sealed(order) if order.raw.get("sealed") else self._receive_plain(order))

    async def close(self, purchase: Purchase) -> Purchase:
        return await close_purchase(self._session, purchase, self._voucher_file(purchase.order))

    async def _receive_plain(self, order: Order) -> Purchase:
        order = await still_running(self._session, order)
        if not order.content:
            raise SanquanError("ACCESS_NO_CONTENT", f"the asset of order {order.id} has no registered file")
        content = await self._cleaned_content(order) or order.content
        # The seller records the delivery when we ask for the file.
        if not await self._destination.holds(content) or order.status == "FUNDED":
            await self._download(Source(order.seller, order.asset, content, None if order.grant else order.id, order.grant)).run()
        order = await awaited_delivery(self._session, order)
        if order.status == "DELIVERED" and order.delivered != content:  # a network that is not strict takes any fingerprint
            raise WrongContent(content, order.delivered or "", self._destination.file, order.id)
        return Purchase(order, self._destination.file, content)

    async def _cleaned_content(self, order: Order) -> str | None:
        """After a withdrawal of consent, a licence covers the cleaned content instead of the delivered one."""
        if not order.grant:
            return None
        content = (await self._session.get(answers.AccessAnswer, "/v1/access", grant=order.grant)).get("fingerprint")
        return content if content != order.delivered else None

    async def _receive_sealed(self, order: Order) -> Purchase:
        """This package can neither confirm a sealed copy nor prove it wrong.

        Once the key is out, an honest seller also serves the plain file. If it does not, only the proof saves the price,
        because an undecided complaint pays the seller.
        """
        order = await _refunded_if_late(self._session, order)
        what = [order.listing, "--reference", self._reference] if self._reference else [order.id]
        command = ["sanquan", "buy", *what, "-o", str(self._destination.file), "--as", order.buyer]
        advice = f"order {order.id} is sealed, and this package cannot open its copy; run `{shlex.join(command)}`"
        require(order.status not in ("FUNDED", "COMPLAINED"), "ORDER_SEALED", advice)
        try:
            return await self._receive_plain(order)
        except SanquanError as error:
            if order.status != "DELIVERED":
                raise
            detail = f"the download ended with {error.code}; {advice} now, because silence pays the seller"
            raise SanquanError("ORDER_SEALED", detail) from error

    def _voucher_file(self, order: Order) -> Path:
        """The voucher of another trade keeps its name."""
        file = self._destination.beside("voucher")
        with suppress(OSError, SanquanError):
            if not file.exists() or verify_trade(file.read_bytes(), self._session.client.chain.id).id == order.id:
                return file
        return self._destination.beside(f"{order.id}.voucher")

    def _download(self, source: Source) -> Download:
        return Download(self._session, source, self._destination, self._progress)

"""A whole purchase. The order's status says what is left to do, so a program can continue where another one stopped."""

import shlex
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path

from .. import wire
from ..amounts import Price
from ..errors import Refused, SanquanError, WrongContent, require
from ..proof.trade import Trade, verify_trade
from .destination import Destination, replace_file
from .listings import AsyncListings
from .orders import AsyncOrders, Order, check_price, default_reference
from .service import Download, Progress, Source
from .session import Session, segment
from .values import Duration, HasId, time_of


@dataclass(frozen=True)
class Purchase:
    """A file that has the fingerprint `content`. `trade` is what the voucher proves; after `inspect=True`, there is none yet."""

    order: Order
    file: Path
    content: str = field(repr=False)
    voucher: Path | None = None
    trade: Trade | None = field(default=None, repr=False)


async def _refunded_if_late(session: Session, order: Order) -> Order:
    """Once the buyer has confirmed a sealed copy, the deadline for its key counts instead."""
    seal = order.raw.get("sealed", {})
    deadline = time_of(seal["release_deadline_ms"]) if seal.get("root") else order.delivery_deadline
    block_ms = int(order.raw.get("stamp", {}).get("time_ms", 0))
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
    await session.get_when(lambda answer: answer["order"]["status"] != "FUNDED", f"/v1/market/orders/{segment(order.id)}")
    return await AsyncOrders(session).get(order)


def settling_operations(order: Order) -> list[wire.Operation]:
    """The steps that a delivered order still lacks. The caller has checked that it got what it ordered."""
    operations: list[wire.Operation] = []
    if order.status == "DELIVERED":
        operations.append({"accept_delivery": {"order": order.id, "received": order.content or ""}})
    if order.status != "SETTLED":
        operations.append({"settle_order": {"order": order.id}})
    return operations


class Buyer:
    def __init__(self, session: Session, destination: Destination, progress: Progress | None) -> None:
        self._session, self._destination, self._progress = session, destination, progress
        self._orders, self._reference = AsyncOrders(session), ""

    async def order(self, listing: str, reference: str | None, purpose: str | None, max_price: Price | None,
                    deliver_within: Duration) -> Order:
        """Pays only if the file can arrive."""
        if listing.startswith("O-"):
            return await self._orders.get(listing)
        offer: HasId | str = listing
        self._reference = reference or await default_reference(self._session, listing)
        if not await self._session.referenced("order", self._reference):
            offer = await AsyncListings(self._session).get(listing)
            await check_price(self._session, offer.order_price, max_price)
            require(not offer.calls, "ACCESS_CALLS_ONLY", f"{listing} sells calls and no file; use `client.api`")
            require(offer.download == "OK", offer.download,
                    f"{listing} gives no download; if its seller delivers in another way, use orders.create")
            await self._destination.holds(offer.content)
            await self._download(Source(offer.seller, offer.asset, offer.content)).probe()
        return await self._orders.create(offer, reference=reference, purpose=purpose, max_price=max_price, deliver_within=deliver_within)

    async def receive(self, order: Order) -> Purchase:
        return await (self._receive_sealed(order) if order.raw.get("sealed") else self._receive_plain(order))

    async def close(self, purchase: Purchase) -> Purchase:
        order = purchase.order if purchase.order.status == "SETTLED" else await self._settle(purchase)
        voucher, file = await self._orders.voucher(order), self._voucher_file(order)
        replace_file(file, voucher)
        return Purchase(order, purchase.file, purchase.content, file, verify_trade(voucher, self._session.client.chain.id))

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
        content = (await self._session.client.get("/v1/access", grant=order.grant)).get("fingerprint") if order.grant else None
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

    async def _settle(self, purchase: Purchase) -> Order:
        client, order = self._session.client, purchase.order
        # An objection may delay the settlement, and the acceptance still stands.
        outcome = await client.submit(await client.sign(await client.build(*settling_operations(order), atomic=False)))
        await self._session.get_from(outcome.height, f"/v1/market/orders/{segment(order.id)}")
        order = await self._orders.get(order)
        if order.status != "SETTLED":  # a refusal does not matter if somebody else settled first
            raise await self._session.refusal(outcome)
        return order

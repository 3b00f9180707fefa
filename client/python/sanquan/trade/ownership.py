"""`client.ownership`: the sale of a whole asset with its file. The owner offers it as a draft, and the buyer's signature orders it."""

import secrets
from datetime import datetime

from .. import answers, wire
from ..amounts import Price
from ..codec import encode
from ..errors import require
from .. import payment_references
from .orders import AsyncOrders, Order, check_price
from .session import Session, segment
from .values import Duration, end_ms


class AsyncOwnership:
    def __init__(self, session: Session) -> None:
        self._session, self._client = session, session.client

    async def offer(self, asset: str, *, buyer: str, price: Price, exchange: str, sealed: bool = False,
                    until: datetime | Duration = "7d") -> str:
        """Offers your asset to one buyer, and returns the draft's id. Co-owners sign that draft too. `exchange` hears a complaint."""
        name, seller, path = self._client.profile.organisation_id, self._session.organisation, f"/v1/assets/{segment(asset)}"
        owners = {one["organisation"] for one in (await self._session.get(answers.Asset, path))["asset"]["owners"]}
        seen = await self._session.get(answers.SaleTerms, f"{path}/sale")
        reference = payment_references.ownership_sale(secrets.token_hex(12))
        sale: wire.OrderOwnership = {
            "asset": asset, "seller": seller, "buyer": name(buyer), "price": (await self._session.currencies.read(price)).to_wire(),
            "client_reference": reference, "content": seen["content"], "grants": seen["grants"], "exchange": name(exchange),
            "sealed": sealed}
        outcome = await self._client.send({"submit_draft": {
            "reference": reference, "signers": sorted({*owners, name(buyer)} - {seller}), "operations": [{"order_ownership": sale}],
            "expires_ms": end_ms(until, await self._session.now_ms())}})
        return outcome.subject

    async def order(self, offer: str, *, asset: str, max_price: Price, sealed: bool = False) -> Order:
        """Signs an offer of `asset`, which moves its price into escrow. `client.buy` continues the order. A repeat pays nothing.

        Earlier licences outlast the sale, and /v1/assets/CODE/sale lists them. Only `sealed=True` agrees to a sealed delivery.
        """
        record, buyer = (await self._session.get(answers.DraftAnswer, f"/v1/drafts/{segment(offer)}"))["draft"], self._session.organisation
        draft = record["draft"]
        # SECURITY: the seller wrote the draft, and our signature covers every operation in it.
        sale: wire.OrderOwnership = draft["operations"][0].get("order_ownership", {}) if len(draft["operations"]) == 1 else {}
        require((sale.get("asset"), sale.get("buyer")) == (asset, buyer), "DRAFT_CONTENT",
                f"{offer} is not just a sale of {asset} to you with its delivery")
        require(sealed or not sale["sealed"], "SEALING_REQUIRED", "the delivery is sealed; pass sealed=True, and then use `sanquan buy`")
        await check_price(self._session, await self._session.currencies.read(sale["price"]), max_price)
        if buyer not in record["signed"]:
            owners = sorted(set(draft["signers"]) - {buyer, *record["signed"]})
            require(not owners, "BAD_REQUEST", f"{', '.join(owners)} must sign {offer} first")
            content = self._client.chain.content_digest(encode("SubmitDraft", draft))
            outcome = await self._client.send({"sign_draft": {"draft": offer, "content": content}})
            await self._session.get_from(answers.OrderPage, outcome.height, "/v1/market/orders", asset=asset)
        # An open sale reserves its asset, so ours is the newest.
        orders = AsyncOrders(self._session)
        sales = [one for one in await orders.list(asset=asset) if one.buyer == buyer and not one.listing]
        require(sales, "ORDER_UNKNOWN", f"you have signed {offer}, but it has made no order yet")
        return await orders.get(max(sales, key=lambda one: one.placed))

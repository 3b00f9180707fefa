"""A product's plans are its listings. A plan says which editions a licence includes."""

import hashlib
from dataclasses import dataclass
from datetime import timedelta
from typing import Literal, Self

from .. import answers, wire
from .values import Duration, duration_ms, duration_of

_ALL_HISTORY = 2**64 - 1


@dataclass(frozen=True)
class Plan:
    """A `subscription` includes the editions that are dated in its term, and those of the `history` before its order.

    Each buyer gets one `trial` of an asset.
    """

    name: str = ""
    subscription: bool = False
    history: Duration | Literal["all"] = timedelta()
    trial: bool = False

    @classmethod
    def from_json(cls, raw: answers.Plan) -> Self:
        is_all = int(raw["history_ms"]) == _ALL_HISTORY
        return cls(raw["name"], raw["subscription"], "all" if is_all else duration_of(raw["history_ms"]), raw["trial"])

    def to_wire(self) -> wire.Plan:
        """The form that create_listing takes."""
        history_ms = _ALL_HISTORY if self.history == "all" else duration_ms(self.history)
        return {"name": self.name, "subscription": self.subscription, "history_ms": history_ms, "trial": self.trial}


def derived_listing(model: answers.Listing, plan: wire.Plan, price: wire.Money | None, term_ms: int,
                    fee: int | None = None) -> wire.CreateListing:
    """A listing with the other terms of `model`. The same wish has the same reference, here and in TypeScript, so it is listed once."""
    parts = [model["id"], plan["name"], plan["subscription"] and "true", plan["history_ms"], plan["trial"] and "true",
             plan.get("replaces"), *([] if fee is None else [f"fee {fee}"]),
             price and price["currency"], price and price["amount"], term_ms]
    digest = hashlib.sha256("\n".join(str(part or "") for part in parts).encode()).hexdigest()
    listing: wire.CreateListing = model["terms"].copy()
    # A licence must end within the seller's right, so a longer term leaves less time for the listing.
    until_ms = int(listing["valid_until_ms"]) - max(term_ms - int(listing["licence_term_ms"]), 0)
    listing.update({"reference": f"plan-{digest[:24]}", "licence_term_ms": term_ms, "valid_until_ms": until_ms, "plan": plan,
                    "sealed_only": model["about"].get("sealed_required", False)})
    if model.get("calls"):
        listing["calls"] = model["calls"]
    # Only a trade has a price, and shares it out.
    had_price = listing.pop("price", None)
    if price:
        listing.update({"price": price, "mode": "TRADE_MODE"})
        listing["split"] = listing["split"] or [{"part": "OWNER", "organisation": model["seller"], "basis_points": 10_000}]
    elif had_price:
        listing.update({"mode": "AUTHORISE_MODE", "split": []})
    return listing

"""The references of payments. `./check --fix` writes this file from ledger/model/references.toml."""


def purchase(asset: str, number: str) -> str:
    """A buyer's order for an asset. The node finds it whatever follows the asset; the console of 0.2.0 wrote after-ORDER there."""
    return f"buy-{asset}-{number}"


def call_licence(listing: str) -> str:
    """A licence for calls, bought beside another licence for the same asset."""
    return f"call-{listing}"


def renewal(order: str, attempt: int) -> str:
    """The renewal of an order. Each cancelled renewal uses up one attempt."""
    return f"renew-{order}{f'-{attempt}' if attempt > 1 else ''}"


def refund(order: str, amount: str, currency: str) -> list[str]:
    """A refund of this many minor units. The command line of 0.3.0 added the currency."""
    return [f"refund-{order}-{amount}", f"refund-{order}-{amount}{currency}"]


def refund_of_rest(order: str) -> str:
    """A refund of all that is left of an order's price."""
    return f"refund-{order}-rest"


def budget_meter(digest: str) -> str:
    """A meter that a saved budget pays for. The digest follows from the budget and the meter's number."""
    return f"call-{digest}"


def imported_sale(digest: str) -> str:
    """An imported sale whose own reference does not fit the ledger."""
    return f"ref-{digest}"


def meter(token: str) -> str:
    """The deposit of a meter that one program opens and closes."""
    return f"meter-{token}"


def paid_fetch(token: str) -> str:
    """The fee for one download."""
    return f"fetch-{token}"


def paid_use(token: str) -> str:
    """The fee for a use that the caller has not named."""
    return f"use-{token}"


def ownership_sale(token: str) -> str:
    """The price of an asset's ownership."""
    return f"sale-{token}"


def payout(token: str) -> str:
    """A payout to a member's bank account."""
    return f"payout-{token}"


def web_form(token: str) -> str:
    """Whatever a form of the console sends. It keeps its token while it is open."""
    return f"web-{token}"

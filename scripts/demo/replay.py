"""Turns a market's sales into ownership trades, in their original order.

Nothing is invented between sales: a sale whose seller is not the owner, or whose buyer the source did not record, is
submitted all the same, and the ledger's refusal is the answer.
"""

from . import cast

BATCH = 100
SIGNED_BY_BOTH = 400  # sales that carry both parties' own signatures; half of them in a smaller market
SIGNERS_MAX = 60      # of one transaction; a node takes at most 64 signatures
MANDATE_ASSETS_MAX = 256


def parties_of(sales):
    return sorted({party for sale in sales for party in sale.parties})


def purchases_of(sales):
    """What the settlement bank issues each registered buyer: the sum of all its listed purchases, refused ones too."""
    sums = {}
    for sale in sales:
        if sale.buyer:
            sums[sale.buyer] = sums.get(sale.buyer, 0) + sale.price
    return sums


def first_owners(sales):
    """The seller named in an asset's first sale is its first owner, whether or not that sale succeeds."""
    owners = {}
    for sale in sales:
        owners.setdefault(sale.asset, sale.seller)
    return owners


def deals_of(sales):
    deals = {}
    for sale in sales:
        for party in sale.parties:
            deals.setdefault(party, []).append(sale)
    return deals


def big_traders(sales):
    """Parties with more assets than a mandate can name. On a strict network they must sign for themselves."""
    return {party for party, own in deals_of(sales).items() if len({sale.asset for sale in own}) > MANDATE_ASSETS_MAX}


def mandate_limits(sales, codes, currency):
    """For each party but the big traders, limits that allow the assets, the price range and the total of its own deals."""
    purchases, unmandated = purchases_of(sales), big_traders(sales)
    limits = {}
    for party, own in deals_of(sales).items():
        if party in unmandated:
            continue
        prices = [max(sale.price, 1) for sale in own]  # a limit cannot be zero
        assets = sorted({codes[sale.asset] for sale in own})
        limits[party] = {"price_min": cast.money(currency, min(prices)), "price_max": cast.money(currency, max(prices)),
                         "total": cast.money(currency, max(purchases.get(party, 0), 1)),
                         "assets": assets}
    return limits


def reference(number):
    return f"sale-{number:05d}"


def trade_operation(number, sale, codes, currency):
    return {"trade_ownership": {
        "asset": codes[sale.asset],
        "seller": sale.seller,
        "buyer": sale.buyer,
        "price": cast.money(currency, sale.price),
        "client_reference": reference(number),
    }}


def mandated(operations, exchange, unmandated=frozenset()):
    named = {operation["trade_ownership"].get(side) for operation in operations for side in ("seller", "buyer")}
    return {"as": exchange, "also": sorted(named & unmandated), "mode": "INDEPENDENT", "operations": operations}


def transactions(sales, codes, currency, exchange):
    """The sales in their original order.

    The first sales are signed by everybody whom they name, as many sales in a transaction as signatures fit into one;
    the rest go in batches that the exchange signs under the parties' mandates, and that big traders cosign.
    """
    signed, number, goal = 0, 0, min(SIGNED_BY_BOTH, len(sales) // 2)
    while signed < goal and number < len(sales):
        signers, operations, both = {}, [], 0
        while number < len(sales) and signed + both < goal:
            sale = sales[number]
            wanted = signers | dict.fromkeys(sale.parties)
            if len(wanted) > SIGNERS_MAX:
                break
            signers = wanted
            operations.append(trade_operation(number, sale, codes, currency))
            both += len(sale.parties) == 2
            number += 1
        first, *others = signers
        yield {"as": first, "also": others, "mode": "INDEPENDENT", "operations": operations}
        signed += both
    rest = [trade_operation(at, sales[at], codes, currency) for at in range(number, len(sales))]
    unmandated = big_traders(sales)
    for start in range(0, len(rest), BATCH):
        yield mandated(rest[start:start + BATCH], exchange, unmandated)

"""The three rights, and what owners get for them."""

from guarantees.play import DAY, EX, cny, later
from network import expect

from .shop import Shop
from .walk import limit, right, row


@row(5, "5.1", "holder of a grant")
def delegation(walk):
    """A delegated right is no wider and no longer than its parent, and it ends with the parent."""
    owner, operator, agent = walk.member("owner"), walk.member("operator"), walk.member("agent")
    asset = walk.asset(owner)
    parent = walk.do(owner, "grant_right", **right(asset, operator, "PROCESS", "SUBLICENSE", delegation_depth=2,
                                                   valid_until_ms=later(2 * DAY)))
    terms = right(asset, agent, "PROCESS", parent=parent)
    walk.refused("DELEGATION_WIDENED", operator, "grant_right", **terms | {"actions": ["LIST"]})
    walk.refused("TERM_WIDENED", operator, "grant_right", **terms | {"valid_until_ms": later(3 * DAY)})
    child = walk.do(operator, "grant_right", **terms)
    walk.sees(f"right list {asset}", child, reader=owner)
    walk.do(owner, "revoke_right", grant=parent, reason="the contract ended")
    walk.refused("PARENT_GRANT_ENDED", agent, "license_asset", asset=asset, grant=child)


@row(10, "5.2", "operator")
def operation_right(walk):
    """An operator lists and licenses within its grant. It cannot sell the asset or license beyond its own term."""
    shop = Shop(walk)
    walk.do(shop.seller, "create_listing", **shop.offer())
    walk.refused("SELLER_NOT_OWNER", [shop.seller, shop.buyer], "trade_ownership", asset=shop.asset, seller=shop.seller,
                 buyer=shop.buyer, price=cny(100), client_reference=walk.unique())
    walk.refused("TERM_WIDENED", shop.seller, "grant_right",
                 **right(shop.asset, shop.buyer, "USE", parent=shop.grant, valid_until_ms=later(731 * DAY)))
    walk.sees(f"right list {shop.asset}", shop.grant, reader=shop.seller)


@row(11, "5.2", "data user", word="The user states its purposes, and reports its uses of a copy that it holds.")
def usage_right(walk):
    """A user keeps to its licence, and cannot pass it on without permission."""
    shop = Shop(walk)
    terms = right(shop.asset, shop.buyer, "USE", constraints=[limit("purpose", "eq", "research")])
    grant = walk.do(shop.owner, "grant_right", **terms)
    walk.do(shop.buyer, "record_use", grant=grant, action="USE", count="1", purpose="research")
    walk.refused("USE_PURPOSE", shop.buyer, "record_use", grant=grant, action="USE", count="1", purpose="advertising")
    walk.refused("GRANTOR_MAY_NOT", shop.buyer, "grant_right", **terms | {"holder": shop.seller, "parent": grant})
    walk.sees(f"right list {shop.asset} --holder {shop.buyer}", grant, reader=shop.buyer)


@row(12, "5.2", "owner; operator; data user")
def separate_rights(walk):
    """Each right has its own actions. A licence that was bought survives the end of the operator's right."""
    shop = Shop(walk)
    terms = right(shop.asset, shop.buyer, "USE")
    walk.refused("ACTION_NOT_OF_RIGHT", shop.owner, "grant_right", **terms | {"actions": ["LIST"]})
    walk.refused("RIGHT_NOT_GRANTABLE", shop.owner, "grant_right", **terms | {"right": "OWNERSHIP"})
    shop.sell()
    walk.do(shop.owner, "revoke_right", grant=shop.grant, reason="a new operator")
    walk.refused("GRANT_REVOKED", shop.seller, "create_listing", **shop.offer())
    [licence] = walk.reads(f"right list {shop.asset} --holder {shop.buyer}")["grants"]
    walk.do(shop.buyer, "record_use", grant=licence["id"], action="USE", count="1", purpose="research")


@row(15, "5.5", "owner")
def owner_protection(walk):
    """Nobody grants a right without the owners, and one query shows them every grant and trade."""
    shop = Shop(walk)
    walk.refused("NOT_OWNER", shop.seller, "grant_right", **right(shop.asset, shop.buyer, "USE"))
    walk.sees(f"asset history {shop.asset}", shop.grant, shop.sell(), reader=shop.owner)


@row(34, "3.4", "seller; exchange")
def revenue_split(walk):
    """A price is divided among exchange, operator and owners to the last fen, and the owners get a minimum share."""
    shop = Shop(walk)
    walk.refused("NO_OWNER_SHARE", shop.seller, "create_listing", **shop.offer(split=shop.split(1)))
    split = [{"part": "EXCHANGE_FEE", "organisation": EX, "basis_points": 300}, *shop.split(5000)]
    walk.refused("BAD_SHARES", shop.seller, "create_listing", **shop.offer(split=split))
    split[1]["basis_points"] -= 300
    shop.listing = shop.list(split=split, price=cny(9_999))
    walk.sees(f"trade show {shop.sell(price=cny(9_999))}", "3.00", "46.99", "50.00", reader=shop.seller)
    expect("the shares arrive", [walk.balance(shop.seller), walk.balance(shop.owner)] == [4_699, 5_000])


@row(36, "5.8", "data user", word="Downloads and calls are counted, but the user reports its uses of a copy that it holds.")
def counted_uses(walk):
    """A use beyond the licensed count is refused, and a refused use costs no quota."""
    shop = Shop(walk)
    grant = walk.do(shop.owner, "grant_right", **right(shop.asset, shop.buyer, "USE", constraints=[limit("count", "lteq", "777")]))
    walk.refused("USE_COUNT_EXCEEDED", shop.buyer, "record_use", grant=grant, action="USE", count="778")
    walk.do(shop.buyer, "record_use", grant=grant, action="USE", count="777")
    walk.refused("USE_COUNT_EXCEEDED", shop.buyer, "record_use", grant=grant, action="USE", count="1")
    walk.sees(f"record show use/{grant}", " 777")

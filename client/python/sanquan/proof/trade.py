"""Trade vouchers: ordinary vouchers that together show one trade with its names, title and price."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Literal

from ..codec import Json, Message, parse, to_json
from ..base_error import require
from ..transaction import is_ascending
from .voucher import BYTES_MAX, Anchor, Fact, check_known_format, follow_path, verify

TradeKind = Literal["licence", "sale", "paid-use"]
_KINDS: dict[str, TradeKind] = {"TRADE_SALE": "sale", "TRADE_PAID_USE": "paid-use"}
_CLAIMS_MAX = 1024


@dataclass(frozen=True)
class Party:
    """`name` has the keys "en" and "zh". Anybody may choose any name, so rely on `id`."""

    id: str
    name: dict[str, str]


@dataclass(frozen=True)
class Payment:
    payee: Party
    amount: int


@dataclass(frozen=True)
class Trade:
    """One trade, if the assumptions of `basis.trust` hold.

    `id` is the order's, or that of the journal's row. Amounts are minor units of `currency`, which has `exponent` decimal
    places and is empty for a free licence. A mere payee is shown its own payment, but no seller, buyer or price.
    With `deposit`, the price stayed in escrow, so the voucher does not show that the seller received it.
    """

    kind: TradeKind
    id: str
    time_ms: int
    asset: str
    title: dict[str, str]
    seller: Party | None
    buyer: Party | None
    currency: str
    exponent: int
    price: int | None
    grant: str
    payments: tuple[Payment, ...]
    basis: Fact = field(repr=False)
    deposit: bool = False


@dataclass(frozen=True)
class _Unnamed:
    kind: TradeKind
    id: str
    time_ms: int
    asset: str
    currency: str
    terms: Json  # seller, buyer, price and grant; empty for a mere payee
    payments: list[tuple[str, int]]


def verify_trade(data: bytes, trusted: str | Anchor) -> Trade:
    """Verifies the voucher of one trade offline. Returns what it proves, or raises `SanquanError`.

        trade = verify_trade(Path("rain.csv.voucher").read_bytes(), genesis_digest)

    `trusted` is as for `verify`. Then check by `trade.id` that it is the trade that you expect.
    """
    check_known_format(data)
    voucher = parse("TradeVoucher", data, BYTES_MAX)
    require(voucher.format == 2 and voucher.records, "PROOF_INVALID", "the voucher shows no trade")
    basis = verify(voucher.records[0], trusted)
    trade = _read_claims(basis, voucher.claims) if voucher.claims else _read_order(basis)
    sides = [trade.terms[side] for side in ("seller", "buyer") if trade.terms]
    wanted = {f"dataset/{trade.asset}", *(f"organisation/{one}" for one in [*sides, *dict(trade.payments)])}
    wanted |= {f"currency/{trade.currency}"} if trade.currency else set()
    require(len(voucher.records) == len(wanted) + 1, "PROOF_INVALID", "the voucher lacks a name, or has one too many")
    records = {}
    for key, part in zip(sorted(wanted), voucher.records[1:], strict=True):
        fact = verify(part, trusted)
        # The reader is told the assumptions of one record, so a name must not rest on others.
        require((fact.key, fact.epoch, fact.trust.restarts) == (key, basis.epoch, basis.trust.restarts),
                "PROOF_INVALID", "a name does not belong to this trade's voucher")
        records[key] = _record(fact, key)

    def party(organisation: str) -> Party:
        return Party(organisation, records[f"organisation/{organisation}"].get("name", {}))

    seller, buyer = map(party, sides) if sides else (None, None)
    return Trade(trade.kind, trade.id, trade.time_ms, trade.asset,
                 records[f"dataset/{trade.asset}"].get("dataset", {}).get("title", {}), seller, buyer, trade.currency,
                 records.get(f"currency/{trade.currency}", {}).get("exponent", 0), trade.terms.get("price"),
                 trade.terms.get("grant", ""), tuple(Payment(party(payee), amount) for payee, amount in trade.payments), basis,
                 deposit=not voucher.claims and bool(trade.currency) and not trade.payments)


def _record(fact: Fact, prefix: str) -> Json:
    require(fact.kind == "held" and fact.key.startswith(prefix) and fact.record is not None,
            "PROOF_INVALID", "a part of the voucher does not show the record that it should")
    return fact.record or {}


def _read_order(basis: Fact) -> _Unnamed:
    order = _record(basis, "order/")
    require(order["status"] == "SETTLED", "PROOF_INVALID", "the order is not settled")
    price = order.get("price", {"currency": "", "amount": 0})
    terms = {"seller": order["seller"], "buyer": order["buyer"], "price": int(price["amount"]), "grant": order["usage_grant"]}
    kind: TradeKind = "licence" if order["usage_grant"] else "sale"
    return _Unnamed(kind, order["id"], int(order["settled_ms"]), order["asset"], price["currency"], terms,
                    [(part["organisation"], int(part["amount"])) for part in order["paid"]])


def _read_claims(basis: Fact, claims: Sequence[Message]) -> _Unnamed:
    block = _record(basis, "trades/")
    require(len(claims) <= _CLAIMS_MAX and all(follow_path(basis.trust.chain, one.leaf, one.path).hex() == block["root"] for one in claims),
            "PROOF_INVALID", "the trade does not lead to the root of its block's trades")
    leaves = [to_json(parse("TradeLeaf", one.leaf, BYTES_MAX)) for one in claims]
    places = {"{transaction}.{operation}.{step}".format_map(leaf) for leaf in leaves}
    # The terms have no payee, so they sort first.
    require(len(places) == 1 and is_ascending(leaf["payee"] for leaf in leaves),
            "PROOF_INVALID", "the parts are of different trades, or out of order")
    first = leaves[0]
    require(first["kind"] in _KINDS, "UNSUPPORTED", "this kind of trade needs a newer package")
    terms = {} if first["payee"] else first | {"price": int(first["money"]["amount"])}
    return _Unnamed(_KINDS[first["kind"]], f"{basis.key.removeprefix('trades/')}.{places.pop()}", int(block["time_ms"]),
                    first["asset"], first["money"]["currency"], terms,
                    [(leaf["payee"], int(leaf["money"]["amount"])) for leaf in leaves if leaf["payee"]])

"""Edition vouchers: a trade's voucher, and the record of one edition of its asset."""

from dataclasses import dataclass, field

from ..base_error import require
from ..codec import parse
from .trade import Trade, verify_trade
from .voucher import BYTES_MAX, Anchor, Fact, check_known_format, verify

FORMAT = 3


@dataclass(frozen=True)
class ProvenEdition:
    """A purchase, and an edition of the asset that was bought. It does not show that the licence includes the edition.

    Both hold if the assumptions of `trade.basis.trust` and of `basis.trust` hold. `basis.record` is the edition's whole record.
    """

    trade: Trade
    number: int
    date: str
    content: str
    size: int
    name: str
    replaces: int | None
    basis: Fact = field(repr=False)


def verify_edition(data: bytes, trusted: str | Anchor) -> ProvenEdition:
    """Verifies the voucher of an edition offline. Returns what it proves, or raises `SanquanError`.

    `trusted` is as for `verify`. Then compare `content` with the `fingerprint` of your file.
    """
    check_known_format(data)
    voucher = parse("TradeVoucher", data, BYTES_MAX)
    require(voucher.format == FORMAT and len(voucher.records) == 2 and not voucher.claims, "PROOF_INVALID", "the voucher shows no edition")
    trade, fact = verify_trade(voucher.records[0], trusted), verify(voucher.records[1], trusted)
    require(trade.kind != "paid-use" and trade.buyer, "PROOF_INVALID", "the voucher shows no purchase")
    record = fact.record or {}
    require(fact.kind == "held" and fact.key == f"edition/{trade.asset}/{record.get('number')}" and record.get("published_ms", "0") != "0",
            "PROOF_INVALID", "the voucher shows no published edition of the asset that was bought")
    return ProvenEdition(trade, record["number"], record["date"], record["content"], int(record["size"]), record["name"],
                         record["replaces"] or None, fact)

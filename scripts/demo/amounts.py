"""Amounts as people read them. The ledger and summary.json count minor units."""

DECIMALS = {"CNY": 2, "JPY": 0, "XTS": 18}


def shown(currency: str, amount: int | str) -> str:
    """An exact amount in major units, such as "CNY 5,000.00" for 500000 fen."""
    decimals = DECIMALS[currency]
    whole, fraction = divmod(int(amount), 10**decimals)
    if decimals == 0:
        return f"{currency} {whole:,}"
    digits = f"{fraction:0{decimals}}".rstrip("0").ljust(2, "0")
    return f"{currency} {whole:,}.{digits}"

"""Amounts as people read them. The ledger and summary.json count minor units."""

DECIMALS = {"CNY": 2, "JPY": 0, "XTS": 18}
MONEY_FACTS = ("amount", "at_least", "balance", "price", "total")


def shown(currency: str, amount: int | str) -> str:
    """An exact amount in major units, such as "CNY 5,000.00" for 500000 fen."""
    decimals = DECIMALS[currency]
    whole, fraction = divmod(int(amount), 10**decimals)
    if decimals == 0:
        return f"{currency} {whole:,}"
    digits = f"{fraction:0{decimals}}".rstrip("0").ljust(2, "0")
    return f"{currency} {whole:,}.{digits}"


def fact_shown(fact: dict[str, str], facts: list[dict[str, str]]) -> str:
    """The value of a receipt's fact. An amount names its currency itself, or one of the other `facts` does."""
    currency, _, amount = fact["value"].rpartition(" ")
    if not currency and fact["name"].startswith(MONEY_FACTS):
        currency = next((other["value"] for other in facts if other["name"] == "currency"), "")
    return shown(currency, amount) if currency in DECIMALS and amount.isdigit() else fact["value"]

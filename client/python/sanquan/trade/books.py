"""`client.books`: the statement, invoices and payouts, for a company's accounting system (docs/trade/accounts.md)."""

from collections.abc import Sequence

from ..amounts import Price
from ..errors import Refused
from ..tables import Report, Table
from ..transaction import Outcome
from .session import Session


class AsyncBooks:
    """A month is written "2026-12", and the default is the running one. `query` takes the other parameters of the route."""

    def __init__(self, session: Session) -> None:
        self._session, self._client = session, session.client

    async def statement(self, /, **query: object) -> Table:
        """Lines with gross, fee, tax, shares and net, for a `month` or from `from_` to `to`. Calls are summed by product and day."""
        return (await self._load("statement", **query))["statement"]

    async def invoices(self, /, month: str | None = None, **query: object) -> Report:
        """The tables `to_issue`, `to_receive`, `items` and `recorded`."""
        return await self._load("invoices", month=month, **query)

    async def month(self, /, month: str | None = None, **query: object) -> Report:
        """The tables `balances`, `summary` and `statement`, and those of `invoices`."""
        return await self._load("month", month=month, **query)

    async def record_invoice(self, number: str, *, customer: str, month: str, total: Price, credit_note: bool = False,
                             sales: Sequence[str] = ()) -> Outcome:
        """Notes an invoice that the tax system has issued. `total` includes VAT. A repeat is refused with INVOICE_RECORDED."""
        await self._session.require_editions("invoices")
        money = await self._session.currencies.read(total)
        return await self._client.send({"record_invoice": {
            "number": number, "customer": self._client.profile.organisation_id(customer), "month": month,
            "total": money.to_wire(), "credit_note": credit_note, "sales": list(sales)}})

    async def void_invoice(self, number: str, *, reason: str = "") -> Outcome:
        """Takes back a mistyped or cancelled entry, and frees its number."""
        return await self._client.send({"void_invoice": {"number": number, "reason": reason}})

    async def request_payout(self, money: Price, *, reference: str) -> str:
        """Has the sum paid to your registered account, and returns the payout's id. A repeated reference returns the first payout."""
        await self._session.require_editions("payouts")
        amount = await self._session.currencies.read(money)
        try:
            outcome = await self._client.send({"request_payout": {"money": amount.to_wire(), "reference": reference}})
        except Refused as refusal:
            if refusal.code != "REFERENCE_USED":
                raise
            return str(refusal.facts["used_by"])
        return outcome.subject

    async def cancel_payout(self, payout: str) -> Outcome:
        """Returns the sum to your balance, unless the bank has put the payout into a file."""
        return await self._client.send({"end_payout": {"payout": payout}})

    async def settle_debt(self, currency: str = "CNY") -> Outcome:
        """Repays a corrected credit from your free balance, as far as that reaches. The debt holds back payouts until then."""
        return await self._client.send({"settle_debt": {"member": self._session.organisation, "currency": currency}})

    async def payouts(self, /, **query: object) -> Table:
        """Your open payouts, and then the newest others."""
        return (await self._client.report("custody", **query))["payouts"]

    async def _load(self, route: str, /, **query: object) -> Report:
        return Report([page async for page in self._client.pages(f"/v1/books/{route}", **query)])

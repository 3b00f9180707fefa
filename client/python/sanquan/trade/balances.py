"""`client.balances`: what an organisation can spend."""

from .. import answers
from ..amounts import Money
from .session import Session, segment


class AsyncBalances:
    def __init__(self, session: Session) -> None:
        self._session, self._client = session, session.client

    async def get(self, currency: str = "CNY", *, organisation: str | None = None) -> Money:
        """Your balance, without what waits in escrow. Banks and auditors may name another `organisation`."""
        amount = (await self._load(organisation)).get(currency, "0")
        return await self._session.currencies.read({"currency": currency, "amount": amount})

    async def list(self, *, organisation: str | None = None) -> list[Money]:
        """The balance in each currency."""
        return [await self._session.currencies.read({"currency": currency, "amount": amount})
                for currency, amount in (await self._load(organisation)).items()]

    async def _load(self, organisation: str | None) -> dict[str, str]:
        holder = self._client.profile.organisation_id(organisation or self._session.organisation)
        return dict((await self._session.get(answers.Balances, f"/v1/balances/{segment(holder)}"))["balances"])

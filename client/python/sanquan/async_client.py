"""The client for asyncio. `Client` offers the same methods to synchronous code."""

from collections.abc import Sequence
from pathlib import Path

from . import wire
from .amounts import Price
from .ledger_client import LedgerClient
from .trade.api import AsyncApi
from .trade.assets import AsyncAssets, Sale
from .trade.balances import AsyncBalances
from .trade.call_licence import MeterOpener, MeterTerms
from .trade.cases import AsyncCases
from .trade.destination import Destination
from .trade.fetching import Fetched, Fetcher
from .trade.listings import AsyncListings
from .trade.meters import AsyncMeters
from .trade.orders import AsyncOrders
from .trade.ownership import AsyncOwnership
from .trade.purchase import Buyer, Purchase
from .trade.rights import AsyncRights
from .trade.selling import Description, Seller, SourceClass, Terms
from .trade.service import Progress
from .trade.session import Session
from .trade.values import Duration, HasId, duration_ms, id_of


class AsyncClient(LedgerClient):
    """Reads and writes a ledger as one organisation, or reads it anonymously.

        async with AsyncClient("net", "data-exchange") as exchange:
            print(await exchange.get(f"/v1/balances/{exchange.organisation}"))

    `profile` defaults to $SANQUAN_PROFILE. Keys come from the profile, unless `signers` has some for that organisation.
    Each request tries the profile's validators for up to `timeout` seconds.
    """

    @property
    def listings(self) -> AsyncListings:
        """What is for sale."""
        return AsyncListings(self._session)

    @property
    def orders(self) -> AsyncOrders:
        """Each step of an order."""
        return AsyncOrders(self._session)

    @property
    def ownership(self) -> AsyncOwnership:
        """The sale of a whole asset with its file."""
        return AsyncOwnership(self._session)

    @property
    def assets(self) -> AsyncAssets:
        """What stands between an asset and its first sale."""
        return AsyncAssets(self._session)

    @property
    def rights(self) -> AsyncRights:
        """Grants and licences."""
        return AsyncRights(self._session)

    @property
    def cases(self) -> AsyncCases:
        """What waits for this office to decide."""
        return AsyncCases(self._session)

    @property
    def balances(self) -> AsyncBalances:
        """What this organisation can spend."""
        return AsyncBalances(self._session)

    @property
    def meters(self) -> AsyncMeters:
        """The calls and the deposits of APIs."""
        return AsyncMeters(self._session)

    async def buy(self, listing: HasId | str, *, to: str | Path, max_price: Price | None = None, purpose: str | None = None,
                  reference: str | None = None, inspect: bool = False, overwrite: bool = False, deliver_within: Duration = "1h",
                  max_size: int | None = None, progress: Progress | None = None) -> Purchase:
        """Orders a licence, downloads the file, checks it, accepts, settles, and saves the voucher as TO.voucher.

        After any error or crash, repeat the call: it continues, and never pays twice. To buy an asset again, pass a new `reference`.
        Accepting ends your right to complain. `inspect=True` stops before that, and so do wrong bytes, which raise `WrongContent`.
        A sealed order that needs its encrypted copy raises ORDER_SEALED, with the `sanquan buy` command that continues it.
        `max_price` also covers a fee for the first download. In place of a listing, pass an order to continue it.
        `progress` runs on the client's event loop, so it must not wait for this client.
        """
        async with Destination(to, self.chain, overwrite=overwrite, max_size=max_size) as destination:
            buyer = Buyer(self._session, destination, progress)
            purchase = await buyer.receive(await buyer.order(id_of(listing), reference, purpose, max_price, deliver_within))
            return purchase if inspect else await buyer.close(purchase)

    async def fetch(self, what: HasId | str, *, to: str | Path, max_price: Price | None = None, purpose: str | None = None,
                    seller: str | None = None, overwrite: bool = False, max_size: int | None = None,
                    progress: Progress | None = None) -> Fetched:
        """Downloads and checks the file of an order, a grant, a listing that you bought, or an asset that is open, licensed or sold to you.

        A counted or paid licence spends one use, of at most `max_price`. Repeating an interrupted call spends none.
        `seller` names the service of an open asset, which is its largest owner's by default.
        """
        async with Destination(to, self.chain, overwrite=overwrite, max_size=max_size) as destination:
            fetcher = Fetcher(self._session, destination, progress)
            return await fetcher.fetch(id_of(what), seller and self.profile.organisation_id(seller), purpose, max_price)

    async def api(self, listing: HasId | str, *, limit: Price | None = None, calls: int | None = None, lasts: Duration = "1d",
                  purpose: str | None = None, reference: str | None = None) -> AsyncApi:
        """Buys the licence of a listing of calls unless you have it, and opens a meter. Close the answer, or use it in `with`.

        `limit` is the most that this spends on the licence and the calls together. What the licence leaves of it is the deposit.
        The meter takes all the calls that are left of a package, or at most `calls`, and ends after `lasts`.
        After a crash, `meters.list` finds the meter and `meters.close` returns its deposit. A new `reference` buys another licence.
        """
        session = self._session
        terms = MeterTerms(await self._currencies.read_optional(limit), calls, duration_ms(lasts), reference, purpose)
        return AsyncApi(session, await MeterOpener(session, await self.listings.get(listing), terms).open())

    async def sell(self, file: str | Path, *, title: str, sector: str, price: Price, term: Duration, description: str = "",
                   purposes: Sequence[str] = (), exchange: str | None = None, source: SourceClass | None = None,
                   level: wire.Level = "GENERAL", access: wire.AccessLevel = "PUBLIC", identifier: str | None = None,
                   again: bool = False, wait: Duration = "0s") -> Sale:
        """Registers a file, notes it for `sanquan serve`, and signs every step to its listing that you may sign now.

        The answer's `next` says who must act. Repeat the call to continue, or let it `wait` for the offices, such as "10m".
        `access` is who may see the description. `again=True` lists a file anew after a refusal or a withdrawal.
        For co-owners, operators, fees and personal data, use `sanquan sell`.
        """
        terms = Terms(await self._currencies.read(price), duration_ms(term), [purposes] if isinstance(purposes, str) else list(purposes),
                      exchange and self.profile.organisation_id(exchange), again)
        about = Description(title, description, sector, source, level, access, identifier)
        return await Seller(self._session, terms).sell(Path(file), about, duration_ms(wait))

    @property
    def _session(self) -> Session:
        return Session(self, self._currencies, self._clock.now_ms, self._reader, self._transport.timeout)

"""The client for asyncio. `Client` offers the same methods to synchronous code."""

import datetime
import os
from collections.abc import AsyncGenerator, Callable, Mapping, Sequence
from contextlib import aclosing
from pathlib import Path
from typing import TYPE_CHECKING, Literal

from . import wire
from .amounts import Price
from .errors import SanquanError, require
from .frames.held import load_table
from .frames.writing import Frame, as_file
from .ledger_client import LedgerClient
from .trade.api import AsyncApi
from .trade.assets import AsyncAssets, Sale
from .trade.balances import AsyncBalances
from .trade.books import AsyncBooks
from .trade.call_licence import MeterOpener, MeterTerms
from .trade.call_routes import DescribedRoute, load_routes
from .trade.cases import AsyncCases
from .trade.delivery_checks import check_delivery
from .trade.destination import Destination, names_folder
from .trade.edition_folder import EditionFolder, HeldEdition
from .trade.editions import STANDARD, AsyncEditions
from .trade.fetching import Fetched, Fetcher
from .trade.file_checks import Reading
from .trade.following import Follower
from .trade.holdings import AsyncHoldings
from .trade.listings import AsyncListings
from .trade.meters import AsyncMeters
from .trade.offers import AsyncOffers
from .trade.orders import AsyncOrders
from .trade.ownership import AsyncOwnership
from .trade.plans import Plan
from .trade.publishing import date_text, publish
from .trade.purchase import Buyer, OrderWish, Purchase
from .trade.renewals import Renewal, RenewalWish
from .trade.renewing import renew
from .trade.repeated_nights import Rows
from .trade.rights import AsyncRights
from .trade.selling import Description, Seller, SourceClass, Terms
from .trade.series import Edition
from .trade.served_files import ServedFiles
from .trade.service import Progress
from .trade.session import Session
from .trade.subscribing import buy_into_folder, series_sold
from .trade.syncing import Downloads, FolderPass, FolderUpdate
from .trade.tracing import Trace, load_trace
from .trade.values import Duration, HasId, duration_ms, id_of
from .trade.vat import Vat, read_vat

if TYPE_CHECKING:
    import pandas


def _frame_name(date: str | None) -> str:
    return (date or "table").replace(":", "")  # Windows allows no colon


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
    def editions(self) -> AsyncEditions:
        """The numbered files of an asset."""
        return AsyncEditions(self._session)

    @property
    def holdings(self) -> AsyncHoldings:
        """What this organisation has licences for, and who its customers are."""
        return AsyncHoldings(self._session)

    @property
    def offers(self) -> AsyncOffers:
        """Prices that hold for one buyer."""
        return AsyncOffers(self._session)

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
    def books(self) -> AsyncBooks:
        """This organisation's statement, invoices and payouts."""
        return AsyncBooks(self._session)

    @property
    def meters(self) -> AsyncMeters:
        """The calls and the deposits of APIs."""
        return AsyncMeters(self._session)

    async def trace(self, subject: str | Path, *, salt: bytes = b"") -> Trace:
        """The owners, products, holders and deals of a file, an asset's code or a fingerprint. The file is not uploaded."""
        return await load_trace(self._session, subject, salt)

    async def buy(self, listing: HasId | str, *, to: str | Path, max_price: Price | None = None, purpose: str | None = None,
                  reference: str | None = None, inspect: bool = False, overwrite: bool = False, deliver_within: Duration = "1h",
                  max_size: int | None = None, progress: Progress | None = None, accept_anyway: bool = False) -> Purchase:
        """Orders a licence, downloads the file, checks it, accepts, settles, and saves the voucher as TO.voucher.

        After any error or crash, repeat the call: it continues, and never pays twice. To buy an asset again, pass a new `reference`.
        Accepting ends your right to complain. `inspect=True` stops before that, and so do wrong bytes, which raise `WrongContent`.
        With the `sanquan` program, a file that differs from its description raises NOT_AS_DESCRIBED, unless you `accept_anyway`.
        A sealed order that needs its encrypted copy raises ORDER_SEALED, with the `sanquan buy` command that continues it.
        `max_price` also covers a fee for the first download. In place of a listing, pass an order to continue it.
        `progress` runs on the client's event loop, so it must not wait for this client.
        For a series, `to` may be a folder such as "rain/", which then gets every edition that the licence includes.
        """
        if names_folder(to) and (asset := await series_sold(self._session, id_of(listing))):
            async with EditionFolder(to, asset) as folder:
                wish = OrderWish(reference, purpose, max_price, deliver_within)
                downloads = Downloads(overwrite, max_size, progress)
                return await buy_into_folder(self._session, folder, id_of(listing), wish, downloads, inspect=inspect,
                                             accept_anyway=accept_anyway)
        async with Destination(to, self.chain, overwrite=overwrite, max_size=max_size) as destination:
            buyer = Buyer(self._session, destination, progress)
            purchase = await buyer.receive(await buyer.order(id_of(listing), reference, purpose, max_price, deliver_within))
        await check_delivery(self._session, purchase.order, purchase.file, only_warns=inspect or accept_anyway)
        if inspect:
            return purchase
        async with destination:
            return await buyer.close(purchase)

    async def fetch(self, what: HasId | str, *, to: str | Path, max_price: Price | None = None, purpose: str | None = None,
                    seller: str | None = None, overwrite: bool = False, max_size: int | None = None,
                    progress: Progress | None = None, edition: int | None = None) -> Fetched:
        """Downloads and checks the file of an order, a grant, a listing that you bought, or an asset that is open, licensed or sold to you.

        A counted or paid licence spends one use, of at most `max_price`. Repeating an interrupted call spends none.
        `seller` names the service of an open asset, which is its largest owner's by default.
        Without `edition`, you get the file as corrected, and for a series' code the newest edition that you may have.
        """
        async with Destination(to, self.chain, overwrite=overwrite, max_size=max_size) as destination:
            fetcher = Fetcher(self._session, destination, progress)
            return await fetcher.fetch(id_of(what), seller and self.profile.organisation_id(seller), purpose, max_price, edition)

    async def sync(self, asset: str, *, to: str | Path, max_price: Price | None = None, overwrite: bool = False,
                   max_size: int | None = None, progress: Progress | None = None) -> FolderUpdate:
        """Brings the folder `to` up to date with the editions that your licences include.

        It takes every edition that it can, and then raises the first error. Under a licence that counts or charges uses,
        `max_price` allows one for each edition.
        """
        await self.editions.series(asset)  # a wrong code must leave no folder behind
        async with EditionFolder(to, asset) as folder:
            return await FolderPass(self._session, folder, Downloads(overwrite, max_size, progress, max_price)).run_or_raise()

    async def table(self, what: str, *, folder: str | Path | None = None, rows: Rows | None = None, date_column: str | None = None,
                    sync: bool = True, max_price: Price | None = None) -> "pandas.DataFrame":
        """The rows of all editions that you hold of a title or an asset's code, checked and corrected. It downloads only what is new.

        `folder` keeps the files. `rows` is for a seller who has not said how editions combine. `date_column` adds each row's edition date.
        """
        return await load_table(self._session, what, folder, rows, date_column, sync, max_price)

    async def follow(self, asset: str, *, to: str | Path, renew_up_to: Price | None = None, every: Duration = "2s",
                     on_update: Callable[[FolderUpdate], object] | None = None, on_retry: Callable[[SanquanError], object] | None = None,
                     max_price: Price | None = None, overwrite: bool = False, max_size: int | None = None,
                     progress: Progress | None = None) -> AsyncGenerator[HeldEdition, None]:
        """As `sync`, again and again: it yields each new edition until you leave the loop, and raises when the licence has ended.

        It renews shortly before that, if one renewal costs at most `renew_up_to`. `on_update` also hears of stopped and withdrawn
        editions. `on_retry` hears of each failure that it will try again, such as an absent seller or a renewal above the limit.
        Both run on the client's event loop, so they must not wait for this client. An overdue series is not renewed.
        """
        require(duration_ms(every) > 0, "BAD_NUMBER", "`every` must be above zero")
        limit = await self._currencies.read_optional(renew_up_to)
        await self.editions.series(asset)
        follower = Follower(self._session, EditionFolder(to, asset), Downloads(overwrite, max_size, progress, max_price), limit)
        async with aclosing(follower.follow(duration_ms(every) / 1000, on_update, on_retry)) as editions:
            async for edition in editions:
                yield edition

    async def renew(self, asset: str, *, plan: str | None = None, max_price: Price | None = None, reference: str | None = None,
                    purpose: str | None = None, to: str | Path | None = None, progress: Progress | None = None) -> Renewal:
        """Buys another term or package, which continues your holding. A higher price than last time needs `max_price` or `plan`.

        A repeat returns the same renewal until that one has begun to count. To pay further ahead, pass a new `reference`.
        `to` is a series' folder, which gets the voucher. Without it, the delivery is checked and then discarded.
        """
        folder = None if to is None else EditionFolder(to, asset)
        return await renew(self._session, asset, RenewalWish(plan, max_price, reference, purpose), Downloads(progress=progress), folder)

    async def publish(self, asset: str, file: str | Path | Frame, *, date: str | datetime.date | None = None, note: str = "",
                      replaces: int | None = None, standard: str = STANDARD, rows: Rows | None = None, new_columns: bool = False,
                      not_personal: Mapping[str, str] | None = None, schema: str | Path | None = None, header_rows: str | None = None,
                      delimiter: str | None = None) -> Edition:
        """Publishes a file or a DataFrame as the next edition of a series, or as a correction. A repeat returns the first edition.

        Your host or `sanquan serve` gets its copy first. The `sanquan` program inspects the file, and without it you get a warning.
        `new_columns` changes the promised columns. `rows` and the arguments about columns are as in `sell`.
        `date` is what the data is about. By default it is the corrected edition's, or the one in the file's name, or today.
        A one-off file's present edition is always replaced, as your own processing under `standard`. The secrecy authority
        then reviews the asset again.
        """
        date = date_text(date)
        async with as_file(file, _frame_name(date)) as data:
            return await publish(self._session, asset, data.path, date, note, replaces, standard, rows=rows, new_columns=new_columns,
                                 reading=Reading(schema, header_rows, delimiter, not_personal, data.schema))

    async def api(self, listing: HasId | str, *, limit: Price | None = None, calls: int | None = None, lasts: Duration = "1d",
                  purpose: str | None = None, reference: str | None = None) -> AsyncApi:
        """Buys the licence of a listing of calls unless you have it, and opens a meter. Close the answer, or use it in `with`.

        `limit` is the most that this spends on the licence and the calls together. What the licence leaves of it is the deposit.
        The meter takes all the calls that are left of a package, or at most `calls`, and ends after `lasts`.
        Of several packages, it draws on the oldest that has calls left.
        After a crash, `meters.list` finds the meter and `meters.close` returns its deposit. A new `reference` buys another licence.
        """
        session = self._session
        terms = MeterTerms(await self._currencies.read_optional(limit), calls, duration_ms(lasts), reference, purpose)
        found = await self.listings.get(listing)
        return AsyncApi(session, await MeterOpener(session, found, terms).open(), found)

    async def routes(self, listing: HasId | str) -> list[DescribedRoute]:
        """The routes of a listing of calls, with the parameters and examples that its seller publishes. This costs nothing."""
        return await load_routes(self._session, await self.listings.get(listing))

    async def sell(self, file: str | Path | Frame, *, title: str, sector: str, price: Price, term: Duration, description: str = "",
                   purposes: Sequence[str] = (), exchange: str | None = None, source: SourceClass | None = None,
                   level: wire.Level = "GENERAL", access: wire.AccessLevel = "PUBLIC", identifier: str | None = None,
                   again: bool = False, wait: Duration = "0s", updates: str | None = None,
                   history: Duration | Literal["all"] | None = None, plan: str | None = None, fee: int | None = None,
                   vat: Vat | str | None = None, host: str | None = None, date: str | datetime.date | None = None, rows: Rows | None = None,
                   promise_columns: bool = False, not_personal: Mapping[str, str] | None = None, schema: str | Path | None = None,
                   header_rows: str | None = None, delimiter: str | None = None) -> Sale:
        """Registers a file or a DataFrame, notes it for `sanquan serve`, and signs every step to its listing that you may sign now.

        The answer's `next` says who must act. Repeat the call to continue, or let it `wait` for the offices, such as "10m".
        `access` is who may see the description. `again=True` lists a file anew after a refusal or a withdrawal.
        `updates`, such as "daily", makes the file the first edition of a series, and the licence a subscription. It includes the
        editions of the `history` before the order too. `plan` names this plan, and `listings.add_plan` adds others.
        `fee` is the exchange's share in basis points, and its tariff by default.
        `vat` is "6%", "6% extra" or "exempt". A `host` delivers for you, and can read the data; pass it in every repeat.
        `date` is that of the first edition. `rows` says whether editions "add" rows or "replace" the table.
        The `sanquan` program inspects the file, and without it you get a warning. `not_personal` says for each column why its
        identifiers are not personal. `promise_columns`, `schema`, `header_rows` and `delimiter` are the options of `sanquan sell`.
        For co-owners, operators, withheld taxes and personal data, use `sanquan sell`.
        """
        require(updates or not history, "BAD_REQUEST", "only a series has a `history`; pass `updates` too")
        first_plan = Plan(plan or "", bool(updates), history or "0s") if updates or plan else None
        terms = Terms(await self._currencies.read(price), duration_ms(term), [purposes] if isinstance(purposes, str) else list(purposes),
                      exchange and self.profile.organisation_id(exchange), again, first_plan, fee,
                      None if vat is None else await read_vat(self._session, vat), host and self.profile.organisation_id(host))
        date, keep_in = date_text(date), None
        if not isinstance(file, str | os.PathLike):
            identifier = identifier or title
            require(self.profile.folder or host, "UNSUPPORTED", "this profile has no folder to keep a frame in; pass a `host`")
            if self.profile.folder:  # the program knows a sale by its path, so two products must not share one
                name = self.chain.digest(identifier.encode()).hex()[:16]
                keep_in = ServedFiles(self.profile.folder, self._session.organisation).folder / "frames" / name
        async with as_file(file, _frame_name(date), keep_in=keep_in) as data:
            about = Description(title, description, sector, source, level, access, identifier, updates, date, rows, promise_columns,
                                Reading(schema, header_rows, delimiter, not_personal, data.schema))
            return await Seller(self._session, terms).sell(data.path, about, duration_ms(wait))

    @property
    def _session(self) -> Session:
        return Session(self, self._currencies, self._clock.now_ms, self._reader, self._transport.timeout, self._references.rules,
                       self.organisation in self._keys.given)

"""The synchronous client. It runs an `AsyncClient` on a thread of its own, so it also works in a notebook."""

import copy
from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path
from typing import Self

from .async_client import AsyncClient
from .blocking import Blocking, LoopThread, blocking, iterating, opening
from .errors import SanquanError
from .keys import Signer
from .profile import Profile
from .trade.api import AsyncApi
from .trade.assets import AsyncAssets
from .trade.balances import AsyncBalances
from .trade.books import AsyncBooks
from .trade.call_offer import CallOffer
from .trade.cases import AsyncCases
from .trade.editions import AsyncEditions
from .trade.holdings import AsyncHoldings
from .trade.listings import AsyncListings
from .trade.meters import AsyncMeters
from .trade.offers import AsyncOffers
from .trade.orders import AsyncOrders
from .trade.ownership import AsyncOwnership
from .trade.rights import AsyncRights
from .transaction import Outcome, Stage, Transaction


class Listings(Blocking[AsyncListings]):
    search = blocking(AsyncListings.search)
    get = blocking(AsyncListings.get)
    create = blocking(AsyncListings.create)
    list = blocking(AsyncListings.list)
    plans = blocking(AsyncListings.plans)
    tariffs = blocking(AsyncListings.tariffs)
    add_plan = blocking(AsyncListings.add_plan)
    reprice = blocking(AsyncListings.reprice)
    set_vat = blocking(AsyncListings.set_vat)
    pause = blocking(AsyncListings.pause)
    resume = blocking(AsyncListings.resume)
    withdraw = blocking(AsyncListings.withdraw)


class Orders(Blocking[AsyncOrders]):
    quote = blocking(AsyncOrders.quote)
    create = blocking(AsyncOrders.create)
    get = blocking(AsyncOrders.get)
    by_reference = blocking(AsyncOrders.by_reference)
    list = blocking(AsyncOrders.list)
    deliver = blocking(AsyncOrders.deliver)
    accept = blocking(AsyncOrders.accept)
    complain = blocking(AsyncOrders.complain)
    withdraw_complaint = blocking(AsyncOrders.withdraw_complaint)
    refer_complaint = blocking(AsyncOrders.refer_complaint)
    appeal = blocking(AsyncOrders.appeal)
    cancel = blocking(AsyncOrders.cancel)
    settle = blocking(AsyncOrders.settle)
    refund = blocking(AsyncOrders.refund)
    deposits = blocking(AsyncOrders.deposits)
    settle_deposit = blocking(AsyncOrders.settle_deposit)
    voucher = blocking(AsyncOrders.voucher)


class Editions(Blocking[AsyncEditions]):
    series = blocking(AsyncEditions.series)
    list = blocking(AsyncEditions.list)
    get = blocking(AsyncEditions.get)
    record = blocking(AsyncEditions.record)
    withdraw = blocking(AsyncEditions.withdraw)
    stop = blocking(AsyncEditions.stop)
    approve = blocking(AsyncEditions.approve)
    appeal = blocking(AsyncEditions.appeal)
    review_each = blocking(AsyncEditions.review_each)
    no_data = blocking(AsyncEditions.no_data)
    review_none = blocking(AsyncEditions.review_none)
    allow = blocking(AsyncEditions.allow)
    forbid = blocking(AsyncEditions.forbid)
    voucher = blocking(AsyncEditions.voucher)


class Holdings(Blocking[AsyncHoldings]):
    list = blocking(AsyncHoldings.list)
    get = blocking(AsyncHoldings.get)
    customers = blocking(AsyncHoldings.customers)


class Offers(Blocking[AsyncOffers]):
    create = blocking(AsyncOffers.create)
    withdraw = blocking(AsyncOffers.withdraw)
    list = blocking(AsyncOffers.list)


class Ownership(Blocking[AsyncOwnership]):
    offer = blocking(AsyncOwnership.offer)
    order = blocking(AsyncOwnership.order)


class Assets(Blocking[AsyncAssets]):
    steps = blocking(AsyncAssets.steps)
    inspections = blocking(AsyncAssets.inspections)


class Rights(Blocking[AsyncRights]):
    grant = blocking(AsyncRights.grant)
    revoke = blocking(AsyncRights.revoke)
    appeal = blocking(AsyncRights.appeal)
    list = blocking(AsyncRights.list)


class Cases(Blocking[AsyncCases]):
    list = blocking(AsyncCases.list)
    get = blocking(AsyncCases.get)
    approve = blocking(AsyncCases.approve)
    refuse = blocking(AsyncCases.refuse)
    approve_listing = blocking(AsyncCases.approve_listing)
    refuse_listing = blocking(AsyncCases.refuse_listing)


class Balances(Blocking[AsyncBalances]):
    get = blocking(AsyncBalances.get)
    list = blocking(AsyncBalances.list)


class Books(Blocking[AsyncBooks]):
    statement = blocking(AsyncBooks.statement)
    invoices = blocking(AsyncBooks.invoices)
    month = blocking(AsyncBooks.month)
    record_invoice = blocking(AsyncBooks.record_invoice)
    void_invoice = blocking(AsyncBooks.void_invoice)
    request_payout = blocking(AsyncBooks.request_payout)
    cancel_payout = blocking(AsyncBooks.cancel_payout)
    settle_debt = blocking(AsyncBooks.settle_debt)
    payouts = blocking(AsyncBooks.payouts)


class Meters(Blocking[AsyncMeters]):
    list = blocking(AsyncMeters.list)
    get = blocking(AsyncMeters.get)
    close = blocking(AsyncMeters.close)


class Api(Blocking[AsyncApi]):
    """A listing's API, with an open meter. Threads may share it. Closing it brings back the rest of the deposit."""

    call = blocking(AsyncApi.call)
    pages = iterating(AsyncApi.pages)
    meter = blocking(AsyncApi.meter)
    close = blocking(AsyncApi.close)

    @property
    def offer(self) -> CallOffer:
        """The routes and their price."""
        return self._client.offer

    @property
    def calls_left(self) -> int:
        """How many more calls the meter pays for."""
        return self._client.calls_left

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()


class Client(Blocking[AsyncClient]):
    """Reads and writes a ledger as one organisation, or reads it anonymously. Threads may share it.

        with Client("net", "lake-ferry") as client:
            client.buy(client.listings.search("rain")[0], to="rain.csv")

    `profile` defaults to $SANQUAN_PROFILE. Keys come from the profile, unless `signers` has some for that organisation.
    Each request tries the profile's validators for up to `timeout` seconds.
    """

    def __init__(self, profile: Profile | str | Path | None = None, organisation: str = "", *,
                 signers: Mapping[str, Sequence[Signer]] | None = None, timeout: float = 30) -> None:
        client = AsyncClient(profile, organisation, signers=signers, timeout=timeout)
        super().__init__(client, LoopThread(client))
        self.profile, self.chain = self._client.profile, self._client.chain

    @property
    def organisation(self) -> str:
        """The id of the organisation that this client acts as."""
        return self._client.organisation

    @property
    def listings(self) -> Listings:
        """What is for sale."""
        return Listings(self._client.listings, self._thread)

    @property
    def orders(self) -> Orders:
        """Each step of an order."""
        return Orders(self._client.orders, self._thread)

    @property
    def editions(self) -> Editions:
        """The numbered files of an asset."""
        return Editions(self._client.editions, self._thread)

    @property
    def holdings(self) -> Holdings:
        """What this organisation has licences for, and who its customers are."""
        return Holdings(self._client.holdings, self._thread)

    @property
    def offers(self) -> Offers:
        """Prices that hold for one buyer."""
        return Offers(self._client.offers, self._thread)

    @property
    def ownership(self) -> Ownership:
        """The sale of a whole asset with its file."""
        return Ownership(self._client.ownership, self._thread)

    @property
    def assets(self) -> Assets:
        """What stands between an asset and its first sale."""
        return Assets(self._client.assets, self._thread)

    @property
    def rights(self) -> Rights:
        """Grants and licences."""
        return Rights(self._client.rights, self._thread)

    @property
    def cases(self) -> Cases:
        """What waits for this office to decide."""
        return Cases(self._client.cases, self._thread)

    @property
    def balances(self) -> Balances:
        """What this organisation can spend."""
        return Balances(self._client.balances, self._thread)

    @property
    def books(self) -> Books:
        """This organisation's statement, invoices and payouts."""
        return Books(self._client.books, self._thread)

    @property
    def meters(self) -> Meters:
        """The calls and the deposits of APIs."""
        return Meters(self._client.meters, self._thread)

    def acting_as(self, organisation: str) -> Self:
        """A client for another organisation, by id or alias. It shares this one's connections and keys."""
        other = copy.copy(self)
        other._client = self._client.acting_as(organisation)
        return other

    def close(self) -> None:
        """Closes the connections, including those shared through `acting_as`."""
        self._thread.stop()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def submit_all(self, transactions: Iterable[Transaction], *, wait: Stage = "final",
                   connections: int = 64) -> list[Outcome | SanquanError]:
        ready = list(transactions)  # a generator that calls this client would deadlock on the loop's thread
        return self._thread.run(lambda: self._client.submit_all(ready, wait=wait, connections=connections))

    submit_all.__doc__ = AsyncClient.submit_all.__doc__
    trace = blocking(AsyncClient.trace)
    buy = blocking(AsyncClient.buy)
    fetch = blocking(AsyncClient.fetch)
    sync = blocking(AsyncClient.sync)
    table = blocking(AsyncClient.table)
    follow = iterating(AsyncClient.follow)
    renew = blocking(AsyncClient.renew)
    publish = blocking(AsyncClient.publish)
    api = opening(AsyncClient.api, Api)
    routes = blocking(AsyncClient.routes)
    sell = blocking(AsyncClient.sell)
    send = blocking(AsyncClient.send)
    build = blocking(AsyncClient.build)
    prepare = blocking(AsyncClient.prepare)
    sign = blocking(AsyncClient.sign)
    dry_run = blocking(AsyncClient.dry_run)
    submit = blocking(AsyncClient.submit)
    outcome = blocking(AsyncClient.outcome)
    get = blocking(AsyncClient.get)
    download = blocking(AsyncClient.download)
    pages = iterating(AsyncClient.pages)
    items = iterating(AsyncClient.items)
    journal = blocking(AsyncClient.journal)
    deals = blocking(AsyncClient.deals)
    report = blocking(AsyncClient.report)
    events = iterating(AsyncClient.events)
    receipt_voucher = blocking(AsyncClient.receipt_voucher)
    state_voucher = blocking(AsyncClient.state_voucher)

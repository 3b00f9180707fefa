"""Follows a series: one pass over its folder after another, with a renewal before the licence ends."""

import asyncio
import time
from collections.abc import AsyncGenerator, Callable
from datetime import datetime, timedelta

from ..amounts import Money
from ..errors import SanquanError, WrongContent
from .edition_folder import EditionFolder, HeldEdition
from .holdings import AsyncHoldings, Holding
from .renewals import RenewalWish
from .renewing import renew
from .session import Session
from .syncing import Downloads, FolderPass, FolderUpdate
from .values import time_of

_PASSING = ("UNREACHABLE", "TIMEOUT", "NO_SERVICE", "SELLER_UNREACHABLE", "EDITION_NOT_SERVED", "FILE_CHANGED", "NOT_DELIVERABLE")
_RENEW_BEFORE_MAX = timedelta(days=3)
_RENEWAL_RETRY_SECONDS = 60


def is_renewal_due(holding: Holding, now: datetime) -> bool:
    """In the last quarter of the latest licence, but at most three days before its end."""
    end = holding.editions_until or holding.until
    return end - now <= min((end - holding.licences[-1].start) / 4, _RENEW_BEFORE_MAX)


class Follower:
    """`limit` is the most that one renewal may cost. Without it, nothing is renewed."""

    def __init__(self, session: Session, folder: EditionFolder, downloads: Downloads, limit: Money | None) -> None:
        self._session, self._folder, self._downloads, self._limit = session, folder, downloads, limit
        self._renew_not_before, self._may_renew = 0.0, False

    async def follow(self, pause_seconds: float, on_update: Callable[[FolderUpdate], object] | None,
                     on_retry: Callable[[SanquanError], object] | None) -> AsyncGenerator[HeldEdition, None]:
        while True:
            update = FolderUpdate((), (), ())
            try:
                if (failure := await self._renew_if_due()) and on_retry:
                    on_retry(failure)
                async with self._folder as folder:  # other programs may use the folder during our pause
                    one_pass = FolderPass(self._session, folder, self._downloads)
                    update, errors = await one_pass.run(), one_pass.errors
            except SanquanError as error:
                errors = [error]
            if on_update and (update.received or update.stopped or update.withdrawn):
                on_update(update)
            for edition in update.received:
                yield edition
            for failure in errors:
                if not self._may_pass(failure):
                    raise failure
                if on_retry:
                    on_retry(failure)
            await asyncio.sleep(pause_seconds)

    def _may_pass(self, error: SanquanError) -> bool:
        """A licence that ends in the middle of a pass is renewed before the next one."""
        return error.code in _PASSING or error.status in (429, 503) or (self._may_renew and error.code == "GRANT_EXPIRED")

    async def _renew_if_due(self) -> SanquanError | None:
        """While the licence still runs, a failure is returned, because it must not end the following."""
        session, asset = self._session, self._folder.asset
        holding = await AsyncHoldings(session).get(asset) if self._limit else None
        self._may_renew = bool(holding and holding.renews)
        if not holding or not holding.renews or not is_renewal_due(holding, time_of(str(await session.now_ms()))):
            return None
        if holding.running and time.monotonic() < self._renew_not_before:
            return None
        try:
            await renew(session, asset, RenewalWish(max_price=self._limit, due=holding.renews), self._downloads, self._folder)
        except SanquanError as error:
            if not holding.running or isinstance(error, WrongContent):
                self._may_renew = False
                raise
            self._renew_not_before = time.monotonic() + _RENEWAL_RETRY_SECONDS
            return error
        return None

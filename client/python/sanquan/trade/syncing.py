"""One pass over a folder of editions. With nothing new it costs two requests, however many editions there are."""

from dataclasses import dataclass
from pathlib import Path

from .. import answers
from ..amounts import Price
from ..errors import SanquanError
from .access import AccessFinder, check_access
from .data_package import DataPackage
from .delivery_checks import warn_of_misdescribed
from .destination import Destination
from .edition_folder import EditionFolder, HeldEdition
from .editions import AsyncEditions, edition_page
from .fetching import Fetcher
from .holdings import running_licences
from .series import Edition
from .service import Progress
from .session import Session

# After any other error, the next editions would fail in the same way.
_FAULTS_OF_ONE_EDITION = ("EDITION_NOT_SERVED", "WRONG_CONTENT", "OUTPUT_EXISTS", "DOWNLOAD_TOO_LARGE", "FILE_CHANGED")
_DISPUTED = "SUBSCRIPTION_DISPUTED"


@dataclass(frozen=True)
class Downloads:
    """`max_price` is the most that one use of a licence may cost. Without it, no use is spent."""

    overwrite: bool = False
    max_size: int | None = None
    progress: Progress | None = None
    max_price: Price | None = None

    def to(self, session: Session, file: Path) -> Destination:
        return Destination(file, session.client.chain, overwrite=self.overwrite, max_size=self.max_size)


@dataclass(frozen=True)
class FolderUpdate:
    """What a pass has changed in a folder.

    You may no longer use the `stopped` editions, which were moved to stopped/. You keep those that their seller has `withdrawn`.
    """

    received: tuple[HeldEdition, ...]
    stopped: tuple[HeldEdition, ...]
    withdrawn: tuple[HeldEdition, ...]


class FolderPass:
    """The caller has entered the folder. `errors` kept included editions away, and the next pass asks for those again."""

    def __init__(self, session: Session, folder: EditionFolder, downloads: Downloads) -> None:
        self._session, self._folder, self._downloads, self._asset = session, folder, downloads, folder.asset
        self._editions = AsyncEditions(session)
        self._grants: list[str] = []
        self._seen: dict[int, Edition] = {}
        self._received: list[Edition] = []
        self.errors: list[SanquanError] = []
        self.package = DataPackage(session, folder)

    async def run(self) -> FolderUpdate:
        await self._find_licences()
        series = await self._list()
        update = await self._take_all(series["revisions"])
        try:
            await self.package.update(series, self._seen)
        except SanquanError as error:  # a follower must still hear of what has arrived
            self.errors.append(error)
        await warn_of_misdescribed(self._session, self._asset, [held.file for held in update.received])
        return update

    async def _take_all(self, revisions: int) -> FolderUpdate:
        listed = sorted(self._seen)
        try:
            for number in listed:
                await self._take(self._seen[number])
        except SanquanError as error:
            self.errors.insert(0, error)
            return await self._arrange()
        update = await self._arrange()
        # Only a finished pass moves the mark, so an interrupted one is repeated with all its moves.
        self._folder.state.update(after=max([self._folder.state["after"], *listed]), revisions=revisions, grants=self._grants)
        self._folder.save()
        return update

    async def run_or_raise(self) -> FolderUpdate:
        """Takes every edition that it can, and then raises the first error."""
        update = await self.run()
        if self.errors:
            raise self.errors[0]
        return update

    async def _find_licences(self) -> None:
        self._grants = [licence.grant for licence in reversed(await running_licences(self._session, self._asset, for_downloads=True))]
        if not self._grants:
            access = await AccessFinder(self._session).find(self._asset)
            check_access(access, self._asset)
            self._grants = [access["grant"]] if access["grant"] else []  # our clock may be fast

    async def _list(self) -> answers.Series:
        """Reads the new editions and those to ask for again, or all of them after a change."""
        state, grant = self._folder.state, next(iter(self._grants), None)
        after = state["after"] if state["grants"] == self._grants else 0
        page = await edition_page(self._session, self._asset, after=after, grant=grant)
        revisions = page["series"]["revisions"]
        if after and revisions != state["revisions"]:
            after, found = 0, await self._editions.list(self._asset, grant=grant)
        else:
            found = list(map(Edition.from_json, page["editions"]))
            if page.get("next_after"):
                found += await self._editions.list(self._asset, after=page["next_after"], grant=grant)
        for first, last in self._folder.retry.ranges:
            if first <= after:
                found += await self._editions.list(self._asset, after=first - 1, limit=min(last, after) - first + 1, grant=grant)
        self._seen = {edition.number: edition for edition in found}
        return page["series"]

    async def _entitlement(self, edition: Edition) -> tuple[str | None, bool]:
        """The licence that includes the edition, or the asset for an owner and the open channel. Also whether a complaint holds it."""
        if not self._grants:
            return None if edition.withdrawn else self._asset, False
        codes = []
        for grant in self._grants:
            asked = edition if grant == self._grants[0] else await self._editions.get(self._asset, edition.number, grant=grant)
            if asked.included == "OK":
                return grant, False
            codes.append(asked.included)
        return None, _DISPUTED in codes

    async def _take(self, edition: Edition) -> None:
        folder, number, downloads = self._folder, edition.number, self._downloads
        # The series' revisions tell when a stop or a review of one edition ends, but not when a stop of the whole asset does.
        is_wanted = number not in folder.have and not edition.is_stopped and edition.state != "EDITION_WAITING"
        what, is_disputed = await self._entitlement(edition) if is_wanted else (None, False)
        (folder.retry.add if what or is_disputed else folder.retry.discard)(number)
        if not what:
            return
        try:
            async with downloads.to(self._session, folder.file_of(edition)) as destination:
                await Fetcher(self._session, destination, downloads.progress).fetch(
                    what, None, None, downloads.max_price, number, spends_uses=downloads.max_price is not None)
        except SanquanError as error:
            if error.code not in _FAULTS_OF_ONE_EDITION:
                raise
            self.errors.append(error)
            return
        folder.have.add(number)
        folder.retry.discard(number)
        self._received.append(edition)
        folder.save()

    async def _arrange(self) -> FolderUpdate:
        folder, pending = self._folder, list(self._seen.values())
        lines: dict[int, list[Edition]] = {}
        while pending:  # follows each line of corrections in both directions
            edition = pending.pop()
            lines.setdefault(edition.original, []).append(edition)
            for number in (edition.replaces, edition.replaced_by):
                if number and number not in self._seen:
                    self._seen[number] = await self._editions.get(self._asset, number)
                    pending.append(self._seen[number])
        stopped = [edition for _, line in sorted(lines.items()) for edition in folder.arrange(line)]
        told_ms = int(folder.state["withdrawn_ms"])
        withdrawn = [one for number, one in sorted(self._seen.items()) if number in folder.have and int(one.raw["withdrawn_ms"]) > told_ms]
        folder.state["withdrawn_ms"] = str(max([told_ms, *(int(one.raw["withdrawn_ms"]) for one in withdrawn)]))
        folder.save()
        return FolderUpdate(self._held(self._received), self._held(stopped), self._held(withdrawn))

    def _held(self, editions: list[Edition]) -> tuple[HeldEdition, ...]:
        return tuple(HeldEdition(edition, self._folder.file_of(edition)) for edition in editions)

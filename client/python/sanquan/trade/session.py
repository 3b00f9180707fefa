"""What the typed calls share: a client, the ledger's time and currencies, and reads that wait for a lagging node."""

import asyncio
import re
import time
from collections.abc import AsyncGenerator, Awaitable, Callable
from contextlib import aclosing, suppress
from dataclasses import dataclass, field, replace
from typing import TypedDict, TypeVar, cast
from urllib.parse import quote

from .. import answers, wire
from ..amounts import Currencies
from ..errors import Refused, SanquanError, require
from ..keys import Signer
from ..ledger_client import LedgerClient
from ..profile import Profile
from ..program import Program, find_program
from ..references import KnownRules
from ..transaction import Outcome

A = TypeVar("A")
T = TypeVar("T")
Stamped = TypeVar("Stamped", bound="HasStamp | answers.AssetSteps")

_FIRST_EDITION_RULES = 4


class HasStamp(TypedDict):
    stamp: answers.Stamp


def segment(text: str) -> str:
    """An id inside a path, where it must not reach another route."""
    require(text, "MISSING_FIELD", "the id is empty")
    return quote(text, safe="")


async def collect(items: AsyncGenerator[A, None], read: Callable[[A], Awaitable[T]], limit: int | None) -> list[T]:
    found: list[T] = []
    async with aclosing(items):
        while (limit is None or len(found) < limit) and (item := await anext(items, None)) is not None:
            found.append(await read(item))
    return found


@dataclass(frozen=True)
class Session:
    client: LedgerClient
    currencies: Currencies
    now_ms: Callable[[], Awaitable[int]]
    signer: Callable[[], Awaitable[Signer | None]]
    timeout: float
    rules: KnownRules = field(default_factory=KnownRules)
    has_own_signers: bool = False

    @property
    def language(self) -> str:
        return self.client.profile.language

    @property
    def organisation(self) -> str:
        require(self.client.organisation, "NO_SIGNING_KEY", 'this client is anonymous; use Client(profile, "ORGANISATION")')
        return self.client.organisation

    def program(self) -> Program | None:
        """The `sanquan` program, if it is installed and would act on this client's ledger with this client's keys."""
        path, profile = find_program(), self.client.profile
        if path and profile.folder and self.client.organisation and not self.has_own_signers:
            with suppress(SanquanError):
                if replace(Profile.load(profile.folder), language=profile.language) == profile:
                    return Program(path, self.language, profile.folder, self.organisation)
        return None

    async def refusal(self, outcome: Outcome) -> Refused:
        return Refused(outcome, self.language, await self.currencies.places_in(outcome.results))

    async def would_refuse(self, operation: wire.Operation) -> Refused | None:
        """The refusal that the operation would get now, without leaving it on the ledger."""
        dry_run = await self.client.dry_run(await self.client.build(operation))
        return None if dry_run.accepted else await self.refusal(dry_run)

    async def has_editions(self) -> bool:
        """Whether the ledger's rules know editions, plans, renewals and refunds."""
        if self.rules.version < _FIRST_EDITION_RULES:
            self.rules.version = int((await self.get(answers.NodeStatus, "/v1/status")).get("rules", 1))
        return self.rules.version >= _FIRST_EDITION_RULES

    async def require_editions(self, what: str) -> None:
        """`what` is a plural, such as "refunds"."""
        require(await self.has_editions(), "UNSUPPORTED",
                f"{what} need rules version {_FIRST_EDITION_RULES}; `sanquan status` shows this ledger's version")

    async def get(self, kind: type[A], path: str, /, **query: object) -> A:
        """`kind` is the route's type in `answers`."""
        return cast(A, await self.client.get(path, **query))

    async def items(self, kind: type[A], items_of: Callable[[A], list[T]], path: str, /, **query: object) -> AsyncGenerator[T, None]:
        """Every entry of a list whose pages have the type `kind`."""
        async for page in self.client.pages(path, **query):
            for item in items_of(cast(A, page)):
                yield item

    async def get_when(self, kind: type[A], is_current: Callable[[A], bool], path: str, /, **query: object) -> A:
        """Reads until the answer shows what we know to have happened."""
        deadline, pause = time.monotonic() + self.timeout, 0.01
        while not is_current(answer := await self.get(kind, path, **query)):
            require(time.monotonic() < deadline, "TIMEOUT", "the node lags behind the ledger; repeat the call")
            await asyncio.sleep(pause)
            pause = min(2 * pause, 1)
        return answer

    async def get_from(self, kind: type[Stamped], height: int | None, path: str, /, **query: object) -> Stamped:
        """An answer that is no older than the block `height`."""
        return await self.get_when(kind, lambda answer: int(answer["stamp"]["height"]) >= (height or 0), path, **query)

    async def record(self, kind: type[A], key: str) -> A | None:
        entry = await self.entry(key)
        return cast(A, entry["record"]) if entry else None

    async def entry(self, key: str) -> answers.RecordEntry | None:
        """A record with its key, and with what the node shows beside it."""
        try:
            records = (await self.get(answers.RecordPage, "/v1/records", key=key))["records"]
        except SanquanError as error:
            if error.status != 404:
                raise
            return None
        return next((entry for entry in records if entry["key"] == key), None)

    async def referenced(self, kind: str, reference: str) -> str | None:
        """The id of what this organisation made under a reference."""
        record = await self.record(answers.ReferenceRecord, f"reference/{self.organisation}/{kind}/{reference}")
        return record["subject"] if record else None

    async def sector_code(self, text: str) -> str:
        """Finds a sector by its code, its name, or the beginning of its name."""
        if re.fullmatch(".[0-9]+", text):
            return text
        titles = {entry["key"].partition("/")[2]: cast(answers.SectorRecord, entry["record"])["name"]
                  async for entry in self.items(answers.RecordPage, lambda page: page["records"], "/v1/records", key="sector/")}
        names = {code: [title["zh"].lower(), title["en"].lower()] for code, title in titles.items()}
        found = ([code for code, known in names.items() if text.lower() in known]
                 or [code for code, known in names.items() if any(name.startswith(text.lower()) for name in known)])
        require(len(found) == 1, "BAD_REQUEST", f"{text!r} does not name one sector; see `sanquan record show sector/`")
        return found[0]

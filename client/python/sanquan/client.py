"""The synchronous client. It runs an `AsyncClient` on a thread of its own, so it also works in a notebook."""

from __future__ import annotations

import asyncio
import copy
import functools
import os
import threading
import weakref
from collections.abc import AsyncGenerator, Awaitable, Callable, Generator, Iterable, Mapping, Sequence
from pathlib import Path
from typing import Concatenate, ParamSpec, Self, TypeVar

from .async_client import AsyncClient
from .errors import SanquanError
from .keys import Signer
from .profile import Profile
from .transaction import Outcome, Stage, Transaction

P = ParamSpec("P")
T = TypeVar("T")


class _LoopThread:
    """An event loop that closes `client` when it is stopped or collected, or when the program exits."""

    def __init__(self, client: AsyncClient) -> None:
        loop, stopped, process = asyncio.new_event_loop(), asyncio.Event(), os.getpid()

        def serve() -> None:
            with asyncio.Runner(loop_factory=lambda: loop) as runner:
                runner.run(stopped.wait())
                for task in asyncio.all_tasks(loop):
                    task.cancel()
                runner.run(client.close())

        def stop() -> None:
            if os.getpid() == process:
                loop.call_soon_threadsafe(stopped.set)
                if threading.current_thread() is not thread:
                    thread.join(timeout=5)

        thread = threading.Thread(target=serve, name="sanquan", daemon=True)
        thread.start()
        self._loop, self._process = loop, process
        self.stop = weakref.finalize(self, stop)

    def run(self, start: Callable[[], Awaitable[T]]) -> T:
        async def call() -> T:
            return await start()

        if not self.stop.alive or os.getpid() != self._process:
            raise RuntimeError("this Client is closed or was made before a fork; make a new one")
        future = asyncio.run_coroutine_threadsafe(call(), self._loop)
        try:
            return future.result()
        finally:
            future.cancel()  # after Ctrl-C


def _blocking(method: Callable[Concatenate[AsyncClient, P], Awaitable[T]]) -> Callable[Concatenate[Client, P], T]:
    @functools.wraps(method)
    def call(self: Client, /, *args: P.args, **kwargs: P.kwargs) -> T:
        return self._thread.run(lambda: method(self._client, *args, **kwargs))
    return call


def _iterating(method: Callable[Concatenate[AsyncClient, P], AsyncGenerator[T, None]],
               ) -> Callable[Concatenate[Client, P], Generator[T, None, None]]:
    @functools.wraps(method)
    def call(self: Client, /, *args: P.args, **kwargs: P.kwargs) -> Generator[T, None, None]:
        items = method(self._client, *args, **kwargs)  # the loop closes it if the caller abandons it
        try:
            while True:
                yield self._thread.run(items.__anext__)
        except StopAsyncIteration:
            return
    return call


class Client:
    """Reads and writes a ledger as one organisation, or reads it anonymously. Threads may share it.

        with Client("net", "data-exchange") as exchange:
            print(exchange.journal(kind="trade").to_pandas())

    `profile` defaults to $SANQUAN_PROFILE. Keys come from the profile, unless `signers` has some for that organisation.
    Each request tries the profile's validators for up to `timeout` seconds.
    """

    def __init__(self, profile: Profile | str | Path | None = None, organisation: str = "", *,
                 signers: Mapping[str, Sequence[Signer]] | None = None, timeout: float = 30) -> None:
        self._client = AsyncClient(profile, organisation, signers=signers, timeout=timeout)
        self._thread = _LoopThread(self._client)
        self.profile, self.chain = self._client.profile, self._client.chain

    @property
    def organisation(self) -> str:
        """The id of the organisation that this client acts as."""
        return self._client.organisation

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
    send = _blocking(AsyncClient.send)
    build = _blocking(AsyncClient.build)
    prepare = _blocking(AsyncClient.prepare)
    sign = _blocking(AsyncClient.sign)
    dry_run = _blocking(AsyncClient.dry_run)
    submit = _blocking(AsyncClient.submit)
    outcome = _blocking(AsyncClient.outcome)
    get = _blocking(AsyncClient.get)
    download = _blocking(AsyncClient.download)
    pages = _iterating(AsyncClient.pages)
    items = _iterating(AsyncClient.items)
    journal = _blocking(AsyncClient.journal)
    report = _blocking(AsyncClient.report)
    events = _iterating(AsyncClient.events)
    receipt_voucher = _blocking(AsyncClient.receipt_voucher)
    state_voucher = _blocking(AsyncClient.state_voucher)

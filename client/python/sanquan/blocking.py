"""Runs coroutines for synchronous code, so that every call is written only once."""

import asyncio
import functools
import os
import threading
import weakref
from collections.abc import AsyncGenerator, Awaitable, Callable, Generator
from typing import Concatenate, Generic, ParamSpec, TypeVar

from .ledger_client import LedgerClient

A = TypeVar("A")
A_co = TypeVar("A_co", covariant=True)
P = ParamSpec("P")
T = TypeVar("T")
W = TypeVar("W")


class LoopThread:
    """An event loop that closes `client` when it is stopped or collected, or when the program exits."""

    def __init__(self, client: LedgerClient) -> None:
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


class Blocking(Generic[A_co]):
    """Holds an asynchronous object, and the loop that its methods run on."""

    def __init__(self, client: A_co, thread: LoopThread) -> None:
        self._client, self._thread = client, thread


def blocking(method: Callable[Concatenate[A, P], Awaitable[T]]) -> Callable[Concatenate[Blocking[A], P], T]:
    @functools.wraps(method)
    def call(self: Blocking[A], /, *args: P.args, **kwargs: P.kwargs) -> T:
        return self._thread.run(lambda: method(self._client, *args, **kwargs))
    return call


def opening(method: Callable[Concatenate[A, P], Awaitable[T]], wrap: Callable[[T, LoopThread], W],
            ) -> Callable[Concatenate[Blocking[A], P], W]:
    """For a method whose answer is another asynchronous object."""
    @functools.wraps(method)
    def call(self: Blocking[A], /, *args: P.args, **kwargs: P.kwargs) -> W:
        return wrap(self._thread.run(lambda: method(self._client, *args, **kwargs)), self._thread)
    return call


def iterating(method: Callable[Concatenate[A, P], AsyncGenerator[T, None]],
              ) -> Callable[Concatenate[Blocking[A], P], Generator[T, None, None]]:
    @functools.wraps(method)
    def call(self: Blocking[A], /, *args: P.args, **kwargs: P.kwargs) -> Generator[T, None, None]:
        items = method(self._client, *args, **kwargs)  # the loop closes it if the caller abandons it
        try:
            while True:
                yield self._thread.run(items.__anext__)
        except StopAsyncIteration:
            return
    return call

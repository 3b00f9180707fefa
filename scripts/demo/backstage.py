"""A second thread that plays some chapters before their turn, because much of the story is waiting for notice periods to end."""

import threading
from collections.abc import Callable
from concurrent.futures import CancelledError, Future, ThreadPoolExecutor
from typing import Any

THIS_THREAD = threading.local()


def is_here() -> bool:
    return hasattr(THIS_THREAD, "called_off")


def check() -> None:
    """Ends a chapter that has been called off, before it starts another program or waits any longer."""
    if is_here() and THIS_THREAD.called_off.is_set():
        raise CancelledError


class Backstage:
    """Plays its chapters one after the other, and none after one has failed."""

    def __init__(self) -> None:
        self.called_off = threading.Event()
        self.pool = ThreadPoolExecutor(1)

    def begin(self, chapter: Callable[..., Any], *arguments: Any) -> Future[Any]:
        def play() -> Any:
            THIS_THREAD.called_off = self.called_off
            check()
            try:
                return chapter(*arguments)
            except Exception:
                self.called_off.set()
                raise

        return self.pool.submit(play)

    def end(self, networks: list[Any]) -> None:
        """Returns once the thread has ended. Otherwise it could start a node after the networks have been stopped."""
        self.called_off.set()
        for network in networks:
            network.end_children()
        self.pool.shutdown(cancel_futures=True)

"""Kills a command in the middle of its work. On a busy machine it may finish first; the round is then played again."""

import signal
import subprocess
from collections.abc import Callable, Iterable, Iterator
from typing import Any

from network import Failure, expect, wait_for

ATTEMPTS = 20
Moment = tuple[str, str, float]  # the victim, the step, and the seconds into that step


def reach(has_begun: Callable[[], bool], command: subprocess.Popen[Any]) -> None:
    """Returns when the step has begun or the command has ended. A step may last only milliseconds."""
    wait_for("the step begins", lambda: has_begun() or command.poll() is not None, 120, poll_seconds=0.001)


def try_kill(command: subprocess.Popen[Any]) -> bool:
    command.kill()
    return command.wait() == -signal.SIGKILL


def kill_when(prepare: Callable[[], Callable[[], bool]], start: Callable[[], subprocess.Popen[Any]]) -> None:
    """`prepare` gives the command fresh work, and returns the sign that it is time to kill."""
    for _ in range(ATTEMPTS):
        is_time = prepare()
        command = start()
        try:
            reach(is_time, command)
        finally:
            was_killed = try_kill(command)
        if was_killed:
            return
        expect(f"{command.args} does not fail by itself: exit {command.returncode}", command.returncode == 0)
    raise Failure(f"{command.args} finished {ATTEMPTS} times before it could be killed")


class Rounds:
    """Yields each moment with the number of its round. If `kill` comes too late, the moment returns without its delay."""

    def __init__(self, moments: Iterable[Moment]) -> None:
        self.played = 0
        self._moments = moments
        self._has_missed = False

    def __iter__(self) -> Iterator[tuple[int, Moment]]:
        for victim, step, delay in self._moments:
            for attempt in range(ATTEMPTS):
                self.played += 1
                self._has_missed = False
                yield self.played, (victim, step, 0 if attempt else delay)
                if not self._has_missed:
                    break
                print(f"  {victim}, {step}: the kill came too late")
            else:
                raise Failure(f"{victim}, {step}: the command finished {ATTEMPTS} times before it could be killed")

    def kill(self, command: subprocess.Popen[Any]) -> None:
        self._has_missed = not try_kill(command)

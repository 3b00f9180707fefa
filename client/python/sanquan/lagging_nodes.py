"""Keeps out the answers of nodes that lack blocks. Such a node would give a short statement, or deny a payment.

Refusals carry no height, and a table's stamp is the end of its period. So we read a node's height from /v1/status.
"""

import asyncio
import re
import time
from collections.abc import Awaitable, Callable, Iterable
from contextlib import suppress

from . import answers
from .base_error import SanquanError
from .profile import Node

CATCH_UP_SECONDS = 3
_POLL_SECONDS = 0.05
_BLOCKS_BEHIND_MAX = 64


def is_open_table(target: str) -> bool:
    """Whether the answer may be a table that simply ends at the node's last block."""
    return bool(re.match(r"/v1/(journal|deals|statement|books|reports|alerts|waiting)\b(?!.*[?&](to|at)=[0-9]+(&|$))", target))


def name_loss(final: SanquanError, heard: Iterable[SanquanError]) -> SanquanError:
    """Turns HISTORY_PRUNED into HISTORY_LOST if a node has said so. Nodes keep the older code for released clients."""
    problem = next((error.problem for error in heard if "history_lost" in error.problem), None)
    if final.code != "HISTORY_PRUNED" or problem is None:
        return final
    lost = SanquanError("HISTORY_LOST", str(problem["detail"]).removeprefix("HISTORY_LOST: "), 410)
    lost.problem = problem
    return lost


class LagGuard:
    """Belongs to one question. Once a node has pruned the answer, another one counts only if it has reached that node's height."""

    def __init__(self, load_status: Callable[[Node], Awaitable[answers.NodeStatus]]) -> None:
        self._load_status = load_status
        self._pruned: list[Node] = []
        self._floor: int | None = None
        self._deadline = 0.0

    @property
    def is_armed(self) -> bool:
        return bool(self._pruned)

    def disarm(self) -> None:
        self._pruned, self._floor = [], None

    async def note_pruned(self, node: Node) -> None:
        self._pruned.append(node)
        with suppress(SanquanError):
            self._floor = max(self._floor or 0, await self._load_height(node))
        self._deadline = time.monotonic() + CATCH_UP_SECONDS

    async def admit(self, node: Node) -> None:
        """Raises unless the node may be asked. A healthy node is often a block behind, so it gets a moment."""
        if not self._pruned:
            return
        if self._floor is None:
            raise SanquanError("HISTORY_PRUNED", f"{self._pruned[0].address} has pruned this and states no height; repeat the call", 503)
        while (height := await self._load_height(node)) < self._floor:
            if time.monotonic() >= self._deadline:
                raise SanquanError("HISTORY_PRUNED", f"{node.name or node.address} has only reached block {height} of {self._floor}, "
                                                     "and other nodes have pruned the answer; run `sanquan doctor`", 503)
            await asyncio.sleep(_POLL_SECONDS)

    async def check_current(self, node: Node) -> None:
        """Raises NODE_BEHIND if the node knows that it is far behind. Released nodes answer without saying so."""
        behind = 0
        with suppress(SanquanError, KeyError, TypeError, ValueError):
            behind = int((await self._load_status(node))["health"]["blocks_behind"])
        if behind > _BLOCKS_BEHIND_MAX:
            raise SanquanError("NODE_BEHIND", f"{node.name or node.address} is {behind} blocks behind; run `sanquan doctor`", 503)

    async def _load_height(self, node: Node) -> int:
        height = ""
        with suppress(KeyError):
            height = str((await self._load_status(node))["height"])
        if not re.fullmatch("[0-9]{1,20}", height):
            raise SanquanError("BAD_ANSWER", f"{node.address} states no height")
        return int(height)

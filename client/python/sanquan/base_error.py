"""The error that every module raises. Those that carry a transaction or money are built on such modules, in `errors`."""

from collections.abc import Mapping
from typing import Any


class SanquanError(Exception):
    """A request, file or value was refused. `status` is the HTTP status if a server answered, and `problem` its answer."""

    problem: Mapping[str, Any] = {}
    retry_after: float | None = None  # the seconds that the server asks us to wait

    def __init__(self, code: str, detail: str, status: int | None = None) -> None:
        super().__init__(code, detail, status)
        self.code, self.detail, self.status = code, detail, status

    def __str__(self) -> str:
        return f"{self.code}: {self.detail}"


def require(holds: object, code: str, detail: str) -> None:
    if not holds:
        raise SanquanError(code, detail)

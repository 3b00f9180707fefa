"""What the package raises. Programs branch on `code`, which is stable; docs/CODES.md lists the codes."""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from .transaction import Outcome, Transaction


class SanquanError(Exception):
    """A request, file or value was refused. `status` is the HTTP status if a node answered."""

    def __init__(self, code: str, detail: str, status: int | None = None) -> None:
        super().__init__(code, detail, status)
        self.code, self.detail, self.status = code, detail, status

    def __str__(self) -> str:
        return f"{self.code}: {self.detail}"


class Refused(SanquanError):
    """A rule refused an operation. `facts` is what the rule read, and `would_pass` what it would have accepted."""

    def __init__(self, outcome: Outcome, language: str = "en") -> None:
        result = next((one for one in outcome.results if one["code"] != "OK"), outcome.receipt)
        self.outcome = outcome
        self.facts: dict[str, str] = {fact["name"]: fact["value"] for fact in result.get("facts") or []}
        self.would_pass: dict[str, str] = {fact["name"]: fact["value"] for fact in result.get("would_pass") or []}
        parts = [result.get(language), self.facts and f"facts: {self.facts}", self.would_pass and f"would pass: {self.would_pass}"]
        super().__init__(result["code"], "\n  ".join([*map(str, filter(None, parts)), f"transaction {outcome.id}"]))
        self.args = (outcome, language)  # task queues pickle exceptions by their arguments


class OutcomeUnknown(SanquanError):
    """The transaction may or may not take effect. Submit `error.transaction` again: a new one could pay twice."""

    def __init__(self, transaction: Transaction, cause: SanquanError) -> None:
        super().__init__(cause.code, f"{cause.detail}; transaction {transaction.id} may have taken effect, so submit this "
                                     "error's `transaction` again or ask for its outcome before you build another", cause.status)
        self.transaction = transaction
        self.args = (transaction, cause)


def require(holds: object, code: str, detail: str) -> None:
    if not holds:
        raise SanquanError(code, detail)

"""What the package raises. Programs branch on `code`, which is stable; docs/reference/codes.md lists the codes."""

from collections.abc import Mapping
from pathlib import Path
from typing import cast

from . import answers
from .amounts import Money, money_in
from .base_error import SanquanError, require
from .transaction import Outcome, Transaction

__all__ = ["CallUnanswered", "OutcomeUnknown", "Refused", "SanquanError", "WrongContent", "require"]


class Refused(SanquanError):
    """A rule refused an operation. `facts` is what the rule read, and `would_pass` what it would have accepted.

    Both hold the receipt's text, in which amounts are minor units. `money` and `would_pass_money` have those amounts as `Money`.
    """

    def __init__(self, outcome: Outcome, language: str = "en", places: Mapping[str, int] | None = None) -> None:
        result = next((one for one in outcome.results if one["code"] != "OK"), cast(answers.OperationResult, outcome.receipt))
        self.outcome = outcome
        self.facts: dict[str, str] = {fact["name"]: fact["value"] for fact in result.get("facts") or []}
        self.would_pass: dict[str, str] = {fact["name"]: fact["value"] for fact in result.get("would_pass") or []}
        self.money: dict[str, Money] = money_in(result.get("facts") or [], places or {})
        self.would_pass_money: dict[str, Money] = money_in(result.get("would_pass") or [], places or {})
        facts = self.facts | {name: str(amount) for name, amount in self.money.items()}
        would_pass = self.would_pass | {name: str(amount) for name, amount in self.would_pass_money.items()}
        sentence = result.get("zh" if language == "zh" else "en")
        parts = [sentence, facts and f"facts: {facts}", would_pass and f"would pass: {would_pass}",
                 outcome.id and f"transaction {outcome.id}"]
        super().__init__(result["code"], "\n  ".join(map(str, filter(None, parts))))
        self.args = (outcome, language, places)  # task queues pickle exceptions by their arguments


class OutcomeUnknown(SanquanError):
    """The transaction may or may not take effect. Submit `error.transaction` again: a new one could pay twice."""

    def __init__(self, transaction: Transaction, cause: SanquanError) -> None:
        super().__init__(cause.code, f"{cause.detail}; transaction {transaction.id} may have taken effect, so submit this "
                                     "error's `transaction` again or ask for its outcome before you build another", cause.status)
        self.transaction = transaction
        self.args = (transaction, cause)


class CallUnanswered(SanquanError):
    """A paid call may or may not have been charged. Repeat it with `id=error.id`: a new one could pay twice."""

    def __init__(self, call: str, cause: SanquanError) -> None:
        super().__init__(cause.code, f"{cause.detail}; the call may have been charged, so repeat it with id={call!r}", cause.status)
        self.id = call
        self.args = (call, cause)


class WrongContent(SanquanError):
    """The seller's bytes have the fingerprint `received` instead of `expected`. They were not accepted, and are kept in `file`."""

    def __init__(self, expected: str, received: str, file: Path, order: str | None = None) -> None:
        advice = f"; unless you call orders.complain({order!r}, reason=…) before the deadline, the seller is paid" if order else ""
        super().__init__("WRONG_CONTENT", f"the delivery in {file} should have the fingerprint {expected}, not {received}{advice}")
        self.expected, self.received, self.file, self.order = expected, received, file, order
        self.args = (expected, received, file, order)

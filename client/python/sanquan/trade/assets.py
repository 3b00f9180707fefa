"""`client.assets`: what stands between an asset and its first sale, and what its file holds."""

from dataclasses import dataclass, field
from datetime import datetime
from typing import Literal, Self

from .. import answers
from .inspections import Inspections
from .session import Session, segment
from .values import optional_time_of, text_of

StepState = Literal["done", "ready", "waiting", "later", "blocked"]


@dataclass(frozen=True)
class Step:
    """A step that `role` signs; `by` names organisations that can. A "waiting" step is ready at `not_before`."""

    name: str
    state: StepState
    role: str
    by: tuple[str, ...] = field(repr=False)
    sentence: str = field(repr=False)
    command: str = field(repr=False)
    not_before: datetime | None = field(repr=False)
    refusal: str | None = field(repr=False)  # the code that blocks it
    raw: answers.SaleStep = field(repr=False, compare=False)

    @classmethod
    def from_json(cls, raw: answers.SaleStep, language: str) -> Self:
        return cls(name=raw["step"], state=raw["state"], role=raw["role"], by=tuple(raw["by"]), sentence=text_of(raw["sentence"], language),
                   command=raw.get("command", ""), not_before=optional_time_of(raw.get("not_before_ms")),
                   refusal=raw["refusal"]["code"] if "refusal" in raw else None, raw=raw)


@dataclass(frozen=True)
class Sale:
    """An asset's way to the market. `on_sale` means that `listing` can be ordered now."""

    asset: str
    title: str
    on_sale: bool
    listing: str | None
    steps: tuple[Step, ...] = field(repr=False)
    raw: answers.AssetSteps = field(repr=False, compare=False)

    @classmethod
    def from_json(cls, raw: answers.AssetSteps, language: str) -> Self:
        return cls(asset=raw["code"], title=text_of(raw["title"], language), on_sale=raw["on_sale"], listing=raw.get("listing"),
                   steps=tuple(Step.from_json(step, language) for step in raw["steps"]), raw=raw)

    @property
    def next(self) -> list[Step]:
        """The steps that are not done, and that wait for no other step."""
        return [step for step in self.steps if step.state not in ("done", "later")]


class AsyncAssets:
    def __init__(self, session: Session) -> None:
        self._session = session

    async def steps(self, asset: str) -> Sale:
        """Every step to the asset's first sale, with who must act."""
        return Sale.from_json(await self._session.get(answers.AssetSteps, f"/v1/assets/{segment(asset)}/steps"), self._session.language)

    async def inspections(self, asset: str, *, content: str | None = None) -> Inspections:
        """The signed results for the file that a buyer would get now, or for the edition with the fingerprint `content`."""
        answer = await self._session.get(answers.InspectionsAnswer, f"/v1/assets/{segment(asset)}/inspections", file=content)
        return Inspections.from_json(answer.get("inspections") or answer.get("inspections_v2"))

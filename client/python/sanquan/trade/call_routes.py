"""The parameters of a listing's routes, which the seller's service publishes free of charge."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import TypeVar

from ..codec import Json
from ..errors import SanquanError, require
from .call_offer import Route
from .listings import Listing
from .service import SellerRequests, Source
from .session import Session

T = TypeVar("T")


@dataclass(frozen=True)
class Parameter:
    """`place` is "path", "query", "header" or "body". `values` lists the allowed ones, if they are few."""

    name: str
    place: str
    required: bool
    type: str
    description: str
    example: str
    default: str
    values: tuple[str, ...]


@dataclass(frozen=True)
class DescribedRoute(Route):
    """A route with what its seller says of it. Path parameters come first, in their order. `call` takes the `example`."""

    description: str
    example: str
    body_type: str
    body_example: str
    parameters: tuple[Parameter, ...]


def _listed(raw: Json, name: str, kind: type[T]) -> list[T]:
    return [one for one in raw[name] if isinstance(one, kind)] if isinstance(raw.get(name), list) else []


def _text(raw: Json, name: str) -> str:
    return value if isinstance(value := raw.get(name), str) else ""


def _describe(route: Route, raw: Json) -> DescribedRoute:
    parameters = tuple(Parameter(_text(one, "name"), _text(one, "in"), one.get("required") is True, _text(one, "type"),
                                 _text(one, "description"), _text(one, "example"), _text(one, "default"),
                                 tuple(_listed(one, "values", str))) for one in _listed(raw, "parameters", dict))
    return DescribedRoute(route.name, route.method, route.about, _text(raw, "description"), _text(raw, "example"),
                          _text(raw, "body_type"), _text(raw, "body_example"), parameters)


async def load_routes(session: Session, listing: Listing) -> list[DescribedRoute]:
    """Only the ledger says which routes are sold."""
    if not listing.calls:
        raise SanquanError("CALLS_NOT_OFFERED", f"{listing.id} sells no calls; `buy` downloads its file")
    published = await SellerRequests(session, Source(listing.seller, listing.asset, "")).load_routes(listing.id)
    by_name = {_text(one, "name"): one for one in _listed(published, "routes", dict)}
    return [_describe(route, by_name.get(route.name, {})) for route in listing.calls.routes]


def in_path_order(routes: Sequence[DescribedRoute], route: str, values: Mapping[str, object]) -> list[object]:
    names = [parameter.name for one in routes if one.name == route for parameter in one.parameters if parameter.place == "path"]
    require(set(names) == set(values), "BAD_REQUEST", f"the path of {route} takes {', '.join(names) or 'no named value'}")
    return [values[name] for name in names]

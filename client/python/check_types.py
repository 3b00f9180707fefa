"""Mistakes that mypy must find in a caller's program. It refuses an `ignore` that is not needed, so the lint check tests each line."""

from typing import assert_type

import sanquan


async def mistakes(client: sanquan.Client, other: sanquan.AsyncClient) -> None:
    assert_type(client.buy(client.listings.search("rain")[0], to="rain.csv").order.price, sanquan.Money | None)
    assert_type(await other.orders.list(), list[sanquan.Order])
    assert_type(client.api("L-1", limit="10.00:CNY").call("rain").charged, bool)
    client.api("L-1", limit=10.0)  # type: ignore[arg-type]
    client.buy("L-1")  # type: ignore[call-arg]
    await other.buy("L-1")  # type: ignore[call-arg]
    client.sell("rain.csv", title="Rain", sector="Tourism", price="5.00:CNY")  # type: ignore[call-arg]
    client.orders.complain("O-1")  # type: ignore[call-arg]
    client.orders.create("L-1", max_price=5.0)  # type: ignore[arg-type]
    client.orders.list(status="PAID")  # type: ignore[arg-type]
    client.cases.approve("A-1")  # type: ignore[call-arg]


def mistakes_with_answers(order: sanquan.Order) -> None:
    assert_type(order.raw["order"]["buyer"], str)
    assert_type(order.raw.get("host"), str | None)
    print(order.raw["order"]["byer"])  # type: ignore[typeddict-item]
    print(order.raw.get("hots"))  # type: ignore[typeddict-item]
    print(order.raw["order"].get("buyer", ""))  # type: ignore[typeddict-item]

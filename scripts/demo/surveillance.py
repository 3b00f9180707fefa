"""Reads the regulator's alerts after the sales of ownership, and checks them against a count of its own."""

import time
from collections import Counter
from typing import Any

from . import cast
from .market import Asset, Sale
from .network import CommandFailed, Network

Alert = dict[str, Any]
Case = tuple[str, ...]

DORMANT_MS = 2_000
USUAL_DORMANT_MS = 180 * cast.DAY_MS
JUMP_FACTOR = 100
VOTING_BLOCKS = 16
DEADLINE_SECONDS = 120


def height_of(network: Network) -> int:
    return int(network.get("/v1/status")["height"])


def set_dormancy(network: Network, milliseconds: int) -> None:
    """The leading group changes how long a company must be idle, since the demo cannot wait for months."""
    activation = height_of(network) + VOTING_BLOCKS
    change = {"name": "alert.dormant_ms", "value": str(milliseconds), "activation_height": str(activation)}
    proposal = {
        "reference": f"dormancy-{milliseconds}",
        "reason": "the demo's market runs for seconds",
        "voting_ends_ms": str(network.now_ms() + 600_000),
        "set_rule_parameter": change,
    }
    [proposed] = network.accept(cast.LEADING_GROUP[0], [{"submit_proposal": proposal}])
    for member in cast.LEADING_GROUP[:2]:
        network.accept(member, [{"cast_vote": {"proposal": proposed, "approve": True}}])


def read_alerts(network: Network, height: int) -> list[Alert]:
    alerts: list[Alert] = []
    cursor = ""
    deadline = time.monotonic() + DEADLINE_SECONDS
    while True:
        try:
            page = network.get(f"/v1/reports/alerts?at={height}{cursor}", cast.REGULATOR)
        except CommandFailed as failure:
            if "TIMEOUT" in str(failure) and time.monotonic() < deadline:
                continue
            raise
        alerts += page["tables"][0]["rows"]
        if "next_cursor" not in page:
            return alerts
        cursor = f"&cursor={page['next_cursor']}"


def counted_cases(sales: list[Sale], codes: dict[Asset, str]) -> set[Case]:
    """The returns, mutual sales and price jumps among settled sales."""
    directions = {(sale.seller, sale.buyer) for sale in sales}
    cases: set[Case] = {("mutual", *sorted(pair)) for pair in directions if pair[::-1] in directions}
    histories: dict[Asset, list[Sale]] = {}
    for sale in sales:
        earlier = histories.setdefault(sale.asset, [])
        if any(one.seller == sale.buyer for one in earlier):
            cases.add(("return", codes[sale.asset], sale.buyer))
        last = earlier[-1].price if earlier else sale.price
        if max(last, sale.price) > JUMP_FACTOR * min(last, sale.price):
            cases.add(("price-jump", codes[sale.asset], str(last), str(sale.price)))
        earlier.append(sale)
    return cases


def reported_cases(alerts: list[Alert]) -> set[Case]:
    cases: set[Case] = set()
    for alert in alerts:
        if alert["rule"] == "mutual":
            cases.add(("mutual", *sorted(alert["parties"])))
        elif alert["rule"] == "return":
            cases.add(("return", alert["asset"], alert["party"]))
        elif alert["rule"] == "price-jump":
            cases.add(("price-jump", alert["asset"], alert["compared"], alert["amount"]))
    return cases


def check(network: Network, height: int, sales: list[Sale], codes: dict[Asset, str]) -> dict[str, Any]:
    """Fails if the report misses a case or invents one. Returns figures for the summary."""
    network.report("reading the regulator's alerts")
    alerts = read_alerts(network, height)
    counted, reported = counted_cases(sales, codes), reported_cases(alerts)
    if counted != reported:
        raise AssertionError(f"the alerts miss {sorted(counted - reported)} and invent {sorted(reported - counted)}")
    named = {(alert["rule"], alert.get(field)) for alert in alerts for field in ("asset", "party")}
    for sale in sales:
        if sale.pattern and not named & {(sale.pattern, codes[sale.asset]), (sale.pattern, sale.buyer)}:
            raise AssertionError(f"no {sale.pattern} alert names {codes[sale.asset]} or {sale.buyer}")
    rules = Counter(alert["rule"] for alert in alerts)
    return {
        "alerts": dict(sorted(rules.items())),
        "alerts_height": height,
        "alerts_return": rules["return"],
        "alerts_mutual": rules["mutual"],
        "alerts_price_jump": rules["price-jump"],
    }

"""What to ask a large market: requests for every GET route of docs/openapi.yaml, and the members who ask them."""

import http.client

from api_cases import ROOT, Answer, Keys
from guarantees.play import AUDITOR, EX
from large_market import RARE_WORD, SMALL, LargeMarket
from network import Network, expect, wait_for
from openapi import Document

READERS = {"member": SMALL, "exchange": EX, "regulator": AUDITOR}
PATIENCE_SECONDS = 3600  # Indexing a million deals takes most of it on a slow machine.
PAGE = "limit=20"

# Routes that are asked as they stand, and those that are asked for one page. {code} is an asset of the small member.
PLAIN = """
    assets/{code} assets/{code}/inspections assets/{code}/provision assets/{code}/provenance assets/{code}/trace
    assets/{code}/steps assets/{code}/sale catalogue/datasets/{code} open/{code} contents/{digest} keys/{key_id} time/{when}
    services/{organisation} balances/{organisation} blocks/{height} headers/{height} proofs/checkpoint proofs/trust
    reports/market-trend reports/market-day reports/catalogue reports/platforms reports/targets reports/plan reports/requests
    reports/complaints reports/year
    reports/disclosure reports/scorecard reports/due reports/money reports/custody reports/reconciliation reports/pairs
    supply rules status checkpoints genesis evidence events"""
PAGED = """
    assets assets/{code}/history assets/{code}/revisions assets/{code}/editions assets/{code}/holders assets/{code}/customers
    catalogue catalogue/entries provisions applications steps deals journal reports/alerts alerts alert-cases statement
    books/statement books/invoices books/month waiting shop market/listings market/orders market/complaints holdings deposits
    meters services/{organisation}/assets hosts hosts/{organisation}/assets organisations nodes epochs drafts statements tenders
    changes"""
# The name in LargeMarket.names that stands for {id}.
BY_ID = {
    "transactions/{id}": "transaction", "proofs/receipt/{id}": "transaction", "alert-cases/{id}": "case",
    "market/listings/{id}": "listing", "market/listings/{id}/purchase": "listing", "market/orders/{id}": "order",
    "meters/{id}": "meter", "drafts/{id}": "draft", "statements/{id}": "statement", "organisations/{id}": "organisation",
    "organisations/{id}/team": "organisation",
}
# Further requests. One that begins with a question mark is added to its route.
OTHERS = {
    "assets": ["?q={word}", "?owner={organisation}", "?content={content}", "?for_sale=true&{page}",
               "?for_sale=true&sector=S01&{page}", "?for_sale=true&facets=true&{page}", "?facets=true&{page}"],
    "assets/{code}/customers": ["assets/{bestseller}/customers?{page}"],
    "assets/{code}/history": ["assets/{bestseller}/history?{page}"],
    "assets/{code}/editions/{number}": ["assets/{series}/editions/2"],
    "access": ["?order={order}&asset={code}"],
    "alert-cases": ["?counts=false&{page}"],
    "changes": ["?own=true&{page}"],
    "deals": ["?asset={code}"],
    "hosts/{organisation}/uploader": ["?key={key}"],
    "journal": ["?order=desc&{page}", "?asset={code}"],
    "market/listings": ["?open=true&q={word}", "?asset={code}"],
    "market/orders": ["?asset={code}", "?delivered={content}", "?status=FUNDED&{page}"],
    "organisations/{id}/commitments": ["organisations/{organisation}/commitments?key={key}"],
    "products/preview": ["?from={code}"],
    "proofs/consistency": ["?from=1&to={height}"],
    "proofs/state": ["?key=order/{order}"],
    "proofs/trade": ["?id={order}"],
    "records": ["?key=order/{order}", "?key=asset/&{page}", "?key=order/&{page}", "?key=grant/&{page}"],
    "reports/descendants": ["?asset={code}"],
    "rights": ["?asset={code}", "?asset={bestseller}"],
    "rules/{table}": ["rules/form"],
    "shop": ["?q={word}&way=all", "?order=cheapest&{page}", "?min_price=10000&max_price=30000&{page}",
             "?order=dearest&max_price=30000&{page}"],
    "steps": ["?part=seller&{page}"],
    "stops": ["?subject=asset/{code}"],
}


class Reader:
    """One organisation's connection to the first node."""

    def __init__(self, network: Network, who: str) -> None:
        host, port = network.nodes[0].address("client")
        self._connection = http.client.HTTPSConnection(host, port, timeout=PATIENCE_SECONDS, context=Keys(network).context(who))

    def ask(self, target: str) -> Answer:
        """The first answer, even if it is a refusal. Of a stream of events, it reads only the headers."""
        try:
            return self._exchange(target)
        except OSError:  # The node closes idle connections.
            self.close()
            return self._exchange(target)

    def get(self, target: str) -> Answer:
        """Asks again while the reader's budget is spent, or an index is being built."""
        def answered() -> Answer | None:
            answer = self.ask(target)
            return None if says_later(answer) else answer
        found: Answer = wait_for(f"{target} is answered", answered, PATIENCE_SECONDS, poll_seconds=0.5)
        return found

    def close(self) -> None:
        self._connection.close()

    def _exchange(self, target: str) -> Answer:
        self._connection.request("GET", target)
        response = self._connection.getresponse()
        if response.getheader("Content-Type", "").startswith("text/event-stream"):
            response.close()
            self.close()
        return Answer(response)


def says_later(answer: Answer) -> bool:
    return answer.status in (429, 503, 504)


def questions(market: LargeMarket) -> dict[str, list[str]]:
    """The requests for each route. Fails if the document has a route that this file lacks."""
    patterns = {route: [route] for route in PLAIN.split()} | {route: [route + "?{page}"] for route in PAGED.split()}
    patterns |= {route: [route.replace("{id}", f"{{{name}}}")] for route, name in BY_ID.items()}
    for route, others in OTHERS.items():
        patterns.setdefault(route, []).extend(route + one if one.startswith("?") else one for one in others)
    names = market.names
    cases = Reader(market.network, AUDITOR).get("/v1/alert-cases?deals=true&limit=1").json()["tables"][0]["rows"]
    values = {**names, "code": names["asset"], "digest": names["content"], "key_id": names["key"], "when": names["day"],
              "organisation": SMALL, "word": RARE_WORD, "page": PAGE, "case": cases[0]["id"] if cases else "1.0.0.0-10"}
    asked = {f"/v1/{route}": ["/v1/" + one.format(**values) for one in own] for route, own in patterns.items()}
    asked |= {route: [route] for route in ("/readyz", "/healthz", "/metrics")}
    document = Document((ROOT / "docs/openapi.yaml").read_text(encoding="utf-8"))
    differing = set(asked) ^ {path for method, path in document.operations() if method == "GET"}
    expect(f"tests/e2e/market_questions.py and docs/openapi.yaml have the same GET routes; they differ in {sorted(differing)}",
           not differing)
    return dict(sorted(asked.items()))

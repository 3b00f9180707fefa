"""Goal: `trace` tells an owner whose file it is, who holds it and what it earned, and tells a stranger what is hidden.

Method: the market of query_cases.py, whose product pays 50% of each price for two sources of one owner.
"""

from guarantees.play import AUDITOR, DAY, digest, later
from guarantees.shares import product_of
from network import expect


def totals(market, asset, reader):
    [total] = market.get(f"/v1/assets/{asset}/trace", reader)["totals"]
    return {name: int(money["amount"]) for name, money in total.items()}


def notices(market, reader, kind):
    return [row["subject"] for row in market.get(f"/v1/waiting?kind={kind}&limit=9", reader)["tables"][0]["rows"]]


def income(market):
    sources = market.answer("trace", market.product, "--as", market.owner)["sources"]
    each = [totals(market, source, market.owner) for source in sources]
    whole = {name: sum(one[name] for one in each) for name in each[0]}
    expect(f"the sources add up to the balance: {each}", whole["received"] == market.balance(market.owner) > 0)
    expect(f"the open order is held: {whole}", whole["promised"] - whole["received"] == whole["held"] > 0)
    expect("the product's trace has both sources", totals(market, market.product, market.owner) == whole)
    expect("an auditor sees the owner's sums", totals(market, sources[0], AUDITOR) == each[0])
    market.shows(["trace", market.source, "--as", market.owner], market.buyer, "operator, owes 30.00%", "Add --all")
    market.shows(["trace", market.source, "--as", market.owner, "--lang", "zh"], "当前持有方", "实得")


def copies(market, stranger):
    file = market.network.directory / "rain.csv"
    file.write_text("rain")
    copy = market.do(stranger, "register_asset", **market.registration(stranger, content=digest("rain")))
    market.shows(["trace", str(file), "--as", market.owner], "These bytes are edition 1 of Rain", f"({copy}), and has no title")
    text = market.shows(["trace", copy, "--as", stranger], f"({copy}), and has no title")
    expect(f"a copy's code leads to the original first: {text}", text.startswith("These bytes are edition 1 of Rain"))
    expect("an original's code needs no matches", "content" not in market.answer("trace", market.source, "--as", market.owner))
    expect("only the owner is told", [notices(market, one, "copied") for one in (market.owner, market.buyer)] == [[copy], []])
    file.write_text("rain ")
    for subject, reason in ((str(file), "every byte"), ("missing.csv", "is not a file")):
        failed = market.cli("trace", subject, "--as", market.owner, check=False)
        expect(f"{subject} is refused: {failed.stderr}", failed.returncode != 0 and reason in failed.stderr)


def gifts(market, friend):
    sources = [market.asset(market.owner) for _ in range(2)]
    product, _ = product_of(market, market.operator, {one: market.operate(market.owner, one, market.operator) for one in sources})
    gift = market.do(market.operator, "grant_right", asset=product, holder=friend, right="USAGE", actions=["USE"],
                     valid_from_ms=later(-1_000), valid_until_ms=later(DAY))
    expect("only the source's owner is told",
           [notices(market, one, "given-away") for one in (market.owner, market.operator, market.buyer)] == [[friend], [], []])
    market.shows(["waiting", "--as", market.owner], f"sanquan trace {product}")
    market.shows(["right", "list", product, "--as", market.owner], "hidden")
    before = market.answer("trace", sources[0], "--as", market.owner)
    market.do(market.operator, "revoke_right", grant=gift, reason="noticed")
    after = market.answer("trace", sources[0], "--as", market.owner)
    for trace, held in ((before, ["free"]), (after, [])):
        expect(f"the friend holds {held}: {trace}",
               [one["basis"] for one in trace["products"][0]["holders"] if one["holder"] == friend] == held)
        expect(f"the gift stays a deal: {trace}", [(one["buyer"], one["kind"]) for one in trace["deals"]] == [(friend, "free")])


def check_trace(market):
    stranger = market.member("copier")
    income(market)
    market.shows(["trace", market.product, "--as", market.buyer], "(hidden)")
    market.shows(["trace", "--help"], "  sanquan trace rain.csv --holder")
    for reader in ([], ["--as", stranger]):
        text = market.shows(["trace", market.source, *reader], "Whether others hold it is hidden", "deals of others are hidden")
        expect(f"a stranger sees neither holders nor money: {text}", market.buyer not in text and "CNY" not in text)
    copies(market, stranger)
    gifts(market, stranger)

"""The sales of ownership: registers parties and assets, issues the money, and sends the sales in order."""

from . import amounts, cast, replay, surveillance
from .network import digest, facts_of, results_of
from .waiting import wait_for_block_time
from .yunnan_sales import BURST, PATTERNS

CHUNK = 200
NOTICE_MS = 2_000
MANDATE_DAYS = 30
NO_CONSENT = ("SIGNATURE_REQUIRED", "BROKER_NOT_EXCHANGE", "MANDATE_")  # answers to what a party did not sign


class Replayed:
    """What the replay left behind, for the figures and for later chapters."""

    def __init__(self):
        self.figures = {}
        self.mandates = {}   # party -> mandate id
        self.last_sale = {}  # the last ownership trade that settled


def chunks(items, size=CHUNK):
    for start in range(0, len(items), size):
        yield items[start:start + size]


def batches(sender, operations, size=CHUNK):
    return [{"as": sender, "mode": "INDEPENDENT", "operations": chunk} for chunk in chunks(operations, size)]


def register_parties(network, parties, companies):
    """The authority registers each party with its own key, and the exchange admits it as a member."""
    keys = network.key_registrations(parties)
    network.accept_all(batches(cast.INFORMATISATION, [
        cast.organisation(party, companies.get(party), "ENTERPRISE" if party in companies else "INDIVIDUAL", keys[party])
        for party in parties]), what="registering parties")
    network.accept_all(batches(cast.EXCHANGE, [
        {"grant_role": {"organisation": party, "role": "EXCHANGE_MEMBER"}} for party in parties]),
        what="admitting members")


def issue(network, sums, currency):
    network.accept_all(batches(cast.BANK, [
        {"issue_money": {"to": party, "money": cast.money(currency, amount), "reference": f"purchases-{party}"}}
        for party, amount in sorted(sums.items()) if amount > 0]), what="issuing money")


def asset_operation(asset, owner):
    return {"register_asset": {
        "dataset": {"identifier": asset.identifier, "catalogue": asset.catalogue, "title": cast.text(*asset.title),
                    "publisher": owner, "media_type": asset.media_type, "access": "PUBLIC"},
        "owners": [{"organisation": owner, "basis_points": 10000}],
        "sector": asset.sector, "region": "530000", "level": "GENERAL", "source_class": "ENTERPRISE_DATA",
        "content": digest(f"content of {asset.identifier}")}}


def register_assets(network, owners):
    """The authority registers each asset, and its first owner signs too. Returns {asset: code}."""
    assets = sorted(owners, key=owners.get)
    codes = network.accept_all([
        {"as": cast.INFORMATISATION, "also": sorted({owners[asset] for asset in chunk}), "mode": "INDEPENDENT",
         "operations": [asset_operation(asset, owners[asset]) for asset in chunk]}
        for chunk in chunks(assets, replay.SIGNERS_MAX)], what="registering assets")
    return dict(zip(assets, codes))


def certify_assets(network, codes):
    """Grading review and certificate by the sector's authority."""
    network.accept_all(batches(cast.SECTOR_AUTHORITY, [operation for code in codes for operation in (
        {"review_grading": {"asset": code, "level": "GENERAL", "evidence": digest(f"grading of {code}")}},
        {"certify_asset": {"asset": code}})]), what="certifying assets")


def grant_mandates(network, limits):
    """Each party lets the exchange buy and sell in its name; signed by the party itself."""
    until = str(network.now_ms() + MANDATE_DAYS * cast.DAY_MS)
    ids = network.accept_all([{"as": party, "mode": "INDEPENDENT", "operations": [{"grant_mandate": {
        "reference": "replay", "broker": cast.EXCHANGE, "may_buy": True, "may_sell": True,
        **limits[party], "valid_until_ms": until}}]}
        for party in limits], connections=64, what="granting mandates")
    return dict(zip(limits, ids))


def signed_by_both(transaction, outcome):
    """How many sales of the receipt carry both parties' own signatures.

    A transaction stands in a block only with a valid signature of everybody that it names as signer; no sale counts
    that the receipt refuses because a party did not consent.
    """
    signers = {transaction["as"], *transaction["also"]}
    sales = (operation["trade_ownership"] for operation in transaction["operations"])
    return sum(1 for sale, result in zip(sales, results_of(outcome))
               if {sale["seller"], sale["buyer"]} <= signers and not result["code"].startswith(NO_CONSENT))


def send_sales(network, sales, codes, currency, burst):
    """Sends the sales in order, the last `burst` after a pause. Returns (results, signed by both, last height)."""
    early = len(sales) - burst
    planned = list(replay.transactions(sales[:early], codes, currency, cast.EXCHANGE))
    outcomes = network.submit_many(planned, connections=1, what="sending sales")
    if burst:
        wait_for_block_time(network, network.now_ms() + surveillance.DORMANT_MS, "a company to become dormant")
        planned.append(replay.mandated([replay.trade_operation(at, sales[at], codes, currency)
                                        for at in range(early, len(sales))], cast.EXCHANGE))
        outcomes += network.submit_many(planned[-1:])
        surveillance.set_dormancy(network, surveillance.USUAL_DORMANT_MS)
    results = [result for outcome in outcomes for result in results_of(outcome)]
    if len(results) != len(sales):
        raise AssertionError(f"{len(results)} answers to {len(sales)} sales: {str(outcomes[0])[:500]}")
    signed = sum(signed_by_both(transaction, outcome) for transaction, outcome in zip(planned, outcomes))
    return results, signed, int(outcomes[-1]["height"])


def settlements(results):
    """(how many sales were settled, what they paid together), as the receipts say."""
    prices = [int(facts_of(result)["price"]) for result in results if result["code"] == "OK"]
    return len(prices), sum(prices)


def show_refused(step, results):
    reasons = {}
    for result in results:
        if result["code"] != "OK":
            reasons.setdefault(result["code"], [result, 0])[1] += 1
    for code, (result, count) in sorted(reasons.items()):
        step.note(f"{count:,} refused with {code}: {result['en']} {result['zh']}")


def show_planted(step, settled, codes, currency):
    """Shows the last sale of each planted pattern. Returns {pattern: the references of its sales}."""
    planted = {}
    for number, sale in settled.items():
        if sale.pattern:
            planted.setdefault(sale.pattern, []).append(number)
    if planted:
        step.note("These suspicious trades were planted for a regulator to find. 预设的可疑交易")
    for pattern, numbers in planted.items():
        last = settled[numbers[-1]]
        step.note(f"- {PATTERNS[pattern]} ({len(numbers)} sales)")
        step.note(f"    last sale: {last.seller} to {last.buyer} for {amounts.shown(currency, last.price)}")
        step.note(f"    {codes[last.asset]}  {' '.join(last.asset.title)}")
    return {pattern: [replay.reference(number) for number in numbers] for pattern, numbers in planted.items()}


def play(network, market, step):
    done = Replayed()
    sales, currency = market.sales, market.currency
    parties = replay.parties_of(sales)
    burst = BURST if sales[-1].pattern == "dormant" else 0
    if burst:
        surveillance.set_dormancy(network, surveillance.DORMANT_MS)
    register_parties(network, parties, market.companies)
    codes = register_assets(network, replay.first_owners(sales))
    notice_ends = network.now_ms() + NOTICE_MS
    issue(network, replay.purchases_of(sales), currency)
    done.mandates = grant_mandates(network, replay.mandate_limits(sales, codes, currency))
    wait_for_block_time(network, notice_ends, "the assets' notice period")
    certify_assets(network, list(codes.values()))
    step.note(f"{len(parties)} parties trade {len(codes):,} certified assets in {len(sales):,} {market.kind} sales.")
    results, signed, height = send_sales(network, sales, codes, currency, burst)
    step.note(f"Buyer and seller both signed {signed} of them. The exchange sent the later ones under mandates.")
    count, value = settlements(results)
    step.note(f"{count:,} settled, worth {amounts.shown(currency, value)}")
    show_refused(step, results)
    settled = {number: sale for number, sale in enumerate(sales) if results[number]["code"] == "OK"}
    last = max(settled)
    done.last_sale = replay.trade_operation(last, sales[last], codes, currency)["trade_ownership"]
    done.figures = {"replay_settled": count, "replay_refused": len(sales) - count, "replay_value": str(value),
                    "replay_currency": currency, "replay_signed_by_both": signed,
                    "planted_trades": show_planted(step, settled, codes, currency)}
    done.figures |= surveillance.check(network, height, list(settled.values()), codes)
    step.note("The regulator's alerts 交易预警: "
              + ", ".join(f"{count} {rule}" for rule, count in done.figures["alerts"].items()))
    return done

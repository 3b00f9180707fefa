"""What the rules do not allow, and how each refusal explains itself in English and 中文."""

from . import amounts, cast, stages
from .network import code_of, digest, results_of
from .waiting import wait_for_block_time


class Refusals:
    def __init__(self, network, story):
        self.network = network
        self.story = story
        self.shown = []  # (title, result)

    def expect(self, title, sender, operation, code, also=()):
        """Submits what must be refused with that code; keeps the explanation that the ledger recorded."""
        outcome = self.network.submit(sender, [operation], also=also)
        if code_of(outcome) != code:
            raise AssertionError(f"{title}: expected {code}, the ledger answered {outcome}")
        [result] = results_of(outcome)
        self.shown.append((title, result))


def beyond_the_licence(refusals):
    story = refusals.story
    refusals.expect("A buyer uses the data for an unlicensed purpose", cast.BUYER,
                    stages.use_operation(story, purpose="advertising"), "USE_PURPOSE")
    stages.use(refusals.network, story, 2)
    refusals.expect("A buyer uses a two-use licence a third time", cast.BUYER, stages.use_operation(story),
                    "USE_COUNT_EXCEEDED")


def someone_elses_sector(refusals):
    network, story = refusals.network, refusals.story
    refusals.expect("A rival lists data in another platform's sector", cast.RIVAL_PLATFORM,
                    stages.listing_operation(network, story, "rival-listing"), "FRANCHISE_NEEDED")
    refusals.expect("An authority appoints a platform company without a tender", cast.INFORMATISATION,
                    {"grant_role": {"organisation": cast.RIVAL_PLATFORM, "role": "PLATFORM_COMPANY",
                                    "sector": story.plot.sector}}, "ROLE_FOLLOWS_FRANCHISE")


def grants(refusals):
    network, story = refusals.network, refusals.story
    owner, asset = story.owners[0], story.sources[0]
    now = network.now_ms()
    refusals.expect("An owner grants exclusively what it has already granted", owner, {"grant_right": {
        "asset": asset, "holder": cast.PLATFORM, "right": "OPERATION_MANAGEMENT", "actions": ["AGGREGATE"], "owners_basis_points": 2500,
        "exclusive": True, "valid_from_ms": str(now), "valid_until_ms": str(now + cast.DAY_MS)}}, "EXCLUSIVE_CLASH")
    refusals.expect("A platform grants a right that outlasts its own", cast.PLATFORM, {"grant_right": {
        "asset": asset, "holder": cast.OTHER_BUYER, "right": "USAGE", "actions": ["USE"],
        "valid_from_ms": str(now), "valid_until_ms": str(now + 1000 * cast.DAY_MS),
        "parent": story.grants[0],
        "constraints": [{"left_operand": "purpose", "operator": "isAnyOf", "right_operand": ["research"]}]}},
        "TERM_WIDENED")
    refusals.expect("A buyer sublicenses without permission", cast.BUYER, {"grant_right": {
        "asset": story.product, "holder": cast.OTHER_BUYER, "right": "USAGE", "actions": ["USE"],
        "valid_from_ms": str(now), "valid_until_ms": str(now + cast.DAY_MS), "parent": story.usage_grant,
        "constraints": [{"left_operand": "count", "operator": "lteq", "right_operand": ["1"]},
                        {"left_operand": "purpose", "operator": "isAnyOf", "right_operand": [story.plot.purpose]}]}},
        "GRANTOR_MAY_NOT")
    refusals.expect("A stranger grants a right to someone else's data", cast.BUYER, {"grant_right": {
        "asset": asset, "holder": cast.OTHER_BUYER, "right": "USAGE", "actions": ["USE"],
        "valid_from_ms": str(now), "valid_until_ms": str(now + cast.DAY_MS)}}, "NOT_OWNER")


def market(refusals, unreviewed_asset, core):
    network, story = refusals.network, refusals.story
    refusals.expect("A platform lists an asset whose level was never reviewed", cast.PLATFORM,
                    stages.listing_operation(network, story, "unreviewed-listing", asset=unreviewed_asset),
                    "LEVEL_NOT_REVIEWED")
    core.certify()
    refusals.expect("An owner sells core-level data", core.owner, {"trade_ownership": {
        "asset": core.code, "seller": core.owner, "buyer": cast.BUYER,
        "price": cast.money("CNY", 100), "client_reference": "core-1"}}, "LEVEL_CORE",
        also=[cast.BUYER])
    refusals.expect("A buyer orders more than it can pay for", cast.OTHER_BUYER,
                    stages.order_operation(network, story, "poor-order", stages.PRICE),
                    "INSUFFICIENT_FUNDS")
    refusals.expect("A buyer reuses an order reference", cast.BUYER,
                    stages.order_operation(network, story, "order-1", stages.PRICE), "REFERENCE_USED")
    refusals.expect("The exchange settles an order twice", cast.EXCHANGE, {"settle_order": {"order": story.order}},
                    "ORDER_STATUS")


def mandates(refusals, replayed):
    """A party takes its mandate back; the exchange's next trade in its name is refused."""
    network = refusals.network
    sale = replayed.last_sale
    network.accept(sale["buyer"], [{"revoke_mandate": {"mandate": replayed.mandates[sale["buyer"]]}}])
    refusals.expect("The exchange sells under a revoked mandate", cast.EXCHANGE, {"trade_ownership": sale | {
        "seller": sale["buyer"], "buyer": sale["seller"], "client_reference": "revoked-1"}}, "MANDATE_REVOKED")


class EndingGrant:
    """A right that ends after some seconds, while other refusals are shown."""

    TERM_MS = 4_000

    def __init__(self, network, story):
        now = network.now_ms()
        self.ends_ms = now + self.TERM_MS
        [self.grant] = network.accept(story.owners[0], [{"grant_right": {
            "asset": story.sources[0], "holder": cast.OTHER_BUYER, "right": "USAGE", "actions": ["USE"],
            "valid_from_ms": str(now - 1000), "valid_until_ms": str(self.ends_ms)}}])

    def use(self, refusals):
        wait_for_block_time(refusals.network, self.ends_ms, "a short grant to expire")
        refusals.expect("A holder uses an expired grant", cast.OTHER_BUYER,
                        {"record_use": {"grant": self.grant, "action": "USE", "count": "1"}}, "GRANT_EXPIRED")


class CoreAsset:
    """An asset of core level: registered early, so that its notice runs while other refusals are shown."""

    def __init__(self, network, story):
        self.network = network
        self.owner = story.owners[0]
        [self.code] = network.accept(self.owner, [core_asset_operation(self.owner, story.plot.sector)])
        self.certifiable_ms = network.now_ms() + stages.NOTICE_MS

    def certify(self):
        wait_for_block_time(self.network, self.certifiable_ms, "the core-level asset's notice period")
        self.network.accept(cast.SECTOR_AUTHORITY, [
            {"review_grading": {"asset": self.code, "level": "CORE", "evidence": digest("core grading")}},
            {"certify_asset": {"asset": self.code}}])


def unreviewed(network, imported, plot):
    """An imported asset of the sector that was certified, but whose level nobody has reviewed."""
    asset = next(record["asset"] for identifier, record in imported.items()
                 if record["sector"] == plot.sector and identifier not in plot.sources)
    network.accept(cast.SECTOR_AUTHORITY, [{"certify_asset": {"asset": asset}}])
    return asset


def explain(result):
    """The lines that the demo prints for one refusal."""
    def told(member, name):
        return ", ".join(f"{fact[name]}={amounts.fact_shown(fact, result.get('facts', []))}" for fact in result.get(member, []))

    lines = [f"{result['code']}: {result['en']}", result["zh"], f"rule 规则       {result['rule']} v{result['rule_version']}",
             f"based on        {told('facts', 'name') or 'the operation alone'}",
             f"判定依据        {told('facts', 'zh') or '仅操作本身'}"]
    if result.get("would_pass"):
        lines += [f"would pass with {told('would_pass', 'name')}", f"通过条件        {told('would_pass', 'zh')}"]
    return lines


def is_explained(result):
    """Whether a refusal says all that a person needs: rule and version, facts, what would pass, in both languages."""
    return all(result.get(member) for member in ("code", "rule", "rule_version", "facts", "would_pass", "en", "zh"))


def not_admitted(network, unclaimed):
    """What never reaches the rules: (title, answer) of an expired transaction, of one of another chain, and of one
    that an unclaimed organisation signs; and the two answers to the same bytes sent twice."""
    operation = {"issue_money": {"to": cast.BUYER, "money": cast.money("CNY", 1), "reference": "bank-booking-2"}}
    signed = network.sign(cast.BANK, [operation])
    twice = network.send_raw(signed), network.send_raw(signed)
    past = network.now_ms() - 60_000
    refused = [
        ("The transaction has expired", "EXPIRED", network.sign(cast.BANK, [operation], valid_until_ms=past)),
        ("The transaction is for another chain", "WRONG_CHAIN", network.sign(cast.BANK, [operation], chain="00" * 31 + "01")),
        ("The sender is an unclaimed organisation", "UNKNOWN_KEY", network.sign(unclaimed, [operation])),
    ]
    answers = []
    for title, code, raw in refused:
        answer = network.send_raw(raw)
        if "error" not in answer or code_of(answer) != code:
            raise AssertionError(f"{title}: expected {code}, the node answered {answer}")
        answers.append((title, answer))
    return answers, twice


def core_asset_operation(owner, sector):
    return {"register_asset": {
        "dataset": {"identifier": "core-1", "catalogue": "sanquan-demo",
                    "title": cast.text("核心数据示例", "Core-level record"), "description": digest("core"),
                    "publisher": owner, "media_type": "text/csv", "access": "NON_PUBLIC"},
        "owners": [{"organisation": owner, "basis_points": 10000}],
        "sector": sector, "region": "530000", "level": "CORE", "source_class": "ENTERPRISE_DATA",
        "content": digest("core content"), "responsible_officer": owner}}

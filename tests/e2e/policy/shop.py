"""Ready-made assets with their parties, so that a story can begin at the step that it is about."""

import functools

from guarantees.play import DAY, EX, IA, KA, cny, digest, later

from .walk import CA, MILLION, OPERATING, PAPER, SCORES, STANDARD, TEST_STANDARD, review, right


class Shop:
    """An asset with its owner, a seller and a buyer who has 1,000 yuan. It can be listed, unless it is `raw`."""

    def __init__(self, walk, seller=None, raw=False, **changes):
        self.walk = walk
        self.owner, self.seller = walk.member("owner"), seller or walk.member("seller")
        self.content = changes.setdefault("content", digest(walk.unique("rows")))
        self.asset = walk.asset(self.owner, **changes)
        self.key = f"asset/{self.asset}"
        if raw:
            self.grant = walk.do(self.owner, "grant_right", **self.operation())
            walk.do(self.seller, "license_asset", asset=self.asset, grant=self.grant)
            walk.do(self.owner, "declare_stage_not_needed", asset=self.asset, stage="AGGREGATED", reason="one source")
        else:
            self.grant = walk.operate(self.owner, self.asset, self.seller)

    @functools.cached_property
    def buyer(self):
        return self.walk.member("buyer", 100_000)

    def operation(self, **changes):
        """The fields of a grant_right that lets the seller operate."""
        return right(self.asset, self.seller, *OPERATING, valid_until_ms=later(365 * DAY), **changes)

    def step(self, kind, operator, **changes):
        """The fields of a process_asset."""
        return {"asset": self.asset, "grant": self.grant, "steps": [{
            "kind": kind, "tool": "sieve", "tool_version": "1", "operator": operator, "input": self.content,
            "output": digest(self.content), "standard": STANDARD, **changes}]}

    def hire(self, kind):
        """A provider that has assigned credentialed staff to the asset."""
        provider = self.walk.provider(kind)
        self.walk.attest(IA, "staff-credential", provider, staff=PAPER)
        self.walk.attest(provider, "staff-assignment", self.asset, staff=PAPER)
        return provider

    def desensitise(self):
        provider = self.hire("DESENSITISING")
        self.walk.do([self.seller, provider], "process_asset", **self.step("STEP_DESENSITISING", provider))
        self.walk.do(KA, "record_review", **review(self.asset, "SECRECY"))
        self.content = digest(self.content)
        return self

    def assess(self, but=None):
        """Gets the papers that important data needs, `but` one; returns the security provider."""
        walk, tester = self.walk, self.walk.provider("SECURITY")
        if but != "review":
            walk.do(CA, "record_review", **review(self.asset, "SECURITY_REVIEW"))
        if but != "test":
            walk.attest(tester, "security-test", self.asset, standard=TEST_STANDARD)
        if but != "risk":
            for subject in (self.asset, self.seller):
                walk.attest(tester, "risk-assessment", subject, risk="low")
        return tester

    def appraise(self, but=None):
        """Gets the papers that a high price needs, `but` one."""
        walk = self.walk
        walk.attest(walk.provider("QUALITY"), "quality-report", self.asset, **SCORES)
        if but != "valuation":
            walk.attest(walk.provider("VALUATION"), "valuation", self.asset, method="cost", amount=MILLION)
        if but != "cover":
            walk.attest(walk.provider("LIABILITY_INSURANCE"), "liability-cover", self.seller, cover=MILLION)

    def split(self, owners_basis_points):
        return [{"part": "OPERATOR", "organisation": self.seller, "basis_points": 10_000 - owners_basis_points},
                {"part": "OWNER", "organisation": self.owner, "basis_points": owners_basis_points}]

    def offer(self, **changes):
        return self.walk.offer(self.owner, self.asset, self.seller, self.grant, **changes)

    def list(self, **changes):
        return self.walk.listing(self.owner, self.asset, self.seller, self.grant, **changes)

    @functools.cached_property
    def listing(self):
        return self.list()

    def order(self, **changes):
        """The fields of a place_order."""
        return {"client_reference": self.walk.unique(), "listing": self.listing, "price": cny(10_000),
                "purpose": "research", "delivery_deadline_ms": later(DAY), "acceptance_deadline_ms": later(2 * DAY), **changes}

    def sell(self, **changes):
        """A settled order."""
        order = self.walk.do(self.buyer, "place_order", **self.order(**changes))
        self.walk.do(self.seller, "deliver", order=order, delivered=self.content)
        self.walk.do(self.buyer, "accept_delivery", order=order, received=self.content)
        self.walk.do(EX, "settle_order", order=order)
        return order


class Blend(Shop):
    """Two licensed sources, and the product that the seller can `make` of them."""

    def __init__(self, walk, second_sector="S01", **terms):
        self.walk = walk
        self.owner, self.seller = walk.member("owner"), walk.member("seller")
        self.content = digest(walk.unique("rows"))
        self.sources = sorted(walk.asset(self.owner, sector=sector) for sector in ("S01", second_sector))
        self.grants = [walk.operate(self.owner, source, self.seller, **terms) for source in self.sources]
        self.makers = [self.seller, self.owner]

    def recipe(self, **changes):
        """The fields of an aggregate_assets."""
        return {"inputs": [{"asset": one, "grant": grant} for one, grant in zip(self.sources, self.grants, strict=True)],
                "output": self.walk.registration(self.owner, content=self.content, **changes)}

    def make(self, reviewed=True):
        walk = self.walk
        self.asset = walk.certify(walk.do(self.makers, "aggregate_assets", **self.recipe()))
        self.grant = walk.do(self.owner, "grant_right", **self.operation())
        walk.do(self.owner, "declare_stage_not_needed", asset=self.asset, stage="PROCESSED", reason="clean")
        if reviewed:
            walk.do(KA, "record_review", **review(self.asset, "SECRECY"))
        return self

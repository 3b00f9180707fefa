"""What accredited providers vouch for, and who vouches for them."""

from guarantees.play import DAY, IA, KA, cny, digest, later

from .shop import Shop
from .walk import MILLION, PAPER, SCORES, TEST_STANDARD, review, row

DEAR = cny(100_000_000)


@row(17, "5.2", "valuation provider", alone=True,
     word="The value is the appraiser's opinion. Each price counts alone, so several smaller licences need no valuation.")
def valuation(walk):
    """A licence for a million yuan needs a current valuation that reaches its price, by an accredited, unrelated appraiser.
    With `policy.evidence`, so does a sale of ownership."""
    shop, appraiser = Shop(walk), walk.provider("VALUATION")
    shop.appraise(but="valuation")
    value = {"method": "income", "amount": MILLION}
    walk.attest(shop.buyer, "valuation", shop.asset, code="STATEMENT_SIGNER", **value)
    walk.do(IA, "grant_role", organisation=shop.owner, role="SERVICE_PROVIDER", provider_kind="VALUATION", valid_until_ms=later(DAY))
    walk.attest(shop.owner, "valuation", shop.asset, code="STATEMENT_RELATED", **value)
    ends = later(walk.moment())
    walk.attest(appraiser, "valuation", shop.asset, until=ends, **value)
    walk.wait_until(ends)
    walk.stopped("price-valuation", "STATEMENT_MISSING", shop.seller, "create_listing", **shop.offer(price=DEAR))
    walk.attest(appraiser, "valuation", shop.asset, **value | {"amount": "0.01:CNY"})
    walk.stopped("price-valuation", "STATEMENT_MISSING", shop.seller, "create_listing", **shop.offer(price=DEAR))
    report = walk.attest(appraiser, "valuation", shop.asset, **value)
    walk.do(shop.seller, "create_listing", **shop.offer(price=DEAR))
    walk.sees(f"statements show {report}", "1,000,000.00", reader=shop.owner)

    walk.decree("govern policy evidence")
    asset, buyer = walk.asset(shop.owner), walk.member("buyer", 100_000_000)
    sale = {"asset": asset, "seller": shop.owner, "buyer": buyer, "price": DEAR, "client_reference": walk.unique()}
    walk.stopped("sale-valuation", "STATEMENT_MISSING", [shop.owner, buyer], "trade_ownership", **sale)
    walk.attest(appraiser, "valuation", asset, **value)
    walk.do([shop.owner, buyer], "trade_ownership", **sale)
    walk.decree("govern policy evidence --retire")


@row(18, "5.2", "quality provider",
     word="The scores are the provider's. Any scores pass, unless the network enacts a least one.")
def quality(walk):
    """A licence for 100,000 yuan needs a report with six quality scores. New content needs a new report."""
    shop, assessor, price = Shop(walk), walk.provider("QUALITY"), cny(10_000_000)
    walk.attest(assessor, "quality-report", shop.asset, code="STATEMENT_VALUE", **SCORES | {"accuracy": 101})
    walk.attest(assessor, "quality-report", shop.asset, code="STATEMENT_CONTENT", content=PAPER, **SCORES)
    report = walk.attest(assessor, "quality-report", shop.asset, content=shop.content, **SCORES)
    walk.do(shop.seller, "create_listing", **shop.offer(price=price))
    walk.sees(f"statements list --of {shop.asset}", report, reader=shop.buyer)
    walk.do(shop.seller, "process_asset", **shop.step("STEP_CLEANING", shop.seller))
    walk.do(KA, "record_review", **review(shop.asset, "SECRECY"))
    walk.stopped("price-quality", "STATEMENT_MISSING", shop.seller, "create_listing", **shop.offer(price=price))


@row(52, "5.5", "security provider", word="The result is the tester's word.")
def accredited_test(walk):
    """Important data must pass a test by an accredited tester under a registered standard. A failed test outweighs every
    passed one until its author revises it or an office closes it."""
    shop = Shop(walk, level="IMPORTANT")
    tester = shop.assess(but="test")
    walk.attest(shop.buyer, "security-test", shop.asset, standard=TEST_STANDARD, code="STATEMENT_SIGNER")
    walk.attest(tester, "security-test", shop.asset, standard="OUR-OWN", code="CODE_NOT_LISTED")
    walk.stopped("important-test", "STATEMENT_MISSING", shop.seller, "create_listing", **shop.offer())
    walk.attest(tester, "security-test", shop.asset, standard=TEST_STANDARD, negative=True)
    walk.stopped("important-test", "ADVERSE_FINDING", shop.seller, "create_listing", **shop.offer())
    result = walk.attest(tester, "security-test", shop.asset, standard=TEST_STANDARD)
    walk.do(shop.seller, "create_listing", **shop.offer())
    walk.sees(f"statements show {result}", TEST_STANDARD, reader=shop.owner)


@row(54, "5.8", "informatisation authority; providers", word="A provider's competence is the authority's judgement.")
def accreditation(walk):
    """Each of the ten kinds of service needs its own accreditation, which lapses. A party cannot be its own provider."""
    shop, firm = Shop(walk, raw=True), walk.member("firm")
    accredited = {"role": "SERVICE_PROVIDER", "provider_kind": "ANNOTATION", "valid_until_ms": later(2 * walk.moment())}
    signers = [shop.seller, firm]
    walk.do(IA, "grant_role", organisation=firm, **accredited)
    walk.do(signers, "process_asset", **shop.step("STEP_ANNOTATION", firm))
    shop.content = digest(shop.content)
    walk.sees(f"org show {firm}", "service-provider/annotation")
    for kind in ("STEP_DECRYPTION", "STEP_DESENSITISING", "STEP_CLEANING", "STEP_LABELLING"):
        walk.refused("PROVIDER_NOT_ACCREDITED", signers, "process_asset", **shop.step(kind, firm))
    walk.attest([firm, shop.owner], "collection-day", shop.asset, day="yesterday", expected=1, on_time=1,
                standard="GBT-38619-2020", code="STATEMENT_SIGNER")
    walk.attest(firm, "valuation", shop.asset, method="cost", amount=MILLION, code="STATEMENT_SIGNER")
    walk.attest(firm, "quality-report", shop.asset, code="STATEMENT_SIGNER", **SCORES)
    walk.attest(firm, "liability-cover", shop.seller, cover=MILLION, code="STATEMENT_SIGNER")
    walk.attest(firm, "security-test", shop.asset, standard=TEST_STANDARD, code="STATEMENT_SIGNER")
    walk.wait_until(accredited["valid_until_ms"])
    walk.refused("PROVIDER_NOT_ACCREDITED", signers, "process_asset", **shop.step("STEP_ANNOTATION", firm))
    walk.do(IA, "grant_role", organisation=shop.seller, **accredited | {"valid_until_ms": later(DAY)})
    walk.refused("PROVIDER_IS_PARTY", shop.seller, "process_asset", **shop.step("STEP_ANNOTATION", shop.seller))


@row(55, "5.7", "informatisation or cyber-security authority; provider",
     word="That the assigned person did the work is the provider's word.")
def staff(walk):
    """Only credentialed staff decrypt or desensitise. The ledger knows them by a salted digest."""
    shop, provider = Shop(walk, raw=True), walk.provider("DECRYPTION")
    person, step = walk.commitment("employee 17")["commitment"], shop.step("STEP_DECRYPTION", provider)
    walk.stopped("staff-assigned", "STATEMENT_MISSING", [shop.seller, provider], "process_asset", **step)
    walk.attest(provider, "staff-assignment", shop.asset, staff=person, code="STATEMENT_MISSING")
    credential = walk.attest(IA, "staff-credential", provider, staff=person)
    walk.attest(provider, "staff-assignment", shop.asset, staff=person)
    walk.do(IA, "end_statement", statement=credential, reason="training is overdue")
    walk.stopped("staff-credentialed", "STATEMENT_MISSING", [shop.seller, provider], "process_asset", **step)
    credential = walk.attest(IA, "staff-credential", provider, staff=person)
    walk.do([shop.seller, provider], "process_asset", **step)
    walk.sees(f"statements show {credential}", person, reader=provider)


@row(56, "5.8", "insurer; the insured seller",
     word="The cover and the decision are the insurer's word, and a granted claim is paid outside the ledger.")
def insurance(walk):
    """A licence for a million yuan needs liability cover for its price. The seller and its buyers can claim, also after the
    cover has ended, and the insurer must answer each claim."""
    shop, insurer = Shop(walk), walk.provider("LIABILITY_INSURANCE")
    shop.appraise(but="cover")
    walk.attest(insurer, "liability-cover", shop.seller, cover="999,999.99:CNY")
    walk.stopped("price-cover", "STATEMENT_MISSING", shop.seller, "create_listing", **shop.offer(price=DEAR))
    cover = walk.attest(insurer, "liability-cover", shop.seller, cover=MILLION)
    walk.do(shop.seller, "create_listing", **shop.offer(price=DEAR))
    claim = walk.attest(shop.seller, "insurance-claim", answers=cover, amount="500.00:CNY")
    walk.sees("waiting", claim, reader=insurer)
    walk.attest(shop.seller, "claim-decision", answers=claim, code="STATEMENT_SIGNER")
    walk.attest(insurer, "claim-decision", answers=claim, amount="500.00:CNY")
    damage = {"answers": cover, "amount": "100.00:CNY", "order": f"order/{shop.sell()}"}
    walk.attest(shop.owner, "insurance-claim", code="CLAIM_WITHOUT_STANDING", **damage)
    walk.do(insurer, "end_statement", statement=cover, reason="the premium is unpaid")
    walk.sees("waiting", walk.attest(shop.buyer, "insurance-claim", **damage), reader=insurer)


@row(57, "5.8", "informatisation authority", alone=True,  # A busy node may answer NOT_SEALED to `prove state`.
     word="What a certificate attests is the authority's judgement.")
def certificates(walk):
    """Certificates of services and products are issued, suspended and withdrawn, and can be verified offline. A product's
    suspension has a term, and its owner can appeal."""
    shop, cleaner = Shop(walk, level="IMPORTANT"), walk.provider("CLEANING")
    shop.assess()
    walk.attest(IA, "product-certificate", shop.asset, standard=TEST_STANDARD, negative=True)
    walk.stopped("product-not-suspended", "STATEMENT_FORBIDS", shop.seller, "create_listing", **shop.offer())
    walk.attest(IA, "product-certificate", shop.asset, standard=TEST_STANDARD)
    walk.do(shop.seller, "create_listing", **shop.offer())
    certificate = walk.attest(IA, "service-certificate", cleaner, standard=TEST_STANDARD)
    walk.tick()
    voucher = walk.network.directory / "certificate.voucher"
    walk.sees(f"prove state statement/{certificate} -o {voucher}", reader=cleaner)
    walk.sees(f"verify {voucher} --genesis-digest {walk.chain}", cleaner, reader=None)
    walk.do([shop.seller, cleaner], "process_asset", **shop.step("STEP_CLEANING", cleaner))
    shop.content = digest(shop.content)
    walk.do(IA, "end_statement", statement=certificate, reason="withdrawn")
    walk.stopped("service-certified", "STATEMENT_MISSING", [shop.seller, cleaner], "process_asset",
                 **shop.step("STEP_CLEANING", cleaner))


@row(66, "5.5", "security provider; cyber-security authority", word="The rating is the assessor's opinion.")
def risk_assessment(walk):
    """Important data and its seller each need a risk assessment that is at most a year old. A high risk outweighs every
    other rating until its author revises it or an office closes it."""
    shop = Shop(walk, level="IMPORTANT")
    assessor = shop.assess(but="risk")
    walk.sees("forms show risk-assessment", "sanquan attest risk-assessment", reader=None)
    walk.attest(assessor, "risk-assessment", shop.asset, risk="low", until="+400d", code="STATEMENT_TERM")
    walk.stopped("important-asset-risk", "STATEMENT_MISSING", shop.seller, "create_listing", **shop.offer())
    walk.attest(assessor, "risk-assessment", shop.asset, risk="high")
    walk.stopped("important-asset-risk", "ADVERSE_FINDING", shop.seller, "create_listing", **shop.offer())
    walk.attest(assessor, "risk-assessment", shop.asset, risk="medium")
    walk.stopped("important-seller-risk", "STATEMENT_MISSING", shop.seller, "create_listing", **shop.offer())
    report = walk.attest(assessor, "risk-assessment", shop.seller, risk="low")
    walk.do(shop.seller, "create_listing", **shop.offer())
    walk.sees(f"statements list --of {shop.seller}", report, reader=shop.seller)


@row(67, "5.7", "owner or operator; contractor", word="The parties declare who does each step.")
def outsourcing(walk):
    """A register names each contractor for public data, with scope, staff and term. Steps outside it are refused."""
    shop = Shop(walk, raw=True, source_class="PUBLIC_DATA")
    contractor = shop.hire("DECRYPTION")
    step, terms = shop.step("STEP_DECRYPTION", contractor), {"contractor": contractor, "staff": PAPER, "until": "+90d"}
    walk.attest(shop.owner, "outsourcing-contract", shop.asset, scope="STEP_LABELLING", **terms)
    walk.stopped("outsourcing-registered", "STATEMENT_MISSING", [shop.seller, contractor], "process_asset", **step)
    walk.attest(shop.owner, "outsourcing-contract", shop.asset, scope="STEP_DECRYPTION", **terms | {"staff": digest("another")})
    walk.stopped("outsourcing-staff", "STATEMENT_MISSING", [shop.seller, contractor], "process_asset", **step)
    contract = walk.attest(shop.owner, "outsourcing-contract", shop.asset, scope=["STEP_LABELLING", "STEP_DECRYPTION"], **terms)
    walk.do([shop.seller, contractor], "process_asset", **step)
    walk.sees("statements list --form outsourcing-contract", contract, reader=contractor)

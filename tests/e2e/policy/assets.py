"""Registration and the five stages of an asset."""

from guarantees.play import SA, cny, digest, later
from network import expect

from .shop import Blend, Shop
from .walk import PAPER, limit, row


@row(13, "3.4", "owner; sector authority",
     word="That the registrant owns the data is the certifier's judgement. One changed byte makes other content, "
          "which an owner who has both files can show to be a copy.")
def certificate(walk):
    """An asset is registered once, and it trades only while its certificate is in force. A copy of another
    owner's certified content needs that owner's consent, or an authority's decision."""
    owner, buyer = walk.member("owner"), walk.member("buyer", 100)
    fields = walk.registration(owner)
    asset = walk.do(owner, "register_asset", **fields)
    walk.refused("DUPLICATE_DATASET", owner, "register_asset", **fields)
    sale = {"asset": asset, "seller": owner, "buyer": buyer, "price": cny(100), "client_reference": walk.unique()}
    walk.refused("ASSET_NOT_CERTIFIED", [owner, buyer], "trade_ownership", **sale)
    walk.certify(asset)
    walk.sees(f"asset show {asset}", "CERTIFIED")
    walk.do([owner, buyer], "trade_ownership", **sale)
    copy = walk.do(owner, "register_asset", **walk.registration(owner, content=fields["content"]))
    walk.wait_until(later(2000))
    walk.refused("COPY_NEEDS_CONSENT", SA, "certify_asset", asset=copy)
    walk.attest(buyer, "copy-consent", copy, digest=fields["content"])
    walk.do(SA, "certify_asset", asset=copy)


@row(14, "3.4", "any member; sector authority", alone=True,  # alone, because the notice lasts only two seconds
     word="The authority judges the merits.")
def objection(walk):
    """An objection during the public notice holds up the certificate until the authority decides it."""
    owner, objector = walk.member("owner"), walk.member("objector")
    asset = walk.do(owner, "register_asset", **walk.registration(owner))
    walk.do(objector, "object_to_asset", asset=asset, reason="the data is ours", evidence=PAPER)
    walk.wait_until(later(2000))
    walk.refused("OBJECTION_OPEN", SA, "certify_asset", asset=asset)
    walk.sees("waiting", asset, reader=owner)
    walk.do(SA, "resolve_objection", asset=asset, objector=objector, reason="no proof")
    walk.do(SA, "certify_asset", asset=asset)


@row(19, "5.2", "annotation provider", word="That the work was done is the provider's word.")
def annotation(walk):
    """An accredited provider signs each annotation, and the asset's provenance keeps it."""
    shop, provider = Shop(walk, raw=True), walk.provider("ANNOTATION")
    walk.refused("PROVIDER_NOT_ACCREDITED", shop.seller, "process_asset", **shop.step("STEP_ANNOTATION", shop.seller))
    step = shop.step("STEP_ANNOTATION", provider)
    walk.refused("SIGNATURE_REQUIRED", shop.seller, "process_asset", **step)
    walk.do([shop.seller, provider], "process_asset", **step)
    walk.sees(f"asset provenance {shop.asset}", provider)


@row(24, "1", "any registrant; reviewing offices",
     word="All three are their signers' word. Our programs stop at undeclared identifiers of people, but validators never see the data.")
def media_and_source(walk):
    """A registration states the media type and where the data comes from. A vote can also require an inspection of the file,
    and an office's count then outweighs the seller's."""
    owner = walk.member("owner")
    fields = walk.registration(owner, dataset={"media_type": "video/mp4"})
    walk.refused("CLASSIFICATION_MISSING", owner, "register_asset", **walk.registration(owner, dataset={"media_type": ""}))
    walk.refused("CLASSIFICATION_MISSING", owner, "register_asset", **fields | {"source_class": "SOURCE_CLASS_UNSPECIFIED"})
    asset = walk.do(owner, "register_asset", **fields)
    walk.sees(f"asset show {asset}", "video/mp4", "ENTERPRISE_DATA")
    sector = walk.sector()
    walk.decree(f"govern require inspected --sector {sector} --gate collect --title-en Inspected "
                "--needs 'data-inspection of asset where file eq $content and unexplained eq 0'")
    asset = walk.asset(owner, sector=sector, dataset={"real_time": True})
    first, second = digest(walk.unique()), digest(walk.unique())
    clean = {"rows": "9", "identifiers": "0", "unexplained": "0", "details": "{}"}
    walk.attest(walk.member("rival"), "data-inspection", asset, code="STATEMENT_SIGNER", file=first, **clean)
    walk.attest(owner, "data-inspection", asset, file=first, **clean)
    walk.refused("STATEMENT_MISSING", owner, "record_collection", asset=asset, content=second)
    walk.attest(SA, "data-inspection", asset, file=second, **clean | {"identifiers": "9", "unexplained": "9"})
    walk.attest(owner, "data-inspection", asset, file=second, **clean)
    walk.refused("ADVERSE_FINDING", owner, "record_collection", asset=asset, content=second)
    walk.do(owner, "record_collection", asset=asset, content=first)


@row(26, "5.3", "owner; operator", word="The ledger does not weigh the reason.")
def five_stages(walk):
    """The stages follow in order. Aggregation and processing may be left out only with a signed reason."""
    owner = walk.member("owner")
    asset = walk.asset(owner)
    walk.refused("STAGE_ORDER", owner, "declare_stage_not_needed", asset=asset, stage="AGGREGATED", reason="one source")
    walk.refused("STAGE_NOT_DECLARABLE", owner, "declare_stage_not_needed", asset=asset, stage="LICENSED", reason="haste")
    walk.do(owner, "license_asset", asset=asset)
    walk.refused("MISSING_FIELD", owner, "declare_stage_not_needed", asset=asset, stage="AGGREGATED")
    walk.do(owner, "declare_stage_not_needed", asset=asset, stage="AGGREGATED", reason="one source")
    walk.sees(f"asset show {asset}", "AGGREGATED")


@row(27, "5.3", "owner of each source",
     word="The maker names the sources, and the ledger cannot see one that it leaves out.")
def licensed_sources(walk):
    """A product trades only while every source is still licensed."""
    blend = Blend(walk).make()
    walk.do(blend.seller, "create_listing", **blend.offer())
    walk.do(blend.owner, "revoke_right", grant=blend.grants[1], reason="the licence ended")
    walk.refused("PARENT_GRANT_ENDED", blend.seller, "create_listing", **blend.offer())
    walk.sees(f"asset show {blend.asset}", "PARENT_GRANT_ENDED")


@row(28, "5.3", "operator", word="The maker names the sources.")
def narrower_product(walk):
    """A product's licence allows no more than the licences of all its sources."""
    research = [limit("purpose", "eq", "research")]
    blend = Blend(walk, constraints=research)
    walk.refused("OUTPUT_LICENCE_WIDENED", blend.makers, "aggregate_assets", **blend.recipe())
    product = walk.do(blend.makers, "aggregate_assets", constraints=research, **blend.recipe())
    walk.sees(f"record show derivation/{product}", "research", *blend.sources)


@row(30, "5.3", "operator; accredited provider",
     word="How well the data was desensitised is the provider's word. Inspections before and after count only direct identifiers.")
def processing_steps(walk):
    """Each step names its tool, operator, input and output. Personal data must be desensitised, and cannot come out as it
    went in."""
    shop = Shop(walk, raw=True, source_class="PERSONAL_DATA")
    provider = shop.hire("DESENSITISING")
    walk.refused("DESENSITISING_MISSING", shop.seller, "process_asset", **shop.step("STEP_CLEANING", shop.seller))
    step, signers = shop.step("STEP_DESENSITISING", provider), [shop.seller, provider]
    walk.refused("BAD_STEP", signers, "process_asset", **shop.step("STEP_DESENSITISING", provider, tool_version=""))
    walk.refused("STEP_CHAIN_BROKEN", signers, "process_asset", **shop.step("STEP_DESENSITISING", provider, input=PAPER))
    walk.refused("STILL_NOT_DESENSITISED", signers, "process_asset", **shop.step("STEP_DESENSITISING", provider, output=shop.content))
    walk.do(signers, "process_asset", **step)
    walk.sees(f"asset provenance {shop.asset}", "sieve", provider)


@row(31, "5.3", "buyer", word="The buyer reports its own applications, and whether it publishes them.")
def application(walk):
    """An application cites the order that it rests on, and restricted data cannot be published."""
    shop = Shop(walk)
    built = {"order": shop.sell(), "title": {"en": "Visitor forecast"}, "purpose": "research", "output": digest("forecast")}
    walk.refused("NOT_THE_BUYER", shop.seller, "record_application", **built)
    walk.refused("RESTRICTED_PUBLICATION", shop.buyer, "record_application", published=True, **built)
    record = walk.do(shop.buyer, "record_application", **built)
    walk.sees(f"record show application/{record}", "Visitor forecast")


@row(41, "5.5", "the ledger")
def asset_code(walk):
    """An asset's code holds its region, sector, serial number and a check character. It is never reused."""
    owner, sector = walk.member("owner"), walk.sector()
    first = walk.asset(owner, sector=sector)
    walk.refused("BAD_ASSET_CODE", SA, "certify_asset", asset=first[:-2] + "2" + first[-1])
    walk.do(owner, "change_asset_status", asset=first, change="CANCEL", reason="a mistake")
    second = walk.do(owner, "register_asset", **walk.registration(owner, sector=sector))
    expect(f"{second} has the next serial number", second[:-1] == f"530000{sector}00000002")
    walk.sees(f"asset list --sector {sector}", first, second)


@row(53, "5.5", "owner; responsible officer")
def responsible_officer(walk):
    """An asset is listed only with a responsible officer. An owner that is named counts as having accepted, and anybody
    else must sign."""
    shop = Shop(walk, responsible_officer="")
    walk.refused("NO_RESPONSIBLE_OFFICER", shop.seller, "create_listing", **shop.offer())
    walk.refused("SIGNATURE_REQUIRED", shop.owner, "amend_asset", asset=shop.asset, responsible_officer=shop.seller)
    walk.do([shop.owner, shop.seller], "amend_asset", asset=shop.asset, responsible_officer=shop.seller)
    walk.do(shop.seller, "create_listing", **shop.offer())
    walk.sees(f"asset show {shop.asset}", shop.seller)


@row(71, "5.1", "anybody")
def open_catalogue(walk):
    """The public reads the open catalogue without an account, but sees no closed entry."""
    owner, sector = walk.member("owner"), walk.sector()
    opened, closed = (walk.asset(owner, sector=sector, dataset={"access": one}) for one in ("PUBLIC", "NON_PUBLIC"))
    expect("the closed entry is left out", closed not in walk.sees(f"asset list --sector {sector}", opened, reader=None))
    walk.sees(f"asset show {opened}", "text/csv", reader=None)
    walk.hidden("AUTHENTICATION_REQUIRED", f"asset show {closed}", None)

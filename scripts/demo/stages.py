"""The five stages of one pair of sources, from the licence to the voucher."""

import hashlib
import os
from pathlib import Path

from . import cast, datasets, services
from .network import accepted_subjects, digest, facts_of, results_of
from .waiting import wait_for_block_time

OPERATE = ["AGGREGATE", "PROCESS", "LIST", "PRICE", "SUBLICENSE"]
PRODUCT_FILE = datasets.product_file()  # what processing yields is what is reviewed and delivered
PRODUCT_CONTENT = hashlib.sha256(PRODUCT_FILE).hexdigest()
PLATFORM_ALIAS = "platform-company"
NOTICE_MS = 2_000        # the notice period of a demo chain
PRICE = 120_000_00       # CNY, in fen
NEGOTIATED = 115_000_00


class Story:
    """What the chapter made; later chapters ask for it."""

    def __init__(self, plot=None):
        self.plot = plot
        self.sources = []       # asset codes
        self.owners = []        # organisation ids
        self.grants = []
        self.product = ""       # the derived asset
        self.product_grant = ""
        self.listing = ""
        self.order = ""
        self.usage_grant = ""
        self.voucher = ""
        self.application = ""
        self.paid = {}          # what the settlement's receipt says
        self.settlement = ""    # transaction
        self.settled_height = 0


def claim_owners(network, story, imported):
    """The two publishers come with evidence and keys: from now on they can grant."""
    for identifier in story.plot.sources:
        record = imported[identifier]
        story.sources.append(record["asset"])
        story.owners.append(record["owner_id"])
    claim(network, story.owners)


def claim(network, owners):
    keys = network.key_registrations(owners)
    network.accept(cast.INFORMATISATION, [
        {"claim_organisation": {"id": owner, "keys": [keys[owner]], "threshold": 1,
                                "evidence": digest(f"registration documents of {owner}")}}
        for owner in owners], also=cast.LEADING_GROUP[:1])


def certify(network, assets):
    """Grading reviews, then certificates; answers what each certificate says, as {name: value}."""
    network.accept(cast.SECTOR_AUTHORITY, [
        {"review_grading": {"asset": asset, "level": "GENERAL", "evidence": digest(f"grading of {asset}")}}
        for asset in assets])
    outcome = network.submit(cast.SECTOR_AUTHORITY, [{"certify_asset": {"asset": asset}} for asset in assets])
    accepted_subjects([outcome])
    return [facts_of(result) for result in results_of(outcome)]


def licensed_purposes(story):
    return [{"left_operand": "purpose", "operator": "isAnyOf", "right_operand": sorted([story.plot.purpose, "research"])}]


def license_sources(network, story):
    """Stage 1 授权许可: each owner grants the platform the right to operate, and the platform takes up the licence."""
    now = network.now_ms()
    for owner, asset in zip(story.owners, story.sources):
        [grant] = network.accept(owner, [{"grant_right": {
            "asset": asset, "holder": cast.PLATFORM, "right": "OPERATION_MANAGEMENT", "actions": OPERATE,
            "exclusive": True, "valid_from_ms": str(now), "valid_until_ms": str(now + 730 * cast.DAY_MS),
            "delegation_depth": 2,
            "constraints": licensed_purposes(story)}}])
        story.grants.append(grant)
        network.accept(cast.PLATFORM, [{"license_asset": {"asset": asset, "grant": grant}}])


def aggregate(network, story):
    """Stage 2 整合汇集: one product out of both, its licence within each input's."""
    inputs = sorted(zip(story.sources, story.grants))
    owners = sorted(story.owners)
    [story.product] = network.accept(cast.PLATFORM, [{"aggregate_assets": {
        "output": {
            "dataset": {
                "identifier": story.plot.identifier, "catalogue": "sanquan-demo",
                "title": cast.text(*story.plot.title),
                "description": digest("combined product description"),
                "publisher": "platform-company", "media_type": "text/csv",
                "accrual_periodicity": "R/P1D", "license": "by agreement", "access": "RESTRICTED_PUBLIC",
                "keywords": story.plot.keywords, "issued": "2026-01-15", "modified": "2026-01-15"},
            "owners": [{"organisation": owner, "basis_points": 5000} for owner in owners],
            "sector": story.plot.sector, "region": "530000", "level": "GENERAL", "source_class": "PUBLIC_DATA",
            "content": digest("combined content"), "responsible_officer": cast.PLATFORM},
        "inputs": [{"asset": asset, "grant": grant} for asset, grant in inputs],
        "constraints": licensed_purposes(story)}}],
        also=owners)
    wait_for_block_time(network, network.now_ms() + NOTICE_MS, "the product's notice period")
    certify(network, [story.product])
    now = network.now_ms()
    first, second = story.owners
    [story.product_grant] = network.accept(first, [{"grant_right": {
        "asset": story.product, "holder": cast.PLATFORM, "right": "OPERATION_MANAGEMENT", "actions": OPERATE,
        "exclusive": True, "valid_from_ms": str(now), "valid_until_ms": str(now + 700 * cast.DAY_MS),
        "delegation_depth": 2,
        "constraints": licensed_purposes(story)}}],
        also=[second])


def process(network, story):
    """Stage 3 处理加工: cleaning by the platform, desensitising by an accredited provider that signs its step."""
    content, cleaned, safe = digest("combined content"), digest("cleaned content"), PRODUCT_CONTENT
    network.accept(cast.PLATFORM, [{"process_asset": {
        "asset": story.product, "grant": story.product_grant, "steps": [
            {"kind": "STEP_CLEANING", "tool": "pandas", "tool_version": "1.5.3", "input": content, "output": cleaned,
             "operator": cast.PLATFORM, "standard": "GBT-36344-2018"},
            {"kind": "STEP_DESENSITISING", "tool": "arx", "tool_version": "3.9.1", "input": cleaned, "output": safe,
             "operator": cast.DESENSITISER, "standard": "GBT-37964-2019"}]}}],
        also=[cast.DESENSITISER])


def review(network, story):
    """Secrecy and security review: both before trade."""
    until = str(network.now_ms() + 180 * cast.DAY_MS)
    network.accept(cast.SECRECY, [{"record_review": {
        "asset": story.product, "kind": "SECRECY", "passed": True, "evidence": digest("secrecy report"),
        "valid_until_ms": until}}])
    network.accept(cast.CYBER, [{"record_review": {
        "asset": story.product, "kind": "SECURITY_REVIEW", "passed": True, "evidence": digest("security report"),
        "valid_until_ms": until}}])


def listing_operation(network, story, reference, asset=None, grant=None, price=PRICE):
    first, second = sorted(story.owners)
    return {"create_listing": {
        "reference": reference, "asset": asset or story.product, "grant": grant or story.product_grant,
        "mode": "TRADE_MODE", "price": cast.money("CNY", price),
        "split": [
            {"part": "TAX", "organisation": cast.TAX_OFFICE, "basis_points": 600},
            {"part": "EXCHANGE_FEE", "organisation": cast.EXCHANGE, "basis_points": 200},
            {"part": "SERVICE_FEE", "organisation": cast.DESENSITISER, "basis_points": 700},
            {"part": "OPERATOR", "organisation": cast.PLATFORM, "basis_points": 3500},
            {"part": "OWNER", "organisation": first, "basis_points": 2500},
            {"part": "OWNER", "organisation": second, "basis_points": 2500}],
        "actions": ["USE"],
        "constraints": [
            {"left_operand": "count", "operator": "lteq", "right_operand": ["2"]},
            {"left_operand": "purpose", "operator": "isAnyOf", "right_operand": [story.plot.purpose]}],
        "licence_term_ms": str(365 * cast.DAY_MS), "valid_until_ms": str(network.now_ms() + 90 * cast.DAY_MS),
        "exchange": cast.EXCHANGE, "purposes": [story.plot.purpose]}}


def listing_refused(network, story, code):
    """What the ledger answers to a listing that comes too early."""
    [result] = results_of(network.submit(cast.PLATFORM, [listing_operation(network, story, "listing-0")]))
    if result["code"] != code:
        raise AssertionError(f"an early listing was answered with {result}, not {code}")
    return result


def list_and_negotiate(network, story):
    """Listing, the exchange's compliance check, and a negotiation in the Dataspace Protocol's messages."""
    [story.listing] = network.accept(cast.PLATFORM, [listing_operation(network, story, "listing-1")])
    network.accept(cast.EXCHANGE, [{"change_listing": {"listing": story.listing, "change": "APPROVE"}}])
    offer = cast.money("CNY", NEGOTIATED)
    [negotiation] = network.accept(cast.BUYER, [{"negotiate": {
        "listing": story.listing, "message": "REQUEST", "price": cast.money("CNY", 110_000_00),
        "reference": "negotiation-1"}}])
    for sender, message, price in ((cast.PLATFORM, "OFFER", offer), (cast.BUYER, "ACCEPT", None),
                                   (cast.PLATFORM, "AGREE", None), (cast.BUYER, "VERIFY", None),
                                   (cast.PLATFORM, "CONCLUDE", None)):
        operation = {"negotiation": negotiation, "listing": story.listing, "message": message}
        if price:
            operation["price"] = price
        network.accept(sender, [{"negotiate": operation}])
    return negotiation


def order_operation(network, story, reference, price, negotiation=""):
    now = network.now_ms()
    return {"place_order": {
        "client_reference": reference, "listing": story.listing, "negotiation": negotiation,
        "price": cast.money("CNY", price), "delivery_deadline_ms": str(now + 600_000),
        "acceptance_deadline_ms": str(now + 1_200_000), "purpose": story.plot.purpose}}


def serve_product(network, story, folder):
    """The platform notes its file in the list of served files, as `sanquan sell` would, and starts its service."""
    file, served = Path(folder, PLATFORM_ALIAS, f"{story.plot.identifier}.csv"), Path(network.directory, "serve", cast.PLATFORM)
    for directory in (file.parent, served):
        directory.mkdir(mode=0o700, parents=True)
    file.write_bytes(PRODUCT_FILE)
    (served / "files.toml").touch(mode=0o600)
    (served / "files.toml").write_text(f'[[files]]\nasset = "{story.product}"\npath = "{os.path.relpath(file, served)}"\n')
    services.serve(network.sanquan, network.directory, [PLATFORM_ALIAS])


def trade(network, story, negotiation, folder):
    """Order with escrow at the negotiated price, download, acceptance, settlement by the fixed split."""
    network.accept(cast.BANK, [{"issue_money": {
        "to": cast.BUYER, "money": cast.money("CNY", 200_000_00), "reference": "bank-booking-1"}}])
    [story.order] = network.accept(cast.BUYER, [order_operation(network, story, "order-1", NEGOTIATED, negotiation)])
    copy = Path(folder, f"bought-{story.plot.identifier}.csv")
    network.raw("fetch", story.order, "-o", str(copy), "--as", cast.BUYER)
    received = hashlib.sha256(copy.read_bytes()).hexdigest()
    network.accept(cast.BUYER, [{"accept_delivery": {"order": story.order, "received": received}}])
    outcome = network.submit(cast.EXCHANGE, [{"settle_order": {"order": story.order}}])
    accepted_subjects([outcome])
    story.paid = facts_of(results_of(outcome)[0])
    story.usage_grant = story.paid["usage_grant"]
    story.settlement = outcome["id"]
    story.settled_height = int(outcome["height"])


def use(network, story, times):
    for _ in range(times):
        network.accept(cast.BUYER, [use_operation(story)])


def use_operation(story, purpose=""):
    purpose = purpose or story.plot.purpose
    return {"record_use": {"grant": story.usage_grant, "action": "USE", "purpose": purpose, "count": "1"}}


def apply_and_voucher(network, story):
    """Application record, then the exchange issues the voucher."""
    [story.application] = network.accept(cast.BUYER, [{"record_application": {
        "order": story.order, "title": cast.text(*story.plot.application), "purpose": story.plot.purpose,
        "output": digest(story.plot.application.en), "published": False}}])
    [story.voucher] = network.accept(cast.EXCHANGE, [{"issue_voucher": {"order": story.order}}], wait="sealed")

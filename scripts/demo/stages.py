"""The five stages of one pair of sources, from the licence to the voucher."""

import hashlib
from pathlib import Path

from . import cast, datasets, services
from .network import accepted_subjects, digest, facts_of, results_of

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
        self.file = ""          # of the product
        self.product = ""       # the derived asset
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


def entrust(network, story, folder):
    """Stage 1 授权许可: each office entrusts an invented file for its entry, and the platform fetches it."""
    files = [Path(folder, f"source-{number}.csv") for number in (1, 2)]

    def provide():
        for file, owner, asset in zip(files, story.owners, story.sources):
            network.raw("provide", str(file), "--asset", asset, "--entrust", "--share", "25%", "--term", "2y", "--yes", "--as", owner)

    for number, file in enumerate(files, 1):
        file.write_text("day,invented_count\n" + "".join(f"{day},{day * number * 31}\n" for day in range(1, 29)))
    provide()
    network.raw("approve", *story.sources, "--wait", "--as", cast.SECTOR_AUTHORITY)
    provide()
    services.serve(network.sanquan, network.directory, story.owners)
    for file, asset in zip(files, story.sources):
        network.raw("fetch", asset, "-o", str(file.with_name(f"fetched-{file.name}")), "--as", cast.PLATFORM)


def register_product(network, story, folder):
    """Stage 2 整合汇集: one product out of both. Answers what the platform saw before it signed."""
    story.file, contract = str(Path(folder, f"{story.plot.identifier}.csv")), Path(folder, "outsourcing-contract.txt")
    Path(story.file).write_bytes(datasets.product_file())
    contract.write_text("An invented contract for desensitising.\n")
    first, second = story.sources
    sale = network.json(
        "sell", story.file, "--from", first, "--from", second, "--title", story.plot.title.en, "--title-zh", story.plot.title.zh,
        "--provider", cast.DESENSITISER, "--tool", "arx", "--tool-version", "3.9.1", "--contract", str(contract),
        "--price", f"{PRICE // 100}.00:CNY", "--term", "365d", "--until", "+90d", "--uses", "2", "--purpose", story.plot.purpose,
        "--access", "members", "--tax", f"{cast.TAX_OFFICE}:600", "--yes", "--as", cast.PLATFORM)
    story.product = sale["asset"]
    grants = {one["asset"]: one["grant"] for one in sale["preview"]["inputs"]}
    story.grants = [grants[source] for source in story.sources]
    return sale["preview"]


def approve(network, case, office):
    network.raw("approve", case, "--wait", "--as", office)


def continue_sale(network, story):
    return network.json("sell", story.file, "--yes", "--as", cast.PLATFORM)


def list_product(network, story):
    story.listing = continue_sale(network, story)["listing"]
    services.serve(network.sanquan, network.directory, [PLATFORM_ALIAS])
    approve(network, story.listing, cast.EXCHANGE)


def listing_operation(network, story, reference, asset=None):
    """The terms of the product's listing once more, for those who may not offer them."""
    terms = network.get(f"/v1/market/listings/{story.listing}", cast.PLATFORM)["listing"]["terms"]
    return {"create_listing": terms | {"reference": reference, "asset": asset or story.product}}


def negotiate(network, story):
    """A negotiation in the Dataspace Protocol's messages."""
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

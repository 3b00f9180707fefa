"""Grading, and the reviews that data must pass before it trades."""

from guarantees.play import KA, SA, later

from .shop import Blend, Shop
from .walk import CA, PAPER, review, row


@row(29, "5.5", "secrecy authority",
     word="The review is the authority's judgement, and the maker declares that the data is combined.")
def mosaic_review(walk):
    """Combined data needs its own secrecy review, even when every source has passed one."""
    blend = Blend(walk).make(reviewed=False)
    walk.refused("REVIEW_MISSING", blend.seller, "create_listing", **blend.offer())
    walk.sees("waiting", blend.asset, reader=KA)
    walk.do(KA, "record_review", **review(blend.asset, "SECRECY"))
    walk.do(blend.seller, "create_listing", **blend.offer())


@row(40, "5.5", "secrecy authority", word="The result is the authority's judgement.")
def secrecy_review(walk):
    """Data needs a secrecy review before it trades, and a failed review takes it off the market."""
    shop = Shop(walk, raw=True)
    walk.do(shop.seller, "process_asset", **shop.step("STEP_CLEANING", shop.seller))
    walk.refused("REVIEW_MISSING", shop.seller, "create_listing", **shop.offer())
    walk.refused("NOT_REVIEW_AUTHORITY", shop.owner, "record_review", **review(shop.asset, "SECRECY"))
    walk.do(KA, "record_review", **review(shop.asset, "SECRECY"))
    walk.do(shop.buyer, "place_order", **shop.order())
    walk.do(KA, "record_review", **review(shop.asset, "SECRECY", passed=False, reason="it shows a protected site"))
    walk.refused("REVIEW_NEGATIVE", shop.buyer, "place_order", **shop.order())
    walk.sees(f"market show {shop.listing}", "BLOCKED", "REVIEW_NEGATIVE")


@row(43, "5.5", "sector, secrecy or cyber-security authority", word="The level of a source is an authority's judgement.")
def grading(walk):
    """A product is protected like its most sensitive source, also when that is regraded later. Core data never trades."""
    blend = Blend(walk).make()
    walk.do(blend.seller, "create_listing", **blend.offer())
    walk.do(SA, "review_grading", asset=blend.sources[0], level="IMPORTANT", evidence=PAPER)
    walk.refused("LEVEL_BELOW_INPUTS", blend.makers, "aggregate_assets", **blend.recipe())
    walk.refused("REVIEW_MISSING", blend.seller, "create_listing", **blend.offer())
    walk.do(KA, "review_grading", asset=blend.sources[0], level="CORE", evidence=PAPER)
    walk.refused("LEVEL_CORE", blend.seller, "create_listing", **blend.offer())
    walk.sees(f"asset show {blend.sources[0]}", "CORE")


@row(44, "5.5", "cyber-security authority", word="The result is the authority's judgement.")
def security_review(walk):
    """Important data needs a security review, which ends with its term or when the content changes."""
    shop = Shop(walk, level="IMPORTANT")
    shop.assess(but="review")
    walk.refused("REVIEW_MISSING", shop.seller, "create_listing", **shop.offer())
    walk.sees("waiting", shop.asset, reader=CA)
    ends = later(walk.moment())
    walk.do(CA, "record_review", **review(shop.asset, "SECURITY_REVIEW", valid_until_ms=ends))
    walk.wait_until(ends)
    walk.refused("REVIEW_EXPIRED", shop.seller, "create_listing", **shop.offer())
    walk.do(CA, "record_review", **review(shop.asset, "SECURITY_REVIEW"))
    walk.do(shop.seller, "create_listing", **shop.offer())
    walk.do(shop.seller, "process_asset", **shop.step("STEP_CLEANING", shop.seller))
    walk.do(KA, "record_review", **review(shop.asset, "SECRECY"))
    walk.refused("REVIEW_EXPIRED", shop.seller, "create_listing", **shop.offer())


@row(63, "5.7", "authority of each source's sector",
     word="The reviews are the authorities' judgement, and the maker names the sources.")
def across_sectors(walk):
    """A product of several sectors belongs to one of them and needs a review from each of the others."""
    blend = Blend(walk, second_sector="S02")
    walk.refused("LEAD_SECTOR_MISMATCH", blend.makers, "aggregate_assets", **blend.recipe(sector="S03"))
    blend.make()
    walk.refused("REVIEW_MISSING", blend.seller, "create_listing", **blend.offer())
    walk.do(SA, "record_review", **review(blend.asset, "SECTOR_REVIEW", sector="S02"))
    walk.do(blend.seller, "create_listing", **blend.offer())
    walk.sees(f"asset provenance {blend.asset}", *blend.sources)


@row(65, "5.5", "sector or informatisation authority",
     word="The buyer states its purpose, and the review is the authority's judgement.")
def ethics_review(walk):
    """A sensitive purpose needs an ethics review, and a failed review stops all orders."""
    shop = Shop(walk)
    walk.sees("code-lists show purpose", "credit-scoring")
    walk.refused("REVIEW_MISSING", shop.buyer, "place_order", **shop.order(purpose="credit-scoring"))
    walk.do(SA, "record_review", **review(shop.asset, "ETHICS"))
    walk.do(shop.buyer, "place_order", **shop.order(purpose="credit-scoring"))
    walk.do(SA, "record_review", **review(shop.asset, "ETHICS", passed=False, reason="it discriminates"))
    walk.refused("REVIEW_NEGATIVE", shop.buyer, "place_order", **shop.order())

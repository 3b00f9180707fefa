"""A copy of certified data gives no rights without the owner's consent."""

from guarantees.play import SA, cny, digest


def a_copy_gives_no_rights(play):
    """A stranger's copy is neither certified nor sold until the owner consents."""
    owner, copier, buyer = play.member("owner"), play.member("copier"), play.member("buyer", 100)
    content = digest(play.unique("original"))
    original = play.do(owner, "register_asset", **play.registration(owner, content=content))
    copy = play.do(copier, "register_asset", **play.registration(copier, content=content))
    play.asset(copier)  # Its public notice ends last, so the other two are over as well.
    play.certify(original)
    play.do(SA, "review_grading", asset=copy, level="GENERAL", evidence=digest("grading"))
    play.refused("COPY_NEEDS_CONSENT", SA, "certify_asset", asset=copy)
    play.refused("ASSET_NOT_CERTIFIED", [buyer, copier], "trade_ownership", asset=copy, seller=copier, buyer=buyer,
                 price=cny(100), client_reference=play.unique())
    play.command("attest", "copy-consent", "--of", copy, "--set", f"digest={content}", "--evidence", digest("consent"),
                 "--as", owner)
    play.do(SA, "certify_asset", asset=copy)


GUARANTEES = [a_copy_gives_no_rights]

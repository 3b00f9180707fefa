"""Code lists and standards, which change by proposal."""

from guarantees.play import SA

from .shop import Shop
from .walk import PAPER, row


def tagged(walk, owner, *keywords, **changes):
    return walk.registration(owner, dataset={"keywords": keywords}, **changes)


@row(20, "5.2", "leading group; any registrant", word="That a label fits is the registrant's word.")
def labels(walk):
    """Labels come from a versioned list. An unknown or retired label is refused."""
    owner = walk.member("owner")
    walk.stopped("listed-labels", "CODE_NOT_LISTED", owner, "register_asset", **tagged(walk, owner, "label:harvest"))
    walk.decree("govern code-list label harvest --title-en Harvest --title-zh 收成")
    walk.do(owner, "register_asset", **tagged(walk, owner, "label:harvest"))
    walk.sees("code-lists show label", "Harvest", reader=None)
    walk.decree("govern code-list label harvest --retire")
    walk.stopped("listed-labels", "CODE_NOT_LISTED", owner, "register_asset", **tagged(walk, owner, "label:harvest"))


@row(25, "3.1", "leading group; any registrant", word="That the metadata follows the schema is the registrant's word.")
def schemas(walk):
    """A dataset can name only a registered schema. It stays valid when that schema is retired."""
    owner = walk.member("owner")
    walk.decree(f"govern code-list schema visits-1 --title-en Visits --title-zh 客流 --document {PAPER}")
    walk.sees("code-lists show schema", "visits-1", reader=None)
    asset = walk.do(owner, "register_asset", **tagged(walk, owner, "schema:visits-1"))
    walk.decree("govern code-list schema visits-1 --retire")
    walk.stopped("listed-schema", "CODE_NOT_LISTED", owner, "register_asset", **tagged(walk, owner, "schema:visits-1"))
    walk.certify(asset)


@row(42, "5.5", "sector authority; any registrant",
     word="The registrant states the source and the class, and an authority judges the level.")
def classification(walk):
    """Sector, level and source are mandatory. Finer classes come from a versioned scheme, which a sector can make mandatory."""
    owner, sector = walk.member("owner"), walk.sector()
    walk.refused("CLASSIFICATION_MISSING", owner, "register_asset", **tagged(walk, owner, level="LEVEL_UNSPECIFIED"))
    walk.stopped("listed-class", "CODE_NOT_LISTED", owner, "register_asset", **tagged(walk, owner, "class:other"))
    walk.decree(f"govern require classified --sector {sector} --gate register --needs 'some class in class'", SA)
    walk.refused("CODE_NOT_LISTED", owner, "register_asset", **tagged(walk, owner, sector=sector))
    walk.do(owner, "register_asset", **tagged(walk, owner, "class:business", sector=sector))
    walk.do(owner, "register_asset", **tagged(walk, owner))
    walk.sees(f"requirements list --sector {sector}", "classified", reader=None)


@row(72, "5.3", "sector authority; operator; collector", word="That the work followed the standard is its signer's word.")
def standards(walk):
    """Processing steps and collection summaries cite a standard that is in force for their sector."""
    sector = walk.sector()
    inside, outside = Shop(walk, raw=True, sector=sector), Shop(walk, raw=True)
    walk.decree(f"govern code-list standard TEA-1 --sector {sector} --title-en 'Tea records' --title-zh 茶叶记录", SA)
    for standard in ("", "TEA-1"):
        walk.stopped("processing-standard", "CODE_NOT_LISTED", outside.seller, "process_asset",
                     **outside.step("STEP_CLEANING", outside.seller, standard=standard))
    walk.do(inside.seller, "process_asset", **inside.step("STEP_CLEANING", inside.seller, standard="TEA-1"))
    walk.attest(inside.owner, "collection-day", inside.asset, day="yesterday", expected=24, on_time=24, standard="NONE-1",
                code="CODE_NOT_LISTED")
    walk.sees("code-lists show standard", "TEA-1", sector, reader=None)

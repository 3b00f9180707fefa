"""Personal data, secrets, and data that goes abroad."""

from guarantees.play import IA, digest
from network import expect

from .shop import Shop
from .walk import CA, PAPER, right, row


def personal_shop(walk):
    return Shop(walk, raw=True, source_class="PERSONAL_DATA").desensitise()


@row(35, "5.5", "owner; buyer", word="A party chooses whether to use a salt, and could write data into a title or a reason.")
def salted_commitment(walk):
    """The ledger holds digests, never data. A salt keeps small data from being guessed."""
    sealed = walk.commitment("42")
    content = sealed["commitment"]
    expect("each commitment differs", content not in (digest("42"), walk.commitment("42")["commitment"]))
    shop = Shop(walk, content=content)
    walk.refused("BAD_LENGTH", shop.owner, "register_asset", **walk.registration(shop.owner, content=b"a,b\n".hex() * 99))
    file, order = walk.network.directory / "small.csv", walk.do(shop.buyer, "place_order", **shop.order())
    file.write_text("42")
    data = ("--order", order, "--file", str(file))
    walk.command("trade", "deliver", *data, "--salt", sealed["salt"], "--as", shop.seller)
    walk.command("trade", "accept", *data, "--as", shop.buyer, code="DELIVERY_MISMATCH")
    walk.command("trade", "accept", *data, "--salt", sealed["salt"], "--as", shop.buyer)
    walk.sees(f"trade show {order}", content, reader=shop.buyer)
    walk.sees(f"commitment check {content} --salt {sealed['salt']} --text 42", reader=None)
    wrong = walk.cli("commitment", "check", content, "--salt", sealed["salt"], "--text", "43", check=False)
    expect("other data does not open it", wrong.returncode == 3)


@row(45, "5.5", "exporter; cyber-security authority",
     word="Any count from 1 up is the exporter's word, and the place and recipient of a use are its holder's.")
def exports(walk):
    """An exporter counts people from 1 January, and a count of nobody is refused. It needs a contract from 100,000 people
    or any sensitive data, and an assessment from 1,000,000, from 10,000 with sensitive data, or for important data.
    Hong Kong, Macao and Taiwan lie outside the mainland. A use that states a place or recipient there or abroad is an export
    by its holder. For an agreement, the seller counts the people before it is signed."""
    buyer = walk.foreigner()

    def delivery(shop, **people):
        order = walk.do(buyer, "place_order", **shop.order())
        if people:
            walk.attest(shop.seller, "export-declaration", f"order/{order}", **{"sensitive_persons": 0} | people)
        return {"order": order, "delivered": shop.content}

    many, few, important = personal_shop(walk), personal_shop(walk), Shop(walk, level="IMPORTANT")
    for shop in (many, few):
        walk.attest(shop.owner, "consent", shop.asset, person=PAPER)
    uncounted = delivery(many)
    walk.attest(many.seller, "export-declaration", f"order/{uncounted['order']}", persons=0, sensitive_persons=0,
                code="STATEMENT_CONTRADICTED")
    walk.stopped("export-declared", "STATEMENT_MISSING", many.seller, "deliver", **uncounted)
    walk.do(many.seller, "deliver", **delivery(many, persons=99_999))
    walk.stopped("export-persons-contract", "STATEMENT_MISSING", many.seller, "deliver", **delivery(many, persons=1))
    walk.attest(CA, "export-contract", many.seller, recipient=buyer)
    walk.do(many.seller, "deliver", **delivery(many, persons=899_999))
    last = delivery(many, persons=1)
    walk.stopped("export-persons-assessment", "STATEMENT_MISSING", many.seller, "deliver", **last)
    walk.attest(CA, "export-assessment", many.seller, recipient=buyer)
    walk.do(many.seller, "deliver", **last)
    walk.sees(f"record show statement-sum/{many.seller}/", "1000000")

    first = delivery(few, persons=9_999, sensitive_persons=9_999)
    walk.stopped("export-sensitive-contract", "STATEMENT_MISSING", few.seller, "deliver", **first)
    walk.attest(CA, "export-contract", few.seller, recipient=buyer)
    walk.do(few.seller, "deliver", **first)
    walk.stopped("export-sensitive-assessment", "STATEMENT_MISSING", few.seller, "deliver",
                 **delivery(few, persons=1, sensitive_persons=1))
    important.assess()
    walk.stopped("export-important", "STATEMENT_MISSING", important.seller, "deliver", **delivery(important))


@row(61, "4", "members abroad; settlement bank",
     word="A member's region is the word of whoever registered it, and the thresholds are no exchange rates.")
def abroad(walk):
    """Members abroad pay in their own currency, which has its own price thresholds, and read English or Chinese. The export
    rules apply to them."""
    kip = {"currency": "LAK", "amount": "500000"}
    shop, personal, buyer = Shop(walk), personal_shop(walk), walk.foreigner(kip)
    walk.sees(f"org balance {buyer}", "LAK 5,000.00", reader=buyer)
    walk.do(shop.seller, "create_listing", **shop.offer(price=kip))
    walk.decree("govern threshold 5000.00:LAK")
    walk.sees("code-lists show price-threshold", "LAK 5,000.00", reader=None)
    walk.stopped("price-quality", "STATEMENT_MISSING", shop.seller, "create_listing", **shop.offer(price=kip))
    sale = {"asset": shop.asset, "seller": shop.owner, "buyer": buyer, "client_reference": walk.unique()}
    walk.refused("CURRENCY_UNKNOWN", [shop.owner, buyer], "trade_ownership", price=kip | {"currency": "QQQ"}, **sale)
    walk.command("trade", "ownership", "--asset", shop.asset, "--seller", shop.owner, "--buyer", buyer,
                 "--price", "5000.00:LAK", "--reference", walk.unique(), "--as", shop.owner, "--also", buyer)
    walk.stopped("export-uncounted", "STATEMENT_MISSING", personal.owner, "grant_right", **right(personal.asset, buyer, "USE"))
    walk.sees("code-lists show region --lang zh", "老挝", reader=None)


@row(74, "5.5", "the person; owner",
     word="Consent is the owner's word, and so is that the new content leaves the person out.")
def consent(walk):
    """People appear only under pseudonyms. Their data needs consent. A withdrawal stops trade in that content, also in
    copies, until it has changed and deletion is certified."""
    shop, sealed = personal_shop(walk), walk.commitment("resident 1")
    person = sealed["pseudonym"]
    entry = {"kind": "INDIVIDUAL", "region": "530000", "threshold": 1}
    walk.refused("NOT_A_PSEUDONYM", IA, "register_organisation", id="X-A-REAL-NAME", keys=[walk.key("X-A-REAL-NAME")], **entry)
    entry |= {"id": person, "keys": [walk.key(person)]}
    walk.refused("NAME_OF_INDIVIDUAL", IA, "register_organisation", name={"en": "A real name"}, **entry)
    walk.do(IA, "register_organisation", **entry)
    walk.stopped("personal-consent", "STATEMENT_MISSING", shop.seller, "create_listing", **shop.offer())
    walk.attest(shop.owner, "consent", shop.asset, person=walk.commitment("resident 2")["commitment"])
    given = walk.attest(shop.owner, "consent", shop.asset, person=sealed["commitment"], account=person)
    order = shop.order()
    withdrawal = walk.attest(person, "consent-withdrawal", answers=given)
    walk.stopped("personal-deletion", "ANSWER_OVERDUE", shop.buyer, "place_order", **order)
    walk.sees("waiting", withdrawal, reader=shop.owner)
    walk.attest(shop.owner, "deletion-certificate", answers=withdrawal, code="CONTENT_WITHDRAWN")
    shop.desensitise()
    deletion = walk.attest(shop.owner, "deletion-certificate", answers=withdrawal)
    walk.sees(f"statements show {deletion}", withdrawal, reader=person)
    walk.do(shop.buyer, "place_order", **order)

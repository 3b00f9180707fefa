"""A case from its opening to a court. The auditor and an authority use the command line, and each forgery is refused."""

import base64
import io
import json
import re
import zipfile

from audited_network import audited_network
from guarantees.play import AUDITOR, EX, KA, Play, cny, digest
from network import expect, wait_for
from report_rows import check_answer_rows

CYBER = "X-CYBER-SECURITY-AUTHORITY"


def ask(play, reader, *words):
    answer = json.loads(play.cli("--json", *words, "--as", reader).stdout)
    play.network.agreed()
    return answer


def expect_refusal(play, code, *words):
    done = play.cli(*words, check=False)
    expect(f"{words} gives {code}: {done.stderr}", done.returncode != 0 and code in done.stdout + done.stderr)


def table(answer, name):
    return next(one["rows"] for one in answer["tables"] if one["name"] == name)


def check_referral(play, case, suspect):
    def inbox():
        return [row["subject"] for row in table(ask(play, CYBER, "waiting"), "waiting") if row["kind"] == "referral"]

    name = case["id"]
    expect_refusal(play, "NOT_FOUND", "case", "show", name, "--as", CYBER)
    expect_refusal(play, "is a party", "case", "refer", name, "--to", suspect, "--reason", "x", "--as", AUDITOR)
    referred = ask(play, AUDITOR, "case", "refer", name, "--to", CYBER, "--reason", "please look")
    expect("the receiver has a name", CYBER in referred["names"])
    check_answer_rows("case", referred)
    check_answer_rows("alert-cases", play.get("/v1/alert-cases?lang=zh", AUDITOR))
    check_answer_rows("waiting", play.get("/v1/waiting", CYBER))
    ask(play, KA, "attest", "alert-closure", "--set", f"alert={name}", "--set", "reason=not mine")
    expect("it is in the inbox, whatever a stranger signs", inbox() == [name])
    expect("the receiver lists it alone", [one["id"] for one in ask(play, CYBER, "case", "list")["cases"]] == [name])
    read = ask(play, CYBER, "case", "show", name)
    expect("and reads its rows", all(table(read, one) == table(case, one) != [] for one in ("journal", "movements")))
    expect_refusal(play, "FORBIDDEN", "case", "show", name, "--as", suspect)
    expect_refusal(play, "FORBIDDEN", "case", "save", name, "--as", CYBER)
    expect_refusal(play, "case-opening", "case", "open", name, "--reason", "mine", "--as", CYBER)
    closed = ask(play, CYBER, "case", "close", name, "--reason", "fined")
    ask(play, AUDITOR, "case", "show", name, "--reasons", closed["reasons_file"])
    expect("a closed case leaves the inbox", inbox() == [])


def check_openings(play, case):
    expect_refusal(play, "NOT_FOUND", "case", "open", "1.9.9.0", "--reason", "x", "--as", AUDITOR)
    expect_refusal(play, "no row is selected", "case", "open", "--reason", "x", "--as", AUDITOR)
    expect("only the traders are parties", len(table(case, "cases")[0]["parties"]) == 2)
    row = table(case, "journal")[0]
    second = ask(play, AUDITOR, "case", "open", row["id"], "--reason", table(case, "opening")[0]["reason"])
    expect("a case cites the named row", table(second, "journal") == [row])
    listed = [one["id"] for one in ask(play, AUDITOR, "case", "list")["cases"]]
    expect(f"both stand above the alerts: {listed}", listed[:2] == [second["id"], case["id"]] and listed[2:])
    ranking = json.loads(play.cli("--json", "report", "alerts", "--as", AUDITOR).stdout)["ranking"]
    expect("the ranking stands beside the alerts", ranking["tables"][0]["name"] == "pairs")
    expect("the report shows an alert's id", listed[2] in play.cli("report", "alerts", "--as", AUDITOR).stdout)
    rest = table(play.get(f"/v1/alert-cases?deals=true&cursor={second['id']}"), "cases")
    expect("a page continues below one", [one["id"] for one in rest] == listed[1:])
    play.do(AUDITOR, "end_statement", statement=table(second, "opening")[0]["statement"], reason="a mistake")
    play.network.agreed()
    expect_refusal(play, "NOT_FOUND", "case", "show", second["id"], "--as", AUDITOR)


def check_refund(play):
    owner, seller, buyer = play.member("owner"), play.member("seller", 10_000), play.member("buyer", 10_000)
    content = digest("refunded")
    asset = play.asset(owner, content=content)
    order = play.order(buyer, play.listing(owner, asset, seller, play.operate(owner, asset, seller)))
    play.do(seller, "deliver", order=order, delivered=content)
    play.do(buyer, "accept_delivery", order=order, received=content)
    play.do(EX, "settle_order", order=order)
    play.do(seller, "refund_order", reference="all", order=order, money=cny(10_000))
    play.network.agreed()
    rows = table(ask(play, AUDITOR, "journal", "--asset", asset, "--kind", "settlement,refund"), "journal")
    case = ask(play, AUDITOR, "case", "open", *(row["id"] for row in rows), "--reason", "refunded")
    file = str(play.network.directory / "refund.html")
    saved = ask(play, AUDITOR, "case", "save", case["id"], "-o", file)
    expect(f"the trade's voucher does not prove its refund: {saved}", (saved["rows"], saved["proven_trades"]) == (2, 1))
    expect("the file verifies", "signed this case file" in play.cli("verify", file).stdout)


def with_rows(page, change):
    old = re.search(r'data-case-tables="([^"]*)"', page)[1]
    answer = json.loads(base64.b64decode(old))
    change(table(answer, "journal"))
    return page.replace(old, base64.b64encode(json.dumps(answer).encode()).decode()), len(table(answer, "journal"))


def signed_again(play, name, page, count):
    body = page[: page.rindex("<div hidden data-case-seal")]
    values = [{"name": "alert", "value": name}, {"name": "rows", "value": str(count)}]
    made = play.do(AUDITOR, "make_statement", form="case-file", subject="network", values=values, evidence=digest(body))
    play.network.agreed()
    voucher = play.network.directory / made
    words = ["prove", "state", f"statement/{made}", "-o", str(voucher), "--as", AUDITOR]
    wait_for("its voucher", lambda: play.cli(*words, check=False).returncode == 0)
    return f'{body}<div hidden data-case-seal="{base64.b64encode(voucher.read_bytes()).decode()}"></div>\n'


def check_file(play, case):
    file = play.network.directory / "case.html"
    saved = ask(play, AUDITOR, "case", "save", case["id"], "-o", str(file))
    expect(f"all rows are in it: {saved}", (saved["rows"], saved["proven_trades"]) == (len(table(case, "journal")), 2))
    files = table(ask(play, CYBER, "case", "show", case["id"]), "files")
    expect("the case names its file", [one["statement"] for one in files] == [saved["statement"]])
    page = file.read_text()
    expect("the account is readable, and escaped", "closed it: fined" in page and "<tip>" not in page)
    workbook = zipfile.ZipFile(io.BytesIO(base64.b64decode(re.search(r';base64,([^"]*)', page)[1])))
    cells = b"".join(workbook.read(name) for name in workbook.namelist()).decode()
    expect("so is the workbook", all(row["transaction"] in cells for row in table(case, "journal")))

    forged = [page.replace("fined", "freed"), page.replace(";base64,U", ";base64,V"), page + "<p>Guilty</p>"]
    forged.append(page[: page.rindex("<div")])
    for change in (list.pop, lambda rows: rows.append(rows[0]), lambda rows: rows[-1].update(amount="1")):
        changed, count = with_rows(page, change)
        # Not even the auditor can sign rows that differ from their proofs.
        forged += [changed, signed_again(play, case["id"], changed, count)]
    honest = [page, signed_again(play, case["id"], *with_rows(page, len))]
    for node in play.network.validators + play.network.audits:
        node.stop()
    for text in honest:
        file.write_text(text)
        expect("it verifies offline", "signed this case file" in play.cli("verify", str(file)).stdout)
    expect_refusal(play, "WRONG_CHAIN", "verify", str(file), "--genesis-digest", digest("another"))
    for text in forged:
        file.write_text(text)
        expect_refusal(play, "PROOF_INVALID", "verify", str(file))


def case_file(bin_dir):
    """A case begins without an alert, reaches an authority's inbox, and becomes a file that nobody can change."""
    with audited_network(bin_dir, kind="demo") as network:
        network.start()
        play = Play(network)
        first, second = play.member("first", 100_000), play.member("second", 100_000)
        asset = play.asset(first)
        for seller, buyer in ((first, second), (second, first)):
            terms = {"asset": asset, "seller": seller, "buyer": buyer, "price": cny(700)}
            play.do([seller, buyer], "trade_ownership", client_reference=play.unique(), **terms)
        network.agreed()
        case = ask(play, AUDITOR, "case", "open", "--party", first, "--reason", "a <tip>")
        check_openings(play, case)
        check_referral(play, case, first)
        check_refund(play)
        check_file(play, case)


CASES = [case_file]

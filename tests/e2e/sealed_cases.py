"""Sealed delivery through `sell`, `serve` and `buy`: honest parties, a seller that cheats, and a buyer that cheats."""

import datetime
import json
import os
import pathlib
import subprocess

import sealing
from buy_cases import RAIN, files_named, size_of
from cheating_seller import CheatingSeller, cheating_seller
from guarantees.play import Play
from network import LONG, expect, kill, wait_for
from serving import Service
from stall import open_stall
from trade_fixture import BUYER, PRICE, SELLER, TERMS, Json, Trade

SMALL = RAIN[:2 * sealing.CHUNK + 100]
SALT = bytes(range(32))


def make_block(trade: Trade) -> None:
    trade.network.submit(1)


def set_parameters(trade: Trade, values: dict[str, int]) -> None:
    height = trade.network.height() + 8 * len(values) + 2
    play = Play(trade.network)
    for name, value in values.items():
        play.enact(set_rule_parameter={"name": name, "value": str(value), "activation_height": str(height)})
    while trade.network.height() < height:
        make_block(trade)


def sell_sealed(trade: Trade, files: dict[str, bytes], salted: str = "") -> dict[str, str]:
    """The listings, by the files' names. Only the first run of `sell` says --sealed."""
    for name, data in files.items():
        (trade.home(SELLER) / name).write_bytes(data)
    if salted:
        shown = trade.run(SELLER, "sell", salted, *TERMS, "--sealed", "--salt", SALT.hex()).stderr
        expect(f"the seller hears what a proof discloses: {shown}", "16 KiB of the file on the ledger for ever" in shown)
    for sale in trade.answer(SELLER, "sell", *files, *TERMS, "--sealed")["sales"]:
        for office in ("secrecy-authority", "sector-authority"):
            trade.run(office, "approve", sale["asset"], "--wait")
    sales = trade.answer(SELLER, "sell", *files)["sales"]
    for sale in sales:
        expect(f"it is offered sealed: {sale}", sale["sealed"] == "OK")
        trade.run("data-exchange", "approve", sale["listing"])
    return {sale["file"]: sale["listing"] for sale in sales}


def buying(listing: str, name: str) -> tuple[str, ...]:
    return ("buy", listing, "--sealed", "-o", name, "--reference", name)


def order_of(trade: Trade, reference: str) -> Json:
    """The node's whole answer about the order."""
    key = f"reference/{trade.id_of(BUYER)}/order/{reference}"
    order = trade.answer(BUYER, "get", f"/v1/records?key={key}")["records"][0]["record"]["subject"]
    return trade.answer(BUYER, "trade", "show", order)


def copy_file(trade: Trade, name: str) -> pathlib.Path:
    return next(trade.home(BUYER).glob(f"{name}.O-*.sealed"), trade.home(BUYER) / "no copy yet")


def expect_file(trade: Trade, name: str, data: bytes, *beside: str) -> None:
    expect(f"{name} is the seller's file", (trade.home(BUYER) / name).read_bytes() == data)
    found = files_named(trade, name)
    expect(f"nothing else is left: {found}", found == [name + suffix for suffix in ("", *beside, ".voucher")])


def expect_invariants(trade: Trade) -> None:
    node = trade.network.validators[0]
    node.stop()
    code, output = node.verify_data()
    expect(f"every invariant holds: {output}", code == 0)


def expect_caught(trade: Trade, listing: str, name: str) -> None:
    before = trade.balance(BUYER)
    detail = trade.refused("CHEAT_PROVEN", BUYER, *buying(listing, name))
    expect(f"{name}: the buyer has its money back: {detail}", "CNY 500.00 back" in detail and trade.balance(BUYER) == before)
    expect(f"{name}: no file is left: {files_named(trade, name)}", not files_named(trade, name))


def sealed_trade(bin_dir: str) -> None:
    """Sealed files arrive and are paid, and a plain order stays plain."""
    with Trade(bin_dir) as trade:
        files = {"rain": RAIN, "one": b"1"}
        if LONG:
            files |= {f"{size}.bin": os.urandom(size) for chunks in (1, 16, 64, 65) for size in range(chunks * sealing.CHUNK - 1,
                                                                                                 chunks * sealing.CHUNK + 2)}
        listings = sell_sealed(trade, files, salted="rain")
        trade.refused("SEALED_NOT_ALLOWED", SELLER, "sell", "one", *TERMS, "--sealed", "--identifier", "x", "--source", "personal")
        service = trade.serve()
        for name, data in files.items():
            told = trade.run(BUYER, *buying(listings[name], name)).stderr
            expect(f"the rule for complaints comes before the order: {told}",
                   "pays the seller, even a complaint about quality" in told.split("Placed order")[0])
            expect_file(trade, name, data, *[".salt"][:name == "rain"])
        expect("the salt arrives", (trade.home(BUYER) / "rain.salt").read_text().strip() == SALT.hex())
        plain = trade.answer(BUYER, "buy", listings["one"], "-o", "plain", "--reference", "plain")
        expect(f"a plain order is not sealed: {plain}", plain["status"] == "SETTLED" and "sealed" not in order_of(trade, "plain"))
        expect("each key was released once", len(service.log("released")) == len(files))
        wait_for("the keys are forgotten", lambda: not list(trade.home(SELLER).glob("serve/*/sealed/orders/*")))
        expect("the seller is paid for each order", trade.balance(SELLER) == (len(files) + 1) * PRICE)


def sealed_series(bin_dir: str) -> None:
    """A sealed order of a series buys the newest edition and its correction."""
    with Trade(bin_dir) as trade:
        file = trade.home(SELLER) / "rain.csv"
        file.write_bytes(b"gauge,mm\nlake,1\n")
        asset = trade.answer(SELLER, "sell", file.name, *TERMS, "--updates", "daily")["asset"]
        for office in ("secrecy-authority", "sector-authority"):
            trade.run(office, "approve", asset, "--wait")
        trade.run(SELLER, "sell", file.name)
        listing = trade.answer(SELLER, "sell", file.name, *TERMS, "--sealed", "--plan", "once")["listing"]
        trade.run("data-exchange", "approve", listing)
        trade.serve()
        file.write_bytes(b"gauge,mm\nlake,2\n")
        tomorrow = datetime.datetime.now(datetime.UTC) + datetime.timedelta(days=1, hours=8)  # in Beijing
        trade.run(SELLER, "publish", asset, file.name, "--date", str(tomorrow.date()))
        trade.run(BUYER, *buying(listing, "newest.csv"))
        expect_file(trade, "newest.csv", file.read_bytes())
        file.write_bytes(b"gauge,mm\nlake,3\n")
        trade.run(SELLER, "publish", asset, file.name, "--replaces", "2", "--note", "The gauge was wrong")
        trade.run(BUYER, "fetch", asset, "--edition", "3", "-o", "corrected.csv")
        expect("the correction arrives", (trade.home(BUYER) / "corrected.csv").read_bytes() == file.read_bytes())
        trade.refused("EDITION_NOT_INCLUDED", BUYER, "fetch", asset, "--edition", "1", "-o", "first.csv")


def start_and_confirm(trade: Trade, listing: str, name: str) -> subprocess.Popen[bytes]:
    log = trade.network.directory / "buyer.log"
    buyer = trade.start(BUYER, *buying(listing, name), log=log)
    wait_for(lambda: f"the copy is confirmed: {log.read_text()}", lambda: "Confirmed" in log.read_text())
    return buyer


def buyer_away(trade: Trade, seller: CheatingSeller, listing: str, name: str) -> None:
    """Returns when the key has come to a buyer that was killed."""
    seller.releasing.clear()
    buyer = start_and_confirm(trade, listing, name)
    kill(buyer)
    seller.releasing.set()
    wait_for("the key is released", lambda: order_of(trade, name)["order"]["status"] == "DELIVERED")


def lost_copy(trade: Trade, seller: CheatingSeller, listing: str) -> None:
    """A damaged copy gives no proof. A whole one does, even after a complaint."""
    seller.cheat = "bytes"
    buyer_away(trade, seller, listing, "lost")
    copy = copy_file(trade, "lost")
    kept = copy.read_bytes()
    copy.write_bytes(kept[:-1] + bytes([kept[-1] ^ 1]))
    seller.cheat = "nothing"
    advice = trade.refused("COPY_LOST", BUYER, *buying(listing, "lost"), "--patience", "200ms")
    expect(f"the complaint is offered: {advice}", "--complain REASON" in advice)
    trade.run(BUYER, *buying(listing, "lost"), "--complain", "the copy is gone")
    copy.write_bytes(kept)
    trade.refused("CHEAT_PROVEN", BUYER, *buying(listing, "lost"))


def sealed_cheating_seller(bin_dir: str) -> None:
    """Wrong bytes, a wrong length, a wrong key or nothing: the buyer gets its money back with nobody's help."""
    with Trade(bin_dir) as trade, cheating_seller(trade.program, trade.home(SELLER), SELLER) as seller:
        files = {"small": SMALL, "one": b"1"}
        listings = sell_sealed(trade, files)
        before = trade.balance(BUYER)
        rounds = [("small", "bytes"), ("small", "length"), ("small", "key"), ("one", "bytes"), ("one", "length")]
        for name, cheat in rounds + [("small", "other"), ("small", "longer"), ("one", "longer"), ("one", "other")] * LONG:
            seller.data, seller.cheat = files[name], cheat
            expect_caught(trade, listings[name], f"{name}-{cheat}")
        trade.refused("CHEAT_PROVEN", BUYER, *buying(listings["small"], "small-bytes"))
        seller.data = SMALL
        lost_copy(trade, seller, listings["small"])
        seller.cheat = "none"
        trade.run(BUYER, *buying(listings["small"], "honest"))
        expect_file(trade, "honest", SMALL)

        set_parameters(trade, {"order.release_ms": 2_000})
        seller.cheat = "nothing"
        unsent = (*buying(listings["small"], "unsent"), "--deliver-within", "2s", "--patience", "200ms")
        trade.refused("SELLER_UNREACHABLE", BUYER, *unsent)
        seller.cheat = "silence"
        detail = trade.refused("ORDER_REFUNDED", BUYER, *buying(listings["small"], "keyless"))
        expect(f"the buyer hears why: {detail}", "released no key" in detail and not files_named(trade, "keyless"))
        trade.refused("ORDER_REFUNDED", BUYER, *unsent)
        expect("only the honest delivery is paid", (before - trade.balance(BUYER), trade.balance(SELLER)) == (PRICE, PRICE))
        expect_invariants(trade)


def outcome(trade: Trade, alias: str, *words: str) -> str:
    answer = json.loads(trade.run(alias, "--json", "trade", *words, code=None).stdout)
    return str(answer["receipt"]["results"][0]["code"] if "receipt" in answer else answer["error"]["code"])


def forge_proofs(trade: Trade, shown: Json) -> None:
    copy = sealing.encrypt(bytes.fromhex(shown["sealed"]["key"]), sealing.with_states(SMALL))
    pieces, leaves = sealing.cut(copy, sealing.PIECE), sealing.leaves_of(copy)
    expect("both implementations make the same copy", sealing.root_of(leaves).hex() == shown["sealed"]["root"])

    def prove(index: int, piece: bytes, previous: bytes) -> str:
        words = ["--index", str(index), "--piece", piece.hex(), "--previous-leaf", previous[8:].hex()]
        for flag, at in (("--path", index), ("--previous-path", index - 1)):
            words += [word for digest in sealing.path_of(leaves, at) for word in (flag, digest.hex())]
        return outcome(trade, BUYER, "prove-bad-chunk", "--order", shown["order"]["id"], *words)

    verdicts = [prove(1, pieces[1], leaves[0]), prove(2, pieces[2], leaves[1]), prove(1, pieces[1][::-1], leaves[0]),
                prove(1, pieces[0], leaves[0]), prove(2, pieces[2], leaves[0]), prove(2, pieces[2][:-1], leaves[1])]
    expect(f"no proof counts: {verdicts}", verdicts == ["CHUNK_IS_RIGHT"] * 2 + ["PROOF_INVALID"] * 4)


def download_a_part(trade: Trade, listing: str, name: str, *flags: str) -> str:
    buyer = trade.start(BUYER, *buying(listing, name), "--limit-rate", "16K", *flags, log=trade.network.directory / "buyer.log")
    wait_for("the download begins", lambda: size_of(copy_file(trade, name)) > 100)
    kill(buyer)
    expect("the copy is not the file", SMALL[:32] not in copy_file(trade, name).read_bytes())
    return str(order_of(trade, name)["order"]["id"])


def confirm_another_copy(trade: Trade, service: Service, listing: str) -> None:
    order = download_a_part(trade, listing, "false")
    trade.refused("ORDER_SEALED", BUYER, "fetch", order, "-o", "early")
    trade.run(BUYER, "trade", "confirm-copy", "--order", order, "--root", "ab" * 32, "--length", str(len(SMALL)))
    wait_for("the service sees it", lambda: any(line["code"] == "COPY_MISMATCH" for line in service.log("warning")))
    expect("it cannot leave while a key may come", outcome(trade, BUYER, "cancel", "--order", order, "--reason", "r") != "OK")


def sealed_cheating_buyer(bin_dir: str) -> None:
    """A buyer without a true confirmation gets no key. With the key it pays, despite forged proofs, a complaint or silence."""
    with Trade(bin_dir) as trade:
        listing = sell_sealed(trade, {"small": SMALL})["small"]
        set_parameters(trade, {"order.release_ms": 5_000, "order.complaint_periods": 1})
        service = trade.serve()
        before = trade.balance(BUYER)
        brief = ("--deliver-within", "3s", "--accept-within", "3s")
        complained = trade.answer(BUYER, *buying(listing, "complained"), *brief, "--inspect")["order"]
        trade.run(BUYER, *buying(listing, "complained"), "--complain", "wrong bytes")
        silent = trade.answer(BUYER, *buying(listing, "silent"), *brief, "--inspect")["order"]
        download_a_part(trade, listing, "never", *brief)
        confirm_another_copy(trade, service, listing)
        forge_proofs(trade, order_of(trade, "complained"))

        for name in ("false", "never"):
            trade.refused("ORDER_REFUNDED", BUYER, *buying(listing, name))
            expect(f"{name}: the key stayed secret", not order_of(trade, name)["sealed"]["key"])
        wait_for("the complaint pays the seller", lambda: outcome(trade, SELLER, "settle", "--order", complained) == "OK")
        wait_for("the service reports the silence", lambda: [line["order"] for line in service.log("payable")] == [silent])
        trade.run(SELLER, "trade", "settle", "--order", silent)
        expect("both keys are paid", (before - trade.balance(BUYER), trade.balance(SELLER)) == (2 * PRICE, 2 * PRICE))
        expect("no release was refused", "release_key" not in trade.run("regulator", "--json", "refusals").stdout)
        expect_invariants(trade)


def sealed_empty_file(bin_dir: str) -> None:
    """`sell` refuses an empty file, but an operator can list one by hand, once its owner consents."""
    with open_stall(bin_dir) as stall:
        ware, out = stall.offer(0), stall.network.directory / "empty"

        def buy(reference: str) -> Json:
            answer: Json = json.loads(stall.network.cli("--json", "buy", ware.listing, "--sealed", "-o", f"{out}-{reference}",
                                                        "--reference", reference, "--as", stall.buyer, check=False).stdout)
            return answer

        with stall.service():
            expect("it must be offered", buy("early")["error"]["code"] == "SEALED_NOT_OFFERED")
            stall.play.do(stall.seller, "make_statement", form="sealed-offer", subject=f"listing/{ware.listing}")
            expect("the owner must consent", buy("early")["error"]["code"] == "SEALED_CONSENT_MISSING")
            stall.play.command("attest", "sealed-consent", "--of", ware.asset, "--as", stall.owner)
            bought = buy("honest")
            expect(f"it arrives: {bought}", bought["status"] == "SETTLED" and pathlib.Path(bought["file"]).read_bytes() == b"")
        with cheating_seller(stall.network.bin_dir / "sanquan", stall.network.root, stall.seller) as seller:
            seller.cheat = "longer"
            expect("one byte too many is refunded", buy("cheated")["error"]["code"] == "CHEAT_PROVEN")


CASES = [sealed_trade, sealed_series, sealed_empty_file, sealed_cheating_seller, sealed_cheating_buyer]

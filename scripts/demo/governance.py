"""Parties and roles, a pilot sector, tenders with sealed bids, their awards and the franchises that follow."""

import tempfile
from pathlib import Path

from . import cast
from .network import Refused, accepted_subjects
from .waiting import wait_for_block_time
from .yunnan_names import invented

# The notice is two periods, which are seconds on a demo chain; bidding and reveal are as long as the tender says.
NOTICE_MS = 2_000
LEAD_MS = 1_500   # until the operation stands in a block
BIDDING_MS = 2_500
REVEAL_MS = 2_500
WINNING_BID = 880_000  # in yuan, for the first tender
BID_STEP = 30_000
PACES = (1, 4, 12)
TOO_LATE = ("NOTICE_TOO_SHORT", "BIDDING_NOT_OPEN", "REVEAL_NOT_OPEN")


def register_parties(network):
    """The buyer, a rival, a rival platform, two providers and the tax office, each with its own key."""
    parties = [
        (cast.BUYER, "云南预测分析有限公司", "Yunnan Forecasting Ltd", "ENTERPRISE"),
        (cast.OTHER_BUYER, "昆明数据应用有限公司", "Kunming Data Applications Ltd", "ENTERPRISE"),
        (cast.RIVAL_PLATFORM, "外省大数据平台公司", "Out-of-Province Platform Company", "ENTERPRISE"),
        (cast.DESENSITISER, "滇池数据脱敏服务中心", "Dianchi Desensitising Service", "INSTITUTION"),
        (cast.ASSESSOR, "苍山数据质量评价中心", "Cangshan Data Quality Service", "INSTITUTION"),
        (cast.TAX_OFFICE, "云南省税务局", "Yunnan Tax Service", "GOVERNMENT_BODY"),
    ]
    keys = network.key_registrations([party[0] for party in parties])
    network.accept(cast.INFORMATISATION, [
        cast.organisation(party, invented(zh, en), kind, keys[party]) for party, zh, en, kind in parties])
    network.accept(cast.INFORMATISATION, [
        {"grant_role": {"organisation": party, "role": "SERVICE_PROVIDER", "provider_kind": kind}}
        for party, kind in ((cast.DESENSITISER, "DESENSITISING"), (cast.ASSESSOR, "QUALITY"))])
    network.accept(cast.EXCHANGE, [
        {"grant_role": {"organisation": party, "role": "EXCHANGE_MEMBER"}}
        for party in (cast.BUYER, cast.OTHER_BUYER)])
    return len(parties)


def register_platforms(network, market):
    """Registers the future franchise holders that the genesis file does not list. Returns their number."""
    platforms = [tender.winner for tender in market.tenders if tender.winner != cast.PLATFORM]
    if platforms:
        keys = network.key_registrations(platforms)
        network.accept(cast.INFORMATISATION, [
            cast.organisation(party, market.companies[party], "ENTERPRISE", keys[party]) for party in platforms])
    return len(platforms)


def approve_pilot_sector(network):
    """A 21st sector only by the informatisation authority's approval (clause 58)."""
    network.accept(cast.INFORMATISATION, [
        {"approve_pilot_sector": {
            "code": cast.PILOT, "name": cast.text("能源与其他试点行业", "Energy and other pilot sectors"),
            "lead": cast.SECTOR_AUTHORITY,
            "reason": "the 20 sectors of the policy do not cover the catalogues' energy records"}}])


def tender_commands(network, command, lines):
    """Runs `sanquan tender COMMAND` with each list of words, all of which must be accepted. Returns their subjects."""
    return accepted_subjects(network.for_each(
        f"sanquan tender {command}", lines, lambda words: network.json("tender", command, *words, "--wait", "final", check=False)))


def open_tenders(network, tenders, pace):
    """Opens the tenders with periods `pace` times the shortest. Returns ({id: tender}, their three deadlines)."""
    opens = network.now_ms() + NOTICE_MS + pace * LEAD_MS
    closes = opens + pace * BIDDING_MS
    ends = closes + pace * REVEAL_MS
    ids = tender_commands(network, "open", [
        ["--reference", f"tender-{tender.sector}-{pace}", "--sector", tender.sector, "--source", tender.source,
         "--title-zh", tender.title.zh, "--title-en", tender.title.en, "--term", "3y", "--exclusive",
         "--bids-open", str(opens), "--bids-close", str(closes), "--reveal-ends", str(ends), "--as", cast.SECTOR_AUTHORITY]
        for tender in tenders])
    return dict(zip(ids, tenders)), (opens, closes, ends)


def bid(network, opened, moments):
    """Two sealed bids for each tender, revealed after the close."""
    opens, closes, ends = moments
    with tempfile.TemporaryDirectory() as folder:
        bids, reveals = [], []
        for number, (tender, terms) in enumerate(opened.items()):
            for rank, bidder in enumerate((terms.winner, cast.RIVAL_PLATFORM)):
                documents = Path(folder, f"{bidder}-{terms.sector}.txt")
                documents.write_text(f"Proposal of {bidder} for {tender}\n", encoding="utf-8")
                price = WINNING_BID + (rank - 5 * number) * BID_STEP
                bids.append([tender, "--price", f"{price:,}.00:CNY", "--file", str(documents), "--as", bidder])
                reveals.append([tender, "--as", bidder])
        wait_for_block_time(network, opens, "bidding to open")
        tender_commands(network, "bid", bids)
    wait_for_block_time(network, closes, "bidding to close")
    tender_commands(network, "reveal", reveals)
    wait_for_block_time(network, ends, "the deadline for revealing bids")


def run_tenders(network, tenders):
    """Tenders, bids, awards. Returns ({id: tender}, {id: its bids}). After a missed deadline it starts again, more slowly."""
    authority = ("--as", cast.SECTOR_AUTHORITY)
    for pace in PACES:
        try:
            opened, moments = open_tenders(network, tenders, pace)
            bid(network, opened, moments)
            break
        except Refused as refused:
            if refused.code not in TOO_LATE or pace == PACES[-1]:
                raise
            tender_commands(network, "cancel", [
                [tender["id"], "--reason", "the periods were too short", *authority]
                for tender in network.json("tender", "list", *authority)["tenders"] if tender["may_decide"]])
    bids = {tender: network.json("tender", "show", tender, *authority)["bids"] for tender in opened}
    tender_commands(network, "award", [
        [tender, "--winner", lowest["bidder"], "--reason", "lower price, complete proposal", *authority]
        for tender, (lowest, *_) in bids.items()])
    return opened, bids

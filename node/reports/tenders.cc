#include "node/reports/tenders.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "contracts/core/records.h"
#include "contracts/tenders/tender.h"
#include "ledger/model/state_keys.h"
#include "node/reports/agenda.h"

namespace sanquan::reports {
namespace {

// Before rules version 6, the rows stay as they were released.
bool has_tender_news(const Agenda& agenda) {
    return agenda.source.context.has(contracts::Change::kRolesAreExtended);
}

Item tender_item(const Agenda& agenda, Bytes key, const std::string& id,
                 const wire::TenderRecord& tender) {
    Item item{std::move(key), id};
    if (has_tender_news(agenda)) {
        item.title = text_cell(tender.terms().title());
        item.about = item.title;
    }
    return item;
}

void add_tender(Agenda& agenda, const std::string& id, const wire::TenderRecord& tender) {
    const TenderStage stage = tender_stage(agenda.state, agenda.source.context, tender);
    if (stage != TenderStage::kDeciding && stage != TenderStage::kVoid) {
        return;
    }
    std::set<std::string> offices = agenda.authorities_of(tender.terms().sector());
    offices.insert({tender.organiser(), agenda.governance.informatisation_authority()});
    for (const std::string& office : offices) {
        if (require_organiser(agenda.state, agenda.as(office), id, tender).refused()) {
            continue;
        }
        // SECURITY: only an office that has not bid stands in, and who has bid is secret.
        const Bytes key = office == tender.organiser() ? keys::tender(id) : keys::bid(id, office);
        Item item = tender_item(agenda, key, id, tender);
        item.deadline_ms = award_ends_ms(agenda.state, agenda.source.context, tender);
        if (stage == TenderStage::kDeciding && has_tender_news(agenda)) {
            item.command = "sanquan tender show " + id;
        }
        agenda.add(stage == TenderStage::kVoid ? Duty::kCloseTender : Duty::kAward, office, item);
    }
}

// The record has no time of the decision, so the news counts from the latest moment at which it can have been made.
bool is_tender_news(const Agenda& agenda, const wire::TenderRecord& tender) {
    const std::uint64_t last_ms = award_ends_ms(agenda.state, agenda.source.context, tender);
    const auto franchise =
        contracts::load<wire::FranchiseRecord>(agenda.state, keys::franchise(tender.franchise()));
    return agenda.is_news(franchise ? std::min(franchise->valid_from_ms(), last_ms) : last_ms);
}

void add_bid(Agenda& agenda, const std::string& path, const wire::BidRecord& bid) {
    const std::string id = path.substr(0, path.find('/'));
    const std::string bidder = path.substr(id.size() + 1);
    if (!agenda.asks_about(bidder)) {
        return;
    }
    const auto tender =
        contracts::load_existing<wire::TenderRecord>(agenda.state, keys::tender(id));
    const TenderStage stage = tender_stage(agenda.state, agenda.source.context, tender);
    Item item = tender_item(agenda, keys::bid(id, bidder), id, tender);
    if (stage == TenderStage::kRevealing && !bid.revealed()) {
        item.deadline_ms = tender.terms().reveal_ends_ms();
        item.command = has_tender_news(agenda) ? "sanquan tender reveal " + id : "";
        agenda.add(Duty::kReveal, bidder, item);
    }
    // News is no duty, so the list of everybody's duties leaves it out.
    if (agenda.party_in_question().empty() || !has_tender_news(agenda) ||
        !is_tender_news(agenda, tender)) {
        return;
    }
    if (stage == TenderStage::kBidding) {
        item.deadline_ms = tender.terms().bids_close_ms();
        agenda.add(Duty::kBidSealed, bidder, item);
    } else if (stage == TenderStage::kAwarded) {
        agenda.add(tender.winner() == bidder ? Duty::kTenderWon : Duty::kTenderLost, bidder, item);
    } else if (stage == TenderStage::kCancelled || stage == TenderStage::kVoid) {
        agenda.add(Duty::kTenderCancelled, bidder, item);
    }
}

}  // namespace

std::uint64_t award_ends_ms(const ReadView& state, const contracts::Context& now,
                            const wire::TenderRecord& tender) {
    return now.has(contracts::Change::kTendersEnd) ? award_deadline(state, now, tender).value : 0;
}

TenderStage tender_stage(const ReadView& state, const contracts::Context& now,
                         const wire::TenderRecord& tender) {
    if (tender.status() != wire::TENDER_OPEN) {
        return tender.status() == wire::TENDER_AWARDED ? TenderStage::kAwarded
                                                       : TenderStage::kCancelled;
    }
    const wire::OpenTender& terms = tender.terms();
    const std::uint64_t now_ms = now.time.value;
    if (now_ms < terms.bids_close_ms()) {
        return now_ms < terms.bids_open_ms() ? TenderStage::kNotice : TenderStage::kBidding;
    }
    if (now_ms < terms.reveal_ends_ms()) {
        return TenderStage::kRevealing;
    }
    const std::uint64_t ends_ms = award_ends_ms(state, now, tender);
    const bool is_void = tender.bids() == 0 || (ends_ms != 0 && now_ms >= ends_ms);
    return is_void ? TenderStage::kVoid : TenderStage::kDeciding;
}

Status add_tender_duties(Agenda& agenda) {
    SANQUAN_TRY(add_each(agenda, "tender/", add_tender));
    return add_each(agenda, "bid/", add_bid);
}

}  // namespace sanquan::reports

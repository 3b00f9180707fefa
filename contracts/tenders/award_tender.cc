// AwardTender: the organiser picks one revealed bid; the winner becomes platform company of the
// sector for the term. The term begins once no running franchise is in its way.
#include <string>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/tenders/franchises.h"
#include "contracts/tenders/tender.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

constexpr std::size_t kFranchisesPerSectorMax = 64;

// The sector's list with those that still run and the new one.
void list_franchise(ByteView sector_code, const std::string& id, const Context& context,
                    Overlay& overlay) {
    const Bytes key = keys::sector(sector_code);
    auto sector = load_existing<wire::SectorRecord>(overlay, key);
    sector.clear_franchises();
    for (const Franchise& running : running_franchises(overlay, context, sector_code)) {
        sector.add_franchises(running.id);
    }
    sector.add_franchises(id);
    store(overlay, key, sector);
}

Verdict refuse_overlap(const Franchise& other) {
    return refuse(Code::kFranchiseOverlap,
                  {fact("franchise", other.id), fact("platform", other.record.platform()),
                   fact("until", TimeMs{other.record.valid_until_ms()})});
}

}  // namespace

Verdict AwardTenderContract::preflight(const Operation& operation, const Context& /*context*/) {
    return check_reason(operation.reason());
}

Verdict AwardTenderContract::check(const Preflighted<Operation>& preflighted,
                                   const ReadView& view) {
    const auto& [operation, context] = preflighted;
    Verdict verdict;
    const auto tender = open_tender(view, operation.tender(), verdict);
    if (!tender) {
        return verdict;
    }
    SANQUAN_TRY_PASS(require_organiser(view, context, operation.tender(), *tender));
    if (context.time.value < tender->terms().reveal_ends_ms()) {
        return refuse(Code::kAwardTooEarly, {fact("now", context.time)},
                      {fact("from", TimeMs{tender->terms().reveal_ends_ms()})});
    }
    if (context.has(Change::kTendersEnd)) {
        if (const TimeMs last = award_deadline(view, context, *tender); context.time >= last) {
            return refuse(Code::kAwardTooLate, {fact("now", context.time)}, {fact("before", last)});
        }
    }
    const auto bid = load<wire::BidRecord>(view, keys::bid(operation.tender(), operation.winner()));
    if (!bid || !bid->revealed()) {
        return refuse(Code::kWinnerNotRevealed,
                      {fact("winner", operation.winner()), fact("bid", bid ? "sealed" : "none")});
    }
    SANQUAN_TRY_PASS(require_active(view, context, operation.winner()));
    if (holds_role(view, context, operation.winner(), wire::SECTOR_AUTHORITY,
                   tender->terms().sector())) {
        return refuse(Code::kOrganiserCannotBid, {fact("sector", tender->terms().sector())});
    }
    if (const auto next = next_franchise(view, context, tender->terms().sector())) {
        return refuse_overlap(*next);
    }
    const auto franchises = running_franchises(view, context, tender->terms().sector());
    for (const Franchise& running : franchises) {
        if (!context.has(Change::kFranchisesSucceed) &&
            (running.record.exclusive() || tender->terms().exclusive())) {
            return refuse_overlap(running);
        }
    }
    if (franchises.size() >= kFranchisesPerSectorMax) {
        return refuse(Code::kTooManyFranchises, {fact("sector", tender->terms().sector())});
    }
    return require_new(view, keys::franchise(make_id("F", context)));
}

Outcome AwardTenderContract::apply(const Checked<Operation>& checked, Overlay& overlay) {
    const auto& [operation, context] = checked;
    const Bytes tender_key = keys::tender(operation.tender());
    auto tender = load_existing<wire::TenderRecord>(overlay, tender_key);
    const std::string id = make_id("F", context);
    Franchise awarded{id, {}};
    wire::FranchiseRecord& franchise = awarded.record;
    franchise.set_sector(tender.terms().sector());
    franchise.set_platform(operation.winner());
    franchise.set_tender(operation.tender());
    franchise.set_exclusive(tender.terms().exclusive());
    schedule_franchise(overlay, context, awarded, tender.terms().franchise_term_ms());
    list_franchise(tender.terms().sector(), id, context, overlay);
    tender.set_status(wire::TENDER_AWARDED);
    tender.set_winner(operation.winner());
    tender.set_franchise(id);
    tender.set_reason(operation.reason());
    store(overlay, tender_key, tender);
    Outcome outcome{id,
                    {fact("tender", operation.tender()), fact("platform", operation.winner()),
                     fact("until", TimeMs{franchise.valid_until_ms()})}};
    if (context.time.value < franchise.valid_from_ms()) {
        outcome.facts.push_back(fact("from", TimeMs{franchise.valid_from_ms()}));
    }
    return outcome;
}

}  // namespace sanquan::contracts

// Records who takes over a series, so that its subscribers follow it (contracts/rights/editions/succession.h).
#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/market/ownership/seller_powers.h"
#include "contracts/postconditions/ownership/handover.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/editions/editions.h"
#include "contracts/rights/grants/use_chain.h"
#include "contracts/rights/revenue/split.h"
#include "contracts/rights/stops/delivery_stops.h"
#include "ledger/model/split_keys.h"

namespace sanquan::contracts {
namespace {

// BOUND: each payment from a subscription's deposit reads all handovers, and may pay all their payees.
constexpr int kHandoversMax = 16;
constexpr int kHandoverPayeesMax = 192;
constexpr std::uint64_t kHandoverKeptMs = 3'660ULL * 86'400'000;

// SECURITY: a small owner counts only while it operates. Otherwise it could fill the record by passing a share to and fro.
bool leaves_subscribers(const WriteSet& writes, const Handover& handover,
                        const std::string& seller) {
    const ReadView& before = writes.before();
    if (!gives_up_rights(before, writes.context, shares_sold_by(seller, handover))) {
        return false;
    }
    const auto held = or_blank(peek<tables::Right>(before, handover.code, seller));
    return seller == largest_owner(handover.before) ||
           std::ranges::any_of(held->grants(), [&](const std::string& id) {
               const auto grant = peek_term(before, id);
               return grant->right() == wire::OPERATION_MANAGEMENT && grant->parent().empty() &&
                      grant->revoked_ms() == 0 &&
                      writes.context.time.value < grant->valid_until_ms();
           });
}

bool passes_control(const WriteSet& writes, const Handover& handover) {
    const std::uint64_t majority =
        parameter(writes.overlay, writes.context, Parameter::kOwnersMajority);
    return largest_owner(handover.before) != largest_owner(handover.after) ||
           (share_of(handover.before, handover.buyer) < majority &&
            share_of(handover.after, handover.buyer) >= majority);
}

Verdict append_handover(WriteSet& writes, const std::string& code, wire::SeriesHandover latest) {
    const auto earlier = or_blank(peek<tables::Succession>(writes.overlay, code));
    wire::SuccessionRecord record;
    for (const wire::SeriesHandover& one : earlier->handovers()) {
        if (latest.time_ms() - one.time_ms() < kHandoverKeptMs) {
            *record.add_handovers() = one;
        }
    }
    *record.add_handovers() = std::move(latest);
    int payees = 0;
    for (const wire::SeriesHandover& one : record.handovers()) {
        payees += one.before_size() + one.split().owners_size() + one.split().shares_size();
    }
    if (record.handovers_size() > kHandoversMax ||
        (record.handovers_size() > 1 && payees > kHandoverPayeesMax)) {
        return refuse(
            Code::kTooManyHandovers, {fact("asset", code)},
            {fact("not_before", TimeMs{record.handovers(0).time_ms() + kHandoverKeptMs})});
    }
    store(writes.overlay, keys::succession(code), record);
    return kPass;
}

}  // namespace

Verdict pass_subscribers_on(WriteSet& writes, const Handover& handover) {
    const ReadView& view = writes.overlay;
    const std::string& code = handover.code;
    if (!writes.context.has(Change::kSubscribersFollowSeries) ||
        !(is_live_data(view, code) || exists<tables::Series>(view, code))) {
        return kPass;
    }
    note_series_owners(writes.overlay, writes.context, code, handover.before, handover.after);
    wire::SeriesHandover record;
    for (const std::string& seller : handover.sellers) {
        if (leaves_subscribers(writes, handover, seller)) {
            record.add_left(seller);
        }
    }
    if (record.left().empty() && !passes_control(writes, handover)) {
        return kPass;
    }
    record.set_time_ms(writes.context.time.value);
    record.set_heir(largest_owner(handover.after));
    *record.mutable_before() = handover.before.owners();
    *record.mutable_split() = split_of(view, writes.context, {code});
    *record.mutable_split()->mutable_owners() = handover.after.owners();
    record.set_editions(edition_count(view, code));
    if (is_live_data(view, code)) {
        writes.outcome.facts.push_back(fact("subscribers_follow", record.heir()));
    }
    return append_handover(writes, code, std::move(record));
}

}  // namespace sanquan::contracts

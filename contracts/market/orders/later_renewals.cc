#include "contracts/market/orders/later_renewals.h"

#include <algorithm>
#include <cstdint>

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/earlier_rules/market/before_6_renewal.h"
#include "contracts/market/deposits/weeks.h"
#include "contracts/market/market_rules.h"
#include "contracts/market/orders/fixed_terms.h"
#include "contracts/market/orders/holding.h"
#include "contracts/money/deposit_records.h"
#include "contracts/rights/stops/clock.h"
#include "ledger/model/holding_keys.h"

namespace sanquan::contracts {
namespace {

// BOUND: five years of months, paid ahead.
constexpr std::uint64_t kTermsAheadMax = 64;

// The clock adds this time to what the order's records say.
std::uint64_t stopped_so_far(const ReadView& view, const Context& context,
                             const wire::OrderRecord& order) {
    if (!context.has(Change::kDatesAndWeeks)) {
        return stopped_so_far_before_6(view, context, order);
    }
    return regained_so_far(view, context, order);
}

// Returns where the next licence begins.
std::uint64_t move_licence_to(Overlay& overlay, const wire::OrderRecord& renewal,
                              std::uint64_t begins) {
    wire::HoldingRecord place = *holding_record(overlay, renewal.id());
    const std::uint64_t shift = place.begins_ms() - std::min(place.begins_ms(), begins);
    place.set_begins_ms(place.begins_ms() - shift);
    store(overlay, keys::holding(renewal.id()), place);
    if (renewal.usage_grant().empty()) {
        return begins;  // only a settled order can be renewed
    }
    auto licence = load_existing<wire::GrantRecord>(overlay, keys::grant(renewal.usage_grant()));
    licence.set_valid_until_ms(licence.valid_until_ms() - shift);
    store(overlay, keys::grant(renewal.usage_grant()), licence);
    return std::max(begins, licence.valid_until_ms());
}

// Returns where the next span begins.
std::uint64_t move_span_to(Overlay& overlay, const std::string& renewal, std::uint64_t from) {
    wire::OrderAccountRecord account = *find_account(overlay, renewal);
    const std::uint64_t shift = account.from_ms() - std::min(account.from_ms(), from);
    account.set_from_ms(account.from_ms() - shift);
    account.set_until_ms(account.until_ms() - shift);
    account.set_dated_from_ms(account.dated_from_ms() - std::min(account.dated_from_ms(), shift));
    store(overlay, keys::order_account(renewal), account);
    return std::max(from, account.until_ms());
}

}  // namespace

std::vector<std::string> later_renewals(const ReadView& view, const std::string& order) {
    std::vector<std::string> renewals;
    for (std::string id = renewal_of(view, order); !id.empty() && renewals.size() < kTermsAheadMax;
         id = renewal_of(view, id)) {
        renewals.push_back(id);
    }
    return renewals;
}

Verdict require_room_to_renew(const ReadView& view, const Context& context,
                              const std::string& order) {
    auto place = holding_record(view, order);
    for (std::uint64_t ahead = 0; ahead < kTermsAheadMax; ++ahead) {
        if (place->begins_ms() <= context.time.value) {
            return kPass;
        }
        place = holding_record(view, place->renews());
    }
    return refuse(Code::kNotRenewable, {fact("renews", order)}, {fact("at_most", kTermsAheadMax)});
}

void move_renewals_forward(Overlay& overlay, const Context& context,
                           const wire::OrderRecord& order) {
    // An exclusive renewal is not usable before its own term, and others may have been promised the time until then.
    if (!context.has(Change::kOrdersHaveAccounts) ||
        listing_of(overlay, order)->terms().exclusive()) {
        return;
    }
    const std::uint64_t now = context.time.value;
    std::uint64_t begins = std::max(now, holding_record(overlay, order.id())->begins_ms() +
                                             stopped_so_far(overlay, context, order));
    std::uint64_t from = has_span(overlay, order.id())
                             ? std::max(now, find_account(overlay, order.id())->from_ms())
                             : begins;
    for (const std::string& id : later_renewals(overlay, order.id())) {
        if (!find_account(overlay, id)) {
            return;  // it keeps the terms of the earlier rules
        }
        if (deposit_status(overlay, id) != wire::DEPOSIT_RETURNED) {
            const auto renewal = peek_order(overlay, id).record;
            const std::uint64_t stopped = stopped_so_far(overlay, context, *renewal);
            // The clock would take an earlier beginning for a late settlement.
            const std::uint64_t earliest =
                std::min(renewal->settled_ms(), renewal->acceptance_deadline_ms());
            begins =
                move_licence_to(overlay, *renewal, std::max(begins - stopped, earliest)) + stopped;
            // The editions that it gains could not be downloaded under it so far.
            if (follows_dates(overlay, id) && from < find_account(overlay, id)->from_ms()) {
                postpone_weeks(overlay, context, *renewal, TimeMs{renewal->placed_ms()});
            }
            from = move_span_to(overlay, id, from);
        }
    }
}

}  // namespace sanquan::contracts

#include "contracts/earlier_rules/rights/before_4_clock.h"

#include <algorithm>
#include <utility>

#include "contracts/core/records.h"
#include "contracts/rights/grants/grant_chain.h"
#include "contracts/rights/grants/paid.h"
#include "contracts/rights/stops/stops.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {

std::uint64_t paid_until_before_4(const ReadView& view, const Context& context,
                                  const wire::GrantRecord& grant) {
    const std::uint64_t end = grant.valid_until_ms();
    if (!context.has(Change::kPaidTimeStandsStill) || grant.order().empty() ||
        grant.revoked_ms() != 0) {
        return end;
    }
    Spans stops;
    add_stops(view, keys::asset(grant.asset()), stops);
    add_stops(view, keys::organisation(grant.holder()), stops);
    if (stops.empty()) {
        return end;
    }
    const auto order = load_existing<wire::OrderRecord>(view, keys::order(grant.order()));
    return is_paid(view, context, order)
               ? end_after({term_start(grant, order), end}, std::move(stops))
               : end;
}

std::uint64_t sold_until_before_4(const ReadView& view, std::string_view code,
                                  const wire::GrantIndexRecord& index) {
    if (index.sold_until_ms() == 0) {
        return 0;
    }
    const wire::StopsRecord record = stops_of(view, keys::asset(code));
    std::uint64_t end = 0;
    for (const wire::UseStop& stop : record.stops()) {
        end = end_after({0, std::max(end, stop.sold_until_ms())},
                        {Span{stop.from_ms(), stop.until_ms()}});
    }
    return std::max(end, index.sold_until_ms());
}

void note_settlement_before_4(Overlay& overlay, const Context& context, std::string_view grant) {
    const wire::GrantRecord licence = *peek_term(overlay, grant);
    const std::uint64_t end = paid_until_before_4(overlay, context, licence);
    if (end == licence.valid_until_ms()) {
        return;
    }
    if (end == kUntilDecided) {
        // At most the whole term remains when the asset's running stop ends.
        const auto order = load_existing<wire::OrderRecord>(overlay, keys::order(licence.order()));
        const std::uint64_t term = licence.valid_until_ms() - term_start(licence, order);
        wire::StopsRecord record = stops_of(overlay, keys::asset(licence.asset()));
        if (!record.stops().empty()) {
            wire::UseStop& stop = *record.mutable_stops()->rbegin();
            stop.set_sold_until_ms(std::max(stop.sold_until_ms(), stop.from_ms() + term));
            store(overlay, keys::stops(keys::asset(licence.asset())), record);
        }
        return;
    }
    const Bytes key = keys::grants(licence.asset());
    auto index = load_existing<wire::GrantIndexRecord>(overlay, key);
    index.set_sold_until_ms(std::max(index.sold_until_ms(), end));
    store(overlay, key, index);
}

}  // namespace sanquan::contracts

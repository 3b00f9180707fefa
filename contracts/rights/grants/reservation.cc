#include "contracts/rights/grants/reservation.h"

#include <algorithm>
#include <vector>

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/odrl/odrl.h"
#include "contracts/rights/grants/grant_chain.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {

namespace {

// What limits the uses of what rests on it: a grant, or the derivation of the asset.
struct Limit {
    std::string id;
    std::uint64_t most = 0;
    wire::UsageRecord usage;
};

std::vector<Limit> limits_of(const wire::GrantRight& licence, const ReadView& view) {
    std::vector<GrantLink> chain = grant_chain(view, licence.parent());
    if (auto derived = derivation_limit(view, chain.front().record->asset())) {
        chain.push_back(std::move(*derived));
    }
    std::vector<Limit> limits;
    for (const GrantLink& link : chain) {
        if (const auto most = most_uses(link.record->constraints())) {
            const auto usage = load<wire::UsageRecord>(view, keys::use(link.id));
            limits.push_back({link.id, *most, usage.value_or(wire::UsageRecord())});
        }
    }
    return limits;
}

// Under a grant with a limit the licence has one too.
std::uint64_t uses_of(const wire::GrantRight& licence) {
    return most_uses(licence.constraints()).value_or(0);
}

}  // namespace

Verdict require_uses_left(const wire::GrantRight& licence, const ReadView& view) {
    for (const Limit& limit : limits_of(licence, view)) {
        const std::uint64_t left = limit.most - std::min(limit.most, limit.usage.count());
        if (uses_of(licence) > left) {
            return refuse(Code::kUseCountExceeded,
                          {fact("limited_by", limit.id), fact("uses", uses_of(licence))},
                          {fact("uses_at_most", left)});
        }
    }
    return kPass;
}

void take_uses(const wire::GrantRight& licence, Overlay& overlay) {
    for (Limit& limit : limits_of(licence, overlay)) {
        limit.usage.set_count(limit.usage.count() + uses_of(licence));
        store(overlay, keys::use(limit.id), limit.usage);
    }
}

void reserve(const wire::GrantRight& licence, Overlay& overlay) {
    take_uses(licence, overlay);
    const Bytes key = keys::grants(licence.asset());
    auto index = take<wire::GrantIndexRecord>(overlay, key);
    index.set_open_deliveries(index.open_deliveries() + 1);
    index.set_open_exclusive_deliveries(index.open_exclusive_deliveries() +
                                        (licence.exclusive() ? 1 : 0));
    store_shared(overlay, key, std::move(index));
}

void fulfil(const wire::GrantRight& licence, Overlay& overlay) {
    const Bytes key = keys::grants(licence.asset());
    auto index = take<wire::GrantIndexRecord>(overlay, key);
    const std::uint32_t exclusive = licence.exclusive() ? 1 : 0;
    SANQUAN_ASSERT(index.open_deliveries() > 0 &&
                   index.open_exclusive_deliveries() >= exclusive);  // reserve() has counted it
    index.set_open_deliveries(index.open_deliveries() - 1);
    index.set_open_exclusive_deliveries(index.open_exclusive_deliveries() - exclusive);
    store_shared(overlay, key, std::move(index));
}

void release(const wire::GrantRight& licence, Overlay& overlay) {
    for (Limit& limit : limits_of(licence, overlay)) {
        SANQUAN_ASSERT(limit.usage.count() >= uses_of(licence));  // reserve() has added them
        limit.usage.set_count(limit.usage.count() - uses_of(licence));
        store(overlay, keys::use(limit.id), limit.usage);
    }
    fulfil(licence, overlay);
}

}  // namespace sanquan::contracts

#include "node/gateway/views/assets/grant_terms.h"

#include "contracts/core/records.h"
#include "contracts/rights/stops/stops.h"
#include "ledger/codec/json_format.h"
#include "ledger/codec/split.pb.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/model/split_keys.h"
#include "ledger/model/state_keys.h"
#include "node/gateway/access/record_access.h"

namespace sanquan::node {

void add_revenue_terms(const StateSnapshot& now, const std::string& grant,
                       const MaybeViewer& viewer, boost::json::object& shown) {
    const Bytes key = keys::revenue(grant);
    const auto terms = contracts::load<wire::RevenueTermsRecord>(*now.view, key);
    if (!terms || !may_read(now, key, viewer)) {
        return;
    }
    shown["owners_basis_points"] = terms->owners_basis_points();
    if (terms->has_price_min()) {
        shown["price_min"] = to_json(terms->price_min());
    }
    const auto promise = contracts::peek<wire::PromiseRecord>(*now.view, keys::promise(grant));
    if (promise && promise->has_call_price_min()) {
        shown["call_price_min"] = to_json(promise->call_price_min());
        shown["per_calls"] = promise->per_calls();
    }
}

void add_gained_time(const contracts::HeldGrant& grant, boost::json::object& shown) {
    if (grant.until_ms <= grant.record.valid_until_ms()) {
        return;
    }
    if (grant.until_ms == contracts::kUntilDecided) {
        shown["waits"] = true;
    } else {
        shown["added_ms"] = std::to_string(grant.until_ms - grant.record.valid_until_ms());
    }
}

}  // namespace sanquan::node

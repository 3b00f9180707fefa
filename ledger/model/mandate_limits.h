// The limits that bound what a client can lose under a mandate. The contracts and the command line share this list.
#pragma once

#include <string>

#include "ledger/codec/operations_party.pb.h"

namespace sanquan {

inline constexpr int kMandateAssetsMax = 256;

// The fields that the mandate lacks for the sides that it allows, such as "total, assets"; empty if it has them all.
// The state keeps a total apart from the other terms, so for a stored mandate the caller says whether it has one.
inline std::string missing_limits(const wire::GrantMandate& terms, bool has_stored_total = false) {
    std::string names;
    const auto add_if = [&](bool missing, const char* name) {
        if (missing) {
            names.append(names.empty() ? "" : ", ").append(name);
        }
    };
    add_if(terms.may_buy() && !terms.has_total() && !has_stored_total, "total");
    add_if(terms.may_buy() && terms.assets().empty(), "assets");
    add_if(terms.may_sell() && !terms.has_price_min(), "price_min");
    return names;
}

}  // namespace sanquan

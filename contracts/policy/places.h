// The border that the rules on exports guard: Hong Kong, Macao and Taiwan lie outside the mainland (境外). Pure.
#pragma once

#include <string_view>

#include "ledger/model/asset_code.h"

namespace sanquan::contracts::policy {

// The ISO 3166 code of a GB/T 2260 region outside the mainland. Empty for any other place.
inline std::string_view code_outside_mainland(std::string_view place) {
    if (!is_region_shape(place)) {
        return {};
    }
    if (place.starts_with("71")) {
        return "TW";
    }
    if (place.starts_with("81")) {
        return "HK";
    }
    return place.starts_with("82") ? "MO" : "";
}

// A place that the ledger cannot read counts as outside, so that a misspelling hides no export.
inline bool is_outside_mainland(std::string_view place) {
    return is_region_shape(place) ? !code_outside_mainland(place).empty()
                                  : !place.empty() && place != "CN";
}

}  // namespace sanquan::contracts::policy

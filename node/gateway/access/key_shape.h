// What a state key says about its record: which organisations and which asset it names, and what is secret.
//
// Callers choose keys freely, so a segment counts only in the place that ledger/model/state_keys.h gives it. Pure.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace sanquan::node {

struct KeyShape {
    std::string type;                  // the first segment
    std::vector<std::string> parties;  // organisations
    std::string asset;                 // empty when the key names none
    std::string id;                    // of an order, grant, tender and so on; may be empty
    // The key itself is confidential: it tells who deals with whom.
    bool secret_key = true;
    // The value holds amounts or terms that can be guessed from its unsalted digest.
    bool secret_digest = true;
};

// A key that fits no known shape names nothing, and all of it is secret.
KeyShape shape_of(std::string_view key);

}  // namespace sanquan::node

// Some periods have no end until an office decides. The API then leaves their time out.
#pragma once

#include <boost/json/object.hpp>
#include <string>

#include "contracts/rights/stops/stops.h"
#include "ledger/base/ids.h"

namespace sanquan::node {

inline void add_end(const char* name, TimeMs end, boost::json::object& shown) {
    if (end.value != contracts::kUntilDecided) {
        shown[name] = std::to_string(end.value);
    }
}

}  // namespace sanquan::node

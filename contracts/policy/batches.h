// How many new batches of live data the ledger recorded on a day.
#pragma once

#include <cstdint>
#include <string_view>

#include "contracts/core/records.h"
#include "ledger/codec/state_policy.pb.h"
#include "ledger/model/policy_keys.h"

namespace sanquan::contracts {

// `day` is written as in a statement. Days before rules version 3, and those that the record has dropped, have none.
inline std::uint64_t batches_on(const ReadView& view, std::string_view asset,
                                std::string_view day) {
    if (const auto record = peek<tables::Batches>(view, asset)) {
        for (const wire::BatchesOfDay& one : record->days()) {
            if (one.day() == day) {
                return one.batches();
            }
        }
    }
    return 0;
}

}  // namespace sanquan::contracts

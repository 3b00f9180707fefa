// What indexes and lists share: a range of the present state, and the refusal of a cursor. Any thread.
#pragma once

#include <cstddef>
#include <utility>

#include "node/ledger_service.h"

namespace sanquan::node {

struct StateRange {
    StateSnapshot state;
    StateRecords records;
};

// Up to `limit` records with `prefix` after `cursor`, and the present state that they stand in.
inline StateRange read_range(const LedgerService& ledger, ByteView prefix, ByteView cursor,
                             std::size_t limit) {
    while (true) {
        StateSnapshot state = ledger.state();
        if (auto records = state.scan(prefix, cursor, limit)) {
            return {std::move(state), *std::move(records)};
        }
    }
}

// kBadRequest: what came as ?cursor= is not what `next_cursor` was.
inline Error bad_cursor() {
    return {Code::kBadRequest, "cursor: pass next_cursor back unchanged, or omit it"};
}

}  // namespace sanquan::node

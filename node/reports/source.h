// What a report reads: the state after one block, and the journal of a period that ends there. Pure.
#pragma once

#include <functional>
#include <string>

#include "contracts/core/contract.h"
#include "ledger/base/assert.h"
#include "node/reports/journal/journal.h"

namespace sanquan::reports {

using RecordVisitor = std::function<void(const Bytes& key, const Bytes& value)>;

// Who asks, with the rights that it has today.
struct Reader {
    std::string organisation;
    bool sees_everything = false;
    bool sees_balances = false;
    std::function<bool(const std::string& sector)> oversees;
    std::function<bool(const Bytes& key)> may_read;
    std::function<bool(const std::string& asset)> sees_asset = {};  // as its owner or overseer
};

struct Source {
    const ReadView& state;
    // Visits the records under a prefix, in key order. A past state cannot list balances, escrows, roles or other
    // records that come and go, so reports look those up by key.
    std::function<Status(ByteView prefix, const RecordVisitor& visit)> scan;
    const contracts::Context& context;  // height and time of the state
    const journal::Journal& rows;       // as the reader sees them
    Height from;
    Reader reader;
    // SECURITY: all rows, only for the table of deals, which hides by rules of its own. Null if `rows` hides nothing.
    const journal::Journal* whole = nullptr;

    // Calls `visit` with the rest of the key and the record.
    template <typename Record, typename Visit>
    Status each(ByteView prefix, const Visit& visit) const {
        Record record;
        return scan(prefix, [&](const Bytes& key, const Bytes& value) {
            SANQUAN_ASSERT(record.ParseFromString(value));
            visit(key.substr(prefix.size()), record);
        });
    }

    // Visits every row of the period that matches `filter`.
    template <typename Visit>
    Status each_row(journal::Filter filter, const Visit& visit) const {
        filter.from = from;
        filter.to = context.height;
        return rows.walk(filter, [&](const journal::Row& row) {
            visit(row);
            return true;
        });
    }
};

}  // namespace sanquan::reports

// Who paid whom for an asset: the settlements of its orders and the trades of its ownership, found
// through the history index and told from the ledger's own records.
#pragma once

#include <boost/json/array.hpp>
#include <optional>

#include "node/gateway/access/viewer.h"
#include "node/gateway/views/history_entry.h"
#include "node/index/history_index.h"

namespace sanquan::node {

// What one answer reads for its payments: shared by all assets of a provenance graph.
struct PaymentSearch {
    PaymentSearch(const LedgerService& of, Height last) : ledger(of), to(last), reader(of) {}

    [[nodiscard]] bool is_over() const {
        return operations_left == 0 || reader.bytes() >= kBlockBytesMax;
    }

    static constexpr std::size_t kBlockBytesMax = 16U << 20U;
    const LedgerService& ledger;
    const Height to;  // later payments are of another state than the graph
    HistoryReader reader;
    std::size_t operations_left = 1'000;  // that paid
};

struct Payments {
    boost::json::array list;  // in ledger order
    // The search was over, and /v1/assets/{code}/history has the rest; or the index does not reach the newest blocks yet,
    // or this node lacks the first ones.
    bool left_off = false;
};

// The payments for `asset` that `viewer` may see: all of them with `sees_all`, else those that name
// its organisation. Errors of the index and the block store.
Result<Payments> payments_of(PaymentSearch& search, HistoryIndex& history, const std::string& asset,
                             bool sees_all, const Viewer& viewer);

}  // namespace sanquan::node

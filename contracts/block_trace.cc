#include "contracts/block_trace.h"

#include <algorithm>

namespace sanquan::contracts {

void BlockTrace::add(std::uint32_t transaction, std::uint32_t operation, const Overlay& overlay) {
    // BOUND: the journal executes the rest of a larger block again.
    constexpr std::size_t kBytesMax = std::size_t{16} << 20U;
    constexpr std::size_t kBytesAroundWrite = 128;
    if (bytes_ >= kBytesMax) {
        return;
    }
    const Changes changes = overlay.changes();
    TracedOperation traced{transaction, operation, balance_changes(changes), {}};
    traced.writes.reserve(changes.size());
    for (const auto& [key, before, after] : changes) {
        traced.writes.emplace_back(key, bytes_in(after));
        bytes_ += kBytesAroundWrite + key.size() + (after ? after->bytes().size() : 0);
    }
    bytes_ += sizeof traced;
    operations_.push_back(std::move(traced));
}

const TracedOperation* BlockTrace::find(std::uint32_t transaction, std::uint32_t operation) const {
    const auto place_of = [](const TracedOperation& one) {
        return std::pair(one.transaction, one.operation);
    };
    const std::pair wanted(transaction, operation);
    const auto found = std::ranges::lower_bound(operations_, wanted, {}, place_of);
    return found != operations_.end() && place_of(*found) == wanted ? &*found : nullptr;
}

bool is_worth_tracing(const Transaction& transaction) {
    return std::ranges::any_of(transaction.body.operations(), [](const wire::Operation& one) {
        return one.has_place_order() || one.has_deliver() || one.has_confirm_copy() ||
               one.has_release_key() || one.has_accept_delivery() || one.has_settle_order() ||
               one.has_record_use() || one.has_claim_meter();
    });
}

}  // namespace sanquan::contracts

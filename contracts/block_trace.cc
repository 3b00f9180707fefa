#include "contracts/block_trace.h"

#include <algorithm>

namespace sanquan::contracts {

namespace {

// It stands before the key and the value of each write.
struct WriteHead {
    std::uint32_t key_bytes = 0;
    std::uint32_t value_bytes = 0;
};
constexpr std::uint32_t kDeleted = ~0U;

}  // namespace

TracedWrite take_write(ByteView& writes) {
    WriteHead head;
    writes.copy(reinterpret_cast<char*>(&head), sizeof head);
    TracedWrite write{writes.substr(sizeof head, head.key_bytes), std::nullopt};
    writes.remove_prefix(sizeof head + head.key_bytes);
    if (head.value_bytes != kDeleted) {
        write.value = writes.substr(0, head.value_bytes);
        writes.remove_prefix(head.value_bytes);
    }
    return write;
}

void BlockTrace::add(std::uint32_t transaction, std::uint32_t operation, const Changes& changes) {
    // BOUND: the journal executes the rest of a larger block again.
    constexpr std::size_t kBytesMax = std::size_t{16} << 20U;
    constexpr std::size_t kBytesPerBalance = 128;
    if (bytes_ >= kBytesMax) {
        return;
    }
    std::size_t size = 0;
    for (const KeyChange& change : changes) {
        size += sizeof(WriteHead) + change.key.size() +
                (change.after ? change.after->bytes().size() : 0);
    }
    TracedOperation traced{transaction, operation, balance_changes(changes), {}};
    traced.writes.reserve(size);
    for (const KeyChange& change : changes) {
        const ByteView value = change.after ? ByteView(change.after->bytes()) : ByteView();
        const WriteHead head{static_cast<std::uint32_t>(change.key.size()),
                             change.after ? static_cast<std::uint32_t>(value.size()) : kDeleted};
        traced.writes.append(reinterpret_cast<const char*>(&head), sizeof head)
            .append(change.key)
            .append(value);
    }
    bytes_ += sizeof traced + size + (kBytesPerBalance * traced.balances.size());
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

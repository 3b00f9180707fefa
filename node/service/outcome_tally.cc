#include "node/service/outcome_tally.h"

#include <algorithm>

#include "ledger/codec/block.pb.h"

namespace sanquan::node {

void OutcomeTally::add_wait(std::chrono::duration<double> wait) {
    const auto bucket =
        std::ranges::lower_bound(kBoundsSeconds, wait.count()) - kBoundsSeconds.begin();
    const std::lock_guard lock(mutex_);
    ++figures_.waits[static_cast<std::size_t>(bucket)];
    figures_.waited_seconds += wait.count();
}

void OutcomeTally::add_failure(Code code) {
    const std::lock_guard lock(mutex_);
    ++figures_.submissions[code];
}

void OutcomeTally::add_receipts(const std::vector<Bytes>& receipts) {
    wire::Receipt receipt;  // reused, so that parsing seldom allocates
    for (const Bytes& bytes : receipts) {
        // This node wrote them, so the check for canonical form would be wasted.
        if (!receipt.ParseFromString(bytes)) {
            continue;
        }
        for (const wire::OperationResult& result : receipt.results()) {
            if (result.code() != 0) {
                const std::lock_guard lock(mutex_);
                ++figures_.operations[static_cast<Code>(result.code())];
            }
        }
    }
}

OutcomeTally::Figures OutcomeTally::figures() const {
    const std::lock_guard lock(mutex_);
    return figures_;
}

}  // namespace sanquan::node

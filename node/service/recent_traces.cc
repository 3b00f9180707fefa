#include "node/service/recent_traces.h"

#include <utility>

#include "contracts/block_trace.h"

namespace sanquan::node {

void RecentTraces::add(Height height, Trace trace) {
    const std::size_t bytes = trace->bytes();
    const std::lock_guard lock(mutex_);
    bytes_ += traces_.emplace(height, std::move(trace)).second ? bytes : 0;
    while (bytes_ > bytes_max_) {
        pop();
    }
}

RecentTraces::Trace RecentTraces::take(Height height) {
    const std::lock_guard lock(mutex_);
    while (!traces_.empty() && traces_.begin()->first < height) {
        pop();
    }
    return traces_.contains(height) ? pop() : nullptr;
}

std::optional<Height> RecentTraces::oldest() const {
    const std::lock_guard lock(mutex_);
    return traces_.empty() ? std::nullopt : std::optional(traces_.begin()->first);
}

RecentTraces::Trace RecentTraces::pop() {
    Trace trace = std::move(traces_.extract(traces_.begin()).mapped());
    bytes_ -= trace->bytes();
    return trace;
}

}  // namespace sanquan::node

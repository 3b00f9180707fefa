#include "node/executor/read_ahead.h"

#include <atomic>
#include <cstdint>
#include <mutex>
#include <utility>

#include "contracts/read_ahead.h"
#include "ledger/state/key_numbers.h"

namespace sanquan::node {
namespace {

// Fewer reads take less time than waking a worker.
constexpr std::size_t kReadsAheadMin = 16;
// BOUND: of the values that wait for one block. The executor reads the rest itself.
constexpr std::size_t kBytesAheadMax = 8U << 20U;

}  // namespace

void ask_disk_ahead(const Transaction& transaction, const StateVersion& state) {
    if (state.has_cold_entries()) {
        for (const Bytes& key : contracts::keys_to_read_ahead(transaction.body)) {
            state.read_ahead(key);
        }
    }
}

struct ReadAheadView::Reads {
    std::mutex mutex;                  // held during each read
    std::atomic<bool> is_done{false};  // the block is executed
    const StateVersion* state = nullptr;
    std::vector<Bytes> keys;  // in the order of first use
    KeyNumbers numbers;       // positions in `keys`
    std::vector<SharedValue> values;
    std::size_t bytes = 0;  // of those values
    // ORDER: the worker writes a value before it counts it here, and never touches it again.
    std::atomic<std::size_t> ready{0};

    // Reads the next value; false when there is no more to do.
    bool read_next() {
        const std::lock_guard lock(mutex);
        if (is_done) {
            return false;
        }
        const std::size_t next = ready.load(std::memory_order_relaxed);
        values[next] = state->share(keys[next]);
        bytes += values[next] ? values[next]->bytes().size() : 0;
        ready.store(next + 1, std::memory_order_release);
        return next + 1 < keys.size() && bytes < kBytesAheadMax;
    }
};

ReadAheadView::ReadAheadView(const StateVersion& parent,
                             const std::vector<const Transaction*>& transactions,
                             const KeptRecords& kept, WorkerPool& workers)
    : parent_(parent) {
    if (!parent_.has_cold_entries()) {
        return;
    }
    auto reads = std::make_shared<Reads>();
    for (const Transaction* transaction : transactions) {
        for (Bytes& key : contracts::keys_to_read_ahead(transaction->body)) {
            if (!kept.holds(key) && reads->numbers.add(key) == reads->keys.size()) {
                reads->keys.push_back(std::move(key));
            }
        }
    }
    if (reads->keys.size() < kReadsAheadMin) {
        return;
    }
    reads->state = &parent_;
    reads->values.resize(reads->keys.size());
    reads_ = reads;
    workers.post(WorkClass::kReadAhead, 0, [reads] {
        while (reads->read_next()) {
        }
    });
}

// ORDER: no read outlives the block. A parent that loses to another fork cannot be read for long.
ReadAheadView::~ReadAheadView() {
    if (reads_ != nullptr) {
        reads_->is_done = true;
        const std::lock_guard after_the_last_read(reads_->mutex);
    }
}

std::optional<Bytes> ReadAheadView::get(ByteView key) const { return bytes_in(share(key)); }

SharedValue ReadAheadView::share(ByteView key) const {
    const std::uint32_t number = reads_ ? reads_->numbers.find(key) : KeyNumbers::kAbsent;
    if (number != KeyNumbers::kAbsent && number < reads_->ready.load(std::memory_order_acquire)) {
        return reads_->values[number];
    }
    return parent_.share(key);
}

}  // namespace sanquan::node

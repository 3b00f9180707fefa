#include "node/executor/read_ahead.h"

#include <algorithm>
#include <atomic>
#include <cstdint>
#include <mutex>
#include <utility>

#include "contracts/read_ahead.h"

namespace sanquan::node {
namespace {

// Fewer reads take less time than waking a worker.
constexpr std::size_t kReadsAheadMin = 16;
// BOUND: of the values that wait for one block. The executor reads the rest itself.
constexpr std::size_t kBytesAheadMax = 8U << 20U;

}  // namespace

void ask_disk_ahead(const Transaction& transaction, const StateVersion& state) {
    if (state.has_cold_entries()) {
        for (const wire::Operation& operation : transaction.body.operations()) {
            if (const auto key = contracts::key_to_read_ahead(operation)) {
                state.read_ahead(key->joined());
            }
        }
    }
}

struct ReadAheadView::Reads {
    struct Read {
        RecordKey key;
        SharedValue value;
        std::vector<std::pair<Bytes, SharedValue>> following;  // what the rules read next
        bool is_made = false;
    };

    std::mutex mutex;                  // held during each read
    std::atomic<bool> is_done{false};  // the block is executed
    const StateVersion* state = nullptr;
    std::vector<Read> reads;  // in the order of first use
    std::size_t bytes = 0;    // of their values
    // ORDER: the worker makes or skips a read before it counts it here, and never touches it again.
    std::atomic<std::size_t> ready{0};
    std::atomic<std::size_t> overtaken{
        0};  // the executor has made the reads before this one itself

    SharedValue fetch(RecordKey key) {
        SharedValue value = state->look_up(key);
        bytes += value ? value->bytes().size() : 0;
        return value;
    }

    // Makes the next read; false when there is no more to do.
    bool read_next() {
        const std::lock_guard lock(mutex);
        const std::size_t next = std::max(ready.load(std::memory_order_relaxed), overtaken.load());
        if (is_done || next == reads.size() || bytes >= kBytesAheadMax) {
            return false;
        }
        Read& read = reads[next];
        read.value = fetch(read.key);
        for (const RecordKey key : read.value ? contracts::parse_ahead(read.key.table, *read.value)
                                              : std::vector<RecordKey>()) {
            if (const SharedValue& value =
                    read.following.emplace_back(key.joined(), fetch(key)).second) {
                contracts::parse_ahead(key.table, *value);
            }
        }
        read.is_made = true;
        ready.store(next + 1, std::memory_order_release);
        return true;
    }
};

ReadAheadView::ReadAheadView(const StateVersion& parent,
                             const std::vector<const Transaction*>& transactions,
                             const KeptRecords& kept, WorkerPool& workers)
    : parent_(parent) {
    auto reads = std::make_shared<Reads>();
    for (const Transaction* transaction : transactions) {
        for (const wire::Operation& operation : transaction->body.operations()) {
            const auto key = contracts::key_to_read_ahead(operation);
            if (key && kept.find(*key) == nullptr && numbers_.find(*key) == nullptr) {
                numbers_[*key] = reads->reads.size();
                reads->reads.emplace_back().key = *key;
            }
        }
    }
    if (reads->reads.size() < kReadsAheadMin) {
        return;
    }
    reads->state = &parent_;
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

SharedValue ReadAheadView::look_up(RecordKey key) const {
    if (const SharedValue* value = following_.find(key)) {
        return *value;
    }
    const std::size_t* number = reads_ ? numbers_.find(key) : nullptr;
    if (number == nullptr) {
        return parent_.look_up(key);
    }
    if (*number >= reads_->ready.load(std::memory_order_acquire)) {
        reads_->overtaken = std::max(reads_->overtaken.load(), *number + 1);
        return parent_.look_up(key);
    }
    Reads::Read& read = reads_->reads[*number];
    for (auto& [whole, value] : std::exchange(read.following, {})) {
        following_[split_key(whole)] = std::move(value);
    }
    return read.is_made ? read.value : parent_.look_up(key);
}

}  // namespace sanquan::node

// KeptRecords: what one state holds at some keys, each value with the record that it was parsed into. Single-threaded.
//
// When it is full it forgets its largest table, so what it holds depends on its past. No result may depend on that.
#pragma once

#include <array>
#include <cstddef>
#include <optional>

#include "ledger/state/by_key.h"
#include "ledger/state/state_value.h"

namespace sanquan {

class KeptRecords {
  public:
    explicit KeptRecords(std::size_t records_max) : records_max_(records_max) {}

    // Null when the key is not kept. A kept value is null if the state lacks the key.
    [[nodiscard]] const SharedValue* find(RecordKey key) const { return values_.find(key); }
    // The key must not be kept yet.
    void add(RecordKey key, SharedValue value);
    // Follows a write: a kept key gets its new value.
    void update(RecordKey key, SharedValue value);
    void clear();

    // Whether the state has no key of the table; nothing until somebody has found that out.
    [[nodiscard]] std::optional<bool>& is_empty(StateTable table) {
        return is_empty_[number_of(table)];
    }

  private:
    // BOUND: of the values' bytes. Parsed records take about four times as much.
    static constexpr std::size_t kBytesMax = std::size_t{16} << 20U;

    void make_room();
    void count(StateTable table, const SharedValue& gone, const SharedValue& come);

    std::size_t records_max_;
    ByKey<SharedValue> values_;
    std::array<std::optional<bool>, kStateTables> is_empty_{};
    std::array<std::size_t, kStateTables> table_bytes_{};
    std::size_t records_ = 0;
    std::size_t bytes_ = 0;
};

}  // namespace sanquan

// KeptRecords: values of one state by key, each with the record that it was parsed into. Single-threaded.
//
// When it is full it begins anew, so what it holds depends on its past. No result may depend on that.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "ledger/state/key_numbers.h"
#include "ledger/state/state_value.h"

namespace sanquan {

class KeptRecords {
  public:
    explicit KeptRecords(std::size_t records_max) : records_max_(records_max) {}

    // Null when the key is not kept. A kept value is null once its key is deleted. `hash` is the low half of spread(key).
    [[nodiscard]] const SharedValue* find(ByteView key, std::uint32_t hash) const;
    [[nodiscard]] bool holds(ByteView key) const { return keys_.find(key) != KeyNumbers::kAbsent; }
    // The key must not be kept yet.
    void add(ByteView key, SharedValue value);
    // Gives a kept key its new value, and ignores any other key.
    void update(ByteView key, SharedValue value);
    void clear();

  private:
    // BOUND: of the values' bytes. Parsed records take about four times as much.
    static constexpr std::size_t kBytesMax = std::size_t{16} << 20U;

    std::size_t records_max_;
    KeyNumbers keys_;
    std::vector<SharedValue> values_;  // by the key's number
    std::size_t bytes_ = 0;
};

}  // namespace sanquan

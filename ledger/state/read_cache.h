// ReadCache: remembers what a view answered, for as long as one block is executed.
//
// A block asks for the same few records again and again: roles, parameters, the exchange's keys.
// Deterministic and single-threaded; the parent must outlive it and must not change.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <vector>

#include "ledger/state/key_numbers.h"
#include "ledger/state/read_view.h"

namespace sanquan {

class ReadCache final : public ReadView {
  public:
    explicit ReadCache(const ReadView& parent) : parent_(parent) {}

    [[nodiscard]] std::optional<Bytes> get(ByteView key) const override {
        return bytes_in(share(key));
    }
    [[nodiscard]] SharedValue share(ByteView key) const override;

  private:
    // BOUND: answers kept, and their bytes; then it begins anew.
    static constexpr std::size_t kAnswersMax = 16'384;
    static constexpr std::size_t kBytesMax = std::size_t{16} << 20U;

    const ReadView& parent_;
    mutable KeyNumbers keys_;
    mutable std::vector<SharedValue> answers_;  // by the key's number
    mutable std::size_t bytes_ = 0;
    // Most absent keys concern one operation only. They replace each other here, by hash, and crowd out no record.
    static constexpr std::size_t kAbsentKeys = 1'024;
    mutable std::array<std::uint32_t, kAbsentKeys> absent_hashes_{};
    mutable std::array<Bytes, kAbsentKeys> absent_;
};

}  // namespace sanquan

// ReadCache: remembers what a view answered, for as long as one block is executed.
//
// A block asks for the same few records again and again: roles, parameters, the exchange's keys.
// Deterministic and single-threaded; the parent must outlive it and must not change.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <vector>

#include "ledger/state/kept_records.h"
#include "ledger/state/key_numbers.h"
#include "ledger/state/read_view.h"

namespace sanquan {

class ReadCache final : public ReadView {
  public:
    // `carried` holds values of `parent` that were read earlier, and takes the new ones.
    explicit ReadCache(const ReadView& parent, KeptRecords* carried = nullptr)
        : parent_(parent), answers_(carried == nullptr ? own_ : *carried) {}
    ReadCache(const ReadCache&) = delete;
    ReadCache& operator=(const ReadCache&) = delete;
    ~ReadCache() override = default;

    [[nodiscard]] std::optional<Bytes> get(ByteView key) const override {
        return bytes_in(share(key));
    }
    [[nodiscard]] SharedValue share(ByteView key) const override;

  private:
    // BOUND: answers kept; then it begins anew.
    static constexpr std::size_t kAnswersMax = 16'384;

    void note_table(ByteView table) const;

    const ReadView& parent_;
    KeptRecords own_{kAnswersMax};
    KeptRecords& answers_;
    // A trade asks about thirty things that hardly ever happen, such as freezes. An empty table answers for all its keys.
    mutable KeyNumbers tables_;           // that have lacked a key
    mutable std::vector<bool> is_empty_;  // by the table's number
    // Most absent keys concern one operation only. They replace each other here, by hash, and crowd out no record.
    static constexpr std::size_t kAbsentKeys = 1'024;
    mutable std::array<std::uint32_t, kAbsentKeys> absent_hashes_{};
    mutable std::array<Bytes, kAbsentKeys> absent_;
};

}  // namespace sanquan

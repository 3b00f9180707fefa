// ReadCache: remembers what a view answered, for as long as one block is executed.
//
// A block asks for the same few records again and again: roles, parameters, the exchange's keys.
// Deterministic and single-threaded; the parent must outlive it and must not change.
#pragma once

#include <optional>

#include "ledger/state/kept_records.h"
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
    [[nodiscard]] SharedValue share(ByteView key) const override { return look_up(split_key(key)); }
    [[nodiscard]] SharedValue look_up(RecordKey key) const override;
    // A trade asks about thirty things that hardly ever happen, such as freezes. An empty table answers for all its keys.
    [[nodiscard]] bool lacks(StateTable table) const override;

  private:
    // BOUND: answers kept.
    static constexpr std::size_t kAnswersMax = 16'384;

    [[nodiscard]] SharedValue ask_parent(RecordKey key, KeptRecords& answers) const;

    const ReadView& parent_;
    mutable KeptRecords own_{kAnswersMax};
    KeptRecords& answers_;
};

}  // namespace sanquan

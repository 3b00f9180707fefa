// One accepted operation on its way through the doors: what it wrote, and the state before and after it.
#pragma once

#include <algorithm>
#include <string_view>
#include <vector>

#include "contracts/core/contract.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::contracts {

// A record that the operation wrote. `before` is null if it is new, and `after` if it was deleted.
template <typename Record>
struct Written {
    std::string_view id;  // the key without its table
    Shared<Record> before;
    Shared<Record> after;
};

class Passage {
  public:
    // `start` is the overlay's position before the operation.
    Passage(const wire::Operation& op, const Context& ctx, Overlay& state, Overlay::Position start,
            Outcome& result)
        : operation(op),
          context(ctx),
          overlay(state),
          outcome(result),
          before_(state, start),
          keys_(state.unchecked_keys(start)) {}

    // A door reads the operation only for what its signers stated. What happened stands in the records.
    const wire::Operation& operation;
    const Context& context;
    Overlay& overlay;  // what a door writes passes no door
    Outcome& outcome;  // a door may add facts to the receipt

    [[nodiscard]] const ReadView& before() const { return before_; }

    // Calls `guard` once for each record of `table` that the operation wrote, until one is refused.
    template <typename Record, typename Guard>
    Verdict each(std::string_view table, const Guard& guard) {
        for (auto key = keys_.begin(); key != keys_.end(); ++key) {
            if (!is_in(table, *key) || std::find(keys_.begin(), key, *key) != key) {
                continue;
            }
            const Written<Record> written{key->substr(table.size() + 1),
                                          parsed<Record>(before_.share(*key)),
                                          parsed<Record>(overlay.share(*key))};
            if (Verdict verdict = guard(*this, written); verdict.refused()) {
                return verdict;
            }
        }
        return kPass;
    }

  private:
    class Before final : public ReadView {
      public:
        Before(const Overlay& overlay, Overlay::Position start)
            : overlay_(overlay), start_(start) {}
        [[nodiscard]] std::optional<Bytes> get(ByteView key) const override {
            return bytes_in(share(key));
        }
        [[nodiscard]] SharedValue share(ByteView key) const override {
            return overlay_.value_at(start_, key);
        }

      private:
        const Overlay& overlay_;
        Overlay::Position start_;
    };

    static bool is_in(std::string_view table, std::string_view key) {
        return key.size() > table.size() && key[table.size()] == '/' && key.starts_with(table);
    }

    template <typename Record>
    static Shared<Record> parsed(const SharedValue& value) {
        return value ? value->as<Record>() : nullptr;
    }

    Before before_;
    std::vector<ByteView> keys_;
};

}  // namespace sanquan::contracts

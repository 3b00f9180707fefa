// One accepted operation on its way through the doors: what it wrote, and the state before and after it.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "contracts/core/contract.h"
#include "contracts/doors/tables.h"
#include "contracts/policy/rule_book.h"
#include "contracts/rights/grant_chain.h"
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
          keys_(state.unchecked_keys(start)) {
        for (const ByteView key : keys_) {
            const std::uint64_t bit = bit_of(key.substr(0, key.find('/')));
            repeated_tables_ |= tables_ & bit;
            tables_ |= bit;
        }
    }

    // A door reads the operation only for what its signers stated. What happened stands in the records.
    const wire::Operation& operation;
    const Context& context;
    Overlay& overlay;  // what a door writes passes no door
    Outcome& outcome;  // a door may add facts to the receipt

    [[nodiscard]] const ReadView& before() const { return before_; }

    // Calls `guard` once for each record of `Table` (tables.h) that the operation wrote, until one is refused.
    // Most operations write none, so that case costs one comparison.
    template <typename Table, typename Guard>
    [[gnu::always_inline]] Verdict each(const Guard& guard) {
        return (tables_ & bit_of(Table::kWord)) == 0
                   ? kPass
                   : visit<typename Table::Record>(Table::kWord, guard);
    }

    // Returns `ask()`, whose answer cannot change within a block, and asks it only once in each.
    template <typename Ask>
    bool once_a_block(std::optional<bool> RuleBook::DoorSettings::* setting, const Ask& ask) const {
        if (context.rule_book == nullptr) {
            return ask();
        }
        std::optional<bool>& answer = context.rule_book->doors.*setting;
        if (!answer) {
            answer = ask();
        }
        return *answer;
    }

    // The chain of a grant that the operation used. Several doors ask for it, and its constraints can be large.
    const std::vector<GrantLink>& used_chain(std::string_view grant) {
        if (used_chain_.empty() || used_chain_.front().id != grant) {
            used_chain_ = grant_chain(overlay, grant);
        }
        return used_chain_;
    }

  private:
    template <typename Record, typename Guard>
    Verdict visit(std::string_view table, const Guard& guard) {
        const auto ask = [&] {
            return guard(*this, Written<Record>{latest_.key.substr(table.size() + 1),
                                                parsed<Record>(latest_.before),
                                                parsed<Record>(latest_.after)});
        };
        const std::uint64_t bit = bit_of(table);
        if ((repeated_tables_ & bit) == 0 && latest_.position == overlay.position() &&
            is_in(table, latest_.key)) {
            return ask();
        }
        for (auto key = keys_.begin(); key != keys_.end(); ++key) {
            if (!is_in(table, *key) || std::find(keys_.begin(), key, *key) != key) {
                continue;
            }
            const Overlay::Position now = overlay.position();
            latest_ = {*key, now, before_.share(*key), overlay.value_at(now, *key)};
            if (Verdict verdict = ask(); verdict.refused()) {
                return verdict;
            }
        }
        return kPass;
    }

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

    // Tables may share a bit. With these factors, none that a sale or an order writes does.
    static constexpr std::uint64_t bit_of(std::string_view table) {
        const std::size_t mixed = (table.size() * 4) +
                                  (std::size_t{static_cast<std::uint8_t>(table.front())} * 5) +
                                  static_cast<std::uint8_t>(table.back());
        return std::uint64_t{1} << (mixed % 64);
    }

    static bool is_in(std::string_view table, std::string_view key) {
        return key.size() > table.size() && key[table.size()] == '/' && key.starts_with(table);
    }

    template <typename Record>
    static Shared<Record> parsed(const SharedValue& value) {
        return value ? value->as<Record>() : nullptr;
    }

    Before before_;
    std::vector<ByteView> keys_;
    std::vector<GrantLink> used_chain_;
    std::uint64_t tables_ = 0;
    std::uint64_t repeated_tables_ = 0;  // with more than one write
    // One door after another asks for the same asset or order. It is read again only if a door wrote meanwhile.
    struct {
        ByteView key;
        Overlay::Position position = 0;
        SharedValue before;
        SharedValue after;
    } latest_;
};

}  // namespace sanquan::contracts

// The write set of one accepted operation: the records that it wrote, each with its value before
// and after. The registry hands it to every postcondition.
#pragma once

#include <bitset>
#include <optional>
#include <string_view>
#include <vector>

#include "contracts/core/contract.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/policy/rule_book.h"
#include "contracts/rights/grants/grant_chain.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::contracts {

// A record that the operation wrote. `before` is null if it is new, and `after` if it was deleted.
template <typename Record>
struct Written {
    std::string_view id;  // the key without its table
    Shared<Record> before;
    Shared<Record> after;
};

class WriteSet {
  public:
    // `start` is the overlay's position before the operation.
    WriteSet(const wire::Operation& op, const Context& ctx, Overlay& state, Overlay::Position start,
             Outcome& result)
        : operation(op),
          context(ctx),
          overlay(state),
          outcome(result),
          before_(state, start),
          keys_(state.unchecked_keys(start)) {
        for (const RecordKey& key : keys_) {
            tables_[number_of(key.table)] = true;
        }
    }

    // Read the operation only for what its signers stated. Take its effects from the records.
    const wire::Operation& operation;
    const Context& context;
    Overlay& overlay;  // what a postcondition writes is not checked again
    Outcome& outcome;  // a postcondition may add facts to the receipt

    [[nodiscard]] const ReadView& before() const { return before_; }

    // Calls `guard` once for each record of `Table` (core/tables.h) that the operation wrote, until one is refused.
    // Most operations write none, so that case costs one comparison.
    template <typename Table, typename Guard>
    [[gnu::always_inline]] Verdict each(const Guard& guard) {
        return tables_[number_of(Table::kTable)] ? visit<Table>(guard) : kPass;
    }

    // Returns `ask()`, whose answer cannot change within a block, and asks it only once in each.
    template <typename Ask>
    bool once_a_block(std::optional<bool> RuleBook::PostconditionSettings::* setting,
                      const Ask& ask) const {
        if (context.rule_book == nullptr) {
            return ask();
        }
        std::optional<bool>& answer = context.rule_book->postconditions.*setting;
        if (!answer) {
            answer = ask();
        }
        return *answer;
    }

    // The chain of a grant that the operation used. Several postconditions ask for it, and its constraints can be large.
    const std::vector<GrantLink>& used_chain(std::string_view grant) {
        if (used_chain_.empty() || used_chain_.front().id != grant) {
            used_chain_ = grant_chain(overlay, grant);
        }
        return used_chain_;
    }

  private:
    template <typename Table, typename Guard>
    Verdict visit(const Guard& guard) {
        using Record = typename Table::Record;
        for (const RecordKey& key : keys_) {
            if (key.table == Table::kTable) {
                read(key);
                SANQUAN_TRY_PASS(
                    guard(*this, Written<Record>{key.id, parsed<Record>(latest_.before),
                                                 parsed<Record>(latest_.after)}));
            }
        }
        return kPass;
    }

    // Several postconditions read the same asset or order in turn, so the last record is cached
    // until one of them writes.
    void read(const RecordKey& key) {
        if (latest_.key != &key || latest_.position != overlay.position()) {
            latest_ = {&key, overlay.position(), before_.look_up(key), overlay.look_up(key)};
        }
    }

    class Before final : public ReadView {
      public:
        Before(const Overlay& overlay, Overlay::Position start)
            : overlay_(overlay), start_(start) {}
        [[nodiscard]] std::optional<Bytes> get(ByteView key) const override {
            return bytes_in(share(key));
        }
        [[nodiscard]] SharedValue share(ByteView key) const override {
            return look_up(split_key(key));
        }
        [[nodiscard]] SharedValue look_up(RecordKey key) const override {
            return overlay_.value_at(start_, key);
        }

      private:
        const Overlay& overlay_;
        Overlay::Position start_;
    };

    template <typename Record>
    static Shared<Record> parsed(const SharedValue& value) {
        return value ? parsed_in<Record>(*value) : nullptr;
    }

    Before before_;
    std::vector<RecordKey> keys_;
    std::bitset<kStateTables> tables_;  // of those keys
    std::vector<GrantLink> used_chain_;
    struct {
        const RecordKey* key = nullptr;
        Overlay::Position position = 0;
        SharedValue before;
        SharedValue after;
    } latest_;
};

}  // namespace sanquan::contracts

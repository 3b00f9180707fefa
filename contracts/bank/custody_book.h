// Writes a custody account's statement lines and payouts (withdrawals to a bank account). Nothing
// else writes them, so the account's totals and its lists of open items always match them. Pure.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "contracts/core/contract.h"
#include "ledger/codec/bank.pb.h"

namespace sanquan::contracts {

inline bool is_payout_open(const wire::PayoutRecord& payout) {
    return payout.status() == wire::PAYOUT_REQUESTED || payout.status() == wire::PAYOUT_FILED;
}

// Reclassifies the line as `kind`, and clears the other fields of its meaning.
inline wire::LineMeaning& restate(wire::BankLineRecord& line, wire::LineKind kind) {
    wire::LineMeaning& meaning = *line.mutable_entry()->mutable_meaning();
    meaning.Clear();
    meaning.set_kind(kind);
    return meaning;
}

// Adds the item to the sum that it belongs to, or with a `sign` of -1 takes it out.
void count_line(wire::CustodyRecord& sums, const wire::BankLineRecord& line, int sign);
void count_payout(wire::CustodyRecord& sums, const wire::PayoutRecord& payout, int sign);

// Makes one operation's changes to an existing account. The "head" is the record with the account's
// totals, which close() stores.
class CustodyBook {
  public:
    CustodyBook(Overlay& overlay, const Context& context, ByteView currency, ByteView bank);

    [[nodiscard]] const Context& context() const { return context_; }
    [[nodiscard]] const std::string& currency() const { return head_.terms().currency(); }
    wire::CustodyRecord& head() { return head_; }

    // An absent record reads as an empty one.
    [[nodiscard]] wire::BankLineRecord line(std::uint64_t number) const;
    [[nodiscard]] wire::PayoutRecord payout(ByteView id) const;
    void put(const wire::BankLineRecord& line);
    void put(const std::string& id, wire::PayoutRecord payout);

    // These change the supply together with the member's balance.
    wire::CreditRecord give(const std::string& member, std::int64_t sum);
    void take(const std::string& member, std::int64_t sum);

    // Stores the head. The outcome names the member whose balance changed, or else the bank.
    Outcome close(std::vector<Fact> facts);

  private:
    void set_listed(ByteView key, const std::string& subject, bool was, bool is);

    Overlay& overlay_;
    const Context& context_;
    wire::CustodyRecord head_;
    std::string member_;
    std::int64_t moved_ = 0;
    TimeMs due_ = {};  // of open payouts, worked out once for a whole file
};

}  // namespace sanquan::contracts

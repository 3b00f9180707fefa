// Bounds the records that one organisation adds in a day.
//
// It counts the keys that an operation created, so it covers every contract without their help. apply_block makes one per
// transaction: a batch of sales reads and writes the count once. Pure.
#pragma once

#include <cstdint>

#include "contracts/core/contract.h"
#include "contracts/invariants/invariant.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::contracts {

// Whether the sender's role earns the higher quota, in the whole network or in `sector`, which may be empty.
bool has_office_quota(const ReadView& view, const Context& context, ByteView sector);

// Whether the operation only defends or ends something that exists. A spent quota must not cost anybody a deadline.
bool is_free_of_quota(const wire::Operation& operation);

class DailyQuota {
  public:
    DailyQuota(const Context& context, Overlay& overlay) : context_(context), overlay_(overlay) {}

    // Counts the keys that `changes` created against the sender. After kDailyQuota the caller rolls them back.
    Verdict spend(const Changes& changes);
    // Writes the count, if anything was spent.
    void save();

  private:
    void load_today();
    void raise_for_office(const Changes& changes);

    const Context& context_;
    Overlay& overlay_;
    wire::QuotaRecord today_;
    std::uint64_t limit_ = 0;  // 0: not loaded yet
    bool is_spent_ = false;
};

}  // namespace sanquan::contracts

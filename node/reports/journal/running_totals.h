// A meter, a deposit and a series keep only totals, so the figures of a row are what its operation added to them. Pure.
#pragma once

#include <cstdint>
#include <optional>

#include "ledger/codec/calls.pb.h"
#include "ledger/codec/escrow.pb.h"
#include "ledger/codec/transaction.pb.h"
#include "ledger/state/read_view.h"
#include "node/reports/journal/row.h"

namespace sanquan::journal {

class RunningTotals {
  public:
    RunningTotals(const wire::Operation& operation, const ReadView& before);

    // Sets the kind, the amount and the detail of a row that is described and has its movements.
    void count(const ReadView& after, Row& row) const;

  private:
    std::optional<wire::MeterRecord> meter_;
    std::optional<wire::DepositRecord> deposit_;
    std::optional<std::uint32_t> editions_;  // before an operation that may publish one
};

}  // namespace sanquan::journal

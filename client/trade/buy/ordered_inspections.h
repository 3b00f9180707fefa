// The inspections on which a buyer ordered. A seller can replace or withdraw its own once it has the order. One thread.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "client/api/answers.h"
#include "client/trade/buy/order.h"
#include "client/trade/signed_inspection.h"

namespace sanquan::trade {

// All that were ever made in this form, oldest first.
Result<std::vector<api::StatementRecord>> load_asset_statements(Ledger& ledger,
                                                                const std::string& form,
                                                                const std::string& asset);
bool stood_before(const api::StatementRecord& statement, std::uint64_t moment_ms);
// A node unpacks only the statements in force. This reads as much of any other as a comparison needs.
SignedInspection unpacked_inspection(const api::StatementRecord& statement);

class OrderedInspections {
  public:
    OrderedInspections(Ledger& ledger, const Order& order) : ledger_(ledger), order_(order) {}

    // What was signed about the file of `told` when the order was placed. If nothing was, what is signed now.
    Result<std::optional<SignedInspection>> load(const FileInspections& told);

  private:
    Status load_statements();

    Ledger& ledger_;
    const Order& order_;
    bool is_loaded_ = false;
    std::vector<api::StatementRecord> statements_;  // in force at the order, oldest first
};

}  // namespace sanquan::trade

// A final transaction as far as a viewer may see it (D9).
//
// A batch holds trades of many: whoever is named in one of them learns neither price nor party of the others. Each
// operation stands at its own place, in full or as a kind with the code of its result.
#pragma once

#include <boost/json/object.hpp>
#include <vector>

#include "ledger/codec/block.pb.h"
#include "ledger/codec/transaction.pb.h"
#include "node/gateway/access/viewer.h"

namespace sanquan::node {

// What one token pays of finding out who may see what.
constexpr double kOperationsPerToken = 32;

// Whether the viewer signed the transaction, is named in the operation or its result (if there is one), may see an asset
// that the operation concerns in full (unless it only drafts), or sees everything.
bool sees_operation(const StateSnapshot& state, const wire::TransactionBody& body, int index,
                    const wire::OperationResult* result, const MaybeViewer& viewer);

// Of a body and a receipt that outlive it.
class TransactionView {
  public:
    TransactionView(const StateSnapshot& state, const wire::TransactionBody& body,
                    const wire::Receipt& receipt, const MaybeViewer& viewer);

    [[nodiscard]] bool sees_all() const;
    [[nodiscard]] bool sees_any() const;
    // The body, for those who see any of it: null stands for what is in an operation that they may not see.
    [[nodiscard]] boost::json::object transaction() const;
    // receipt_summary() with the facts of what the viewer sees; for those who see nothing the summary alone.
    [[nodiscard]] boost::json::object receipt() const;

    // Whether the viewer may have the receipt's voucher, which shows the results of all operations; kForbidden.
    [[nodiscard]] Status check_provable() const;
    // Tokens that it costs to find out who may see what (Answer::work).
    [[nodiscard]] double work() const;

  private:
    const wire::TransactionBody& body_;
    const wire::Receipt& receipt_;
    std::vector<bool> seen_;  // by operation
};

}  // namespace sanquan::node

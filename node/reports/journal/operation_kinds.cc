// The kind of row that each operation makes: the column `journal` of operations.def, which two operations refine.
#include "node/reports/journal/describe.h"

namespace sanquan::journal {

Kind kind_of(const wire::Operation& operation) {
    if (operation.record_use().has_paid()) {
        return Kind::kPaidUse;
    }
    if (operation.resolve_complaint().refund()) {
        return Kind::kRefund;
    }
    // NOLINTBEGIN(bugprone-branch-clone): neighbours in the table often make the same kind of row
    switch (operation.kind_case()) {
#define SANQUAN_OPERATION(Message, field, rule, since, row_kind, ...) \
    case wire::Operation::k##Message:                                 \
        return Kind::row_kind;
#include "ledger/model/operations.def"
#undef SANQUAN_OPERATION
        case wire::Operation::KIND_NOT_SET:
            break;
    }
    // NOLINTEND(bugprone-branch-clone)
    return Kind::kRefusal;
}

}  // namespace sanquan::journal

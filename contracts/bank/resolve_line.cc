// ResolveLine 处理挂账流水: a person at the bank says what a booked line is.
#include "contracts/bank/custody.h"
#include "contracts/bank/custody_book.h"
#include "contracts/bank/lines.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "ledger/model/bank_keys.h"

namespace sanquan::contracts {

Verdict ResolveLineContract::preflight(const Operation& operation, const Context& /*context*/) {
    return check_meaning(operation.meaning());
}

Verdict ResolveLineContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& [operation, context] = stage;
    SANQUAN_TRY_PASS(require_own_custody(view, context, operation.currency()));
    const auto line = peek<wire::BankLineRecord>(
        view, keys::bank_line(operation.currency(), context.sender, operation.line()));
    SANQUAN_TRY_PASS(require_loose_line(line.get(), operation.line()));
    return require_meaning(view, context, operation.currency(), line->open(), operation.meaning());
}

Outcome ResolveLineContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& [operation, context] = stage;
    CustodyBook book(overlay, context, operation.currency(), context.sender);
    return give_meaning(book, book.line(operation.line()), operation.meaning());
}

}  // namespace sanquan::contracts

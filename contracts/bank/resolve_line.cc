// ResolveLine 处理挂账流水: a person at the bank says what a booked line is. A successor does so for a dismissed bank.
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
    const std::string bank = bank_meant(operation, context.sender);
    SANQUAN_TRY_PASS(require_keeper(view, context, bank));
    SANQUAN_TRY_PASS(require_custody(view, operation.currency(), bank));
    // No payout leaves a dismissed bank's account. The successor makes the transfer, and books both lines by hand.
    if (bank != context.sender && operation.meaning().kind() == wire::LINE_SENT_BACK) {
        return refuse(Code::kBadChoice, {fact("field", "kind")}, {fact("kind", "LINE_BY_HAND")});
    }
    const auto line = peek<wire::BankLineRecord>(
        view, keys::bank_line(operation.currency(), bank, operation.line()));
    SANQUAN_TRY_PASS(require_loose_line(line.get(), operation.line()));
    return require_meaning(view, context, operation.currency(), bank, line->open(),
                           operation.meaning());
}

Outcome ResolveLineContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& [operation, context] = stage;
    CustodyBook book(overlay, context, operation.currency(), bank_meant(operation, context.sender));
    return give_meaning(book, book.line(operation.line()), operation.meaning());
}

}  // namespace sanquan::contracts

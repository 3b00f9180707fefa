// BookLine 流水入账: the next line of the custody account's statement. Its number and its balance must continue the chain, so
// neither a repeated import nor a second clerk books it again.
#include <utility>

#include "contracts/bank/custody.h"
#include "contracts/bank/custody_book.h"
#include "contracts/bank/lines.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"

namespace sanquan::contracts {

Verdict BookLineContract::preflight(const Operation& operation, const Context& context) {
    if (operation.change() == 0) {
        return refuse(Code::kAmountZero, {fact("line", operation.line())});
    }
    SANQUAN_TRY_PASS(check_bank_sum("change", operation.change()));
    SANQUAN_TRY_PASS(check_bank_sum("balance", operation.balance()));
    SANQUAN_TRY_PASS(check_bank_day(operation.day(), 1, latest_line_day(context)));
    SANQUAN_TRY_PASS(check_digest("payer", operation.payer()));
    return check_meaning(operation.meaning());
}

Verdict BookLineContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& [operation, context] = stage;
    const std::string& currency = operation.currency();
    SANQUAN_TRY_PASS(require_own_custody(view, context, currency));
    const auto head = peek_existing<tables::Custody>(view, currency, context.sender);
    if (operation.line() != head->lines() + 1) {
        return refuse(Code::kLineOutOfTurn, {fact("line", operation.line())},
                      {fact("line", head->lines() + 1)});
    }
    SANQUAN_TRY_PASS(check_bank_day(operation.day(), head->day(), operation.day()));
    if (const std::int64_t next = head->balance() + operation.change();
        operation.balance() != next) {
        return refuse(Code::kBalanceJumps,
                      {fact("line", operation.line()), fact("currency", currency),
                       bank_sum_fact("balance", operation.balance())},
                      {bank_sum_fact("balance", next)});
    }
    return require_meaning(view, context, currency, context.sender, operation.change(),
                           operation.meaning());
}

Outcome BookLineContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& [operation, context] = stage;
    CustodyBook book(overlay, context, operation.currency(), context.sender);
    book.head().set_lines(operation.line());
    book.head().set_day(operation.day());
    book.head().set_balance(operation.balance());
    wire::BankLineRecord line;
    *line.mutable_entry() = operation;
    line.set_booked_ms(context.time.value);
    line.set_open(operation.change());
    return give_meaning(book, std::move(line), operation.meaning());
}

}  // namespace sanquan::contracts

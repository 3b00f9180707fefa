// CloseBankDay 日终对账: the bank signs the balance that its booked lines lead to. It states nothing else, because the ledger
// works out the surplus or the shortfall.
#include <algorithm>

#include "contracts/bank/custody.h"
#include "contracts/bank/custody_book.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/periods.h"
#include "contracts/core/records.h"
#include "ledger/model/bank_keys.h"

namespace sanquan::contracts {

Verdict CloseBankDayContract::preflight(const Operation& operation, const Context& context) {
    return check_bank_day(operation.day(), 1, latest_line_day(context));
}

Verdict CloseBankDayContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& [operation, context] = stage;
    SANQUAN_TRY_PASS(require_own_custody(view, context, operation.currency()));
    const auto head = peek_existing<tables::Custody>(view, operation.currency(), context.sender);
    if (operation.lines() != head->lines()) {
        return refuse(Code::kLineOutOfTurn, {fact("line", operation.lines())},
                      {fact("line", head->lines())});
    }
    if (operation.balance() != head->balance()) {
        return refuse(
            Code::kBalanceJumps,
            {fact("currency", operation.currency()), bank_sum_fact("balance", operation.balance())},
            {bank_sum_fact("balance", head->balance())});
    }
    // SECURITY: a day that is signed in advance would silence the alert for a missing one.
    return check_bank_day(operation.day(), std::max(head->day(), head->closed_day()),
                          std::max<std::uint64_t>(calendar_day(context.time), head->day()));
}

Outcome CloseBankDayContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& [operation, context] = stage;
    const std::string& currency = operation.currency();
    CustodyBook book(overlay, context, currency, context.sender);
    const Bytes key = keys::bank_day(currency, context.sender, operation.day());
    auto result = load<wire::BankDayRecord>(overlay, key).value_or(wire::BankDayRecord());
    if (!result.has_custody()) {
        result.set_previous_day(book.head().closed_day());
    }
    book.head().set_closed_day(operation.day());
    book.head().set_closed_ms(context.time.value);
    const wire::Cover cover = cover_of(overlay, context.rules, context.time, currency);
    *result.mutable_custody() = book.head();
    *result.mutable_cover() = cover;
    *result.mutable_worst_shortfall() = make_money(
        currency, std::max(amount_of(result.worst_shortfall()), amount_of(cover.shortfall())));
    store(overlay, key, result);
    return book.close({bank_day_fact("day", operation.day()), bank_sum_fact("funds", cover.funds()),
                       fact("surplus", amount_of(cover.surplus())),
                       fact("shortfall", amount_of(cover.shortfall()))});
}

}  // namespace sanquan::contracts

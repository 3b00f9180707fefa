// RequestPayout 申请出金: the sum leaves the balance and the supply at once, and the custody account owes it until it is paid.
#include <utility>

#include "contracts/bank/custody.h"
#include "contracts/bank/custody_book.h"
#include "contracts/bank/payouts.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/money/balances.h"
#include "contracts/money/supply.h"
#include "contracts/parties/commitments.h"
#include "ledger/model/bank_keys.h"

namespace sanquan::contracts {
namespace {

constexpr ByteView kPayoutReference = "payout";

}  // namespace

Verdict RequestPayoutContract::preflight(const Operation& operation, const Context& /*context*/) {
    SANQUAN_TRY_PASS(check_money(operation.money()));
    const Amount amount = amount_of(operation.money());
    if (amount.is_zero()) {
        return refuse(Code::kAmountZero, {fact("amount", amount)});
    }
    if (amount > positive_part(kBankSumMax)) {
        return refuse(Code::kAmountOverflow, {fact("amount", amount)},
                      {bank_sum_fact("amount_at_most", kBankSumMax)});
    }
    return check_reference(operation.reference());
}

Verdict RequestPayoutContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& [operation, context] = stage;
    const std::string& currency = operation.money().currency();
    SANQUAN_TRY_PASS(
        require_unused_reference(view, context, kPayoutReference, operation.reference()));
    const auto accounts = accounts_of(view, context.time, context.sender, currency);
    const Fact command = fact("command", "sanquan bank account");
    if (!accounts) {
        return refuse(Code::kAccountUnregistered, {fact("currency", currency)}, {command});
    }
    const std::string& bank = account_in_force(*accounts, context.time).bank();
    if (!is_bank_in_office(view, context.time, bank)) {
        return refuse(Code::kCustodyUnknown, {fact("bank", bank)}, {command});
    }
    SANQUAN_TRY_PASS(require_custody(view, currency, bank));
    SANQUAN_TRY_PASS(require_new(view, keys::payout(new_payout_id(context))));
    SANQUAN_TRY_PASS(require_funds(view, context.sender, operation.money()));
    return require_debt_covered(view, context, context.sender, operation.money());
}

Outcome RequestPayoutContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& [operation, context] = stage;
    const std::string& currency = operation.money().currency();
    const auto accounts = accounts_of(overlay, context.time, context.sender, currency);
    SANQUAN_ASSERT(accounts.has_value());
    const wire::RegisteredAccount& account = account_in_force(*accounts, context.time);
    wire::PayoutRecord payout;
    payout.set_member(context.sender);
    *payout.mutable_money() = operation.money();
    payout.set_account(account.account());
    payout.set_reference(operation.reference());
    CustodyBook book(overlay, context, currency, account.bank());
    book.take(context.sender, bank_sum(operation.money()));
    const std::string id = open_payout(book, std::move(payout));
    use_reference(overlay, context, kPayoutReference, operation.reference(), id);
    return {id, book.close({fact("payout", id), fact("bank", account.bank())}).facts};
}

}  // namespace sanquan::contracts

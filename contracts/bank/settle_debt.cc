// SettleDebt 清偿欠款: the member's corrections take what they could not take before, oldest first. Two offices signed each
// of them, so a bank needs nobody else now. An appeal that succeeds gives this money back too.
#include <algorithm>

#include "contracts/bank/custody.h"
#include "contracts/bank/custody_book.h"
#include "contracts/bank/debts.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/money/balances.h"
#include "contracts/money/supply.h"
#include "ledger/model/bank_keys.h"

namespace sanquan::contracts {
namespace {

// Returns what it took.
Amount collect_correction(Overlay& overlay, const Context& context, const std::string& id) {
    auto correction = load_existing<wire::CorrectionRecord>(overlay, keys::correction(id));
    const std::string& currency = correction.terms().money().currency();
    const Amount part =
        std::min(untaken(correction), balance_of(overlay, correction.member(), currency));
    if (part.is_zero()) {
        return part;
    }
    const wire::Money money = make_money(currency, part);
    if (correction.terms().reference().empty()) {
        CustodyBook book(overlay, context, currency, correction.bank());
        book.take(correction.member(), bank_sum(money));
        book.head().set_unrecovered(book.head().unrecovered() - bank_sum(money));
        book.close({});
    } else {
        redeem_from(overlay, correction.member(), money);
    }
    *correction.mutable_taken() = make_money(currency, *amount_of(correction.taken()).plus(part));
    store(overlay, keys::correction(id), correction);
    return part;
}

}  // namespace

Verdict SettleDebtContract::preflight(const Operation& operation, const Context& /*context*/) {
    return operation.member().empty() ? refuse(Code::kMissingField, {fact("field", "member")})
                                      : kPass;
}

Verdict SettleDebtContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& [operation, context] = stage;
    if (context.sender != operation.member()) {
        SANQUAN_TRY_PASS(require_role(view, context, wire::SETTLEMENT_BANK));
    }
    SANQUAN_TRY_PASS(require_currency(view, operation.currency()));
    if (!exists<tables::BankDebt>(view, operation.member(), operation.currency())) {
        return refuse(Code::kNoDebt, {fact("currency", operation.currency())});
    }
    return require_funds(view, operation.member(), make_money(operation.currency(), Amount(1)));
}

Outcome SettleDebtContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& [operation, context] = stage;
    const std::string& member = operation.member();
    const std::string& currency = operation.currency();
    const wire::DebtRecord debt = *peek_existing<tables::BankDebt>(overlay, member, currency);
    Amount paid;
    for (const std::string& id : debt.corrections()) {
        paid = *paid.plus(collect_correction(overlay, context, id));
    }
    const std::string& oldest = debt.corrections(0);
    note_debt(overlay, oldest, *peek_existing<tables::Correction>(overlay, oldest));
    return {oldest,
            {fact("currency", currency), fact("member", member), fact("amount", paid),
             fact("balance", balance_of(overlay, member, currency)),
             fact("debt", *amount_of(debt.owed()).minus(paid))}};
}

}  // namespace sanquan::contracts

// FilePayouts 生成付款文件: from now on, these payouts can be neither cancelled nor put into another file.
#include <utility>

#include "contracts/bank/custody.h"
#include "contracts/bank/custody_book.h"
#include "contracts/bank/payouts.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/money/supply.h"
#include "ledger/model/bank_keys.h"

namespace sanquan::contracts {

Verdict FilePayoutsContract::preflight(const Operation& operation, const Context& /*context*/) {
    if (operation.mark().size() > kDigestBytes) {
        return refuse(Code::kTooLong, {fact("field", "mark")}, {fact("at_most", kDigestBytes)});
    }
    return check_payout_list(operation.payouts());
}

Verdict FilePayoutsContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& [operation, context] = stage;
    SANQUAN_TRY_PASS(require_own_custody(view, context, operation.currency()));
    const auto head = peek_existing<tables::Custody>(view, operation.currency(), context.sender);
    if (operation.file() != head->files() + 1) {
        return refuse(Code::kFileOutOfTurn, {fact("file", operation.file())},
                      {fact("file", head->files() + 1)});
    }
    for (const std::string& id : operation.payouts()) {
        SANQUAN_TRY_PASS(require_own_payout(view, context.sender, operation.currency(), id));
        const auto payout = peek_existing<tables::Payout>(view, id);
        if (payout->status() != wire::PAYOUT_REQUESTED) {
            return refuse_payout_status(id, *payout);
        }
        if (!payout->member().empty()) {
            SANQUAN_TRY_PASS(require_active(view, context, payout->member()));
            // The mistaken credit may have been in this payout when it was corrected.
            SANQUAN_TRY_PASS(require_debt_covered(view, context, payout->member(),
                                                  make_money(operation.currency(), Amount())));
        }
    }
    return kPass;
}

Outcome FilePayoutsContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& [operation, context] = stage;
    CustodyBook book(overlay, context, operation.currency(), context.sender);
    book.head().set_files(operation.file());
    std::int64_t total = 0;
    for (const std::string& id : operation.payouts()) {
        wire::PayoutRecord payout = book.payout(id);
        payout.set_status(wire::PAYOUT_FILED);
        payout.set_file(operation.file());
        total += bank_sum(payout.money());
        book.put(id, std::move(payout));
    }
    wire::PayoutFileRecord file;
    *file.mutable_payouts() = operation.payouts();
    file.set_mark(operation.mark());
    file.set_time_ms(context.time.value);
    store(overlay, keys::payout_file(operation.currency(), context.sender, operation.file()), file);
    return book.close({fact("file", operation.file()), bank_sum_fact("total", total)});
}

}  // namespace sanquan::contracts

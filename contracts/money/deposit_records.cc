#include "contracts/money/deposit_records.h"

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"

namespace sanquan::contracts {

Shared<wire::DepositRecord> find_deposit(const ReadView& view, std::string_view order) {
    return peek<tables::Deposit>(view, order);
}

wire::DepositStatus deposit_status(const ReadView& view, std::string_view order) {
    const auto deposit = find_deposit(view, order);
    return deposit ? deposit->status() : wire::DEPOSIT_STATUS_UNSPECIFIED;
}

Amount rest_of_deposit(const wire::DepositRecord& deposit) {
    const Amount undrawn = *amount_of(deposit.price()).minus(amount_of(deposit.drawn()));
    return *undrawn.minus(amount_of(deposit.refunded()));
}

Verdict require_calls_covered(const ReadView& view, std::string_view order) {
    const wire::DepositStatus status = deposit_status(view, order);
    if (status == wire::DEPOSIT_DISPUTED) {
        return refuse(Code::kCallsDisputed, {fact("order", order)},
                      {fact("operation", "withdraw_complaint")});
    }
    return status == wire::DEPOSIT_RETURNED ? refuse(Code::kNoDeposit, {fact("order", order)})
                                            : kPass;
}

}  // namespace sanquan::contracts

// OpenCustody 开立存管账户: a settlement bank publishes the account that members pay into.
#include <utility>

#include "contracts/bank/custody.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "ledger/model/bank_keys.h"

namespace sanquan::contracts {
namespace {

// BOUND: a day's result reads every account of the currency.
constexpr int kCustodiansMax = 32;

Verdict check_custody_detail(const char* field, ByteView text, std::size_t bytes_max) {
    return text.empty() ? refuse(Code::kMissingField, {fact("field", field)})
                        : check_optional_name(field, text, bytes_max);
}

}  // namespace

Verdict OpenCustodyContract::preflight(const Operation& operation, const Context& context) {
    SANQUAN_TRY_PASS(
        check_custody_detail("account_name", operation.account_name(), limits::kNameBytesMax));
    SANQUAN_TRY_PASS(check_custody_detail("account_number", operation.account_number(),
                                          limits::kIdentifierBytesMax));
    SANQUAN_TRY_PASS(check_optional_name("branch", operation.branch(), limits::kNameBytesMax));
    SANQUAN_TRY_PASS(check_bank_sum("opening", operation.opening()));
    // An account that is opened with the evening's balance begins the next day.
    return check_bank_day(operation.day(), 0, latest_line_day(context) + 1);
}

Verdict OpenCustodyContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& [operation, context] = stage;
    SANQUAN_TRY_PASS(require_role(view, context, wire::SETTLEMENT_BANK));
    SANQUAN_TRY_PASS(require_currency(view, operation.currency()));
    const auto list = peek<tables::Custodians>(view, operation.currency());
    if (list && list->banks_size() >= kCustodiansMax &&
        !exists<tables::Custody>(view, operation.currency(), context.sender)) {
        return refuse(Code::kTooLong, {fact("field", "banks")},
                      {bank_sum_fact("at_most", kCustodiansMax)});
    }
    return kPass;
}

Outcome OpenCustodyContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& [operation, context] = stage;
    const Bytes key = keys::custody(operation.currency(), context.sender);
    auto head = load<wire::CustodyRecord>(overlay, key).value_or(wire::CustodyRecord());
    if (head.bank().empty()) {
        head.set_bank(context.sender);
        head.set_opened_ms(context.time.value);
        const Bytes list_key = keys::custodians(operation.currency());
        auto list =
            load<wire::CustodiansRecord>(overlay, list_key).value_or(wire::CustodiansRecord());
        insert_ascending(*list.mutable_banks(), context.sender);
        store(overlay, list_key, list);
    }
    wire::OpenCustody terms = operation;
    if (head.lines() == 0) {
        head.set_balance(terms.opening());
        head.set_day(terms.day());
    } else {
        terms.set_opening(head.terms().opening());
        terms.set_day(head.terms().day());
    }
    *head.mutable_terms() = std::move(terms);
    store(overlay, key, head);
    return {context.sender,
            {fact("currency", operation.currency()), bank_sum_fact("balance", head.balance())}};
}

}  // namespace sanquan::contracts

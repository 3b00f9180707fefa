// RegisterAccount 登记收款账户: where the sender's payouts go. A change waits, so that the company can notice and withdraw one
// that a thief made.
#include "contracts/bank/custody.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/core/working_days.h"
#include "contracts/parties/commitments.h"
#include "ledger/model/bank_keys.h"

namespace sanquan::contracts {
namespace {

// Empty unless exactly one bank in office fits.
std::string paying_bank(const ReadView& view, TimeMs now, const wire::RegisterAccount& terms) {
    auto accounts = custody_accounts(view, terms.currency());
    std::erase_if(accounts, [&](const wire::CustodyRecord& account) {
        return (!terms.bank().empty() && terms.bank() != account.bank()) ||
               !is_bank_in_office(view, now, account.bank());
    });
    return accounts.size() == 1 ? accounts.front().bank() : std::string();
}

// Returns the sender's accounts. A change whose waiting time is over has moved from `next` to
// `current`.
wire::BankAccountRecord present_accounts(const ReadView& view, const Context& context,
                                         ByteView currency) {
    auto record = accounts_of(view, context.time, context.sender, currency)
                      .value_or(wire::BankAccountRecord());
    if (record.has_next() && record.next().from_ms() <= context.time.value) {
        *record.mutable_current() = record.next();
        record.clear_next();
    }
    return record;
}

TimeMs account_wait_end(const ReadView& view, const Context& context) {
    return reach_working_day(
        view, context,
        TimeMs{context.time.value + parameter(view, context, Parameter::kAccountWaitMs)});
}

}  // namespace

Verdict RegisterAccountContract::preflight(const Operation& operation, const Context& /*context*/) {
    return operation.account().empty() ? kPass : check_digest("account", operation.account());
}

Verdict RegisterAccountContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& [operation, context] = stage;
    const Fact currency = fact("currency", operation.currency());
    if (operation.account().empty()) {
        return present_accounts(view, context, operation.currency()).has_next()
                   ? kPass
                   : refuse(Code::kAccountUnregistered, {currency, fact("waiting_change", "none")});
    }
    return paying_bank(view, context.time, operation).empty()
               ? refuse(Code::kCustodyUnknown, {fact("bank", operation.bank()), currency})
               : kPass;
}

Outcome RegisterAccountContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& [operation, context] = stage;
    wire::BankAccountRecord record = present_accounts(overlay, context, operation.currency());
    const bool is_change = !operation.account().empty() && record.has_current() &&
                           record.current().account() != operation.account();
    if (!is_change) {
        record.clear_next();
    }
    wire::RegisteredAccount& account =
        is_change ? *record.mutable_next() : *record.mutable_current();
    if (!operation.account().empty()) {
        account.set_bank(paying_bank(overlay, context.time, operation));
        if (account.account() != operation.account()) {
            account.set_account(operation.account());
            account.set_from_ms(
                (is_change ? account_wait_end(overlay, context) : context.time).value);
        }
    }
    store(overlay, keys::bank_account(context.sender, operation.currency()), record);
    return {context.sender,
            {fact("bank", account.bank()), fact("from", TimeMs{account.from_ms()})}};
}

}  // namespace sanquan::contracts

// The statements by which an organisation asks a bank or an exchange for something, as the list of tasks and the
// command line read them. No rule depends on this file. Any thread.
#pragma once

#include <string_view>

#include "ledger/base/amount.h"
#include "ledger/codec/operations_policy.pb.h"

namespace sanquan {

constexpr std::string_view kMembershipRequestForm = "membership-request";
constexpr std::string_view kDepositNoticeForm = "deposit-notice";
constexpr std::string_view kWithdrawalRequestForm = "withdrawal-request";
constexpr std::string_view kAccountDecisionForm = "account-decision";

// The sum of a deposit or a withdrawal. For any other statement, it has no currency.
inline wire::Money requested_money(const wire::MakeStatement& terms) {
    wire::Money money;
    if (terms.form() != kDepositNoticeForm && terms.form() != kWithdrawalRequestForm) {
        return money;
    }
    for (const wire::Fact& field : terms.values()) {
        const std::size_t blank = field.value().find(' ');
        const auto amount = Amount::parse(field.value().substr(0, blank));
        if (field.name() == "amount" && amount && blank != std::string_view::npos) {
            money.set_amount(amount->encode());
            money.set_currency(field.value().substr(blank + 1));
        }
    }
    return money;
}

inline bool is_account_request(const wire::MakeStatement& terms) {
    return terms.form() == kMembershipRequestForm || !requested_money(terms).currency().empty();
}

}  // namespace sanquan

#include "contracts/bank/custody.h"

#include <algorithm>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/periods.h"
#include "contracts/core/records.h"
#include "contracts/money/supply.h"
#include "ledger/model/bank_keys.h"

namespace sanquan::contracts {
namespace {

// BOUND: the sums of all accounts of a currency can be added without overflow.
constexpr std::int64_t kCustodyTotalMax = 100 * kBankSumMax;

}  // namespace

bool is_bank_in_office(const ReadView& view, TimeMs now, ByteView bank) {
    const auto role = peek<wire::RoleRecord>(view, keys::role(bank, wire::SETTLEMENT_BANK));
    return role && (role->valid_until_ms() == 0 || now.value < role->valid_until_ms());
}

bool succeeds_bank(const ReadView& view, TimeMs now, ByteView successor, ByteView bank) {
    return is_bank_in_office(view, now, successor) && !is_bank_in_office(view, now, bank);
}

bool regulates_banks(const ReadView& view, const Context& context, ByteView organisation) {
    return holds_role(view, context, organisation, wire::INFORMATISATION_AUTHORITY) ||
           holds_role(view, context, organisation, wire::OFFICE) ||
           holds_role(view, context, organisation, wire::LEADING_GROUP);
}

std::vector<wire::CustodyRecord> custody_accounts(const ReadView& view, ByteView currency) {
    std::vector<wire::CustodyRecord> accounts;
    if (const auto list = peek<tables::Custodians>(view, currency)) {
        for (const std::string& bank : list->banks()) {
            accounts.push_back(
                load_existing<wire::CustodyRecord>(view, keys::custody(currency, bank)));
        }
    }
    return accounts;
}

wire::Cover cover_of(const ReadView& view, RulesVersion rules, TimeMs now, ByteView currency) {
    wire::Cover cover;
    for (const wire::CustodyRecord& account : custody_accounts(view, currency)) {
        cover.set_held(cover.held() + account.held());
        // Nobody vouches for a dismissed bank's balance, and its successor's would count the same money again.
        const bool is_in_office = is_bank_in_office(view, now, account.bank());
        if (is_in_office) {
            cover.set_funds(cover.funds() + account.balance());
        }
        if (is_in_office || has(rules, Change::kDismissedBanksLinesOwed)) {
            cover.set_waiting_in(cover.waiting_in() + account.waiting_in());
        }
    }
    const Supply ever = supply_of(view, currency);
    const Amount supply = *ever.issued.minus(ever.redeemed);
    const std::int64_t left = cover.funds() - cover.held() - cover.waiting_in();
    const Amount have = positive_part(left);
    const Amount need = supply.plus(positive_part(-left)).value_or(supply);
    *cover.mutable_supply() = make_money(currency, supply);
    *cover.mutable_surplus() = make_money(currency, have.minus(need).value_or(Amount()));
    *cover.mutable_shortfall() = make_money(currency, need.minus(have).value_or(Amount()));
    return cover;
}

Verdict require_custody(const ReadView& view, ByteView currency, ByteView bank) {
    const auto head = peek<tables::Custody>(view, currency, bank);
    if (!head || head->bank() != bank) {
        return refuse(Code::kCustodyUnknown, {fact("bank", bank), fact("currency", currency)});
    }
    const auto [least, most] =
        std::minmax({head->issued(), head->held(), head->waiting_in(), head->waiting_out(),
                     head->own(), head->by_hand(), head->unrecovered()});
    return std::max(most, -least) <= kCustodyTotalMax
               ? kPass
               : refuse(Code::kAmountOverflow, {fact("bank", bank)},
                        {bank_sum_fact("total_at_most", kCustodyTotalMax)});
}

Verdict require_own_custody(const ReadView& view, const Context& context, ByteView currency) {
    SANQUAN_TRY_PASS(require_role(view, context, wire::SETTLEMENT_BANK));
    return require_custody(view, currency, context.sender);
}

Verdict check_bank_sum(std::string_view field, std::int64_t sum) {
    return sum >= -kBankSumMax && sum <= kBankSumMax
               ? kPass
               : refuse(Code::kAmountOverflow, {fact("field", field)},
                        {bank_sum_fact("amount_at_most", kBankSumMax)});
}

Verdict check_bank_day(std::uint64_t day, std::uint64_t earliest, std::uint64_t latest) {
    if (day >= earliest && day <= latest) {
        return kPass;
    }
    return refuse(Code::kBankDay, {bank_day_fact("day", day)},
                  {day < earliest ? bank_day_fact("not_before", earliest)
                                  : bank_day_fact("at_most", latest)});
}

std::uint64_t latest_line_day(const Context& context) {
    constexpr std::uint64_t kDemoDaysAhead = 3'660;
    return calendar_day(context.time) +
           (context.chain.profile == ChainProfile::kDemo ? kDemoDaysAhead : 0);
}

std::int64_t bank_sum(const wire::Money& money) {
    std::uint64_t sum = 0;
    for (const char octet : money.amount()) {
        sum = (sum << 8U) | static_cast<std::uint8_t>(octet);
    }
    return static_cast<std::int64_t>(sum);
}

Amount positive_part(std::int64_t sum) {
    return sum > 0 ? Amount(static_cast<std::uint64_t>(sum)) : Amount();
}

Fact bank_sum_fact(std::string_view name, std::int64_t sum) {
    return fact(name, std::to_string(sum));
}

Fact bank_day_fact(std::string_view name, std::uint64_t day) {
    const std::string time = iso_time(TimeMs{day * 86'400'000});
    return fact(name, time.substr(0, time.find('T')));
}

std::string second_office(const ReadView& view, const Context& context) {
    const auto found = std::ranges::find_if(context.signers, [&](const std::string& signer) {
        return signer != context.sender &&
               (regulates_banks(view, context, signer) ||
                holds_role(view, context, signer, wire::EXCHANGE)) &&
               require_active(view, context, signer).passed();
    });
    return found == context.signers.end() ? std::string() : *found;
}

Verdict require_keeper(const ReadView& view, const Context& context, const std::string& bank) {
    SANQUAN_TRY_PASS(require_role(view, context, wire::SETTLEMENT_BANK));
    if (bank == context.sender) {
        return kPass;
    }
    SANQUAN_TRY_PASS(require_registered(view, bank));
    if (is_bank_in_office(view, context.time, bank)) {
        return refuse(Code::kBankInOffice, {fact("bank", bank)});
    }
    return second_office(view, context).empty()
               ? refuse(Code::kSecondOfficeRequired, {fact("sender", context.sender)})
               : kPass;
}

}  // namespace sanquan::contracts

// What waits for a bank, and what its customers and the regulator must hear of.
#include <algorithm>
#include <map>

#include "contracts/bank/custody.h"
#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/money/balances.h"
#include "contracts/parties/commitments.h"
#include "ledger/model/bank_keys.h"
#include "node/reports/agenda.h"
#include "node/reports/bank/accounts.h"
#include "node/reports/journal/bank_calendar.h"
#include "node/reports/journal/bank_rows.h"

namespace sanquan::reports {
namespace {

// A bank handles payouts by the file, so it gets one task for all that have the same status.
struct PayoutGroup {
    Amount sum;
    std::uint64_t due_ms = UINT64_MAX;

    void add(const wire::PayoutRecord& payout) {
        sum = *sum.plus(contracts::amount_of(payout.money()));
        due_ms = std::min(due_ms, payout.due_ms());
    }
};

struct OpenPayouts {
    PayoutGroup requested;
    PayoutGroup filed;
    PayoutGroup sent_back;  // those of the above that return a receipt
};

void add_clerk_duties(Agenda& agenda, const wire::CustodyRecord& account, const OpenPayouts& open) {
    const std::string& currency = account.terms().currency();
    // Every member reads the account's head, but only the bank and its supervisors read its lines.
    const Bytes key = keys::bank_line(currency, account.bank(), 1);
    const auto add = [&](Duty duty, Amount sum, std::uint64_t due_ms) {
        if (!sum.is_zero()) {
            agenda.add(duty, account.bank(),
                       {key, currency, {}, due_ms, {}, contracts::make_money(currency, sum)});
        }
    };
    const Amount waiting(static_cast<std::uint64_t>(account.waiting_in() + account.waiting_out()));
    add(Duty::kBankLines, waiting.minus(open.sent_back.sum).value_or(Amount()), 0);
    add(Duty::kFilePayouts, open.requested.sum, open.requested.due_ms);
    add(Duty::kConfirmPayouts, open.filed.sum, open.filed.due_ms);
    const journal::BankCalendar calendar(agenda.state, agenda.source.context.height);
    const std::uint64_t day = calendar.first_from(
        std::max<std::uint64_t>(journal::first_day_owed(account), account.closed_day() + 1));
    if (day < contracts::calendar_day(TimeMs{agenda.now_ms}) ||
        (account.lines() > 0 && account.day() > account.closed_day())) {
        agenda.add(Duty::kSignDay, account.bank(),
                   {key, currency, {}, calendar.signature_due(day).value});
    }
}

void add_payout_news(Agenda& agenda, const std::string& id, const wire::PayoutRecord& payout) {
    Item item{.key = keys::payout(id), .subject = id, .price = payout.money()};
    if (payout.status() == wire::PAYOUT_REQUESTED &&
        contracts::require_payout_account(agenda.state, TimeMs{agenda.now_ms}, payout).refused()) {
        agenda.add(Duty::kPayoutHeld, payout.member(), item);
    } else if (is_open_payout(payout) && payout.due_ms() <= agenda.now_ms) {
        item.deadline_ms = payout.due_ms();
        agenda.add(Duty::kPayoutOverdue, agenda.governance.informatisation_authority(), item);
    } else if ((payout.status() == wire::PAYOUT_FAILED ||
                payout.status() == wire::PAYOUT_RETURNED) &&
               agenda.is_news(payout.changed_ms())) {
        item.about = payout.reason();
        agenda.add(Duty::kPayoutFailed, payout.member(), item);
    }
}

// SECURITY: the waiting period protects a member only if its people hear of the change.
Status add_account_changes(Agenda& agenda) {
    const std::string& party = agenda.party_in_question();
    return agenda.source.each<wire::BankAccountRecord>(
        party.empty() ? "bank-account/" : keys::bank_account(party, ""),
        [&](const std::string& rest, const wire::BankAccountRecord& stored) {
            const std::string member = party.empty() ? rest.substr(0, rest.find('/')) : party;
            const std::string currency = rest.substr(rest.find('/') + 1);
            const auto account =
                contracts::accounts_of(agenda.state, TimeMs{agenda.now_ms}, member, currency)
                    .value_or(stored);
            if (account.next().from_ms() > agenda.now_ms) {
                agenda.add(
                    Duty::kAccountChange, member,
                    {keys::bank_account(member, currency), currency, {}, account.next().from_ms()});
            }
        });
}

// Tells every bank in office that keeps an account in the item's currency.
void add_for_banks(Agenda& agenda, Duty duty, const std::string& currency, const Item& item) {
    for (const wire::CustodyRecord& account : contracts::custody_accounts(agenda.state, currency)) {
        if (contracts::is_bank_in_office(agenda.state, TimeMs{agenda.now_ms}, account.bank())) {
            agenda.add(duty, account.bank(), item);
        }
    }
}

void add_inherited_lines(Agenda& agenda, const wire::CustodyRecord& account) {
    const Amount waiting = contracts::positive_part(account.waiting_in() + account.waiting_out());
    if (!waiting.is_zero() &&
        agenda.source.context.has(contracts::Change::kDismissedBanksLinesOwed) &&
        !contracts::is_bank_in_office(agenda.state, TimeMs{agenda.now_ms}, account.bank())) {
        const std::string& currency = account.terms().currency();
        add_for_banks(agenda, Duty::kInheritedLines, currency,
                      {.key = keys::bank_line(currency, account.bank(), 1),
                       .subject = account.bank(),
                       .price = contracts::make_money(currency, waiting)});
    }
}

// The banks hear of a debt when there is something to collect.
Status add_debts(Agenda& agenda) {
    return agenda.source.each<wire::DebtRecord>(
        "bank-debt/", [&](const std::string& /*rest*/, const wire::DebtRecord& debt) {
            const std::string& currency = debt.owed().currency();
            const Item item{.key = keys::bank_debt(debt.member(), currency),
                            .subject = debt.member(),
                            .price = debt.owed()};
            agenda.add(Duty::kBankDebt, debt.member(), item);
            if (!contracts::balance_of(agenda.state, debt.member(), currency).is_zero()) {
                add_for_banks(agenda, Duty::kBankDebt, currency, item);
            }
        });
}

}  // namespace

Status add_bank_duties(Agenda& agenda) {
    SANQUAN_TRY(add_debts(agenda));
    SANQUAN_TRY_ASSIGN(auto accounts, load_custody_accounts(agenda.source, {}));
    if (accounts.empty()) {
        return {};
    }
    for (const wire::CustodyRecord& account : accounts) {
        add_inherited_lines(agenda, account);
    }
    std::erase_if(accounts, [&](const wire::CustodyRecord& account) {
        return !agenda.asks_about(account.bank()) ||
               !contracts::is_bank_in_office(agenda.state, TimeMs{agenda.now_ms}, account.bank());
    });
    const bool needs_all =
        !accounts.empty() || agenda.asks_about(agenda.governance.informatisation_authority());
    std::map<Bytes, OpenPayouts> open;
    const auto note = [&](const std::string& id, const wire::PayoutRecord& payout) {
        add_payout_news(agenda, id, payout);
        if (is_open_payout(payout)) {
            OpenPayouts& groups = open[keys::custody(payout.money().currency(), payout.bank())];
            (payout.status() == wire::PAYOUT_FILED ? groups.filed : groups.requested).add(payout);
            if (payout.sends_back() != 0) {
                groups.sent_back.add(payout);
            }
        }
    };
    SANQUAN_TRY(each_payout(agenda.source, needs_all ? "" : agenda.party_in_question(), note));
    for (const wire::CustodyRecord& account : accounts) {
        add_clerk_duties(agenda, account,
                         open[keys::custody(account.terms().currency(), account.bank())]);
    }
    return add_account_changes(agenda);
}

}  // namespace sanquan::reports

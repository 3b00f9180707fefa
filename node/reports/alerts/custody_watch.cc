#include "node/reports/alerts/custody_watch.h"

#include <algorithm>

#include "node/reports/journal/bank_rows.h"

namespace sanquan::alerts {
namespace {

// No row raises the alert for a deadline. It takes the block's first place, and a number above those of all rules.
constexpr std::uint16_t kFirstDeadlineNumber = 1'000;

Alert custody_alert(Rule rule, const journal::Row& cited, std::uint64_t day) {
    Alert alert;
    alert.id = {cited.place, static_cast<std::uint16_t>(10 * (static_cast<int>(rule) + 1))};
    alert.time = cited.time;
    alert.rule = rule;
    alert.party = alert.parties = cited.sender;
    alert.currency = cited.currency;
    alert.rows = journal::id_of(cited.place);
    alert.transactions = cited.transaction.hex();
    alert.day = journal::bank_date(day);
    return alert;
}

Alert missing_days(const journal::Row& cited, const std::vector<std::uint64_t>& days) {
    Alert alert = custody_alert(Rule::kMissingDay, cited, days.front());
    alert.count = std::to_string(days.size());
    if (days.size() > 1) {
        alert.day += "/" + journal::bank_date(days.back());
    }
    return alert;
}

}  // namespace

std::uint64_t CustodyWatch::Account::awaited() const {
    return std::max(first_owed, accounted_for + 1);
}

TimeMs CustodyWatch::Account::deadline() const {
    return contracts::calendar_day_end(std::max(awaited() + 1, checked));
}

CustodyWatch::Account& CustodyWatch::account_of(const journal::Row& row) {
    const auto found = std::ranges::find_if(accounts_, [&](const Account& one) {
        return one.last.sender == row.sender && one.last.currency == row.currency;
    });
    return found == accounts_.end() ? accounts_.emplace_back(Account{row}) : *found;
}

std::vector<Alert> CustodyWatch::inspect(const journal::Row& row,
                                         const journal::BankCalendar& calendar) {
    if (row.kind != journal::Kind::kBank ||
        (row.operation != "open_custody" && row.operation != "close_bank_day")) {
        return {};
    }
    const std::uint64_t day = journal::parse_bank_date(row.reference).value_or(0);
    Account& account = account_of(row);
    if (row.operation == "open_custody") {
        // A changed opening moves no deadline into blocks that have passed.
        const std::uint64_t today = contracts::calendar_day(row.time);
        account.first_owed = std::max(day, std::min(account.first_owed, today));
        return {};
    }
    std::vector<Alert> alerts;
    const bool is_repeat = row.subject == account.last.subject && row.detail == account.last.detail;
    if (row.detail.starts_with(journal::kShortfallDetail) && !is_repeat) {
        Alert& alert = alerts.emplace_back(custody_alert(Rule::kShortfall, row, day));
        alert.amount = row.detail.substr(journal::kShortfallDetail.size());
        alert.compared = row.amount ? row.amount->to_string() : "";
    }
    if (account.accounted_for != 0 && day > account.accounted_for + 1) {
        if (const auto days = calendar.between(account.accounted_for + 1, day - 1); !days.empty()) {
            alerts.push_back(missing_days(row, days));
        }
    }
    account.accounted_for = std::max(account.accounted_for, day);
    account.last = row;
    return alerts;
}

std::optional<TimeMs> CustodyWatch::next_deadline() const {
    const auto first = std::ranges::min_element(accounts_, {}, &Account::deadline);
    return first == accounts_.end() ? std::nullopt : std::optional(first->deadline());
}

std::vector<Alert> CustodyWatch::pass_deadline(Height height, TimeMs time,
                                               const journal::BankCalendar& calendar) {
    std::vector<Alert> alerts;
    std::uint16_t number = kFirstDeadlineNumber;
    for (Account& account : accounts_) {
        account.checked = contracts::calendar_day(time);
        if (const auto days = calendar.overdue(account.awaited(), time); !days.empty()) {
            account.accounted_for = days.back();
            Alert& alert = alerts.emplace_back(missing_days(account.last, days));
            alert.id = {{height}, number};
            alert.time = time;
        }
        ++number;
    }
    return alerts;
}

}  // namespace sanquan::alerts

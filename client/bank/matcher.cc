#include "client/bank/matcher.h"

#include <algorithm>

#include "client/bank/values.h"
#include "ledger/model/payment_reference.h"

namespace sanquan::bank {
namespace {

// A clerk may credit a transfer on the payer's notice before it arrives, or some days after.
constexpr std::uint32_t kHandCreditDaysBefore = 3;
constexpr std::uint32_t kHandCreditDaysAfter = 10;

Verdict make_verdict(wire::LineKind kind) {
    Verdict verdict;
    verdict.meaning.set_kind(kind);
    return verdict;
}

bool may_be_payee(const StatementLine& line, const KnownPayout& payout) {
    if (!line.account.empty() && !payout.account.empty()) {
        return plain_account(line.account) == payout.account;
    }
    return line.name.empty() || payout.name.empty() || name_key(line.name) == name_key(payout.name);
}

}  // namespace

Verdict waits_because(const char* cause, const std::string& suggested) {
    Verdict verdict = make_verdict(wire::LINE_WAITING);
    verdict.cause = cause;
    verdict.suggested = suggested;
    return verdict;
}

void Matcher::add_member(const std::string& id, const wire::Text& names) {
    by_reference_[payment_reference(id)].insert(id);
    for (const std::string& key : {name_key(names.zh()), name_key(names.en())}) {
        if (!key.empty()) {
            names_[id].insert(key);
            by_name_[key].insert(id);
        }
    }
}

void Matcher::add_account(const std::string& member, const std::string& account) {
    by_account_[account].insert(member);
}

void Matcher::add_payout(const std::string& id, const KnownPayout& payout) {
    if (!payouts_.emplace(id, payout).second || payout.status != wire::PAYOUT_FILED) {
        return;
    }
    if (!payout.account.empty()) {
        filed_[{payout.amount, payout.account}].emplace(payout.file, id);
        filed_[{payout.amount, name_key(payout.name)}].emplace(payout.file, id);
    }
    files_[payout.file].first += payout.amount;
    files_[payout.file].second.insert(id);
}

void Matcher::add_hand_credit(const std::string& reference, const wire::CreditRecord& credit) {
    hand_credits_[{minor_units(credit.money()), credit.member()}].emplace(
        day_at(TimeMs{credit.time_ms()}), reference);
}

void Matcher::add_line(const wire::BookLine& line, const std::string& name) {
    const wire::LineMeaning& meaning = line.meaning();
    if (meaning.reverses() == 0 && meaning.kind() != wire::LINE_SENT_BACK &&
        meaning.kind() != wire::LINE_PAYOUT_RETURNED && meaning.payouts_size() <= 1) {
        const SumAndText key{line.change(), name_key(name)};
        undoable_[line.line()] = {meaning, key};
        undoable_by_name_[key].insert(line.line());
    }
}

Verdict Matcher::judge(const StatementLine& line, std::uint64_t undone) {
    if (undoable_.contains(undone)) {
        return undo(line, undone);
    }
    const std::vector<std::string> named = payout_ids_in(line.remark);
    if (line.amount > 0 && !named.empty()) {
        return named.size() == 1 ? take_back(line, named.front()) : waits_because("payout_differs");
    }
    // The fee for a transfer often repeats the transfer's remark.
    if (line.amount < 0 && line.mark == LineMark::kCharge) {
        return make_verdict(wire::LINE_OWN);
    }
    if (!named.empty()) {
        return confirm(line, Ids(named.begin(), named.end()));
    }
    if (line.mark == LineMark::kReversal || line.mark == LineMark::kReturn) {
        const auto& fitting = undoable_by_name_[{-line.amount, name_key(line.name)}];
        return fitting.size() == 1 ? undo(line, *fitting.begin()) : waits_because("unknown_return");
    }
    // SECURITY: a payer can type "interest", but cannot hide its own name.
    if (line.mark == LineMark::kInterest && line.name.empty() && line.account.empty() &&
        payment_references_in(line.remark).empty()) {
        return make_verdict(wire::LINE_OWN);
    }
    if (line.amount > 0) {
        return judge_deposit(line);
    }
    const Ids fitting = payouts_without_reference(line);
    return fitting.empty() ? waits_because("unknown_debit") : confirm(line, fitting);
}

Verdict Matcher::judge_deposit(const StatementLine& line) {
    const std::string name = name_key(line.name);
    Ids members;
    for (const std::string& reference : payment_references_in(line.remark)) {
        const Ids& referred = by_reference_[reference];
        members.insert(referred.begin(), referred.end());
    }
    const Ids& holders = by_account_[plain_account(line.account)];
    members.insert(holders.begin(), holders.end());
    if (members.empty()) {
        const Ids& namesakes = by_name_[name];
        const std::string likely = namesakes.size() == 1 ? *namesakes.begin() : "";
        return waits_because(
            without_file_.contains(likely) ? "account_file_missing" : "unidentified", likely);
    }
    if (members.size() > 1) {
        return waits_because("several_members");
    }
    const std::string& member = *members.begin();
    if (!names_[member].contains(name)) {
        return waits_because(name.empty() ? "name_missing" : "name_differs", member);
    }
    if (const auto credits = hand_credits_.find({line.amount, member});
        credits != hand_credits_.end()) {
        const std::uint32_t day = std::max(day_from_text(line.day), kHandCreditDaysBefore);
        const auto first = credits->second.lower_bound(day - kHandCreditDaysBefore);
        const auto end = credits->second.upper_bound(day + kHandCreditDaysAfter);
        const auto same = std::find_if(
            first, end, [&](const auto& credit) { return credit.second == line.serial; });
        if (same != end) {
            credits->second.erase(same);
            return make_verdict(wire::LINE_BY_HAND);
        }
        if (first != end) {
            return waits_because("credited_by_hand", member);
        }
    }
    Verdict verdict = make_verdict(wire::LINE_DEPOSIT);
    verdict.meaning.set_member(member);
    return verdict;
}

Verdict Matcher::undo(const StatementLine& line, std::uint64_t number) {
    const auto [undone, key] = undoable_.at(number);
    undoable_.erase(number);
    undoable_by_name_[key].erase(number);
    if (undone.kind() == wire::LINE_PAYOUT) {
        return take_back(line, undone.payouts(0));
    }
    Verdict verdict = undone.kind() == wire::LINE_DEPOSIT
                          ? waits_because("reversed_deposit", undone.member())
                          : Verdict();
    verdict.meaning.set_kind(wire::LINE_REVERSAL);
    verdict.meaning.set_reverses(number);
    return verdict;
}

Matcher::Ids Matcher::payouts_without_reference(const StatementLine& line) {
    const auto& alike = filed_[{
        -line.amount, line.account.empty() ? name_key(line.name) : plain_account(line.account)}];
    if (!alike.empty()) {
        return {alike.begin()->second};
    }
    // Some banks debit a whole batch in one line, which names nobody.
    const auto is_total = [&](const auto& file) { return file.second.first == -line.amount; };
    if (line.account.empty() && line.name.empty() && std::ranges::count_if(files_, is_total) == 1) {
        return std::ranges::find_if(files_, is_total)->second.second;
    }
    return {};
}

Verdict Matcher::confirm(const StatementLine& line, const Ids& ids) {
    std::int64_t sum = 0;
    for (const std::string& id : ids) {
        const auto found = payouts_.find(id);
        if (found == payouts_.end() || found->second.status == wire::PAYOUT_REQUESTED ||
            !may_be_payee(line, found->second)) {
            return waits_because("payout_differs");
        }
        if (found->second.status != wire::PAYOUT_FILED) {
            return waits_because("paid_twice");
        }
        sum += found->second.amount;
    }
    if (sum != -line.amount) {
        return waits_because("payout_differs");
    }
    Verdict verdict = make_verdict(wire::LINE_PAYOUT);
    for (const std::string& id : ids) {
        KnownPayout& payout = payouts_.at(id);
        payout.status = wire::PAYOUT_CONFIRMED;
        filed_[{payout.amount, payout.account}].erase({payout.file, id});
        filed_[{payout.amount, name_key(payout.name)}].erase({payout.file, id});
        files_[payout.file].first -= payout.amount;
        files_[payout.file].second.erase(id);
        verdict.meaning.add_payouts(id);
    }
    return verdict;
}

Verdict Matcher::take_back(const StatementLine& line, const std::string& id) {
    const auto found = payouts_.find(id);
    if (found == payouts_.end() || found->second.status != wire::PAYOUT_CONFIRMED ||
        found->second.amount != line.amount || !may_be_payee(line, found->second)) {
        return waits_because("payout_differs");
    }
    found->second.status = wire::PAYOUT_RETURNED;
    Verdict verdict = make_verdict(wire::LINE_PAYOUT_RETURNED);
    verdict.meaning.add_payouts(id);
    return verdict;
}

}  // namespace sanquan::bank

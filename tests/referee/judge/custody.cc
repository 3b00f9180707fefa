#include "tests/referee/judge/custody.h"

#include <algorithm>

namespace sanquan::referee {
namespace {

// Any payout is overdue by then.
constexpr std::uint64_t kOverdueMs = 60 * kOneDay;

// Whether one of the senders can, with the help of the offices.
bool can_any(const Watch& watch, const Names& senders, Act act) {
    return std::ranges::any_of(senders, [&](const std::string& sender) {
        const Fork fork(watch.ledger);
        act.sender = sender;
        act.signers = watch.cast.offices;
        act.signers.insert(sender);
        return static_cast<bool>(watch.ledger.send(act));
    });
}

}  // namespace

void CustodyWatch::note_lines(const Event& event) {
    const wire::Operation& operation = event.act.operation;
    const auto& booked = operation.book_line();
    const auto& resolved = operation.resolve_line();
    const std::string& bank = resolved.bank().empty() ? event.act.sender : resolved.bank();
    const auto& meaning = operation.has_book_line() ? booked.meaning() : resolved.meaning();
    if (operation.has_open_custody()) {
        banks_.insert(bank);
    } else if (operation.has_request_payout()) {
        payouts_.insert(event.receipt.subject);
    } else if (booked.change() > 0 && meaning.kind() == wire::LINE_WAITING) {
        receipts_.emplace(bank, booked.line());
    }
    receipts_.erase({bank, resolved.line()});
    receipts_.erase({bank, meaning.reverses()});
    payouts_.erase(operation.end_payout().payout());
    for (const std::string& payout : meaning.payouts()) {
        payouts_.erase(payout);
    }
}

void CustodyWatch::ask_value(const Watch& watch, const Event& event, Findings& findings) {
    note_lines(event);
    const wire::Operation& operation = event.act.operation;
    const std::string member = fact_in(event.receipt, "member");
    if (operation.has_correct_credit() || operation.has_settle_debt()) {
        debts_[member] += money_in(operation) + flow_of(event.flows, member);
    } else if (operation.decide_stop().subject().starts_with("revocation/correction/") &&
               !operation.decide_stop().uphold()) {
        debts_.clear();
    } else if (operation.has_request_payout() &&
               static_cast<Fen>(watch.ledger.balance(member)) < debts_[member]) {
        findings.push_back(
            {Question::kValue, "debt-withdrawn",
             member + " took a payout while it owed " + std::to_string(debts_[member])});
    }
}

void CustodyWatch::ask_departure(const Watch& watch, Findings& findings) const {
    const Fork fork(watch.ledger);
    watch.ledger.wait(kOverdueMs);
    for (const std::string& payout : payouts_) {
        if (!can_any(watch, watch.cast.offices,
                     make_act("", "end_payout { payout: '%' reason: 'Overdue.' }", {payout}))) {
            findings.push_back(
                {Question::kDeparture, "member-stranded", "no office can end " + payout});
        }
    }
    for (const auto& [bank, line] : receipts_) {
        Act act = make_act(
            "",
            "resolve_line { currency: 'CNY' line: % meaning { kind: LINE_DEPOSIT member: '%' } }",
            {std::to_string(line), *watch.cast.companies.rbegin()});
        const bool is_served = can_any(watch, {bank}, act);
        act.operation.mutable_resolve_line()->set_bank(bank);
        // The leading group must first appoint a successor.
        if (!is_served && banks_.size() > 1 && !can_any(watch, banks_, act)) {
            findings.push_back({Question::kDeparture, "member-stranded",
                                "nobody can credit line " + std::to_string(line) + " of " + bank});
        }
    }
}

}  // namespace sanquan::referee

#include "contracts/bank/custody_book.h"

#include <utility>

#include "contracts/bank/custody.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/periods.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/money/balances.h"
#include "contracts/money/supply.h"
#include "ledger/model/bank_keys.h"

namespace sanquan::contracts {

void count_line(wire::CustodyRecord& sums, const wire::BankLineRecord& line, int sign) {
    const wire::LineKind kind = line.entry().meaning().kind();
    const std::int64_t sum = sign * line.open();
    if (kind == wire::LINE_WAITING && line.open() > 0) {
        sums.set_waiting_in(sums.waiting_in() + sum);
    } else if (kind == wire::LINE_WAITING) {
        sums.set_waiting_out(sums.waiting_out() - sum);
    } else if (kind == wire::LINE_OWN) {
        sums.set_own(sums.own() + sum);
    } else if (kind == wire::LINE_BY_HAND) {
        sums.set_by_hand(sums.by_hand() + sum);
    }
}

void count_payout(wire::CustodyRecord& sums, const wire::PayoutRecord& payout, int sign) {
    const std::int64_t sum = sign * bank_sum(payout.money());
    if (is_payout_open(payout) && payout.member().empty()) {
        sums.set_waiting_in(sums.waiting_in() + sum);
    } else if (is_payout_open(payout)) {
        sums.set_held(sums.held() + sum);
    } else if (payout.status() == wire::PAYOUT_CONFIRMED && payout.line() == 0) {
        sums.set_by_hand(sums.by_hand() + sum);
    }
}

CustodyBook::CustodyBook(Overlay& overlay, const Context& context, ByteView currency, ByteView bank)
    : overlay_(overlay),
      context_(context),
      head_(*peek_existing<tables::Custody>(overlay, currency, bank)) {}

wire::BankLineRecord CustodyBook::line(std::uint64_t number) const {
    return load<wire::BankLineRecord>(overlay_, keys::bank_line(currency(), head_.bank(), number))
        .value_or(wire::BankLineRecord());
}

wire::PayoutRecord CustodyBook::payout(ByteView id) const {
    return load<wire::PayoutRecord>(overlay_, keys::payout(id)).value_or(wire::PayoutRecord());
}

void CustodyBook::put(const wire::BankLineRecord& line) {
    const std::uint64_t number = line.entry().line();
    const wire::BankLineRecord former = this->line(number);
    count_line(head_, former, -1);
    count_line(head_, line, 1);
    const Bytes key = keys::bank_line(currency(), head_.bank(), number);
    store(overlay_, key, line);
    set_listed(keys::bank_waiting(currency(), head_.bank(), number), key,
               former.entry().meaning().kind() == wire::LINE_WAITING,
               line.entry().meaning().kind() == wire::LINE_WAITING);
}

void CustodyBook::put(const std::string& id, wire::PayoutRecord payout) {
    const wire::PayoutRecord former = this->payout(id);
    count_payout(head_, former, -1);
    count_payout(head_, payout, 1);
    payout.set_changed_ms(context_.time.value);
    if (is_payout_open(payout)) {
        if (due_ == TimeMs()) {
            due_ = add_periods(overlay_, context_.chain.profile, context_.time,
                               parameter(overlay_, context_, Parameter::kPayoutPeriods));
        }
        payout.set_due_ms(due_.value);
    }
    store(overlay_, keys::payout(id), payout);
    set_listed(keys::payout_open(currency(), head_.bank(), id), id, is_payout_open(former),
               is_payout_open(payout));
    set_listed(keys::payout_of(payout.member(), TimeMs{payout.requested_ms()}, id), id,
               !former.member().empty(), !payout.member().empty());
}

wire::CreditRecord CustodyBook::give(const std::string& member, std::int64_t sum) {
    head_.set_issued(head_.issued() + sum);
    member_ = member;
    moved_ = sum;
    return issue_to(overlay_, member, make_money(currency(), positive_part(sum)), context_.time);
}

void CustodyBook::take(const std::string& member, std::int64_t sum) {
    head_.set_issued(head_.issued() - sum);
    member_ = member;
    moved_ = sum;
    redeem_from(overlay_, member, make_money(currency(), positive_part(sum)));
}

Outcome CustodyBook::close(std::vector<Fact> facts) {
    store_shared(overlay_, keys::custody(currency(), head_.bank()), head_);
    facts.push_back(fact("currency", currency()));
    if (member_.empty()) {
        return {head_.bank(), std::move(facts)};
    }
    facts.push_back(fact("member", member_));
    facts.push_back(bank_sum_fact("amount", moved_));
    facts.push_back(fact("balance", balance_of(overlay_, member_, currency())));
    return {member_, std::move(facts)};
}

void CustodyBook::set_listed(ByteView key, const std::string& subject, bool was, bool is) {
    if (is && !was) {
        wire::ReferenceRecord entry;
        entry.set_subject(subject);
        store(overlay_, key, entry);
    } else if (was && !is) {
        overlay_.erase(key);
    }
}

}  // namespace sanquan::contracts

#include "contracts/bank/lines.h"

#include <utility>

#include "contracts/bank/custody.h"
#include "contracts/bank/custody_book.h"
#include "contracts/bank/payouts.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "ledger/model/bank_keys.h"

namespace sanquan::contracts {
namespace {

Verdict refuse_line_sum(ByteView currency, std::int64_t sum, Fact wanted) {
    return refuse(Code::kLineMismatch, {fact("currency", currency), bank_sum_fact("amount", sum)},
                  {std::move(wanted)});
}

Verdict require_line_sum(ByteView currency, std::int64_t sum, std::int64_t wanted) {
    return sum == wanted ? kPass : refuse_line_sum(currency, sum, bank_sum_fact("amount", wanted));
}

bool names_payouts(wire::LineKind kind) {
    return kind == wire::LINE_PAYOUT || kind == wire::LINE_PAYOUT_RETURNED;
}

Verdict require_named_payouts(const ReadView& view, ByteView bank, ByteView currency,
                              std::int64_t sum, const wire::LineMeaning& meaning) {
    const bool is_return = meaning.kind() == wire::LINE_PAYOUT_RETURNED;
    std::int64_t total = 0;
    for (const std::string& id : meaning.payouts()) {
        SANQUAN_TRY_PASS(require_own_payout(view, bank, currency, id));
        const auto payout = peek_existing<tables::Payout>(view, id);
        const bool was_sent =
            payout->status() == wire::PAYOUT_FILED || payout->status() == wire::PAYOUT_CONFIRMED;
        if (!was_sent || is_return != (payout->line() != 0)) {
            return refuse_payout_status(id, *payout);
        }
        total += bank_sum(payout->money());
    }
    return require_line_sum(currency, sum, is_return ? total : -total);
}

void settle_named_payout(CustodyBook& book, wire::BankLineRecord& line, const std::string& id) {
    wire::PayoutRecord payout = book.payout(id);
    const bool is_return = line.open() > 0;
    payout.set_status(is_return ? wire::PAYOUT_RETURNED : wire::PAYOUT_CONFIRMED);
    payout.set_line(line.entry().line());
    if (is_return) {
        *line.mutable_credit() = undo_payout(book, payout);
    }
    book.put(id, std::move(payout));
}

std::string send_line_back(CustodyBook& book, const wire::BankLineRecord& line) {
    wire::PayoutRecord payout;
    *payout.mutable_money() = make_money(book.currency(), positive_part(line.open()));
    payout.set_account(line.entry().payer());
    payout.set_sends_back(line.entry().line());
    return open_payout(book, std::move(payout));
}

}  // namespace

Verdict check_meaning(const wire::LineMeaning& meaning) {
    const wire::LineKind kind = meaning.kind();
    if (kind < wire::LINE_WAITING || kind > wire::LINE_SENT_BACK) {
        return refuse(Code::kMissingField, {fact("field", "kind")});
    }
    const auto check_field = [&](const char* name, bool is_needed, bool is_set) -> Verdict {
        return is_needed == is_set
                   ? kPass
                   : refuse(is_needed ? Code::kMissingField : Code::kLineMismatch,
                            {fact("field", name), fact("kind", wire::LineKind_Name(kind))});
    };
    SANQUAN_TRY_PASS(check_field("member", kind == wire::LINE_DEPOSIT, !meaning.member().empty()));
    SANQUAN_TRY_PASS(check_field("reverses", kind == wire::LINE_REVERSAL, meaning.reverses() != 0));
    SANQUAN_TRY_PASS(check_field("payouts", names_payouts(kind), !meaning.payouts().empty()));
    if (kind == wire::LINE_PAYOUT_RETURNED && meaning.payouts_size() > 1) {
        return refuse(Code::kTooLong, {fact("field", "payouts")}, {fact("at_most", "1")});
    }
    return names_payouts(kind) ? check_payout_list(meaning.payouts()) : kPass;
}

Verdict require_meaning(const ReadView& view, const Context& context, ByteView currency,
                        ByteView bank, std::int64_t sum, const wire::LineMeaning& meaning) {
    const wire::LineKind kind = meaning.kind();
    if (kind == wire::LINE_DEPOSIT || kind == wire::LINE_SENT_BACK) {
        if (sum < 0) {
            return refuse_line_sum(currency, sum, fact("at_least", "1"));
        }
        return kind == wire::LINE_DEPOSIT ? require_registered(view, meaning.member())
                                          : require_new(view, keys::payout(new_payout_id(context)));
    }
    if (kind == wire::LINE_REVERSAL) {
        const auto other =
            peek<wire::BankLineRecord>(view, keys::bank_line(currency, bank, meaning.reverses()));
        if (!other || other->entry().meaning().kind() != wire::LINE_DEPOSIT) {
            SANQUAN_TRY_PASS(require_loose_line(other.get(), meaning.reverses()));
        }
        return require_line_sum(currency, sum, -other->open());
    }
    return names_payouts(kind) ? require_named_payouts(view, bank, currency, sum, meaning) : kPass;
}

Verdict require_loose_line(const wire::BankLineRecord* line, std::uint64_t number) {
    if (line == nullptr) {
        return refuse(Code::kLineUnknown, {fact("line", number)});
    }
    const wire::LineKind kind = line->entry().meaning().kind();
    return kind == wire::LINE_WAITING || kind == wire::LINE_OWN || kind == wire::LINE_BY_HAND
               ? kPass
               : refuse(Code::kLineResolved,
                        {fact("line", number), fact("kind", wire::LineKind_Name(kind))});
}

Outcome give_meaning(CustodyBook& book, wire::BankLineRecord line,
                     const wire::LineMeaning& meaning) {
    wire::LineMeaning& stored = *line.mutable_entry()->mutable_meaning();
    stored = meaning;
    if (meaning.kind() == wire::LINE_DEPOSIT) {
        *line.mutable_credit() = book.give(meaning.member(), line.open());
    } else if (meaning.kind() == wire::LINE_SENT_BACK) {
        stored.add_payouts(send_line_back(book, line));
    } else if (meaning.kind() == wire::LINE_REVERSAL) {
        pair_lines(book, line, book.line(meaning.reverses()));
    }
    for (const std::string& id : meaning.payouts()) {
        settle_named_payout(book, line, id);
    }
    book.put(line);
    std::vector<Fact> facts{fact("line", line.entry().line()),
                            fact("kind", wire::LineKind_Name(stored.kind()))};
    if (stored.payouts_size() == 1) {
        facts.push_back(fact("payout", stored.payouts(0)));
    }
    return book.close(std::move(facts));
}

void pair_lines(CustodyBook& book, wire::BankLineRecord& line, wire::BankLineRecord other) {
    // SECURITY: the bank alone takes nothing from a member, so the reversal of a deposit waits for its correction.
    const bool is_credited = other.entry().meaning().kind() == wire::LINE_DEPOSIT;
    restate(line, is_credited ? wire::LINE_WAITING : wire::LINE_REVERSAL)
        .set_reverses(other.entry().line());
    if (!is_credited) {
        restate(other, wire::LINE_REVERSAL);
    }
    other.mutable_entry()->mutable_meaning()->set_reverses(line.entry().line());
    book.put(other);
}

}  // namespace sanquan::contracts

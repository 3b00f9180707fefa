// BookLine 流水入账: the next line of the custody account's statement. Its number and its balance must continue the chain, so
// neither a repeated import nor a second clerk books it again.
#include <algorithm>
#include <utility>

#include "contracts/bank/custody.h"
#include "contracts/bank/custody_book.h"
#include "contracts/bank/lines.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "ledger/model/bank_keys.h"

namespace sanquan::contracts {
namespace {

Verdict check_line_amendment(const wire::BookLine& line) {
    const wire::LineAmendment& amendment = line.amendment();
    if (amendment.kind() < wire::AMEND_MISSED || amendment.kind() > wire::AMEND_REGROUPED) {
        return refuse(Code::kMissingField, {fact("field", "kind")});
    }
    if ((amendment.kind() == wire::AMEND_STRUCK) != (amendment.strikes() != 0)) {
        return refuse(Code::kLineMismatch, {fact("field", "strikes")});
    }
    if (amendment.kind() == wire::AMEND_MISSED) {
        SANQUAN_TRY_PASS(check_bank_day(amendment.day(), 1, line.day()));
    } else if (amendment.day() != 0 || amendment.place() != 0) {
        return refuse(Code::kLineMismatch, {fact("field", "day")});
    }
    return check_reason(amendment.reason());
}

Verdict require_struck_line(const ReadView& view, ByteView bank, const wire::BookLine& line) {
    const std::uint64_t number = line.amendment().strikes();
    const auto struck =
        peek<wire::BankLineRecord>(view, keys::bank_line(line.currency(), bank, number));
    if (!struck) {
        return refuse(Code::kLineUnknown, {fact("line", number)});
    }
    return struck->entry().change() == -line.change()
               ? kPass
               : refuse(Code::kLineMismatch,
                        {fact("currency", line.currency()), bank_sum_fact("amount", line.change())},
                        {bank_sum_fact("amount", -struck->entry().change())});
}

// Whether the line reverses a confirmation, names its payouts, and none of them has come back since.
bool reopens_payouts(const ReadView& view, ByteView bank, const wire::BookLine& line) {
    const std::uint64_t number = line.meaning().reverses();
    const auto other =
        peek<wire::BankLineRecord>(view, keys::bank_line(line.currency(), bank, number));
    return other && other->entry().meaning().kind() == wire::LINE_PAYOUT &&
           other->open() == -line.change() &&
           std::ranges::equal(other->entry().meaning().payouts(), line.meaning().payouts()) &&
           std::ranges::all_of(line.meaning().payouts(), [&](const std::string& id) {
               return peek_existing<tables::Payout>(view, id)->line() == number;
           });
}

// An amending reversal names the payouts that it reopens only so that its weight counts them.
wire::LineMeaning meaning_to_store(const wire::BookLine& line) {
    wire::LineMeaning meaning = line.meaning();
    if (line.has_amendment() && meaning.kind() == wire::LINE_REVERSAL) {
        meaning.clear_payouts();
    }
    return meaning;
}

bool names_reopened_payouts(const wire::BookLine& line) {
    return line.meaning().kind() == wire::LINE_REVERSAL && !line.meaning().payouts().empty();
}

}  // namespace

Verdict BookLineContract::preflight(const Operation& operation, const Context& context) {
    if (operation.change() == 0) {
        return refuse(Code::kAmountZero, {fact("line", operation.line())});
    }
    SANQUAN_TRY_PASS(check_bank_sum("change", operation.change()));
    SANQUAN_TRY_PASS(check_bank_sum("balance", operation.balance()));
    SANQUAN_TRY_PASS(check_bank_day(operation.day(), 1, latest_line_day(context)));
    SANQUAN_TRY_PASS(check_digest("payer", operation.payer()));
    if (operation.has_amendment()) {
        SANQUAN_TRY_PASS(check_line_amendment(operation));
    }
    return check_meaning(meaning_to_store(operation));
}

Verdict BookLineContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& [operation, context] = stage;
    const std::string& currency = operation.currency();
    SANQUAN_TRY_PASS(require_own_custody(view, context, currency));
    const auto head = peek_existing<tables::Custody>(view, currency, context.sender);
    if (operation.line() != head->lines() + 1) {
        return refuse(Code::kLineOutOfTurn, {fact("line", operation.line())},
                      {fact("line", head->lines() + 1)});
    }
    SANQUAN_TRY_PASS(check_bank_day(operation.day(), head->day(), operation.day()));
    if (const std::int64_t next = head->balance() + operation.change();
        operation.balance() != next) {
        return refuse(Code::kBalanceJumps,
                      {fact("line", operation.line()), fact("currency", currency),
                       bank_sum_fact("balance", operation.balance())},
                      {bank_sum_fact("balance", next)});
    }
    if (operation.amendment().strikes() != 0) {
        SANQUAN_TRY_PASS(require_struck_line(view, context.sender, operation));
    }
    if (names_reopened_payouts(operation)) {
        return reopens_payouts(view, context.sender, operation)
                   ? kPass
                   : refuse(Code::kLineMismatch, {fact("field", "payouts"),
                                                  fact("line", operation.meaning().reverses())});
    }
    return require_meaning(view, context, currency, context.sender, operation.change(),
                           operation.meaning());
}

Outcome BookLineContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& [operation, context] = stage;
    CustodyBook book(overlay, context, operation.currency(), context.sender);
    book.head().set_lines(operation.line());
    book.head().set_day(operation.day());
    book.head().set_balance(operation.balance());
    wire::BankLineRecord line;
    *line.mutable_entry() = operation;
    line.set_booked_ms(context.time.value);
    line.set_open(operation.change());
    if (operation.has_amendment()) {
        line.mutable_entry()->clear_amendment();
        store(overlay, keys::bank_amendment(operation.currency(), context.sender, operation.line()),
              operation.amendment());
    }
    if (names_reopened_payouts(operation)) {
        for (const std::string& id : operation.meaning().payouts()) {
            wire::PayoutRecord payout = book.payout(id);
            payout.set_status(wire::PAYOUT_FILED);
            payout.clear_line();
            book.put(id, std::move(payout));
        }
    }
    return give_meaning(book, std::move(line), meaning_to_store(operation));
}

}  // namespace sanquan::contracts

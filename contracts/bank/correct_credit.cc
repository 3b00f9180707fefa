// CorrectCredit 更正入金: the only way to take money from a member without its signature. It touches neither escrows nor
// those whom the member has paid, so what was spent becomes the member's debt (debts.h).
#include <algorithm>
#include <utility>

#include "contracts/bank/corrections.h"
#include "contracts/bank/custody.h"
#include "contracts/bank/custody_book.h"
#include "contracts/bank/debts.h"
#include "contracts/bank/lines.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/core/working_days.h"
#include "contracts/money/balances.h"
#include "contracts/money/supply.h"
#include "ledger/model/bank_keys.h"

namespace sanquan::contracts {
namespace {

Verdict require_correctable(const ReadView& view, const Context& context,
                            const wire::CorrectCredit& terms, const wire::CreditRecord& mistake) {
    const Fact currency = fact("currency", terms.money().currency());
    if (mistake.money().currency() != terms.money().currency()) {
        return refuse(Code::kCreditUnknown, {currency});
    }
    if (!mistake.correction().empty()) {
        return refuse(Code::kCreditCorrected, {fact("correction", mistake.correction())});
    }
    const TimeMs end = reach_working_day(
        view, context,
        TimeMs{mistake.time_ms() + parameter(view, context, Parameter::kCorrectionMs)});
    if (context.time >= end) {
        return refuse(Code::kCorrectionLate, {fact("now", context.time)}, {fact("before", end)});
    }
    const Amount amount = amount_of(terms.money());
    const Amount whole = amount_of(mistake.money());
    if (amount > whole) {
        return refuse(Code::kCorrectionTooLarge, {currency, fact("amount", amount)},
                      {fact("amount_at_most", whole)});
    }
    // A bank transfer is never partial, so a payout's credit must be corrected in full.
    return terms.payout().empty() || amount == whole
               ? kPass
               : refuse(Code::kLineMismatch, {currency, fact("amount", amount)},
                        {fact("amount", whole)});
}

void reopen_corrected_line(CustodyBook& book, const wire::CorrectCredit& terms,
                           const std::string& id) {
    wire::BankLineRecord line = book.line(terms.line());
    const wire::LineMeaning former = line.entry().meaning();
    if (former.kind() == wire::LINE_PAYOUT_RETURNED && line.open() == bank_sum(terms.money())) {
        wire::PayoutRecord payout = book.payout(former.payouts(0));
        payout.set_status(wire::PAYOUT_CONFIRMED);
        book.put(former.payouts(0), std::move(payout));
    }
    line.mutable_credit()->set_correction(id);
    line.set_open(bank_sum(terms.money()));
    restate(line, wire::LINE_WAITING);
    wire::BankLineRecord reversal = book.line(former.reverses());
    if (reversal.entry().meaning().kind() == wire::LINE_WAITING &&
        reversal.open() == -line.open()) {
        pair_lines(book, line, std::move(reversal));
    }
    book.put(line);
}

void correct_in_custody(Overlay& overlay, const Context& context, const std::string& id,
                        const wire::CorrectionRecord& correction) {
    const wire::CorrectCredit& terms = correction.terms();
    CustodyBook book(overlay, context, terms.money().currency(), correction.bank());
    const std::int64_t taken = bank_sum(correction.taken());
    book.take(correction.member(), taken);
    book.head().set_unrecovered(book.head().unrecovered() + bank_sum(terms.money()) - taken);
    if (terms.line() != 0) {
        reopen_corrected_line(book, terms, id);
    } else {
        wire::PayoutRecord payout = book.payout(terms.payout());
        payout.set_status(wire::PAYOUT_CONFIRMED);
        payout.mutable_credit()->set_correction(id);
        book.put(terms.payout(), std::move(payout));
    }
    book.close({});
}

}  // namespace

Verdict CorrectCreditContract::preflight(const Operation& operation, const Context& /*context*/) {
    SANQUAN_TRY_PASS(check_money(operation.money()));
    if (amount_of(operation.money()).is_zero()) {
        return refuse(Code::kAmountZero, {fact("amount", Amount())});
    }
    const auto named = {operation.line() != 0, !operation.reference().empty(),
                        !operation.payout().empty()};
    if (std::ranges::count(named, true) != 1) {
        return refuse(Code::kMissingField,
                      {fact("field", "exactly one of line, reference and payout")});
    }
    return check_reason(operation.reason());
}

Verdict CorrectCreditContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& [operation, context] = stage;
    const std::string& currency = operation.money().currency();
    const std::string bank = bank_meant(operation, context.sender);
    SANQUAN_TRY_PASS(require_keeper(view, context, bank));
    const wire::CreditRecord mistake = credit_named(view, bank, operation);
    SANQUAN_TRY_PASS(require_correctable(view, context, operation, mistake));
    if (second_office(view, context).empty()) {
        return refuse(Code::kSecondOfficeRequired, {fact("sender", context.sender)});
    }
    SANQUAN_TRY_PASS(require_new(view, keys::correction(make_id("K", context))));
    if (!operation.reference().empty() && !context.has(Change::kCorrectionsLeaveDebts)) {
        // A credit can be corrected only once. With no line or payout to repair, a correction that
        // takes nothing would waste that chance.
        return require_funds(view, mistake.member(), make_money(currency, Amount(1)));
    }
    SANQUAN_TRY_PASS(require_room_for_debt(view, mistake.member(), currency));
    return operation.reference().empty() ? require_custody(view, currency, bank) : kPass;
}

Outcome CorrectCreditContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& [operation, context] = stage;
    const std::string id = make_id("K", context);
    const std::string& currency = operation.money().currency();
    wire::CreditRecord mistake =
        credit_named(overlay, bank_meant(operation, context.sender), operation);
    const Amount wanted = amount_of(operation.money());
    const Amount taken = std::min(wanted, balance_of(overlay, mistake.member(), currency));
    const Bytes last_key = keys::last_correction(mistake.member());
    auto last = load<wire::ReferenceRecord>(overlay, last_key).value_or(wire::ReferenceRecord());

    wire::CorrectionRecord correction;
    correction.set_bank(bank_meant(operation, context.sender));
    correction.set_office(second_office(overlay, context));
    correction.set_member(mistake.member());
    *correction.mutable_terms() = operation;
    *correction.mutable_taken() = make_money(currency, taken);
    correction.set_time_ms(context.time.value);
    correction.set_previous(last.subject());
    store(overlay, keys::correction(id), correction);
    last.set_subject(id);
    store(overlay, last_key, last);

    if (operation.reference().empty()) {
        correct_in_custody(overlay, context, id, correction);
    } else {
        redeem_from(overlay, mistake.member(), correction.taken());
        mistake.set_correction(id);
        store(overlay, keys::credit(correction.bank(), operation.reference()), mistake);
    }
    if (context.has(Change::kCorrectionsLeaveDebts)) {
        note_debt(overlay, id, correction);
    }
    // The postconditions on stops open the time for an appeal, and add the sum taken to the
    // receipt.
    return {id, {fact("unrecovered", *wanted.minus(taken))}};
}

}  // namespace sanquan::contracts

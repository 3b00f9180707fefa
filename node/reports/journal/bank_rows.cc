#include "node/reports/journal/bank_rows.h"

#include <cstdlib>

#include "contracts/bank/custody.h"
#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "ledger/display/time_text.h"
#include "ledger/model/bank_keys.h"
#include "node/reports/journal/describe.h"

namespace sanquan::journal {
namespace {

constexpr std::uint64_t kBankDayMs = 86'400'000;

// No row may stop the index, so a record that is missing gives empty cells.
template <typename Record>
Record bank_record(const ReadView& state, const Bytes& key) {
    return contracts::load<Record>(state, key).value_or(Record());
}

void read_payout(const std::string& id, const ReadView& state, Row& row) {
    const auto payout = bank_record<wire::PayoutRecord>(state, keys::payout(id));
    row.subject = id;
    row.currency = payout.money().currency();
    row.amount = contracts::amount_of(payout.money());
    row.reference = payout.reference();
    row.detail = wire::PayoutStatus_Name(payout.status());
    add_party(row, payout.member());
    add_party(row, payout.bank());
}

void read_bank_line(const std::string& currency, const std::string& bank, std::uint64_t number,
                    const ReadView& state, Row& row) {
    row.subject = keys::bank_line(currency, bank, number);
    const auto line = bank_record<wire::BankLineRecord>(state, row.subject);
    const wire::LineMeaning& meaning = line.entry().meaning();
    // SECURITY: the row of a whole batch names no member, because each would learn of the others.
    if (meaning.payouts_size() == 1 && meaning.kind() != wire::LINE_SENT_BACK) {
        read_payout(meaning.payouts(0), state, row);
        return;
    }
    row.currency = currency;
    row.amount = Amount(static_cast<std::uint64_t>(std::abs(line.open())));
    const std::string& kind = wire::LineKind_Name(meaning.kind());
    row.detail = kind.substr(kind.find('_') + 1) + (line.open() < 0 ? " OUT" : "");
}

void read_correction(const std::string& id, const ReadView& state, Row& row) {
    const auto correction = bank_record<wire::CorrectionRecord>(state, keys::correction(id));
    row.subject = id;
    row.currency = correction.terms().money().currency();
    row.amount = contracts::amount_of(correction.taken());
    // A program that looks for the booking of a reference must find only the credit.
    row.reference.clear();
    row.detail = correction.overruled_ms() == 0 ? "CORRECTION" : "CORRECTION_OVERRULED";
    add_party(row, correction.member());
    add_party(row, correction.bank());
    add_party(row, correction.office());
}

void read_signed_day(const wire::CloseBankDay& closing, const ReadView& state, Row& row) {
    row.subject = keys::bank_day(closing.currency(), row.sender, closing.day());
    row.currency = closing.currency();
    row.reference = bank_date(closing.day());
    if (closing.balance() >= 0) {
        row.amount = Amount(static_cast<std::uint64_t>(closing.balance()));
    }
    const auto day = bank_record<wire::BankDayRecord>(state, row.subject);
    const Amount missing = contracts::amount_of(day.cover().shortfall());
    row.detail =
        missing.is_zero() ? "COVERED" : std::string(kShortfallDetail) + missing.to_string();
}

void read_registration(const wire::RegisterAccount& terms, const ReadView& state, Row& row) {
    row.subject = keys::bank_account(row.sender, terms.currency());
    row.currency = terms.currency();
    const auto account = bank_record<wire::BankAccountRecord>(state, row.subject);
    row.detail = terms.account().empty() ? "ACCOUNT_KEPT" : "ACCOUNT";
    row.until.value = account.next().from_ms();
    add_party(row, account.current().bank());
    add_party(row, account.next().bank());
}

void read_banking(const wire::Operation& operation, const ReadView& state, Row& row) {
    const std::string made = row.subject;
    if (operation.has_book_line()) {
        read_bank_line(operation.book_line().currency(), row.sender, operation.book_line().line(),
                       state, row);
    } else if (operation.has_resolve_line()) {
        const wire::ResolveLine& terms = operation.resolve_line();
        read_bank_line(terms.currency(), contracts::bank_meant(terms, row.sender), terms.line(),
                       state, row);
        add_party(row, terms.bank());
    } else if (operation.has_request_payout() || operation.has_end_payout()) {
        read_payout(made, state, row);
    } else if (operation.has_correct_credit()) {
        read_correction(made, state, row);
    } else if (operation.has_settle_debt()) {
        read_correction(made, state, row);
        row.detail = "CORRECTION_SETTLED";
    } else if (operation.has_decide_stop()) {
        const std::string& stop = operation.decide_stop().subject();
        read_correction(stop.substr(stop.rfind('/') + 1), state, row);
    } else if (operation.has_close_bank_day()) {
        read_signed_day(operation.close_bank_day(), state, row);
    } else if (operation.has_register_account()) {
        read_registration(operation.register_account(), state, row);
    } else if (operation.has_file_payouts()) {
        const wire::FilePayouts& file = operation.file_payouts();
        row.subject = keys::payout_file(file.currency(), row.sender, file.file());
        row.currency = file.currency();
        row.detail = "FILE " + std::to_string(file.file());
    } else if (operation.has_open_custody()) {
        row.currency = operation.open_custody().currency();
        row.subject = keys::custody(row.currency, row.sender);
        row.reference =
            bank_date(first_day_owed(bank_record<wire::CustodyRecord>(state, row.subject)));
        row.detail = "OPEN";
    }
}

}  // namespace

std::string bank_date(std::uint64_t day) { return date_text(TimeMs{day * kBankDayMs}, Zone{0}); }

Result<std::uint64_t> parse_bank_date(const std::string& date) {
    const auto time = parse_rfc3339_ms(date + "T00:00:00Z");
    if (!time || *time < 0) {
        return fail(Code::kBadRequest, "write a day as 2026-12-01");
    }
    return static_cast<std::uint64_t>(*time) / kBankDayMs;
}

void describe_banking(const wire::Operation& operation, const ReadView& state, Row& row) {
    read_banking(operation, state, row);
    if (!row.movements.empty()) {
        const Movement& moved = row.movements.front();
        row.kind = moved.is_debit ? Kind::kRedemption : Kind::kIssue;
        row.amount = moved.amount;
        add_party(row, moved.party);
    }
}

}  // namespace sanquan::journal

// The samples of the bank's operations, and of those for VAT and invoices. Their commands are written by hand.
#include "client/cli/operations/table/groups.h"

namespace sanquan::cli::groups {

OperationGroup bank() {
    constexpr auto kOpening = R"({
        "currency": "CNY", "account_name": "Data Market Custody", "account_number": "5300000000000001",
        "branch": "Lake Branch"})";
    constexpr auto kLine = R"({
        "currency": "CNY", "line": "1", "day": 20000, "change": "50000", "balance": "50000",
        "payer": "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08",
        "meaning": {"kind": "LINE_WAITING"}})";
    constexpr auto kResolution = R"({
        "currency": "CNY", "line": "1", "meaning": {"kind": "LINE_DEPOSIT", "member": "X-PLATFORM-COMPANY"}})";
    constexpr auto kAccount = R"({
        "currency": "CNY", "account": "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"})";
    constexpr auto kRequest =
        R"({"money": {"currency": "CNY", "amount": "30000"}, "reference": "payout-1"})";
    constexpr auto kFile = R"({"currency": "CNY", "file": "1", "payouts": ["PAYOUT"]})";
    constexpr auto kEnd = R"({"payout": "PAYOUT", "reason": "account closed"})";
    constexpr auto kDay = R"({"currency": "CNY", "day": 20000, "lines": "1", "balance": "50000"})";
    constexpr auto kCorrection = R"({
        "money": {"currency": "CNY", "amount": "50000"}, "line": "1", "reason": "wrong member"})";
    constexpr auto kVat = R"({"listing": "LISTING", "rate_basis_points": 600})";
    constexpr auto kInvoice = R"({
        "number": "24532000000000000001", "customer": "X-INFORMATISATION-AUTHORITY", "month": "2024-10",
        "total": {"currency": "CNY", "amount": "12500"}})";
    constexpr auto kVoiding = R"({"number": "24532000000000000001", "reason": "wrong customer"})";
    return {"bank",
            "Deposits, payouts and the custody account",
            "入金、出金与存管账户",
            {{.sample = {"open_custody", kBank, "", kOpening}},
             {.sample = {"book_line", kBank, "", kLine}},
             {.sample = {"resolve_line", kBank, "", kResolution}},
             {.sample = {"register_account", kPlatform, "", kAccount}},
             {.sample = {"request_payout", kPlatform, "", kRequest}},
             {.sample = {"file_payouts", kBank, "", kFile}},
             {.sample = {"end_payout", kBank, "", kEnd}},
             {.sample = {"close_bank_day", kBank, "", kDay}},
             {.sample = {"correct_credit", kBank, kExchange, kCorrection}},
             {.sample = {"set_vat", kPlatform, "", kVat}},
             {.sample = {"record_invoice", kPlatform, "", kInvoice}},
             {.sample = {"void_invoice", kPlatform, "", kVoiding}}}};
}

}  // namespace sanquan::cli::groups

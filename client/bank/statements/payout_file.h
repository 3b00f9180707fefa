// Writes the file that the bank's batch transfer takes. Any thread.
#pragma once

#include <cstdint>
#include <span>
#include <string>

#include "client/support/language.h"
#include "ledger/base/result.h"

namespace sanquan::bank {

struct PayoutRow {
    std::string reference;  // goes into the remark, where the next statement shows it again
    std::string name;
    std::string account;
    std::string bank;
    std::string bank_code;    // 联行号; may be empty
    std::int64_t amount = 0;  // minor units
};

struct PayoutFileOptions {
    bool is_workbook = false;   // .xlsx instead of CSV
    std::string encoding;       // of a CSV file; empty for UTF-8 with a byte order mark
    std::string bank_template;  // the bytes of the bank's own blank form, if its columns are wanted
    std::string currency = "CNY";
    unsigned exponent = 2;
    std::string payer_account;  // these two are for a template that asks for them
    std::string payer_name;
};

// The bytes of the file. Make them before the payouts are filed on the ledger, because a template or an encoding
// may be refused: kBadRequest, kBadEncoding.
Result<std::string> make_payout_file(std::span<const PayoutRow> rows,
                                     const PayoutFileOptions& options, const Language& language);

}  // namespace sanquan::bank

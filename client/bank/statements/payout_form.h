// The columns of a payout file: Sanquan's own, or those of a bank's template.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "client/support/language.h"
#include "ledger/base/result.h"

namespace sanquan::bank::statements {

enum class Slot : std::uint8_t {
    kNumber,
    kAccount,
    kName,
    kBank,
    kBankCode,
    kAmount,
    kMinorUnits,
    kCurrency,
    kReference,
    kPayerAccount,
    kPayerName,
    kFixed
};

struct FormColumn {
    Slot slot = Slot::kFixed;
    std::string fixed = {};
};

struct PayoutForm {
    std::string sheet;
    std::vector<std::vector<std::string>> head;  // titles, and then the header
    std::vector<FormColumn> columns;
};

PayoutForm plain_payout_form(const Language& language);

// A row below the header that names no payee gives fixed values. Rows that name one are examples, and are dropped.
// kBadRequest, kBadEncoding.
Result<PayoutForm> read_payout_form(std::string_view bytes, const Language& language);

}  // namespace sanquan::bank::statements

// Whether a rule row is well made, and whether the forms, fields and lists that it names exist.
#pragma once

#include "contracts/core/contract.h"
#include "ledger/codec/operations_policy.pb.h"

namespace sanquan::contracts {

// kRowMalformed, kFormMalformed, kSectorUnknown, and the refusals of names and digests.
Verdict check_row(const wire::RuleRow& row, const ReadView& view, Height height);

// The requirements that apply from `begins` on still find what they need in this version of a form: kRowMalformed.
Verdict check_form_still_serves(const wire::RuleRow& form, Height begins, const ReadView& view);

Verdict row_malformed(std::string_view field, std::string_view why);

}  // namespace sanquan::contracts

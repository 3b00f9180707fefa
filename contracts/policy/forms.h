// What makes a form well made, and whether a statement's values fit its fields.
#pragma once

#include <cstddef>
#include <string_view>

#include "contracts/core/contract.h"
#include "ledger/codec/state_policy.pb.h"

namespace sanquan::contracts {

// BOUND: state keys hold the names of forms and fields.
constexpr std::size_t kFormNameBytesMax = 64;

// The shape of a proposed form, without the state: kFormMalformed.
Verdict check_form(const wire::Form& form);

// The field of that name, or nullptr.
const wire::FormField* find_field(const wire::Form& form, std::string_view name);

// kStatementValue, kCitationInvalid, kStatementMissing, and the refusals of code lists.
Verdict check_values(const ReadView& view, const Context& context, const wire::Form& form,
                     const wire::StatementRecord& statement);

}  // namespace sanquan::contracts

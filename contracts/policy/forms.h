// What makes a form well made, and whether a statement's values fit its fields.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

#include "contracts/core/contract.h"
#include "ledger/codec/state_policy.pb.h"

namespace sanquan::contracts {

// BOUND: state keys hold the names of forms and fields.
constexpr std::size_t kFormNameBytesMax = 64;

bool is_form_name(std::string_view name);
// Whether a field may cite records whose keys begin with this word.
bool is_citable(std::string_view kind);
// Decimal digits without a leading zero.
std::optional<std::uint64_t> field_number(std::string_view text);

// Whether the signer cannot end its statement. An answer that asks the next question stays, or the chain would break off.
inline bool binds_signer(const wire::Form& form) {
    return form.irrevocable() || (form.has_answer() && form.effect() == wire::ANSWER_CLOSES);
}

// The shape of a proposed form, without the state: kFormMalformed.
Verdict check_form(const wire::Form& form, RulesVersion rules = kNewestRules);

// The field of that name, or nullptr.
const wire::FormField* find_field(const wire::Form& form, std::string_view name);

// kStatementValue, kCitationInvalid, kStatementMissing, and the refusals of code lists.
Verdict check_values(const ReadView& view, const Context& context, const wire::Form& form,
                     const wire::StatementRecord& statement);

}  // namespace sanquan::contracts

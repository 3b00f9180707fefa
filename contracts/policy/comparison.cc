#include "contracts/policy/comparison.h"

#include <algorithm>

#include "contracts/core/checks.h"

namespace sanquan::contracts::policy {
namespace {

Truth compare_quantities(odrl::Operator relation, std::string_view value, std::string_view bound) {
    const auto left = quantity_of(value);
    const auto right = quantity_of(bound);
    if (!left || !right) {
        return Truth::kUnknown;
    }
    // Zero is the same in every currency.
    const bool has_zero = left->number == Amount() || right->number == Amount();
    const wire::Money paid = make_money(has_zero ? right->unit : left->unit, left->number);
    UseFacts facts;
    facts.paid = &paid;
    return odrl::evaluate({odrl::Operand::kPayAmount, relation, right->number, right->unit, {}},
                          facts);
}

}  // namespace

std::optional<Quantity> quantity_of(std::string_view text) {
    const std::size_t end = std::min(text.find(' '), text.size());
    std::string digits(text.substr(0, end));
    std::string_view unit = text.substr(std::min(end + 1, text.size()));
    if (wire::Level level{}; wire::Level_Parse(digits, &level)) {
        return Quantity{Amount(static_cast<std::uint64_t>(level)), "level"};
    }
    if (digits.size() == 10 && digits[4] == '-' && digits[7] == '-') {
        std::erase(digits, '-');
        unit = "date";
    }
    const Result<Amount> number = Amount::parse(digits);
    return number ? std::optional(Quantity{*number, unit}) : std::nullopt;
}

bool is_ordering(odrl::Operator relation) {
    using enum odrl::Operator;
    return relation == kGt || relation == kGteq || relation == kLt || relation == kLteq;
}

Truth compare(const Comparison& comparison, std::string_view value, const Values& bounds) {
    if (bounds.empty()) {
        return Truth::kFalse;
    }
    const bool is_money =
        comparison.left.name == "price" || value.find(' ') != std::string_view::npos;
    if (is_ordering(comparison.relation) || is_money) {
        Truth all = Truth::kTrue;
        for (const std::string& bound : bounds) {
            const Truth one = compare_quantities(comparison.relation, value, bound);
            if (one == Truth::kFalse) {
                return one;
            }
            all = one == Truth::kUnknown ? one : all;
        }
        return all;
    }
    // Places nest as regions do, and all other names as paths.
    const bool is_place =
        comparison.left.name == "destination" || comparison.left.field == "destination";
    odrl::Parsed parsed;
    parsed.operand = is_place ? odrl::Operand::kSpatial : odrl::Operand::kPurpose;
    parsed.relation = comparison.relation;
    parsed.names.assign(bounds.begin(), bounds.end());
    UseFacts facts;
    facts.purpose = value;
    facts.spatial = value;
    return odrl::evaluate(parsed, facts);
}

}  // namespace sanquan::contracts::policy

#include "contracts/policy/comparison.h"

#include <algorithm>
#include <array>

#include "contracts/core/checks.h"

namespace sanquan::contracts::policy {
namespace {

// Comparing with a view looks at the lengths first, and calls no library.
using std::string_view_literals::operator""sv;

// By number.
constexpr auto kLevelNames =
    std::to_array<std::string_view>({"LEVEL_UNSPECIFIED", "GENERAL", "IMPORTANT", "CORE"});
static_assert(kLevelNames.size() == wire::Level_ARRAYSIZE);

Truth compare_quantities(odrl::Operator relation, const std::optional<Quantity>& left,
                         const std::optional<Quantity>& right) {
    // Zero is the same in every currency.
    if (!left || !right ||
        (left->unit != right->unit && !left->number.is_zero() && !right->number.is_zero())) {
        return Truth::kUnknown;
    }
    return odrl::compare(relation, left->number, right->number);
}

}  // namespace

std::optional<Quantity> quantity_of(std::string_view text) {
    const std::size_t end = std::min(text.find(' '), text.size());
    std::string_view digits = text.substr(0, end);
    std::string_view unit = text.substr(std::min(end + 1, text.size()));
    if (const auto* level = std::ranges::find(kLevelNames, digits); level != kLevelNames.end()) {
        return Quantity{Amount(static_cast<std::uint64_t>(level - kLevelNames.begin())), "level"};
    }
    std::string date;
    if (digits.size() == 10 && digits[4] == '-' && digits[7] == '-') {
        date = digits;
        std::erase(date, '-');
        digits = date;
        unit = "date";
    }
    const Result<Amount> number = Amount::parse(digits);
    return number ? std::optional(Quantity{*number, std::string(unit)}) : std::nullopt;
}

bool is_ordering(odrl::Operator relation) {
    using enum odrl::Operator;
    return relation == kGt || relation == kGteq || relation == kLt || relation == kLteq;
}

Truth compare(const Comparison& comparison, std::string_view value, const Bounds& bounds) {
    if (bounds.empty()) {
        return Truth::kFalse;
    }
    const bool is_money =
        comparison.left.name == "price"sv || value.find(' ') != std::string_view::npos;
    if (is_ordering(comparison.relation) || is_money) {
        Truth all = Truth::kTrue;
        const auto quantity = quantity_of(value);
        for (const Bound& bound : bounds) {
            const Truth one = compare_quantities(comparison.relation, quantity, bound.quantity);
            if (one == Truth::kFalse) {
                return one;
            }
            all = one == Truth::kUnknown ? one : all;
        }
        return all;
    }
    // Places nest as regions do, and all other names as paths.
    const bool is_place =
        comparison.left.name == "destination"sv || comparison.left.field == "destination"sv;
    odrl::Parsed parsed;
    parsed.operand = is_place ? odrl::Operand::kSpatial : odrl::Operand::kPurpose;
    parsed.relation = comparison.relation;
    parsed.names.reserve(bounds.size());
    for (const Bound& bound : bounds) {
        parsed.names.emplace_back(bound.text);
    }
    UseFacts facts;
    facts.purpose = value;
    facts.spatial = value;
    return odrl::evaluate(parsed, facts);
}

}  // namespace sanquan::contracts::policy

// One comparison of a requirement, such as "level gteq IMPORTANT", decided by the evaluator of licences.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "contracts/odrl/odrl_constraint.h"
#include "contracts/policy/operand.h"

namespace sanquan::contracts::policy {

using Values = std::vector<std::string>;
using ValuesView = std::span<const std::string>;

struct Quantity {
    Amount number;
    std::string unit;
};

// What can be put in order: "120", "500000 CNY", "2027-03-31" or a level.
std::optional<Quantity> quantity_of(std::string_view text);

// What a value is compared with. A row's constants are thus parsed once, and not for every operation.
struct Bound {
    Bound(std::string written) : text(std::move(written)), quantity(quantity_of(text)) {}

    std::string text;
    std::optional<Quantity> quantity;
};
using Bounds = std::vector<Bound>;

// An operand: NAME, FORM.FIELD@NAME or year:FORM.FIELD@NAME.
struct Term {
    std::string name;
    std::string form = {};
    std::string field = {};
    bool yearly = false;
    Operand operand = "asset";  // the one that `name` names, unless that is a field
};

// Which side is the price of a comparison that ends with `converted`.
enum class Converted : std::uint8_t { kNone, kLeft, kRight };

struct Comparison {
    Term left;  // after "where", the name of a field
    odrl::Operator relation = odrl::Operator::kEq;
    Bounds constants;
    std::optional<Term> right;  // instead of constants
    Converted converted = Converted::kNone;
};

// All of them must hold.
using Condition = std::vector<Comparison>;

bool is_ordering(odrl::Operator relation);

// False without bounds. Unknown for another currency, or for a value that the operator cannot place.
Truth compare(const Comparison& comparison, std::string_view value, const Bounds& bounds);

}  // namespace sanquan::contracts::policy

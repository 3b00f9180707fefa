// One comparison of a requirement, such as "level gteq IMPORTANT", decided by the evaluator of licences.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "contracts/odrl/odrl_constraint.h"

namespace sanquan::contracts::policy {

using Values = std::vector<std::string>;

// An operand: NAME, FORM.FIELD@NAME or year:FORM.FIELD@NAME.
struct Term {
    std::string name;
    std::string form = {};
    std::string field = {};
    bool yearly = false;
};

// Which side is the price of a comparison that ends with `converted`.
enum class Converted : std::uint8_t { kNone, kLeft, kRight };

struct Comparison {
    Term left;  // after "where", the name of a field
    odrl::Operator relation = odrl::Operator::kEq;
    Values constants;
    std::optional<Term> right;  // instead of constants
    Converted converted = Converted::kNone;
};

// All of them must hold.
using Condition = std::vector<Comparison>;

struct Quantity {
    Amount number;
    std::string_view unit;
};

// What can be put in order: "120", "500000 CNY", "2027-03-31" or a level.
std::optional<Quantity> quantity_of(std::string_view text);
bool is_ordering(odrl::Operator relation);

// False without bounds. Unknown for another currency, or for a value that the operator cannot place.
Truth compare(const Comparison& comparison, std::string_view value, const Values& bounds);

}  // namespace sanquan::contracts::policy

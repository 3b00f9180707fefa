// Finds the amounts among the facts of a receipt. Receipts are hashed, so the facts themselves stay text.
#pragma once

#include <boost/json/object.hpp>
#include <optional>
#include <string>
#include <string_view>

namespace sanquan {

struct FactMoney {
    std::string currency;  // empty for a bare amount whose result names none
    std::string amount;    // minor units

    [[nodiscard]] bool has_currency() const;
};

// Whether the fact repeats what a user wrote, or names something that the user must type.
bool is_verbatim_fact(std::string_view name);

// `currency` is the value of the result's fact "currency", if it has one.
std::optional<FactMoney> money_of_fact(std::string_view name, std::string_view value,
                                       std::string_view currency);

// Adds the member `money` to each of the result's `facts` and `would_pass` that holds an amount.
void add_fact_money(boost::json::object& result);

}  // namespace sanquan

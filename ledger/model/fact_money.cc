#include "ledger/model/fact_money.h"

#include <algorithm>
#include <array>
#include <boost/json/array.hpp>
#include <boost/json/value.hpp>

#include "ledger/base/amount.h"

namespace sanquan {
namespace {

// How the names of facts that hold a bare amount begin.
constexpr auto kMoneyFacts = std::to_array<std::string_view>(
    {"amount", "balance", "call_price", "debt", "escrow", "funds", "issued", "paid", "price",
     "refund", "shortfall", "surplus", "total", "unrecovered"});
constexpr auto kVerbatimFacts =
    std::to_array<std::string_view>({"catalogue", "field", "form", "list", "requirement",
                                     "identifier", "name", "purpose", "reason", "reference"});

bool is_currency_code(std::string_view text) {
    return text.size() == 3 &&
           std::ranges::all_of(text, [](char letter) { return letter >= 'A' && letter <= 'Z'; });
}

bool is_minor_units(std::string_view text) {
    return !text.empty() && text[0] >= '0' && text[0] <= '9' && Amount::parse(text);
}

std::string_view text_of_fact(const boost::json::value& fact, std::string_view member) {
    const auto* value = fact.is_object() ? fact.get_object().if_contains(member) : nullptr;
    return value != nullptr && value->is_string() ? std::string_view(value->get_string()) : "";
}

}  // namespace

bool FactMoney::has_currency() const { return is_currency_code(currency); }

bool is_verbatim_fact(std::string_view name) {
    return std::ranges::find(kVerbatimFacts, name) != kVerbatimFacts.end();
}

std::optional<FactMoney> money_of_fact(std::string_view name, std::string_view value,
                                       std::string_view currency) {
    if (is_verbatim_fact(name)) {
        return std::nullopt;
    }
    if (const auto gap = value.find(' '); gap != std::string_view::npos) {
        // Rules write minor units as "CNY 500" or as "500 CNY".
        std::string_view code = value.substr(0, gap);
        std::string_view amount = value.substr(gap + 1);
        if (!is_currency_code(code)) {
            code.swap(amount);
        }
        return is_currency_code(code) && is_minor_units(amount)
                   ? std::optional(FactMoney{std::string(code), std::string(amount)})
                   : std::nullopt;
    }
    const bool holds_amount = (name == "at_least" && !currency.empty()) ||
                              std::ranges::any_of(kMoneyFacts, [&](std::string_view start) {
                                  return name.starts_with(start);
                              });
    return holds_amount && !name.ends_with("basis_points") && is_minor_units(value)
               ? std::optional(FactMoney{std::string(currency), std::string(value)})
               : std::nullopt;
}

void add_fact_money(boost::json::object& result) {
    std::string currency;  // `would_pass` falls back on that of `facts`
    for (const std::string_view list : {"facts", "would_pass"}) {
        auto* facts = result.if_contains(list);
        if (facts == nullptr || !facts->is_array()) {
            continue;
        }
        for (const auto& fact : facts->get_array()) {
            if (text_of_fact(fact, "name") == "currency") {
                currency = text_of_fact(fact, "value");
                break;
            }
        }
        for (auto& fact : facts->get_array()) {
            const auto money =
                money_of_fact(text_of_fact(fact, "name"), text_of_fact(fact, "value"), currency);
            if (money && money->has_currency()) {
                fact.get_object()["money"] = {{"currency", money->currency},
                                              {"amount", money->amount}};
            }
        }
    }
}

}  // namespace sanquan
